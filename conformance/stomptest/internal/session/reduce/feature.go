package reduce

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/setting"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
)

// A Feature is something that a session may have and a failure may need. The same features name a finding, keep later sessions clear of
// it, and count as coverage.
type Feature struct {
	triage.Need
	In     func([]Step) bool
	Remove func([]Step) []Step
	// Weak says that it is worth naming only if nothing more telling is.
	Weak bool
	// OfSteps says that it is in which frames are sent, and not in how they are written.
	OfSteps bool
}

// Without implements [triage.Feature].
func (f Feature) Without(sc *scenario.Scenario) (*scenario.Scenario, bool) {
	if !f.In(sc.Steps) {
		return sc, false
	}
	return session.Of(f.Remove(sc.Steps)), true
}

// Needs implements [triage.Feature].
func (f Feature) Needs() []triage.Need { return []triage.Need{f.Need} }

type (
	match = func(Step) bool
	edit  = func(*Step)
)

// ofFrames returns the feature of having a step that matches. laws, without STOMP-, are separated by spaces.
func ofFrames(when, family, laws string, has match, remove edit) Feature {
	f := Feature{
		Need:   triage.Need{When: when, Family: family},
		In:     func(steps []Step) bool { return slices.ContainsFunc(steps, has) },
		Remove: func(steps []Step) []Step { return session.EditIf(steps, has, remove) },
	}
	for law := range strings.FieldsSeq(laws) {
		f.Laws = append(f.Laws, "STOMP-"+law)
	}
	return f
}

func ofSteps(when, family, laws string, has match, remove edit) Feature {
	f := ofFrames(when, family, laws, has, remove)
	f.OfSteps = true
	return f
}

func weak(f Feature) Feature {
	f.Weak = true
	return f
}

// grouping makes one defect of all failures that need the feature.
func grouping(f Feature) Feature {
	f.Character = true
	return f
}

func ofHeader(when, family, laws, name string) Feature {
	has := func(st Step) bool { return st.Frame.Value(name) != nil }
	return ofFrames(when, family, laws, has, func(st *Step) { st.Frame.Remove(name) })
}

func ofReceipt(when, family, name string) Feature {
	has := func(st Step) bool { return st.Frame.Value("receipt").Has(name) }
	return ofFrames(when, family, "RECEIPT", has, func(st *Step) { session.MarkReceipt(st, name, false) })
}

func ofLeaving(when, family, laws, way, other string) Feature {
	return ofSteps(when, family, laws, session.LeavesBy(way), leavingBy(other))
}

func leavingBy(way string) edit { return func(st *Step) { st.Argument = way } }

func inMode(mode string) edit { return func(st *Step) { st.Frame.Set("ack", scenario.Literal(mode)) } }

func to(destination string) edit { return func(st *Step) { session.SetDestination(st, destination) } }

func ordered(st *Step) { st.Unordered = false }

func isBare(st Step) bool { return st.Unordered && !st.Sends("UNSUBSCRIBE") }

// WithReceipts returns a session in which every frame but an unconfirmed UNSUBSCRIBE asks for a receipt.
func WithReceipts(steps []Step) []Step { return session.EditIf(steps, isBare, ordered) }

// Overflow is the feature of the flood.
var Overflow = grouping(ofLeaving("another subscriber stops reading", "overflow", "", scenario.ByOverflow, scenario.BeforeFlood))

// Plain are the features without a number or a text. Shrinking takes them out in this order, and a headline names them in it.
var Plain = slices.Concat(Doubts, forms(), spellings(), operations())

// Doubts has a feature for each kind of doubtful frame.
var Doubts = doubts()

func doubts() (all []Feature) {
	for _, d := range generator.AllDoubts {
		all = append(all, grouping(ofFrames(d.When, d.Family, "", d.Has, session.Drop)))
	}
	return all
}

func forms() (all []Feature) {
	for _, f := range generator.Forms() {
		all = append(all, grouping(ofFrames(f.When, f.Family, "", f.Has, f.Remove)))
	}
	return all
}

