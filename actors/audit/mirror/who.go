package mirror

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ecdh"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"kmsgateway/actors"
	"kmsgateway/actors/audit"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/permit"
	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// questionTime is the period of a question. The parties' newest blocks may differ by some minutes.
const questionTime = 10 * time.Minute

// Answers are what all parties have answered to the owner of a secret. Everybody who has them can
// check them, and recognizes later releases of the secret in the logs.
type Answers struct {
	Chain   messages.ChainID   `json:"chainId"`
	Gateway messages.Address   `json:"gateway"`
	Key     messages.PublicKey `json:"key"`
	Secret  messages.InputHint `json:"secret"`
	Parties []partyAnswer      `json:"parties"`

	// Committee is what the chain says about the key. Without it, the node has named the parties.
	Committee *audit.Committee `json:"committee,omitempty"`
}

// partyAnswer is the answer of one address of a party, or why it is missing.
type partyAnswer struct {
	Party  messages.PartyIndex `json:"party"`
	Keys   json.RawMessage     `json:"keys,omitempty"` // of its log, signed by its account
	Answer *audit.Answer       `json:"answer,omitempty"`
	Why    string              `json:"why,omitempty"`
}

// Owner is the account that has encrypted a secret. Sign signs a digest, with the recovery id in
// the last of 65 bytes.
type Owner struct {
	Address messages.Address
	Sign    func(digest [32]byte) ([]byte, error)
}

// Who asks all parties through a node who has read a secret, and decrypts their answers. Readers
// checks them.
func (n *Node) Who(ctx context.Context, owner Owner, handle messages.Handle) (
	a Answers, err error) {
	served, err := n.Keys(ctx)
	if err != nil {
		return a, err
	}
	replyKey, err := ecdh.X25519().GenerateKey(rand.Reader)
	if err != nil {
		return a, err
	}
	now := cmp.Or(served.Time, uint64(time.Now().Unix())) // nodes of the version before tell no time
	question := permit.Question{Owner: owner.Address, ReplyKey: [32]byte(replyKey.PublicKey().Bytes()),
		Handles: [][32]byte{handle}, NotAfter: now + uint64(questionTime.Seconds())}
	if _, err := rand.Read(question.Nonce[:]); err != nil {
		return a, err
	}
	digest := question.Digest(uint64(served.Chain), served.Gateway)
	signature, err := owner.Sign(digest)
	if err != nil {
		return a, err
	}
	body, err := json.Marshal(Question{Chain: served.Chain, Gateway: served.Gateway,
		Owner: owner.Address, ReplyKey: question.ReplyKey[:], Handles: []messages.Handle{handle},
		NotAfter: question.NotAfter, Nonce: question.Nonce, Signature: signature})
	if err != nil {
		return a, err
	}
	var sealed SealedAnswers
	err = n.call(ctx, &n.http, http.MethodPost, "/v1/audit/who", bytes.NewReader(body), &sealed)
	if err != nil {
		return a, err
	}
	if len(sealed.Secrets) != 1 || sealed.Secrets[0].Handle != handle {
		return a, errors.New("the node has answered another question")
	}
	a = Answers{Chain: served.Chain, Gateway: served.Gateway, Key: sealed.Key,
		Secret: sealed.Secrets[0]}
	for _, party := range sealed.Parties {
		a.Parties = append(a.Parties, openAnswer(party, replyKey, digest))
	}
	return a, nil
}

// openAnswer decrypts a party's answer.
func openAnswer(sealed Answer, key *ecdh.PrivateKey, question messages.Hash) partyAnswer {
	opened := partyAnswer{Party: sealed.Party, Keys: sealed.Keys}
	if sealed.Code != "" {
		opened.Why = fmt.Sprintf("%s: %s", sealed.Code, sealed.Detail)
		return opened
	}
	answers, err := audit.OpenReply(key, question, sealed.Sealed)
	if err == nil && len(answers) != 1 {
		err = fmt.Errorf("it has %d answers", len(answers))
	}
	if err != nil {
		opened.Why = err.Error()
		return opened
	}
	opened.Answer = answers[0]
	return opened
}

