package proxy

import (
	"bytes"
	"regexp"

	"github.com/assay/assay/conformance/internal/mask"
)

// A view prepares the bytes of one connection for a report. It keeps their length, so that offsets stay true.
type view struct {
	started   bool
	webSocket bool
	upgraded  bool
	// Of the client's current WebSocket frame:
	header  []byte
	payload uint64 // bytes left
	keyAt   int
}

var (
	upgrade    = regexp.MustCompile(`(?i)\r\nupgrade: *websocket\r\n`)
	credential = regexp.MustCompile(`(?im)^(?:[\w-]*(?:authorization|cookie|token|secret|api-?key)|passcode) ?: *([^\r\n]+)`)
)

func (v *view) of(d Direction, data []byte) []byte {
	out := bytes.Clone(data)
	if d == Up {
		if !v.started {
			v.started, v.webSocket = true, bytes.HasPrefix(data, []byte("GET ")) && upgrade.Match(data)
		}
		if v.upgraded {
			v.unmask(out)
		}
		hideMQTTPassword(out)
	} else if v.webSocket && bytes.HasPrefix(data, []byte("HTTP/1.1 101")) {
		v.upgraded = true
	}
	if !bytes.ContainsAny(out, ":=") {
		return out
	}
	for _, at := range credential.FindAllSubmatchIndex(out, -1) {
		hide(out[at[2]:at[3]])
	}
	return []byte(mask.Found(string(out)))
}

func hide(secret []byte) {
	for i := range secret {
		secret[i] = '*'
	}
}

// unmask rewrites a client's frames as if their masking key were zero. Masked, they could be neither read nor cleared of secrets.
func (v *view) unmask(data []byte) {
	for i, b := range data {
		if v.payload > 0 {
			data[i] ^= v.header[len(v.header)-4+v.keyAt%4]
			v.keyAt++
			if v.payload--; v.payload == 0 {
				v.header = v.header[:0]
			}
			continue
		}
		if v.header = append(v.header, b); len(v.header) < 2 {
			continue
		}
		length, keyFrom := uint64(v.header[1]&0x7f), 2
		if length >= 126 {
			keyFrom += 2 + 6*int(length-126)
		}
		if len(v.header) > keyFrom {
			data[i] = 0
		}
		if len(v.header) < keyFrom+4 {
			continue
		}
		if keyFrom > 2 {
			length = 0
			for _, digit := range v.header[2:keyFrom] {
				length = length<<8 | uint64(digit)
			}
		}
		if v.payload, v.keyAt = length, 0; length == 0 {
			v.header = v.header[:0]
		}
	}
}

var mqttConnect = regexp.MustCompile(`\x00(?:\x04MQTT|\x06MQIsdp)[\x03-\x05]`)

// hideMQTTPassword hides the payload of a CONNECT that has a password, which is a field without a label.
func hideMQTTPassword(data []byte) {
	const passwordFlag = 0x40
	if at := mqttConnect.FindIndex(data); at != nil && at[1] < len(data) && data[at[1]]&passwordFlag != 0 {
		hide(data[at[1]+1:])
	}
}
