package wire

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/crash"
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
		if k.Symptom.Crash == f.Crash && slices.ContainsFunc(l.steps, func(st *sent) bool { return st.shape() == k.shape && (st.version == k.version || !st.valid) }) {
			return k.explanation
		}
	}
	var sc script
	for _, st := range l.steps {
		sc = append(sc, st.step)
		sc[len(sc)-1].conn++
	}
	var least *ledger
	deadline := time.Now().Add(s.Timing().Case)
	kills := func(sc script) bool {
		if !s.CanRevive() || time.Now().After(deadline) {
			return false
		}
		played := sc.tidy().playAll(s.T)
		if !s.Killed() {
			return false
		}
		least = played
		return true
	}
	if len(sc) == 0 || !kills(sc.clone()) {
		return explanation{Explanation: conformance.Explanation{Symptom: cmp.Or(l.onlySuspect(f.Symptom), f.Symptom)}}
	}
	sc = sc.shrunk(func(st step) bool { return st.Command != "CONNECT" }, kills)
	if f.Crash != "" && !s.CanRevive() {
		return explanation{Explanation: conformance.Explanation{Symptom: f.Symptom}}
	}
	bare := sc.clone()
	for i, st := range bare {
		if st.Command != "CONNECT" {
			bare[i].Headers = slices.DeleteFunc(st.Headers, func(h Header) bool { return !slices.Contains(commandHeaders[st.Command], h.Name) })
		}
	}
	if bare.key() != sc.key() {
		kills(bare)
	}
	if time.Now().After(deadline) || len(least.steps) == 0 {
		return explanation{Explanation: conformance.Explanation{Symptom: f.Symptom}}
	}
	last := least.steps[len(least.steps)-1]
	k := fatalFrame{shape: last.shape(), version: last.version}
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

// playAll plays a script to its end, or as far as the target lets it.
func (sc script) playAll(t *conformance.T) (l *ledger) {
	t.Try(func(_ context.Context, t *conformance.T) {
		x := newPlayer(t, sc, t.Timing().Quiet)
		defer func() { l = x.ledger() }()
		x.write()
		x.pause(t.Timing().Quiet / 3)
	})
	return l
}
