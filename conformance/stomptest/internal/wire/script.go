package wire

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/shrink"
	"github.com/assay/assay/conformance/stomptest/internal/codec"
)

// A script is what the clients of a case did, in a form that can be edited and played again.
type script []step

// script returns the steps that led to an anomaly; nil if no experiment can repeat it. The connection that shows it is number 0.
func (l *ledger) script(a *anomaly) (sc script) {
	if a.class == unrepeatable || a.step == nil {
		return nil
	}
	for _, s := range l.steps {
		st := s.step
		st.target, st.conn = s == a.step, st.conn+1
		if st.target {
			st.focus = a.header
		}
		if s.peer == a.peer {
			st.conn = 0
		}
		// Connections that were cut or sent junk are left out, unless they are concerned.
		if s.peer == a.peer || s.peer == a.step.peer || s.peer.connected && !s.peer.invalid {
			sc = append(sc, st)
		}
	}
	return sc.clone()
}

func (sc script) clone() script {
	sc = slices.Clone(sc)
	for i := range sc {
		sc[i].Headers = slices.Clone(sc[i].Headers)
	}
	return sc
}

func (sc script) target() *step {
	if i := slices.IndexFunc(sc, func(st step) bool { return st.target }); i >= 0 {
		return &sc[i]
	}
	return nil
}

// shrunk drops as many of the optional steps as shows allows.
func (sc script) shrunk(optional func(step) bool, shows func(script) bool) script {
	shrink.List(sc.without(func(st step) bool { return !optional(st) }), func(dropped []step) bool {
		less := sc.without(func(st step) bool { return slices.ContainsFunc(dropped, func(o step) bool { return o.id == st.id }) }).tidy()
		if !shows(less) {
			return false
		}
		sc = less
		return true
	})
	return sc
}

func (sc script) without(drop func(step) bool) script { return slices.DeleteFunc(sc.clone(), drop) }

// size returns how many bytes the script writes.
func (sc script) size() (n int) {
	for _, st := range sc {
		if !st.leaves {
			n += len(bytes.Join(st.pieces(), nil))
		}
	}
	return n
}

// key tells scripts apart.
func (sc script) key() string {
	var b strings.Builder
	for _, st := range sc {
		fmt.Fprint(&b, st.conn, st.packed, st.leaves, st.version)
		if !st.leaves {
			for _, piece := range st.pieces() {
				b.Write(append(piece, '|'))
			}
		}
	}
	return b.String()
}

// tidy drops connections that do nothing, and does not pack a frame with one that was not its neighbour.
func (sc script) tidy() script {
	busy := map[int]bool{0: true}
	for _, st := range sc {
		busy[st.conn] = busy[st.conn] || st.target || st.Command != "CONNECT" && !st.leaves
	}
	sc = slices.DeleteFunc(sc, func(st step) bool { return !busy[st.conn] })
	for i := range sc {
		sc[i].packed = sc[i].packed && i > 0 && sc[i-1].conn == sc[i].conn && sc[i-1].Command != "" && !sc[i].leaves
	}
	return sc
}

// gap keeps two writes in two packets.
const gap = 5 * time.Millisecond

// A player plays a script on fresh connections and destinations.
type player struct {
	*T
	script
	wait  time.Duration // for something that is owed
	conns map[int]*Conn
	names map[string]string
	// noSession says that a CONNECT before the last step got no answer in time.
	noSession bool
	target    [2]int // its connection, and its place among the steps of that
}

func newPlayer(t *conformance.T, sc script, wait time.Duration) *player {
	x := &player{T: NewT(t), script: sc, wait: wait, conns: map[int]*Conn{}, names: map[string]string{}}
	x.recorder = newRecorder(x.T)
	t.Cleanup(func() { x.Known.leave(x.recorder.undrawn) })
	return x
}

// pause lets time pass, unless the experiment is called off.
func (x *player) pause(d time.Duration) {
	select {
	case <-time.After(d):
	case <-x.Context().Done():
	}
}

// maxPlays is how often a script is played because the target or a connection seemed to stand still.
const maxPlays = 3

// play returns what came of the script's target, and the exchange. lost is the time that has gone to plays which did not count.
func (sc script) play(t *conformance.T, c class, wait time.Duration) (found *anomaly, exchange []conformance.Record, lost time.Duration) {
	began := time.Now()
	for n := 1; ; n++ {
		void := false
		res := t.Try(func(_ context.Context, t *conformance.T) {
			x := newPlayer(t, sc, wait)
			found, exchange = nil, nil
			if x.write() {
				found = x.outcome(c)
			}
			// A fault may itself leave a connection without answers, but not before its session is open.
			void = x.noSession || x.unanswered && found == nil
			if found != nil {
				exchange = x.recorder.journal.excerpt(func(e *entry) bool { return e.conn.traffic.scripted }, found.peer.conn)
			}
		})
		switch ended := res.Verdict == conformance.Pass; {
		case ended && (!void || n == maxPlays):
			return found, exchange, lost
		case n == maxPlays || t.Context().Err() != nil:
			return nil, nil, lost
		}
		awaitGreeting(t)
		lost = time.Since(began)
	}
}

