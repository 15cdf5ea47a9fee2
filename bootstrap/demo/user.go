package demo

import (
	"context"
	"errors"
	"fmt"
	"math/big"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"

	"kmsgateway/bootstrap/devnet"
	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
	"kmsgateway/simulations/invariants"
)

// requestLifetime is the time until the deadline of a User's requests, in seconds: a day, the
// longest run of a scenario.
const requestLifetime = 24 * 3600

// User requests decryptions on a development network, as an app that is an account, and reads what
// the chain shows of them. Register and Request must not be called concurrently.
type User struct {
	client *dappClient
	unused []value // registered, and not yet requested
}

// NewUser connects to the chain of a network that runs. The caller calls Close.
func NewUser(ctx context.Context, network *devnet.Network) (*User, error) {
	client, err := connect(ctx, network.Path(devnet.ConfigFile(devnet.NodeName(1), devnet.RoleNode)),
		network.Path(network.UserAccount()))
	if err != nil {
		return nil, err
	}
	return &User{client: client}, nil
}

// Close disconnects.
func (u *User) Close() { u.client.disconnect() }

// Register encrypts and registers count ciphertexts, at least one, and waits until they are mined.
func (u *User) Register(ctx context.Context, count int) error {
	c := u.client
	var last common.Hash
	for i := range count {
		own, ciphertext, err := c.encrypt(c.user, c.user.address, fmt.Appendf(nil, "secret %d", i))
		if err != nil {
			return err
		}
		data := contracts.NewGatewayContract().PackRegister(c.user.address, own.salt, c.key.Key,
			ciphertext)
		if last, err = c.user.send(ctx, &c.gateway, nil, gasRegister, data); err != nil {
			return err
		}
		u.unused = append(u.unused, own)
	}
	_, err := c.user.done(ctx, last)
	return err
}

// Request requests the next count of the registered ciphertexts, without a callback. It returns the
// hash of the transaction, and does not wait.
func (u *User) Request(ctx context.Context, count int, proof messages.Proof) (
	messages.Hash, error) {
	c := u.client
	data, err := c.requestData(ctx, proof, u.unused[:count], requestLifetime)
	if err != nil {
		return messages.Hash{}, err
	}
	u.unused = u.unused[count:]
	hash, err := c.user.send(ctx, &c.gateway, c.fee(count), gasRequest, data)
	return messages.Hash(hash), err
}

// requestData encodes a request for values of an app that is an account, without callback. Its
// lifetime is in seconds.
func (c *dappClient) requestData(ctx context.Context, proof messages.Proof, secrets []value,
	lifetime uint64) ([]byte, error) {
	var handles [][32]byte
	for _, one := range secrets {
		handles = append(handles, one.handle)
	}
	head, err := c.user.client.HeaderByNumber(ctx, nil)
	if err != nil {
		return nil, fmt.Errorf("read head: %w", err)
	}
	options := c.optionsUntil(head.Time + lifetime)
	options.Proof = uint8(proof)
	return contracts.NewGatewayContract().PackRequestDecryption(handles, [4]byte{}, options), nil
}

func (c *dappClient) optionsUntil(deadline uint64) contracts.Options {
	return contracts.Options{Proof: uint8(messages.ProofOpening), CallbackGasLimit: 50_000,
		Deadline: deadline, RefundTo: c.user.address}
}

// Height returns the number of the latest block.
func (u *User) Height(ctx context.Context) (messages.Height, error) {
	height, err := u.client.user.client.BlockNumber(ctx)
	return messages.Height(height), err
}

// Ended counts the requests that have ended on the canonical chain.
func (u *User) Ended(ctx context.Context) (int, error) { return u.client.countEnded(ctx) }

// ServedKey returns the key that a node serves at its HTTP address.
func (u *User) ServedKey(ctx context.Context, node string) (messages.KeyInfo, error) {
	return servedKey(ctx, node, u.client.key.Key)
}

// Evidence returns what the canonical chain shows. sent are the raw transactions that were sent to
// it: the settlements among them are the Broadcasts, and those that have a receipt are Mined.
func (u *User) Evidence(ctx context.Context, sent [][]byte) (invariants.History, error) {
	c := u.client
	chain, err := c.read(ctx)
	if err != nil {
		return invariants.History{}, err
	}
	h := invariants.History{Canonical: chain.requested, Settlements: chain.settlements,
		Ended: chain.order, Keys: []messages.KeyInfo{c.key}, Gateway: messages.Address(c.gateway)}
	ids := map[uint64]messages.RequestID{}
	for _, requested := range chain.requested {
		ids[requested.Request.Number] = requested.Request
	}
	seen := map[messages.Hash]bool{}
	for _, raw := range sent {
		tx, settles := c.settlementIn(raw, ids)
		if !settles || seen[tx.Hash] {
			continue
		}
		seen[tx.Hash] = true
		h.Broadcasts = append(h.Broadcasts, tx)
		_, err := c.user.client.TransactionReceipt(ctx, common.Hash(tx.Hash))
		if err == nil {
			h.Mined = append(h.Mined, tx)
		} else if !errors.Is(err, ethereum.NotFound) {
			return h, fmt.Errorf("read receipt: %w", err)
		}
	}
	return h, nil
}

// settlementIn decodes a raw transaction, false if it is no settlement. ids has each request by its
// number.
func (c *dappClient) settlementIn(raw []byte, ids map[uint64]messages.RequestID) (
	found invariants.Transaction, settles bool) {
	var tx types.Transaction
	if tx.UnmarshalBinary(raw) != nil {
		return found, false
	}
	settled, err := decodeSettlements(tx.Data())
	signer := types.LatestSignerForChainID(new(big.Int).SetUint64(c.user.chain))
	sender, unsigned := types.Sender(signer, &tx)
	if err != nil || unsigned != nil {
		return found, false
	}
	found = invariants.Transaction{Sender: messages.Address(sender), Nonce: tx.Nonce(),
		Hash: messages.Hash(tx.Hash())}
	for _, one := range settled {
		found.Requests = append(found.Requests, ids[one.RequestId.Uint64()])
	}
	return found, true
}
