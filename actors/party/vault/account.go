package vault

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/decred/dcrd/dcrec/secp256k1/v4"
	"github.com/decred/dcrd/dcrec/secp256k1/v4/ecdsa"

	"kmsgateway/crypto/permit"
	"kmsgateway/messages"
)

// Account signs the party's entries in the key log. Sign signs a digest, in the form of dkg.Entry.
type Account struct {
	Address  messages.Address
	Sign     func(digest [32]byte) ([64]byte, error)
	renewals uint32 // that were made before it
}

// account is the key of an Account.
type account struct {
	renewals uint32
	key      *secp256k1.PrivateKey
	address  messages.Address // computed once: that multiplication is not in constant time
}

// Account returns the address and the Sign of the party's account. The first call makes its key,
// which is stored like a receiver key before Account returns.
func (v *Vault) Account() (
	messages.Address, func(digest [32]byte) ([64]byte, error), error) {
	v.writing.Lock()
	defer v.writing.Unlock()
	if len(v.Accounts()) == 0 {
		if err := v.makeAccount(0); err != nil {
			return messages.Address{}, nil, err
		}
	}
	own := v.Accounts()[0]
	return own.Address, own.Sign, nil
}

// Accounts returns the party's account, followed by those that it has replaced and not erased yet.
// It is empty before the first call of Account.
func (v *Vault) Accounts() (all []Account) {
	v.mutex.RLock()
	defer v.mutex.RUnlock()
	for _, held := range v.accounts {
		all = append(all, Account{Address: held.address, renewals: held.renewals,
			Sign: func(digest [32]byte) ([64]byte, error) { return v.signDigest(held.renewals, digest) }})
	}
	return all
}

// AccountsChanged receives after an account was made or erased. It is for one receiver.
func (v *Vault) AccountsChanged() <-chan struct{} { return v.changed }

func (v *Vault) noteChange() {
	select {
	case v.changed <- struct{}{}:
	default:
	}
}

// RenewAccount makes another key for the party's account, and stores it as Account does. The one
// before is kept until EraseAccount.
func (v *Vault) RenewAccount() error {
	v.writing.Lock()
	defer v.writing.Unlock()
	held := v.Accounts()
	if len(held) == 0 {
		return errors.New("renew the party's account: it has none")
	}
	return v.makeAccount(held[0].renewals + 1)
}

// EraseAccount removes an account as Erase does a share. It is no error if it is erased already.
func (v *Vault) EraseAccount(address messages.Address) error {
	v.writing.Lock()
	defer v.writing.Unlock()
	held := v.Accounts()
	at := slices.IndexFunc(held, func(a Account) bool { return a.Address == address })
	if at < 0 {
		return nil
	}
	if err := v.erase(accountName(held[at].renewals)); err != nil {
		return fmt.Errorf("erase an account: %w", err)
	}
	defer v.noteChange()
	v.mutex.Lock()
	defer v.mutex.Unlock()
	v.accounts = slices.DeleteFunc(v.accounts, func(a account) bool {
		if a.renewals != held[at].renewals {
			return false
		}
		a.key.Zero()
		return true
	})
	return nil
}

// makeAccount makes the account after so many renewals. If a crash had interrupted an earlier call,
// that one's key is completed and held instead.
func (v *Vault) makeAccount(renewals uint32) error {
	key, err := secp256k1.GeneratePrivateKeyFromRand(v.cfg.Rand)
	if err == nil {
		r := record{kind: kindAccount, material: key.Key.Bytes()}
		r.share.Epoch = messages.KeyEpoch(renewals)
		err = v.add(&r)
		key.Zero()
		r.wipe()
	}
	if held := v.Accounts(); len(held) > 0 && held[0].renewals >= renewals {
		return nil
	}
	return fmt.Errorf("make the party's account: %w", err)
}

// rememberAccount makes a stored account usable. The caller holds mutex.
func (v *Vault) rememberAccount(r *record) {
	renewals := uint32(r.share.Epoch)
	if slices.ContainsFunc(v.accounts, func(a account) bool { return a.renewals == renewals }) {
		return
	}
	key := secp256k1.PrivKeyFromBytes(r.material[:])
	v.accounts = append(v.accounts, account{renewals, key, permit.AddressOf(key.PubKey())})
	slices.SortFunc(v.accounts, func(a, b account) int { return cmp.Compare(b.renewals, a.renewals) })
	v.noteChange()
}

// signDigest signs with an account. The library's multiplication is not in constant time, which
// needs an observer of many signatures: a party makes a few a month.
func (v *Vault) signDigest(renewals uint32, digest [32]byte) (signature [64]byte, err error) {
	v.mutex.RLock()
	defer v.mutex.RUnlock()
	at := slices.IndexFunc(v.accounts, func(a account) bool { return a.renewals == renewals })
	if at < 0 {
		return signature, errors.New("sign with the party's account: it is erased or the vault closed")
	}
	const legacy = 27 // added to v in the compact form, which begins with it
	compact := ecdsa.SignCompact(v.accounts[at].key, digest[:], false)
	if compact[0] > legacy+1 { // r was above the order, with probability 2^-127
		return signature, errors.New("sign with the party's account: no compact form (ERC-2098)")
	}
	copy(signature[:], compact[1:])
	signature[32] |= (compact[0] - legacy) << 7
	return signature, nil
}
