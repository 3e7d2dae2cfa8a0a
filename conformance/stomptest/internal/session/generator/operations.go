package generator

import (
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// An operation says where its steps make sense. c is the connection of the step, and open unless the step opens it.
type operation interface {
	allowed(s *scene, c *connection, st Step) bool
}

// A drawer is an operation that random choices can make. The step need not make sense.
type drawer interface {
	draw(w *swarm, conn int, r *rand.Rand) Step
}

// A changer is an operation on which it depends what makes sense afterwards.
type changer interface {
	apply(s *scene, c *connection, st Step)
}

// A doubter is an operation that has places where STOMP does not say what it does. Each of those is in [AllDoubts].
type doubter interface {
	isDoubtful(s *scene, c *connection, st Step) bool
}

// A doubtDrawer is a doubter whose doubtful steps differ from the others in more than their place.
type doubtDrawer interface {
	drawDoubt(st Step, r *rand.Rand) Step
}

// A form is an operation whose steps a command does not tell: raw bytes, or a frame that another operation also sends.
type form interface {
	is(st Step) bool
	// when words the operation as a condition of a failure.
	when() string
	// plain turns a step into the control of such a failure: the same frame in its usual form, or else no step.
	plain(st *Step)
}

type kind struct {
	name   string
	weight int // the usual one, if it is drawn
	operation
	headers []string // that it may have, besides those of the user in a SEND
}

// The names of the operations that are no frame of the model's connections.
const (
	opDrop    = "drop"
	opWatch   = "watch"
	opAwait   = "await"
	opChurn   = "churn"
	opVisit   = "visit"
	opDismiss = "dismiss"
	opSetting = "setting"
)

// kinds has every operation.
var kinds = slices.Concat(kindsOfInputs, otherKinds)

// kindsOfInputs are those that the bytes of a saved input of go test -fuzz choose among. Any change would give those another meaning.
var kindsOfInputs = []kind{
	{"SEND", 30, send{}, []string{"destination", "transaction", "receipt", "content-type", "content-length", session.TagHeader, session.RepeatedHeader}},
	{"SUBSCRIBE", 16, subscribe{}, []string{"id", "destination", "ack", "receipt"}},
	{"ACK", 20, settle{"ACK"}, []string{"transaction", "receipt"}},
	{"NACK", 6, settle{"NACK"}, []string{"transaction", "receipt"}},
	{"BEGIN", 10, begin{}, []string{"transaction", "receipt"}},
	{"COMMIT", 8, finish{"COMMIT"}, []string{"transaction", "receipt"}},
	{"ABORT", 4, finish{"ABORT"}, []string{"transaction", "receipt"}},
	{"UNSUBSCRIBE", 6, unsubscribe{}, []string{"id", "destination", "receipt"}},
	{opDrop, 5, drop{}, nil},
	{"DISCONNECT", 3, disconnect{}, []string{"receipt"}},
	{"CONNECT", 12, connect{}, nil},
	{opWatch, 1, watch{}, nil},
}

// otherKinds is the place for a new one. The generator fuzz/sessions draws those that have a weight, which have to be a [drawer].
var otherKinds = []kind{
	{"EOL", 2, beat{}, nil}, // the family of the framing with the same bytes, so that both lead to one defect
	{opAwait, 0, await{}, nil},
	{opChurn, 0, churn{}, []string{"destination"}},
	{opVisit, 0, visit{}, []string{"destination"}},
	{opDismiss, 0, dismiss{}, nil},
	{opSetting, 0, setting{}, nil},
}

// A Form is an operation that a failure may need, and that no command names.
type Form struct {
	When, Family string // the family groups the findings that need it, and is the name of its row
	Has          func(Step) bool
	Remove       func(*Step)
}

// Forms returns every such operation.
func Forms() (all []Form) {
	for _, k := range otherKinds {
		if f, isForm := k.operation.(form); isForm {
			all = append(all, Form{f.when(), k.name, f.is, f.plain})
		}
	}
	return all
}

// A Doubt is a kind of frame whose outcome STOMP leaves open.
type Doubt struct {
	When     string   // in a headline
	Family   string   // that groups the findings which need it
	Implies  []string // the families that a headline with it need not name
	commands []string
	settles  string
	// NamesOpen says that the id in the frame, if it has one, is that of an open subscription or transaction.
	NamesOpen bool
}

// Has reports whether a step is such a frame.
func (d Doubt) Has(st Step) bool {
	return st.Doubtful && st.Sends(d.commands...) && st.Frame.Settles == d.settles
}

var settling = []string{"ACK", "NACK"}

// AllDoubts has every kind, in the order in which a headline names them.
var AllDoubts = []Doubt{
	{
		When: "a SUBSCRIBE has the id of an open subscription", Family: "id in use", Implies: []string{"unknown id"},
		commands: []string{"SUBSCRIBE"}, NamesOpen: true,
	},
	{
		When: "an UNSUBSCRIBE names no open subscription", Family: "unknown id", Implies: []string{"UNSUBSCRIBE"},
		commands: []string{"UNSUBSCRIBE"},
	},
	{
		When: "a BEGIN names an open transaction", Family: "second BEGIN", Implies: []string{"transaction"},
		commands: []string{"BEGIN"}, NamesOpen: true,
	},
	{
		When: "a COMMIT or ABORT names no open transaction", Family: "unknown transaction", Implies: []string{"transaction", "ABORT"},
		commands: []string{"COMMIT", "ABORT"},
	},
	{
		When: "a SEND names no open transaction", Family: "SEND outside a transaction", Implies: []string{"transaction"},
		commands: []string{"SEND"},
	},
	{
		When: "an ACK or NACK names a message that is already acknowledged", Family: "second ACK", Implies: []string{"ACK"},
		commands: settling, settles: scenario.SettlesAgain, NamesOpen: true,
	},
	{
		When: "an ACK or NACK follows the UNSUBSCRIBE of its subscription", Family: "late ACK", Implies: []string{"ACK", "UNSUBSCRIBE"},
		commands: settling, settles: scenario.SettlesLate, NamesOpen: true,
	},
	{
		When: "an ACK or NACK names no delivery", Family: "unknown ACK", Implies: []string{"ACK"},
		commands: settling, settles: scenario.SettlesUnknown, NamesOpen: true,
	},
}

var byAction = map[scenario.Action]string{
	scenario.Leave: opDrop, scenario.Wait: opWatch, scenario.Await: opAwait, scenario.Churn: opChurn, scenario.With: opSetting, scenario.Without: opSetting,
}

// kindOf returns nil for a step that no session has.
func kindOf(st Step) *kind {
	for i, k := range otherKinds {
		if f, isForm := k.operation.(form); isForm && st.Of != scenario.Visitors && f.is(st) {
			return &otherKinds[i]
		}
	}
	name := st.Frame.Command
	switch {
	case st.Of == scenario.Visitors && st.Sends("SUBSCRIBE"):
		name = opVisit
	case st.Of == scenario.Visitors && st.Do == scenario.Leave:
		name = opDismiss
	case st.Of == scenario.Visitors:
		return nil
	case st.Do != scenario.Send:
		name = byAction[st.Do]
	}
	for i := range kinds {
		if kinds[i].name == name {
			return &kinds[i]
		}
	}
	return nil
}

// The ids that are drawn on one connection.
var (
	subscriptionIDs = []string{"s0", "s1", "s2"}
	transactionIDs  = []string{"t1", "t2"}
)

type send struct{}

func (send) draw(w *swarm, conn int, r *rand.Rand) Step {
	return session.Send(conn, generate.OneOf(r, w.destinations...))
}

func (send) allowed(s *scene, _ *connection, st Step) bool { return s.reaches(st) && s.maySend(st) }

func (op send) isDoubtful(s *scene, c *connection, st Step) bool {
	return s.Txs && session.ID(st) != "" && !c.hasBegun(st) && op.allowed(s, c, st)
}

func (send) drawDoubt(st Step, r *rand.Rand) Step {
	st.Frame.Set("transaction", scenario.Literal(generate.OneOf(r, transactionIDs...)))
	st.Doubtful = r.IntN(4) == 0 // it is doubtful almost anywhere, and would crowd out the others
	return st
}

func (send) apply(s *scene, _ *connection, st Step) {
	if destination := session.Destination(st); !slices.Contains(s.sent, destination) {
		s.sent = append(s.sent, destination)
	}
}

type subscribe struct{}

func (subscribe) draw(w *swarm, conn int, r *rand.Rand) Step {
	return session.Subscribe(conn, generate.OneOf(r, subscriptionIDs...), generate.OneOf(r, w.destinations...), generate.OneOf(r, w.modes...))
}

func (subscribe) allowed(s *scene, c *connection, st Step) bool {
	// In 1.0 an ACK names a message alone, which two subscriptions might share.
	shared := s.Version == "1.0" && (c.subscribed(session.Destination(st)) || st.Again > 0)
	return session.Label(st) != "" && c.find(st) < 0 && s.HasMode(session.Mode(st)) && s.maySubscribe(st) && !shared
}

func (subscribe) isDoubtful(s *scene, c *connection, st Step) bool {
	return session.Label(st) != "" && c.find(st) >= 0 && !c.hasTwins(st) && s.HasMode(session.Mode(st)) && s.maySubscribe(st) && !s.Mute["UNSUBSCRIBE"]
}

func (subscribe) apply(_ *scene, c *connection, st Step) {
	sub := subscription{session.Label(st), session.Destination(st), session.Mode(st)}
	if st.Doubtful {
		c.twins = append(c.twins, c.subs[c.find(st)], sub)
	} else {
		c.subs = append(c.subs, sub)
	}
}

type unsubscribe struct{}

func (unsubscribe) draw(w *swarm, conn int, r *rand.Rand) Step {
	id := generate.OneOf(r, subscriptionIDs...)
	if w.Version == "1.0" && r.IntN(2) == 0 {
		return UnsubscribeByDestination(conn, id)
	}
	return session.Frame(conn, "UNSUBSCRIBE", "id", id)
}

// UnsubscribeByDestination returns the frame of STOMP 1.0 that has no id. It gets the destination of the subscription at [Tidy].
func UnsubscribeByDestination(conn int, id string) Step {
	st := session.Frame(conn, "UNSUBSCRIBE")
	st.Capture = id
	return st
}

func (unsubscribe) allowed(s *scene, c *connection, st Step) bool {
	if session.ID(st) == "" {
		return c.find(st) >= 0 && s.Version == "1.0" && !st.Unordered
	}
	return c.find(st) >= 0 && !(st.Unordered && c.hasTwins(st))
}

func (unsubscribe) isDoubtful(_ *scene, c *connection, st Step) bool {
	return session.ID(st) != "" && c.find(st) < 0
}

func (unsubscribe) apply(_ *scene, c *connection, st Step) {
	if at := c.find(st); at >= 0 {
		c.subs = slices.Delete(c.subs, at, at+1)
	}
}

// settle is ACK or NACK.
type settle struct{ command string }

func (op settle) draw(_ *swarm, conn int, r *rand.Rand) Step {
	st := session.Frame(conn, op.command)
	st.Frame.Pick = r.IntN(4)
	return st
}

func (op settle) allowed(s *scene, c *connection, st Step) bool {
	mayWait := func(sub subscription) bool { return sub.needsAcks() && slices.Contains(s.sent, sub.destination) }
	return (op.command == "ACK" || s.Nack) && st.Frame.Settles == "" && slices.ContainsFunc(c.subs, mayWait)
}

func (op settle) isDoubtful(s *scene, c *connection, st Step) bool {
	return s.Acks && (op.command == "ACK" || s.Nack) && st.Frame.Settles != "" && s.sent != nil && (!session.InTransaction(st) || c.hasBegun(st))
}

func (settle) drawDoubt(st Step, r *rand.Rand) Step {
	st.Frame.Pick, st.Frame.Settles = 0, generate.OneOf(r, scenario.SettlesAgain, scenario.SettlesAgain, scenario.SettlesLate, scenario.SettlesUnknown)
	return st
}

type begin struct{}

func (begin) draw(_ *swarm, conn int, r *rand.Rand) Step {
	return session.Frame(conn, "BEGIN", "transaction", generate.OneOf(r, transactionIDs...))
}

func (begin) allowed(s *scene, c *connection, st Step) bool {
	return s.Txs && session.Label(st) != "" && !c.hasBegun(st)
}

func (begin) isDoubtful(_ *scene, c *connection, st Step) bool { return c.hasBegun(st) }

func (begin) apply(_ *scene, c *connection, st Step) {
	if !st.Doubtful {
		c.transactions = append(c.transactions, session.Label(st))
	}
}

// finish is COMMIT or ABORT.
type finish struct{ command string }

func (op finish) draw(_ *swarm, conn int, r *rand.Rand) Step {
	return session.Frame(conn, op.command, "transaction", generate.OneOf(r, transactionIDs...))
}

func (finish) allowed(_ *scene, c *connection, st Step) bool { return c.hasBegun(st) }

func (finish) isDoubtful(s *scene, c *connection, st Step) bool {
	return s.Txs && session.ID(st) != "" && !c.hasBegun(st)
}

func (finish) apply(_ *scene, c *connection, st Step) {
	c.transactions = slices.DeleteFunc(c.transactions, func(id string) bool { return id == session.Label(st) })
}

type connect struct{}

func (connect) draw(_ *swarm, conn int, _ *rand.Rand) Step { return session.Frame(conn, "CONNECT") }

func (connect) allowed(*scene, *connection, Step) bool { return true }

func (connect) apply(_ *scene, c *connection, _ Step) { *c = connection{} }

type disconnect struct{}

func (disconnect) draw(_ *swarm, conn int, _ *rand.Rand) Step {
	return session.Frame(conn, "DISCONNECT")
}

func (disconnect) allowed(*scene, *connection, Step) bool { return true }

func (disconnect) apply(_ *scene, c *connection, _ Step) { *c = connection{closed: true} }

// drop ends a connection without DISCONNECT.
type drop struct{}

func (drop) draw(_ *swarm, conn int, _ *rand.Rand) Step { return session.Leave(conn, scenario.ByReset) }

func (drop) allowed(s *scene, _ *connection, st Step) bool {
	own := session.LeavesBy(scenario.ByReset, scenario.ByClosing, scenario.ByCutting, scenario.ByRefusal)
	return own(st) && s.MayLeave(st.Argument) && !st.Unordered
}

func (drop) apply(_ *scene, c *connection, _ Step) { *c = connection{closed: true} }

// watch sends nothing, for a moment or for a pause.
type watch struct{}

func (watch) draw(*swarm, int, *rand.Rand) Step { return session.Watch }

func (watch) allowed(_ *scene, _ *connection, st Step) bool {
	return st.Time.Deadline == "" && st.Time.Fixed <= session.Pause(longestPause).Time.Fixed
}

// beat is a heart-beat, which a client may send between any two frames.
type beat struct{}

func (beat) is(st Step) bool { return session.IsRaw(st) && st.Frame.Body.String() == "\n" }

func (beat) when() string { return "the client sends a heart-beat" }

func (beat) plain(st *Step) { session.Drop(st) }

func (beat) draw(_ *swarm, conn int, _ *rand.Rand) Step {
	return Step{Of: scenario.ModelConns[conn], Frame: scenario.Frame{Body: scenario.Literal("\n")}}
}

func (beat) allowed(s *scene, _ *connection, _ Step) bool { return s.Version != "1.0" }

type await struct{}

func (await) allowed(*scene, *connection, Step) bool { return true }

type churn struct{}

func (churn) allowed(s *scene, _ *connection, st Step) bool {
	return s.Version != "1.0" && st.Count <= mostChurn && s.maySubscribe(st)
}

type visit struct{}

func (visit) allowed(s *scene, _ *connection, st Step) bool {
	return s.Topics && session.Destination(st) == session.Topic
}

// dismiss has all visitors leave.
type dismiss struct{}

func (dismiss) allowed(s *scene, _ *connection, st Step) bool {
	return s.visitors > 0 && s.MayLeave(st.Argument) && (!session.Floods(st) || !s.flooded && s.copies <= Few)
}

type setting struct{}

func (setting) allowed(_ *scene, _ *connection, st Step) bool {
	_, err := scenario.ParseSetting(st.Argument)
	return err == nil
}

func (setting) apply(s *scene, _ *connection, st Step) {
	all, _ := session.Settings([]Step{st})
	s.NoLoopback = s.NoLoopback || session.AnyNeeds(all, scenario.OthersSend)
}
