package main

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"kmsgateway/actors/audit/mirror"
	"kmsgateway/bootstrap/cli"
	"kmsgateway/bootstrap/letters"
	"kmsgateway/crypto/bls"
	"kmsgateway/messages"
)

// maxLetterText bounds the message of a letter in bytes, so that the letter is within maxInput.
const maxLetterText = 500_000

// letterOptions are the flags with which gateway encrypt writes a letter.
type letterOptions struct{ until, mpk, keyName, node string }

// writesLetters adds the flag --until to gateway encrypt.
func writesLetters(encrypt *cobra.Command) *cobra.Command {
	encrypt.Long += "\n\nWith --until it writes a letter to the future instead, which everybody can " +
		"read from that time on, and no one before. The time is 2040-01-01 or 2040-01-01T12:30 in UTC, " +
		"2040-01-01T12:30:00+01:00, or a duration such as 2m. The message is standard input, unless " +
		"--message-hex has it. The output is the letter, as JSON: keep it, and open it with gateway " +
		"decrypt --letter. Without --mpk, the node names the key, and is trusted with that."
	encrypt.Example = "  echo 'Dear me' | gateway encrypt --until 2040-01-01 > letter.json"
	var o letterOptions
	flags := encrypt.Flags()
	flags.StringVar(&o.until, "until", "", "write a letter that opens at this time")
	flags.StringVar(&o.mpk, "mpk", "", "master public key for a letter, 96 bytes")
	flags.StringVar(&o.keyName, "key-name", "", "key for a letter, if the node has several")
	nodeFlag(encrypt, &o.node)
	return cli.SecondForm(encrypt, []string{"until", "mpk", "key-name", "node"},
		[]string{"dpk", "identity", "seed"}, o.write)
}

func (o *letterOptions) write(cmd *cobra.Command) error {
	until, err := letters.ParseTime(o.until, time.Now())
	if err != nil {
		return cli.Malformed("until", err.Error())
	}
	master, err := o.masterKey(cmd)
	if err != nil {
		return err
	}
	message, err := letterText(cmd)
	if err != nil {
		return err
	}
	letter, err := letters.Write(rand.Reader, master, until, message)
	if err != nil {
		return err
	}
	return json.NewEncoder(cmd.OutOrStdout()).Encode(letter)
}

// masterKey returns the key of --mpk, or else that of the node.
func (o *letterOptions) masterKey(cmd *cobra.Command) (key bls.PublicKey, err error) {
	if cmd.Flags().Changed("mpk") {
		return publicKeyArg(cmd, "mpk", o.mpk)
	}
	node, err := mirror.NewNode(o.node)
	if err != nil {
		return key, err
	}
	defer node.Close()
	served, err := node.Keys(cmd.Context())
	if err != nil {
		return key, fmt.Errorf("ask --node for the key, since --mpk is not given: %w", err)
	}
	var names []string
	for _, key := range served.Keys {
		names = append(names, keyName(key.ID))
	}
	at := slices.Index(names, o.keyName)
	if o.keyName == "" && len(names) == 1 {
		at = 0
	}
	if at < 0 {
		return key, cli.Malformed("key-name", "want one of the node's keys: "+strings.Join(names, ", "))
	}
	return bls.ParsePublicKey(served.Keys[at].Master)
}

// letterText reads the message of a letter.
func letterText(cmd *cobra.Command) (text []byte, err error) {
	if flag := cmd.Flag("message-hex"); flag.Changed {
		text, err = hexArg(cmd, flag.Name, flag.Value.String())
	} else {
		text, err = io.ReadAll(io.LimitReader(cmd.InOrStdin(), maxLetterText+1))
	}
	if err == nil && (len(text) == 0 || len(text) > maxLetterText) {
		err = messages.MalformedField("message",
			fmt.Sprintf("want 1 to %d bytes, on standard input or in --message-hex", maxLetterText))
	}
	return text, err
}

// opensLetters adds the flag --letter to gateway decrypt.
func opensLetters(decrypt *cobra.Command) *cobra.Command {
	decrypt.Long += "\n\nWith --letter it opens a letter of gateway encrypt --until instead, and " +
		"prints its message. Any node has the key from that time on, and need not be trusted. Exits " +
		"75 before."
	decrypt.Example = "  gateway decrypt --letter letter.json"
	var path, address string
	decrypt.Flags().StringVar(&path, "letter", "", "file with a letter to open; - is standard input")
	nodeFlag(decrypt, &address)
	open := func(cmd *cobra.Command) error {
		letter, err := readLetter(cmd, path)
		if err != nil {
			return cli.Malformed("letter", err.Error())
		}
		node, err := mirror.NewNode(address)
		if err != nil {
			return err
		}
		defer node.Close()
		message, err := letter.Open(cmd.Context(), node)
		if err != nil {
			return cli.Interrupted(cmd.Context(), err)
		}
		_, err = cmd.OutOrStdout().Write(message)
		return err
	}
	return cli.SecondForm(decrypt, []string{"letter", "node"}, []string{"key", "ciphertext"}, open)
}

func readLetter(cmd *cobra.Command, path string) (letter letters.Letter, err error) {
	var text []byte
	if path == "-" {
		text, err = io.ReadAll(io.LimitReader(cmd.InOrStdin(), maxInput))
	} else {
		text, err = readFile(path)
	}
	if err != nil {
		return letter, err
	}
	if err := json.Unmarshal(text, &letter); err != nil {
		return letter, fmt.Errorf("want the JSON that gateway encrypt --until prints: %w", err)
	}
	return letter, nil
}
