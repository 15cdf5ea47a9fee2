package state

import (
	"fmt"
	"io"
	"slices"

	"kmsgateway/messages"
)

const (
	// SnapshotVersion is the first byte of a snapshot. It must increase whenever wire.Record changes.
	// Newer versions are rejected; fields that an older version lacks are zero.
	SnapshotVersion = 7
	// userAppsVersion is the first one with the apps of users' requests.
	userAppsVersion = 6
	// talliesVersion is the first one with requests without a number.
	talliesVersion = 5
	// partiesVersion is the first one with parties.
	partiesVersion = 4
	// finalBlocksVersion is the first one with the blocks that identify the chain. A program reads it
	// if it reads ledger entries of version 3.
	finalBlocksVersion = 3
)

// version returns the newest snapshot version that every member reads, because raft may send the
// snapshot to any of them.
func (s *State) version() byte {
	switch s.EntryVersion() {
	case 8:
		return SnapshotVersion
	case 7:
		return userAppsVersion
	case 6:
		return talliesVersion
	case 5:
		return partiesVersion
	}
	return min(max(s.oldestFormat(), finalBlocksVersion-1), finalBlocksVersion)
}

// EntryVersion returns the version of the entries that made this state, as far as the state shows
// it: that of the newest kind among its requests, at least 7 with the apps of users' requests, 6
// with former accounts of parties, 5 with parties. A program that reads these entries also reads
// the snapshot.
func (s *State) EntryVersion() uint8 {
	version := uint8(1)
	for _, r := range s.byID { // a maximum: map order does not matter
		version = max(version, r.requested.Kind.FirstVersion())
	}
	for _, u := range s.users {
		if u.admitted.App != (messages.Address{}) {
			return max(version, 7)
		}
	}
	for _, p := range s.parties {
		if slices.ContainsFunc(p.machines, func(m messages.PartyMachine) bool {
			return m.Former != messages.Address{}
		}) {
			return max(version, 6)
		}
	}
	if len(s.parties) > 0 {
		return max(version, 5)
	}
	return version
}

// oldestFormat returns the lowest of the entry versions that the members read, that of this program
// without members.
func (s *State) oldestFormat() byte {
	oldest := byte(messages.EntryVersion)
	for _, member := range s.members {
		oldest = min(oldest, member.Format)
	}
	return oldest
}

// CheckSnapshotVersion reads the first byte of a snapshot and rejects newer versions.
func CheckSnapshotVersion(from io.Reader) error {
	var version [1]byte
	if _, err := io.ReadFull(from, version[:]); err != nil {
		return fmt.Errorf("read snapshot version: %w", err)
	}
	if version[0] == 0 || version[0] > SnapshotVersion {
		return messages.MalformedField("snapshot.version", fmt.Sprintf(
			"this program reads versions up to %d, not %d", SnapshotVersion, version[0]))
	}
	return nil
}
