// Package testbed runs a scenario on real processes and in real time, and returns a History as the
// simulator does. It needs Linux and root. DESIGN.md has the reasons.
//
//	plan.go     what it supports of a scenario
//	isolate*.go the rights that it needs, and the namespaces in which a run takes place
//	run.go      the course of a run: start, load, faults, end
//	cluster.go  nodes and parties: how they get the scenario's topology
//	network.go  a network namespace for each host; wirefilter and nftables on the links
//	disk.go     a FUSE file system for each ledger
//	chain.go    the proxy through which hosts reach the chain, and the times of blocks
//	faults.go   each fault, and its end
//	evidence.go facts from logs, ledgers from their files, keys from the API
package testbed
