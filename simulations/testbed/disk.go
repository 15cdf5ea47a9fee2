package testbed

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hanwen/go-fuse/v2/fs"
	"github.com/hanwen/go-fuse/v2/fuse"
)

// disk has the faults of a node's ledger. Several of a kind may overlap.
type disk struct {
	slow           atomic.Int64 // nanoseconds that are added to each sync
	full, readOnly atomic.Int64 // number of such faults
}

// mount makes the files in the folder backing appear at a path, with the faults of the disk.
func (d *disk) mount(backing, at string) error {
	for _, folder := range []string{backing, at} {
		if err := os.MkdirAll(folder, 0o700); err != nil {
			return err
		}
	}
	root, err := fs.NewLoopbackRoot(backing)
	if err == nil {
		// With passthrough, the kernel would write to the backing files itself.
		options := fuse.MountOptions{DirectMountStrict: true, DisabledCapabilities: fuse.CAP_PASSTHROUGH}
		_, err = fs.Mount(at, &file{root.(*fs.LoopbackNode), d}, &fs.Options{MountOptions: options})
	}
	if err != nil {
		return fmt.Errorf("mount %s: %w", at, err)
	}
	return keepFromChildren()
}

// keepFromChildren sets close-on-exec on /dev/fuse, which go-fuse 2.12.1 omits for a direct mount.
// A node that inherits it keeps the file system connected after the testbed is killed. It then
// never exits, because closing its ledger waits for an answer.
func keepFromChildren() error {
	const open = "/proc/self/fd/"
	entries, err := os.ReadDir(open)
	for _, entry := range entries {
		if target, _ := os.Readlink(open + entry.Name()); target == "/dev/fuse" {
			descriptor, _ := strconv.Atoi(entry.Name()) // the kernel writes numbers
			syscall.CloseOnExec(descriptor)
		}
	}
	return err
}

// file is a file or folder of a disk.
type file struct {
	*fs.LoopbackNode
	disk *disk
}

// WrapChild implements fs.NodeWrapChilder.
func (f *file) WrapChild(_ context.Context, child fs.InodeEmbedder) fs.InodeEmbedder {
	return &file{child.(*fs.LoopbackNode), f.disk}
}

// Write implements fs.NodeWriter. Each write needs space, as on a copy-on-write file system.
func (f *file) Write(ctx context.Context, handle fs.FileHandle, data []byte, offset int64) (
	uint32, syscall.Errno) {
	switch {
	case f.disk.readOnly.Load() > 0:
		return 0, syscall.EROFS
	case f.disk.full.Load() > 0:
		return 0, syscall.ENOSPC
	}
	return handle.(fs.FileWriter).Write(ctx, data, offset)
}

// Fsync implements fs.NodeFsyncer. It is not called for folders.
func (f *file) Fsync(ctx context.Context, handle fs.FileHandle, flags uint32) syscall.Errno {
	time.Sleep(time.Duration(f.disk.slow.Load()))
	return handle.(fs.FileFsyncer).Fsync(ctx, flags)
}
