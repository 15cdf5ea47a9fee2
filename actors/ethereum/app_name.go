package ethereum

import (
	"context"
	"encoding/binary"
	"slices"

	"kmsgateway/crypto/permit"
	"kmsgateway/messages"
)

const (
	// nameGas is what an app's name() may use. A name in two storage slots takes a tenth.
	nameGas = 50_000
	// nameCallGas leaves nameGas for the app after the cost of a contract creation.
	nameCallGas = 150_000
	// nameWords is the number of words in which a name comes: offset, length and two of text.
	nameWords = 4
)

// NameOf returns what name() of an app's contract returns as of a block, the latest if at is zero.
// It is "" if that is no string that a permit can state, takes more gas than nameGas, or fails.
func (c *Client) NameOf(
	ctx context.Context, app messages.Address, at messages.BlockRef,
) (string, error) {
	output, err := c.tryView(ctx, app, []byte{0x06, 0xfd, 0xde, 0x03}, at) // name()
	if err != nil {
		return "", toGatewayError("read the app's name", err)
	}
	return decodeName(output), nil
}

// tryView calls a function without arguments that a contract may lack. It returns the size of the
// output, 0 after a failure, and its first nameWords words. The call is made by the init code of a
// contract that is never deployed; see signatureCheck for the reason.
func (c *Client) tryView(
	ctx context.Context, app messages.Address, selector []byte, at messages.BlockRef,
) ([]byte, error) {
	code := slices.Concat(
		// MSTORE(0, selector << 224)
		[]byte{0x63}, selector, []byte{0x60, 224, 0x1b, 0x5f, 0x52},
		// STATICCALL(nameGas, app, 0, 4, 32, 32*nameWords)
		[]byte{0x60, 32 * nameWords, 0x60, 32, 0x60, 4, 0x5f, 0x73}, app[:],
		push2(nameGas), []byte{0xfa},
		// MSTORE(0, success * RETURNDATASIZE)
		[]byte{0x3d, 0x02, 0x5f, 0x52},
		// RETURN(0, 32+32*nameWords)
		[]byte{0x60, 32 + 32*nameWords, 0x5f, 0xf3})
	return c.evaluate(ctx, callMessage{Gas: nameCallGas, Data: code}, at)
}

// decodeName reads the output of tryView.
func decodeName(output []byte) string {
	if len(output) != (1+nameWords)*wordSize {
		return ""
	}
	word := func(i int) uint64 {
		for _, b := range output[i*wordSize : (i+1)*wordSize-8] {
			if b != 0 {
				return 1<<64 - 1
			}
		}
		return binary.BigEndian.Uint64(output[(i+1)*wordSize-8:])
	}
	size, offset, length := word(0), word(1), word(2)
	if offset != wordSize || length > permit.MaxAppName || size < 2*wordSize+length {
		return ""
	}
	if name := string(output[3*wordSize:][:length]); permit.ValidAppName(name) {
		return name
	}
	return ""
}
