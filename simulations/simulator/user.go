package simulator

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"time"

	"github.com/decred/dcrd/dcrec/secp256k1/v4"
	"github.com/decred/dcrd/dcrec/secp256k1/v4/ecdsa"

	"kmsgateway/actors"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/permit"
	"kmsgateway/messages"
)

// user owns every ciphertext and decrypts them with permits.
type user struct {
	account   *secp256k1.PrivateKey
	address   messages.Address
	transport bls.TransportKey
}

func newUser(random io.Reader) (u user, err error) {
	raw := make([]byte, secp256k1.PrivKeyBytesLen)
	if _, err := random.Read(raw); err != nil {
		return u, err
	}
	u.account = secp256k1.PrivKeyFromBytes(raw)
	u.address = permit.AddressOf(u.account.PubKey())
	secret, err := bls.GenerateSecret(random)
	if err != nil {
		return u, fmt.Errorf("make a transport key: %w", err)
	}
	u.transport, err = secret.TransportKey(random)
	return u, err
}

// permit signs the n-th permit, for one handle. It has begun long enough ago for every final block,
// and ends after the run.
func (u user) permit(n int, key messages.KeyID, handle messages.Handle,
	gateway messages.Address) messages.AdmitUser {
	began := uint64(time.Now().Unix()) - permit.MaxPeriod/2
	p := messages.AdmitUser{Permit: messages.Permit{User: u.address,
		TransportKey: u.transport.Bytes(), Key: key, Handles: []messages.Handle{handle},
		NotBefore: began, NotAfter: began + permit.MaxPeriod},
		Deadline: noDeadline}
	binary.BigEndian.PutUint64(p.Nonce[:], uint64(n)+1)
	p.Request = messages.RequestID{Chain: ChainID, Digest: actors.SignedPermit(p.Permit).Digest(
		uint64(ChainID), gateway)}
	compact := ecdsa.SignCompact(u.account, p.Request.Digest[:], false)
	p.Signature = append(compact[1:], compact[0])
	return p
}

// submitPermits submits permits to the nodes in turns. If a node fails, it tries the next one, as a
// client does.
func (s *simulation) submitPermits() {
	ticks := time.NewTicker(max(s.plan.Load.Every, time.Nanosecond))
	defer ticks.Stop()
	for n := range s.plan.Permits {
		p := s.user.permit(n, s.key.Key, s.handleFor(n, 0, 1), s.contract.address)
		for at := n; !s.admit(s.nodes[at%len(s.nodes)], p); at++ {
			if s.ctx.Err() != nil {
				return
			}
			time.Sleep(pollEvery)
		}
		select {
		case <-ticks.C:
		case <-s.ctx.Done():
			return
		}
	}
}

// admit proposes a permit to a node's ledger and reports whether the ledger has it.
func (s *simulation) admit(n *node, p messages.AdmitUser) bool {
	process := n.process()
	if process == nil {
		return false
	}
	ctx, cancel := context.WithTimeout(s.ctx, readyTimeout)
	defer cancel()
	if err := process.core.Ledger().Propose(ctx, p); err == nil {
		return true
	}
	_, _, known := process.core.Ledger().User(p.Request)
	return known
}
