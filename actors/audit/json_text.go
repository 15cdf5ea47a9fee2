package audit

import (
	"encoding/base64"
	"encoding/hex"
	"strconv"

	"kmsgateway/messages"
)

// jsonText is JSON that is written without reflection. Its methods append a value as json.Marshal
// writes it, after the text in before.
type jsonText []byte

func (b jsonText) raw(text string) jsonText { return append(b, text...) }

// item begins an item of an array.
func (b jsonText) item(index int) jsonText {
	if index == 0 {
		return b
	}
	return b.raw(",")
}

func (b jsonText) number(before string, value uint64) jsonText {
	return strconv.AppendUint(b.raw(before), value, 10)
}

func (b jsonText) hex(before string, value []byte) jsonText {
	return append(hex.AppendEncode(b.raw(before).raw(`"0x`), value), '"')
}

// base64 appends nothing if value is empty.
func (b jsonText) base64(before string, value []byte) jsonText {
	if len(value) == 0 {
		return b
	}
	return append(base64.StdEncoding.AppendEncode(b.raw(before).raw(`"`), value), '"')
}

// request begins an object with the field "request".
func (b jsonText) request(id messages.RequestID) jsonText {
	b = b.number(`{"request":"`, uint64(id.Chain)).number("/", id.Number)
	return append(hex.AppendEncode(b.raw("/0x"), id.Digest[:]), '"')
}

// time appends the field "time".
func (b jsonText) time(seconds int64) jsonText {
	return strconv.AppendInt(b.raw(`,"time":`), seconds, 10)
}

// timeKey appends the field "timeKey", unless key is zero.
func (b jsonText) timeKey(key messages.TimeKey) jsonText {
	if key == (messages.TimeKey{}) {
		return b
	}
	b = b.number(`,"timeKey":{"chain":`, uint64(key.Chain)).hex(`,"key":`, key.Key[:])
	return b.number(`,"time":`, key.Time).raw("}")
}
