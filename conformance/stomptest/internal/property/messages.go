package property

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// Generators returns the cases that only a campaign runs.
func Generators() []conformance.Case {
	return []conformance.Case{{
		ID: "stomp/server/fuzz/messages", Title: "generated headers and bodies, in any pieces, arrive unchanged",
		Laws:     []string{"STOMP-SEND-003", "STOMP-SEND-004", "STOMP-BODY-014", "STOMP-RECEIPT-001", "STOMP-HDR-009"},
		Versions: wire.AllVersions, Explores: true, Needs: conformance.Needs{Options: []string{wire.Delivery}}, Run: wire.Run(messages),
	}, {
		ID: "stomp/server/fuzz/mutations", Title: "the broker survives mutated frames and cut connections",
		Laws: []string{"STOMP-DISCONNECT-004"}, Versions: wire.AllVersions, Explores: true, Alone: true, Run: wire.Run(mutations),
	}}
}

// A validSend is one SEND and how it is written.
type validSend struct {
	Headers   [][2]string
	Body      []byte
	Uncounted bool
	Receipt   string
	Split     int // the frame is written in two pieces, cut at this percentage
}

func (m validSend) String() string {
	return fmt.Sprintf("SEND %q receipt %q body %s, cut at %d%%", m.Headers, m.Receipt, wire.Quoted(string(m.Body), 60), m.Split)
}

// Simpler implements generate.Move.
func (m validSend) Simpler() (all []validSend) {
	with := func(possible bool, change func(*validSend)) {
		if simpler := m; possible {
			change(&simpler)
			all = append(all, simpler)
		}
	}
	for i := range m.Headers {
		with(true, func(m *validSend) { m.Headers = slices.Delete(slices.Clone(m.Headers), i, i+1) })
	}
	with(string(m.Body) != "x", func(m *validSend) { m.Body = []byte("x") })
	with(m.Receipt != "", func(m *validSend) { m.Receipt = "" })
	with(m.Split != 0, func(m *validSend) { m.Split = 0 })
	return all
}

// grammar draws the messages that a version allows. They do not depend on each other.
type grammar struct {
	version          string
	binary, receipts bool
}

func (g grammar) String() string          { return "STOMP " + g.version }
func (g grammar) Allows(validSend) bool   { return true }
func (g grammar) After(validSend) grammar { return g }

