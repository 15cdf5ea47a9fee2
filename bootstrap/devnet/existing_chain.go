package devnet

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"strings"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/ethclient"
	"github.com/ethereum/go-ethereum/params"
	"github.com/ethereum/go-ethereum/rpc"

	"kmsgateway/bootstrap/config"
	"kmsgateway/messages"
)

// accountCoins is what each account of the network gets on a chain that already runs.
const accountCoins = 100

// joinChain uses a chain that already runs, and funds the network's accounts there. anvil, Hardhat
// and geth --dev have an account that pays without a signature.
func (n *Network) joinChain(ctx context.Context) error {
	client, err := ethclient.DialContext(ctx, n.Plan.RPC)
	if err != nil {
		return messages.MalformedField("--rpc", err.Error())
	}
	defer client.Close()
	chain, err := client.ChainID(ctx)
	if err != nil {
		return fmt.Errorf("--rpc %s: no chain responds: %w", n.Plan.RPC, err)
	}
	if !chain.IsUint64() || !config.IsDevChain(chain.Uint64()) {
		return messages.MalformedField("--rpc", fmt.Sprintf("it serves chain %s; the dealt key of this "+
			"network is for development chains only, with id 1337 or 31337", chain))
	}
	n.Plan.Chain, n.Plan.ChainWS = chain.Uint64(), webSocket(ctx, n.Plan.RPC)
	payer, err := payerOf(ctx, client.Client())
	if err != nil {
		return err
	}
	own := ChainOptions{Accounts: n.Path(accountsFolder), Count: accountsOf(n.options)}
	accounts, err := own.funded()
	if err != nil {
		return err
	}
	for _, account := range accounts {
		if err := fund(ctx, client, payer, account); err != nil {
			return fmt.Errorf("fund %s: %w", account, err)
		}
	}
	n.logf("chain %d runs at %s; %s has funded %d accounts", n.Plan.Chain, n.Plan.RPC, payer,
		len(accounts))
	return nil
}

// payerOf returns an account for which the chain's server signs.
func payerOf(ctx context.Context, client *rpc.Client) (payer common.Address, err error) {
	var accounts []common.Address
	if err := client.CallContext(ctx, &accounts, "eth_accounts"); err != nil {
		return payer, fmt.Errorf("list the chain's accounts: %w", err)
	}
	if len(accounts) == 0 {
		return payer, messages.MalformedField("--rpc", "the chain has no account that pays for others, "+
			"as those of anvil, Hardhat and geth --dev do")
	}
	return accounts[0], nil
}

// moreBlocks has a chain that makes blocks for transactions only make one after the other, until
// stop: the steps of a ceremony wait for blocks.
func (n *Network) moreBlocks(ctx context.Context) (stop func(), err error) {
	client, err := rpc.DialContext(ctx, n.Plan.RPC)
	if err != nil {
		return nil, fmt.Errorf("dial chain: %w", err)
	}
	payer, err := payerOf(ctx, client)
	if err != nil {
		return nil, err
	}
	ctx, halt := context.WithCancel(ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer client.Close()
		_ = WaitFor(ctx, askParties, func() bool { // until halt
			// A failure is repeated at the next tick.
			_ = client.CallContext(ctx, nil, "eth_sendTransaction",
				map[string]any{"from": payer, "to": payer})
			return false
		})
	}()
	return func() { halt(); <-done }, nil
}

// fund has the chain's server sign a transfer to an account, and waits until it is mined.
func fund(ctx context.Context, client *ethclient.Client, from, to common.Address) error {
	ctx, cancel := context.WithTimeoutCause(ctx, readyTimeout, ErrTimeout)
	defer cancel()
	amount := new(big.Int).Mul(big.NewInt(accountCoins), big.NewInt(params.Ether))
	err := client.Client().CallContext(ctx, nil, "eth_sendTransaction", map[string]any{"from": from,
		"to": to, "value": (*hexutil.Big)(amount)})
	if err != nil {
		return err
	}
	var failed error
	err = WaitFor(ctx, readyPoll, func() bool {
		var balance *big.Int
		balance, failed = client.BalanceAt(ctx, to, nil)
		return failed != nil || balance.Cmp(amount) >= 0
	})
	return errors.Join(err, failed)
}

// webSocket returns the address at which a chain serves WebSockets beside HTTP, "" if it does not.
func webSocket(ctx context.Context, url string) string {
	ws := "ws" + strings.TrimPrefix(url, "http")
	client, err := ethclient.DialContext(ctx, ws)
	if err != nil {
		return ""
	}
	client.Close()
	return ws
}
