package check

import (
	"maps"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// KeepSteps begins a new script.
func (t *T) KeepSteps() { t.Trace, t.Heavy = &Trace{Users: []*wire.Session{t.Session}}, true }

// A Trace is what a case of steps has played, and the expectation that it is checking.
type Trace struct {
	Users []*wire.Session
	Steps []repro.FeedStep
	Claim repro.FeedStep

	exchange []repro.Record // that shows the finding of a witness
}

// Add appends a step, unless it publishes nothing.
func (t *Trace) Add(s repro.FeedStep) {
	if s.Do != repro.FeedPublish || s.N > 0 {
		t.Steps = append(t.Steps, s)
	}
}

// open returns the readers that have a stream after the steps.
func (t *Trace) open() []string {
	has := map[string]bool{}
	for _, s := range t.Steps {
		switch s.Do {
		case repro.FeedSubscribe, repro.FeedResume, repro.FeedCut:
			has[s.Reader] = true
		case repro.FeedLeave, repro.FeedReset:
			delete(has, s.Reader)
		}
	}
	return slices.Sorted(maps.Keys(has))
}

// repeatCrowd gives a script more tries than the case has needed, since a crash at a departure is a race.
func (t *Trace) repeatCrowd() {
	if i := slices.IndexFunc(t.Steps, func(s repro.FeedStep) bool { return s.Do == repro.FeedGather }); i >= 0 {
		t.Steps = append(t.Steps, slices.Repeat([]repro.FeedStep{t.Steps[i], {Do: repro.FeedDisperse, N: feed.InFlight}}, 10)...)
	}
}

// AddStep appends a step to the script.
func (t *T) AddStep(action repro.FeedAction, reader string, n int) {
	t.Trace.Add(repro.FeedStep{Do: action, Reader: reader, N: n})
}

// Claim sets the expectation that ends the script.
func (t *T) Claim(action repro.FeedAction, reader string, n int) {
	t.Trace.Claim = repro.FeedStep{Do: action, Reader: reader, N: n}
}

// scriptSteps returns the steps and their claim. A short session with a flood comes twice, since the attempt that has confirmed the
// finding was not the server's first overflow.
func (t *T) scriptSteps() []repro.FeedStep {
	const short = 40
	once := append(slices.Clone(t.Trace.Steps), t.Trace.Claim)
	if len(once) > short || !slices.ContainsFunc(once, func(s repro.FeedStep) bool { return s.Size > 0 }) {
		return once
	}
	var leave []repro.FeedStep
	for _, name := range t.Trace.open() {
		leave = append(leave, repro.FeedStep{Do: repro.FeedLeave, Reader: name})
	}
	return slices.Concat(once, leave, once)
}

// script returns the program of the steps so far. Its exchange has them in words, since the bytes may be those of thousands of requests.
func (t *T) script(finding conformance.Finding) (*repro.Repro, repro.Outcome, error) {
	if err := t.unscriptedResume(); err != nil {
		return nil, repro.Outcome{}, err
	}
	if t.Witness != nil {
		return t.witnessScript()
	}
	var outcome repro.Outcome
	if finding.Kind == conformance.SymptomCrash {
		t.Claim(repro.FeedServed, "", int(t.Profile().Timing().Reply.Milliseconds()))
		t.Trace.repeatCrowd()
	}
	switch {
	case t.HTTP().Base64 != "" || slices.ContainsFunc(t.Streams, (*feed.Reader).Compressed):
		return nil, outcome, errFormat
	case len(t.Trace.Steps) == 0, t.Trace.Claim.Do == "", t.Trace.Claim.Do == repro.FeedExact && (t.HTTP().Lossy || t.HTTP().Publish.Events > 1):
		return nil, outcome, wire.ErrNoProgram
	}
	t.Replica = ""
	p := t.NewProgram()
	p.Feed = &repro.Feed{Steps: t.scriptSteps(), ID: t.HTTP().ID}
	if t.PromisesNotice() {
		p.Feed.Routine = t.Routine
	}
	for _, user := range t.Trace.Users {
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

// AttachScript is for a case that the runner does not explain.
func (t *T) AttachScript(s conformance.Symptom) {
	program, outcome, err := t.script(conformance.Finding{Symptom: s})
	if err != nil {
		program = &repro.Repro{None: err.Error()}
	}
	casecontext.EvidenceOf(t.Context()).Attach(s.Headline, program)
	var records []conformance.Record
	for _, r := range outcome.Exchange {
		records = append(records, conformance.Record{Dir: r.Dir, Text: r.Raw})
	}
	t.Exhibit(s.Headline, records)
}
