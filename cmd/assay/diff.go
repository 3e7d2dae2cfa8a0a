package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/cmd/assay/internal/brokerdiff"
	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/cmd/assay/internal/labrun"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/spec"
)

type diffCommand struct {
	Suite string `arg:"" enum:"stomp,stomp-client,sse-client" help:"stomp, stomp-client or sse-client."`
	A     string `arg:"" help:"One target: a broker as in assay test, the command of a testee or adapter in quotes, or lab:NAME."`
	B     string `arg:"" help:"The other."`

	For *time.Duration `help:"Brokers: how long to compare generated sessions (default 30s; with --only or --scenarios, 0s)." placeholder:"D"`
	targetsFlags
	commonFlags
	Access access `embed:"" group:"Access"`
}

// Help is shown below the flags.
func (diffCommand) Help() string {
	return `Examples:
  assay diff stomp-client 'old/bin/python testee.py' 'new/bin/python testee.py'
  assay diff stomp tcp://127.0.0.1:61613 tcp://127.0.0.1:61614 --profile activemq-classic --profile artemis

Exit status: 0 no difference; 1 some; 2 a run ended early, nothing was comparable, or a case was decided on only one; 64 usage.`
}

// sides returns the flags of each target. A --start that is given once is for the first target that has an address.
func (c *diffCommand) sides() ([]targetFlags, error) {
	targets, unassigned := []string{c.A, c.B}, c.Start
	both, err := targetsFlags{Profile: c.Profile, Title: c.Title}.each(targets)
	if err != nil {
		return nil, err
	}
	for i, target := range targets {
		if len(unassigned) > 0 && hasAddress(target) {
			both[i].Launch.Start, unassigned = unassigned[0], unassigned[1:]
		}
		if both[i].Launch.Start != "" {
			both[i].Launch.StartTimeout = c.StartTimeout
		}
	}
	if len(unassigned) > 0 {
		return nil, errors.New("--start is given more often than there are brokers with an address left to start")
	}
	return both, nil
}

// Run executes the command.
func (c *diffCommand) Run(ctx context.Context, s streams) error {
	if c.For != nil && *c.For < 0 {
		return exit.Usage(errors.New("--for takes a time such as 30s, or 0s for no generated sessions"))
	}
	sides, err := c.sides()
	if err != nil {
		return exit.Usage(err)
	}
	suite, err := findSuite("test", c.Suite)
	if err != nil {
		return err
	}
	if suite.Clients && c.For != nil && *c.For > 0 {
		return exit.Usage(errors.New("--for: generated sessions compare brokers only"))
	}
	if suite, c.Only, err = withScenarios(suite, c.Scenarios, nil, c.Only); err != nil {
		return err
	}
	release, err := report.Lock(c.Out)
	if err != nil {
		return exit.Usage(err)
	}
	defer release()
	suite = suite.WithCases(slices.DeleteFunc(suite.Cases, func(c conformance.Case) bool { return c.Explores || c.Final })...)
	bar := newProgress(s, "diff")
	d := brokerdiff.Diff{Suite: suite, Report: c.writeReports}
	if c.Only == nil && c.Skip == nil {
		if d.Features, err = (&featuresCommand{Suite: c.Suite}).suite(stomptest.FeatureOptions{}); err != nil {
			return err
		}
	}
	for i, target := range []string{c.A, c.B} {
		if suite.Clients && !namesClient(target) && !names(target) {
			target = "exec:" + target
		}
		o := &runFlags{Protocol: c.Suite, Target: target, targetFlags: sides[i], commonFlags: c.commonFlags, Access: c.Access, verb: "diff"}
		o.Out = filepath.Join(c.Out, string(rune('a'+i)))
		if name, inLab := strings.CutPrefix(target, "lab:"); inLab {
			if broker, err := labrun.ForFeatures(c.Suite, name); err == nil {
				o.Title = cmp.Or(o.Title, broker.Label(ctx))
			}
		}
		cfg, stop, err := new(starter).prepare(ctx, s, o, suite)
		if err != nil {
			return err
		}
		defer stop()
		o.verb = "" // a case of one side is repeated by test
		cfg.Command = o.again(cfg.Target)
		bar.follow(&cfg)
		d.Configs[i] = cfg
	}
	d.Sessions = stomptest.DiffOptions{Version: c.Version, Progress: func(compared, found int) {
		bar.line(fmt.Sprintf("%d generated sessions, %d differences", compared, found))
	}}
	if c.For != nil {
		d.Sessions.For = *c.For
	} else if c.Only == nil && !suite.Clients {
		d.Sessions.For = 30 * time.Second
	}
	d.SaveReplay = func(version string, n int, found stomptest.SessionDifference) (string, error) {
		return saveDiffReplay(d.Configs, version, n, found)
	}
	out, features := d.Run(ctx)
	bar.done()
	if err := c.print(s, out, features); err != nil {
		return err
	}
	switch {
	case out.Stopped == "" && len(out.Differences) > 0:
		return exit.Status(conformance.ExitBroken)
	case out.Stopped != "" || out.Cases+out.Sessions == 0 || len(out.Undecided) > 0:
		return exit.Status(conformance.ExitInconclusive)
	}
	return nil
}

// print shows the comparison, on the page of the features if there are any, and writes its files.
func (c *diffCommand) print(s streams, out *report.Comparison, features []*conformance.Result) error {
	files, err := "diff.txt with whole exchanges, diff.json", out.WriteFiles(c.Out)
	if features == nil {
		fmt.Fprint(s.out, out.Text(c.Verbose))
	} else {
		laws, _ := spec.Load() // the runs have loaded them
		o := report.Options{Laws: laws, Color: s.color, Brief: !c.Verbose, Comparison: out}
		files, err = "diff.html, diff.md, "+files, errors.Join(err, report.Terminal(s.out, o, features...), out.WritePage(c.Out, o, features...))
	}
	if err == nil {
		fmt.Fprintf(s.out, "written: %s and each target's report, in %s\n", files, c.Out)
	}
	return err
}
