package mirror

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/transparency-dev/tessera/api/layout"
	"github.com/transparency-dev/tessera/client"

	"kmsgateway/actors/audit"
	"kmsgateway/crypto/dkg"
	"kmsgateway/messages"
	"kmsgateway/messages/atomicfile"
)

// A folder has what proves whether parties log all that they release:
//
//	chain.json    chainRequests
//	logs.json     the logs, as GET /audit returns them
//	receipts.json shares without a leaf that the node has found, as GET /audit/receipts returns them
//	NAME/...      each log: its keys, its checkpoint and its leaves as in C2SP tlog-tiles
const (
	chainFile    = "chain.json"
	logsFile     = "logs.json"
	receiptsFile = "receipts.json"
)

// maxChainFile bounds chain.json, in bytes: 10 million requests.
const maxChainFile = 2 << 30

// chainRequests are all requests on a chain.
type chainRequests struct {
	Gateway messages.Address `json:"gateway"`
	Block   messages.Height  `json:"block"` // the final one up to which they were read
	// Requests has for each how many parties must have logged it: the threshold of its key if it was
	// decrypted, otherwise zero.
	Requests map[messages.RequestID]int `json:"requests"`
	// Skipped is how many of these were decrypted, but are in too few logs, which proves nothing: some
	// parties had no log yet, or have not published what is new.
	Skipped int `json:"skipped,omitempty"`
	// TimeBlocks has the final blocks by which parties have released time keys. Saved is when the
	// folder was filled, in Unix seconds.
	TimeBlocks map[messages.Height]audit.TimedBlock `json:"time_blocks,omitempty"`
	Saved      int64                                `json:"saved,omitempty"`

	KeyLog
}

// checkedLog is a log as it was checked.
type checkedLog struct {
	AuditLog
	// Unread says why the log could not be read, and so is not checked. It is "" if it was.
	Unread string `json:"unread,omitempty"`
	// Cosigned is when enough other members of the key's committee had cosigned the log. It is zero if
	// too few have, or if the chain does not name them.
	Cosigned time.Time `json:"cosigned,omitzero"`
	Anchored uint64    `json:"anchored_leaves"` // by the newest anchor on the chain
}

// ErrFalse means that a party is proven to be at fault.
var ErrFalse = errors.New("the logs prove that a party is at fault")

// Comparison is the result of CheckFolder.
type Comparison struct {
	Gateway  messages.Address `json:"gateway"`
	Block    messages.Height  `json:"block"`
	Requests int              `json:"requests"` // on the chain
	Skipped  int              `json:"skipped"`  // see Requests
	Logs     []checkedLog     `json:"logs"`
	Faults   []audit.Fault    `json:"faults"`
	Unproven []audit.Fault    `json:"unproven"` // look like faults, but prove none
	Verified bool             `json:"verified"`
}

// CheckFolder checks all logs in a folder, and compares them with each other and the chain. It
// works offline. Errors: ErrFalse; MALFORMED_INPUT if files were changed or are missing.
func CheckFolder(ctx context.Context, folder string) (c Comparison, err error) {
	c.Faults = []audit.Fault{}
	var requests chainRequests
	if err := readJSON(filepath.Join(folder, chainFile), &requests); err != nil {
		return c, err
	}
	if err := readJSON(filepath.Join(folder, logsFile), &c.Logs); err != nil {
		return c, err
	}
	c.Gateway, c.Block, c.Requests = requests.Gateway, requests.Block, len(requests.Requests)
	c.Skipped = requests.Skipped
	receipts, err := readReceipts(filepath.Join(folder, receiptsFile))
	if err != nil {
		return c, err
	}
	compared := audit.NewComparison(receipts...)
	var checks []logCheck
	for i := range c.Logs {
		log := &c.Logs[i]
		if !filepath.IsLocal(log.Name) {
			return c, messages.MalformedField(logsFile, "a log has the name "+log.Name)
		}
		if log.Unread != "" {
			continue
		}
		check := logCheck{requests: requests, log: log, folder: filepath.Join(folder, log.Name)}
		if err := check.run(ctx, compared); err != nil {
			return c, messages.MalformedField(log.Name, err.Error())
		}
		checks = append(checks, check)
		if log.Fault != "" {
			c.Faults = append(c.Faults, audit.Fault{Party: log.Party, Log: log.Name, Problem: log.Fault})
		}
	}
	for _, check := range checks {
		check.log.Cosigned = check.cosigned(checks)
	}
	early, replaced := compared.Early(requests.TimeBlocks, func(log string, leaf uint64) int64 {
		at := slices.IndexFunc(checks, func(check logCheck) bool { return check.log.Name == log })
		return checks[at].seen(leaf)
	})
	faults, unproven := compared.Faults(requests.Requests)
	c.Faults = append(append(c.Faults, early...), faults...)
	c.Unproven = append(append([]audit.Fault{}, replaced...), unproven...)
	if c.Verified = len(c.Faults) == 0; !c.Verified {
		return c, ErrFalse
	}
	return c, nil
}

