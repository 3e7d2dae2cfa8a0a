// Package guide leads the player of scenarios through a session that the model judges. It makes ordinary steps of each step of the
// session, hands what the player has sent and seen to the oracle, and has the player wait for what the oracle says is owed. It has no
// connection of its own.
//
// The model judges up to six connections. What visitors receive is not judged. A session that flow control holds up ends there, without a
// finding. During a pause a broker may end the connection, expire or redeliver an unacknowledged message, and delete a destination that
// has no subscriber. It is a finding only if the broker keeps the connection open and then loses a new message.
package guide

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/coverage"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// A Step is one line of a session.
type Step = session.Step

// Options say how a session is played.
type Options struct {
	session.Abilities
	Redelivers bool // see [Redelivers]
	TiesQueues bool // see [oracle.Config]
	// Reuses says that it may have the destinations that earlier sessions have left empty.
	Reuses bool
	// Lenient says that nothing is judged, and that no receipt of a frame in a transaction is waited for.
	Lenient bool
	// Needless, if not nil, reports that nobody waits for the outcome any more.
	Needless func() bool
	// Observer, if not nil, is shown each step.
	Observer *coverage.Observer
}

// A Guide has one session played, over connections and destinations of its own.
type Guide struct {
	Options
	Record

	s        *check.T
	settings []scenario.Setting // whose conditions it keeps
	peers    []peer
	places   places
	player   *scripted.Guided
	compose  composer
	visitors visitors
	flooder  string // the connection that has flooded the topic, if one has

	tardy     bool // the target keeps the RECEIPT of a transactional frame back until COMMIT
	withholds bool // a delivery that a step has awaited did not come

	resumed   time.Time       // when its pause ends; zero before a pause
	mayExpire map[string]bool // the keys of the messages that were not settled during a pause
}

// A Record is what a play has come to.
type Record struct {
	Judge  *oracle.Judge
	Played []Step
	// Cause says why the session was cut short, and Why has the details. Both are empty while it goes on, and at a departure.
	Cause Cause
	Why   string
	// Ended says that the end was reached.
	Ended bool
	// OfFraming says that the target has refused the session, for which only an unusual framing could be to blame.
	OfFraming bool
	// AfterFlood takes the place of the transcript from the first SEND on, since a transcript has no room for the end of a flood.
	AfterFlood []conformance.Record
}

// A Cause says what became of the step that ended a session, in words that are the same for every broker.
type Cause string

// The causes.
const (
	Refused      Cause = "is refused"
	NoReceipt    Cause = "gets no RECEIPT"
	LateReceipt  Cause = "gets its RECEIPT late"
	NotRead      Cause = "is not read" // so that the target may have half a frame
	NotConnected Cause = "gets no session"
	ForeignFrame Cause = "gets a frame that no server sends"
	NotPlayed    Cause = "is not played"
	Abandoned    Cause = "is not needed"
)

// Begin opens the connections that a session uses. The caller has to call [Guide.Close].
func Begin(s *check.T, steps []Step, o Options) *Guide {
	s.Recycle()
	settings, sent := session.Settings(steps)
	s.UseSettings(sent)
	o.NoLoopback = o.NoLoopback || session.AnyNeeds(settings, scenario.OthersSend)
	o.Peers = max(o.LeastPeers(), session.Peers(steps))
	g := &Guide{Options: o, s: s, settings: settings, peers: make([]peer, o.Peers), tardy: o.Lenient, mayExpire: map[string]bool{}}
	// A destination keeps the declaration that a setting has given it.
	g.places = newPlaces(s, steps, o.Reuses && settings == nil)
	g.visitors.promiseBeats = slices.ContainsFunc(steps, session.LeavesBy(scenario.BySilence))
	g.Judge = oracle.New(oracle.Config{
		Version: o.Version, Conns: o.Peers, Topics: g.places.topics, Redelivers: o.Redelivers, TiesQueues: o.TiesQueues, Lenient: o.Lenient,
	})
	g.compose = composer{s: s, judge: g.Judge, version: o.Version, ids: newIDs()}
	g.player = scripted.Guide(s, o.Version, g.places.byName, listener{g})
	g.connectAll()
	return g
}