func spellings() (all []Feature) {
	for _, name := range scenario.Framings {
		framing := session.Framings[name]
		f := ofFrames(framing.When, framing.Family, "", func(st Step) bool { return st.Packing.Framing == name }, Unframe)
		f.Laws, f.Character = []string{framing.Law}, true
		all = append(all, f)
	}
	// A headline about a missing RECEIPT implies that one was asked for.
	insisting := ofReceipt("a frame asks for a receipt", "RECEIPT", scenario.NameAlways)
	insisting.OfSteps = true
	defaulted := func(st Step) bool { return session.Sends("SUBSCRIBE")(st) && st.Frame.Value("ack") == nil }
	unconfirmed := func(st Step) bool { return st.Sends("UNSUBSCRIBE") && st.Unordered }
	nested := func(st Step) bool { return session.Destination(st) == scenario.NameNested }
	return append(all,
		insisting,
		ofFrames("SUBSCRIBE has no ack header", "no ack", "SUBSCRIBE-004", defaulted, inMode("auto")),
		ofFrames("UNSUBSCRIBE follows SUBSCRIBE at once", "churn", "UNSUBSCRIBE", session.Does(scenario.Churn), session.Drop),
		ofSteps("UNSUBSCRIBE asks for no receipt", "unconfirmed", "UNSUBSCRIBE", unconfirmed, ordered),
		ofFrames("the name of one destination begins with that of another", "nested", "", nested, to(session.OtherQueue)),
		ofReceipt("a receipt id is used again", "same receipt", scenario.NameAgain),
		ofHeader("a header is repeated", "repeated header", "HDR-009", session.RepeatedHeader),
		ofFrames("the body is empty", "empty body", "SEND-004", session.IsEmpty, func(st *Step) { st.Frame.Body = nil }),
		ofFrames("a SEND has no content-length", "no content-length", "BODY", session.Uncounted, func(st *Step) { session.SetUncounted(st, false) }),
		ofHeader("a frame has a content-type header", "content-type", "HDR-014", "content-type"),
		weak(ofFrames("a frame has a user header", "user header", "SEND-003", hasUserHeader, dropUserHeaders)),
		byDestination(),
	)
}

// Unframe has a frame written in the usual way.
func Unframe(st *Step) {
	if st.Packing.Framing != "" {
		st.Packing = scenario.Packing{}
	}
}

func hasUserHeader(st Step) bool {
	return st.Frame.Value(session.TagHeader) != nil || session.UserHeaders(st) != nil
}

func dropUserHeaders(st *Step) {
	st.Frame.Remove(session.TagHeader)
	session.SetUserHeaders(st, nil)
}

func byDestination() Feature {
	has := func(st Step) bool { return st.Sends("UNSUBSCRIBE") && session.ID(st) == "" }
	f := ofSteps("UNSUBSCRIBE names the destination", "by destination", "UNSUBSCRIBE", has, nil)
	f.Remove = func(steps []Step) []Step {
		ids := map[[2]string]scenario.Text{}
		return session.Edit(steps, func(st *Step) {
			if key := [2]string{st.Of, session.Destination(*st)}; st.Sends("SUBSCRIBE") {
				ids[key] = st.Frame.Value("id")
			} else if has(*st) {
				st.Frame.Remove("destination")
				st.Frame.Set("id", ids[key])
			}
		})
	}
	return f
}

func operations() []Feature {
	const ackLaws = "SUBSCRIBE-005 SUBSCRIBE-006 SUBSCRIBE-007 SUBSCRIBE-011 ACK"
	// Visitors do by a way of leaving what the model's connections do by a frame.
	orLeaving := func(command, way string) match {
		return func(st Step) bool { return st.Sends(command) || session.LeavesBy(way)(st) }
	}
	return []Feature{
		Overflow,
		grouping(ofLeaving("another subscriber misses its heart-beats", "silence", "HEARTBEAT", scenario.BySilence, scenario.ByClosing)),
		grouping(ofLeaving("another client is refused with ERROR", "refusal", "", scenario.ByRefusal, scenario.ByClosing)),
		ofSteps("a NACK is sent", "NACK", "NACK", session.Sends("NACK"), func(st *Step) { st.Frame.Command = "ACK" }),
		ofSteps("a transaction is aborted", "ABORT", "TX", session.Sends("ABORT"), session.Drop),
		ofSteps("it is in a transaction", "transaction", "TX", func(st Step) bool { return st.Frame.Value("transaction") != nil }, func(st *Step) {
			if st.Frame.Remove("transaction"); st.Sends("BEGIN", "COMMIT", "ABORT") {
				session.Drop(st)
			}
		}),
		ofSteps("a subscription is ended", "UNSUBSCRIBE", "UNSUBSCRIBE", orLeaving("UNSUBSCRIBE", scenario.ByUnsubscribing), func(st *Step) {
			if st.Argument = scenario.ByClosing; st.Do == scenario.Send {
				session.Drop(st)
			}
		}),
		ofLeaving("a connection ends inside a frame", "cut", "FRAME-001", scenario.ByCutting, scenario.ByClosing),
		ofSteps("a client sends DISCONNECT", "DISCONNECT", "DISCONNECT", orLeaving("DISCONNECT", scenario.ByDisconnecting), func(st *Step) {
			*st = Step{Do: scenario.Leave, Of: st.Of, Argument: scenario.ByReset, Unordered: st.Unordered && st.Of == scenario.Visitors}
		}),
		ofLeaving("a client's connection is reset", "reset", "DISCONNECT", scenario.ByReset, scenario.ByClosing),
		ofSteps("a client's connection ends", "leaving", "DISCONNECT TX-005", session.Does(scenario.Leave), session.Drop),
		ofSteps("an ACK is sent", "ACK", ackLaws, session.Sends("ACK"), session.Drop),
		ofSteps("the ack mode is client-individual", "ack mode", ackLaws, func(st Step) bool { return session.Mode(st) == "client-individual" }, inMode("client")),
		weak(ofSteps("the ack mode is not auto", "not auto", ackLaws, func(st Step) bool { return strings.HasPrefix(session.Mode(st), "client") }, inMode("auto"))),
		ofSteps("the destination is a topic", "topic", "", func(st Step) bool { return session.IsTopic(session.Destination(st)) }, to(session.Queue)),
		weak(ofFrames("a frame follows another without waiting for a receipt", "no receipt", "", isBare, ordered)),
		weak(ofSteps("two destinations are in use", "two queues", "", usesOtherQueue, to(session.Queue))),
	}
}

