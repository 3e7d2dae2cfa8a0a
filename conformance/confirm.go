package conformance

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/liveness"
)

// confirmAtOnce is how many suspects are judged again at the same time, or half as many as cases run at first if that is more,
// so that a target is less loaded when it counts.
const confirmAtOnce = 4

// inParallel judges instances side by side. Suspects are judged again once the last instance has begun, since the load only falls
// from then on; those of a testee at once. Those whose verdict moves, and all of them once the target has died in this run, are then
// settled one by one with nothing beside. It returns those of later that have not passed meanwhile; see [Case.Idles].
func (r *run) inParallel(ctx context.Context, instances, later []Instance) []Instance {
	var (
		wg      sync.WaitGroup
		mu      sync.Mutex
		moved   []suspect
		passed  []Instance
		closed  closedResults
		begun   = make(chan struct{})
		running = make(slots, r.cfg.Parallel)
		again   = make(slots, max(confirmAtOnce, r.cfg.Parallel/2))
	)
	r.load = load{} // what ran before is over
	confirm := func(s suspect) {
		// The load of testees does not fall, since each repeat starts a process. A case that is a load holds up all timed repeats.
		if urgent := r.load.has(s.in.ID()) && !s.first.silent() && !s.first.timed(); !r.suite.Testees && !urgent {
			<-begun
		}
		if s.first.timed() {
			r.load.await(ctx, s.in.ID())
		}
		defer again.take()()
		if res, known := r.knownCause(ctx, s.first); known {
			r.record(res)
			return
		}
		res, held := r.again(ctx, s, running)
		// A doubt that more patience has cleared needs no run alone: its repeat is the first verdict.
		if !held && s.first.unsure() && res.Verdict.Decided() && !r.health.HasDied() {
			s.first, held = res, !suspicious(res)
			if !held {
				res, held = r.again(ctx, s, running)
			}
		}
		if held {
			defer running.take()()
			r.record(r.confirmed(ctx, res))
			return
		}
		mu.Lock()
		defer mu.Unlock()
		moved = append(moved, s)
	}
	tryIdle := func(long bool) {
		for _, in := range later {
			if !in.Case.Idles || in.Case.Long != long || r.oneByOne() {
				continue
			}
			wg.Go(func() {
				defer running.take()()
				defer r.load.settled(in.ID())
				if r.health.HasDied() || ctx.Err() != nil {
					return
				}
				res, fault := r.attempt(ctx, in, r.timing, 1)
				if fault == nil && res.Verdict == Pass {
					r.record(res)
					mu.Lock()
					defer mu.Unlock()
					passed = append(passed, in)
				}
			})
		}
	}
	tryIdle(true)
	for _, in := range instances {
		release := running.take()
		wg.Go(func() {
			defer r.load.settled(in.ID())
			restarts := r.health.Restarts()
			res, ok := r.first(ctx, in)
			switch {
			case ok && r.mayRestOnACrash(res):
				closed.add(closedResult{in, res, time.Now(), restarts})
			case ok:
				r.record(r.explained(ctx, res))
			}
			r.recordOutlived(&closed)
			release()
			if !ok {
				confirm(suspect{in, res})
			}
		})
	}
	close(begun)
	tryIdle(false)
	wg.Wait()
	for _, s := range moved {
		r.record(r.explained(ctx, r.settle(ctx, s.in, s.first)))
	}
	r.settleClosed(ctx, &closed)
	return slices.DeleteFunc(later, func(in Instance) bool { return slices.Contains(passed, in) })
}

// slots bound how many things run at a time.
type slots chan struct{}

func (s slots) take() (release func()) {
	s <- struct{}{}
	return func() { <-s }
}

// again repeats a suspect as settle does, at all scales at once, and tells whether the verdict held each time.
func (r *run) again(ctx context.Context, s suspect, running slots) (CaseResult, bool) {
	scales := s.first.scales()
	repeats := make([]CaseResult, len(scales))
	var wg sync.WaitGroup
	for i, scale := range scales {
		release := running.take()
		wg.Go(func() {
			defer release()
			if r.health.HasDied() || ctx.Err() != nil {
				return
			}
			res, fault := r.attempt(ctx, s.in, r.timing.Scaled(scale), i+2)
			r.observe(ctx, res, fault)
			if fault == nil {
				repeats[i] = res
			}
		})
	}
	wg.Wait()
	last := repeats[len(repeats)-1]
	if r.health.HasDied() || slices.ContainsFunc(repeats, func(res CaseResult) bool { return res.Verdict != s.first.Verdict }) {
		return last, false
	}
	defer running.take()()
	if last.silent() && !r.health.Check(ctx) {
		return last, false
	}
	if s.first.timed() {
		last.Timing = "steady"
	}
	return last, true
}

// silent reports whether the case ended because something did not come.
func (c CaseResult) silent() bool {
	return c.unsure() || c.Verdict == Fail && c.timed()
}

// unsure reports whether the case came to a doubt.
func (c CaseResult) unsure() bool { return c.Verdict == Inconclusive || c.Verdict == Blocked }

// scales are the factors by which the deadlines are multiplied when a verdict is judged again: half
// and double for one that rests on a deadline, more patience for a doubt.
func (c CaseResult) scales() []float64 {
	switch {
	case c.unsure():
		return []float64{2}
	case c.timed():
		return []float64{0.5, 2}
	default:
		return []float64{1}
	}
}

