package sabotage

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// A Run is what came of a suite under sabotage.
type Run struct {
	*conformance.Result
	Fault Fault
	// Took is the time of the whole run, and Lasted that from the beginning of the fault on.
	Took, Lasted time.Duration

	accept     bool
	tookEffect bool
	// missed has, by case, a unit that was spoiled while an attempt of that case was waiting.
	missed map[string]Unit
	// longest has the time of the longest attempt of each case.
	longest  map[string]time.Duration
	attempts map[string]*attempt // the attempt in which each unit of missed was spoiled
}

// Run runs a suite, in a test under [virtual.Test], on a target that is reached through the saboteur.
func (s *Saboteur) Run(t testing.TB, suite *conformance.Suite, cfg conformance.Config) *Run {
	t.Helper()
	run := &Run{Fault: s.fault, accept: cfg.Accept, missed: map[string]Unit{}, longest: map[string]time.Duration{}, attempts: map[string]*attempt{}}
	ctx := virtual.Context(t)
	ctx = network.With(ctx, notingNetwork{network.From(ctx), &s.dialled})
	// A run that would never end has to fail the test, and not hang it.
	ctx, cancel := context.WithTimeout(ctx, time.Hour)
	defer cancel()
	began := time.Now()
	res, err := conformance.Run(ctx, run.following(suite), cfg)
	if err != nil {
		t.Fatalf("%v: %v", s.fault, err)
	}
	run.Result, run.Took, run.tookEffect = res, time.Since(began), s.TookEffect()
	if s.hasBegun() {
		run.Lasted = time.Since(s.began)
	}
	return run
}

// following returns the suite with each attempt of a case noted in its context.
func (r *Run) following(suite *conformance.Suite) *conformance.Suite {
	share := suite.Share
	if share == nil {
		share = func(ctx context.Context, _ conformance.Capabilities, c *conformance.Case, start conformance.Start) conformance.CaseResult {
			return start(ctx, c.Run)
		}
	}
	var mu sync.Mutex
	followed := *suite
	followed.Share = func(ctx context.Context, caps conformance.Capabilities, c *conformance.Case, start conformance.Start) conformance.CaseResult {
		if casecontext.Within(ctx) {
			return share(ctx, caps, c, start) // a trial
		}
		a, began := &attempt{}, time.Now()
		res := share(withAttempt(ctx, func() *attempt { return a }), caps, c, start)
		mu.Lock()
		defer mu.Unlock()
		r.longest[res.ID] = max(r.longest[res.ID], time.Since(began))
		if unit, found := a.missed(); found {
			r.missed[res.ID], r.attempts[res.ID] = unit, a
		}
		return res
	}
	return &followed
}

// OnlyAwaited is for a suite whose cases get frames that they are not about. It forgives a case a unit unless it has taken at least
// wait longer than in the calm run.
func (r *Run) OnlyAwaited(calm *Run, wait time.Duration) {
	maps.DeleteFunc(r.missed, func(id string, _ Unit) bool { return r.longest[id] < calm.longest[id]+wait })
}

// Forgive is for the cases that have had no way to notice what they have missed.
func (r *Run) Forgive(blind func(c conformance.CaseResult, missed Unit) bool) {
	for _, c := range r.Cases {
		if blind(c, r.missed[c.ID]) {
			delete(r.missed, c.ID)
		}
	}
}

// ForgiveEndedBy is for the units that a correct target need not send, and without which a session ends unjudged. It forgives each
// case, and each round of a campaign, that has missed such a unit.
func (r *Run) ForgiveEndedBy(optional func(Unit) bool) {
	maps.DeleteFunc(r.missed, func(id string, _ Unit) bool { return r.attempts[id].hasSpoiled(optional) })
}

// Check fails the test for each breach of the rules. calm is the same run without a fault, and bound is how long this one may take.
func (r *Run) Check(t testing.TB, calm *Run, bound time.Duration) {
	t.Helper()
	breaches := r.Breaches(calm, bound)
	for _, breach := range breaches {
		t.Errorf("%v: %s", r.Fault, breach)
	}
	for _, c := range r.Cases {
		if unit, missed := r.missed[c.ID]; missed && breaches != nil {
			t.Logf("%s has missed %.200q, and is %s after %d attempts: %s %v", c.ID, unit.Bytes, c.Verdict, c.Attempts, c.Reason, c.Notes)
		}
	}
}

// Breaches returns what [Run.Check] reports.
func (r *Run) Breaches(calm *Run, bound time.Duration) (breaches []string) {
	add := func(format string, args ...any) { breaches = append(breaches, fmt.Sprintf(format, args...)) }
	if r.Took > bound {
		add("the run took %v, and may take %v", r.Took.Round(time.Second), bound)
	}
	// The probe and the health checks try again, and a unit that only they have missed has no bearing on a verdict.
	matters := len(r.missed) > 0 || r.tookEffect && r.Fault.Kind.isTotal()
	writesBaseline := r.accept && r.UnfitForBaseline() == ""
	switch {
	case !matters:
	case !r.accept && r.Footer.Exit == conformance.ExitHeld && r.Footer.Counts[conformance.Lax] == 0:
		add("the run exits with 0")
	case writesBaseline && r.Fault.Kind.isTotal():
		add("a baseline is written of a target that has stopped working")
	case writesBaseline && !slices.ContainsFunc(r.Cases, hasFinding) && !(r.losesOften() && r.listsEachMissAsBlocked()):
		add("a baseline is written that lists no finding")
	}
	for _, c := range r.Cases {
		if unit, spoiled := r.missed[c.ID]; spoiled && (c.Verdict == conformance.Pass || c.Verdict == conformance.Info) && !r.losesOften() {
			add("%s is %s without having got %q", c.ID, c.Verdict, unit.Bytes[:min(len(unit.Bytes), 120)])
		}
		if c.Verdict == conformance.Unsupported && !c.Applies && calm.decides(c.ID) && !r.losesOften() {
			add("%s is unsupported, although the target has what it needs: %s", c.ID, c.Reason)
		}
		for _, f := range c.Findings {
			if f.Conditional && f.Verdict.Deviation() && c.Verdict.Decided() {
				add("%s names a condition that the fault does not have: %s", c.ID, f.Headline)
			}
		}
	}
	return breaches
}

// losesOften reports whether the same message may be lost in every repeat. Nothing tells that from a target's choice not to deliver it.
func (r *Run) losesOften() bool { return r.Fault.Kind == Drop && r.Fault.Every <= 20 }

// listsEachMissAsBlocked reports whether no case that has missed a unit claims to have tested anything.
func (r *Run) listsEachMissAsBlocked() bool {
	return !slices.ContainsFunc(r.Cases, func(c conformance.CaseResult) bool {
		_, missed := r.missed[c.ID]
		return missed && c.Verdict != conformance.Blocked
	})
}

func hasFinding(c conformance.CaseResult) bool {
	return c.Verdict.Deviation() && slices.ContainsFunc(c.Findings, func(f conformance.Finding) bool { return f.Verdict.Deviation() })
}

func (r *Run) decides(id string) bool {
	return slices.ContainsFunc(r.Cases, func(c conformance.CaseResult) bool { return c.ID == id && c.Verdict.Decided() })
}
