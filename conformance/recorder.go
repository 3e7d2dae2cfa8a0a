package conformance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance/internal/files/outdir"
	"github.com/assay/assay/conformance/internal/runner/liveness"
	"github.com/assay/assay/conformance/internal/search/campaign"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/text/redact"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/spec"
)

// A recorder owns the result of a run and its file. Cases may be recorded from several goroutines.
type recorder struct {
	*environment
	file   *os.File // nil: the run has no folder
	writer *Writer
	watch  *watched // nil unless the run is a watch, whose cases cannot be run again

	mu         sync.Mutex
	result     Result
	counts     Counts
	total      int // instances that are run at all
	unfinished int // cases that the end of the run has kept from being judged
	writeErr   error
}

// watched is what the result of a watch says of its traffic.
type watched struct {
	connections, unread int
	usage               *result.Usage
}

// createResult replaces the files of an earlier run by an empty result file, if the run has a folder.
func (r *recorder) createResult() (closeFile func(), err error) {
	if r.cfg.Out == "" {
		return func() {}, nil
	}
	if err := outdir.Clear(r.cfg.Out, r.cfg.Keep); err != nil {
		return nil, fmt.Errorf("result: %w", err)
	}
	f, err := os.Create(filepath.Join(r.cfg.Out, "result.jsonl"))
	if err != nil {
		return nil, fmt.Errorf("result: %w", err)
	}
	r.file, r.writer, r.result.Dir = f, NewWriter(redact.Writer(f)), r.cfg.Out
	return func() { _ = f.Close() }, nil
}

func referenceName(title, target string) string {
	if title == target {
		return "Assay's reference"
	}
	return "Assay's reference, as " + title
}

func (r *recorder) header(ctx context.Context, probed bool) {
	kind := r.cfg.Kind
	if kind == "" {
		kind = "real"
		if r.cfg.Target.Reference() {
			kind = "in-process"
		}
	}
	target := r.masker.With(Redact, r.cfg.Target.Spec)
	name := cmp.Or(r.masker.Text(r.cfg.Title), r.cfg.Profile.Title, target)
	if r.reference != nil && name != r.reference.Profile.Title {
		name = referenceName(name, target) // the user's title must not make it look like the user's software
	}
	h := Header{
		Assay: r.cfg.Program, Suite: r.suite.Name, Title: r.suite.Title, Target: target, Name: name, Kind: kind,
		Profile: r.cfg.Profile.Name, Software: r.caps.Software, Versions: r.caps.Versions,
		Behaviour: r.caps.Behaviour,
		Started:   r.started.UTC(), Seed: r.cfg.Seed, Nonce: r.cfg.Nonce, Timing: r.timing,
		Selection: r.cfg.Selection.Strings(), Command: r.cfg.commandLine(r.cfg.Selection), Scope: Scope, Laws: lawTexts(r.suite.Laws),
		Calibration: Calibration{Laws: r.laws.Hash(), Platform: platform(), Reference: "notrun"}, SetupFile: r.cfg.setupFile(),
	}
	switch {
	case r.cfg.Target.Reference():
		h.Calibration.Reference = "self"
		h.Calibration.Binary = BinaryHash()
	case probed && r.cfg.Calibrate != nil:
		h.Calibration = r.cfg.Calibrate(ctx, r.laws)
	}
	if r.watch != nil {
		h.Watched, h.Command, h.Scope, h.Usage = true, r.cfg.Command, watchScope, r.watch.usage
	}
	r.result.Header = h
	r.result.Header.Type, r.result.Header.Schema = "header", SchemaVersion
	if r.writer != nil {
		r.writeErr = r.writer.Header(h)
	}
}

// lawTexts leaves out the laws that every reader of a result has.
func lawTexts(laws []spec.Law) (texts []LawText) {
	builtIn, _ := spec.Load() // the run has loaded them
	for _, l := range laws {
		if _, known := builtIn.Law(l.ID); known {
			continue
		}
		texts = append(texts, LawText{
			ID: l.ID, Level: l.Level, Title: l.Title, Statement: l.Statement, Source: l.Source, Basis: l.Basis, Role: l.Role,
			Versions: l.Versions, Check: l.Check, Notes: l.Notes, Withdrawn: l.Withdrawn,
		})
	}
	return texts
}

// record counts and writes one final result.
func (r *recorder) record(res CaseResult) {
	if res.Unfinished && r.tooLateToBegin() {
		res.Reason = errTimeLimit.Error()
	}
	if res.Denied && res.Verdict == Inconclusive && r.health.WearIsDefect() {
		res.Verdict, res.BlockedBy, res.OutOfTime = Blocked, r.processID(liveness.WearsOutName), false
		res.Reason = res.BlockedBy + ": " + res.Reason
	}
	res.BarsBaseline = res.Verdict == Inconclusive && (res.Unanswered || res.BarsBaseline) && r.cfg.For == 0 && !r.isListed(res.ID)
	res.Origin = nil // it holds on to all that the case read
	res.InWatch = r.watch != nil
	res.Command = r.cfg.commandLine(Selection{Only: []string{campaign.WithoutRound(res.ID)}})
	if res.InWatch || res.OfRun || len(r.cases.all) == 1 && r.cases.all[0].Case.Lasts > 0 {
		res.Command = r.result.Header.Command
	}
	r.mu.Lock()
	if r.cfg.Out != "" && !res.InWatch && !res.OfRun && (res.Verdict == Fail || res.Verdict == Lax || res.Suspect) {
		name, err := r.writeReplay(res)
		if err != nil && r.writeErr == nil {
			r.writeErr = err
		}
		res.Replay = name
	}
	r.counts[res.Verdict]++
	if res.OfRun {
		r.total++
	}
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
func (r *recorder) amend(res CaseResult) {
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
func (r *recorder) rewrite() {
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

// countsSoFar returns the number of cases with each verdict.
func (r *recorder) countsSoFar() Counts {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.counts)
}

// foundBefore returns what a case that comes last may leave out. That includes what the baseline lists, since a shard has seen
// only some of the cases. What it lists for those that are still to come has to be found again.
func (r *recorder) foundBefore(toCome []Instance) (e casecontext.Earlier) {
	r.mu.Lock()
	defer r.mu.Unlock()
	apart := func(id string) bool {
		name, _, _ := strings.Cut(id, "@")
		return slices.ContainsFunc(r.suite.Cases, func(c Case) bool { return c.Apart && c.ID == name })
	}
	for _, c := range r.result.Cases {
		if !c.Verdict.Deviation() || apart(c.ID) {
			continue
		}
		e.Cases = append(e.Cases, c.ID)
		for _, f := range c.Findings {
			if f.Verdict.Deviation() {
				e.Laws, e.Headlines = append(e.Laws, f.Law, cmp.Or(f.Checked, f.Law)), append(e.Headlines, f.Base())
			}
		}
	}
	if b := r.cfg.Baseline; b != nil {
		for _, entry := range b.Entries {
			ran := slices.ContainsFunc(r.result.Cases, func(c CaseResult) bool { return c.Verdict != NotRun && c.ID == entry.Case })
			if !ran && !apart(entry.Case) && !slices.ContainsFunc(toCome, func(in Instance) bool { return in.ID() == entry.Case }) {
				e.Cases, e.Laws = append(e.Cases, entry.Case), append(e.Laws, entry.ListedLaws()...)
			}
		}
	}
	return e
}
