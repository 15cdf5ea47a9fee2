package chain

import (
	"fmt"
	"math/big"

	"kmsgateway/actors"
	"kmsgateway/crypto/dkg"
	"kmsgateway/messages"
)

const (
	// baseFeeMultiple covers five full blocks in a row, each of which raises the base fee by 1/8
	// (EIP-1559).
	baseFeeMultiple = 2
	// defaultMaxPrice is above the gas price of all but the worst hours of the most expensive chain.
	defaultMaxPrice = 500 * gwei
	gwei            = 1_000_000_000
	// bumpAfter is the number of blocks after which an unmined transaction is compared with the
	// current price.
	bumpAfter = 3
	// bumpAnyway is the number of blocks after which the price is raised even if the current price is
	// offered: the tips that servers suggest are guesses.
	bumpAnyway = 10
)

// Bid is the gas price that a signed transaction offers, and what for.
type Bid struct {
	Price   Price
	Empty   bool        // it only uses up its nonce
	Entries []dkg.Entry // for the key log
}

// priceTooHigh reports that gas costs more than the configured maximum.
func priceTooHigh(price, limit uint64) error {
	return messages.NewError(messages.CodeOverloaded, "set gas price", fmt.Sprintf(
		"gas costs %s gwei, sender.max_gas_price is %s", inGwei(price), inGwei(limit)))
}

func inGwei(wei uint64) string { return fmt.Sprintf("%g", float64(wei)/gwei) }

// initialPrice offers the usual tip and a cap of baseFeeMultiple base fees, at most maxPrice. Only
// base fee and tip are paid, so the cap only decides how long the offer stays valid.
func initialPrice(current Price, maxPrice uint64) (Price, error) {
	if current.Cap > maxPrice {
		return Price{}, priceTooHigh(current.Cap, maxPrice)
	}
	base := current.Cap - min(current.Cap, current.Tip)
	return Price{Tip: current.Tip, Cap: min(baseFeeMultiple*base+current.Tip, maxPrice)}, nil
}

// replacementPrice offers the current price, but at least the 10 % more that pools require of a
// transaction that replaces another.
func replacementPrice(old, current Price, maxPrice uint64) (Price, error) {
	minimum := Price{Tip: raised(old.Tip), Cap: raised(old.Cap)}
	now, err := initialPrice(Price{Tip: max(current.Tip, minimum.Tip),
		Cap: current.Cap - min(current.Cap, current.Tip) + max(current.Tip, minimum.Tip)}, maxPrice)
	if err != nil {
		return Price{}, err
	}
	if minimum.Cap > maxPrice {
		return Price{}, priceTooHigh(minimum.Cap, maxPrice)
	}
	return Price{Tip: now.Tip, Cap: max(now.Cap, minimum.Cap)}, nil
}

// doubledPrice offers twice the price, at most maxPrice. The error says that this was offered.
func doubledPrice(old Price, maxPrice uint64) (Price, error) {
	if old.Tip >= maxPrice {
		return Price{}, priceTooHigh(raised(old.Cap), maxPrice)
	}
	highest := max(old.Cap, min(2*old.Cap+1, maxPrice))
	return Price{Tip: min(2*old.Tip+1, highest), Cap: highest}, nil
}

// raised returns a price 10 % higher, rounded up.
func raised(price uint64) uint64 { return price + price/10 + 1 }

// needsBump reports whether our transaction, unmined for so many blocks, needs a higher price.
func needsBump(old, current Price, blocks messages.Height) bool {
	outpriced := old.Cap < current.Cap || old.Tip < current.Tip
	return blocks >= bumpAnyway || blocks >= bumpAfter && outpriced
}

// Gas that the contract charges a request for, as in its estimateFee.
const (
	chargedHandle = 45_000
	chargedQuorum = 150_000
	chargedByte   = 25
	chargedProof  = 115_000 // for a signature in an outcome
)

// checkFee returns an UNDERPRICED error if the fee held by the contract does not cover the gas that
// the contract charged for, at the current base fee and usual tip, and the data fee of a layer two.
// Requests of a key with fee rate 0 are free.
func checkFee(settle messages.Settle, onChain RequestState, state ChainState) error {
	if onChain.Free {
		return nil
	}
	kind, options := termsOf(settle), settle.Requested.Options
	gas := kind.charged + uint64(options.CallbackGasLimit)
	for _, outcome := range settle.Outcomes {
		gas += chargedHandle + chargedByte*uint64(len(outcome.Plaintext))
	}
	gas += chargedProof * uint64(len(actors.ProofsOf(settle.Outcomes)))
	if options.Proof == messages.ProofQuorum {
		gas += chargedQuorum
	}
	cost := new(big.Int).Mul(new(big.Int).SetUint64(gas), new(big.Int).SetUint64(state.GasPrice.Cap))
	cost.Add(cost, state.Data.cost(bytesOf(settle)))
	fee := weiOf(onChain.Fee)
	if fee.Cmp(cost) >= 0 {
		return nil
	}
	return settlementError(settle.Requested, messages.CodeUnderpriced, fmt.Sprintf(
		"the fee is %s wei and settling costs %s; %s", fee, cost, kind.underpriced))
}

// typicalGas is the gas of one settlement with an ordinary callback.
const typicalGas = 200_000

// affordableTxs returns how many typical transactions a balance pays for at the current price.
func affordableTxs(state ChainState) int {
	price := new(big.Int).SetUint64(max(state.GasPrice.Cap, 1))
	cost := new(big.Int).Mul(big.NewInt(typicalGas), price)
	cost.Add(cost, state.Data.cost(typicalBytes))
	count := new(big.Int).Quo(weiOf(state.Balance), cost)
	const many = 1_000_000
	if !count.IsInt64() || count.Int64() > many {
		return many
	}
	return int(count.Int64())
}

// maxRelayFee is the highest possible fee, in wei, of a transaction that nodes relay by default
// (geth: --rpc.txfeecap).
const maxRelayFee = 1_000_000_000 * gwei

// maxGasFor returns the highest gas limit for a draft. It must fit into a block, and a batch must
// cost no more than maxRelayFee. A single settlement or entry may cost more: some nodes relay it.
func maxGasFor(draft UnsignedTx, state ChainState) uint64 {
	if len(draft.Settles)+len(draft.Entries) == 1 {
		return state.BlockGas
	}
	return min(state.BlockGas, maxRelayFee/max(draft.Price.Cap, 1))
}
