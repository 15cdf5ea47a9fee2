package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestEditMustFitExactlyOnce(t *testing.T) {
	root := t.TempDir()
	path := filepath.Join(root, "a.go")
	if err := os.WriteFile(path, []byte("one two two"), 0o600); err != nil {
		t.Fatal(err)
	}
	files := overlay{}
	if err := files.apply(root, []edit{after("a.go", "one", "!"), {"a.go", "two two", "three"}}); err != nil ||
		string(files[path]) != "one! three" {
		t.Errorf("%q, %v", files[path], err)
	}
	for want, refused := range map[string]edit{
		`a.go has the text "two" 2 times`:  {"a.go", "two", ""},
		`a.go has the text "four" 0 times`: {"a.go", "four", ""},
		`edit "one": open`:                 {"b.go", "one", ""},
	} {
		if err := (overlay{}).apply(root, []edit{refused}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v, want %s", err, want)
		}
	}
}

// TestDefectsFitTheCode fails in the gate if a place has changed in which `make defects` plants one.
func TestDefectsFitTheCode(t *testing.T) {
	if _, err := withDefects(); err != nil {
		t.Error(err)
	}
}
