package wire

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/crash"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/internal/triage"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// shape describes a step without what differs between two cases that send it.
func (s *sent) shape() string {
	required := map[string]string{"SEND": "destination", "SUBSCRIBE": "destination", "BEGIN": "transaction", "COMMIT": "transaction", "ABORT": "transaction"}[s.Command]
	_, known := commandHeaders[s.Command]
	switch {
	case s.leaves:
		return "a client closes its connection"
	case !known && s.Command != "CONNECT" && s.Command != "STOMP":
		return "an unknown command"
	case required != "" && s.Get(required) == "":
		return withArticle(s.Command) + " without " + required
	case s.valid:
		return "a valid " + s.Command
	}
	return "an invalid " + s.Command
}

func withArticle(command string) string {
	if strings.ContainsAny(command[:1], "AEU") {
		return "an " + command
	}
	return "a " + command
}

func crashAfter(shape string) conformance.Symptom {
	return crash.Unkeyed("after " + shape)
}

// A fatalFrame is a frame that was seen to bring the target down.
type fatalFrame struct {
	shape, version string
	explanation
}

// explainCrash finds the frame that brings the target down, by playing ever less of the case while the runner restarts the target.
func (l *ledger) explainCrash(s *T, f conformance.Finding) explanation {
	stored, _ := s.Known.found.LoadOrStore(conformance.SymptomCrash, new([]fatalFrame))
	fatal := stored.(*[]fatalFrame) // the runner explains crashes one at a time
	for _, k := range *fatal {
		if k.Symptom.Crash == f.Crash && slices.ContainsFunc(l.steps, func(st *sent) bool { return st.shape() == k.shape && (st.Version == k.version || !st.valid) }) {
			return k.explanation
		}
	}
	sc := &scenario.Scenario{}
	for _, st := range l.steps {
		sc.Steps = append(sc.Steps, st.inScenario(st.peer.label()))
	}
	var least *ledger
	m := shrinkerOf(sc)
	m.Deadline = time.Now().Add(s.Timing().Case)
	m.Play = func(sc *scenario.Scenario) triage.Outcome {
		if l.s.Known.Play == nil || !s.CanRevive() {
			return triage.Passes
		}
		played := playAll(s.T, sc, l.s.Known.Play)
		killed := s.Killed()
		if killed {
			least = played
		}
		return triage.If(killed)
	}
	if len(sc.Steps) == 0 || !m.Keep(tidy(sc)) {
		return explanation{Explanation: conformance.Explanation{Symptom: cmp.Or(l.onlySuspect(f.Symptom), f.Symptom)}}
	}
	m.DropGroups(singly(func(st scenario.Step) bool { return !st.Sends("CONNECT") }))
	if f.Crash != "" && !s.CanRevive() {
		return explanation{Explanation: conformance.Explanation{Symptom: f.Symptom}}
	}
	m.Simplify(func(st *scenario.Step) {
		st.Frame.Headers = slices.DeleteFunc(st.Frame.Headers, func(h scenario.Header) bool {
			return !st.Sends("CONNECT") && !slices.Contains(commandHeaders[st.Frame.Command], h.Name.String())
		})
	})
	if m.Late() || len(least.steps) == 0 {
		return explanation{Explanation: conformance.Explanation{Symptom: f.Symptom}}
	}
	last := least.steps[len(least.steps)-1]
	k := fatalFrame{shape: last.shape(), version: last.Version}
	k.Symptom = crashAfter(k.shape)
	// A frame that crashes the target by itself also does so when it is malformed, or takes effect at a later COMMIT.
	for _, st := range least.steps {
		k.Symptom = k.Symptom.After(crashAfter(st.shape()), crashAfter("a valid "+st.Command))
	}
	k.Symptom.InvalidInput, k.Symptom.Evidence = !last.valid, conformance.Escape([]byte(last.Command))
	k.Symptom = crash.Triggered(f.Symptom, k.Symptom, "after "+k.shape)
	k.Exchange = least.s.recorder.journal.excerpt(func(e *entry) bool { return e.conn.traffic.scripted }, last.peer.conn)
	k.least = source{least.s.recorder, last.peer.conn}
	// Nearly every case has a valid SEND, and a frame can be invalid in many ways, so neither tells why another case crashed.
	common := last.valid && slices.Contains([]string{"", "CONNECT", "SEND", "SUBSCRIBE"}, last.Command)
	if !common && k.shape != "an invalid "+last.Command {
		*fatal = append(*fatal, k)
	}
	return k.explanation
}

// onlySuspect returns the symptom of a crash in a case that sent just one kind of invalid frame; zero for any other case.
func (l *ledger) onlySuspect(seen conformance.Symptom) (symptom conformance.Symptom) {
	for _, p := range l.peers {
		i := slices.IndexFunc(p.sent, func(s *sent) bool { return !s.valid && !s.leaves })
		if i < 0 {
			continue
		}
		found := monitor.At(conformance.Escape([]byte(p.sent[i].Command)), crashAfter(p.sent[i].shape()))
		found.InvalidInput = true
		found = crash.Triggered(seen, found, "after "+p.sent[i].shape())
		if symptom.Headline != "" && symptom.Headline != found.Headline {
			return conformance.Symptom{}
		}
		symptom = found
	}
	return symptom
}
