package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
)

type diffCommand struct {
	Suite string `arg:"" enum:"stomp" help:"Only stomp."`
	A     string `arg:"" help:"One broker: as in assay test, or lab:NAME."`
	B     string `arg:"" help:"The other."`

	ProfileA string   `help:"Profile of the first." placeholder:"FILE"`
	ProfileB string   `help:"Profile of the second." placeholder:"FILE"`
	Version  string   `help:"Only this protocol version." placeholder:"V"`
	Only     []string `help:"As in assay test." placeholder:"GLOB|LAW" sep:"none"`
	Skip     []string `help:"As in assay test." placeholder:"GLOB|LAW" sep:"none"`
	Campaign campaign `embed:""`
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
	suite := stomptest.Server()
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
	var runs [2][]*conformance.Result
	var found []report.Difference
	compared := 0
	for n := 0; n == 0 || n < diffRuns && len(found) > 0; n++ {
		// One after the other: both may be one broker, or share a machine.
		for i, cfg := range configs {
			if n > 0 {
				cfg.Out, cfg.Selection = "", conformance.Selection{}
				for _, d := range found {
					cfg.Selection.Only = append(cfg.Selection.Only, d.Case)
				}
			}
			res, err := conformance.Run(ctx, suite, cfg)
			if bar.done(); n == 0 {
				err = sides[i].conclude(streams{out: io.Discard, err: io.Discard}, res, err)
			}
			if _, verdict := errors.AsType[statusError](err); err != nil && !verdict {
				return err
			}
			if res.Footer.Stopped != "" {
				return fmt.Errorf("%s: the run ended early: %s", res.Header.Name, res.Footer.Stopped)
			}
			runs[i] = append(runs[i], res)
		}
		found, compared = report.Diff(runs[0], runs[1])
	}
	return c.print(s.out, runs[0][0].Header, runs[1][0].Header, found, compared)
}

func (c *diffCommand) print(w io.Writer, a, b conformance.Header, found []report.Difference, compared int) error {
	say := func(format string, args ...any) { fmt.Fprintln(w, report.Line(fmt.Sprintf(format, args...))) }
	say("A: %s, versions %v", a.Name, a.Versions)
	say("B: %s, versions %v", b.Name, b.Versions)
	for i, d := range found {
		if next := i + 1; next < len(found) && found[next].Title == d.Title && found[next].A == d.A && found[next].B == d.B {
			_, version, _ := strings.Cut(found[next].Case, "@")
			found[next].Case = d.Case + "," + version
			continue
		}
		say("")
		say("%s (%s)", d.Title, d.Case)
		say("  A: %s", d.A)
		say("  B: %s", d.B)
		if c.Campaign.Verbose {
			for _, step := range d.Exchange {
				say("    %s %s %s", step.Conn, step.Dir, step.Text)
			}
		}
	}
	say("")
	say("%d of %d comparable cases differ. --verbose shows each session; reports are in %s.", len(found), compared, c.Campaign.Out)
	switch {
	case len(found) > 0 || !slices.Equal(a.Versions, b.Versions):
		return statusError(conformance.ExitBroken)
	case compared == 0:
		return statusError(conformance.ExitInconclusive)
	}
	return nil
}
