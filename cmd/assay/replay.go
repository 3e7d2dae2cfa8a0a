package main

import (
	"context"
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/spec"
)

type replayCommand struct {
	File    string `arg:"" help:"Replay file, as written beside a result."`
	Target  string `arg:"" optional:"" help:"Another target; default: the one of the replay, if your own run wrote it."`
	Profile string `help:"Profile of the target; default: the one of the replay." placeholder:"FILE"`
	Out     string `help:"Folder for the result; default: none is written." placeholder:"DIR"`

	AllowRemote bool `help:"For a finding of fuzz or stress: allow a target that is not on this machine."`

	Access access `embed:"" group:"Access"`
}

// Help is shown below the flags.
func (replayCommand) Help() string {
	return `Examples:
  assay replay assay-report/replays/stomp_server_ack_client-mode-is-cumulative_1.2.json
  assay replay finding.json tcp://127.0.0.1:61613 --profile broker.yaml

Exit status: 0 the finding does not show; 1 it does; 2 it could not be decided; 64 usage.`
}

// Run executes the command.
func (c *replayCommand) Run(ctx context.Context, s streams) error {
	r, err := conformance.ReadReplay(c.File)
	if err != nil {
		return usageError{err}
	}
	suite, ok := suites.Named(r.Suite)
	if !ok {
		return usageError{fmt.Errorf("replay of protocol %q, which this program cannot judge", r.Suite)}
	}
	target, err := c.target(r)
	if err != nil {
		return usageError{err}
	}
	cfg := conformance.Config{Seed: r.Seed, Out: c.Out, Program: program(), Selection: conformance.Selection{Only: []string{r.Case}}}
	if cfg.Target, err = suite.ParseTarget(target); err != nil {
		return usageError{err}
	}
	fixed := suite
	if suite, err = replaySuite(fixed, r); err != nil {
		return usageError{err}
	}
	if suite != fixed && !c.AllowRemote {
		if err := requireLoopback(cfg.Target); err != nil {
			return err
		}
	}
	file := c.Profile
	if file == "" && c.Target == "" {
		file = r.Profile
	}
	if cfg.Profile, err = c.Access.profile(file, suite); err != nil {
		return usageError{err}
	}
	cfg.Steps, cfg.Keep = r.Steps, c.File
	if err := validate(s, suite, cfg); err != nil {
		return err
	}
	res, err := conformance.Run(ctx, suite, cfg)
	if err != nil {
		return err
	}
	laws, err := spec.Load()
	if err != nil {
		return err
	}
	for _, got := range res.Cases {
		if got.Verdict == conformance.NotRun {
			continue
		}
		fmt.Fprintf(s.out, "%s\n  recorded: %s: %s\n  now:      %s: %s\n\n", got.ID, report.Line(string(r.Verdict)), report.Line(r.Reason), got.Verdict, report.Line(got.Reason))
	}
	if err := report.Terminal(s.out, report.Options{Laws: laws, Color: s.color}, res); err != nil {
		return err
	}
	if res.Footer.Exit != conformance.ExitHeld {
		return statusError(res.Footer.Exit)
	}
	return nil
}

// target returns what to replay against. Only the user's own file may choose a command, an address or a profile.
func (c *replayCommand) target(r *conformance.Replay) (string, error) {
	if c.Target != "" {
		return c.Target, nil
	}
	if target, ok := r.OwnTarget(); ok {
		return target, nil
	}
	if (r.Target == "ref" || r.Target == "") && r.Profile == "" {
		return "ref", nil
	}
	command := "assay replay " + conformance.Quote(c.File) + " " + conformance.Quote(r.Target)
	if r.Profile != "" {
		command += " --profile " + conformance.Quote(r.Profile)
	}
	return "", fmt.Errorf("%s was not written by your own run, so it may not choose what is run or contacted. If you trust this, type it:\n  %s",
		c.File, report.Line(command))
}
