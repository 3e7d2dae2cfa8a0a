package cases

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func escapeCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/escape/in-receipt-ids",
			Title:    "headers that the protocol defines are escaped like any other",
			Laws:     []string{"STOMP-ESC-001"},
			Versions: traits.Only12,
			Needs:    conformance.Needs{Options: []string{traits.Receipts}},
			Run:      check.Run(func(s *check.T) { escapedReceipt(s, "STOMP-ESC-001", "r:1\\\n\r") }),
		},
		{
			ID:       "stomp/server/escape/in-receipt-ids-of-1.1",
			Title:    "headers that the protocol defines are escaped like any other in 1.1",
			Laws:     []string{"STOMP-ESC-002"},
			Versions: traits.Only11,
			Needs:    conformance.Needs{Options: []string{traits.Receipts}},
			Run:      check.Run(func(s *check.T) { escapedReceipt(s, "STOMP-ESC-002", "r:1\\\n") }),
		},
		{
			ID:       "stomp/server/escape/single-pass",
			Title:    "what unescaping yields is not unescaped again",
			Laws:     []string{"STOMP-ESC-012"},
			Versions: traits.Since11,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				r.requireHeaders()
				escapesNames := r.passes(`a:\b`, "1")
				p := s.Connect("sender")
				p.RawString(r.raw("SEND", `x:\\n`+"\n"+`y:\\\\c`+"\n"+`z:\\\n`+"\n"+`w:\\\\\\\\`+"\n"+`a\cb:x\\n`+"\n"+`\\n:name`+"\n", "once"))
				m := r.gets("STOMP-ESC-012", "escapes are decoded once, from left to right", p, "once")
				for _, h := range []wire.Header{{Name: "x", Value: `\n`}, {Name: "y", Value: `\\c`}, {Name: "z", Value: "\\\n"}, {Name: "w", Value: `\\\\`}, {Name: "a:b", Value: `x\n`}, {Name: `\n`, Value: "name"}} {
					if len(h.Name) > 1 && !escapesNames {
						continue
					}
					header(s, m, "STOMP-ESC-012", "escapes are decoded once, from left to right, after the line is split at its first colon", h.Name, h.Value)
				}
			}),
		},
		{
			ID:       "stomp/server/escape/decoded-for-1.0",
			Title:    "what a later client escaped reaches a 1.0 subscriber without escapes",
			Laws:     []string{"STOMP-ESC-010"},
			Versions: traits.Only10,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				for _, v := range traits.Since11 {
					across(s, v, "STOMP-ESC-010", "a 1.0 session has no escapes, whatever the sender's version has", "x", "a:b", "y", `a\b`)
				}
			}),
		},
		{
			ID:       "stomp/server/escape/encoded-from-1.0",
			Title:    "what a 1.0 client sent raw reaches a 1.2 subscriber escaped",
			Laws:     []string{"STOMP-ESC-005"},
			Versions: traits.Only12,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				across(s, "1.0", "STOMP-ESC-005", "a colon is written as an escape, whatever the sender's version has", "x", "a:b")
			}),
		},
		{
			ID:       "stomp/server/escape/encoded-from-1.0-for-1.1",
			Title:    "what a 1.0 client sent raw reaches a 1.1 subscriber escaped",
			Laws:     []string{"STOMP-ESC-006"},
			Versions: traits.Only11,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				across(s, "1.0", "STOMP-ESC-006", "a colon is written as an escape, whatever the sender's version has", "x", "a:b")
			}),
		},
		{
			ID:       "stomp/server/escape/every-octet-behind-a-backslash",
			Title:    "a backslash before any octet outside the table is fatal",
			Laws:     []string{"STOMP-ESC-003", "STOMP-SEND-001"},
			Versions: traits.Since11,
			Needs:    relayed,
			Long:     true,
			Run:      check.Run(everyEscape),
		},
		{
			ID:       "stomp/server/escape/undefined-escape-in-any-command",
			Title:    "an undefined escape is fatal whatever the command",
			Laws:     []string{"STOMP-ESC-003"},
			Versions: traits.Since11,
			Run: check.Run(func(s *check.T) {
				for _, head := range []string{"SUBSCRIBE\nid:1\ndestination:" + wire.Escape(s.Topic(), s.Version()), "BEGIN\ntransaction:" + s.Unique("tx"), "DISCONNECT"} {
					if !mayUse(s, head) {
						continue
					}
					if s.Has(traits.Receipts) {
						head += "\nreceipt:r"
					}
					p := s.Connect("a")
					command, _, _ := strings.Cut(head, "\n")
					o := behind(p, head+"\nx:\\t\n\n\x00")
					p.CloseAtEnd()
					if command == "SUBSCRIBE" {
						takes(s, "stomp/server/subscribe/unknown-headers-are-no-obstacle", head+"\nx:t\n\n\x00")
					}
					s.Means(p.Showing(monitor.At("x:", undefinedEscape))).Check(o.Frame == nil, "STOMP-ESC-003", "an undefined escape is a fatal error in every frame", command+": ERROR or the end of the connection", command+": "+o.String())
				}
			}),
		},
	}
}

