package property

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// Counters wrap and tables fill at powers of two and ten. A growth session takes one connection, subscription and destination past those,
// with small messages that are consumed at once. That is too long for the model, so the monitor and a count judge it.

// A cycle is what a growth session repeats. Each sends one message.
type cycle struct {
	name     string
	command  string // that it adds to the age
	goal     int
	topic    bool
	possible func(session.Abilities) bool
}

func anywhere(session.Abilities) bool     { return true }
func withTopics(a session.Abilities) bool { return a.Topics }
func withAcks(a session.Abilities) bool   { return len(a.AckModes()) > 0 }
func withTxs(a session.Abilities) bool    { return a.Txs }

var cycles = []cycle{
	{"messages", "SEND", 1<<16 + 100, false, anywhere},
	{"messages of a topic", "SEND", 1<<15 + 100, true, withTopics},
	{"acknowledged messages", "ACK", 1<<14 + 100, false, withAcks},
	{"transactions", "BEGIN", 1<<14 + 100, false, withTxs},
	{"subscriptions", "SUBSCRIBE", 1<<12 + 100, true, withTopics},
	{"connections", "CONNECT", 1<<10 + 100, true, withTopics},
}

const (
	// What shows within youngCycles needs no age, and other generators name it better.
	youngCycles = 48
	// batchCycles are under way at a time.
	batchCycles = 16
	// mostCycles bounds what a replay file can ask for.
	mostCycles = 1 << 20
	growthTime = 90 * time.Second
)

// A growth is one session.
type growth struct {
	cycle
	s                       *check.T
	sender, reader, visitor *check.Conn
	place                   string
	done                    int // cycles
	res                     conformance.CaseResult
}

// grow plays so many cycles, or until the time is over or something is wrong.
func (c cycle) grow(x *search, count int, until time.Time) *growth {
	g := &growth{cycle: c}
	res := x.t.Try(check.Run(func(s *check.T) {
		casecontext.PaceOf(s.Context()).Unrepeatable() // it is too long to begin anew after a stall, and what it finds is played again
		s.Generated, g.s = true, s
		g.open(x.Abilities)
		for known := 0; g.done < count && time.Now().Before(until) && s.Context().Err() == nil; {
			g.playBatch()
			if g.done <= youngCycles {
				known = s.Sightings()
			} else if s.Sightings() > known {
				return
			}
		}
		if c.command == "ACK" {
			// The monitor sees whether anything comes back.
			g.reader.Disconnect()
			g.reader = s.Connect("next reader")
			g.reader.Subscribe("s0", g.place, "auto")
			g.reader.Watch(wire.Is("MESSAGE"), s.Timing().Quiet)
		}
	}))
	g.res, g.s = res, nil
	return g
}

func (g *growth) open(a session.Abilities) {
	mode, newPlace := "auto", g.s.Place
	if g.command == "ACK" {
		mode = a.AckModes()[0]
	}
	if g.topic {
		newPlace = g.s.Topic
	}
	g.place, g.sender, g.reader = newPlace(), g.s.Connect("sender"), g.s.Connect("reader")
	g.reader.Subscribe("s0", g.place, mode)
}

func (g *growth) playBatch() {
	g.s.Rewind()
	visits, size := g.command == "SUBSCRIBE" || g.command == "CONNECT", batchCycles
	if visits || g.s.Known.LostInBurst {
		size = 1
	}
	id := fmt.Sprint("s", g.done+1)
	if visits {
		if g.visitor == nil {
			g.visitor = g.s.Connect("visitor")
		}
		g.visitor.Subscribe(id, g.place, "auto")
	}
	g.send(size)
	if visits {
		g.receive(g.visitor, size)
	}
	g.receive(g.reader, size)
	switch g.command {
	case "SUBSCRIBE":
		g.visitor.Confirmed(wire.NewFrame("UNSUBSCRIBE", "id", id))
	case "CONNECT":
		g.visitor.Disconnect()
		g.visitor = nil
	}
	if g.s.Receipts("SEND") && g.command != "BEGIN" {
		g.await(g.sender, wire.Is("RECEIPT"), conformance.Break{
			Law: "STOMP-RECEIPT-001", Reason: oracle.OwedRule("STOMP-RECEIPT-001"), Expected: "RECEIPT", Symptom: monitor.NoReceipt("SEND"),
		})
	}
	g.done += size
}

