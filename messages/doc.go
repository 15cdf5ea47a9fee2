// Package messages defines every message, ledger entry, event and error that actors, nodes and KMS
// parties exchange, with their wire format. It imports no other package of this module.
//
// A message is a command (imperative) or a fact (past tense). Messages are plain values. A receiver
// may keep them but must not modify them.
//
//	message             kind     sent by            handled by
//	------------------  -------  -----------------  -------------------------------------------
//	Admitted            fact     ledger             dispatch, request
//	Closed              fact     ledger             dispatch, request, submitter, aggregator
//	Unwound             fact     ledger             dispatch, submitter
//	Sent                fact     ledger             dispatch
//	Decrypt             command  dispatch           request (virtual actor of that request)
//	DecryptDeferred     fact     request            dispatch
//	SignShare           command  request            kms proxy, party
//	Signed              fact     party, kms proxy   request
//	ShareRefused        fact     party, kms proxy   request
//	Combine             command  request            aggregator of the same node
//	Opened              fact     aggregator         request
//	Blamed              fact     aggregator         request
//	SignOutcomes        command  request            kms proxy, party
//	CombineAttestation  command  request            aggregator of the same node
//	Attested            fact     aggregator         request
//	Settle              command  request            submitter
//	SignCanary          command  kms proxy          party
//
//	UserAdmitted        fact     ledger             dispatch
//	DecryptUser         command  dispatch           request (virtual actor of that request)
//	SignUserShares      command  request            kms proxy, party
//	CombineUser         command  request            aggregator of the same node
//	UserCombined        fact     aggregator         request
//	Collect             command  userdecrypt        request
//	CollectRead         command  userdecrypt        request (virtual actor of that read)
//	SignReadShares      command  request            kms proxy, party
//	UserAnswer          fact     request            userdecrypt
//
//	MakeTimeKey         command  timekeys           request (actor of that key on the same node)
//	SignTime            command  request            kms proxy, party
//	CombineTime         command  request            aggregator of the same node
//
// Entries (entry.go) are the commands of the replicated ledger, the only durable state. Messages
// may be lost or duplicated. Fact (fact.go) is what components publish for logs, metrics, traces,
// the audit log and the invariants of the simulations. Reason (reason.go) explains each error code
// to users.
package messages
