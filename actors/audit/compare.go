package audit

import (
	"cmp"
	"crypto/ed25519"
	"fmt"
	"slices"

	"kmsgateway/messages"
)

// Receipt says that a party has given a share for a public request. The signature under the share
// (crypto/evidence) names the request, as the leaf about it does. It is the party's only if Signer
// is the key in the party's certificate.
type Receipt struct {
	Party   messages.PartyIndex
	Request messages.RequestID
	Signer  ed25519.PublicKey
}

// Comparison compares the logs of all parties with the chain and with receipts.
type Comparison struct {
	// released has the first public release of each request by each party.
	released map[messages.RequestID]map[messages.PartyIndex]leafPlace
	times    []timeLeaf
	receipts []Receipt
	omitted  map[omission]uint64 // how many public releases a party says it could not log
}

// omission is where a party says so.
type omission struct {
	party messages.PartyIndex
	leafPlace
}

// maxOmitted limits the number that one leaf can name, so that sums do not overflow.
const maxOmitted = 1 << 32

// leafPlace is where a leaf is. A party may have several logs.
type leafPlace struct {
	log    string
	number uint64
}

// NewComparison returns a comparison without logs. The caller has checked the signatures of the
// receipts, and that each is older than the checkpoint of its party's log.
func NewComparison(receipts ...Receipt) *Comparison {
	return &Comparison{released: map[messages.RequestID]map[messages.PartyIndex]leafPlace{},
		receipts: receipts, omitted: map[omission]uint64{}}
}

// Add adds a leaf of a party's log, which Copy checks. log is the log's name in Fault.
func (c *Comparison) Add(party messages.PartyIndex, log string, number uint64, encoded []byte) {
	l, err := parseLeaf(encoded)
	if err != nil {
		return // Copy finds it
	}
	if l.kind == kindNotice {
		if notice, err := parseNotice(l.body, number); err == nil {
			c.omitted[omission{party, leafPlace{log, number}}] = min(notice.Unlogged, maxOmitted)
		}
		return
	}
	if l.kind != kindPublic {
		return
	}
	statement, err := parseStatement(l.body)
	if err != nil {
		return
	}
	if statement.ofTimeKey() {
		c.times = append(c.times, timeLeaf{party, leafPlace{log, number}, statement})
		return
	}
	if c.released[statement.Request] == nil {
		c.released[statement.Request] = map[messages.PartyIndex]leafPlace{}
	}
	if _, repeated := c.released[statement.Request][party]; !repeated {
		c.released[statement.Request][party] = leafPlace{log, number}
	}
}

// Fault is something that a party did wrong.
type Fault struct {
	Party   messages.PartyIndex `json:"party,omitzero"` // zero if it is one of several
	Log     string              `json:"log,omitempty"`  // of the party
	Leaf    *uint64             `json:"leaf,omitempty"` // of the log
	Request messages.RequestID  `json:"request,omitzero"`
	Problem string              `json:"problem"`
}

// omittedBy returns how many public releases a party says it could not log. Party 0 means all.
func (c *Comparison) omittedBy(party messages.PartyIndex) (omitted uint64) {
	for at, count := range c.omitted {
		if party == 0 || at.party == party {
			omitted += count
		}
	}
	return omitted
}

// problemAdmitted describes releases without a leaf, of which parties have admitted as many.
const problemAdmitted = "admitted, not logged: a party says that its disk was full"

// Faults returns what the logs and the chain prove together, and what looks like a fault but proves
// none. requests has all requests on the chain. The value is the threshold of the key if the
// request was settled with a plaintext, otherwise zero.
func (c *Comparison) Faults(requests map[messages.RequestID]int) (faults, unproven []Fault) {
	for request, logs := range c.released {
		if _, requested := requests[request]; requested {
			continue
		}
		for party, leaf := range logs {
			faults = append(faults, Fault{Party: party, Log: leaf.log, Leaf: &leaf.number, Request: request,
				Problem: "it released to everybody what nobody has requested on the chain"})
		}
	}
	var short []Fault
	missing := 0
	for request, threshold := range requests {
		if in := len(c.released[request]); in < threshold {
			missing += threshold - in
			short = append(short, Fault{Request: request, Problem: fmt.Sprintf("it was decrypted, which "+
				"takes %d parties, but is in the logs of %d: the others hide their release, or cannot "+
				"publish it", threshold, in)})
		}
	}
	unproven = c.unlogged()
	if uint64(missing) > c.omittedBy(0) {
		faults = append(faults, short...)
	} else {
		for _, fault := range short {
			fault.Problem = problemAdmitted
			unproven = append(unproven, fault)
		}
	}
	for _, found := range [][]Fault{faults, unproven} {
		slices.SortFunc(found, func(a, b Fault) int {
			return cmp.Or(cmp.Compare(a.Party, b.Party), cmp.Compare(a.Request.Number, b.Request.Number))
		})
	}
	return faults, unproven
}

// unlogged returns the receipts without a leaf. They prove nothing by themselves: anybody can sign
// in the name of a party, and show a log as it was before the receipt.
func (c *Comparison) unlogged() (found []Fault) {
	count := map[messages.PartyIndex]uint64{}
	for _, receipt := range c.receipts {
		if _, logged := c.released[receipt.Request][receipt.Party]; !logged {
			count[receipt.Party]++
			found = append(found, Fault{Party: receipt.Party, Request: receipt.Request,
				Problem: fmt.Sprintf("its log has no leaf about a share that 0x%x has signed: compare this "+
					"key with the party's certificate", []byte(receipt.Signer))})
		}
	}
	for i, fault := range found {
		if count[fault.Party] <= c.omittedBy(fault.Party) {
			found[i].Problem = problemAdmitted
		}
	}
	return found
}
