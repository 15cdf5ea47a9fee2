// Package aggregator combines the parties' shares into keys, decrypts ciphertexts, verifies what
// needs verification, and names the parties that sent invalid shares. One actor runs on each node
// and serves the requests of that node.
//
//	request --Combine--> aggregator --Opened | Blamed--> request
//	        --CombineAttestation | CombineTime--> aggregator --Attested | Blamed--> request
//	        --CombineUser--> aggregator --UserCombined | Blamed--> request
//	        --CombineSum--> aggregator --SumCombined | Blamed--> request
//
// If a request cannot be processed, the reply is a *messages.GatewayError. Every request gets one
// reply, or none if the actor restarts.
//
//	aggregator.go  mailbox and queues
//	worker.go      the goroutines that compute
//	decrypt.go     pure: combine and decrypt, without verification
//	verify.go      pure: verify combined keys and attestations in batches, find invalid shares
//	signature.go   pure: what attestations and time keys are signatures on
//	user.go        encrypted keys for users
//	sum.go         totals of secret votes
//	cache.go       results of open requests
//	port.go        configuration
//
// DESIGN.md explains why most requests cost one pairing.
package aggregator
