package diagnosis

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/validity"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// shape describes a step without what differs between two cases that send it.
func shape(s *judge.Sent) string {
	required := map[string]string{"SEND": "destination", "SUBSCRIBE": "destination", "BEGIN": "transaction", "COMMIT": "transaction", "ABORT": "transaction"}[s.Command]
	_, known := validity.CommandHeaders[s.Command]
	switch {
	case s.Leaves:
		return "a client closes its connection"
	case !known && s.Command != "CONNECT" && s.Command != "STOMP":
		return "an unknown command"
	case required != "" && s.Get(required) == "":
		return withArticle(s.Command) + " without " + required
	case s.Valid:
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

type fatalKey struct{}

// explainCrash finds the frame that brings the target down, by playing ever less of the case while the runner restarts the target.
func explainCrash(l *judge.Ledger, s *wire.Client, f conformance.Finding) explanation {
	fatal := casecontext.Shared[[]fatalFrame](s.Context(), fatalKey{}) // the runner explains crashes one at a time
	for _, k := range *fatal {
		if k.Symptom.Crash == f.Crash && slices.ContainsFunc(l.Steps, func(st *judge.Sent) bool { return shape(st) == k.shape && (st.Version == k.version || !st.Valid) }) {
			return k.explanation
		}
	}
	sc := &scenario.Scenario{}
	for _, st := range l.Steps {
		sc.Steps = append(sc.Steps, inScenario(st.Step, label(st.Peer)))
	}
	var least *judge.Ledger
	var leastPlay *play
	var cutShort bool
	m := shrinkerOf(sc)
	m.Deadline = time.Now().Add(s.Timing().Case)
	m.Play = func(sc *scenario.Scenario) triage.Outcome {
		if !s.CanRevive() {
			cutShort = true
			return triage.Passes
		}
		x, played := playAll(s.T, sc)
		killed := s.Killed()
		if killed {
			leastPlay, least = x, played
		}
		return triage.If(killed)
	}
	if len(sc.Steps) == 0 || !m.Keep(tidy(sc)) {
		return explanation{Explanation: conformance.Explanation{Symptom: cmp.Or(onlySuspect(l, f.Symptom), f.Symptom)}}
	}
	m.DropGroups(singly(func(st scenario.Step) bool { return !st.Sends("CONNECT") }))
	if f.Crash != "" && cutShort {
		return explanation{Explanation: conformance.Explanation{Symptom: f.Symptom}}
	}
	m.Simplify(func(st *scenario.Step) {
		st.Frame.Headers = slices.DeleteFunc(st.Frame.Headers, func(h scenario.Header) bool {
			return !st.Sends("CONNECT") && !slices.Contains(validity.CommandHeaders[st.Frame.Command], h.Name.String())
		})
	})
	if m.Late() || len(least.Steps) == 0 {
		return explanation{Explanation: conformance.Explanation{Symptom: f.Symptom}}
	}
	last := least.Steps[len(least.Steps)-1]
	k := fatalFrame{shape: shape(last), version: last.Version}
	k.Symptom = crashAfter(k.shape)
	// A frame that crashes the target by itself also does so when it is malformed, or takes effect at a later COMMIT.
	for _, st := range least.Steps {
		k.Symptom = k.Symptom.After(crashAfter(shape(st)), crashAfter("a valid "+st.Command))
	}
	k.Symptom.InvalidInput, k.Symptom.Evidence = !last.Valid, conformance.Escape([]byte(last.Command))
	k.Symptom = crash.Triggered(f.Symptom, k.Symptom, "after "+k.shape)
	k.Exchange = leastPlay.exchange(least, last.Peer)
	k.least = source{ledger: least, conn: last.Peer.Conn.ID}
	// Nearly every case has a valid SEND, and a frame can be invalid in many ways, so neither tells why another case crashed.
	common := last.Valid && slices.Contains([]string{"", "CONNECT", "SEND", "SUBSCRIBE"}, last.Command)
	if !common && k.shape != "an invalid "+last.Command {
		*fatal = append(*fatal, k)
	}
	return k.explanation
}

// onlySuspect returns the symptom of a crash in a case that sent just one kind of invalid frame; zero for any other case.
func onlySuspect(l *judge.Ledger, seen conformance.Symptom) (symptom conformance.Symptom) {
	for _, p := range l.Peers {
		i := slices.IndexFunc(p.Sent, func(s *judge.Sent) bool { return !s.Valid && !s.Leaves })
		if i < 0 {
			continue
		}
		found := monitor.At(conformance.Escape([]byte(p.Sent[i].Command)), crashAfter(shape(p.Sent[i])))
		found.InvalidInput = true
		found = crash.Triggered(seen, found, "after "+shape(p.Sent[i]))
		if symptom.Headline != "" && symptom.Headline != found.Headline {
			return conformance.Symptom{}
		}
		symptom = found
	}
	return symptom
}
