package wire

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/stomptest/internal/connection/respell"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// An episode is something legal that a connection does before the case gets it. It leaves nothing behind that the case could meet.
type episode struct {
	Name, When string
	Needs      []string // options
	Laws       []string
	play       func(p *Conn) bool
}

func Episodes() []episode {
	return []episode{
		{"send", "the connection has sent a message", nil, nil, func(p *Conn) bool {
			return p.aside(NewFrame("SEND", "destination", p.Client.Sink()).Carrying("earlier"))
		}},
		{"subscribe", "the connection has had a subscription", nil, []string{"STOMP-UNSUBSCRIBE"}, func(p *Conn) bool { return p.receivesEarlier("auto", 0, nil) }},
		{"message", "the connection has received a MESSAGE", []string{traits.Loopback}, nil, func(p *Conn) bool { return p.receivesEarlier("auto", 1, nil) }},
		{"ack", "the connection has acknowledged a message", []string{traits.Loopback, traits.Acks}, []string{"STOMP-ACK", "STOMP-SUBSCRIBE-00"}, func(p *Conn) bool {
			return p.receivesEarlier("client", 1, func(m *Frame) bool { return p.aside(p.AckFrame("ACK", m)) })
		}},
		{"commit", "the connection has committed a transaction", []string{traits.Transactions}, []string{"STOMP-TX"}, transactsEarlier("COMMIT")},
		{"abort", "the connection has aborted a transaction", []string{traits.Transactions}, []string{"STOMP-TX"}, transactsEarlier("ABORT")},
		{"open", "the connection has an open transaction", []string{traits.Transactions}, []string{"STOMP-TX"}, func(p *Conn) bool {
			return p.aside(NewFrame("BEGIN", "transaction", p.Client.Unique("open")))
		}},
		{"idle", "the connection has another subscription", nil, nil, func(p *Conn) bool {
			return p.aside(NewFrame("SUBSCRIBE", "id", p.Client.Unique("idle"), "destination", p.Client.Place()))
		}},
		{"many", "the connection has received over 100 messages", []string{traits.Loopback}, nil, func(p *Conn) bool { return p.receivesEarlier("auto", 130, nil) }},
	}
}

func (p *Conn) receivesEarlier(mode string, n int, settle func(*Frame) bool) bool {
	id, place := p.Client.Unique("earlier"), p.Client.Place()
	if !p.aside(NewFrame("SUBSCRIBE", "id", id, "destination", place, "ack", mode)) {
		return false
	}
	bodies := NumberedBodies("earlier", n)
	p.Deliver(place, bodies...)
	for _, body := range bodies {
		if m := p.Await(HasBody(body), p.Client.Patience()).Frame; m == nil || settle != nil && !settle(m) {
			return false
		}
	}
	return p.aside(NewFrame("UNSUBSCRIBE", "id", id))
}

func transactsEarlier(end string) func(*Conn) bool {
	return func(p *Conn) bool {
		tx := p.Client.Unique("earlier")
		p.Send(NewFrame("BEGIN", "transaction", tx))
		p.Send(NewFrame("SEND", "destination", p.Client.Sink(), "transaction", tx).Carrying("earlier"))
		return p.aside(NewFrame(end, "transaction", tx))
	}
}

// mostHistories is how many connections of a case get a history.
const mostHistories = 6

// liveHistory plays the chosen episodes on a connection that has just been answered CONNECTED, unless the case has written more than CONNECT.
func (p *Conn) liveHistory(connected *Frame) {
	v := p.Client.varying
	if v == nil || v.paused || v.histories == mostHistories || v.wrote[p] != 1 || len(p.Inbox) > 0 {
		return
	}
	v.histories++
	v.paused = true
	// A case may count the EOLs that its connection gets, and some servers end each frame with one.
	version, eols, crs := p.Version, p.Reader.EOLs, p.Reader.CR
	defer func() { v.paused, p.Version, p.Reader.EOLs, p.Reader.CR = false, version, eols, crs }()
	p.Version = cmp.Or(connected.Get("version"), "1.0")
	names := strings.Fields(variation.Choice(p.Client.Context(), respell.ByHistory))
	for _, e := range Episodes() {
		if slices.Contains(names, e.Name) && !e.play(p) {
			variation.Spoil(p.Client.Context())
			return
		}
	}
	if len(p.Inbox) > 0 {
		variation.Spoil(p.Client.Context()) // the case would take what is left for its own
	}
}
