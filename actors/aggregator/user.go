package aggregator

import (
	"fmt"

	"kmsgateway/actors"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/threshold"
	"kmsgateway/messages"
)

// combineSealed combines encrypted key shares for a user. It returns one encrypted key for each
// input, or the invalid shares, or an error that is no party's fault.
// Nothing can be decrypted here, so each combined key is verified, by the same equations that the
// user checks.
func (a combiner) combineSealed(req messages.CombineUser) (
	[][messages.EncryptedKeySize]byte, []threshold.Index, error,
) {
	signers, err := a.quorum(req.Key, req.Parties)
	if err != nil {
		return nil, nil, err
	}
	to, err := bls.ParseTransportKey(req.TransportKey[:])
	if err != nil {
		return nil, nil, fmt.Errorf("transport key: %w", err)
	}
	if len(req.Inputs) == 0 || len(req.Inputs) > messages.MaxHandles {
		return nil, nil, fmt.Errorf("%w: %d inputs", errInvalidRequest, len(req.Inputs))
	}
	var keys [][messages.EncryptedKeySize]byte
	var invalid []threshold.Index
	for _, in := range req.Inputs {
		key, bad, err := a.combineSealedInput(req, signers, to, in)
		if err != nil {
			return nil, nil, fmt.Errorf("handle %s: %w", in.Hint.Handle, err)
		}
		keys, invalid = append(keys, key), append(invalid, bad...)
	}
	return keys, invalid, nil
}

// combineSealedInput is combineSealed for one input.
func (a combiner) combineSealedInput(
	req messages.CombineUser, signers quorum, to bls.TransportKey, in messages.CombineUserInput,
) (key [messages.EncryptedKeySize]byte, invalid []threshold.Index, err error) {
	if len(in.Shares) != len(req.Parties) {
		return key, nil, fmt.Errorf("%w: %d shares of %d parties", errInvalidRequest, len(in.Shares),
			len(req.Parties))
	}
	var shares []threshold.EncryptedShare
	for i, index := range signers.shares {
		sealed, err := bls.ParseEncryptedKey(in.Shares[i][:])
		if err != nil {
			invalid = append(invalid, index)
			continue
		}
		shares = append(shares, threshold.EncryptedShare{Index: index, Key: sealed})
	}
	purpose, contract := actors.SignerOf(a.gateway, in.Hint)
	d, err := a.derive.Derive(req.Key.Master, purpose, req.Request.Chain, contract)
	if err != nil {
		return key, nil, fmt.Errorf("derive the app's key: %w", err)
	}
	hash, err := a.derive.Hash(d, in.InputID[:])
	if err != nil {
		return key, nil, fmt.Errorf("hash the identity: %w", err)
	}
	statement := threshold.Statement{Hash: hash, Key: d.Key(), Delta: d.Delta()}
	if len(invalid) == 0 {
		whole, err := signers.coefficients.CombineEncrypted(shares)
		if err == nil {
			valid, err := bls.CheckEncrypted(a.rand, statement.Hash, statement.Delta, to,
				[]bls.EncryptedClaim{{Key: whole, Public: d.Master()}})
			if err != nil || valid {
				return whole.Bytes(), nil, err
			}
		}
	}
	c, err := committeeOf(req.Key)
	if err != nil {
		return key, nil, err
	}
	bad, err := c.FindBadEncrypted(a.rand, statement, to, shares)
	if invalid = append(invalid, bad...); err == nil && len(invalid) == 0 {
		err = threshold.ErrInconsistent
	}
	return key, invalid, err
}

// combineUser replies to a CombineUser.
func (w worker) combineUser(j *job) {
	var keys [][messages.EncryptedKeySize]byte
	var invalid []threshold.Index
	var err error
	recoverPanic(&err, func() { keys, invalid, err = w.aggregator.combiner.combineSealed(*j.user) })
	switch {
	case err != nil:
		w.send(j, errorReply(j, err))
	case len(invalid) > 0:
		w.send(j, blamed(j.user.Request, j.user.Key, invalid))
	default:
		w.send(j, messages.UserCombined{Request: j.user.Request, Keys: keys})
	}
}
