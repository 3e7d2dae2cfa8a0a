package sseserver

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A trace is what a case of steps has played, and the expectation that it is checking.
type trace struct {
	users []*wire.Session
	steps []repro.FeedStep
	claim repro.FeedStep

	exchange []repro.Record // that shows the finding of a witness
}

func (t *trace) add(s repro.FeedStep) {
	if s.Do != repro.FeedPublish || s.N > 0 {
		t.steps = append(t.steps, s)
	}
}

// repeatCrowd gives a script more tries than the case has needed, since a crash at a departure is a race.
func (t *trace) repeatCrowd() {
	if i := slices.IndexFunc(t.steps, func(s repro.FeedStep) bool { return s.Do == repro.FeedGather }); i >= 0 {
		t.steps = append(t.steps, slices.Repeat([]repro.FeedStep{t.steps[i], {Do: repro.FeedDisperse, N: inFlight}}, 10)...)
	}
}

func (h *history) record(action repro.FeedAction, reader string, n int) {
	h.trace.add(repro.FeedStep{Do: action, Reader: reader, N: n})
}

func (h *history) claim(action repro.FeedAction, reader string, n int) {
	h.trace.claim = repro.FeedStep{Do: action, Reader: reader, N: n}
}

// scriptSteps returns the steps and their claim. A short session with a flood comes twice, since the attempt that has confirmed the
// finding was not the server's first overflow.
func (h *history) scriptSteps() []repro.FeedStep {
	const short = 40
	once := append(slices.Clone(h.trace.steps), h.trace.claim)
	if len(once) > short || !slices.ContainsFunc(once, func(s repro.FeedStep) bool { return s.Size > 0 }) {
		return once
	}
	var leave []repro.FeedStep
	for _, name := range h.names() {
		leave = append(leave, repro.FeedStep{Do: repro.FeedLeave, Reader: name})
	}
	return slices.Concat(once, leave, once)
}

// script returns the program of the steps so far. Its exchange has them in words, since the bytes may be those of thousands of requests.
func (h *history) script(finding conformance.Finding) (*repro.Repro, repro.Outcome, error) {
	if h.witness != nil {
		return h.witness.script()
	}
	var outcome repro.Outcome
	if finding.Kind == conformance.SymptomCrash {
		h.claim(repro.FeedServed, "", int(h.Profile().Timing().Reply.Milliseconds()))
		h.trace.repeatCrowd()
	}
	switch {
	case h.HTTP().Base64 != "" || slices.ContainsFunc(h.subscribers, (*subscriber).Compressed):
		return nil, outcome, errFormat
	case len(h.trace.steps) == 0, h.trace.claim.Do == "", h.trace.claim.Do == repro.FeedExact && (h.HTTP().Lossy || h.HTTP().Publish.Events > 1):
		return nil, outcome, wire.ErrNoProgram
	}
	h.Replica = ""
	p := h.NewProgram()
	p.Feed = &repro.Feed{Steps: h.scriptSteps(), ID: h.HTTP().ID}
	if h.promisesNotice() {
		p.Feed.Routine = h.routine
	}
	for _, user := range h.trace.users {
		client, err := p.FeedClient(user)
		if err != nil {
			return nil, outcome, err
		}
		p.Feed.Clients = append(p.Feed.Clients, client)
	}
	for _, s := range p.Feed.Steps {
		outcome.Exchange = append(outcome.Exchange, repro.Record{Dir: "-", Raw: s.String()})
	}
	_, err := p.Python(repro.Heading{})
	return &p.Repro, outcome, err
}

// attachScript is for a case that the runner does not explain.
func (h *history) attachScript(s conformance.Symptom) {
	program, outcome, err := h.script(conformance.Finding{Symptom: s})
	if err != nil {
		program = &repro.Repro{None: err.Error()}
	}
	casecontext.EvidenceOf(h.Context()).Attach(s.Headline, program)
	var records []conformance.Record
	for _, r := range outcome.Exchange {
		records = append(records, conformance.Record{Dir: r.Dir, Text: r.Raw})
	}
	h.Exhibit(s.Headline, records)
}