func (g grammar) Draw(r *rand.Rand) (m validSend) {
	text := func(pieces ...string) (s string) {
		for range 1 + r.Intn(4) {
			s += pieces[r.Intn(len(pieces))]
		}
		return s
	}
	inHeaders := []string{"a", "Z", "7", " ", ":", `\`, `\n`, "\n", "é", "世", "\r"}[:map[string]int{"1.0": 3, "1.1": 10, "1.2": 11}[g.version]]
	for range r.Intn(4) {
		m.Headers = append(m.Headers, [2]string{[]string{"ua", "uB", "Uc", "ud"}[r.Intn(4)], text(inHeaders...)})
	}
	inBodies := []string{"x", "\n", "\r\n", "\n\n", `\c`, "SEND\n", "😀", " "}
	if m.Uncounted = r.Intn(3) == 0; !m.Uncounted && g.binary {
		inBodies = append(inBodies, "\x00", "\xff")
	}
	m.Body = []byte(text(inBodies...))
	if r.Intn(20) == 0 {
		m.Body = append(m.Body, bytes.Repeat([]byte("b"), 1<<(8+r.Intn(9)))...)
	}
	if g.receipts && r.Intn(2) == 0 {
		m.Receipt = text(inHeaders...)
	}
	if r.Intn(3) == 0 {
		m.Split = r.Intn(100)
	}
	return m
}

func messages(s *wire.T) {
	g := grammar{s.Version(), s.Has(wire.BinaryBodies), s.Receipts("SEND")}
	r := &relay{s: s}
	generate.Campaign[grammar, validSend]{
		Runs: 12, Shortest: 4, Longest: 40, Shrinks: 25, Share: generateShare / 4,
		Begin: func(*rand.Rand, int) grammar { return g },
		Open:  func(grammar) generate.Play[validSend] { return r.open() },
		Save:  func(q generate.Sequence[grammar, validSend]) any { return q.Moves },
		Load: func(raw json.RawMessage) (q generate.Sequence[grammar, validSend], err error) {
			q.Begin, err = g, json.Unmarshal(raw, &q.Moves)
			return q, err
		},
	}.Judge(s.T)
	if r.judged == 0 {
		s.Inconclusive("the broker refused every generated message")
	}
}

// A relay is a sender and a subscriber.
type relay struct {
	s                *wire.T
	sender, receiver *wire.Conn
	place            string
	judged           int
}

func (r *relay) open() *relay {
	if r.sender != nil {
		r.sender.Close()
		r.receiver.Close()
	}
	r.sender, r.receiver, r.place = r.s.Connect("sender"), r.s.Connect("receiver"), r.s.Place()
	r.receiver.Subscribe("1", r.place, "auto")
	return r
}

func (r *relay) send(m validSend) {
	f := wire.NewFrame("SEND", "destination", r.place)
	f.Body, f.Uncounted = m.Body, m.Uncounted
	for _, h := range m.Headers {
		f.With(h[0], h[1])
	}
	if m.Receipt != "" {
		f.With("receipt", m.Receipt)
	}
	if !utf8.Valid(m.Body) {
		f.With("content-type", "application/octet-stream")
	}
	octets := r.sender.Encode(f)
	if at := len(octets) * m.Split / 100; at > 0 && at < len(octets) && !r.sender.Socket.OverWebSocket() {
		r.sender.Raw(octets[:at])
		time.Sleep(time.Millisecond)
		octets = octets[at:]
	}
	r.sender.Raw(octets)
}

// Play implements generate.Play. A refusal is no finding: a broker may have limits of its own.
func (r *relay) Play(m validSend) *conformance.Break {
	r.send(m)
	var got *wire.Frame
	for deadline := time.Now().Add(r.s.Patience()); got == nil && time.Now().Before(deadline) && r.s.Context().Err() == nil; {
		o := r.receiver.Await(wire.Is("MESSAGE"), 20*time.Millisecond)
		if got = o.Frame; got == nil && (!o.Timed || !r.sender.Await(wire.Is("ERROR"), 0).Timed) {
			r.open()
			return nil
		}
	}
	r.judged++
	differs := func(law, reason, want, seen string) *conformance.Break {
		return &conformance.Break{Law: law, Reason: reason, Expected: wire.Quoted(want, 80), Seen: wire.Quoted(seen, 80)}
	}
	if got == nil {
		return &conformance.Break{Law: "STOMP-SEND-004", Reason: "a valid SEND is delivered or refused", Expected: "MESSAGE", Seen: "nothing", Timed: true}
	}
	if !bytes.Equal(got.Body, m.Body) {
		return differs("STOMP-BODY-014", "a body arrives unchanged", string(m.Body), string(got.Body))
	}
	for i, h := range m.Headers {
		same := func(o [2]string) bool { return o[0] == h[0] }
		switch seen := got.Get(h[0]); {
		case r.s.Version() == "1.0" || seen == h[1] || slices.IndexFunc(m.Headers, same) < i:
		case slices.ContainsFunc(m.Headers[i+1:], same):
			if slices.Contains(m.Headers, [2]string{h[0], seen}) {
				return differs("STOMP-HDR-009", "of a repeated header the first value counts", h[1], seen)
			}
		default:
			return differs("STOMP-SEND-003", "a user header arrives unchanged", h[1], seen)
		}
	}
	if m.Receipt == "" {
		return nil
	}
	if f := r.sender.Await(wire.Is("RECEIPT"), r.s.Patience()).Frame; f == nil {
		r.open() // a late one would be taken for the next message's
	} else if f.Get("receipt-id") != m.Receipt {
		return differs("STOMP-RECEIPT-001", "a receipt's id comes back unchanged", m.Receipt, f.Get("receipt-id"))
	}
	return nil
}
