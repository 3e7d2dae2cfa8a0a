package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/cmd/assay/internal/flagset"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/lab"
	"github.com/assay/assay/conformance/stomptest"
)

type stressCommand struct {
	Suite  string `arg:"" enum:"stomp" help:"Only stomp."`
	Target string `arg:"" optional:"" help:"As in assay test, or lab:NAME; default: the reference."`

	loadFlags
	targetFlags
	commonFlags
	Access access `embed:"" group:"Access"`
}

// loadFlags are those that only stress has.
type loadFlags struct {
	For      time.Duration `help:"How long to send." default:"10s" placeholder:"D"`
	Expect   []string      `help:"Guarantees whose breach is a fail: at-least-once, at-most-once, ordered. intact and atomic always are." placeholder:"G"`
	Restarts int           `help:"Send persistent messages, and kill and restart the broker this often. Needs --start or lab:NAME." placeholder:"N"`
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
	target := starter{lab: lab.Options{Persistent: c.Restarts > 0}}
	if strings.HasPrefix(c.Target, "lab:") || c.Launch.Start != "" {
		o.Restart = func(ctx context.Context) error { return target.restart(ctx) }
	}
	suite, err := stomptest.Stress(o)
	if err != nil {
		return exit.Usage(err)
	}
	t := &runFlags{
		Protocol: c.Suite, Target: c.Target, targetFlags: c.targetFlags, commonFlags: c.commonFlags, Access: c.Access,
		verb: "stress", more: flagset.Words(c.loadFlags),
	}
	t.takeVersion()
	cfg, stop, err := target.prepare(ctx, s, t, suite)
	if err != nil {
		return err
	}
	defer stop()
	cfg.Revive = nil // a restart would hide a crash, since the load is not repeated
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
