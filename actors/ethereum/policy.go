package ethereum

import (
	"context"
	"slices"

	"github.com/ethereum/go-ethereum/common"

	"kmsgateway/messages"
	"kmsgateway/messages/contracts"
)

// Policy reads the registry's pause state and deny list as of a block, the latest if at is zero.
func (c *Client) Policy(ctx context.Context, at messages.BlockRef) (messages.Policy, error) {
	call := contracts.NewKMSRegistry().PackPolicy()
	policy, err := readLogged(ctx, c, c.registry, call, at, decodePolicy)
	if err == nil && policy.Paused { // a pause ends by time, without a log
		var output []byte
		if output, err = c.callContract(ctx, c.registry, call, at); err == nil {
			policy, err = decodePolicy(output)
		}
	}
	return policy, toGatewayError("read policy", err)
}

func decodePolicy(output []byte) (messages.Policy, error) {
	raw, err := contracts.NewKMSRegistry().UnpackPolicy(output)
	if err != nil {
		return messages.Policy{}, messages.ChainInconsistent("read policy", err.Error())
	}
	policy := messages.Policy{Paused: raw.Paused,
		Denied: make(map[messages.Hash]struct{}, len(raw.Denied))}
	for _, subject := range raw.Denied {
		policy.Denied[subject] = struct{}{}
	}
	return policy, nil
}

// UserAccess reads, as of a block, whether a permit's user may decrypt each of its handles, and
// whether the user has made the permit void. If the permit names a delegator, the user decrypts on
// its behalf. If at is zero, it is the newest block that a quorum shows: the result has the block's
// time, so endpoints can only agree on it if all read the same block.
func (c *Client) UserAccess(
	ctx context.Context, permit messages.AdmitUser, at messages.BlockRef,
) (messages.UserAccess, error) {
	if at.IsZero() && c.pool.Quorum() > 1 {
		var err error
		if at, err = c.Newest(ctx); err != nil {
			return messages.UserAccess{}, err
		}
	}
	ids := make([][32]byte, len(permit.Handles))
	for i, handle := range permit.Handles {
		ids[i] = handle
	}
	registry := contracts.NewKMSRegistry()
	output, err := c.callContract(ctx, c.registry, registry.PackUserAccess(common.Address(permit.User),
		common.Address(permit.Delegator), ids, permit.Request.Digest), at)
	if err != nil {
		return messages.UserAccess{}, toGatewayError("read user access", err)
	}
	raw, err := registry.UnpackUserAccess(output)
	if err != nil {
		return messages.UserAccess{}, messages.ChainInconsistent("read user access", err.Error())
	}
	if len(raw.Access) != len(ids) {
		return messages.UserAccess{}, messages.ChainInconsistent("read user access",
			"the number of results differs from the number of handles")
	}
	access := messages.UserAccess{PermitsFrom: raw.PermitsFrom, Void: raw.IsVoid, Time: raw.Time,
		Handles: make([]messages.Access, len(ids))}
	for i, one := range raw.Access {
		access.Handles[i] = messages.Access(one)
	}
	if slices.Contains(access.Handles, messages.AccessNotDelegated) && c.predatesRules(ctx) {
		for i, one := range access.Handles {
			if one == messages.AccessNotDelegated {
				access.Handles[i] = messages.AccessNoRules
			}
		}
	}
	return access, nil
}

// predatesRules reports whether the deployment is known to be of version 1, which has no function
// version(). It only chooses the words of a refusal.
func (c *Client) predatesRules(ctx context.Context) bool {
	if known := c.isOld.Load(); known != nil {
		return *known
	}
	output, err := c.tryView(ctx, c.gateway, c.contract.PackVersion(), messages.BlockRef{})
	if err != nil || len(output) < wordSize {
		return false
	}
	old := [wordSize]byte(output) == [wordSize]byte{}
	c.isOld.Store(&old)
	return old
}
