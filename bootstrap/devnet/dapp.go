package devnet

import (
	"context"
	"encoding/hex"
	"fmt"
	"os"
	"strings"

	"kmsgateway/bootstrap/keys"
	"kmsgateway/messages"
)

// DappFile has what a dApp needs to use the network, as variables for a shell or a .env file.
const DappFile = "dapp.env"

// writeDappFile writes DappFile, with an account that no process uses.
func (n *Network) writeDappFile(context.Context) error {
	key, err := keys.ReadPublicKey(n.deployment().PublicKey())
	if err != nil {
		return err
	}
	account, err := os.ReadFile(n.Path(n.UserAccount()))
	if err != nil {
		return messages.StorageFailed("read account", err)
	}
	text := fmt.Sprintf("RPC_URL=%s\nCHAIN_ID=%d\nGATEWAY=%s\nGATEWAY_URL=http://%s\nKEY_ID=%s\n"+
		"MASTER_PUBLIC_KEY=%s\nPRIVATE_KEY=0x%s\nALARMS=%s\n", n.chainURL(), n.Plan.Chain,
		n.Plan.Gateway, n.OfRole(RoleNode)[0].HTTP, key.Key, hex.EncodeToString(key.Master[:]),
		strings.TrimSpace(string(account)), n.Plan.Alarm)
	if err := os.WriteFile(n.Path(DappFile), []byte(text), 0o600); err != nil {
		return messages.StorageFailed("write "+DappFile, err)
	}
	return nil
}
