package server

import (
	"bytes"
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// messages are valid SENDs to one subscription.
type messages struct {
	Ack    string      `json:"ack,omitempty"`
	Suffix string      `json:"suffix,omitempty"` // of the destination
	Sends  []validSend `json:"sends"`
	// Unfinished is how many bytes a last SEND lacks when its connection is closed.
	Unfinished uint8 `json:"unfinished,omitempty"`
}

// A validSend is one SEND and how it is written.
type validSend struct {
	Headers   []userHeader `json:"headers,omitempty"`
	Type      string       `json:"type,omitempty"`
	Body      pieces       `json:"body,omitempty"`
	Padding   uint16       `json:"padding,omitempty"`
	Binary    bool         `json:"binary,omitempty"`
	Uncounted bool         `json:"uncounted,omitempty"`
	Framing   string       `json:"framing,omitempty"` // a key of framings
	Cut       uint8        `json:"cut,omitempty"`     // in 256ths of the frame
}

type userHeader struct {
	Name  string `json:"name,omitempty"`
	Value pieces `json:"value,omitempty"`
}

// framings are the unusual ways to write a frame, each with the rule that allows it.
var framings = map[string]struct{ law, reason string }{
	"split":     {"STOMP-FRAME-012", "a SEND in two packets is read the same"},
	"eols":      {"STOMP-FRAME-010", "EOLs may stand between frames"},
	"crlf":      {"STOMP-FRAME-006", "lines may end with CR LF"},
	"fragments": {"STOMP-WS-001", "the fragments of a WebSocket message are joined"},
	"ping":      {"STOMP-WS-003", "a ping between two fragments gets its pong, and the message is processed"},
}

func drawMessages(framings ...string) func(*wire.T, *rand.Rand) messages {
	return func(s *wire.T, r *rand.Rand) messages {
		in := messages{Ack: drawAckMode(s, r), Suffix: generate.OneOf(r, "", "", "Z", "_z")}
		if s.Has(wire.ByteStream) {
			in.Unfinished = generate.OneOf[uint8](r, 0, 0, 1, 4)
		}
		for range 1 + r.IntN(8) {
			m := validSend{
				Body: generate.UpTo(r, 4, "x", "\n", "\r\n", "\n\n", `\c`, "SEND\n", "😀", " "), Binary: r.IntN(5) == 0 && takesNULs(s),
				Type: generate.OneOf(r, "", "", "text/plain", "text/x-assay;charset=utf-8"), Uncounted: r.IntN(3) == 0,
				Framing: generate.OneOf(r, "", generate.OneOf(r, framings...)), Cut: uint8(r.Uint32()),
			}
			for _, name := range generate.UpTo(r, 3, "ua", "uB", "Uc", "x-d", "subscription") {
				m.Headers = append(m.Headers, userHeader{name, drawHeaderValue(s, r)})
			}
			if r.IntN(4) == 0 {
				m.Body = pieces{generate.OneOf(r, wire.KindsOf(wire.BodyKinds, s.Version(), false)...).Text}
			}
			if r.IntN(10) == 0 {
				m.Padding = uint16(min(1<<(8+r.IntN(9))-1, cmp.Or(s.Known.MaxBody, 1<<16))) // around the usual buffer sizes
			}
			in.Sends = append(in.Sends, m)
		}
		return in
	}
}

func (m validSend) frame(place string) *wire.Frame {
	f := wire.NewFrame("SEND", "destination", place).Carrying(m.Body.String() + strings.Repeat("b", int(m.Padding)))
	f.Uncounted = m.Uncounted && !m.Binary
	if m.Binary {
		f.Body, m.Type = append(f.Body, 0, 0xff), "application/octet-stream"
	}
	if m.Type != "" {
		f.With("content-type", m.Type)
	}
	for _, h := range m.Headers {
		f.With(cmp.Or(h.Name, "ua"), h.Value.String())
	}
	return f
}

// writeFramed sends f in m's framing. It reports false if the session does not allow that framing.
func (m validSend) writeFramed(p *wire.Conn, f *wire.Frame) bool {
	octets, ws := p.Encode(f), p.Socket.OverWebSocket()
	at := max(1, len(octets)*int(m.Cut)/256)
	switch {
	case m.Framing == "split" && !ws:
		p.Apart(octets[:at])
		time.Sleep(time.Millisecond) // where the kernel does not tell, only a gap keeps the packets apart
		p.Raw(octets[at:])
	case m.Framing == "eols" && p.Version != "1.0":
		p.RawString("\n")
		p.Raw(octets)
	case m.Framing == "crlf" && p.Version == "1.2":
		end := bytes.Index(octets, []byte("\n\n")) + 2
		p.Raw(append(bytes.ReplaceAll(octets[:end], []byte("\n"), []byte("\r\n")), octets[end:]...))
	case (m.Framing == "fragments" || m.Framing == "ping") && ws && !m.Binary:
		_ = p.Unmonitored().WriteFragments(p.T.Context(), m.Framing == "ping", octets[:at], octets[at:]) // a failure shows as a missing MESSAGE
	default:
		return false
	}
	return true
}

func checkMessages(s *wire.T, in messages) {
	r := &relay{s: s, place: s.Suffixed(s.Place(), in.Suffix), witness: s.Connect("witness")}
	r.witness.Subscribe("w", r.place, in.Ack)
	sender := s.Connect("sender")
	for _, m := range in.Sends {
		f := m.frame(r.place)
		sender.Send(f)
		plain, told := in.next(r, sender)
		if plain == nil && !told.Timed {
			s.Unsupported("a valid SEND is refused: %s", told)
		} else if plain == nil {
			s.Means(r.whatDiffers(f, nil))
			sender.Miss("STOMP-SEND-004", "a valid SEND is delivered or refused", "MESSAGE", told)
		}
		// The plain frame is the control: only what differs from its MESSAGE is charged to the framing.
		checkRelayed(r.witness, f, plain)
		if m.writeFramed(sender, f) {
			got, told := in.next(r, sender)
			b := conformance.Break{Law: framings[m.Framing].law, Reason: framings[m.Framing].reason, Expected: "the same MESSAGE again", Seen: got.String()}
			if got == nil {
				b.Seen, b.Timed = "no MESSAGE; the sender got "+told.String(), told.Timed
			}
			if got == nil || !bytes.Equal(got.Body, plain.Body) || slices.ContainsFunc(f.Headers, func(h wire.Header) bool { return got.Get(h.Name) != plain.Get(h.Name) }) {
				b.Symptom = r.whatDiffers(f, got)
				s.Stopped(b)
			}
		}
	}
	if last := r.raw("SEND", "", "unfinished"); in.Unfinished > 0 {
		sender.RawString(last[:len(last)-min(int(in.Unfinished), 8)])
		sender.Close()
		s.Means(incompleteFrame)
		r.witness.Quiet("STOMP-FRAME-001", "a frame that was cut short is not whole and not processed", func(f *wire.Frame) bool {
			return f.Command == "MESSAGE" && bytes.HasPrefix(f.Body, []byte("unf"))
		})
	}
}

// whatDiffers returns the symptom of a SEND whose MESSAGE is wrong, or nil.
func (r *relay) whatDiffers(sent, got *wire.Frame) conformance.Symptom {
	if got == nil {
		return cmp.Or(r.witness.WhyNot(wire.Is("MESSAGE")), monitor.Lost)
	}
	symptom := r.s.WhatIsWrong(got, "")
	for _, h := range sent.Headers {
		symptom = cmp.Or(symptom, r.s.WhatIsWrong(got, h.Name))
	}
	return cmp.Or(symptom, monitor.CompareBody(string(sent.Body), string(got.Body)))
}

// next takes and acknowledges a MESSAGE, or returns what came instead.
func (in messages) next(r *relay, sender *wire.Conn) (*wire.Frame, wire.Reply) {
	o := wire.Reply{Timed: true}
	for deadline := time.Now().Add(r.s.Patience()); o.Timed && time.Now().Before(deadline) && r.s.Context().Err() == nil; {
		o = r.witness.Await(wire.Is("MESSAGE"), 20*time.Millisecond)
		if o.Timed {
			o = sender.Await(func(*wire.Frame) bool { return false }, 0)
		} else if o.Frame == nil {
			r.s.Unsupported("the subscriber got %s", o)
		}
	}
	if m := o.Frame; m != nil && strings.HasPrefix(in.Ack, "client") {
		if r.witness.Version == "1.2" && m.Get("ack") == "" {
			r.s.Means(monitor.Lacks("MESSAGE", "ack"))
			r.witness.Miss("STOMP-SUBSCRIBE-011", "a MESSAGE that needs an ACK carries an ack header", "a non-empty ack header", o)
		}
		r.witness.Send(r.witness.AckFrame("ACK", m))
	}
	return o.Frame, o
}

// checkRelayed compares a MESSAGE with its SEND.
func checkRelayed(p *wire.Conn, sent, got *wire.Frame) {
	s := p.T
	s.CheckBody(got, "STOMP-BODY-014", "a body arrives unchanged", string(sent.Body))
	s.Means(lacksAddress(got)).Check(got.Get("destination") != "" && got.Get("message-id") != "", "STOMP-SUBSCRIBE-010", "a MESSAGE carries destination and message-id", "both headers", got.String())
	law := "STOMP-SUBSCRIBE-010"
	if p.Version == "1.0" {
		law = "STOMP-SUBSCRIBE-002"
	}
	named := s.Means(monitor.WrongSubscription).CheckHeader(got, law, "subscription names the subscription that the MESSAGE is for", "subscription", "w")
	for _, h := range sent.Headers {
		want := sent.Get(h.Name)
		switch seen, present := got.Lookup(h.Name); {
		case present && seen == want, h.Name == "subscription":
		case h.Name == "content-type":
			keepsType(s, want, got)
		case p.Version == "1.0":
		case h.Name == "destination":
			renames(s, want, seen)
		case slices.ContainsFunc(sent.Headers, func(o wire.Header) bool { return o.Name == h.Name && o.Value != want }):
			if present && seen == h.Value && seen != strings.TrimSpace(want) {
				repeated(s, "of a repeated header the first value counts", wire.Quoted(want, 80), wire.Quoted(seen, 80), lastHeaderWins)
			}
		case !present:
			header(s, got, "STOMP-SEND-003", "a user header is passed on", h.Name, want)
		case strings.TrimSpace(seen) == strings.TrimSpace(want):
			s.CheckHeader(got, "STOMP-SEND-003", "a user header keeps the white space at its ends", h.Name, want)
		default:
			s.CheckHeader(got, "STOMP-SEND-003", "a user header arrives unchanged", h.Name, want)
		}
	}
	if !named {
		s.Stop() // its ACK has named the wrong subscription
	}
}

// takesNULs reports whether a body with a NUL has to arrive. In 1.0 it only should.
func takesNULs(s *wire.T) bool { return s.Has(wire.BinaryBodies) && s.Version() != "1.0" }
