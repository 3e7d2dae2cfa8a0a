package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
)

type diffCommand struct {
	Suite string `arg:"" enum:"stomp" help:"Only stomp."`
	A     string `arg:"" help:"One broker: as in assay test, or lab:NAME."`
	B     string `arg:"" help:"The other."`

	For      *time.Duration `help:"How long to compare generated sessions (default 30s; with --only, 0s)." placeholder:"D"`
	ProfileA string         `help:"Profile of the first." placeholder:"FILE"`
	ProfileB string         `help:"Profile of the second." placeholder:"FILE"`
	Version  string         `help:"Only this protocol version." placeholder:"V"`
	Only     []string       `help:"As in assay test." placeholder:"GLOB|LAW" sep:"none"`
	Skip     []string       `help:"As in assay test." placeholder:"GLOB|LAW" sep:"none"`
	Campaign campaign       `embed:""`
}

// Help is shown below the flags.
func (diffCommand) Help() string {
	return `Example:
  assay diff stomp tcp://127.0.0.1:61613 tcp://127.0.0.1:61614 --profile-a activemq-classic --profile-b artemis

Exit status: 0 no difference; 1 some; 2 a run ended early or nothing was comparable; 64 usage.`
}

// diffRuns is how often a case must show a difference. What varies between runs of one broker is none.
const diffRuns = 4

// Run executes the command.
func (c *diffCommand) Run(ctx context.Context, s streams) error {
	if c.For != nil && *c.For < 0 {
		return usageError{errors.New("--for takes a time such as 30s, or 0s for no generated sessions")}
	}
	release, err := report.Lock(c.Campaign.Out)
	if err != nil {
		return usageError{err}
	}
	defer release()
	suite := stomptest.Server()
	suite = suite.WithCases(slices.DeleteFunc(suite.Cases, func(c conformance.Case) bool { return c.Explores })...)
	sides := [2]*testCommand{{Target: c.A, Profile: c.ProfileA, Out: "a"}, {Target: c.B, Profile: c.ProfileB, Out: "b"}}
	var configs [2]conformance.Config
	bar := newProgress(s, "diff")
	for i, t := range sides {
		t.Protocol, t.Only, t.Skip, t.Version, t.Out = c.Suite, c.Only, c.Skip, c.Version, filepath.Join(c.Campaign.Out, t.Out)
		cfg, stop, err := c.Campaign.prepare(ctx, s, t, suite)
		if err != nil {
			return err
		}
		defer stop()
		if cfg.Progress, cfg.Command = bar.show, t.again(cfg.Target); cfg.Revive != nil {
			cfg.Command = "assay lab test " + strings.TrimPrefix([]string{c.A, c.B}[i], "lab:")
		}
		configs[i] = cfg
	}
	out := &report.Comparison{A: "not run", B: "not run"}
	versions, err := compareCases(ctx, suite, sides, configs, out)
	if err == nil && len(versions) > 0 {
		err = c.compareSessions(ctx, configs, cmp.Or(c.Version, slices.Max(versions)), bar, out)
	}
	if bar.done(); err != nil {
		out.Stopped = err.Error()
	}
	fmt.Fprint(s.out, out.Text(c.Campaign.Verbose))
	if err := out.WriteFiles(c.Campaign.Out); err != nil {
		return err
	}
	fmt.Fprintf(s.out, "written: diff.txt with whole exchanges, diff.json and each broker's report, in %s\n", c.Campaign.Out)
	switch {
	case err == nil && len(out.Differences) > 0:
		return statusError(conformance.ExitBroken)
	case err != nil || out.Cases+out.Sessions == 0:
		return statusError(conformance.ExitInconclusive)
	}
	return nil
}

// compareCases runs the fixed cases on both brokers, repeats those that differ, and returns the versions that both speak.
func compareCases(ctx context.Context, suite *conformance.Suite, sides [2]*testCommand, configs [2]conformance.Config, out *report.Comparison) ([]string, error) {
	var runs [2][]*conformance.Result
	names := [2]*string{&out.A, &out.B}
	for n := 0; n == 0 || n < diffRuns && len(out.Differences) > 0; n++ {
		// One after the other: both may be one broker, or share a machine.
		for i, cfg := range configs {
			if n > 0 {
				cfg.Out, cfg.Selection = "", conformance.Selection{}
				for _, d := range out.Differences {
					cfg.Selection.Only = append(cfg.Selection.Only, d.Case)
				}
			}
			res, err := conformance.Run(ctx, suite, cfg)
			if n == 0 {
				err = sides[i].conclude(streams{out: io.Discard, err: io.Discard}, res, err)
			}
			if _, verdict := errors.AsType[statusError](err); err != nil && !verdict {
				return nil, err
			}
			if at := slices.IndexFunc(res.Cases, blockedByProbe); n > 0 && at >= 0 {
				return nil, fmt.Errorf("%s no longer works as it did at first: %s", res.Header.Name, res.Cases[at].Reason)
			}
			runs[i], *names[i] = append(runs[i], res), res.Header.Name
			if out.Differences, out.Cases = report.Diff(runs[0], runs[1]); res.Footer.Stopped != "" {
				return nil, fmt.Errorf("%s: %s", res.Header.Name, res.Footer.Stopped)
			}
			if n > 0 && len(out.Differences) == 0 {
				break
			}
		}
	}
	atFirst, _ := report.Diff(runs[0][:1], runs[1][:1])
	for _, d := range atFirst {
		if !slices.ContainsFunc(out.Differences, func(kept report.Difference) bool { return kept.Case == d.Case }) {
			out.Unsteady = append(out.Unsteady, d.Case)
		}
	}
	a, b := runs[0][0].Header.Versions, runs[1][0].Header.Versions
	if !slices.Equal(a, b) {
		out.Differences = slices.Insert(out.Differences, 0, report.Difference{Case: "stomp/probe", Title: "protocol versions", A: strings.Join(a, ", "), B: strings.Join(b, ", ")})
	}
	return slices.DeleteFunc(slices.Clone(a), func(v string) bool { return !slices.Contains(b, v) }), nil
}

func (c *diffCommand) compareSessions(ctx context.Context, configs [2]conformance.Config, version string, bar *progress, out *report.Comparison) error {
	o := stomptest.DiffOptions{Version: version, Progress: func(compared, found int) {
		bar.line(fmt.Sprintf("%d generated sessions, %d differences", compared, found))
	}}
	if c.For != nil {
		o.For = *c.For
	} else if c.Only == nil {
		o.For = 30 * time.Second
	}
	if o.For == 0 {
		return nil
	}
	found, compared, err := stomptest.DiffSessions(ctx, configs[0], configs[1], o)
	for i, d := range found {
		difference := sessionDifference(version, d)
		var unwritten error
		difference.Replay, unwritten = saveDiffReplay(configs, version, i+1, d)
		out.Differences, err = append(out.Differences, difference), cmp.Or(err, unwritten)
	}
	if out.Sessions = compared; err == nil && compared == 0 {
		return errors.New("no generated session could be played on both brokers")
	}
	return err
}

func blockedByProbe(c conformance.CaseResult) bool {
	return c.Verdict == conformance.Blocked && c.Attempts == 0
}
