package property

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A broker that removes one subscriber may harm the others. Visitors subscribe to the topic only to leave, or to be thrown out. They
// are not judged. They change nothing of what a topic owes to the session's own connections, so the model need not know them.

// mostVisitors bounds those of a session.
const mostVisitors = 24

// invalidFrames make a broker refuse a connection. A broker that tolerates one delivers nothing for it.
var invalidFrames = []string{
	"BOGUS\n\n\x00",
	"SEND\n\n\x00",
	"COMMIT\ntransaction:never-begun\n\n\x00",
	"BEGIN\nno colon\n\n\x00",
	"ACK\nid:never-sent\nmessage-id:never-sent\nsubscription:never-made\n\n\x00",
}

func invalidFrame(m move) string { return invalidFrames[int(m.Cut)%len(invalidFrames)] }

// mayLeave reports whether the target and the kind of move allow its way of leaving.
func (a abilities) mayLeave(m move) bool {
	switch m.Leaves {
	case "", byClosing, byRefusal:
		return true
	case byCutting:
		return a.stream
	case byDisconnecting, byUnsubscribing:
		return m.Op == opLeave
	case bySilence:
		return m.Op == opLeave && a.beats
	case byOverflow, beforeFlood:
		return m.Op == opLeave && a.floods
	}
	return false
}

func overflows(m move) bool   { return m.Leaves == byOverflow || m.Leaves == beforeFlood }
func fallsSilent(m move) bool { return m.Leaves == bySilence }

// visit subscribes visitors. They have the id of the session's first subscription, since ids belong to a connection.
func (d *dialogue) visit(m move) {
	var beats []string
	if d.visitorsBeat {
		beats = []string{"heart-beat", fmt.Sprint(visitorBeat.Milliseconds(), ",0")}
	}
	d.s.Lacking = true
	unjudged := check.NewT(d.s.T)
	for range m.More + 1 {
		name := fmt.Sprint("visitor-", len(d.visitors)+1)
		conn, err := unjudged.TryDial(name)
		if err != nil {
			d.stop(notConnected, "a further subscriber cannot connect: %v", err)
			return
		}
		p := unjudged.Wrap(name, conn)
		p.Version, d.visitors = d.version, append(d.visitors, p)
		p.Send(d.s.ConnectFrame(d.version, beats...))
		reply := p.Await(wire.Is("CONNECTED"), d.s.Timing().Reply)
		if reply.Frame != nil {
			reply = p.Ask(wire.NewFrame("SUBSCRIBE", "id", "s0", "destination", d.dests[topicDest], "ack", "auto"))
		}
		if reply.Frame == nil {
			d.stop(notConnected, "a further subscriber got %s", reply.Kind())
			return
		}
	}
}

// visitorBeat is the interval that visitors promise, and do not keep.
const visitorBeat = 500 * time.Millisecond

// dismiss has all visitors leave. With a bare move, SENDs are in flight meanwhile.
func (d *dialogue) dismiss(m move) {
	defer d.closeVisitors()
	send := move{Op: opSend, Conn: m.Conn, Dest: topicDest, Bare: d.mute["SEND"]}
	switch m.Leaves {
	case beforeFlood:
		d.closeVisitors()
		fallthrough
	case byOverflow:
		d.flood(send)
		return
	case bySilence:
		for began := time.Now(); d.open(m.Conn) && !d.visitorsEnded() && time.Since(began) < 6*visitorBeat; {
			d.perform(send)
			d.collect(time.Now().Add(visitorBeat / 5))
		}
		return
	}
	burst := func() {
		if !m.Bare || !d.open(m.Conn) {
			return
		}
		frames := make([]*wire.Frame, inFlight)
		for i := range frames {
			frames[i] = d.sendFrame(send)
		}
		d.write(move{Conn: m.Conn, Bare: true}, nil, frames...)
	}
	burst()
	for _, p := range d.visitors {
		beginLeaving(p, m)
	}
	burst()
	if m.Bare && d.open(m.Conn) {
		d.perform(send)
	}
	if m.Leaves == byRefusal || m.Leaves == byDisconnecting || m.Leaves == byUnsubscribing {
		deadline := time.Now().Add(d.s.Timing().Quiet)
		for _, p := range d.visitors {
			p.Await(wire.Is("RECEIPT"), max(0, time.Until(deadline)))
		}
	}
}

// inFlight is how many SENDs come right before the visitors leave, and right after.
const inFlight = 8

