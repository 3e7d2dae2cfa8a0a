package client

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/shrink"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// A generator draws inputs and checks a client with them.
type generator struct {
	name, title string
	laws        []string
	own, all    []kind // it is about the former, and mixes them with the latter
	verb        string // "a client … X"
	// play checks one input in a new session. With hurry it may take for lost what has not come within the quiet window.
	play func(c *clientT, in edits, hurry bool)
}

func generators() (cases []conformance.Case) {
	readLaws := []string{plainLaw, "STOMP-ESC-002"}
	for _, k := range streamKinds {
		readLaws = append(readLaws, k.law)
	}
	reader := func(name, title string, own []kind) generator {
		return generator{name, title, readLaws, own, streamKinds, "reads", (*clientT).playStream}
	}
	for _, g := range []generator{
		reader("headers", "generated headers are delivered as they were sent", headerKinds),
		reader("bodies", "generated bodies are delivered as they were sent", bodyKinds),
		reader("framing", "line ends, heart-beats and the form of CONNECTED change no message", framingKinds),
		reader("packets", "where a generated stream is split changes no message", packetKinds),
		{"sends", "generated messages are written as the version demands", sendLaws, sendKinds, sendKinds, "sends", (*clientT).playSends},
		{"orders", "generated orders lead to the frames that the session model allows", orderLaws, orderKinds, orderKinds, "carries out", (*clientT).playOrders},
	} {
		g.laws = slices.Compact(slices.Sorted(slices.Values(g.laws)))
		cases = append(cases, conformance.Case{
			ID: "stomp/client/fuzz/" + g.name, Title: g.title, Laws: g.laws, Versions: wire.AllVersions, Explores: true,
			Run: func(_ context.Context, t *conformance.T) { (&search{generator: g, t: t}).run() },
		})
	}
	return cases
}

// inputsPerRound also bounds the connections that one testee process is left with.
const inputsPerRound = 60

// A search is one round of a generator.
type search struct {
	generator
	t      *conformance.T
	worker *worker // nil after an input that did not pass
}

func (s *search) run() {
	defer s.stopWorker()
	if raw := s.t.Replaying(); raw != nil {
		var in edits
		if err := json.Unmarshal(raw, &in); err != nil {
			s.t.Inconclusive("the steps of the replay cannot be read: %v", err)
		} else if err := in.check(s.all); err != nil {
			s.t.Inconclusive("the steps of the replay are invalid: %v", err)
		}
		s.report(in, s.alone(in))
		return
	}
	drawn := s.draw(s.t.Rand(), s.t.Sessions(inputsPerRound), s.usable)
	if len(drawn) == 0 {
		s.t.Unsupported("the testee's hello lists nothing that these inputs need")
	}
	if s.known(nil) {
		s.t.Blocked("prerequisite", "the client fails without any generated input")
	}
	passed, start := 0, time.Now()
	var undecided conformance.CaseResult
	// The empty input comes first: what a client gets wrong in every session must not be blamed on an edit.
	for i, in := range slices.Insert(drawn, 0, nil) {
		if i > 1 && (s.t.TimeUp() || passed > 0 && time.Since(start) > s.t.Timing().Reply) {
			break
		}
		if s.known(in) {
			continue
		}
		res := s.try(in)
		if res.Verdict.Deviation() {
			if in = s.shrink(in); s.known(in) {
				continue
			}
			res = s.alone(in)
		}
		switch {
		case res.Verdict.Deviation() || res.Verdict != conformance.Pass && i == 0:
			s.report(in, res)
			return
		case res.Verdict != conformance.Pass:
			undecided = res
		case i > 0:
			passed++
		}
	}
	if s.t.Note("inputs", "%d passed", passed); passed > 0 {
		s.t.Step()
	} else if undecided.Verdict != "" {
		s.report(nil, undecided)
	} else {
		s.t.Blocked("prerequisite", "every input has a feature that the client is known to fail at")
	}
}

func (s *search) usable(k kind) bool {
	t := wire.NewT(s.t)
	return (k.versions == nil || slices.Contains(k.versions, t.Version())) && !slices.ContainsFunc(k.needs, func(option string) bool { return !t.Has(option) })
}