// Play takes all steps, and then looks at what is left.
func (g *Guide) Play(steps []Step) {
	for _, st := range steps {
		g.Take(st)
	}
	if g.prepare() {
		ending{g}.examine()
	}
}

// Going reports whether there is a point in going on.
func (g *Guide) Going() bool {
	return g.Cause == "" && g.Judge.Found == nil && !g.Judge.Lost && g.s.Context().Err() == nil && g.s.SettingsMatter() == ""
}

func (g *Guide) stop(cause Cause, format string, args ...any) {
	if g.Cause == "" {
		g.Cause, g.Why = cause, fmt.Sprintf(format, args...)
	}
}

func (g *Guide) needless() bool { return g.Needless != nil && g.Needless() }

// prepare reports whether a further step is to be taken.
func (g *Guide) prepare() bool {
	if g.needless() {
		g.stop(Abandoned, "the campaign ended first")
	}
	g.replaceRefused()
	return g.Going()
}

// Take plays one step. Once the session is over, steps do nothing.
func (g *Guide) Take(st Step) {
	if !g.prepare() || st.Do == scenario.With || st.Do == scenario.Without {
		return
	}
	leaves := st.Sends("UNSUBSCRIBE", "DISCONNECT") || st.Do == scenario.Leave
	// What is under way when one id gets two meanings could be of either.
	if leaves && session.AnyNeeds(g.settings, scenario.Emptied) || st.Doubtful && st.Sends("SUBSCRIBE") {
		if g.waitFor(g.s.Timing().Quiet, func() bool { return g.Judge.Unmet() == nil }); !g.Going() {
			return
		}
	}
	unconfirmed := st.Sends("UNSUBSCRIBE") && st.Unordered
	mute := g.Mute[st.Frame.Command] && !session.IsVisit(st) && !unconfirmed
	if mute && !st.Frame.Value("receipt").Has(scenario.NameAlways) {
		if st.Sends("UNSUBSCRIBE") {
			return
		}
		st.Unordered = true
	}
	g.Played = append(g.Played, st)
	if g.Observer != nil && g.peers[session.Conn(st)].state == connected {
		defer g.Observer.Step(st, g.Judge.View(session.Conn(st)))()
	}
	if g.perform(st); mute {
		g.linger() // nothing else lets the frame take effect before the next
	}
}

func (g *Guide) perform(st Step) {
	switch c := session.Conn(st); {
	case session.IsPause(st):
		g.pause(st.Time.Fixed)
	case st.Do == scenario.Wait:
		g.linger()
	case session.Connects(st):
		g.connectBy(c, g.compose.frame(st))
	case !g.open(c):
	case st.Do == scenario.Await:
		g.awaitDeliveries(c, st.Count)
	case st.Do == scenario.Churn:
		g.churn(st)
	case session.IsVisit(st):
		g.visit(st.Again + 1)
	case st.Of == scenario.Visitors:
		g.dismiss(st)
	case st.Do == scenario.Leave:
		g.drop(st)
	default:
		g.send(st)
	}
	g.drain()
}

// Report records the departure of the session, if it has one. The monitor adds its findings when the trial ends.
func (g *Guide) Report() {
	f := g.Judge.Found
	g.s.Provoked = g.Judge.Doubted()
	if f == nil || g.s.SettingsMatter() != "" {
		return
	}
	if f.Timed && !g.s.Hasty {
		g.player.ExpectLate()
	}
	g.s.Step()
	if f.Loose {
		g.s.Tolerated(f.Break)
	} else {
		g.s.Broken(f.Break)
	}
}

// SettingsMatter says which condition of its settings the session has broken; empty if none.
func (g *Guide) SettingsMatter() string { return g.s.SettingsMatter() }

// LargestWrite returns the bytes of that.
func (g *Guide) LargestWrite() int { return g.s.Record().LargestWrite() }
