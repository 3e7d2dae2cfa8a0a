package conformance

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance/internal/crash"
	"github.com/assay/assay/conformance/internal/evidence"
	"github.com/assay/assay/conformance/internal/liveness"
	"github.com/assay/assay/conformance/internal/shell"
	"github.com/assay/assay/conformance/result"
)

// A crash or a hang is a defect whether or not a case can be blamed. One that no case reports gets a result of its own, SUITE/process/NAME.

// recordDeaths records those results.
func (r *run) recordDeaths() {
	r.recordTesteeCrashes()
	if r.crashLaw() == "" {
		return
	}
	r.health.Crashes.Collect(r.health.Suspects.IDs())
	defects := r.health.Defects()
	// A result that says when the target stops serving is the better account of a hang.
	if hang := r.health.Hang(); hang != nil && defects == nil && !slices.ContainsFunc(r.result.Cases, reportsDeathWithoutCrash) {
		defects = append(defects, *hang)
	}
	for _, d := range defects {
		output := r.keptOutput()
		if d.Crash != nil {
			output = r.crashOutput(d.Crash)
		}
		f := r.deathFinding(d.Symptom, d.Seen)
		if d.Suspects != nil {
			addDoubt(&f, unknownTrigger(d.Suspects))
		}
		r.recordOwn(d.Name, CaseResult{Findings: []Finding{f}, Output: output})
	}
	for _, c := range r.unreportedCrashes() {
		f := r.deathFinding(c.Symptom(), fmt.Sprintf("the process crashed %s (%s)", english.Plural(len(c.At), "time", ""), c.Status))
		addDoubt(&f, unknownTrigger(c.Suspects))
		r.recordOwn(c.Key, CaseResult{Findings: []Finding{f}, Output: r.crashOutput(c.Report)})
	}
}

func reportsDeathWithoutCrash(c CaseResult) bool {
	return c.Verdict == Fail && slices.ContainsFunc(c.Findings, func(f Finding) bool { return f.Check == crash.Check && f.Crash == "" })
}

func unknownTrigger(suspects []string) string {
	if suspects == nil {
		return "Its trigger is not known"
	}
	return "Its trigger is not known; suspects, latest first: " + liveness.List(suspects)
}

func (r *run) crashLaw() string { return cmp.Or(r.suite.Death, r.suite.Crash) }

func (r *run) unreportedCrashes() []crash.Seen {
	return slices.DeleteFunc(r.health.Crashes.All(), func(c crash.Seen) bool { return r.reportsCrash(c.Key) })
}

func (r *run) reportsCrash(key string) bool {
	key = r.masker.Text(key)
	return slices.ContainsFunc(r.result.Cases, func(c CaseResult) bool { return c.Crash() == key })
}

var notInID = regexp.MustCompile(`[^a-z0-9]+`)

func (r *run) processID(name string) string {
	return r.suite.Name + result.ProcessGroup + strings.Trim(notInID.ReplaceAllString(strings.ToLower(r.masker.Text(name)), "-"), "-")
}

// recordOwn records a result with one finding that belongs to no case of the suite.
func (r *run) recordOwn(name string, res CaseResult) {
	res.Type, res.ID, res.Title = "case", r.processID(name), "the process keeps running"
	res.Verdict, res.Reason, res.Laws = Fail, res.Findings[0].Reason, []string{res.Findings[0].Law}
	res.OfRun, res.Intermittent = true, true
	r.total++
	r.record(evidence.Masked(res, r.masker))
}

func (r *run) crashOutput(c *crash.Report) []string {
	return r.maskedOutput(strings.Join(c.Output, "\n"))
}

// awaitExit gives a process that has closed its port the time to print its error and exit. The signal of a restart would hide both.
func (r *run) awaitExit() {
	if r.cfg.Exits == nil {
		return
	}
	for end := time.Now().Add(r.timing.Reply / 2); !r.health.Crashes.Unread() && time.Now().Before(end); {
		time.Sleep(10 * time.Millisecond)
	}
}

// crashOf returns the crash of a testee or an adapter; nil if it has had none.
func crashOf(p *shell.Process) *crash.Report {
	if p == nil || p.Alive() {
		return nil
	}
	return crash.Of(*p.Exit())
}

// noteTesteeCrash keeps an attempt that has failed by a crash, since the repeat that replaces it may pass. A crash that the case does not
// hold against the library may be that of the program around it.
func (r *run) noteTesteeCrash(res CaseResult) {
	report := originOf(res).crash
	i := slices.IndexFunc(res.Findings, isCrash)
	if report == nil || i < 0 {
		return
	}
	f := res.Findings[i]
	f.Symptom = report.Symptom()
	addDoubt(&f, "It crashed in "+res.ID+", and not when that was repeated")
	r.mu.Lock()
	defer r.mu.Unlock()
	r.testeeCrashes = append(r.testeeCrashes, CaseResult{ID: res.ID, Findings: []Finding{f}, Transcript: res.Transcript, Output: report.Output})
}

func isCrash(f Finding) bool { return f.Verdict == Fail && f.Consequence == Crashes }

func (r *run) recordTesteeCrashes() {
	reported := map[string]bool{}
	for _, seen := range r.testeeCrashes {
		// A campaign does not record a round whose findings it has already.
		i := slices.IndexFunc(r.result.Cases, func(c CaseResult) bool { return c.ID == seen.ID })
		if i < 0 || r.result.Cases[i].Verdict == Fail || r.result.Cases[i].Unconfirmed != "" {
			reported[seen.Findings[0].Crash] = true
		}
	}
	for _, seen := range r.testeeCrashes {
		if key := seen.Findings[0].Crash; !reported[key] {
			reported[key] = true
			r.recordOwn(key, seen)
		}
	}
}
