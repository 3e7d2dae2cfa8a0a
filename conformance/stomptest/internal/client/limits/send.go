package limits

import (
	"bytes"
	"maps"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
)

// asText is the form of a body that the library gets as a string. Some send that without content-length.
const asText framelimits.Form = "as text"

// An outgoing message is what a user asks the library to send.
type outgoing struct {
	headers map[string]string
	body    int // bytes
	text    bool
	receipt bool
}

// outgoingOf returns a message of which one part has a size. added is how many headers the library puts on the wire by itself.
func outgoingOf(shape framelimits.Shape, added int) outgoing {
	m := outgoing{headers: map[string]string{}, body: 1, text: shape.Form == asText}
	switch shape.Part {
	case framelimits.SendBody:
		m.body = shape.Size
	case framelimits.SendHeaders:
		for i := range shape.Size - added {
			m.headers["h"+strconv.Itoa(i)] = "v"
		}
	default:
		name, value, _ := strings.Cut(shape.Line(), ":")
		if shape.Form == framelimits.Escaped {
			value = strings.Repeat(":", len(value)) // the library escapes them
		}
		m.headers[name] = value
	}
	return m
}

const bodyPiece = "ABCDEFGHIJKLMNOPQRSTUVW"

func (m outgoing) content() []byte {
	return bytes.Repeat([]byte(bodyPiece), m.body/len(bodyPiece)+1)[:m.body]
}

func (s *session) sendOrder(m outgoing) driver.Fields {
	order := driver.Fields{"destination": destination, "body": driver.Octets(bodyPiece), "size": m.body, "wait": s.patienceFor(m.body)}
	if m.text || !s.Has(driver.Binary) {
		order["text"] = true
	}
	if len(m.headers) > 0 {
		order["headers"] = maps.Clone(m.headers)
	}
	if m.receipt {
		order["receipt"] = true
	}
	return order
}

// send returns the SEND, if one has come.
func (s *session) send(m outgoing) (*wire.Frame, limit.Outcome) {
	if o := s.reported(s.Order("send", s.sendOrder(m))); o.Beyond != "" {
		return nil, o
	}
	f, o := s.written("SEND")
	for o.Beyond == result.BeyondWaiting && s.conn.Reader.Partial() && s.conn.Pull(s.replyDeadline()) {
		f, o = s.written("SEND") // a large frame is on its way
	}
	switch {
	case o.Beyond == result.BeyondWaiting && !s.conn.Reader.Partial() && s.goesOn():
		o.Beyond = result.BeyondLoss
	case f != nil && !m.isCarriedBy(f):
		o.Beyond = result.BeyondChange
	}
	return f, o
}

func (m outgoing) isCarriedBy(f *wire.Frame) bool {
	sent := map[string]string{}
	for _, h := range f.Headers {
		sent[h.Name] = h.Value
	}
	for name, value := range m.headers {
		if sent[name] != value {
			return false
		}
	}
	return bytes.Equal(f.Body, m.content())
}

// goesOn has the client send a marker, and reports whether that is the next thing which it writes.
func (s *session) goesOn() bool {
	if s.over() || s.reported(s.Order("send", driver.Fields{"destination": destination, "body": driver.Octets(marker), "text": true})).Beyond != "" {
		return false
	}
	f := s.conn.Await(func(f *wire.Frame) bool { return f.Command == "SEND" && string(f.Body) == marker }, s.Timing().Reply).Frame
	return f != nil && s.stray() == ""
}

// stray describes what the client has written that nobody has taken; empty if there is nothing. A client may say that it leaves.
func (s *session) stray() string {
	for _, f := range s.conn.Inbox {
		if f.Command != "DISCONNECT" {
			return f.String()
		}
	}
	if s.conn.Reader.Partial() {
		return "a part of a frame"
	}
	return ""
}
