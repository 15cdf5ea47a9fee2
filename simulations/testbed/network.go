package testbed

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"kmsgateway/simulations/simulator"
)

// Each host has a network namespace and one address. Each pair of hosts has two tap devices, with a
// wirefilter between them. A veth pair without faults connects each host to the testbed.
const (
	// testbedAddress is where hosts reach the chain. 198.18/15 is for benchmarks (RFC 2544).
	testbedAddress = "198.18.0.254"
	// sharedMAC is that of all devices. They need no ARP, whose losses would add to those of a link.
	sharedMAC = "02:00:00:00:00:01"
	// filter drops what comes from the addresses in its set. The sender gets no error.
	filter = `table ip testbed {
	set cut { type ipv4_addr; }
	chain input { type filter hook input priority 0; ip saddr @cut drop; }
}
`
)

// linkFault is a fault of directed links, each a sender and a receiver.
type linkFault struct {
	links [][2]string
	cut   bool
	extra simulator.Link
}

// network connects the hosts. It is safe for concurrent use.
type network struct {
	topology simulator.Topology
	hosts    []string

	mu     sync.Mutex // guards the fields below
	wires  map[[2]string]wire
	faults []*linkFault
}

// wire is one direction of a link.
type wire struct {
	direction string // as wirefilter names it
	commands  io.Writer
	replies   *bufio.Scanner
}

// newNetwork makes namespaces and links. dir is for its files.
func newNetwork(dir string, topology simulator.Topology) (*network, error) {
	n := &network{topology: topology, wires: map[[2]string]wire{}}
	n.hosts, _ = topology.Hosts()
	err := ip(loopbackWith(testbedAddress))
	for i, host := range n.hosts {
		if err == nil {
			err = n.addHost(host)
		}
		for _, other := range n.hosts[:i] {
			if err == nil {
				err = n.addLink(dir, other, host)
			}
		}
	}
	if err != nil {
		return nil, err
	}
	var all [][2]string
	for link := range n.wires {
		all = append(all, link)
	}
	return n, n.apply(all)
}

func (n *network) number(host string) int       { return 1 + slices.Index(n.hosts, host) }
func (n *network) address(host string) string   { return fmt.Sprint("198.18.0.", n.number(host)) }
func (n *network) namespace(host string) string { return fmt.Sprint("host", n.number(host)) }

// within returns the start of a command line that runs a program on a host.
func (n *network) within(host string) []string {
	return []string{"ip", "netns", "exec", n.namespace(host)}
}

// loopbackWith returns the commands of ip that give a namespace its address.
func loopbackWith(address string) string {
	return "link set lo up\naddr add " + address + " dev lo\n"
}

// route returns the commands of ip that lead from one address to another over a device.
func route(device, from, to string) string {
	return fmt.Sprintf("link set %s address %s arp off up\nroute add %s dev %[1]s src %[4]s\n",
		device, sharedMAC, to, from)
}

func (n *network) addHost(host string) error {
	name, address := n.namespace(host), n.address(host)
	outer := fmt.Sprintf("netns add %s\nlink add %[1]s type veth peer name testbed netns %[1]s\n",
		name)
	if err := ip(outer + route(name, testbedAddress, address)); err != nil {
		return err
	}
	return errors.Join(n.nft(host, filter),
		ip(loopbackWith(address)+route("testbed", address, testbedAddress), "-n", name))
}

