package limits

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/client/clientlimits"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
	"github.com/assay/assay/model/stompmodel"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// sides are what the sequences of a case have reached.
type sides struct {
	at, over bool
	drops    bool // the client skips a frame that is over the limit
	waits    bool // a call that is over the limit has not returned
	laws     []string
}

// A judge plays a sequence on a client and on the models, which are set to the stated limits.
type judge struct {
	*session
	enforcement
	number  int
	reached *sides
	isOwn   bool // the limit is MoonSTOMP's, with its number

	model     *stompmodel.Session
	state     stompmodel.SessionState
	transport stompmodel.Transport
	holds     stompmodel.TransportState
}

func newJudge(s *session, e enforcement, limits clientlimits.Limits, reached *sides) *judge {
	s.limits = limits
	j := &judge{session: s, enforcement: e, number: limits.Of(e.name), reached: reached}
	j.isOwn = limits.MoonSTOMP && e.own != nil && j.number == clientlimits.MoonSTOMP().Of(e.name)
	var err error
	if j.model, err = stompmodel.NewSession(limits.Session()); err == nil {
		j.transport, err = stompmodel.NewTransport(limits.Transport())
	}
	if err != nil {
		panic(err) // the profile has been validated
	}
	j.state = j.model.Init()
	j.prepared(j.modelSends("CONNECT", "accept-version", s.conn.Version, "host", "h"))
	j.prepared(j.modelReceives([]byte("CONNECTED\nversion:" + s.conn.Version + "\n\n\x00")))
	return j
}

// A verdict is what the models say of a step.
type verdict struct {
	over    framelimits.Name // the limit that it is over; empty if it is allowed
	invalid bool             // for another reason
}

func (v verdict) allowed() bool { return v == verdict{} }

func verdictOf(reason stompmodel.SessionReason, rule stompcodec.Rule) verdict {
	name, isLimit := clientlimits.ByReason[reason]
	if reason == stompmodel.Syntax {
		name, isLimit = framelimits.ByRule[rule]
	}
	return verdict{over: name, invalid: reason != "" && !isLimit}
}

// modelDoes keeps the model's state where the step would close the session, since a client may also wait there.
func (j *judge) modelDoes(a stompmodel.SessionAction) verdict {
	next, out, _ := j.model.Do(j.state, a)
	if out.Reason == "" {
		j.state = next
	}
	return verdictOf(out.Reason, out.Rule)
}

func (j *judge) modelSends(command string, headers ...string) verdict {
	return j.modelDoes(stompmodel.Sends(0, command, headers...))
}

func (j *judge) modelReceives(octets []byte) verdict {
	return j.modelDoes(stompmodel.SessionAction{Op: stompmodel.SessionReceive, Chunk: string(octets)})
}

func (j *judge) modelHolds(a stompmodel.TransportAction) verdict {
	next, out := j.transport.Do(j.holds, a)
	if out.Reason == "" {
		j.holds = next
	}
	return verdictOf(out.Reason, "")
}

// prepared ends the case if the stated limits leave no room for a step that every test needs.
func (j *judge) prepared(v verdict) {
	if !v.allowed() {
		j.Inconclusive("limits.%s is too small for the frames of a plain session", v.over)
	}
}

// modelListens follows [session.listen].
func (j *judge) modelListens() {
	mode := "auto"
	if j.acked {
		mode = "client"
	}
	j.prepared(j.modelSends("SUBSCRIBE", "id", j.modelSubscription(), "destination", destination, "ack", mode))
}

func (j *judge) modelSubscription() string { return cmp.Or(j.subscription, "s") }

// reach notes that the situation of a law has come about, and returns the law.
func (j *judge) reach(law string) string {
	j.Step()
	j.reached.laws = append(j.reached.laws, law)
	return law
}

// law returns that of the limit itself.
func (j *judge) law() string {
	if j.isOwn {
		j.reached.laws = append(j.reached.laws, j.own...)
	}
	return j.reach(j.laws[0])
}

// A fault is one way to fail a limit.
type fault struct {
	kind        conformance.SymptomKind
	consequence conformance.Consequence
	headline    string
	reason      string
}

var (
	exceeds  = fault{conformance.SymptomAccepted, conformance.Misbehaves, "Exceeds its stated limit", "one more than the limit is refused"}
	refuses  = fault{conformance.SymptomRefused, conformance.RefusesValid, "Refuses what is within its stated limit", "exactly the limit works"}
	keeps    = fault{conformance.SymptomRefused, conformance.RefusesValid, "Cannot use a free slot of its stated limit", "a freed slot can be used again, and a refused call takes none"}
	changes  = fault{conformance.SymptomTruncated, conformance.LosesData, "Passes on a part of what is over its stated limit", "what is over the limit is refused whole"}
	drops    = fault{conformance.SymptomMissing, conformance.LosesData, "Silently drops what is over its stated limit", "a refusal is told"}
	buffers  = fault{conformance.SymptomDelayed, conformance.Misbehaves, "Waits for the rest of what is over its stated limit", "what is over the limit is refused before the rest has come"}
	stalls   = fault{conformance.SymptomMissing, conformance.Misbehaves, "Neither refuses nor takes what is over its stated limit", "what arrives over the limit ends the session"}
	closes   = fault{conformance.SymptomCloses, conformance.Misbehaves, "Ends the session for a call over its stated limit", "a refused waiter leaves the session open"}
	goesOn   = fault{conformance.SymptomUnexpected, conformance.Misbehaves, "Delivers a message after a session has ended over its stated limit", "nothing is delivered after a fatal error"}
	hangs    = fault{conformance.SymptomMissing, conformance.Misbehaves, "Leaves a caller hanging after a session has ended over its stated limit", "no caller hangs after a fatal error"}
	writes   = fault{conformance.SymptomUnexpected, conformance.Misbehaves, "Writes a call that it refuses over its stated limit", "a refused call writes nothing"}
	perishes = fault{conformance.SymptomCrash, conformance.Crashes, "Ends its process at its stated limit", "a refusal is an error of the call or of the session"}
)

