package scripted

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A replay plays a recording as the application would act: it keeps its heart-beats, settles a message on the connection that has got
// it, and settles what it holds if the broker waits for that. The steps that a recorder does not write are left to the player.
type replay struct {
	*player
	patience time.Duration // 0: as the run's deadlines say
	// difference is the first one, at which the play ends.
	difference *Difference

	sessions  map[*conn]*session
	done      map[int]bool     // steps that were taken ahead of their turn
	claimed   map[int]*capture // by the step that expects it
	patterns  map[int]*pattern
	sent      []*sentMessage
	lastWrite time.Time // of a frame that can make the broker deliver
	sink      string    // of the round trips
	left      leftovers
	headers   map[string]bool // the names of those that the broker has sent
}

// A session is what a replay knows of one connection.
type session struct {
	subscriptions map[string]*subscribed
	transactions  map[string][]*conn // those of competing consumers that have joined each
	last          *scenario.Step     // that has written on it
	beat          time.Duration
	skipsReceipts bool
	refused       bool // as the recording expects
}

type subscribed struct {
	step  *scenario.Step
	ended bool
	// inOrder is the latest message that had to come in order.
	inOrder *wire.Frame
	got     int
	covered int // the number of the latest frame that an ACK or a NACK has named
}

func (s *subscribed) mode() string {
	if s == nil {
		return ""
	}
	return strings.TrimPrefix(s.step.Frame.Get("ack"), "auto")
}

type sentMessage struct {
	step *scenario.Step
	body string
	at   time.Time
}

// A Replayed is what came of one play of a recording.
type Replayed struct {
	Difference *Difference // nil: it has held, unless there is a doubt
	Doubt      string
	Transcript []conformance.Record
	// Headers has the names of all in CONNECTED and in the expected messages.
	Headers map[string]bool
}

// Held reports whether every step has.
func (r Replayed) Held() bool { return r.Difference == nil && r.Doubt == "" }

// Replay plays a recording once, as a trial of t, and gives no verdict. What is expected may take as long as patience says.
func Replay(t *conformance.T, sc *scenario.Scenario, patience time.Duration) (r Replayed) {
	finished := false
	res := t.Try(func(ctx context.Context, t *conformance.T) {
		check.RunShared(func(s *check.T) {
			x := &player{T: s, scenario: sc, title: sc.Title, ofUser: true, names: map[string]string{}, captures: map[string]*capture{}}
			x.replay, finished = &replay{patience: patience}, false
			defer func() { r.Difference, r.Headers = x.replay.difference, x.replay.headers }()
			x.play()
			finished = !s.StoodStill()
		})(ctx, t)
	})
	r.Transcript = res.Transcript
	if res.OutOfTime || t.Context().Err() != nil {
		r.Difference, finished = nil, false
	}
	if !finished && r.Difference == nil {
		r.Doubt = cmp.Or(res.Reason, "a connection has stood still")
	}
	return r
}

// usesRealNames needs no flag on the reference broker, which has no other clients.
func usesRealNames(s *check.T, sc *scenario.Scenario) bool {
	return s.Section().RealNames || s.Target().Reference() && len(sc.SharedNames()) > 0
}

// NeedsRealNames says why a recording, or the part of it at some lines, cannot be played with the run's settings; empty if all of it can.
func NeedsRealNames(s *check.T, sc *scenario.Scenario) (why string, lines []int) {
	const remedy = "; if this broker is a test instance, pass --real-names"
	shared := sc.SharedNames()
	switch {
	case usesRealNames(s, sc):
	case !s.MakesUpNames() && slices.ContainsFunc(sc.Steps, func(st scenario.Step) bool { return st.Frame.Value("destination").Has(scenario.Fresh) }):
		return "the profile lists destinations, so a replay cannot make up its own" + remedy, nil
	case len(shared) > 0:
		names := slices.Compact(slices.Sorted(maps.Values(shared)))
		return strings.Join(names, ", ") + " cannot be renamed, so a replay could take the messages of others or reach their consumers" + remedy,
			slices.Sorted(maps.Keys(shared))
	}
	return "", nil
}