// settle confirms a suspect verdict, with no other case running, and returns the outcome. A verdict
// that moves is never a fail.
func (r *run) settle(ctx context.Context, in Instance, first CaseResult) CaseResult {
	if ctx.Err() == nil {
		if res := r.repeatAlone(ctx, in, first); ctx.Err() == nil {
			return res
		}
	}
	switch first.Verdict {
	case Fail, Lax:
		first.Verdict, first.Reason = Inconclusive, "interrupted before it could be confirmed: "+first.Reason
	case Inconclusive, Blocked:
		first = first.interrupted()
	}
	return first
}

func (r *run) repeatAlone(ctx context.Context, in Instance, first CaseResult) CaseResult {
	tries := 1
	if first.reused && r.health.Dead() == "" {
		// What earlier cases left in the process may have caused it.
		fresh, done := r.once(ctx, in, 1, &tries)
		if !suspicious(fresh) {
			fresh.Notes = append(fresh.Notes, Note{"reused process", fmt.Sprintf("%s in a process that had run other cases: %s", first.Verdict, first.Reason)})
		}
		first = fresh
		if done {
			return first
		}
	}
	if in.Case.Alone && r.mayBlame(in) && suspicious(first) && r.health.Dead() == "" && r.killer(ctx, in, &first) {
		// Nothing has run since the case but the dialogue that the target still had room for.
		return first
	}
	if suspicious(first) && r.health.Dead() == "" && (!r.health.Check(ctx) || r.health.HasDied()) && r.health.Dead() == "" {
		// The first verdict may be another case's doing: that one killed the target under this one.
		var done bool
		first, done = r.once(ctx, in, 1, &tries)
		if done {
			return first
		}
	}
	// A doubt that turns into a finding has to be confirmed like any other finding, hence twice around.
	for round := range 2 {
		if !suspicious(first) {
			break
		}
		if dead := r.health.Dead(); dead != "" {
			first.Verdict, first.Reason = Inconclusive, fmt.Sprintf("%s once, could not be judged again: %s", first.Verdict, dead)
			break
		}
		doubt := first.unsure()
		last, moved, cleared := first, "", true
		for _, scale := range first.scales() {
			var done bool
			last, done = r.once(ctx, in, scale, &tries)
			if !done && !doubt && last.unsure() {
				// A doubt neither confirms nor refutes what was found.
				scale *= liveness.Patience
				last, done = r.once(ctx, in, scale, &tries)
			}
			if done {
				return last
			}
			cleared = cleared && !suspicious(last)
			if last.Verdict != first.Verdict && moved == "" {
				moved = fmt.Sprintf("%s at first, %s at %g times the deadlines", first.Verdict, last.Verdict, scale)
			}
		}
		switch {
		case moved == "":
			if first.timed() {
				last.Timing = "steady"
			}
			return last
		case doubt && (round == 0 || !suspicious(last)):
			first = last
		case first.timed() && cleared:
			return r.stalled(ctx, in, first, moved, &tries)
		default:
			return movedVerdict(first, last, moved)
		}
	}
	return first
}

// stalled settles a verdict that rested on a deadline and that did not come again, not even with half the patience. When it
// stays away a third time, something stood still once, on either side, and the case is what it is otherwise; the report still
// says so.
func (r *run) stalled(ctx context.Context, in Instance, first CaseResult, moved string, tries *int) CaseResult {
	last, done := r.once(ctx, in, 1, tries)
	switch {
	case done:
	case suspicious(last):
		last = movedVerdict(first, last, moved)
	default:
		last.Timing = "sensitive"
		last.Notes = append(last.Notes, Note{"stall", moved + " and at the deadlines themselves"})
	}
	return last
}

// once runs an instance alone. done is true when its result is final: a fault of ours, or a case that
// killed the target.
func (r *run) once(ctx context.Context, in Instance, scale float64, tries *int) (res CaseResult, done bool) {
	*tries++
	res, fault := r.attempt(ctx, in, r.timing.Scaled(scale), *tries)
	r.observe(ctx, res, fault)
	return res, fault != nil || (r.health.HasDied() || res.silent()) && r.killer(ctx, in, &res)
}

// movedVerdict is the doubt that remains when a verdict did not hold.
func movedVerdict(first, last CaseResult, moved string) CaseResult {
	if first.timed() {
		last.Timing, last.Reason = "sensitive", "verdict moved: "+moved+lateCloseHint(first)
	} else {
		last.Timing, last.Reason = "", "not reproducible: "+moved
	}
	last.Verdict = Inconclusive
	if len(last.Findings) == 0 {
		last.Findings = first.Findings
	}
	return last
}

// timed reports whether the verdict rests on a deadline.
func (c CaseResult) timed() bool {
	for _, f := range c.Findings {
		if f.Timed && f.Verdict == c.Verdict {
			return true
		}
	}
	return false
}

// lateCloseHint returns the remedy for a verdict that moved because the target closed a connection late; empty for any other.
func lateCloseHint(res CaseResult) string {
	for _, f := range res.Findings {
		if f.Timed && f.Kind == SymptomStaysOpen && (f.Subject == "ERROR" || f.Subject == "DISCONNECT") {
			return "; the target closes late: if that is intended, raise deadlines.close in the profile"
		}
	}
	return ""
}
