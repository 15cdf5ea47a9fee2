package simulator

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"kmsgateway/actors"
	"kmsgateway/actors/ceremony"
	"kmsgateway/actors/ceremony/keylog"
	"kmsgateway/actors/party"
	"kmsgateway/actors/relay"
	"kmsgateway/crypto/dkg"
	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

// KeyPlan says who has the key.
type KeyPlan struct {
	// Members is how many parties, from the first on, make the key in a ceremony before the load
	// begins. With 0, a dealer makes it for all parties, and it never changes.
	Members int `yaml:"members" validate:"min=0,max=64"`
	// Refresh is the age at which the members replace their shares.
	Refresh time.Duration `yaml:"refresh" validate:"min=80s,max=24h"` // 0 means 100 s
}

// settings returns the times of ceremonies. In each phase, two messages must become final one
// after the other. The same holds for half of Erase, after which a new epoch takes over. With
// tallies, there are two keys. If their ceremonies coincide, a phase must have time for four
// messages.
func (p KeyPlan) settings() ceremony.Settings {
	refresh := cmp.Or(p.Refresh, 100*time.Second).Truncate(time.Second)
	phase := (refresh / 4).Truncate(time.Second)
	return ceremony.Settings{Deal: phase, Check: phase, End: phase, Refresh: refresh, Erase: 2 * phase}
}

// Names of the keys in the key log.
var (
	keyID      = messages.KeyID{0x4b}
	tallyKeyID = messages.KeyID{0x54} // only with tallies
)

// madeKeys returns the keys that the parties make, in this order.
func (p Plan) madeKeys() []messages.KeyID {
	if p.Load.Tallies.Count > 0 {
		return []messages.KeyID{tallyKeyID, keyID}
	}
	return []messages.KeyID{keyID}
}

func typeOf(key messages.KeyID) dkg.KeyType {
	if key == tallyKeyID {
		return dkg.Tally
	}
	return dkg.VetKD
}

// registeredKey returns a key that the parties have made, zero before.
func (s *simulation) registeredKey(id messages.KeyID) actors.RegisteredKey {
	for _, key := range *s.registered.Load() {
		if key.Info.Key == id {
			return key
		}
	}
	return actors.RegisteredKey{}
}

// takePart opens what a party needs for ceremonies.
func (p *Party) takePart(running *partyProcess, c *client) error {
	s := p.simulation
	var err error
	if running.log, err = openKeyLog(c, p.dir); err != nil {
		return err
	}
	running.member, err = ceremony.New(ceremony.Config{Log: running.log, Vault: running.vault,
		Journal: filepath.Join(p.dir, "ceremonies.db"), Domain: keyLogDomain(), Chain: ChainID,
		Profile: dkg.Profile{Region: string(p.info.Region), Operator: p.host,
			Endpoints: []string{endpointOf(p.host)}, Agree: 1},
		Settings: s.plan.Keys.settings(), Development: true,
		Serve: func(served []messages.ServedKey) error { return p.serveKeys(running.party, served) },
		Party: p.info.Index, Publish: s.history.publisher(p.host), Clock: p.clock(), Rand: s.entropy})
	return err
}

// serveKeys replaces the keys that a party serves.
func (p *Party) serveKeys(running *party.Party, served []messages.ServedKey) error {
	err := running.Serve(served)
	p.simulation.history.recordKeys(p.host, infosOf(running.Keys()))
	return err
}

func infosOf(served []messages.ServedKey) (infos []messages.KeyInfo) {
	for _, key := range served {
		infos = append(infos, key.Info)
	}
	return infos
}

// infosOf describes the key's active epochs to nodes and parties.
func (s *simulation) infosOf(state dkg.KeyState) []messages.KeyInfo {
	return keylog.Infos(state, func(account messages.Address) (messages.PartyIndex, bool) {
		at := slices.IndexFunc(s.parties, func(p *Party) bool { return p.info.Account == account })
		return messages.PartyIndex(at + 1), at >= 0
	})
}

// useKeys gives a node the key's epochs as its copy of the key log has them.
func (s *simulation) useKeys(host string, log *keyWatch, set *ceremony.KeySet) {
	registered := *s.registered.Load()
	if len(registered) == 0 {
		return
	}
	for _, key := range registered {
		log.Add(key.Info.Key, key.Ceremony)
	}
	if err := set.Follow(log.Follower, registered); err != nil {
		s.recordError(fmt.Errorf("%s: %w", host, err))
	}
	var used []messages.KeyInfo
	for _, key := range registered {
		used = append(used, set.Epochs(key.Info.OnChain())...)
	}
	s.history.recordKeys(host, used)
}

// nextEntry asks a party for its next entry in the key log.
func (p *Process) nextEntry(ctx context.Context, info messages.PartyInfo) (
	dkg.Entry, bool, error) {
	value, err := p.Call(ctx, info.Endpoints[0], wire.Party_NextEntry_FullMethodName,
		&wire.NextEntryRequest{})
	reply, _ := value.(*wire.NextEntryReply)
	if err != nil || reply.GetEntry() == nil {
		return dkg.Entry{}, false, err
	}
	entry, err := actors.EntryFromWire(reply.GetEntry())
	return entry, err == nil, err
}

// followKeys gives a node's process its keys. If the parties make them, it opens the copy of the
// key log, and returns the configuration of the relay.
func (n *node) followKeys(p *nodeProcess) (*relay.Config, error) {
	s := n.simulation
	var err error
	if p.keys, err = ceremony.NewKeySet(nil, s.partyInfos()); err != nil {
		return nil, err
	}
	if s.plan.Keys.Members == 0 {
		err = p.keys.SetKeys([]messages.KeyInfo{s.key})
		s.history.recordKeys(n.plan.Name, p.keys.AllEpochs())
		return nil, err
	}
	if p.log, err = openKeyLog(p.chain, n.dir); err != nil {
		return nil, err
	}
	for _, party := range s.parties {
		p.log.Follow(party.info.Account)
	}
	p.log.follow(p.process, s.plan.Chain.period(), func(context.Context) {
		s.useKeys(n.plan.Name, p.log, p.keys)
	})
	return &relay.Config{Parties: s.partyInfos, Next: p.process.nextEntry, Check: p.log.Check}, nil
}
