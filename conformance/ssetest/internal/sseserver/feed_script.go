package sseserver

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A trace is what a feed has played, and the expectation that it is checking.
type trace struct {
	users []*wire.Session
	steps []repro.FeedStep
	claim repro.FeedStep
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

func (f *feed) record(action repro.FeedAction, reader string, n int) {
	f.trace.add(repro.FeedStep{Do: action, Reader: reader, N: n})
}

func (f *feed) claim(action repro.FeedAction, reader string, n int) {
	f.trace.claim = repro.FeedStep{Do: action, Reader: reader, N: n}
}

// scriptSteps returns the steps and their claim. A short session with a flood comes twice, since the attempt that has confirmed the
// finding was not the server's first overflow.
func (f *feed) scriptSteps() []repro.FeedStep {
	const short = 40
	once := append(slices.Clone(f.trace.steps), f.trace.claim)
	if len(once) > short || !slices.ContainsFunc(once, func(s repro.FeedStep) bool { return s.Size > 0 }) {
		return once
	}
	var leave []repro.FeedStep
	for _, name := range f.names() {
		leave = append(leave, repro.FeedStep{Do: repro.FeedLeave, Reader: name})
	}
	return slices.Concat(once, leave, once)
}

// script returns the program of the steps so far. Its exchange has them in words, since the bytes may be those of thousands of requests.
func (f *feed) script(finding conformance.Finding) (*repro.Repro, repro.Outcome, error) {
	var outcome repro.Outcome
	if finding.Kind == conformance.SymptomCrash {
		f.claim(repro.FeedServed, "", int(f.Profile().Timing().Reply.Milliseconds()))
		f.trace.repeatCrowd()
	}
	switch {
	case f.HTTP().Base64 != "" || slices.ContainsFunc(f.subscribers, (*subscriber).Compressed):
		return nil, outcome, errFormat
	case len(f.trace.steps) == 0, f.trace.claim.Do == "", f.trace.claim.Do == repro.FeedExact && (f.HTTP().Lossy || f.HTTP().Publish.Events > 1):
		return nil, outcome, wire.ErrNoProgram
	}
	f.Replica = ""
	p := f.NewProgram()
	p.Feed = &repro.Feed{Steps: f.scriptSteps(), ID: f.HTTP().ID}
	if f.promisesNotice() {
		p.Feed.Routine = f.routine
	}
	for _, user := range f.trace.users {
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
func (f *feed) attachScript(s conformance.Symptom) {
	program, outcome, err := f.script(conformance.Finding{Symptom: s})
	if err != nil {
		program = &repro.Repro{None: err.Error()}
	}
	casecontext.From(f.Context()).Attach(s.Headline, program)
	var records []conformance.Record
	for _, r := range outcome.Exchange {
		records = append(records, conformance.Record{Dir: r.Dir, Text: r.Raw})
	}
	f.Exhibit(s.Headline, records)
}
