package devchain

import (
	"bytes"
	"sync"

	bls12381 "github.com/consensys/gnark-crypto/ecc/bls12-381"
	"github.com/consensys/gnark-crypto/ecc/bls12-381/fp"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/vm"
)

// g2Sum is the address of the precompile BLS12_G2MSM, which adds multiples of points (EIP-2537).
var g2Sum = common.BytesToAddress([]byte{0x0e})

// Sizes of the precompile's input in bytes. A point has four coordinates.
const (
	coordinateSize = 64
	g2Size         = 4 * coordinateSize
	scalarSize     = 32
)

// evm executes transactions and calls in a block.
func (c *Chain) evm(block vm.BlockContext, state vm.StateDB, config vm.Config) *vm.EVM {
	evm := vm.NewEVM(block, state, c.blocks.Config(), config)
	evm.SetJumpDestCache(c.blocks.JumpDestCache())
	precompiles := vm.ActivePrecompiledContracts(evm.GetRules())
	precompiles[g2Sum] = fastG2Sum{precompiles[g2Sum]}
	evm.SetPrecompiles(precompiles)
	return evm
}

// generatorMultiples has, for each byte of a scalar and each of its values, what it adds to the
// product with the generator. The table of package bls is not used, since the chain checks results
// of that package.
var generatorMultiples = sync.OnceValue(func() *[scalarSize][256]bls12381.G2Jac {
	table := new([scalarSize][256]bls12381.G2Jac) // the zero value is infinity
	_, unit, _, _ := bls12381.Generators()
	for place := scalarSize - 1; place >= 0; place-- {
		row := &table[place]
		for value := 1; value < len(row); value++ {
			row[value].Set(&row[value-1]).AddAssign(&unit)
		}
		unit.AddAssign(&row[len(row)-1])
	}
	return table
})

// fastG2Sum multiplies the generator in 0.1 ms, as the gateway's contract does for each result.
// go-ethereum prepares for many points, which takes 1.3 ms.
type fastG2Sum struct{ vm.PrecompiledContract }

func (s fastG2Sum) Run(input []byte) ([]byte, error) {
	_, _, _, generator := bls12381.Generators()
	if len(input) != g2Size+scalarSize || !bytes.HasPrefix(input, encodeG2(&generator)) {
		return s.PrecompiledContract.Run(input)
	}
	var product bls12381.G2Jac
	for place, value := range input[g2Size:] {
		product.AddAssign(&generatorMultiples()[place][value])
	}
	return encodeG2(new(bls12381.G2Affine).FromJacobian(&product)), nil
}

func encodeG2(point *bls12381.G2Affine) []byte {
	output := make([]byte, 0, g2Size)
	for _, coordinate := range []*fp.Element{&point.X.A0, &point.X.A1, &point.Y.A0, &point.Y.A1} {
		value := coordinate.Bytes()
		output = append(append(output, make([]byte, coordinateSize-fp.Bytes)...), value[:]...)
	}
	return output
}