// reason identifies a finding by the kinds that are left after shrinking, of which it names the last two.
func (s *search) reason(kinds []kind) string {
	inputs := []string{"the plainest message"}
	if len(kinds) > 0 {
		inputs = nil
	}
	for _, k := range slices.Backward(kinds[max(0, len(kinds)-2):]) {
		inputs = append(inputs, strings.TrimSpace(k.what+" "+k.where))
	}
	return fmt.Sprintf("a STOMP %s client %s %s", s.t.Version(), s.verb, strings.Join(inputs, ", together with "))
}

// known reports whether an input has all that a finding of the campaign needs. Playing it would cost a timeout and show nothing new.
func (s *search) known(in edits) bool {
	reported := func(kinds ...kind) bool {
		reason := s.reason(kinds)
		return slices.ContainsFunc(s.laws, func(law string) bool { return s.t.Reported(law, reason) })
	}
	kinds := in.kinds(s.all, true)
	for i, k := range kinds {
		if reported(k) || slices.ContainsFunc(kinds[:i], func(earlier kind) bool { return reported(earlier, k) }) {
			return true
		}
	}
	return reported()
}

func (s *search) shrink(in edits) edits {
	deadline := time.Now().Add(4 * s.t.Timing().Reply)
	shows := func(less edits) bool { return less.check(s.all) == nil && s.try(less).Verdict.Deviation() }
	in = shrink.Minimise(in, deadline, shows)
	for i := range in {
		for _, e := range in[i].simpler(s.all) {
			if less := slices.Replace(slices.Clone(in), i, i+1, e); s.usable(kindNamed(s.all, e.Kind)) && time.Now().Before(deadline) && shows(less) {
				in = less
				break
			}
		}
	}
	return in
}

// alone plays an input in a new process, with the full deadlines.
func (s *search) alone(in edits) conformance.CaseResult {
	s.stopWorker()
	return s.t.Try(runClient(func(c *clientT) { s.play(c, in, false) }))
}

// report makes the outcome of one input that of the round.
func (s *search) report(in edits, res conformance.CaseResult) {
	at := slices.IndexFunc(res.Findings, func(f conformance.Finding) bool { return f.Verdict == res.Verdict && f.Verdict.Deviation() })
	if at >= 0 {
		f := res.Findings[at]
		f.Reason = s.reason(in.kinds(s.all, false))
		s.t.Steps(append(edits{}, in...))
		s.t.Adopt(res, f)
		return
	}
	switch s.t.Adopt(res); res.Verdict {
	case conformance.Pass:
		s.t.Step()
	case conformance.Unsupported, conformance.Info:
		s.t.Unsupported("%s", res.Reason)
	default:
		s.t.Inconclusive("no input could be judged: %s", res.Reason)
	}
}

// A worker plays inputs in one testee process until one does not pass, since starting a process costs more than many inputs.
type worker struct {
	inputs chan edits
	passed chan struct{}
	ended  chan conformance.CaseResult
}

// try plays an input in a hurry.
func (s *search) try(in edits) conformance.CaseResult {
	fresh := s.worker == nil
	if fresh {
		w := &worker{make(chan edits, 1), make(chan struct{}), make(chan conformance.CaseResult, 1)}
		s.worker = w
		go func() { w.ended <- s.t.Try(runClient(func(c *clientT) { w.serve(c, s.generator) })) }()
	}
	s.worker.inputs <- in
	select {
	case <-s.worker.passed:
		return conformance.CaseResult{Verdict: conformance.Pass}
	case res := <-s.worker.ended:
		// An earlier session may be why this one could not be judged.
		if s.worker = nil; !fresh && !res.Verdict.Deviation() && res.Verdict != conformance.Unsupported {
			return s.try(in)
		}
		return res
	}
}

func (w *worker) serve(c *clientT, g generator) {
	for in := range w.inputs {
		c.Rewind()
		c.situation, c.condition, c.taken, c.suspects, c.acked = "", "", nil, nil, event{}
		// After the trial's deadline no check counts any more.
		if g.play(c, in, true); c.Verdict() != conformance.Pass || c.Context().Err() != nil {
			return
		}
		w.passed <- struct{}{}
	}
}

func (s *search) stopWorker() {
	if s.worker != nil {
		close(s.worker.inputs)
		<-s.worker.ended
		s.worker = nil
	}
}
