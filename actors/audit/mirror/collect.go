package mirror

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"kmsgateway/actors/audit"
	"kmsgateway/messages"
	"kmsgateway/messages/atomicfile"
)

const (
	// publishTime is how long a release takes at most until nodes have it: parties publish every 5 s,
	// and nodes read that every 5 s.
	publishTime = 20 * time.Second
	// stuckTime is how long a party may publish nothing until it counts as silent.
	stuckTime = 10 * time.Minute
	// collectPoll is the time between two reads of logs or chain that are waited for.
	collectPoll = time.Second
)

// chainReader is what Collect reads of the chain.
type chainReader interface {
	Gateway() messages.Address
	Final(context.Context) (messages.BlockRef, error)
	RequestHistory(ctx context.Context, to messages.Height) ([]messages.Event, error)
	BlockTime(context.Context, messages.Height) (messages.Hash, uint64, error)
}

// Collect fills a folder for CheckFolder with all logs that the node has, and the requests of the
// chain. The node is not trusted, but it may leave out a log: compare logs.json with the parties.
func (n *Node) Collect(ctx context.Context, chain chainReader, log KeyLog, folder string) error {
	served, err := n.Keys(ctx)
	if err != nil {
		return err
	}
	if err := atomicfile.MakeFolder(folder); err != nil {
		return err
	}
	c := collection{node: n, chain: chain, folder: folder, KeyLog: log,
		compared: audit.NewComparison(), copies: map[string]*audit.Copy{}, unread: map[string]string{},
		first: map[string]time.Time{}, began: map[string]time.Time{}, indexed: map[string]time.Time{},
		released: map[messages.RequestID]time.Time{}, thresholds: map[messages.KeyID]int{}}
	for _, key := range served.Keys {
		c.thresholds[key.ID], c.parties = key.Threshold, max(c.parties, key.Parties)
	}
	return c.collect(ctx)
}

// collection is what Collect has read.
type collection struct {
	node       *Node
	chain      chainReader
	folder     string
	thresholds map[messages.KeyID]int // of a dealer's keys
	parties    int                    // that hold shares of those

	KeyLog  // has the committees of all other keys
	periods map[messages.RequestID]period

	logs     []AuditLog
	unread   map[string]string                // by name of the log: why it cannot be read
	first    map[string]time.Time             // by name of the log: AuditLog.Read at first
	began    map[string]time.Time             // by name of the log: time of its first leaf with one
	indexed  map[string]time.Time             // by name of the log: time of its last index leaf
	released map[messages.RequestID]time.Time // as the first party says
	copies   map[string]*audit.Copy           // by name of the log
	compared *audit.Comparison
	newest   messages.Height // final block by which a party has released something
}

// late returns how many parties that hold shares may have released a request although it is in none
// of their logs here: their logs began after the request, or the node has not read them since the
// collection began, or they have published nothing since the release, which was less than stuckTime
// ago.
func (c *collection) late(request messages.RequestID, now time.Time) int {
	released := c.released[request]
	requested := time.Unix(int64(c.periods[request].from)-clockSkew, 0)
	current, accounts := map[messages.PartyIndex]bool{}, map[messages.Address]bool{}
	for _, log := range c.logs {
		published := now.Sub(released) > stuckTime || !c.indexed[log.Name].Before(released)
		is := published && log.Read.Sub(c.first[log.Name]) > publishTime/2 &&
			!c.began[log.Name].After(requested) && c.unread[log.Name] == ""
		current[log.Party] = current[log.Party] || is
		accounts[log.Account] = accounts[log.Account] || is
	}
	if epochs := serving(c.Epochs, c.periods[request]); len(epochs) > 0 {
		late := 0
		for _, epoch := range epochs {
			late = max(late, len(slices.DeleteFunc(slices.Clone(epoch.Members),
				func(member messages.Address) bool { return accounts[member] })))
		}
		return late
	}
	late := c.parties
	for _, is := range current {
		if is {
			late--
		}
	}
	return max(0, late)
}

// early reports whether a request ended before any of the logs began: parties of older versions
// have none.
func (c *collection) early(request messages.RequestID) bool {
	for _, began := range c.began {
		if uint64(began.Unix()) <= c.periods[request].to {
			return false
		}
	}
	return len(c.began) > 0
}

// skip lowers the number of logs that must have a request, by the parties that are late, if too few
// have it. It returns false if the logs may still get such a request until end.
func (c *collection) skip(requests *chainRequests, end time.Time) bool {
	short := c.short(requests.Requests)
	if time.Now().Before(end) && slices.ContainsFunc(short,
		func(id messages.RequestID) bool { return !c.early(id) }) {
		return false
	}
	for _, id := range short {
		requests.Requests[id] = max(0, requests.Requests[id]-c.late(id, end))
	}
	requests.Skipped = len(short) - len(c.short(requests.Requests))
	return true
}

// short returns the requests that are in fewer logs than parties were needed.
func (c *collection) short(requests map[messages.RequestID]int) (short []messages.RequestID) {
	faults, _ := c.compared.Faults(requests)
	for _, fault := range faults {
		if fault.Party == 0 {
			short = append(short, fault.Request)
		}
	}
	return short
}

