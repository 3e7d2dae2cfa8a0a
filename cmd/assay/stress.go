package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
)

type stressCommand struct {
	Suite  string `arg:"" enum:"stomp" help:"Only stomp."`
	Target string `arg:"" optional:"" help:"As in assay test, or lab:NAME; default: the reference."`

	For      time.Duration `help:"How long to send." default:"10s" placeholder:"D"`
	Expect   []string      `help:"Guarantees whose breach is a fail: at-least-once, at-most-once, ordered. intact and atomic always are." placeholder:"G"`
	Restarts int           `help:"Send persistent messages, and kill and restart the broker this often. Needs --start or lab:NAME." placeholder:"N"`
	Profile  string        `help:"As in assay test." placeholder:"FILE"`
	Version  string        `help:"Protocol version; default: the highest." placeholder:"V"`
	Launch   startFlags    `embed:""`
	Campaign campaign      `embed:""`
	Access   access        `embed:"" group:"Access"`
}

// Help is shown below the flags.
func (stressCommand) Help() string {
	return `Example:
  assay stress stomp tcp://127.0.0.1:61613 --profile rabbitmq --expect at-least-once,ordered

Exit status: 0 what STOMP demands and what was expected held; 1 it did not; 2 inconclusive; 64 usage.`
}

// Run executes the command.
func (c *stressCommand) Run(ctx context.Context, s streams) error {
	bar := newProgress(s, "stress")
	o := stomptest.StressOptions{For: c.For, Version: c.Version, Restarts: c.Restarts, Expect: c.Expect, Stop: ctx.Done(), Progress: func(p conformance.Sample) {
		bar.line(fmt.Sprintf("%.0fs of %v, %.0f messages a second", p.Seconds, c.For, p.Rate))
	}}
	if strings.HasPrefix(c.Target, "lab:") || c.Launch.Start != "" {
		o.Restart = func(ctx context.Context) error { return c.Campaign.restart(ctx) }
	}
	c.Campaign.lab.Persistent = c.Restarts > 0
	suite, err := stomptest.Stress(o)
	if err != nil {
		return exit.Usage(err)
	}
	t := &runFlags{Protocol: c.Suite, Target: c.Target, Profile: c.Profile, Launch: c.Launch, Access: c.Access}
	cfg, stop, err := c.Campaign.prepare(ctx, s, t, suite)
	if err != nil {
		return err
	}
	defer stop()
	cfg.Revive = nil // a restart would hide a crash, since the load is not repeated
	cfg.Command = fmt.Sprint(strings.Replace(cfg.Command, "test", "stress", 1), " --for ", c.For)
	if c.Expect != nil {
		cfg.Command += " --expect " + strings.Join(c.Expect, ",")
	}
	if c.Version != "" {
		cfg.Command += " --version " + c.Version
	}
	if c.Restarts > 0 {
		cfg.Command += fmt.Sprint(" --restarts ", c.Restarts)
	}
	// An interrupt ends the load through Stop, and leaves the drain to finish.
	res, fault := conformance.Run(context.WithoutCancel(ctx), suite, cfg)
	bar.done()
	return t.conclude(s, res, fault)
}

// replaySuite returns the suite that has a replay's case. restart is nil unless Assay starts the target.
func replaySuite(suite *conformance.Suite, r *conformance.Replay, restart func(context.Context) error) (*conformance.Suite, error) {
	if r.Case != stomptest.StressCase {
		return suite.ForReplay(r.Case), nil
	}
	o := stomptest.StressOptions{Restart: restart}
	if err := json.Unmarshal(r.Steps, &o); err != nil {
		return nil, fmt.Errorf("steps of the replay: %w", err)
	}
	return stomptest.Stress(o)
}