// escapedReceipt asks for a receipt under an id that needs escapes.
func escapedReceipt(s *check.T, law, id string) {
	p := askReceipt(s, id)
	f := p.Expect(law, "escapes are decoded in the receipt header and encoded in receipt-id", "RECEIPT", wire.Is("RECEIPT"))
	s.CheckHeader(f, law, "escapes are decoded in the receipt header and encoded in receipt-id", "receipt-id", id)
}

// across sends user headers from a session of another version and checks what the witness got. A server
// that does not relay user headers from or to 1.0, which has no law for it, is let off.
func across(s *check.T, from, law, reason string, kv ...string) {
	m := crossing(s, from, law, kv...)
	for i := 0; i < len(kv); i += 2 {
		if _, ok := m.Lookup(kv[i]); ok {
			s.CheckHeader(m, law, reason, kv[i], kv[i+1])
		} else {
			s.Chose(law, "no text says that every user header crosses between versions", "a header that needs an escape is dropped")
		}
	}
	for _, f := range m.Faults {
		s.Means(s.Malformed(m, f.Law)).Check(false, law, reason, "a well-formed MESSAGE", f.Text)
	}
}

const crossed = "from another version"

// crossing sends a message with user headers from a session of another version, and returns what a
// witness of the case's version got.
func crossing(s *check.T, from, law string, kv ...string) *wire.Frame {
	if !slices.Contains(s.Capabilities().Versions, from) {
		s.Unsupported("the target does not negotiate version %s", from)
	}
	r := NewRelay(s)
	p := s.ConnectAs("sender-"+from, from)
	p.Send(wire.NewFrame("SEND", "destination", r.place, "x-plain", "1").Carrying("control"))
	if m := r.witness.Await(wire.Is("MESSAGE"), s.Timing().Reply).Frame; m == nil || m.Get("x-plain") != "1" {
		// Unless no message crosses at all, which the frame below shows.
		p = s.ConnectAs("sender-"+from, from)
		if m == nil {
			p.Deliver(r.place, "control")
			m = r.witness.Await(wire.Is("MESSAGE"), s.Timing().Reply).Frame
		}
		if m != nil {
			s.Unsupported("not even a plain user header crosses from %s to %s", from, s.Version())
		}
	}
	p.Send(wire.NewFrame("SEND", append([]string{"destination", r.place}, kv...)...).Carrying(crossed))
	o := r.witness.Await(wire.Is("MESSAGE"), s.Timing().Reply)
	if o.Frame == nil {
		// To refuse the SEND is one way of keeping from a subscriber what 1.0 cannot say.
		if p.TakeIn(); s.Version() == "1.0" {
			p.StopIfDeclined(law)
		}
		s.Stopped(conformance.Break{Law: law, Reason: "a message crosses from one version to another", Expected: "MESSAGE", Seen: o.String(), Timed: o.Timed, Symptom: r.witness.WhyMissed()})
	}
	return o.Frame
}

