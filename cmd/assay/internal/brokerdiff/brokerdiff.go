// Package brokerdiff finds where two STOMP brokers or two clients behave differently, and confirms each difference by repeating it.
package brokerdiff

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
)

// repeats is how often a case must show a difference. What varies between runs of one broker is none.
const repeats = 4

// A Diff compares two targets.
type Diff struct {
	Suite    *conformance.Suite
	Configs  [2]conformance.Config
	Sessions stomptest.DiffOptions // without For none are generated; without Version the highest that both speak is used
	// Features is the suite of features and limits; nil: those are not compared.
	Features *conformance.Suite
	// Report writes the reports of each broker's first run.
	Report func(*conformance.Result) error
	// SaveReplay stores the n-th differing session and returns its file.
	SaveReplay func(version string, n int, d stomptest.SessionDifference) (string, error)
}

// Run compares the fixed cases, generated sessions and then the features. If it ends early, Stopped says why.
func (d Diff) Run(ctx context.Context) (out *report.Comparison, features []*conformance.Result) {
	out = &report.Comparison{A: "not run", B: "not run", Clients: d.Suite.Clients}
	versions, err := d.compareCases(ctx, out)
	if err == nil && len(versions) > 0 && d.Sessions.For > 0 {
		d.Sessions.Version = cmp.Or(d.Sessions.Version, slices.Max(versions))
		err = d.compareSessions(ctx, out)
	}
	// They come last, since the search for a limit may end a broker.
	if err == nil && d.Features != nil {
		features, err = d.measure(ctx)
	}
	if err != nil {
		out.Stopped = err.Error()
	}
	if features != nil {
		out.AddFeatures(features[0], features[1])
	}
	return out, features
}

// measure returns the results of Features on both brokers, or none.
func (d Diff) measure(ctx context.Context) (both []*conformance.Result, err error) {
	for _, cfg := range d.Configs {
		if v := cfg.Selection.Version; v != "" {
			cfg.Profile.Versions = []string{v}
		}
		cfg.Out, cfg.Selection, cfg.Command = filepath.Join(cfg.Out, "features"), conformance.Selection{}, ""
		res, err := conformance.Run(ctx, d.Features, cfg)
		if err != nil {
			return nil, err
		}
		if ctx.Err() != nil {
			return nil, errors.New("interrupted")
		}
		both = append(both, res)
	}
	return both, nil
}

// compareCases runs the fixed cases on both brokers, repeats those that differ, and returns the versions that both speak.
func (d Diff) compareCases(ctx context.Context, out *report.Comparison) ([]string, error) {
	var runs [2][]*conformance.Result
	names := [2]*string{&out.A, &out.B}
	for n := 0; n == 0 || n < repeats && len(out.Differences) > 0; n++ {
		// One after the other: both may be one broker, or share a machine.
		for i, cfg := range d.Configs {
			if n > 0 {
				cfg.Out, cfg.Selection = "", conformance.Selection{}
				for _, found := range out.Differences {
					cfg.Selection.Only = append(cfg.Selection.Only, found.Case)
				}
			}
			res, err := conformance.Run(ctx, d.Suite, cfg)
			if n == 0 && res != nil {
				err = errors.Join(err, d.Report(res))
			}
			if err != nil {
				return nil, err
			}
			if at := slices.IndexFunc(res.Cases, blockedByProbe); n > 0 && at >= 0 {
				return nil, fmt.Errorf("%s no longer works as it did at first: %s", res.Header.Name, res.Cases[at].Reason)
			}
			d.markDeclared(res, cfg.Profile)
			runs[i], *names[i] = append(runs[i], res), res.Header.Name
			out.Differences, out.Cases = report.Diff(runs[0], runs[1])
			if res.Footer.Stopped != "" {
				return nil, fmt.Errorf("%s: %s", res.Header.Name, res.Footer.Stopped)
			}
			if n > 0 && len(out.Differences) == 0 {
				break
			}
		}
	}
	out.Undecided = undecidedOnOne(runs[0][0], runs[1][0])
	atFirst, _ := report.Diff(runs[0][:1], runs[1][:1])
	for _, found := range atFirst {
		if !slices.ContainsFunc(out.Differences, func(kept report.Difference) bool { return kept.Case == found.Case }) {
			out.Unsteady = append(out.Unsteady, found.Case)
		}
	}
	a, b := runs[0][0].Header.Versions, runs[1][0].Header.Versions
	if !slices.Equal(a, b) {
		out.Differences = slices.Insert(out.Differences, 0, report.Difference{Case: d.Suite.Name + "/probe", Title: "protocol versions", A: strings.Join(a, ", "), B: strings.Join(b, ", ")})
	}
	return slices.DeleteFunc(slices.Clone(a), func(v string) bool { return !slices.Contains(b, v) }), nil
}

