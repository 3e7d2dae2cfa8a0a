package server

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// controlled sends a sample in the ordinary way and returns what the target gets right of it, which is all that a case may then expect
// when it is sent in an unusual way. The rest is another law's fault. A sample that does not arrive gives way to a plain one.
func (r *relay) controlled(f sample) sample {
	p := r.s.Connect("control")
	defer p.Close()
	p.RawString(f.octets)
	m := r.witness.Await(wire.Is("MESSAGE"), r.s.Patience()).Frame
	if m == nil || string(m.Body) != f.body {
		r.s.Note("control", "%s does not arrive even when sent in the ordinary way", wire.Quoted(f.octets, 120))
		return sample{name: f.name, octets: r.raw("SEND", "", "plain"), body: "plain"}
	}
	f.headers = slices.DeleteFunc(slices.Clone(f.headers), func(h wire.Header) bool { return !wire.Is("MESSAGE", h.Name, h.Value)(m) })
	return f
}

// passes reports whether the target relays a header as it was sent.
func (r *relay) passes(name, value string) bool {
	octets := r.s.Encode(wire.NewFrame("SEND", "destination", r.place, name, value).Carrying("control"))
	return len(r.controlled(sample{octets: string(octets), body: "control", headers: []wire.Header{{Name: name, Value: value}}}).headers) > 0
}

// requireHeaders blocks a case about some kind of user header on a target that relays none.
func (r *relay) requireHeaders() {
	if !r.passes("x-plain", "1") {
		r.s.Blocked("stomp/server/send/user-headers-pass-through", "not even a plain user header is relayed")
	}
}

// holdsBack reports whether a SEND in an open transaction stays invisible.
func holdsBack(s *wire.T) bool {
	r, p := newRelay(s), s.Connect("control")
	p.Send(wire.NewFrame("BEGIN", "transaction", "t"))
	p.RawString(r.raw("SEND", "transaction:t\n", "staged"))
	return r.witness.Watch(wire.Is("MESSAGE"), s.Timing().Quiet) == nil
}

// mayUse reports whether hand-written frames keep clear of what the profile declares unsupported.
func mayUse(s *wire.T, octets string) bool {
	for header, option := range map[string]string{"\ntransaction:": wire.Transactions, "\nreceipt:": wire.Receipts, "\nack:client": wire.Acks} {
		if strings.Contains(octets, header) && !s.Has(option) {
			return false
		}
	}
	return true
}
