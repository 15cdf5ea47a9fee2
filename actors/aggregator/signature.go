package aggregator

import (
	"fmt"

	"kmsgateway/crypto/vetkd"
	"kmsgateway/messages"
)

// signature is a quorum's signature that opens nothing here, so only the pairing can verify it. The
// reply is Attested.
type signature struct {
	request messages.RequestID
	key     messages.KeyInfo
	parties []messages.PartyIndex
	shares  [][96]byte

	purpose  vetkd.Purpose // of the derived key, like chain and contract
	chain    messages.ChainID
	contract messages.Address
	identity messages.Hash

	fact messages.Fact // about the result
}

// attestation returns the signature on the outcomes of a request.
func attestation(m messages.CombineAttestation, gateway messages.Address) *signature {
	statement := vetkd.Attestation{ChainID: uint64(m.Request.Chain), Gateway: gateway,
		RequestID: m.Request.Number, RequestDigest: m.Request.Digest,
		KeyID: m.Key.Key, OutcomesDigest: m.OutcomesDigest}
	return &signature{request: m.Request, key: m.Key, parties: m.Parties, shares: m.Shares,
		purpose: vetkd.PurposeAttest, chain: m.Request.Chain, contract: gateway,
		identity: statement.ID(),
		fact: messages.Fact{Component: messages.ComponentAggregator, Name: messages.FactOutcomeAttested,
			Digest: m.OutcomesDigest}}
}

// timeKey returns the signature on a time.
func timeKey(m messages.CombineTime) *signature {
	return &signature{request: m.Request, key: m.Key, parties: m.Parties, shares: m.Shares,
		purpose: vetkd.PurposeTime, chain: m.TimeKey.Chain, identity: vetkd.TimeID(m.TimeKey.Time),
		fact: messages.Fact{Component: messages.ComponentTimeKeys, Name: messages.FactTimeKeyMade,
			Detail: m.TimeKey.String()}}
}

// signatureClaim returns what must be verified of a signature.
func (a combiner) signatureClaim(s *signature) (*claim, error) {
	derived, err := a.derive.Derive(s.key.Master, s.purpose, s.chain, s.contract)
	if err != nil {
		return nil, fmt.Errorf("derive the key for the purpose %s: %w", s.purpose, err)
	}
	return a.claim(s.key, s.parties, s.shares, derived, s.identity)
}
