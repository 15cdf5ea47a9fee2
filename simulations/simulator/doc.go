// Package simulator runs whole clusters, with their KMS parties and a chain, in one process and in
// virtual time, under planned faults.
//
//	Plan        topology, load and faults of a run
//	Run         runs a plan and returns its History
//	simulation  one run: nodes with the core of bootstrap, real parties, a simulated chain
//	Network     hosts and directed links: delay, jitter, loss, partitions, frozen and crashed hosts
//	Disk        a node's ledger on disk: a crash loses what was not synced
//	drive       the real files of a host: a power loss drops or tears what was not synced
//	endpoint    a chain endpoint that can lag, hang, fail or lie
//	Draws       which values of a plan each seed draws
//	Policy      decisions of the nodes that a run replaces
//	Attack      decides what becomes of the messages that Byzantine hosts send
//	KeyPlan     which parties make the key, and how often they replace their shares
//	TallyPlan   secret votes: how many, with how many ballots, and when they close
//	AlarmPlan   calls that an app books: how many, and their times
//
// Everything runs in a testing/synctest bubble: time advances only when all goroutines wait. No
// goroutine outlives Run. A node uses only interfaces that the simulator implements. To crash it,
// the simulator makes these fail, drops unfinished writes and kills the core. A restart begins with
// what was synced. The nodes' ciphertext stores and the parties' vaults and journals are real
// files in a temporary folder, in memory if possible. Power losses and failing syncs affect them,
// and with these faults the ledger is in real files too.
package simulator