// addLink starts the wirefilter between two hosts, which creates the devices, and moves them there.
func (n *network) addLink(dir, left, right string) error {
	ends := [][2]string{{left, right}, {right, left}}
	var devices, files []string
	for _, end := range ends {
		device := fmt.Sprintf("tap%d-%d", n.number(end[0]), n.number(end[1]))
		// wirefilter splits its argument at the first colon, so each URL is in a file.
		file := filepath.Join(dir, device)
		if err := os.WriteFile(file, []byte("tap://"+device+"\n"), 0o600); err != nil {
			return err
		}
		devices, files = append(devices, device), append(files, file)
	}
	command := exec.Command("wirefilter", "-v", strings.Join(files, ":"))
	commands, noInput := command.StdinPipe()
	output, noOutput := command.StdoutPipe()
	if err := errors.Join(noInput, noOutput, command.Start()); err != nil {
		return fmt.Errorf("start wirefilter: %w", err)
	}
	replies := bufio.NewScanner(output)
	n.wires[ends[0]], n.wires[ends[1]] = wire{"LR", commands, replies}, wire{"RL", commands, replies}
	if err := n.wires[ends[0]].send("showinfo"); err != nil { // it has the devices when it replies
		return err
	}
	for i, end := range ends {
		name := n.namespace(end[0])
		err := errors.Join(ip("link set "+devices[i]+" netns "+name+"\n"),
			ip(route(devices[i], n.address(end[0]), n.address(end[1])), "-n", name))
		if err != nil {
			return err
		}
	}
	return nil
}

// send sends a command to wirefilter, and waits for the reply.
func (w wire) send(command string) error {
	_, err := fmt.Fprintln(w.commands, command)
	for err == nil && w.replies.Scan() {
		line := strings.TrimPrefix(w.replies.Text(), "VDEwf$ ")
		if strings.HasPrefix(line, "1000 ") {
			return nil
		}
		if strings.HasPrefix(line, "1") { // 1000 plus an errno
			err = errors.New(line)
		}
	}
	return fmt.Errorf("wirefilter, %s: %w", command, cmp.Or(err, io.ErrUnexpectedEOF))
}

// settings returns the commands of wirefilter for one direction of a link. Its delay is in
// milliseconds and varies to both sides, and its loss is in percent.
func settings(direction string, link simulator.Link) []string {
	half := float64(link.Jitter) / float64(2*time.Millisecond)
	delay := float64(link.Delay) / float64(time.Millisecond)
	return []string{fmt.Sprintf("delay %s%.3f+%.3f", direction, delay+half, half),
		fmt.Sprintf("loss %s%.3f", direction, 100*link.Loss)}
}

// add starts a fault, which lasts until heal.
func (n *network) add(fault linkFault) (heal func() error, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.faults = append(n.faults, &fault)
	return func() error {
		n.mu.Lock()
		defer n.mu.Unlock()
		n.faults = slices.DeleteFunc(n.faults, func(f *linkFault) bool { return f == &fault })
		return n.apply(fault.links)
	}, n.apply(fault.links)
}

// state returns what the active faults make of a link. The caller holds mu, as for apply.
func (n *network) state(link [2]string) (now simulator.Link, cut bool) {
	_, regions := n.topology.Hosts()
	now = n.topology.Between(regions[n.number(link[0])-1], regions[n.number(link[1])-1])
	for _, fault := range n.faults {
		if slices.Contains(fault.links, link) {
			now, cut = now.Add(fault.extra), cut || fault.cut
		}
	}
	return now, cut
}

// apply brings links into their state.
func (n *network) apply(links [][2]string) (err error) {
	rules := map[string]string{} // by receiver
	for _, link := range links {
		now, cut := n.state(link)
		for _, command := range settings(n.wires[link].direction, now) {
			err = errors.Join(err, n.wires[link].send(command))
		}
		element := fmt.Sprintf("element ip testbed cut { %s }\n", n.address(link[0]))
		rules[link[1]] += "add " + element // only an element that exists can be deleted
		if !cut {
			rules[link[1]] += "delete " + element
		}
	}
	for host, script := range rules {
		err = errors.Join(err, n.nft(host, script))
	}
	return err
}

// ip runs commands of iproute2, one a line.
func ip(script string, flags ...string) error {
	return execute(script, slices.Concat([]string{"ip"}, flags, []string{"-batch", "-"})...)
}

// nft changes the rules of a host, in one transaction.
func (n *network) nft(host, script string) error {
	return execute(script, append(n.within(host), "nft", "-f", "-")...)
}

// execute runs a program with an input. The error has its output.
func execute(input string, line ...string) error {
	command := exec.Command(line[0], line[1:]...)
	command.Stdin = strings.NewReader(input)
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", strings.Join(line, " "), err, output)
	}
	return nil
}