func (g *growth) send(count int) {
	for n := g.done + 1; n <= g.done+count; n++ {
		number := strconv.Itoa(n)
		f := wire.NewFrame("SEND", "destination", g.place, session.TagHeader, "n"+number).Carrying("m" + number + ".")
		switch {
		case g.command == "BEGIN":
			tx := g.s.Unique("tx")
			g.sender.Send(wire.NewFrame("BEGIN", "transaction", tx))
			g.sender.Send(f.With("transaction", tx))
			f = wire.NewFrame("COMMIT", "transaction", tx)
		case n == g.done+count && g.s.Receipts("SEND"):
			f.With("receipt", "r"+number)
		}
		g.sender.Send(f)
	}
}

// receive takes so many messages. The monitor judges whether they are the right ones.
func (g *growth) receive(p *check.Conn, count int) {
	lost := conformance.Break{
		Law: "STOMP-SEND-004", Reason: "each SEND makes a MESSAGE for each subscriber", Symptom: monitor.Lost,
		Expected: fmt.Sprintf("all messages up to number %d on %s", g.done+count, p.Name),
	}
	for range count {
		if m := g.await(p, wire.Is("MESSAGE"), lost); g.command == "ACK" {
			p.Send(p.AckFrame("ACK", m))
		}
	}
}

func (g *growth) await(p *check.Conn, match wire.Match, missing conformance.Break) *wire.Frame {
	// Nothing else waits for this session, and the load of the others must not end it.
	reply := p.Await(match, max(g.s.Timing().Reply, 2*g.s.WithoutUtmost(g.s.Timing().Reply)))
	if reply.Frame != nil {
		return reply.Frame
	}
	if refusal, refused := g.sender.Rejection(); refused {
		reply = refusal
	}
	if !reply.Timed {
		g.s.Unsupported("the broker ends the session, as it may at a limit: %s", reply)
	}
	missing.Seen, missing.Timed = reply.String(), true
	g.s.Step()
	g.s.Stopped(missing)
	return nil
}

// finding returns the deviation with that headline, if the session has one.
func (g *growth) finding(headline string) (conformance.Finding, bool) {
	for _, f := range triage.Deviations(g.res) {
		if f.Base() == headline {
			return f, true
		}
	}
	return conformance.Finding{}, false
}

// A grownFailure is the steps of a replay. That of a crash has no headline.
type grownFailure struct {
	Of       string `json:"of"`
	Count    int    `json:"count"`
	Headline string `json:"headline,omitempty"`
	Racy     bool   `json:"racy,omitempty"` // it shows at another count each time
}

func growthCase() conformance.Case {
	p := preset{id: "stomp/server/fuzz/growth", title: "a session still works after many thousands of messages", peers: 2, slow: true, anyVersion: true}
	c := p.asCase()
	c.Laws, c.Waits = []string{"STOMP-SEND-004", "STOMP-RECEIPT-001"}, growthTime
	c.Run = func(_ context.Context, t *conformance.T) {
		if s := check.NewT(t); !s.OnThisMachine() || !s.MakesUpNames() {
			s.NotSetUp("only a broker on this machine is grown, and none whose profile lists its destinations")
		} else if !s.Receipts("SEND") {
			t.Untested("STOMP-RECEIPT-001")
		}
		if x := newPlainSearch(t, p); t.Replaying() != nil {
			x.replayGrowth(t.Replaying())
		} else {
			x.growAll()
		}
	}
	return c
}

