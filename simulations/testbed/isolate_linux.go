package testbed

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"

	"golang.org/x/sys/unix"

	"kmsgateway/simulations/simulator"
)

// Missing names the rights, devices and programs that this process lacks for a plan.
func Missing(plan simulator.Plan) (missing []string) {
	var sets [2]unix.CapUserData // stay empty if the call fails
	_ = unix.Capget(&unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}, &sets[0])
	capable := func(capability int) bool { return sets[0].Effective&(1<<capability) != 0 }
	usable := func(device string) bool { return unix.Access(device, unix.R_OK|unix.W_OK) == nil }
	installed := func(program string) bool {
		_, err := exec.LookPath(program)
		return err == nil
	}
	for _, need := range []struct {
		met  bool
		name string
	}{
		{capable(unix.CAP_SYS_ADMIN), "the right CAP_SYS_ADMIN, for namespaces and mounts"},
		{capable(unix.CAP_NET_ADMIN), "the right CAP_NET_ADMIN, for links and partitions"},
		{usable("/dev/net/tun"), "access to /dev/net/tun, for links"},
		{usable("/dev/fuse") || !hasDiskFaults(plan), "access to /dev/fuse, for faults of disks"},
		{installed("ip"), "the program ip (Debian: iproute2)"},
		{installed("nft"), "the program nft (Debian: nftables)"},
		{installed("wirefilter"), "the program wirefilter (Debian: vde2)"},
	} {
		if !need.met {
			missing = append(missing, need.name)
		}
	}
	return missing
}

// Isolate runs a command that calls Run, as the first process of new PID, mount and network
// namespaces. When it ends, or this process does, the kernel removes all processes, mounts and
// devices of the run.
func Isolate(command *exec.Cmd) error {
	runtime.LockOSThread() // the kernel sends Pdeathsig when the thread ends that started it
	defer runtime.UnlockOSThread()
	command.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL,
		Cloneflags: unix.CLONE_NEWPID | unix.CLONE_NEWNS | unix.CLONE_NEWNET}
	return command.Run()
}

// enter prepares the namespaces that Isolate has made.
func enter() error {
	if os.Getpid() != 1 || os.Getppid() != 0 {
		return errors.New("a run needs namespaces of its own")
	}
	const names = "/run/netns" // of network namespaces, as iproute2 keeps them
	if err := os.MkdirAll(names, 0o755); err != nil {
		return err
	}
	for _, mount := range []struct {
		kind, at string
		flags    uintptr
	}{{"", "/", unix.MS_REC | unix.MS_PRIVATE}, {"proc", "/proc", 0}, {"tmpfs", names, 0}} {
		if err := unix.Mount(mount.kind, mount.at, mount.kind, mount.flags, ""); err != nil {
			return fmt.Errorf("mount %s: %w", mount.at, err)
		}
	}
	return nil
}