// later returns the newest version that the target negotiates. Where that is 1.0 there is nothing to escape with: a header that
// 1.0 cannot say would be ours.
func later(s *check.T) string {
	v := s.Best()
	if v == "1.0" {
		s.Unsupported("the target negotiates no version later than 1.0, in which such a header could be sent")
	}
	return v
}

const anUndefinedEscape = "an undefined escape sequence"

// toldByError is what SEND asks of a server. To end the connection without a word is all that a fatal protocol error asks.
const toldByError = "a SEND that cannot be processed, for any reason, is answered with ERROR before the connection ends"

// closesWithoutBackslash is the control of a trial whose octet may be invalid by itself, as a colon, an LF or half a character is.
func closesWithoutBackslash(r *relay, v variant) bool {
	p := r.s.Connect("without-backslash")
	defer p.CloseAtEnd()
	return behind(p, strings.Replace(v.octets("control"), "x:a\\", "x:a", 1)).Ended == conformance.EOF
}

const maxEscapeControls = 8

// everyEscape tries each octet that may not follow a backslash.
func everyEscape(s *check.T) {
	r := NewRelay(s)
	var variants []variant
	for c := range 256 {
		// \r is judged by itself in 1.1.
		if !strings.ContainsRune(`rnc\`, rune(c)) {
			variants = append(variants, r.Lines(fmt.Sprintf("%02X", c), "x:a\\"+string([]byte{byte(c)})+"bcd\n"))
		}
	}
	trials := r.Try(variants...)
	var delivered, ignored, mute []string
	var symptoms [3]conformance.Symptom // of one of each
	forTheEscape := false               // the backslash has made the target close
	for i, t := range trials {
		// Among hundreds of connections, an ERROR may now and then lose the race with the close behind it.
		for again := 0; again < 2 && mute == nil && t.Message == nil && t.Answer.Ended == conformance.EOF; again++ {
			t = r.Try(variants[i])[0]
		}
		switch {
		case t.Message != nil:
			delivered, symptoms[0] = append(delivered, t.name), t.showing(monitor.At("x:", undefinedEscape))
		case t.Answer.Frame != nil:
			ignored, symptoms[1] = append(ignored, t.name), t.showing(monitor.At("x:", check.NoError(anUndefinedEscape, t.Answer).After(undefinedEscape, doesNoEscapes)))
		case t.Answer.Ended == conformance.EOF:
			mute = append(mute, t.name)
			// A target may close for every octet that is not ASCII.
			if !forTheEscape && len(mute) <= maxEscapeControls {
				what := "a malformed header line"
				forTheEscape = !closesWithoutBackslash(r, variants[i])
				if forTheEscape {
					what = anUndefinedEscape
				}
				symptoms[2] = t.showing(monitor.At("x:", check.NoError(what, t.Answer)))
			}
		}
	}
	const law = "STOMP-ESC-003"
	s.Means(symptoms[0]).Check(len(delivered) == 0, law, "a frame with an undefined escape is not delivered", "no MESSAGE", "delivered with a backslash before octet "+strings.Join(delivered, " "))
	s.Means(symptoms[1]).Check(len(ignored) == 0, law, "an undefined escape is a fatal protocol error", "ERROR or the end of the connection", "the connection goes on after a backslash before octet "+strings.Join(ignored, " "))
	if len(mute) > 0 {
		s.Loose(conformance.Break{
			Law: "STOMP-SEND-001", Reason: toldByError, Expected: "ERROR", Symptom: symptoms[2],
			Seen: "closed without a word after a backslash before octet " + strings.Join(mute, " "),
		})
	}
}
