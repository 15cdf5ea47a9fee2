package party

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"

	"kmsgateway/actors"
	"kmsgateway/messages"
)

// signRequest is a request for shares as it has arrived, and as much of one as the other kinds of
// requests have. All of it is a hint.
type signRequest messages.SignShare

// digest identifies what is released: key and inputs. The request id is the journal's key. Position
// and epoch are hints and may differ when a request is repeated.
func (q signRequest) digest() messages.Hash {
	h := sha256.New()
	h.Write(q.Key[:])
	for _, hint := range q.Inputs {
		h.Write(hint.Handle[:])
		h.Write(hint.App[:])
		h.Write(hint.Owner[:])
		h.Write(hint.Salt[:])
		h.Write(hint.C1Hash[:])
		h.Write(hint.RestHash[:])
		h.Write(binary.BigEndian.AppendUint32(nil, hint.Length))
	}
	return messages.Hash(h.Sum(nil))
}

// final refuses an event above the party's own final height.
func (q signRequest) final(final messages.BlockRef) error {
	if q.Log.Block.Number > final.Number {
		return messages.EventNotFinal(q.Request, q.Log.Block.Number, final.Number)
	}
	return nil
}

// checkPause refuses a request while governance has paused all releases.
func (q signRequest) checkPause(rules policies) error {
	if at, paused := rules.paused(); paused {
		return &messages.GatewayError{Code: messages.CodePaused, Op: "check policy",
			Request: q.Request, Detail: fmt.Sprintf("as of block %d", at.Number)}
	}
	return nil
}

// checkPolicy applies what governance forbids at the party's own heads. While paused, nothing is
// signed. A handle gets no share if the handle, the app that registered it, or the requesting app
// is denied. It returns for each input whether the newest block denies it, which may not be final.
func (t *task) checkPolicy(view *chainView) (newest []bool, err error) {
	rules := view.policies
	if err := t.checkPause(rules); err != nil {
		return nil, err
	}
	t.denied, newest = make([]bool, len(t.Inputs)), make([]bool, len(t.Inputs))
	if !rules.denies() {
		return newest, nil
	}
	event, err := view.event(t)
	if err != nil {
		return nil, err
	}
	for i, hint := range t.Inputs {
		t.denied[i] = rules.atFinal.Denies(hint.Handle, hint.App, event.App)
		newest[i] = rules.atNewest.Denies(hint.Handle, hint.App, event.App)
	}
	return newest, nil
}

// matches refuses a request that is not the proven event's: it must name the event's key, and every
// input must hash to the event's handle at its position.
func (q signRequest) matches(event messages.Requested, gateway messages.Address) error {
	switch {
	case event.Key != q.Key:
		return messages.EventMismatch(q.Request, "the event names key "+event.Key.String())
	case len(event.Handles) != len(q.Inputs):
		return messages.EventMismatch(q.Request, fmt.Sprintf("%d inputs for %d handles",
			len(q.Inputs), len(event.Handles)))
	}
	for i, hint := range q.Inputs {
		if hint.Handle != event.Handles[i] {
			return mismatchedHandle(q.Request, hint.Handle, "it is not the event's")
		}
	}
	return q.rehash(gateway)
}

// rehash refuses inputs that do not hash to their handles.
func (q signRequest) rehash(gateway messages.Address) error {
	for _, hint := range q.Inputs {
		if !actors.HashesToHandle(actors.IdentityOf(q.Request.Chain, gateway, hint), q.Key, hint) {
			return mismatchedHandle(q.Request, hint.Handle, "the hints do not hash to it")
		}
	}
	return nil
}

// mismatchedHandle returns an error that names the handle.
func mismatchedHandle(
	request messages.RequestID, handle messages.Handle, detail string,
) *messages.GatewayError {
	err := messages.EventMismatch(request, detail)
	err.Handle = handle
	return err
}