// Readers says who has read a secret.
type Readers struct {
	Secret   messages.InputHint `json:"secret"`
	Parties  int                `json:"parties"`        // that hold shares of its key
	Answered int                `json:"answered"`       // parties with a valid answer
	Accounts []messages.Address `json:"accounts"`       // of these parties
	Needed   int                `json:"needed"`         // answers that include all completed releases
	Until    time.Time          `json:"until,omitzero"` // cosigned by other parties, or zero
	Releases []Release          `json:"releases"`
	Problems []PartyFlaw        `json:"problems"` // parties without a valid answer

	// Earlier is how many older releases are left out, since a party proves the newest
	// audit.MaxReleases. Before From, a release may lack parties that have logged it.
	Earlier uint64    `json:"earlier,omitzero"`
	From    time.Time `json:"from,omitzero"`
}

// Release is a release of the secret, by those parties that have logged it. For a reader it stands
// for later ones, which add nothing to what the reader knows.
type Release struct {
	Request   messages.RequestID    `json:"request"`
	Time      time.Time             `json:"time"`            // the first party's
	Reader    messages.Address      `json:"reader,omitzero"` // zero for everybody
	Delegator messages.Address      `json:"delegator,omitzero"`
	Parties   []messages.PartyIndex `json:"parties"`
}

// PartyFlaw says why a party's answer does not count.
type PartyFlaw struct {
	Party messages.PartyIndex `json:"party"`
	Why   string              `json:"why"`
}

// Readers checks all answers, without a connection. Those of flawed parties do not count. It needs
// the answers of as many parties as a release takes, t of n: while fewer than 2t-n parties lie, one
// of them has logged each release. The answers themselves name the parties and t: the caller
// compares them with the chain. The error is MALFORMED_INPUT if the answers are not about the
// secret.
func (a Answers) Readers(flawed ...PartyFlaw) (r Readers, err error) {
	if a.Key.Threshold < 1 || a.Key.Threshold > a.Key.Parties {
		return r, messages.MalformedField("key.threshold", fmt.Sprintf("want 1 to %d, the parties",
			a.Key.Parties))
	}
	identity, point, err := a.identity()
	if err != nil {
		return r, err
	}
	r = Readers{Secret: a.Secret, Parties: a.Key.Parties, Needed: a.Key.Threshold,
		Accounts: []messages.Address{}, Releases: []Release{}, Problems: append([]PartyFlaw{}, flawed...)}
	answered := map[messages.Address]bool{}
	for _, party := range a.Parties {
		if slices.ContainsFunc(flawed, func(f PartyFlaw) bool { return f.Party == party.Party }) {
			continue
		}
		account, statements, until, err := a.check(party, identity, point)
		if err != nil {
			r.Problems = append(r.Problems, PartyFlaw{party.Party, err.Error()})
			continue
		}
		if len(answered) == 0 || until.Before(r.Until) {
			r.Until = until
		}
		if !answered[account] {
			answered[account] = true
			r.Accounts = append(r.Accounts, account)
		}
		for i, statement := range statements {
			r.add(party.Party, statement)
			follows := i == 0 && party.Answer.EarlierPublic > 0 ||
				i == len(party.Answer.Public) && party.Answer.EarlierToUsers > 0
			if at := time.Unix(statement.Time, 0).UTC(); follows && at.After(r.From) {
				r.From = at
			}
		}
		r.Earlier = max(r.Earlier, party.Answer.Earlier())
	}
	r.Answered = len(answered)
	slices.SortFunc(r.Releases, func(a, b Release) int {
		return cmp.Or(a.Time.Compare(b.Time), cmp.Compare(a.Request.Number, b.Request.Number))
	})
	return r, nil
}

// add adds what one party says.
func (r *Readers) add(party messages.PartyIndex, s audit.Statement) {
	at := time.Unix(s.Time, 0).UTC()
	for i := range r.Releases {
		same := &r.Releases[i]
		if same.Request == s.Request && same.Reader == s.Reader && same.Delegator == s.Delegator {
			if !slices.Contains(same.Parties, party) {
				same.Parties = append(same.Parties, party)
			}
			if at.Before(same.Time) {
				same.Time = at
			}
			return
		}
	}
	r.Releases = append(r.Releases, Release{s.Request, at, s.Reader, s.Delegator,
		[]messages.PartyIndex{party}})
}

