package conformance

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/schedule"
)

// A Fuzzer probes a target once and then runs one generated session for each input, so that a coverage-guided fuzzer can choose the
// sessions. It is not safe for concurrent use.
type Fuzzer struct {
	// Known, if not nil, reports whether a failure needs no report. It is then neither shrunk nor repeated. It must be safe for concurrent use.
	Known func(Finding) bool
	// Direct, if not nil, has the handler of Config.Adapter. A first attempt then reaches it through [adapter.Direct], and has no
	// transcript. The repeat of a failure has one.
	Direct adapter.Opener
	// Brief makes Play return only the id and the verdict of a session that is judged and does not fail. Its texts then need no masking.
	Brief bool

	r      *runner
	stop   func()
	played int
	unseen evidence.Backlog

	cleaned chan struct{} // closed when the cleanup under way has ended; nil if there is none
}

// cleanUpEvery is the number of inputs whose leftovers one cleanup takes in a moment.
const cleanUpEvery = 500

// quickWatch is how long a first attempt watches for what must not come. A target on loopback answers well within it.
const quickWatch = 2 * time.Millisecond

// NewFuzzer probes the target and returns a Fuzzer for it. The suite must come from [Suite.Campaign].
func NewFuzzer(ctx context.Context, suite *Suite, cfg Config) (*Fuzzer, error) {
	cfg.Sessions = 1
	r, err := prepare(suite, cfg)
	if err != nil {
		return nil, err
	}
	f := &Fuzzer{r: r}
	r.dictionary, r.fuzzer = nil, f
	r.health.MaxRestarts = 0 // a search meets a known crash again and again
	if f.stop, err = r.connect(ctx); err != nil {
		return nil, err
	}
	if failed, alive := r.probe(ctx); !alive {
		f.stop()
		return nil, errors.New(failed.Reason)
	}
	return f, nil
}

// passesOver reports whether a finding would not fail a fuzz test.
func (f *Fuzzer) passesOver(found Finding) bool {
	return found.Verdict != Fail || f.Known != nil && f.Known(found)
}

// Generators returns the selected generators that the target supports.
func (f *Fuzzer) Generators() (usable []Instance) {
	for i, in := range f.r.cases.all {
		if _, unmet := f.r.unmet(in); f.r.cases.selected[i] && !unmet {
			usable = append(usable, in)
		}
	}
	return usable
}

// Play runs the session that input determines. The first attempt has short deadlines; if it fails or is undecided, the session is
// repeated with longer ones, unless all its failures are [Fuzzer.Known]. An error means that the target has stopped responding, or is a
// [*FaultError].
func (f *Fuzzer) Play(ctx context.Context, generator Instance, input []byte) (CaseResult, error) {
	if res, unmet := f.r.unmet(generator); unmet {
		return res, nil
	}
	if !f.cleanUpIfDue(ctx) {
		return blank(generator, NotRun, "the time went to the cleanup after earlier inputs"), nil
	}
	c := *generator.Case
	c.input, c.brief = append([]byte{}, input...), f.Brief
	in, hasty := Instance{&c, generator.Version}, f.r.timing.Scaled(0.5)
	hasty.Quiet = min(hasty.Quiet, quickWatch)
	first, fault := f.r.play(ctx, attempt{in: in, timing: hasty, number: 1})
	if fault != nil {
		return first, fault
	}
	if d := f.exit(ctx, in); d != nil {
		return f.blame(first, d)
	}
	if staysUnmasked(&c, first) {
		return blank(in, first.Verdict, ""), nil
	}
	if first.Verdict != Fail && !confirm.Unsure(first) {
		return first, nil
	}
	// A known symptom may also be that of a target which has stopped responding.
	if f.r.cfg.Revive != nil {
		if d := f.r.target.check(ctx, in.ID(), time.Now()); d != nil {
			return f.blame(first, d)
		}
	} else if err := f.checkHealth(ctx); err != nil {
		return first, err
	}
	if first.Verdict == Fail && f.r.allListed(first) {
		return first, nil
	}
	if first.Verdict == Fail {
		c.steps = first.ReplaySteps
	}
	c.brief = false
	patient := f.r.timing
	patient.Reply, patient.Close = 2*patient.Reply, 2*patient.Close
	again, fault := f.r.play(ctx, attempt{in: in, timing: patient, number: 2})
	if fault != nil {
		return again, fault
	}
	if d := f.exit(ctx, in); d != nil {
		return f.blame(again, d)
	}
	if first.Verdict != Fail && again.Verdict == Fail {
		return confirm.Moved(first, again, "undecided at first, then fail"), nil
	}
	return again, nil
}

