package keys

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"

	"kmsgateway/bootstrap/config"
	"kmsgateway/crypto/dkg"
	"kmsgateway/crypto/threshold"
	"kmsgateway/messages"
	"kmsgateway/messages/atomicfile"
)

// dealtKey is a key that one dealer generated, and therefore knows as a whole.
type dealtKey struct {
	Info    messages.KeyInfo
	Dealing threshold.Dealing // contains the unsealed shares until Wipe
	Public  string            // path of the public key file
}

// Wipe erases the shares from memory.
func (d dealtKey) Wipe() {
	for i := range d.Dealing.Shares {
		d.Dealing.Shares[i].Secret.Wipe()
	}
}

// Custody returns the files to which Deal writes a party's share.
func Custody(folder string, party int) config.CustodySection {
	name := "party-" + strconv.Itoa(party)
	return config.CustodySection{Folder: filepath.Join(folder, name),
		Identity: filepath.Join(folder, name+".identity")}
}

// Deal generates a t-of-n key for a development chain. It writes the public key file and each
// party's sealed share into folder. It refuses other chains, and a folder that already holds a key.
func Deal(random io.Reader, folder string, chain uint64, dealer threshold.Dealer, t, n int) (
	dealtKey, error) {
	if !config.IsDevChain(chain) {
		return dealtKey{}, messages.MalformedField("chain-id",
			"a dealer's key is for development chains only: [1337 31337]")
	}
	public := filepath.Join(folder, "public.json")
	if _, err := os.Stat(public); err == nil {
		return dealtKey{}, messages.NewError(messages.CodeConflict, "deal", public+" is there already")
	}
	dealing, err := dealer.Deal(random, t, n)
	if err != nil {
		return dealtKey{}, messages.MalformedField("threshold", err.Error())
	}
	var id messages.KeyID
	if _, err := io.ReadFull(random, id[:]); err != nil {
		return dealtKey{}, fmt.Errorf("draw key id: %w", err)
	}
	dealt := dealtKey{Info: KeyInfoOf(id, 1, dealing.Committee), Dealing: dealing, Public: public}
	return dealt, dealt.write(folder, random)
}

func (d dealtKey) write(folder string, random io.Reader) error {
	if err := atomicfile.MakeFolder(folder); err != nil {
		return err
	}
	for i, share := range d.Dealing.Shares {
		err := StoreShare(Custody(folder, i+1), d.Info.ShareID(), share, random)
		if err != nil {
			return fmt.Errorf("store the share of party %d: %w", i+1, err)
		}
	}
	certificate, err := dkg.CertifyDealt(random, d.Dealing)
	if err != nil {
		return fmt.Errorf("certify the key: %w", err)
	}
	text, err := encodePublicKey(d.Info, d.Dealing.Dealer, certificate)
	if err != nil {
		return err
	}
	if err := os.WriteFile(d.Public, append(text, '\n'), 0o644); err != nil {
		return messages.StorageFailed("write the public key", err)
	}
	return nil
}
