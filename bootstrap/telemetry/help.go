package telemetry

import (
	"maps"

	"kmsgateway/messages"
)

// durationBuckets returns the upper bounds of every histogram, in seconds. They reach from a write
// to disk to the life of a request on a chain that is final after ten minutes. The library's own
// bounds are made for milliseconds.
func durationBuckets() []float64 {
	return []float64{.001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10, 60, 600}
}

// helpTexts says what the metrics of each fact count.
func helpTexts() map[messages.FactName]string {
	texts := map[messages.FactName]string{
		messages.FactBlockScanned:     "events found in the blocks that were read",
		messages.FactRequestSeen:      "requests in final blocks, proven by receipts",
		messages.FactLogQuarantined:   "logs of the contract that cannot be decoded",
		messages.FactCursorUnwound:    "reorganisations of the chain that were followed",
		messages.FactChainHalted:      "times that the chain could not be followed",
		messages.FactRequestAdmitted:  "requests admitted to the ledger",
		messages.FactEntryRefused:     "ledger entries that were rejected",
		messages.FactEntryApplied:     "ledger entries applied; the duration counts from the proposal",
		messages.FactDecryptPosted:    "attempts to decrypt a request",
		messages.FactDecryptDeferred:  "attempts that failed and are repeated",
		messages.FactCiphertextFound:  "ciphertexts fetched",
		messages.FactShareRequested:   "requests for shares sent to parties",
		messages.FactShareReceived:    "shares received from parties",
		messages.FactShareDenied:      "requests for shares that a party refused or did not answer",
		messages.FactThresholdReached: "requests for which enough parties have responded",
		messages.FactThresholdAwaited: "requests for which too few parties responded in time",
		messages.FactRequestOpened:    "requests whose ciphertexts were opened",
		messages.FactPartyBlamed:      "invalid shares, each with the party's signature as evidence",
		messages.FactSettlementSent:   "requests whose settlement was sent, again after each failure",
		messages.FactSettlementFailed: "requests whose settlement could not be sent",
		messages.FactRequestClosed:    "requests that ended",
		messages.FactCallbackFailed:   "callbacks of apps that failed, at the settlement or again",
		messages.FactCallbackRetried:  "transactions that call a failed callback again",
		messages.FactShareReleased:    "shares released by this party",
		messages.FactShareRefused:     "requests for shares that this party refused",
		messages.FactOutcomeSigned:    "outcomes attested by this party",
		messages.FactTimeSigned:       "shares of time keys that this party has released",
		messages.FactSumDecrypted:     "sums of ballots that this party has helped to decrypt",
		messages.FactSumChanged:       "refusals to decrypt another sum of a tally than before",
		messages.FactAnswersOmitted:   "responses of this party that were not published one by one",
		messages.FactActorFailed:      "failures of virtual actors, which are restarted",
		messages.FactActorQuarantined: "virtual actors that failed too often and are paused",
		messages.FactCircuitChanged:   "changes of circuit breakers; code CIRCUIT_OPEN when one opens",
		messages.FactCallDone:         "calls to parties, chain endpoints and nodes, by result",
		messages.FactEndpointDiffers:  "blocks in which an endpoint differs from the majority",
		messages.FactChainChanged:     "changes of what delays requests on the chain, by code",
		messages.FactSecretsAwaited:   "changes of why the secrets cannot be opened, by code",
		messages.FactDiskSynced:       "writes made durable on disk (fsync)",
		messages.FactAuditGap:         "entries that the audit log lacks, because writing failed",
		messages.FactGasWasted:        "gas of transactions that settled nothing",
		messages.FactNonceLag:         "transactions in the journal that are not mined yet",
		messages.FactSenderLow:        "checks that found too little money on the paying account",
		messages.FactCeremonyActed:    "steps of the party in key ceremonies",
		messages.FactCeremonyStuck:    "key ceremonies in which the party needs its operator",
		messages.FactAccountMisused:   "entries in the party's log that it did not write",
		messages.FactKeyEntriesSent:   "entries of parties sent to the key log",
		messages.FactKeyEntryRefused:  "parties whose entries for the key log are refused",
		messages.FactLogFalse:         "false statements in the audit logs of parties",
		messages.FactOutcomeAttested:  "results that enough parties have signed",
		messages.FactTimeKeyMade:      "time keys that this node has combined and verified",
		messages.FactKeysSealed:       "decryption keys encrypted to the user who may read",
		messages.FactPermitAdmitted:   "permits of users that were accepted",
		messages.FactPermitRefused:    "permits of users that this node refused, by code",
		messages.FactPermitRejected:   "permits of users that the parties refused, by code",
		messages.FactAnswerCollected:  "answers that users have collected",
		messages.FactActorActivated:   "virtual actors started on this node",
	}
	maps.Copy(texts, upkeepTexts())
	return texts
}

// upkeepTexts is the part of helpTexts about members and the paying account.
func upkeepTexts() map[messages.FactName]string {
	return map[messages.FactName]string{
		messages.FactMemberJoined:        "members that got their first certificate here",
		messages.FactMemberRefused:       "processes that were refused a certificate, by code",
		messages.FactCertificateRenewed:  "certificates renewed",
		messages.FactPartyAnnounced:      "addresses that parties have announced",
		messages.FactRevocationsAccepted: "new lists of revoked certificates",
		messages.FactRevocationsRefused:  "lists of revoked certificates that are not valid",
		messages.FactOperatorActed:       "commands of operators that change something, by result",
		messages.FactMemberUp:            "times that a node was listed as up",
		messages.FactMemberDown:          "times that a node was listed as down",
		messages.FactSuperseded:          "requests whose transaction a new leader replaces",
		messages.FactFeeRaised:           "transactions sent again with a higher fee",
		messages.FactNonceCancelled:      "transactions replaced by an empty one, to free their place",
		messages.FactNonceTaken:          "transactions of the paying account that no node has sent",
	}
}