func (j *judge) breakOf(f fault, law, expected, seen string, timed bool) conformance.Break {
	return conformance.Break{
		Law: law, ID: f.headline, Reason: f.reason, Expected: fmt.Sprintf("%s (limits.%s: %d)", expected, j.name, j.number), Seen: seen, Timed: timed,
		Symptom: conformance.Symptom{Kind: f.kind, Subject: string(j.name), Consequence: f.consequence, Headline: f.headline + ": " + string(j.name)},
	}
}

// fail ends the sequence. The user has asked for the limit, so even a law of the level REFERENCE gives a fail.
func (j *judge) fail(f fault, law, expected string, o limit.Outcome) {
	if o.Beyond == result.BeyondExit {
		f = perishes
	}
	laws := []string{law}
	switch {
	case !j.isOwn || law != j.laws[0]:
	case f == refuses || f == keeps:
		laws = append(laws, j.own[0])
	default:
		laws = append(laws, j.own...)
	}
	for _, law := range laws {
		j.Promised(j.breakOf(f, law, expected, describe(o), o.Beyond == result.BeyondWaiting || f == keeps))
	}
	j.Stop()
}

// within judges the outcome of a step that the models allow.
func (j *judge) within(f fault, what string, o limit.Outcome) {
	if law := j.law(); o.Beyond != "" {
		j.fail(f, law, what+" works", o)
	}
}

// beyond judges what has become of something that arrived over the limit.
func (j *judge) beyond(what string, got reception) {
	law, expected := j.law(), what+" is refused"
	j.reached.over = true
	switch got.Beyond {
	case "", result.BeyondExit:
		j.fail(exceeds, law, expected, got.Outcome)
	case result.BeyondChange:
		j.fail(changes, law, expected, got.Outcome)
	case result.BeyondWaiting:
		j.fail(stalls, law, expected, got.Outcome)
	case result.BeyondLoss:
		if j.limits.MoonSTOMP {
			j.fail(drops, law, expected, got.Outcome)
		}
		j.reached.drops = true
		j.Loose(j.breakOf(drops, law, expected, describe(got.Outcome), false))
	default:
		j.ended()
	}
}

// ended judges a client that has reported an error or has closed. Only the close makes the error fatal, unless MoonSTOMP's are stated.
func (j *judge) ended() {
	if j.limits.MoonSTOMP && !j.conn.Ends(j.Timing().Close) {
		j.fail(stalls, j.law(), "the connection is closed", outcome(result.BeyondWaiting, ""))
	}
	if !j.over() {
		return
	}
	law := j.reach(fatalLaw)
	for wait := j.Timing().Reply; ; {
		if j.told || !j.Has(driver.ClosedEvents) {
			wait = j.Timing().Quiet / 8
		}
		e := j.event(j.Order("receive", driver.Fields{"wait": wait}))
		if e.Kind == "message" && e.Body == marker {
			j.fail(goesOn, law, "the message behind it is not delivered", limit.Outcome{})
		}
		if !slices.Contains([]string{"message", "error", "waited"}, e.Kind) {
			break
		}
	}
	if !j.told && j.Has(driver.ClosedEvents) {
		j.fail(hangs, law, "the application is told of the end", j.silence())
	}
	if o := j.reported(j.Order("send", j.sendOrder(outgoing{body: 1}))); o.Beyond == result.BeyondWaiting {
		j.fail(hangs, law, "a send returns", o)
	}
}

// silence returns the outcome of an event that has not come.
func (j *judge) silence() limit.Outcome {
	if ended := j.Process.Ended(); ended != "" {
		return outcome(result.BeyondExit, ended)
	}
	return outcome(result.BeyondWaiting, "")
}

// refused judges a call that is over the limit, and reports whether the session can go on. late says whether a call that has been
// put off is carried out once there is room.
func (j *judge) refused(what string, o limit.Outcome, late func() bool) (usable bool) {
	law, expected := j.law(), what+" is refused"
	j.reached.over = true
	switch o.Beyond {
	case "", result.BeyondExit:
		j.fail(exceeds, law, expected, o)
	case result.BeyondChange:
		j.fail(changes, law, expected, o)
	case result.BeyondLoss:
		j.fail(drops, law, expected, o)
	case result.BeyondWaiting:
		if !late() {
			j.fail(stalls, law, expected+", or waits for room", o)
		}
		return false
	}
	usable = j.goesOn()
	if stray := j.stray(); stray != "" {
		j.Promised(j.breakOf(writes, law, "nothing is written", stray, false))
		j.Stop()
	}
	return usable
}
