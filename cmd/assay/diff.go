package main

import (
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

	For       *time.Duration `help:"Brokers: how long to compare generated sessions (default 30s; with --only or --scenarios, 0s)." placeholder:"D"`
	ProfileA  string         `help:"Profile of the first." placeholder:"FILE"`
	ProfileB  string         `help:"Profile of the second." placeholder:"FILE"`
	Version   string         `help:"Only this protocol version." placeholder:"V"`
	Only      []string       `help:"As in assay test." placeholder:"GLOB|LAW" sep:"none"`
	Skip      []string       `help:"As in assay test." placeholder:"GLOB|LAW" sep:"none"`
	Scenarios *string        `help:"Compare them on these scenarios, as in assay test." placeholder:"DIR"`

	Start        []string      `help:"As in assay test. Given twice, the first command starts the first broker that has an address, and the second the other." placeholder:"'COMMAND'" sep:"none"`
	StartA       string        `help:"Command that starts the first broker." placeholder:"'COMMAND'"`
	StartB       string        `help:"Command that starts the second." placeholder:"'COMMAND'"`
	StartTimeout time.Duration `help:"As in assay test." placeholder:"D"`

	Campaign campaign `embed:""`
}

// Help is shown below the flags.
func (diffCommand) Help() string {
	return `Examples:
  assay diff stomp-client 'old/bin/python testee.py' 'new/bin/python testee.py'
  assay diff stomp tcp://127.0.0.1:61613 tcp://127.0.0.1:61614 --profile-a activemq-classic --profile-b artemis

Exit status: 0 no difference; 1 some; 2 a run ended early, nothing was comparable, or a case was decided on only one; 64 usage.`
}

// launches returns how each broker is started.
func (c *diffCommand) launches() (both [2]startFlags, err error) {
	unassigned := c.Start
	both[0].Start, both[1].Start = c.StartA, c.StartB
	for i, target := range []string{c.A, c.B} {
		if both[i].Start == "" && len(unassigned) > 0 && target != "ref" && !strings.HasPrefix(target, "lab:") {
			both[i].Start, unassigned = unassigned[0], unassigned[1:]
		}
		if both[i].Start != "" {
			both[i].StartTimeout = c.StartTimeout
		}
	}
	if len(unassigned) > 0 {
		return both, errors.New("--start is given more often than there are brokers with an address left to start")
	}
	return both, nil
}

// Run executes the command.
func (c *diffCommand) Run(ctx context.Context, s streams) error {
	if c.For != nil && *c.For < 0 {
		return exit.Usage(errors.New("--for takes a time such as 30s, or 0s for no generated sessions"))
	}
	launches, err := c.launches()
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
	release, err := report.Lock(c.Campaign.Out)
	if err != nil {
		return exit.Usage(err)
	}
	defer release()
	suite = suite.WithCases(slices.DeleteFunc(suite.Cases, func(c conformance.Case) bool { return c.Explores || c.Final })...)
	bar := newProgress(s, "diff")
	d := brokerdiff.Diff{Suite: suite, Report: c.Campaign.writeReports}
	if c.Only == nil && c.Skip == nil {
		if d.Features, err = (&featuresCommand{Suite: c.Suite}).suite(stomptest.FeatureOptions{}); err != nil {
			return err
		}
	}
	for i, side := range [][3]string{{c.A, c.ProfileA, "a"}, {c.B, c.ProfileB, "b"}} {
		if suite.Clients && !namesClient(side[0]) && !names(side[0]) {
			side[0] = "exec:" + side[0]
		}
		o := &runFlags{
			Protocol: c.Suite, Target: side[0], Profile: side[1], Out: filepath.Join(c.Campaign.Out, side[2]),
			Only: c.Only, Skip: c.Skip, Version: c.Version, Launch: launches[i], Scenarios: c.Scenarios,
		}
		if name, inLab := strings.CutPrefix(side[0], "lab:"); inLab {
			if broker, err := labrun.ForFeatures(c.Suite, name); err == nil {
				o.Title = broker.Label(ctx)
			}
		}
		cfg, stop, err := c.Campaign.prepare(ctx, s, o, suite)
		if err != nil {
			return err
		}
		defer stop()
		cfg.Command = o.again(cfg.Target)
		bar.follow(&cfg)
		if name, inLab := strings.CutPrefix(side[0], "lab:"); inLab && c.Scenarios == nil {
			cfg.Command = "assay lab test " + name
		}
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
	files, err := "diff.txt with whole exchanges, diff.json", out.WriteFiles(c.Campaign.Out)
	if features == nil {
		fmt.Fprint(s.out, out.Text(c.Campaign.Verbose))
	} else {
		laws, _ := spec.Load() // the runs have loaded them
		o := report.Options{Laws: laws, Color: s.color, Brief: !c.Campaign.Verbose, Comparison: out}
		files, err = "diff.html, diff.md, "+files, errors.Join(err, report.Terminal(s.out, o, features...), out.WritePage(c.Campaign.Out, o, features...))
	}
	if err == nil {
		fmt.Fprintf(s.out, "written: %s and each target's report, in %s\n", files, c.Campaign.Out)
	}
	return err
}