func (x *search) growAll() {
	chosen := slices.DeleteFunc(slices.Clone(cycles), func(c cycle) bool { return !c.possible(x.Abilities) })
	// With few at a time, the time may not be enough for all.
	x.t.Rand().Shuffle(len(chosen), func(i, j int) { chosen[i], chosen[j] = chosen[j], chosen[i] })
	until, most := time.Now().Add(growthTime), x.t.Sessions(2*youngCycles)
	if !x.shared.Until.IsZero() {
		until, most = slices.MinFunc([]time.Time{until, x.shared.End}, time.Time.Compare), mostCycles
	}
	sessions := make([]*growth, len(chosen))
	triage.SideBySide(len(chosen), max(1, x.t.Parallel()/4), func(i int) { sessions[i] = chosen[i].grow(x, min(most, chosen[i].goal), until) })
	var played []grownFailure
	for _, g := range sessions {
		played = append(played, grownFailure{Of: g.name, Count: g.done + batchCycles})
		x.shared.Coverage.Played("growth by " + g.name)
		x.t.Note(g.name, "%d of %d", min(g.done, g.goal), g.goal)
		if g.res.Verdict != conformance.Pass {
			x.t.Note(g.name+" ended", "%s", g.res.Reason)
		}
	}
	x.t.Played(played)
	slices.SortStableFunc(sessions, func(a, b *growth) int { return a.done - b.done })
	if slices.ContainsFunc(sessions, x.pursueGrowth) {
		return
	}
	if !slices.ContainsFunc(sessions, func(g *growth) bool { return g.done > youngCycles && g.res.Verdict == conformance.Pass }) {
		x.t.Untested("STOMP-SEND-004", "STOMP-RECEIPT-001")
	}
	x.t.Step()
}

// pursueGrowth reports a finding that a short session does not have, and another long one has. If the whole broker has become too old,
// the short one fails too, and the end of the run reports that.
func (x *search) pursueGrowth(g *growth) (reported bool) {
	found := slices.DeleteFunc(triage.Deviations(g.res), func(f conformance.Finding) bool { return f.Law == judge.RefusalLaw || x.shared.TooLateFor(f) })
	if len(found) == 0 || g.done < youngCycles {
		return false
	}
	until := time.Now().Add(growthTime / 2)
	young := g.grow(x, youngCycles, until)
	for _, f := range found {
		if _, anyway := young.finding(f.Base()); anyway || young.done < youngCycles {
			continue
		}
		again := g.grow(x, g.done+2*batchCycles, until)
		if _, shows := again.finding(f.Base()); shows {
			want := grownFailure{Of: g.name, Count: g.done, Headline: f.Base()}
			return x.reportGrown(want, again)
		}
	}
	return false
}

func (x *search) reportGrown(want grownFailure, g *growth) (shows bool) {
	f, shows := g.finding(want.Headline)
	if !shows {
		return false
	}
	// Two sessions may meet a race at about the same count, so the one that confirms them is compared too.
	want.Racy = want.Racy || g.done < want.Count-batchCycles
	plain := f.Symptom
	if want.Racy {
		f = counterexample{Racy: true}.name(f)
	} else {
		f = aged(f, triage.Need{Lead: "after", When: fmt.Sprintf("about %d %s in one session", want.Count, want.Of)})
	}
	if want.Racy || want.Count < generator.MostMessages {
		f.Symptom = f.After(plain) // other generators get that far too
	}
	x.t.Steps([]grownFailure{want})
	x.t.Adopt(g.res, f)
	return true
}

func (x *search) replayGrowth(raw json.RawMessage) {
	var steps []grownFailure
	if err := json.Unmarshal(raw, &steps); err != nil || len(steps) == 0 {
		x.t.Inconclusive("the steps of the replay cannot be read: %v", err)
	}
	until := time.Now().Add(growthTime)
	for _, want := range steps {
		at := slices.IndexFunc(cycles, func(c cycle) bool { return c.name == want.Of && c.possible(x.Abilities) })
		if at < 0 || want.Count < 1 || want.Count > mostCycles {
			x.t.Inconclusive("the replay asks for %d of %q, which this generator never plays on this target", want.Count, want.Of)
		}
		count := want.Count + 2*batchCycles
		if want.Racy {
			count = max(count, cycles[at].goal)
		}
		g := cycles[at].grow(x, count, until)
		if x.reportGrown(want, g) {
			return
		}
		if x.t.Adopt(g.res); g.done < count {
			x.t.Skipped("all but %d of %d %s", g.done, count, want.Of)
		}
	}
	x.t.Step()
}
