package messages

import "time"

// Ask is what every request to a party says.
type Ask struct {
	Request RequestID
	Party   PartyIndex
	Key     KeyID
	Epoch   KeyEpoch
	Budget  time.Duration // remaining time, which starts on receipt
}

// Asked returns what the request says, without its type.
func (a Ask) Asked() Ask { return a }

// PartyRequest is a request to a party: SignShare, SignOutcomes, SignUserShares, SignReadShares,
// DecryptSum or SignTime.
type PartyRequest interface {
	Asked() Ask
	// With returns the request with another Ask.
	With(ask Ask) PartyRequest
	// Wants returns which shares answer it, how many, and their subject. That is zero if the request
	// does not name it.
	Wants() (kind ShareKind, shares int, subject Hash)
}

// With implements PartyRequest.
func (s SignShare) With(ask Ask) PartyRequest { s.Ask = ask; return s }

// Wants implements PartyRequest.
func (s SignShare) Wants() (ShareKind, int, Hash) { return ShareOfKeys, len(s.Inputs), Hash{} }

// With implements PartyRequest.
func (s SignOutcomes) With(ask Ask) PartyRequest { s.Ask = ask; return s }

// Wants implements PartyRequest.
func (s SignOutcomes) Wants() (ShareKind, int, Hash) { return ShareOfOutcomes, 1, s.OutcomesDigest }

// With implements PartyRequest.
func (s SignUserShares) With(ask Ask) PartyRequest { s.Ask = ask; return s }

// Wants implements PartyRequest.
func (s SignUserShares) Wants() (ShareKind, int, Hash) {
	return ShareForReader, len(s.Inputs), Hash{}
}

// With implements PartyRequest.
func (s DecryptSum) With(ask Ask) PartyRequest { s.Ask = ask; return s }

// Wants implements PartyRequest. The party reads the sum itself.
func (s DecryptSum) Wants() (ShareKind, int, Hash) { return ShareOfSum, 1, Hash{} }