// collect reads settlements first, then logs, then all requests: each release precedes its
// settlement, and follows its request.
func (c *collection) collect(ctx context.Context) error {
	requests, err := c.requests(ctx)
	if err != nil {
		return err
	}
	for end := time.Now().Add(publishTime); ; {
		if err := c.readLogs(ctx); err != nil {
			return err
		}
		if c.skip(&requests, end) {
			break
		}
		if err := pause(ctx); err != nil {
			return err
		}
	}
	for {
		now, err := c.requests(ctx)
		if err != nil {
			return err
		}
		if now.Block < c.newest {
			if err := pause(ctx); err != nil {
				return err
			}
			continue
		}
		for id := range now.Requests {
			if _, known := requests.Requests[id]; !known {
				requests.Requests[id] = 0 // it may have been settled after the logs were read
			}
		}
		requests.Block, requests.Saved = now.Block, time.Now().Unix()
		if requests.TimeBlocks, err = c.timeBlocks(ctx, now.Block); err != nil {
			return err
		}
		receipts, err := c.node.Receipts(ctx)
		if err != nil {
			return err
		}
		return c.save(requests, receipts)
	}
}

// timeBlocks reads the blocks by which parties have released time keys, up to the final one.
func (c *collection) timeBlocks(ctx context.Context, final messages.Height) (
	map[messages.Height]audit.TimedBlock, error) {
	blocks := map[messages.Height]audit.TimedBlock{}
	for _, at := range c.compared.TimeBlocks() {
		if at > final {
			break
		}
		hash, seconds, err := c.chain.BlockTime(ctx, at)
		if err != nil {
			return nil, fmt.Errorf("read block %d, by which a time key was released: %w", at, err)
		}
		blocks[at] = audit.TimedBlock{Hash: hash, Time: seconds}
	}
	return blocks, nil
}

// save writes all but the logs themselves.
func (c *collection) save(requests chainRequests, receipts []string) error {
	logs := make([]checkedLog, len(c.logs))
	for i, log := range c.logs {
		logs[i] = checkedLog{AuditLog: log, Unread: c.unread[log.Name]}
	}
	return errors.Join(writeJSON(filepath.Join(c.folder, receiptsFile), receipts),
		writeJSON(filepath.Join(c.folder, logsFile), logs),
		writeJSON(filepath.Join(c.folder, chainFile), requests))
}

func pause(ctx context.Context) error {
	select {
	case <-time.After(collectPoll):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// requests reads all requests up to the final block.
func (c *collection) requests(ctx context.Context) (r chainRequests, err error) {
	final, err := c.chain.Final(ctx)
	if err != nil {
		return r, err
	}
	events, err := c.chain.RequestHistory(ctx, final.Number)
	if err != nil {
		return r, err
	}
	r = chainRequests{Gateway: c.chain.Gateway(), Block: final.Number,
		Requests: map[messages.RequestID]int{}, KeyLog: c.KeyLog}
	c.periods = periodsOf(events)
	for _, event := range events {
		if event.Requested != nil {
			r.Requests[event.Requested.Request] = 0
		} else if event.Ended.Outcome == messages.OutcomeFulfilled {
			r.Requests[event.Ended.Request] = c.threshold(c.periods[event.Ended.Request])
		}
	}
	return r, nil
}

// threshold returns how many parties a request took at least.
func (c *collection) threshold(p period) int {
	epochs := serving(c.Epochs, p)
	if len(epochs) == 0 {
		return c.thresholds[p.key]
	}
	return slices.MinFunc(epochs, func(a, b keyEpoch) int {
		return a.Threshold - b.Threshold
	}).Threshold
}

// readLogs reads what is new in the logs. One that cannot be read holds up no other: the party may
// be gone, and with it the leaves that the node does not keep.
func (c *collection) readLogs(ctx context.Context) (err error) {
	if c.logs, err = c.node.Logs(ctx); err != nil {
		return err
	}
	for _, log := range c.logs {
		if !filepath.IsLocal(log.Name) {
			return fmt.Errorf("log %s has no valid name", log.Name)
		}
		delete(c.unread, log.Name)
		if err := c.readLog(ctx, log); err != nil {
			c.unread[log.Name] = err.Error()
		}
	}
	return ctx.Err()
}

func (c *collection) readLog(ctx context.Context, log AuditLog) error {
	folder := filepath.Join(c.folder, log.Name)
	if c.copies[log.Name] == nil {
		c.first[log.Name] = log.Read
		encoded, err := c.node.keysOf(ctx, log.Name)
		if err != nil {
			return err
		}
		_, of, err := parseKeys(encoded)
		if err != nil {
			return err
		}
		if err := atomicfile.MakeFolder(folder); err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(folder, keysFile), encoded, 0o600); err != nil {
			return err
		}
		c.copies[log.Name] = audit.NewCopy(of)
	}
	files, err := c.node.files(log.Name)
	if err != nil {
		return err
	}
	_, err = c.copies[log.Name].Update(ctx, savingSource{files, folder},
		func(number uint64, leaf []byte) error {
			c.compared.Add(log.Party, log.Name, number, leaf)
			read, err := audit.ReadLeaf(leaf)
			if err != nil {
				return nil // the comparison names the party
			}
			if read.Statement.Request.Number > 0 { // the chain must have that request
				c.newest = max(c.newest, read.Statement.Block)
			}
			request, at := read.Statement.Request, time.Unix(read.Statement.Time, 0)
			if began := max(read.Time.Unix(), at.Unix()); c.began[log.Name].IsZero() && began > 0 {
				c.began[log.Name] = time.Unix(began, 0)
			}
			if !read.Time.IsZero() {
				c.indexed[log.Name] = read.Time
				return nil
			}
			if first, known := c.released[request]; !known || at.Before(first) {
				c.released[request] = at
			}
			return nil
		})
	return err
}