// LoggedBy returns how many parties have logged a release or, if it is to a reader, any to the same
// one: a party has an entry for its first release to a reader, which stands for later ones.
func (r Readers) LoggedBy(release Release) int {
	by := map[messages.PartyIndex]bool{}
	for _, other := range r.Releases {
		if other.Request == release.Request || release.Reader != (messages.Address{}) &&
			other.Reader == release.Reader && other.Delegator == release.Delegator {
			for _, party := range other.Parties {
				by[party] = true
			}
		}
	}
	return len(by)
}

// identity returns the identity of the secret and the point that parties sign for it.
func (a Answers) identity() (id messages.Hash, point bls.HashPoint, err error) {
	s := a.Secret
	input := actors.IdentityOf(a.Chain, a.Gateway, s)
	if !actors.HashesToHandle(input, a.Key.ID, s) {
		return id, point, messages.MalformedField("secret", "does not hash to its handle")
	}
	master, err := bls.ParsePublicKey(a.Key.Master)
	if err != nil {
		return id, point, messages.MalformedField("key.masterPublicKey", err.Error())
	}
	purpose, contract := actors.SignerOf(a.Gateway, s)
	derived, err := vetkd.DerivePurpose(master, purpose, vetkd.NewAppID(uint64(a.Chain), contract))
	if err != nil {
		return id, point, err
	}
	point, err = derived.Hash(input[:])
	return input, point, err
}

// check checks the answer of one party, and returns its account. The other parties are witnesses of
// its log. Without their cosignatures the time is zero.
func (a Answers) check(party partyAnswer, id messages.Hash, point bls.HashPoint) (
	by messages.Address, released []audit.Statement, until time.Time, err error) {
	if party.Answer == nil {
		return by, nil, until, errors.New(party.Why)
	}
	keys, err := audit.ParseKeys(party.Keys)
	if err != nil {
		return by, nil, until, err
	}
	if a.Committee != nil && !slices.Contains(a.Committee.Members, keys.Account) {
		return by, nil, until, fmt.Errorf("account %s holds no share of the key", keys.Account)
	}
	committee := audit.Committee{Members: make([]messages.Address, a.Key.Parties),
		Threshold: a.Key.Threshold}
	log, err := audit.NewLog(keys, a.witnesses(keys.Account), committee.Cosignatures())
	if err != nil {
		return by, nil, until, err
	}
	released, until, err = party.Answer.Check(log, id, point)
	if err != nil {
		log.Quorum = 0
		released, until, err = party.Answer.Check(log, id, point)
	}
	return keys.Account, released, until, err
}

// witnesses returns the keys of all parties but one.
func (a Answers) witnesses(but messages.Address) (witnesses []audit.Keys) {
	known := map[messages.Address]bool{but: true}
	for _, party := range a.Parties {
		if keys, err := audit.ParseKeys(party.Keys); err == nil && !known[keys.Account] {
			known[keys.Account] = true
			witnesses = append(witnesses, keys)
		}
	}
	return witnesses
}

// CheckLogs reads the whole logs behind the answers from the node, and returns the parties whose
// logs are false or do not have the answer's index.
func (n *Node) CheckLogs(ctx context.Context, a Answers) (flaws []PartyFlaw, err error) {
	for _, party := range a.Parties {
		if party.Answer == nil {
			continue
		}
		keys, of, err := parseKeys(party.Keys)
		if err != nil {
			continue // Readers names the party
		}
		files, err := n.files(NameOf(party.Party, keys))
		if err != nil {
			return nil, err
		}
		copied, found := audit.NewCopy(of), false
		for end := time.Now().Add(publishTime); ; {
			_, err = copied.Update(ctx, files, func(number uint64, leaf []byte) error {
				found = found || number == party.Answer.Index.Number &&
					bytes.Equal(leaf, party.Answer.Index.Leaf)
				return nil
			})
			if err != nil || copied.Size() > party.Answer.Index.Number || time.Now().After(end) {
				break
			}
			if err = pause(ctx); err != nil { // the node copies the log every few seconds
				break
			}
		}
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		switch {
		case err != nil:
			flaws = append(flaws, PartyFlaw{party.Party, "its log: " + err.Error()})
		case copied.Fault() != "":
			flaws = append(flaws, PartyFlaw{party.Party, "its log is false: " + copied.Fault()})
		case !found:
			flaws = append(flaws, PartyFlaw{party.Party, "the node's copy of its log ends earlier"})
		}
	}
	return flaws, nil
}
