package state

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	"kmsgateway/messages"
	"kmsgateway/messages/wire"
)

// addFields adds all fields that a message may contain, at any depth.
func addFields(message protoreflect.MessageDescriptor, known map[string]bool) {
	fields := message.Fields()
	for i := range fields.Len() {
		field := fields.Get(i)
		line := fmt.Sprintln(message.FullName(), field.Number(), field.Kind(), field.Cardinality())
		if known[line] {
			continue
		}
		known[line] = true
		if inner := field.Message(); inner != nil {
			addFields(inner, known)
		}
		if enum := field.Enum(); enum != nil {
			known[fmt.Sprintln(enum.FullName(), enum.Values().Len())] = true
		}
	}
}

// An older program rejects a newer log or snapshot by its first byte. That version must increase
// whenever the format changes: increase it, then update both values here.
func TestVersionsIncreaseWithTheFormat(t *testing.T) {
	for _, row := range []struct {
		name    string
		version int
		message protoreflect.ProtoMessage
		want    string
	}{
		{"entry", messages.EntryVersion, &wire.Batch{}, "8 d16d1a1ea4bbedee"},
		{"snapshot", SnapshotVersion, &wire.Record{}, "7 8ba2a0d10d369530"},
	} {
		known := map[string]bool{}
		addFields(row.message.ProtoReflect().Descriptor(), known)
		var lines []string
		for line := range known {
			lines = append(lines, line)
		}
		slices.Sort(lines)
		sum := sha256.Sum256(fmt.Append(nil, lines))
		if got := fmt.Sprintf("%d %x", row.version, sum[:8]); got != row.want {
			t.Errorf("%s: version and format are %s, want %s", row.name, got, row.want)
		}
	}
}

// Version 1 lacks the hashes of replaced transactions, and is otherwise the same.
func TestOlderSnapshotIsRead(t *testing.T) {
	s := New()
	for _, entry := range setup(send(alice, 0, id(1))) {
		if _, err := s.Apply(entry); err != nil {
			t.Fatal(err)
		}
	}
	want := image(t, s)
	older := bytes.Clone(want)
	older[0] = 1
	restored, err := Decode(bytes.NewReader(older))
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(image(t, restored), want) {
		t.Error("the decoded state differs")
	}
}
