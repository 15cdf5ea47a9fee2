package main

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"

	"github.com/spf13/cobra"

	"kmsgateway/bootstrap/admin"
	"kmsgateway/bootstrap/cli"
	"kmsgateway/crypto/bls"
	"kmsgateway/crypto/evidence"
	"kmsgateway/messages"
	"kmsgateway/messages/atomicfile"
)

// maxCertificate bounds a certificate file, in bytes.
const maxCertificate = 64 << 10

// errOtherIdentity reports that somebody else than the party signed.
var errOtherIdentity = errors.New("the certificate is for another key than the evidence")

func verifyEvidenceCommand() *cobra.Command {
	var certificate string
	var form output
	verify := &cobra.Command{
		Use:   "verify FILE",
		Short: "Check the proof that a party signed an invalid share",
		Long: "Works offline. Nodes keep such files in the folder evidence of their data folder. The " +
			"file alone proves that the holder of party_identity signed an invalid share under " +
			"master_public_key. Compare the first with the party's certificate, or pass it with " +
			"--certificate, and the second with the key in the registry contract. That of a tally key " +
			"is in the report of gateway ceremony verify. Get the certificate from the party's " +
			"operator, since every voter can issue certificates. Exits 0 if the fault is proven, 1 if " +
			"not, and 65 if the file was changed.",
		Args: cli.Exactly(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := form.check(); err != nil {
				return err
			}
			e, err := readEvidence(args[0])
			if err != nil {
				return err
			}
			found, err := verifyEvidence(e, certificate)
			return errors.Join(err, form.print(cmd, found, found.draw))
		},
	}
	verify.Flags().StringVar(&certificate, "certificate", "", "the party's certificate, PEM")
	form.flag(verify)
	return verify
}

func readEvidence(path string) (evidence.Evidence, error) {
	text, err := atomicfile.ReadBounded(path, evidence.MaxFile)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return evidence.Evidence{}, fmt.Errorf("%s: %w", path, admin.ErrNotFound)
	case errors.Is(err, fs.ErrPermission):
		return evidence.Evidence{}, err
	case err != nil:
		return evidence.Evidence{}, messages.MalformedField("FILE", err.Error())
	}
	e, err := evidence.Decode(text)
	if err != nil {
		return e, messages.MalformedField("FILE", err.Error())
	}
	return e, nil
}

// provenFault is the output of party verify.
type provenFault struct {
	Proven     bool                `json:"proven"`
	Problem    string              `json:"problem,omitempty"` // why it is not proven
	Party      messages.PartyIndex `json:"party"`
	IdentityOf string              `json:"party_identity"` // Ed25519 public key
	Key        messages.KeyID      `json:"key_id"`
	Epoch      uint32              `json:"epoch"`
	Master     string              `json:"master_public_key"`
	Request    messages.RequestID  `json:"request"`
	Purpose    string              `json:"purpose"`
	App        messages.Address    `json:"app,omitzero"`
	Identity   messages.Hash       `json:"identity,omitzero"` // that the share is for, or a sum
}

// verifyEvidence checks the evidence, and who signed it if the certificate's path is not empty. The
// error says why nothing is proven.
func verifyEvidence(e evidence.Evidence, certificate string) (provenFault, error) {
	found := provenFault{Party: messages.PartyIndex(e.Party), Key: e.KeyID, Epoch: e.Epoch,
		IdentityOf: fmt.Sprintf("0x%x", e.Identity), Master: fmt.Sprintf("0x%x", e.Master),
		Request: messages.RequestID{Chain: messages.ChainID(e.Chain), Number: e.Number,
			Digest: e.Request}, Purpose: e.Purpose.String()}
	if e.Sum != nil {
		found.Purpose, found.Master = "decrypt a sum", fmt.Sprintf("0x%x", e.Master[:bls.SignatureSize])
	}
	invalid, err := e.Verify(rand.Reader)
	if err == nil && certificate != "" {
		err = checkSigner(e.Identity, certificate)
	}
	if err != nil {
		found.Problem = err.Error()
		return found, err
	}
	found.Proven = true
	if e.Sum == nil {
		found.Purpose = e.PurposeOf(invalid).String()
	}
	found.App, found.Identity = e.Shares[invalid].App, e.Shares[invalid].Identity
	return found, nil
}

// checkSigner compares an identity with the public key of a certificate.
func checkSigner(identity ed25519.PublicKey, path string) error {
	text, err := atomicfile.ReadBounded(path, maxCertificate)
	if err != nil {
		return cli.Malformed("certificate", err.Error())
	}
	block, _ := pem.Decode(text)
	if block == nil {
		return cli.Malformed("certificate", "not PEM")
	}
	certificate, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return cli.Malformed("certificate", err.Error())
	}
	if !identity.Equal(certificate.PublicKey) {
		return errOtherIdentity
	}
	return nil
}

func (f provenFault) draw(p *page) {
	if f.Proven {
		p.line("proven    %s signed an invalid share", f.Party)
	} else {
		p.line("unproven  %s", f.Problem)
	}
	p.line("party     %s, identity %s", f.Party, f.IdentityOf)
	p.line("key       %s, epoch %d, master public key %s", f.Key, f.Epoch, f.Master)
	p.line("request   %s", f.Request)
	if f.Proven {
		p.line("share     to %s for identity %s of contract %s", f.Purpose, f.Identity, f.App)
	}
}
