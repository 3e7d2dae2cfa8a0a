package conformance

import (
	"errors"
	"io"
	"maps"
	"slices"

	"github.com/assay/assay/conformance/internal/campaign"
	"github.com/assay/assay/conformance/internal/liveness"
)

// record counts and writes one final result.
func (r *run) record(res CaseResult) {
	res.Origin = nil // it holds on to all that the case read
	if res.Unfinished && r.tooLateToBegin() {
		res.Reason = errTimeLimit.Error()
	}
	if res.Denied && res.Verdict == Inconclusive && r.health.WearIsDefect() {
		res.Verdict, res.BlockedBy, res.OutOfTime = Blocked, r.processID(liveness.WearsOutName), false
		res.Reason = res.BlockedBy + ": " + res.Reason
	}
	res.InWatch = r.watched
	res.Command = r.cfg.commandLine(Selection{Only: []string{campaign.WithoutRound(res.ID)}})
	if r.watched || res.OfRun || len(r.instances) == 1 && r.instances[0].Case.Lasts > 0 {
		res.Command = r.result.Header.Command
	}
	r.mu.Lock()
	if r.cfg.Out != "" && !r.watched && !res.OfRun && (res.Verdict == Fail || res.Verdict == Lax || res.Suspect) {
		name, err := r.writeReplay(res)
		if err != nil && r.writeErr == nil {
			r.writeErr = err
		}
		res.Replay = name
	}
	r.counts[res.Verdict]++
	if res.Unfinished {
		r.unfinished++
	}
	r.result.Cases = append(r.result.Cases, res)
	if r.writer != nil && r.writeErr == nil {
		r.writeErr = r.writer.Case(res)
	}
	p := Progress{Done: len(r.result.Cases) - r.counts[NotRun], Total: r.total, Last: res, Counts: maps.Clone(r.counts)}
	r.mu.Unlock()
	if r.cfg.Progress != nil && res.Verdict != NotRun {
		r.cfg.Progress(p)
	}
}

// amend replaces the result of a case that has been recorded already.
func (r *run) amend(res CaseResult) {
	r.mu.Lock()
	if i := slices.IndexFunc(r.result.Cases, func(c CaseResult) bool { return c.ID == res.ID }); i >= 0 {
		r.counts[r.result.Cases[i].Verdict]--
		r.result.Cases = slices.Delete(r.result.Cases, i, i+1)
		r.rewrite()
	}
	r.mu.Unlock()
	r.record(res)
}

// rewrite writes the result file again, after lines that it holds have changed.
func (r *run) rewrite() {
	if r.file == nil || r.writeErr != nil {
		return
	}
	_, err := r.file.Seek(0, io.SeekStart)
	r.writeErr = errors.Join(err, r.file.Truncate(0), r.writer.Header(r.result.Header))
	for _, c := range r.result.Cases {
		if r.writeErr == nil {
			r.writeErr = r.writer.Case(c)
		}
	}
}
