package messages

import "fmt"

// Access is a user's right to read a handle. The numbers are those of the registry contract.
type Access uint8

// The registry's results. All but AccessPaused hold until the ACL, delegation or deny list changes.
const (
	AccessAllowed Access = iota + 1
	AccessUnknownHandle
	AccessNotGranted
	AccessGrantExpired
	AccessNotDelegated
	accessDelegationExpired
	AccessDenied
	AccessPaused

	// AccessNoRules is AccessNotDelegated from a registry that was deployed before apps had rules.
	AccessNoRules Access = 0xff
)

// String describes the result to a user.
func (a Access) String() string {
	switch a {
	case AccessAllowed:
		return "allowed"
	case AccessUnknownHandle:
		return "no such handle is registered"
	case AccessNotGranted:
		return "the ACL has no grant for the reader"
	case AccessGrantExpired:
		return "the reader's grant has expired"
	case AccessNotDelegated:
		return "the delegator lets the reader read nothing of this app"
	case AccessNoRules:
		return "the delegator has delegated nothing, and this gateway was deployed before rules, so " +
			"it does not ask the mayRead of an app: use a new deployment"
	case accessDelegationExpired:
		return "the delegation has expired"
	case AccessDenied:
		return "the handle, its app or a reader is on the deny list"
	case AccessPaused:
		return "releases are paused"
	default:
		return fmt.Sprintf("unknown access %d", uint8(a))
	}
}

// Refusal returns nil if user may read the handle, else an error: ACL_DENIED, POLICY or PAUSED.
func (a Access) Refusal(handle Handle, user Address) error {
	code := CodeACLDenied
	switch a {
	case AccessAllowed:
		return nil
	case AccessDenied:
		code = CodePolicy
	case AccessPaused:
		code = CodePaused
	}
	return &GatewayError{Code: code, Op: "check access", Handle: handle,
		Detail: fmt.Sprintf("requester %s: %s", user, a)}
}

// UserAccess is a user's access to several handles as of one block.
type UserAccess struct {
	Handles     []Access // one for each handle of the call, in order
	PermitsFrom uint64   // block time, seconds: permits that begin earlier are revoked
	Void        bool     // the user has made this permit void
	Time        uint64   // block time, seconds
	App         Address  // that has registered the first handle; only for nodes, zero if not known
}

// Refusal returns the error for the first handle that user may not read, or nil.
func (a UserAccess) Refusal(handles []Handle, user Address) error {
	for i, access := range a.Handles {
		if err := access.Refusal(handles[i], user); err != nil {
			return err
		}
	}
	return nil
}

// Denied reports whether the proof claims that the handle is on the deny list. It then has neither
// key nor ciphertext, and the party checks the deny list itself.
func (p InputProof) Denied() bool { return len(p.Ciphertext) == 0 && p.Key == [48]byte{} }

// Policy is what governance forbids as of one block. The zero value allows everything.
type Policy struct {
	Paused bool              // nothing may be signed
	Denied map[Hash]struct{} // handles, and accounts padded to 32 bytes on the left
}

// Denies reports whether the handle or one of the accounts is on the deny list.
func (p Policy) Denies(handle Handle, accounts ...Address) bool {
	if _, denied := p.Denied[Hash(handle)]; denied {
		return true
	}
	for _, account := range accounts {
		if _, denied := p.Denied[SubjectOf(account)]; denied {
			return true
		}
	}
	return false
}

// SubjectOf returns an account as the deny list stores it.
func SubjectOf(account Address) Hash {
	var subject Hash
	copy(subject[HashSize-AddressSize:], account[:])
	return subject
}