func beginLeaving(p *check.Conn, m move) {
	switch m.Leaves {
	case byRefusal:
		p.RawString(invalidFrame(m))
	case byDisconnecting:
		p.Send(wire.NewFrame("DISCONNECT", "receipt", "leaving"))
	case byUnsubscribing:
		p.Send(wire.NewFrame("UNSUBSCRIBE", "id", "s0", "receipt", "leaving"))
	case byCutting:
		p.RawString("SEND\ndestin")
		p.HangUp()
	case byClosing:
		p.Close()
	default:
		p.Reset()
	}
}

func (d *dialogue) visitorsEnded() bool {
	return !slices.ContainsFunc(d.visitors, func(p *check.Conn) bool {
		p.Drain(wire.AnyFrame)
		how, _ := p.Socket.Ending()
		return how == conformance.Open
	})
}

func (d *dialogue) closeVisitors() {
	for _, p := range d.visitors {
		p.Close()
	}
	d.visitors = nil
}

const floodTime = 40 * time.Second

// floodStages fill the sockets' buffers and a limit on bytes, and then a limit on messages.
var floodStages = []struct{ batches, messages, size int }{{96, 4, 60 << 10}, {66, 16, 0}}

// flood sends to the topic while the visitors do not read. Each batch has to reach the other subscribers before the next is sent, so
// that none of those is slow. A broker may hold everybody up for a slow subscriber: the flood then ends, and what is owed is demanded
// only after the visitors have gone.
func (d *dialogue) flood(send move) {
	for _, p := range d.visitors {
		p.Socket.Hold()
		defer p.Reset() // an orderly end would wait behind what it has not read
	}
	casecontext.PaceOf(d.s.Context()).Unrepeatable() // it is too long to begin anew after a stall, and what it finds is played again
	b, began := d.judge.book, time.Now()
	d.flooder = d.peers[send.Conn]
	readers := len(b.subscribers(d.dests[topicDest]))
	for _, stage := range floodStages {
		send.Bare, send.More, send.Size = true, stage.messages-1, min(stage.size, cmp.Or(d.maxBody, stage.size))
		for range stage.batches {
			if time.Since(began) > floodTime {
				d.stop(notPlayed, "the flood took over %v", floodTime)
			}
			if !d.open(send.Conn) || readers == 0 || d.needless() {
				return
			}
			due := len(b.hands) + readers*stage.messages
			d.perform(send)
			if !d.until(func() bool { return len(b.hands) >= due }, time.Now().Add(d.s.WithoutUtmost(d.s.Timing().Reply))) {
				return
			}
		}
	}
}

// endedInFlood returns the finding about a subscriber that has read all of a flood, and is thrown out all the same. The monitor
// excuses every connection once one has sent that much. It is lax, since even one batch may be over a limit of the broker.
func (d *dialogue) endedInFlood(p *check.Conn, seen string) *departure {
	flood := fmt.Sprintf("sends %d messages to the topic; %s reads those that it gets, and the visitors read none", len(d.sent), p.Name)
	symptom, end := monitor.DropsSubscriber, conformance.Record{Conn: p.Name, Dir: "-", Text: seen}
	if o, _ := p.Rejection(); o.Error != nil {
		symptom, end = monitor.EndsSubscriber, conformance.Record{Conn: p.Name, Dir: "<", Text: conformance.EscapeMax(o.Error.Raw, 1000), Octets: len(o.Error.Raw)}
	}
	return &departure{
		law: judge.RefusalLaw, reason: "a subscriber that reads all its messages keeps its session, unless the server has a reason of its own",
		expected: "the session of subscriber " + p.Name + " goes on", seen: seen, symptom: symptom, loose: true,
		afterFlood: []conformance.Record{{Conn: d.flooder.Name, Dir: "-", Text: flood}, end},
	}
}

// beforeSends returns the records of a session up to its first SEND.
func beforeSends(records []conformance.Record) []conformance.Record {
	sends := func(r conformance.Record) bool { return r.Dir == ">" && strings.HasPrefix(r.Text, "SEND") }
	if i := slices.IndexFunc(records, sends); i >= 0 {
		return slices.Clip(records[:i])
	}
	return records
}

// amidVisitors returns a session in which visitors leave, with a subscriber that came before them and one that came after.
func (a abilities) amidVisitors(visitors int, leave move) []move {
	leave.Op = opLeave
	moves := []move{
		{Op: opSubscribe, Conn: 1, Dest: topicDest, Mode: "auto"},
		{Op: opVisit, Dest: topicDest, More: visitors - 1},
		{Op: opSubscribe, Conn: 2, Dest: topicDest, Mode: "auto"},
		leave,
		{Op: opSend, Dest: topicDest},
		{Op: opEnd},
	}
	return a.ifPossible(moves)
}

