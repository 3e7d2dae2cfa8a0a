package wire

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/shrink"
	"github.com/assay/assay/conformance/internal/triage"
	"github.com/assay/assay/conformance/internal/variation"
)

// An episode is something legal that a connection does before the case gets it. It leaves nothing behind that the case could meet.
type episode struct {
	name, when string
	needs      []string // options
	laws       []string
	play       func(p *Conn) bool
}

func episodes() []episode {
	return []episode{
		{"send", "the connection has sent a message", nil, nil, func(p *Conn) bool {
			return p.aside(NewFrame("SEND", "destination", p.T.Sink()).Carrying("earlier"))
		}},
		{"subscribe", "the connection has had a subscription", nil, []string{"STOMP-UNSUBSCRIBE"}, func(p *Conn) bool { return p.receivesEarlier("auto", 0, nil) }},
		{"message", "the connection has received a MESSAGE", []string{Loopback}, nil, func(p *Conn) bool { return p.receivesEarlier("auto", 1, nil) }},
		{"ack", "the connection has acknowledged a message", []string{Loopback, Acks}, []string{"STOMP-ACK", "STOMP-SUBSCRIBE-00"}, func(p *Conn) bool {
			return p.receivesEarlier("client", 1, func(m *Frame) bool { return p.aside(p.AckFrame("ACK", m)) })
		}},
		{"commit", "the connection has committed a transaction", []string{Transactions}, []string{"STOMP-TX"}, transactsEarlier("COMMIT")},
		{"abort", "the connection has aborted a transaction", []string{Transactions}, []string{"STOMP-TX"}, transactsEarlier("ABORT")},
		{"open", "the connection has an open transaction", []string{Transactions}, []string{"STOMP-TX"}, func(p *Conn) bool {
			return p.aside(NewFrame("BEGIN", "transaction", p.T.Unique("open")))
		}},
		{"idle", "the connection has another subscription", nil, nil, func(p *Conn) bool {
			return p.aside(NewFrame("SUBSCRIBE", "id", p.T.Unique("idle"), "destination", p.T.Place()))
		}},
		{"many", "the connection has received over 100 messages", []string{Loopback}, nil, func(p *Conn) bool { return p.receivesEarlier("auto", 130, nil) }},
	}
}

func (p *Conn) receivesEarlier(mode string, n int, settle func(*Frame) bool) bool {
	id, place := p.T.Unique("earlier"), p.T.Place()
	if !p.aside(NewFrame("SUBSCRIBE", "id", id, "destination", place, "ack", mode)) {
		return false
	}
	bodies := NumberedBodies("earlier", n)
	p.Deliver(place, bodies...)
	for _, body := range bodies {
		if m := p.Await(HasBody(body), p.T.Patience()).Frame; m == nil || settle != nil && !settle(m) {
			return false
		}
	}
	return p.aside(NewFrame("UNSUBSCRIBE", "id", id))
}

func transactsEarlier(end string) func(*Conn) bool {
	return func(p *Conn) bool {
		tx := p.T.Unique("earlier")
		p.Send(NewFrame("BEGIN", "transaction", tx))
		p.Send(NewFrame("SEND", "destination", p.T.Sink(), "transaction", tx).Carrying("earlier"))
		return p.aside(NewFrame(end, "transaction", tx))
	}
}

func drawHistory(t *conformance.T, _ string, r *rand.Rand) string {
	s := NewT(t)
	var names []string
	for _, e := range episodes() {
		share := 2
		if e.name == "many" {
			share = 16
		}
		if r.IntN(share) == 0 && !slices.ContainsFunc(e.needs, func(option string) bool { return !s.Has(option) }) {
			names = append(names, e.name)
		}
	}
	// Without receipts nothing says when an episode is over.
	if !s.Has(Delivery) || !s.Has(Receipts) || len(s.Known.unreceipted) > 0 || !s.MakesUpNames() {
		return ""
	}
	return strings.Join(names, " ")
}

// reduceHistory prefers one episode, and of those the simplest.
func reduceHistory(value string, shows func(string) bool) (least string, needs []triage.Need) {
	names := strings.Fields(value)
	for _, e := range episodes()[:3] {
		if e.name == value || shows(e.name) {
			names = []string{e.name}
			break
		}
	}
	names = shrink.List(names, func(some []string) bool {
		rest := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(some, name) })
		if len(rest) == 0 || !shows(strings.Join(rest, " ")) {
			return false
		}
		names = rest
		return true
	})
	for _, e := range episodes() {
		if slices.Contains(names, e.name) {
			needs = append(needs, triage.Need{When: e.when, Family: "history " + e.name, Laws: e.laws})
		}
	}
	return strings.Join(names, " "), needs
}

// mostHistories is how many connections of a case get a history.
const mostHistories = 6

// liveHistory plays the chosen episodes on a connection that has just been answered CONNECTED, unless the case has written more than CONNECT.
func (p *Conn) liveHistory(connected *Frame) {
	v := p.T.varying
	if v == nil || v.paused || v.histories == mostHistories || v.wrote[p] != 1 || len(p.Inbox) > 0 {
		return
	}
	v.histories++
	v.paused = true
	// A case may count the EOLs that its connection gets, and some servers end each frame with one.
	version, eols, crs := p.Version, p.Reader.EOLs, p.Reader.CR
	defer func() { v.paused, p.Version, p.Reader.EOLs, p.Reader.CR = false, version, eols, crs }()
	p.Version = cmp.Or(connected.Get("version"), "1.0")
	names := strings.Fields(variation.Choice(p.T.Context(), byHistory))
	for _, e := range episodes() {
		if slices.Contains(names, e.name) && !e.play(p) {
			variation.Spoil(p.T.Context())
			return
		}
	}
	if len(p.Inbox) > 0 {
		variation.Spoil(p.T.Context()) // the case would take what is left for its own
	}
}
