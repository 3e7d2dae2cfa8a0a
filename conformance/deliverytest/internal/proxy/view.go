package proxy

import (
	"bytes"
	"regexp"
)

// maxHead is how much of each direction is searched for a WebSocket handshake, in bytes.
const maxHead = 16 << 10

// A view makes the bytes of one connection readable. It keeps their length, so that offsets stay true.
type view struct {
	heads    [2][]byte // by direction, until it is known whether the connection is a WebSocket
	known    bool
	upgraded bool
	// Of the client's current WebSocket frame:
	header  []byte
	payload uint64 // bytes left
	keyAt   int
}

var upgrade = regexp.MustCompile(`(?i)\r\nupgrade: *websocket\r\n`)

func (v *view) of(d Direction, data []byte) []byte {
	if v.upgraded && d == Up {
		data = bytes.Clone(data)
		v.unmask(data)
	}
	if v.known {
		return data
	}
	const accepted = "HTTP/1.1 101"
	v.heads[d] = append(v.heads[d], data[:min(len(data), maxHead-len(v.heads[d]))]...)
	if len(v.heads[Down]) >= len(accepted) {
		v.upgraded = bytes.HasPrefix(v.heads[Down], []byte(accepted)) && upgrade.Match(v.heads[Up])
		v.known, v.heads = true, [2][]byte{}
	}
	return data
}

// unmask rewrites a client's frames as if their masking key were zero. Masked, they could be neither read nor cleared of secrets.
func (v *view) unmask(data []byte) {
	for i, b := range data {
		if v.payload > 0 {
			data[i] ^= v.header[len(v.header)-4+v.keyAt%4]
			v.keyAt++
			v.payload--
			if v.payload == 0 {
				v.header = v.header[:0]
			}
			continue
		}
		v.header = append(v.header, b)
		if len(v.header) < 2 {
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
		v.payload, v.keyAt = length, 0
		if length == 0 {
			v.header = v.header[:0]
		}
	}
}