// markDeclared has a feature that the profile declares unsupported count like one that the probe has found absent.
func (d Diff) markDeclared(res *conformance.Result, p conformance.Profile) {
	declared := map[string]string{} // an option, by case
	for _, in := range conformance.Instances(d.Suite.Cases) {
		for _, option := range in.Case.Needs.Options {
			if _, lacks := p.Unsupported[option]; lacks && (in.Version == "" || slices.Contains(res.Header.Versions, in.Version)) {
				declared[in.ID()] = option
			}
		}
	}
	for i, c := range res.Cases {
		res.Cases[i].Absent = cmp.Or(c.Absent, declared[c.ID])
	}
}

// undecidedOnOne returns the cases that are decided in one run, and inconclusive or blocked in the other.
func undecidedOnOne(a, b *conformance.Result) (ids []string) {
	all, decided := slices.Concat(a.Cases, b.Cases), map[string]bool{}
	for _, c := range all {
		decided[c.ID] = decided[c.ID] || c.Verdict.Decided()
	}
	for _, c := range all {
		if decided[c.ID] && (c.Verdict == conformance.Inconclusive || c.Verdict == conformance.Blocked) {
			ids = append(ids, c.ID)
		}
	}
	slices.Sort(ids)
	return ids
}

func (d Diff) compareSessions(ctx context.Context, out *report.Comparison) error {
	found, compared, err := stomptest.DiffSessions(ctx, d.Configs[0], d.Configs[1], d.Sessions)
	for i, session := range found {
		difference := sessionDifference(d.Sessions.Version, session)
		var unwritten error
		difference.Replay, unwritten = d.SaveReplay(d.Sessions.Version, i+1, session)
		out.Differences, err = append(out.Differences, difference), cmp.Or(err, unwritten)
	}
	out.Sessions = compared
	if err == nil && compared == 0 {
		return errors.New("no generated session could be played on both brokers")
	}
	return err
}

// Replay plays one recorded session on both brokers.
func Replay(ctx context.Context, configs [2]conformance.Config, version string, steps json.RawMessage) *report.Comparison {
	name := func(cfg conformance.Config) string {
		return cmp.Or(cfg.Profile.Title, conformance.Redact(cfg.Target.Spec))
	}
	out := &report.Comparison{A: name(configs[0]), B: name(configs[1])}
	found, compared, err := stomptest.DiffSessions(ctx, configs[0], configs[1], stomptest.DiffOptions{Version: version, Repeat: steps})
	for _, d := range found {
		out.Differences = append(out.Differences, sessionDifference(version, d))
	}
	out.Sessions = compared
	if err != nil {
		out.Stopped = err.Error()
	}
	return out
}

func sessionDifference(version string, d stomptest.SessionDifference) report.Difference {
	return report.Difference{Case: "STOMP " + version, Title: "generated session", A: d.A, B: d.B, Session: d.Steps}
}

func blockedByProbe(c conformance.CaseResult) bool {
	return c.Verdict == conformance.Blocked && c.Attempts == 0
}