// write plays the steps, and reports whether it got as far as the target or to a refusal.
func (x *player) write() bool {
	var last *Conn
	var held []byte
	written, reached := map[int]int{}, false
	for i, st := range x.script {
		p := x.conn(st)
		if last != nil && (last != p || st.leaves) {
			x.settle(last)
		}
		if st.target {
			x.target, reached = [2]int{st.conn, written[st.conn]}, true
		}
		written[st.conn]++
		last = p
		switch {
		case st.leaves && st.reset:
			p.Reset()
		case st.leaves:
			p.Close()
		case !x.localise(p, &st):
			return false
		default:
			pieces := st.pieces()
			for _, piece := range pieces[:len(pieces)-1] {
				p.Apart(append(held, piece...))
				held = nil
				x.pause(max(gap, x.wait/time.Duration(5*len(pieces)))) // a server may join what it has read before it parses
			}
			held = append(held, pieces[len(pieces)-1]...)
			if i+1 < len(x.script) && x.script[i+1].packed {
				continue
			}
			p.Raw(held)
			held = nil
			x.await(p, st, i == len(x.script)-1)
		}
	}
	return reached || x.script.target() == nil
}

func (x *player) conn(st step) *Conn {
	if x.conns[st.conn] == nil {
		p := x.Open(string(rune('a' + len(x.conns)%26)))
		p.Version, p.traffic.scripted, x.conns[st.conn] = st.version, true, p
	}
	return x.conns[st.conn]
}

// localise gives a step the destinations, transactions and message ids of this run of the script.
func (x *player) localise(p *Conn, st *step) bool {
	st.Headers = slices.Clone(st.Headers)
	var ack *Frame
	if i := slices.IndexFunc(x.script, func(o step) bool { return o.id == st.settles }); i >= 0 {
		m := p.Await(HasBody(string(x.script[i].Body)), x.wait).Frame
		if m == nil {
			return false
		}
		ack = p.AckFrame(st.Command, m)
	} else if st.settles != 0 {
		return false
	}
	for i, h := range st.Headers {
		if _, named := x.names[h.Value]; !named {
			switch {
			case h.Name == "destination" && x.isQueue(h.Value):
				x.names[h.Value] = x.Queue()
			case h.Name == "destination":
				x.names[h.Value] = x.Topic()
			case h.Name == "transaction":
				x.names[h.Value] = x.Unique("tx")
			}
		}
		if h.Name == "destination" || h.Name == "transaction" {
			st.Headers[i].Value = x.names[h.Value]
		} else if ack != nil && ack.Get(h.Name) != "" {
			st.Headers[i].Value = ack.Get(h.Name)
		}
	}
	return true
}

// await waits for the answer that a frame asks for, as a client would. That of the last frame is left to outcome.
func (x *player) await(p *Conn, st step, last bool) {
	_, asks := st.Lookup("receipt")
	switch {
	case last:
	case st.Command == "CONNECT":
		// A target that comes out of a pause may end the connection for its own timeout, which is no refusal of the script.
		deadline := time.Now().Add(x.Timing().Reply)
		if p.Await(Is("CONNECTED"), x.Timing().Reply).Timed || time.Now().After(deadline) {
			x.noSession = true
		}
	case asks && x.Receipts(st.Command):
		p.Await(Is("RECEIPT"), x.wait)
	default:
		x.pause(gap)
	}
}

// settle waits until the target has dealt with what p sent, so that steps on different connections keep their order.
func (x *player) settle(p *Conn) {
	e, _ := p.Socket.Ending()
	if w := p.traffic.refusals; e != conformance.Open || !p.erred.IsZero() || w.client.leaving || p.traffic.settled == p.traffic.volume || w.last.Frame == nil && !w.done {
		return
	}
	x.pause(gap)
	x.recorder.journal.aside = true
	x.unanswered = p.Behind("").Timed && x.Receipts("SEND") || x.unanswered
	x.recorder.journal.aside, p.traffic.settled = false, p.traffic.volume
}

// outcome watches until the anomaly of that class has shown, or cannot any more.
func (x *player) outcome(c class) *anomaly {
	var found *anomaly
	windows := 0
	for seen, since := -1, time.Now(); x.Context().Err() == nil; x.pause(gap / 2) {
		if now := x.recorder.takeIn(); now != seen {
			seen, since, found = now, time.Now(), x.examine(c)
		}
		patience := x.wait
		switch {
		case found != nil && !found.absent():
			return found
		case found == nil && c == duplicated:
			patience = x.wait / 3
		case found == nil && c != refusal:
			return nil
		}
		if time.Since(since) <= patience {
			continue
		}
		// That nothing has shown would name a condition of the fault, so it must not be the effect of a pause.
		windows++
		if found != nil || windows > maxWindows || x.CatchUp(x.recorder.conns...) {
			x.recorder.takeIn()
			return x.examine(c)
		}
		since = time.Now()
	}
	return found
}

func (x *player) examine(c class) *anomaly {
	l := x.ledger()
	p, sender := l.peers[x.conns[0]], l.peers[x.conns[x.target[0]]]
	if c == refusal {
		return l.refusal(p)
	}
	if x.script.target() == nil || sender == nil || x.target[1] >= len(sender.sent) || !sender.sent[x.target[1]].valid {
		return nil
	}
	s, focus := sender.sent[x.target[1]], x.script.target().focus
	_, asks := s.Lookup("receipt")
	switch {
	case c == unanswered || c == wrongReceipt || focus == "receipt" || s.Command != "SEND" || len(p.listeners) == 0:
		if !asks && s.Command != "CONNECT" {
			return nil
		}
		return l.answer(s)
	case c == malformed:
		if a := s.arrivalAt(func(a *arrival) bool { return a.peer == p }); a != nil {
			return l.malformed(a, func(codec.Fault) bool { return true })
		}
	}
	return l.delivery(s, p, focus)
}