func usesOtherQueue(st Step) bool {
	destination := session.Destination(st)
	return destination != "" && destination != session.Queue && !session.IsTopic(destination)
}

// NeedOf returns what a failure needs that does not show without a setting.
func NeedOf(one scenario.Setting) triage.Need {
	return triage.Need{When: one.Name(), Family: setting.Family + one.Kind}
}

// IsOfSetting reports whether a need is of a setting.
func IsOfSetting(n triage.Need) bool { return strings.HasPrefix(n.Family, setting.Family) }

// Omit has a setting's headers left out. The session is played as if it had them.
func Omit(st *Step) {
	if st.Do == scenario.With {
		st.Do = scenario.Without
	}
}

// Settings returns a feature for each setting of a session. Its control differs in nothing but those headers.
func Settings(steps []Step) (features []Feature) {
	_, sent := session.Settings(steps)
	for _, one := range sent {
		f := ofFrames("", "", "", func(st Step) bool { return st.Do == scenario.With && st.Argument == one.Text }, Omit)
		f.Need = NeedOf(one)
		features = append(features, f)
	}
	return features
}

// implied are the families that go without saying where another is named.
var implied = map[string][]string{
	"media type": {"content-type"}, "unconfirmed": {"UNSUBSCRIBE"}, "overflow": {"leaving"}, "silence": {"leaving"}, "refusal": {"leaving"},
	"ABORT": {"transaction"}, "NACK": {"ACK", "not auto"}, "ACK": {"not auto"}, "ack mode": {"not auto"}, "by destination": {"UNSUBSCRIBE"},
	"cut": {"leaving"}, "reset": {"leaving"},
}

func implies(f, other Feature) bool {
	byDoubt := func(d generator.Doubt) bool { return d.Family == f.Family && slices.Contains(d.Implies, other.Family) }
	return slices.Contains(implied[f.Family], other.Family) || slices.ContainsFunc(generator.AllDoubts, byDoubt)
}

// WorthNaming leaves out the needs that another need, or the finding itself, implies.
func WorthNaming(needs []Feature, found conformance.Finding) (named []triage.Need) {
	law, lost := found.Law, found.Base() == monitor.Lost.Headline
	telling := slices.ContainsFunc(needs, func(f Feature) bool { return !f.Weak && !f.OfSteps })
	for i, f := range needs {
		said := slices.ContainsFunc(needs, func(o Feature) bool { return implies(o, f) }) ||
			slices.ContainsFunc(needs[:i], func(o Feature) bool { return o.When == f.When || f.Weak && o.Family == f.Family })
		ofTheLaw := f.OfSteps && !lost && slices.ContainsFunc(f.Laws, func(prefix string) bool { return strings.HasPrefix(law, prefix) })
		said = said || f.OfSteps && slices.Contains(strings.Fields(found.Subject), f.Family)
		said = said || f.Family == "repeated header" && law == "STOMP-HDR-009" || f.Family == "no ack" && law == "STOMP-SUBSCRIBE-004"
		if !said && !ofTheLaw && !(f.Weak && (telling || len(named) > 1)) {
			named = append(named, f.Need)
		}
	}
	return named
}