// besideConsumer returns a session in which one of three consumers of a queue leaves, while the others have deliveries and a transaction open.
func (a abilities) besideConsumer(leave move) []move {
	mode := cmp.Or(append(a.ackModes(), "auto")...)
	leave.Op, leave.Conn = opDrop, 1
	var moves []move
	for conn := range 3 {
		moves = append(moves, move{Op: opSubscribe, Conn: conn, Mode: mode})
	}
	return a.possible(append(moves,
		move{Op: opSend, More: 2},
		move{Op: opBegin, Tx: 1},
		move{Op: opSend, Tx: 1},
		leave,
		move{Op: opCommit, Tx: 1},
		move{Op: opAck},
		move{Op: opAck, Conn: 2},
		move{Op: opEnd},
	))
}

// ifPossible returns nil unless the target can do all the moves.
func (a abilities) ifPossible(moves []move) []move {
	if len(a.possible(moves)) < len(moves) {
		return nil
	}
	return moves
}

var quickLeaving = []string{byClosing, "", byRefusal, byDisconnecting, byUnsubscribing, byCutting}

// departures returns a session for each way to leave: alone, and then with many others while SENDs are in flight.
func (x *search) departures() (sessions [][]move) {
	for _, how := range quickLeaving {
		sessions = append(sessions, x.amidVisitors(1, move{Leaves: how}))
	}
	for i := range invalidFrames {
		refused := move{Leaves: byRefusal, Cut: uint8(i)}
		sessions = append(sessions, x.amidVisitors(2, refused), x.besideConsumer(refused))
	}
	sessions = append(sessions, x.besideConsumer(move{}), x.besideConsumer(move{Leaves: byClosing}))
	for _, how := range quickLeaving {
		sessions = append(sessions, x.amidVisitors(min(20, x.shared.Parallel), move{Leaves: how, Bare: true}))
	}
	sessions = append(sessions, x.amidVisitors(1, move{Leaves: bySilence}))
	return slices.DeleteFunc(sessions, func(moves []move) bool { return moves == nil })
}

// overflow returns the session in which visitors stop reading, twice, since the second eviction may differ from the first.
func (x *search) overflow() [][]move {
	moves := x.amidVisitors(3, move{Leaves: byOverflow})
	if moves == nil {
		check.NewT(x.t).NotSetUp("only a topic of a broker on this machine is flooded, and none that a profile lists")
	}
	return [][]move{moves, moves}
}

// hasVisitors has visitors come and go during a session, and some of its own connections refused.
func (a application) hasVisitors(moves []move) []move {
	moves = changed(moves, func(m *move) {
		if m.Op == opDrop && a.oneIn(2) {
			m.Leaves, m.Cut = byRefusal, uint8(a.r.IntN(len(invalidFrames)))
		}
	})
	for range 1 + a.r.IntN(2) {
		comes := a.r.IntN(min(len(moves), few+1))
		leave := move{Op: opLeave, Leaves: generate.OneOf(a.r, quickLeaving...), Bare: !a.oneIn(3), Cut: uint8(a.r.IntN(len(invalidFrames)))}
		moves = slices.Insert(moves, comes+a.r.IntN(len(moves)-comes), leave)
		moves = slices.Insert(moves, comes, move{Op: opVisit, Dest: topicDest, More: min(generate.OneOf(a.r, 1, 2, 3, 12), a.parallel) - 1})
	}
	return moves
}

// withoutVisitors has one of the session's own connections do what its visitors did. A failure that needs no more is then named as it
// is in other sessions.
func withoutVisitors(moves []move) []move {
	spare := 0
	for _, m := range moves {
		spare = max(spare, m.Conn+1)
	}
	return changed(moves, func(m *move) {
		switch {
		case m.Op == opVisit:
			*m = move{Op: opSubscribe, Conn: spare, Dest: topicDest, Mode: "auto"}
		case m.Op != opLeave:
		case m.Leaves == byDisconnecting:
			*m = move{Op: opDisconnect, Conn: spare}
		case m.Leaves == byUnsubscribing:
			*m = move{Op: opUnsubscribe, Conn: spare}
		default:
			*m = move{Op: opDrop, Conn: spare, Leaves: m.Leaves, Cut: m.Cut}
		}
	})
}
