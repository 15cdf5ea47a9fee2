package vetkd_test

import (
	"encoding/hex"
	"testing"

	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/vetkd"
)

// The vector is from a second implementation, under the test key of the contracts. The npm package
// opens with the same signature in messages/contracts/test/time.test.mjs.
func TestTimeKeyVector(t *testing.T) {
	const chain, seconds = 31337, 1_800_604_800
	decoded := func(text string) []byte { b, _ := hex.DecodeString(text); return b }
	master, err := bls.ParsePublicKey(decoded("8bf0291ab4c934960a7b29d3ac98ad4248e7f213658f9f3bd70ad5f017e27234f4aed20df82f61cfd95efc3e9c5677130c5caef1168ab749a4de2ea9a0ce430babfd3dd342827b318163d50966190ce9e0988e78f51bec7acc6cc745fb08353e"))
	if err != nil {
		t.Fatal(err)
	}
	signature := decoded("99a48a406f305be7fb455c3541cfe192a9f4449821f8a9e351a68c63af3b1818d87222e67a8ae72613677674c8535fdf")
	for _, row := range []struct {
		name           string
		chain, seconds uint64
		valid          bool
	}{
		{"its chain and time", chain, seconds, true},
		{"the next minute", chain, seconds + 60, false},
		{"letters", 0, seconds, false},
	} {
		if _, err := vetkd.VerifyTime(master, row.chain, row.seconds, signature); (err == nil) != row.valid {
			t.Errorf("%s: want valid = %v; %v", row.name, row.valid, err)
		}
	}
}
