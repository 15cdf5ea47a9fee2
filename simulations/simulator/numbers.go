package simulator

import (
	"errors"

	"kmsgateway/actors"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// maxNumbers is how many numbers a run draws. They are few, so that each is asked for again at
// other times, of other parties and in other epochs.
const maxNumbers = 4

// draw registers the random numbers that requests and permits use.
func (s *simulation) draw() {
	for n := range maxNumbers {
		hint := messages.InputHint{App: app, Owner: s.user.address, Salt: messages.Hash{byte(n + 1)}}
		handle := messages.Handle(vetkd.HandleOfParts(
			actors.IdentityOf(ChainID, s.contract.address, hint), s.key.Key, [32]byte{}, [32]byte{}, 0))
		s.contract.registered[handle] = messages.Registered{Handle: handle, App: app,
			Owner: hint.Owner, Salt: hint.Salt, Key: s.key.Key}
		s.numbers = append(s.numbers, handle)
	}
}

// handleFor returns the handle at a position of the n-th request or permit, which has so many.
// If it is one with a number, that is its first handle.
func (s *simulation) handleFor(n, position, handles int) messages.Handle {
	if every := s.plan.Load.Numbers; every > 0 && (n+1)%every == 0 && position == 0 {
		return s.numbers[n/every%len(s.numbers)]
	}
	return s.handles[(n*handles+position)%len(s.handles)]
}

// proven verifies a signature in an outcome, as the registry does.
func (c *contract) proven(proof actors.SignatureProof) error {
	claim, err := proof(c.master, uint64(ChainID), c.address)
	if err != nil {
		return err
	}
	key, err := c.master.Tweak(claim.Delta)
	if err != nil || !bls.Verify(key, claim.Hash, claim.Signature) {
		return errors.New("signature not by a quorum")
	}
	return nil
}
