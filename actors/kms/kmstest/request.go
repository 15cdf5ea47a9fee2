package kmstest

import (
	"crypto/sha256"
	"encoding/binary"
	"time"

	"kmsgateway/messages"
)

// Request returns the id of the n-th request.
func Request(n int) messages.RequestID {
	return messages.RequestID{Chain: 1, Number: uint64(n) + 1, Digest: messages.Hash{byte(n), 1}}
}

func asked(n int, party messages.PartyIndex) messages.Ask {
	return messages.Ask{Request: Request(n), Party: party, Key: messages.KeyID{7}, Epoch: 2,
		Budget: 10 * time.Second}
}

// event is where all requests of the gateway contract were logged.
var event = messages.LogRef{Block: messages.BlockRef{Number: 5, Hash: messages.Hash{5}}}

func hints(count int) (inputs []messages.InputHint) {
	for i := range count {
		inputs = append(inputs, messages.InputHint{Handle: messages.Handle{byte(i)}, Length: 32})
	}
	return inputs
}

// SignShare returns the n-th request to a party, with this number of inputs.
func SignShare(n int, party messages.PartyIndex, inputs int) messages.SignShare {
	return messages.SignShare{Ask: asked(n, party), Log: event, Inputs: hints(inputs)}
}

// SignOutcomes returns the n-th request for an attestation.
func SignOutcomes(n int, party messages.PartyIndex) messages.SignOutcomes {
	return messages.SignOutcomes{Ask: asked(n, party), Log: event,
		Inputs: []messages.InputProof{{Hint: messages.InputHint{Length: 32},
			Ciphertext: make([]byte, messages.CiphertextHead+32)}},
		OutcomesDigest: messages.Hash{byte(n)}}
}

// SignUserShares returns the n-th user request to a party, with two handles.
func SignUserShares(n int, party messages.PartyIndex) messages.SignUserShares {
	message := messages.SignUserShares{Ask: asked(n, party), Inputs: hints(2)}
	message.Request.Number = 0
	message.Permit = messages.AdmitUser{Request: message.Request, Permit: messages.Permit{
		Key: message.Key, Handles: []messages.Handle{{0}, {1}}, Signature: []byte{1}}}
	return message
}

// SignReadShares returns the n-th request for a read to a party, with two handles.
func SignReadShares(n int, party messages.PartyIndex) messages.SignReadShares {
	message := messages.SignReadShares{Ask: asked(n, party), Inputs: hints(2)}
	message.Request.Number = 0
	message.Read = messages.Read{Request: message.Request, Key: message.Key,
		Handles: []messages.Handle{{0}, {1}}, Permit: messages.ReadPermit{Signature: []byte{1}}}
	return message
}

// DecryptSum returns the n-th request for the sum of a tally.
func DecryptSum(n int, party messages.PartyIndex) messages.DecryptSum {
	request := messages.DecryptSum{Ask: asked(n, party), App: messages.Address{3}}
	request.Request.Number = 0
	return request
}

// SignTime returns the request for the n-th time key of letters.
func SignTime(n int, party messages.PartyIndex) messages.SignTime {
	ask := asked(n, party)
	key := messages.TimeKey{Key: ask.Key, Time: messages.FirstTime + 60*uint64(n)}
	ask.Request = key.Request(ask.Request.Chain)
	return messages.SignTime{Ask: ask, TimeKey: key}
}

// Signed returns the answer to a request, with fake shares.
func Signed(request messages.PartyRequest) messages.Signed {
	ask := request.Asked()
	kind, shares, subject := request.Wants()
	signed := messages.Signed{Request: ask.Request, Party: ask.Party, Epoch: ask.Epoch, Kind: kind,
		Subject: subject, Signature: make([]byte, 64)}
	if kind == messages.ShareOfSum {
		signed.Subject = messages.Hash{5} // the party has read it
	}
	for i := range shares {
		signed.Shares = append(signed.Shares, share(ask.Request, ask.Party, i, kind.Size()))
	}
	return signed
}

// share returns the fake share of a party for one input of a request.
func share(request messages.RequestID, party messages.PartyIndex, input, size int) (share []byte) {
	seed := binary.BigEndian.AppendUint64([]byte(request.String()), uint64(party))
	seed = binary.BigEndian.AppendUint64(seed, uint64(input))
	for i := 0; len(share) < size; i++ {
		block := sha256.Sum256(append(seed, byte(i)))
		share = append(share, block[:]...)
	}
	return share[:size]
}