// exit restarts a target whose process has ended, and returns its death; nil if it runs.
func (f *Fuzzer) exit(ctx context.Context, in Instance) *schedule.Death {
	if f.r.cfg.Revive == nil || !f.r.health.Crashes.Unread() {
		return nil
	}
	// The next input needs the target, whatever time this one has left.
	return f.r.target.check(context.WithoutCancel(ctx), in.ID(), time.Now())
}

// blame makes a death the finding of the latest session. It returns an error if the target has not come back.
func (f *Fuzzer) blame(res CaseResult, d *schedule.Death) (CaseResult, error) {
	if dead := f.r.health.Dead(); dead != "" {
		return res, errors.New(dead)
	}
	return f.r.target.blame(res, d.Details.(death)), nil
}

func staysUnmasked(c *Case, res CaseResult) bool {
	return c.brief && res.Verdict.Decided() && res.Verdict != Fail
}

// holdsBack reports whether the result of a session or of one of its trials may stay unmasked. What a session takes over from a trial is
// masked with its own result.
func (f *Fuzzer) holdsBack(res CaseResult, in Instance) bool {
	if !staysUnmasked(in.Case, res) {
		// Nothing is shown of a cleanup or a health check that passes.
		if in.Case.input != nil || res.Verdict != Pass {
			f.unseen.Teach(f.r.masker)
		}
		return false
	}
	if f.r.masker.Server != nil {
		f.unseen.Add(res.Transcript)
	}
	return true
}

// Explain returns a failure that Play has confirmed as the command would report it: each finding with the headline that experiments have
// given it, and with its smallest exchange. Findings keep their places, and stay as they are if ctx ends first.
func (f *Fuzzer) Explain(ctx context.Context, res CaseResult) CaseResult {
	res.Findings = slices.Clone(res.Findings)
	return f.r.explainer.explained(ctx, res)
}

// cleanUpIfDue reports false if ctx ends before the cleanup does. The next input then waits for the rest of it, since Go would take this
// one for hung.
func (f *Fuzzer) cleanUpIfDue(ctx context.Context) bool {
	if f.cleaned == nil {
		f.played++
		if f.played%cleanUpEvery != 0 {
			return true
		}
		f.cleaned = make(chan struct{})
		go func() {
			defer close(f.cleaned)
			f.r.player.cleanUp(ctx, true)
		}()
	}
	select {
	case <-f.cleaned:
		f.cleaned = nil
		return true
	case <-ctx.Done():
		return false
	}
}

// checkHealth returns an error if the target fails two health checks.
func (f *Fuzzer) checkHealth(ctx context.Context) error {
	if f.r.suite.Alive == nil {
		return nil
	}
	if alive, _ := f.r.target.ping(ctx, 1, 1); !alive {
		if alive, why := f.r.target.ping(ctx, 2, 2); !alive && ctx.Err() == nil {
			return errors.New(f.r.health.Unconfirmed(why))
		}
	}
	return nil
}

// Close runs the suite's cleanup. It waits for a delayed crash, and returns an error if the target no longer responds.
func (f *Fuzzer) Close(ctx context.Context) error {
	defer f.stop()
	if f.cleaned != nil {
		<-f.cleaned
	}
	f.r.player.cleanUp(ctx, true)
	f.r.health.CheckAtEnd(ctx)
	if f.r.health.Dead() != "" {
		return errors.New(f.r.health.Dead())
	}
	return errors.Join(f.r.player.faults...)
}

// Input returns the fuzzer's input, or nil unless a [Fuzzer] runs the case. [T.Rand] is then derived from the input. A generator with an
// input runs one session, and shrinks it only briefly and only if it fails.
func (t *T) Input() []byte { return t.inst.Case.input }

// An inputSource makes each draw depend on one byte of its own, so that a mutation of the input changes little of the session.
type inputSource struct {
	input []byte
	draws uint64
}

func (s *inputSource) Uint64() uint64 {
	var b byte
	if s.draws < uint64(len(s.input)) {
		b = s.input[s.draws]
	}
	s.draws++
	return rand.NewPCG(uint64(b), s.draws).Uint64()
}
