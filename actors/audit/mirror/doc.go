// Package mirror copies, serves and checks the public logs of parties, for nodes and for everybody
// who trusts neither nodes nor parties.
//
//	mirror.go    a node's copies of logs, checked leaf by leaf
//	peers.go     which nodes copy which log
//	serve.go     files for readers, from the copy of any node
//	follow.go    reads what is new in the log of each party
//	faults.go    what is false about a log
//	copy.go      one of them, with its files
//	receipts.go  compares what parties have signed with their logs
//	question.go  passes owners' questions to the parties
//	node.go      reads logs from a node
//	who.go       checks the parties' answers to an owner
//	folder.go    logs and requests of the chain in a folder, which is checked offline
//	collect.go   fills such a folder from a node and the chain
package mirror
