package aggregator

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"kmsgateway/actors"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/threshold"
	"kmsgateway/messages"
)

// combiner does the arithmetic. It keeps no state between requests.
type combiner struct {
	derive  Deriver
	gateway messages.Address
	rand    io.Reader
}

// errInvalidRequest means that a request is inconsistent. This is a bug of the caller, not a fault
// of a party.
var errInvalidRequest = errors.New("invalid request")

// open handles a Combine optimistically. For each input it combines the shares, checks that the sum
// is in the subgroup, and decrypts. A ciphertext that opens proves its key, so this path needs no
// verification, no derived key and no hash of the identity. unverified lists the inputs that did
// not open, which only a verified key can decide.
func (a combiner) open(req messages.Combine) (opened messages.Opened, unverified []int, err error) {
	signers, opened, err := a.prepare(req)
	if err != nil {
		return opened, nil, err
	}
	for i, in := range req.Inputs {
		shares, malformed, err := signers.parseShares(in.Shares)
		if err != nil {
			return opened, nil, err
		}
		var key bls.Signature
		if len(malformed) == 0 {
			key, err = signers.coefficients.Combine(shares)
		}
		if len(malformed) > 0 || err != nil || !decrypts(&opened.Outcomes[i], key, in.Ciphertext) {
			unverified = append(unverified, i)
			continue
		}
		opened.Keys[i] = key.Bytes()
	}
	return opened, unverified, nil
}

// prepare validates the request and fills in the fields of its result that do not depend on a key.
func (a combiner) prepare(req messages.Combine) (
	signers quorum, opened messages.Opened, err error,
) {
	if signers, err = a.quorum(req.Key, req.Parties); err != nil {
		return signers, opened, err
	}
	if len(req.Inputs) == 0 || len(req.Inputs) > messages.MaxHandles {
		return signers, opened, fmt.Errorf("%w: %d inputs", errInvalidRequest, len(req.Inputs))
	}
	opened = messages.Opened{Request: req.Request, Keys: make([][48]byte, len(req.Inputs)),
		Outcomes: make([]messages.HandleOutcome, len(req.Inputs))}
	for i, in := range req.Inputs {
		if !messages.IsCiphertextSize(len(in.Ciphertext)) {
			return signers, opened, fmt.Errorf("%w: handle %s: ciphertext of %d bytes",
				errInvalidRequest, in.Hint.Handle, len(in.Ciphertext))
		}
		opened.Outcomes[i] = messages.HandleOutcome{Handle: in.Hint.Handle, InputID: in.InputID}
	}
	return signers, opened, nil
}

// decrypts reports whether the ciphertext opens with the key, and then writes the outcome.
func decrypts(outcome *messages.HandleOutcome, key bls.Signature, ciphertext []byte) bool {
	return actors.Decrypt(outcome, key, ciphertext) == nil && outcome.Status == messages.StatusOpened
}

// quorum is t parties that signed. All arithmetic is on the numbers of their shares; only messages
// name parties.
type quorum struct {
	shares       []threshold.Index // that the parties hold, in the order of the message
	coefficients threshold.Coefficients
}

// quorum checks that the parties are a quorum of the key.
func (a combiner) quorum(key messages.KeyInfo, parties []messages.PartyIndex) (
	signers quorum, err error,
) {
	if len(parties) != key.Threshold || len(parties) == 0 {
		return signers, fmt.Errorf("%w: signers %v of %d of %d",
			errInvalidRequest, parties, key.Threshold, key.Parties)
	}
	signers.shares = make([]threshold.Index, len(parties))
	for i, party := range parties {
		share := key.ShareOf(party)
		if share == 0 {
			return signers, fmt.Errorf("%w: %s holds no share in epoch %d",
				errInvalidRequest, party, key.Epoch)
		}
		signers.shares[i] = threshold.Index(share)
	}
	signers.coefficients, err = a.derive.Coefficients(signers.shares)
	return signers, err
}

// parseShares decodes one share of each signer. malformed lists those whose bytes are not a valid
// point.
func (q quorum) parseShares(raw [][96]byte) (
	shares []threshold.Share, malformed []threshold.Index, err error,
) {
	if len(raw) != len(q.shares) {
		return nil, nil, fmt.Errorf("%w: %d shares of %d parties",
			errInvalidRequest, len(raw), len(q.shares))
	}
	shares = make([]threshold.Share, 0, len(raw))
	for i, index := range q.shares {
		point, err := bls.ParseShare(raw[i][:])
		if err != nil {
			malformed = append(malformed, index)
			continue
		}
		shares = append(shares, threshold.Share{Index: index, Point: point})
	}
	return shares, malformed, nil
}

// blamed returns the reply that names the parties of invalid shares.
func blamed(
	request messages.RequestID, key messages.KeyInfo, invalid []threshold.Index,
) messages.Blamed {
	reply := messages.Blamed{Request: request, Epoch: key.Epoch}
	for _, index := range invalid {
		reply.Parties = append(reply.Parties, key.PartyOf(int(index)))
	}
	slices.Sort(reply.Parties)
	reply.Parties = slices.Compact(reply.Parties)
	return reply
}