func (x *player) playRecording() {
	if why, _ := NeedsRealNames(x.T, x.scenario); why != "" {
		x.NotSetUp("%s", why)
	}
	r := cmp.Or(x.replay, &replay{})
	*r = replay{
		player: x, patience: r.patience, sessions: map[*conn]*session{}, done: map[int]bool{}, claimed: map[int]*capture{}, patterns: map[int]*pattern{},
		left: leftovers{balance: map[string]int{}}, headers: map[string]bool{},
	}
	x.replay = r
	x.AsWritten()
	if usesRealNames(x.T, x.scenario) {
		x.scenario = x.scenario.WithRealNames()
		realNames(x.Context()).Lock()
		defer realNames(x.Context()).Unlock()
		r.planned().remove(x.T) // what waits there would be taken for an extra message
	}
	defer r.leave()
	for i := 0; i < len(x.scenario.Steps) && !x.ended; i++ {
		if x.at = i; !r.done[i] {
			r.do(x.step())
		}
	}
	r.syncOthers(nil)
	r.left.complete = true
}

func (r *replay) do(st *scenario.Step) {
	p := r.conn(st.Of)
	plain := st.Rule.Level != scenario.Choice && !slices.ContainsFunc(st.Outcomes, func(o scenario.Outcome) bool { return o.Name != "" || o.Then != "" })
	switch {
	case st.Do == scenario.Send && st.Frame.Command != "" && !st.Unordered:
		r.send(st)
	case st.Do == scenario.Wait:
		r.syncOthers(nil)
		r.await(r.duration(st.Time), func() bool { return false })
	case st.Ends():
		r.end(p, st.Do)
	case st.Do != scenario.Expect || !plain:
		r.player.do(st)
	case st.AwaitsMessage():
		r.awaitMessage(st)
	case st.Quantity == scenario.No && len(st.Outcomes) == 1 && st.Outcomes[0].Frame.Command == "MESSAGE":
		r.forbidMessages(p, st)
	case st.Quantity <= scenario.Some && st.Outcomes[0].Frame.Command == "RECEIPT" && st.Capture == "":
		r.awaitReceipt(p, st)
	case st.Quantity == scenario.Next && len(st.Outcomes) == 1 && asksAnswer(st):
		r.awaitAnswer(p, st)
	default:
		r.player.do(st)
	}
}

func (r *replay) session(p *conn) *session {
	if r.sessions[p] == nil {
		r.sessions[p] = &session{subscriptions: map[string]*subscribed{}, transactions: map[string][]*conn{}}
	}
	return r.sessions[p]
}

func (r *replay) longest() time.Duration { return cmp.Or(r.patience, r.Patience()) }

// await takes in what arrives on all connections until over says so, for at most that long. It ends the play at a refusal.
func (r *replay) await(within time.Duration, over func() bool) bool {
	const shortest, longest = 100 * time.Microsecond, 5 * time.Millisecond
	deadline := time.Now().Add(within)
	for pause := shortest; ; pause = min(2*pause, longest) {
		last := !time.Now().Before(deadline)
		for _, p := range r.conns {
			r.attend(p)
		}
		if over() {
			return true
		}
		for _, p := range r.conns {
			r.requireOpen(p)
		}
		if r.Context().Err() != nil {
			r.Stop()
		}
		if last {
			return false
		}
		time.Sleep(pause)
	}
}

func (r *replay) attend(p *conn) {
	if p.closed {
		return
	}
	p.TakeIn()
	p.Inbox = slices.DeleteFunc(p.Inbox, traits.IsOwn)
	if beat := r.session(p).beat; beat > 0 && !p.left && p.Silence() >= beat/2 {
		p.RawString("\n")
	}
}

// awaitOwed is await for something that the broker has to send. It reports false only once the broker has shown that it is not behind.
func (r *replay) awaitOwed(within time.Duration, waiting []*conn, over func() bool) bool {
	const mostWindows = 3
	for range mostWindows {
		if r.await(within, over) {
			return true
		}
		began := time.Now()
		r.syncOthers(nil)
		prompt := time.Since(began) < r.Timing().Quiet+4*r.Timing().RTT && r.catchUp(waiting...)
		if r.await(0, over) {
			return true
		}
		if prompt {
			return false
		}
	}
	r.OutOfTime("the broker or this machine is too busy to tell a missing answer from a late one")
	return false
}

