package simulator

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"syscall"
)

// sectorSize is the number of bytes that a disk writes completely or not at all.
const sectorSize = 512

// files follows what is durable of the real files in a host's folder. It promises only what POSIX
// does: a sync of a file keeps its content, a sync of a folder the names in it (Pillai and others,
// "All File Systems Are Not Created Equal", OSDI 2014). It needs Linux, and is not safe for
// concurrent use.
type files struct {
	root   string
	random *rand.Rand
	inodes map[uint64]*inode
}

// inode is a file or a folder, with what its last sync has made durable.
type inode struct {
	open    *os.File // keeps its number and content when it loses its name
	mode    fs.FileMode
	content []byte            // of a file
	names   map[string]*inode // of a folder
}

// pathOf returns a path of an open file, also of one without a name.
func pathOf(descriptor uintptr) string { return fmt.Sprintf("/proc/self/fd/%d", descriptor) }

// inodeAt returns the file or folder at a path. Nothing of an unknown one is durable.
func (f *files) inodeAt(path string) (*inode, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	number := info.Sys().(*syscall.Stat_t).Ino
	if f.inodes[number] == nil {
		open, err := os.Open(path)
		if err != nil {
			return nil, err
		}
		f.inodes[number] = &inode{open: open}
	}
	f.inodes[number].mode = info.Mode()
	return f.inodes[number], nil
}

// read returns what a process sees now of a file or a folder.
func (f *files) read(n *inode) (content []byte, names map[string]*inode, err error) {
	path := pathOf(n.open.Fd())
	if !n.mode.IsDir() {
		content, err = os.ReadFile(path)
		return content, nil, err
	}
	entries, err := os.ReadDir(path)
	if errors.Is(err, fs.ErrNotExist) { // the folder was removed
		return nil, nil, nil
	}
	names = map[string]*inode{}
	for _, entry := range entries {
		if names[entry.Name()], err = f.inodeAt(filepath.Join(path, entry.Name())); err != nil {
			break
		}
	}
	return nil, names, err
}

// sync makes a file or a folder durable as it is now.
func (f *files) sync(path string) error {
	n, err := f.inodeAt(path)
	if err == nil {
		n.content, n.names, err = f.read(n)
	}
	return err
}

// syncAll forgets all that was, and makes everything durable as it is now.
func (f *files) syncAll() error {
	f.close()
	return filepath.WalkDir(f.root, func(path string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		return f.sync(path)
	})
}

func (f *files) close() {
	for _, n := range f.inodes {
		_ = n.open.Close() // it was only read
	}
	f.inodes = map[uint64]*inode{}
}

// survivor is a file or folder after a power loss.
type survivor struct {
	path    string
	mode    fs.FileMode
	content []byte
}

// survivors draws what is left if the power fails now, each folder before its files.
func (f *files) survivors() ([]survivor, error) {
	root, err := f.inodeAt(f.root)
	if err != nil {
		return nil, err
	}
	return f.survive(nil, f.root, root)
}

// survive appends what is left of a file or folder. A folder has its synced names or its present
// ones, so a rename in it is atomic.
func (f *files) survive(left []survivor, path string, n *inode) ([]survivor, error) {
	content, names, err := f.read(n)
	if err != nil {
		return nil, err
	}
	if !n.mode.IsDir() {
		return append(left, survivor{path, n.mode, tear(f.random, n.content, content)}), nil
	}
	if f.random.IntN(2) == 0 {
		names = n.names
	}
	left = append(left, survivor{path: path, mode: n.mode})
	for _, name := range slices.Sorted(maps.Keys(names)) {
		if left, err = f.survive(left, filepath.Join(path, name), names[name]); err != nil {
			return nil, err
		}
	}
	return left, nil
}

// tear returns a file whose writes since its last sync are all lost, all kept, or torn: each sector
// is old or new.
func tear(random *rand.Rand, synced, present []byte) []byte {
	switch random.IntN(3) {
	case 0:
		return synced
	case 1:
		return present
	}
	// The number of draws must not depend on the file's size, which may differ between two runs.
	sectors := rand.New(rand.NewPCG(random.Uint64(), 0))
	torn := make([]byte, len(present))
	copy(torn, synced)
	for at := 0; at < len(torn); at += sectorSize {
		if sectors.IntN(2) == 0 {
			copy(torn[at:min(at+sectorSize, len(torn))], present[at:])
		}
	}
	return torn
}

// restore replaces the folder by what survived. No process may use it.
func (f *files) restore(left []survivor) error {
	err := os.RemoveAll(f.root)
	for _, file := range left {
		if file.mode.IsDir() {
			err = errors.Join(err, os.Mkdir(file.path, file.mode.Perm()))
		} else {
			err = errors.Join(err, os.WriteFile(file.path, file.content, file.mode.Perm()))
		}
	}
	return errors.Join(err, f.syncAll())
}
