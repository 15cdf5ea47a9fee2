package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
)

// edit replaces a text that occurs exactly once in a file.
type edit struct{ file, old, new string }

// after returns the edit that inserts code after a text.
func after(file, text, code string) edit { return edit{file, text, text + code} }

// overlay has the files that the compiler reads in place of those on disk, by absolute path.
type overlay map[string][]byte

// apply edits the files below a folder. It fails at the first edit that does not fit.
func (o overlay) apply(root string, edits []edit) error {
	for _, e := range edits {
		path := filepath.Join(root, e.file)
		text, edited := o[path]
		if !edited {
			var err error
			if text, err = os.ReadFile(path); err != nil {
				return fmt.Errorf("edit %q: %w", e.old, err)
			}
		}
		if n := bytes.Count(text, []byte(e.old)); n != 1 {
			return fmt.Errorf("%s has the text %q %d times, want once", e.file, e.old, n)
		}
		o[path] = bytes.Replace(text, []byte(e.old), []byte(e.new), 1)
	}
	return nil
}

// write writes the files to a folder, and returns the argument of `go build -overlay`.
func (o overlay) write(dir string) (string, error) {
	replace := map[string]string{}
	for path, text := range o {
		replace[path] = filepath.Join(dir, strconv.Itoa(len(replace)))
		if err := os.WriteFile(replace[path], text, 0o600); err != nil {
			return "", fmt.Errorf("write overlay: %w", err)
		}
	}
	list, err := json.Marshal(struct{ Replace map[string]string }{replace})
	if err != nil {
		return "", fmt.Errorf("write overlay: %w", err)
	}
	path := filepath.Join(dir, "overlay.json")
	return path, os.WriteFile(path, list, 0o600)
}