// logCheck checks one log in a folder.
type logCheck struct {
	requests   chainRequests
	log        *checkedLog
	folder     string
	keys       audit.Keys
	checkpoint []byte
	anchors    []dkg.Anchor // by size
}

// run checks the log and adds its leaves to the comparison.
func (c *logCheck) run(ctx context.Context, to *audit.Comparison) error {
	encoded, err := atomicfile.ReadBounded(filepath.Join(c.folder, keysFile), messages.MaxLogFile)
	if err != nil {
		return err
	}
	var of audit.Log
	if c.keys, of, err = parseKeys(encoded); err != nil {
		return err
	}
	log := c.log
	if NameOf(log.Party, c.keys) != log.Name {
		return errors.New("its keys are those of another log")
	}
	c.anchors = c.requests.anchorsOf(c.keys)
	of.Anchors = c.anchors
	copied := audit.NewCopy(of)
	_, err = copied.Update(ctx, client.FileFetcher{Root: c.folder},
		func(number uint64, leaf []byte) error {
			to.Add(log.Party, log.Name, number, leaf)
			return nil
		})
	c.checkpoint = copied.Checkpoint()
	log.Account, log.Size, log.Fault = c.keys.Account, copied.Size(), copied.Fault()
	if n := len(of.Anchors); n > 0 {
		last := of.Anchors[n-1]
		log.Anchored = last.Size
		if log.Fault == "" && last.Size > log.Size && log.Read.Unix() > int64(last.Time) {
			log.Fault = fmt.Sprintf("it ends before leaf %d, which was anchored on the chain", last.Size-1)
		}
	}
	return err
}

// seen returns by when others had a leaf at the latest, in Unix seconds: the reader who has filled
// the folder, or the chain in an anchor. Their clocks may be wrong by clockSkew. The times of
// cosignatures do not count: fewer witnesses than the threshold could date an honest leaf back.
func (c *logCheck) seen(leaf uint64) int64 {
	seen := cmp.Or(c.requests.Saved, math.MaxInt64-clockSkew)
	if at := slices.IndexFunc(c.anchors, func(a dkg.Anchor) bool { return a.Size > leaf }); at >= 0 {
		seen = min(seen, int64(c.anchors[at].Time))
	}
	return seen + clockSkew
}

// cosigned returns when enough members of each newest committee had cosigned the log, zero if too
// few have. The other logs have the members' keys.
func (c *logCheck) cosigned(all []logCheck) (oldest time.Time) {
	for _, epoch := range c.requests.Epochs {
		if epoch.Until != 0 || !slices.Contains(epoch.Members, c.keys.Account) {
			continue
		}
		known := map[messages.Address]audit.Keys{}
		for _, other := range all {
			if account := other.keys.Account; account != c.keys.Account &&
				slices.Contains(epoch.Members, account) {
				known[account] = other.keys
			}
		}
		of, err := audit.NewLog(c.keys, slices.Collect(maps.Values(known)),
			epoch.Cosignatures())
		if err != nil {
			return time.Time{}
		}
		signed, err := of.Cosigned(c.checkpoint)
		if err != nil {
			return time.Time{}
		}
		if oldest.IsZero() || signed.Before(oldest) {
			oldest = signed
		}
	}
	return oldest
}

// parseKeys returns the keys of a log and what checks it.
func parseKeys(encoded []byte) (keys audit.Keys, of audit.Log, err error) {
	if keys, err = audit.ParseKeys(encoded); err == nil {
		of, err = audit.NewLog(keys, nil, 0)
	}
	return keys, of, err
}

func readJSON(path string, into any) error {
	text, err := atomicfile.ReadBounded(path, maxChainFile)
	if errors.Is(err, fs.ErrPermission) {
		return err
	}
	if err == nil {
		err = json.Unmarshal(text, into)
	}
	if err != nil {
		return messages.MalformedField(filepath.Base(path), err.Error())
	}
	return nil
}

func writeJSON(path string, value any) error {
	text, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		return fmt.Errorf("write %s: %w", filepath.Base(path), err)
	}
	return atomicfile.Replace(path, text)
}

// savingSource saves what it reads of a log in a folder.
type savingSource struct {
	audit.Source
	folder string
}

// ReadCheckpoint implements audit.Source.
func (s savingSource) ReadCheckpoint(ctx context.Context) ([]byte, error) {
	content, err := s.Source.ReadCheckpoint(ctx)
	return s.save(layout.CheckpointPath, content, err)
}

// ReadEntryBundle implements audit.Source.
func (s savingSource) ReadEntryBundle(ctx context.Context, index uint64, partial uint8) (
	[]byte, error) {
	content, err := s.Source.ReadEntryBundle(ctx, index, partial)
	return s.save(layout.EntriesPath(index, partial), content, err)
}

func (s savingSource) save(path string, content []byte, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	path = filepath.Join(s.folder, path)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return nil, err
	}
	return content, os.WriteFile(path, content, 0o600)
}