// requireOpen ends the play if the broker has refused a connection that the recording goes on with.
func (r *replay) requireOpen(p *conn) {
	s := r.session(p)
	if p.closed || p.dismissed || s.refused {
		return
	}
	rejection, rejected := p.Rejection()
	if !rejected || p.left && rejection.Error == nil {
		return
	}
	p.TakeRefusal()
	if next := r.nextExpectation(p); next != nil && hasEvent(next, scenario.Refused) {
		s.refused = true
		return
	}
	r.differ(p, cmp.Or(s.last, r.step()), r.refusal(s.last, rejection))
}

// nextExpectation passes over receipts, which a refused frame does not get.
func (r *replay) nextExpectation(p *conn) *scenario.Step {
	for i := r.at; i < len(r.scenario.Steps); i++ {
		if st := &r.scenario.Steps[i]; st.Do == scenario.Expect && st.Of == p.Name && st.Outcomes[0].Frame.Command != "RECEIPT" {
			return st
		}
	}
	return nil
}

func (r *replay) awaitAnswer(p *conn, st *scenario.Step) {
	r.Step()
	s := r.session(p)
	if st.Outcomes[0].Event == scenario.Accepted {
		r.catchUp(p)
		return
	}
	if !r.awaitOwed(r.longest(), []*conn{p}, func() bool { r.requireOpen(p); return s.refused }) {
		r.differ(p, st, Difference{Kind: result.DifferenceAccepted, Headline: "Accepts " + r.describe(s.last) + ", which was refused for the application", Seen: "no ERROR"})
	}
}

func (r *replay) awaitReceipt(p *conn, st *scenario.Step) {
	r.Step()
	come := func() bool {
		i := slices.IndexFunc(p.Inbox, func(f *wire.Frame) bool { return r.fits(st.Outcomes[0].Frame, f) })
		if i >= 0 {
			p.Inbox = slices.Delete(p.Inbox, i, i+1)
		}
		ending, _ := p.Socket.Ending()
		return i >= 0 || r.session(p).refused || ending != conformance.Open && p.left && hasEvent(st, scenario.Closes)
	}
	if r.awaitOwed(r.longest(), []*conn{p}, come) {
		return
	}
	var asked *scenario.Step
	for i, earlier := range r.scenario.Steps[:r.at] {
		if earlier.Of == st.Of && earlier.Do == scenario.Send && earlier.Frame.Get("receipt") == st.Outcomes[0].Frame.Get("receipt-id") {
			asked = &r.scenario.Steps[i]
		}
	}
	d := Difference{Kind: result.DifferenceUnanswered, Headline: "Sends no RECEIPT for " + r.describe(asked), Seen: r.nothing(), Keys: r.keysOf(asked)}
	if asked != nil && r.isInOpenTransaction(asked) {
		r.write(p, asked, wire.NewFrame("COMMIT", "transaction", r.text(asked.Frame.Value("transaction"))))
		if r.await(r.longest(), come) {
			d.Headline = "Holds back the RECEIPT for " + r.describe(asked) + " until its transaction is committed"
			d.Seen += ", and the RECEIPT after a COMMIT"
		}
	}
	r.differ(p, st, d)
}

// isInOpenTransaction reports whether an earlier step has sent a frame in a transaction that no step has ended since.
func (r *replay) isInOpenTransaction(sent *scenario.Step) bool {
	id := sent.Frame.Get("transaction")
	return id != "" && sent.Sends("SEND", "ACK", "NACK") && !slices.ContainsFunc(r.scenario.Steps[:r.at], func(st scenario.Step) bool {
		return st.Line > sent.Line && st.Of == sent.Of && st.Sends("COMMIT", "ABORT") && st.Frame.Get("transaction") == id
	})
}

// took notes a frame that a step has expected.
func (r *replay) took(p *conn, f *wire.Frame) {
	p.take(f)
	for _, h := range f.Headers {
		r.headers[h.Name] = true
	}
}
