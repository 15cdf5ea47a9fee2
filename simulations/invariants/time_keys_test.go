package invariants

import (
	"encoding/hex"
	"strings"
	"testing"
	"time"

	"kmsgateway/messages"
)

// The key is that of the vector in crypto/vetkd.
func TestTimeKeysComeOnTime(t *testing.T) {
	master, _ := hex.DecodeString("8bf0291ab4c934960a7b29d3ac98ad4248e7f213658f9f3bd70ad5f017e27234f4aed20df82f61cfd95efc3e9c5677130c5caef1168ab749a4de2ea9a0ce430babfd3dd342827b318163d50966190ce9e0988e78f51bec7acc6cc745fb08353e")
	key, _ := hex.DecodeString("99a48a406f305be7fb455c3541cfe192a9f4449821f8a9e351a68c63af3b1818d87222e67a8ae72613677674c8535fdf")
	for name, row := range map[string]struct {
		change func(*TimeKey)
		want   string
	}{
		"on time":                    {func(*TimeKey) {}, ""},
		"one party of each epoch":    {func(k *TimeKey) { k.Early = []EarlyShare{{1, 1}, {1, 1}, {2, 2}} }, ""},
		"a quorum before the time":   {func(k *TimeKey) { k.Early = []EarlyShare{{1, 2}, {2, 2}} }, "2 parties before"},
		"no key":                     {func(k *TimeKey) { k.Key = [48]byte{} }, "never came"},
		"the key of another minute ": {func(k *TimeKey) { k.Name.Time += 60 }, "is false"},
	} {
		k := TimeKey{Name: messages.TimeKey{Chain: 31337, Time: 1_800_604_800}, Key: [48]byte(key)}
		row.change(&k)
		found := timeKeysOnTime(History{TimeKeys: []TimeKey{k}, Healed: time.Unix(1, 0),
			Keys: []messages.KeyInfo{{Threshold: 2, Master: [96]byte(master)}}})
		if (len(found) == 0) != (row.want == "") || len(found) > 0 && !strings.Contains(found[0].Detail, row.want) {
			t.Errorf("%s: %v, want %q", name, found, row.want)
		}
	}
}
