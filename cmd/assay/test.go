package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/spec"
)

type testCommand struct {
	runFlags
	For time.Duration `help:"End after this time, with the basic cases played first. Default: when all cases are judged." placeholder:"D"`
}

// Help is shown below the flags.
func (testCommand) Help() string {
	return `Examples:
  assay test stomp                                     judge the embedded reference broker
  assay test stomp tcp://127.0.0.1:61613 --profile p.yaml
  assay test stomp tcp://127.0.0.1:61613 --start './broker --port 61613'
  assay test stomp tcp://127.0.0.1:61613 --only 'stomp/server/ack/**' --version 1.2
  assay test stomp tcp://127.0.0.1:61613 --scenarios tests/
  assay test stomp --only STOMP-ESC-003 --list
  assay test stomp-client                              judge the reference client
  assay test stomp-client -- python3 testee.py         judge the library that testee.py uses
  assay test eventbus exec:'node adapter.mjs'          judge the bus that adapter.mjs drives
  assay test eventbus http://127.0.0.1:4170 --profile daemon.yaml
  assay test parts -- python3 adapter.py               judge a replay buffer, queues, sequencer or dedupe table
  assay test databus -- node adapter.mjs               judge the cross-tab bus that adapter.mjs drives
  assay test substrate ws://127.0.0.1:7801/ --profile peer.yaml
  assay test substrate -- node adapter.mjs             judge the engine that adapter.mjs drives
  assay test sse-server http://127.0.0.1:8000/events   judge any server of Server-Sent Events
  assay test sse-server http://127.0.0.1:8000/events --metrics http://127.0.0.1:8000/metrics --only 'leak/*'
  assay test sse-proxy http://127.0.0.1:8080/events --listen 127.0.0.1:9000
  assay test sse-client -- node adapter.mjs            judge the reader of event streams that adapter.mjs drives
  assay test delivery --expect exactly-once,ordered -- node driver.mjs
  assay test delivery tcp://127.0.0.1:1883 --expect at-least-once -- python3 driver.py
  assay test delivery tcp://127.0.0.1:4222 --start 'nats-server -js' --crash broker --expect at-least-once -- python3 driver.py
  assay test delivery --help                           only the flags of that suite

Exit status: 0 all held; 1 a law is broken; 2 inconclusive; 3 the baseline is stale or expired; 64 usage.`
}

// Run executes the command.
func (c *testCommand) Run(ctx context.Context, s streams) error {
	go conformance.BinaryHash() // the result needs it, and it takes as long as loading the suite
	suite, err := findSuite("test", c.Protocol)
	if err != nil {
		return err
	}
	if suite, c.Only, err = withScenarios(suite, c.Scenarios, c.Features, c.Only); err != nil {
		return err
	}
	cfg, err := c.configure(suite)
	if err != nil {
		return err
	}
	if c.For < 0 {
		return exit.Usage(fmt.Errorf("--for %v: want a positive duration, such as 2m", c.For))
	}
	if cfg.TimeLimit = c.For; c.List {
		return c.list(suite, cfg, s)
	}
	killsBroker := slices.Contains(conformance.SectionOf[deliverytest.Section](cfg.Profile).Delivery.Crash, "broker")
	if killsBroker && suite.Name == "delivery" && c.Launch.Start == "" && c.lab == "" {
		return cmp.Or(validate(s, suite, cfg), exit.Usage(errors.New("--crash broker needs --start 'COMMAND', since Assay kills only what it has started")))
	}
	stop, err := (&starter{gentle: true}).start(ctx, s, &c.runFlags, suite, &cfg)
	if err != nil {
		return err
	}
	defer stop()
	bar := newProgress(s, suite.Name)
	bar.follow(&cfg)
	bar.found.announce(cfg.Baseline)
	cfg.Calibrate = conformance.Calibrator{Suite: suite, Dir: conformance.CacheDir(), Progress: bar.calibrating}.Calibrate
	res, fault := conformance.Run(ctx, suite, cfg)
	bar.done()
	if res != nil && c.whole(cfg) {
		laws, err := spec.Load()
		if err == nil {
			laws, err = laws.With(suite.Laws...)
		}
		if err != nil {
			return err
		}
		conformance.Calibrator{Suite: suite, Dir: conformance.CacheDir()}.Remember(res, laws)
	}
	return c.concludeWithBaseline(s, cfg, res, fault)
}

// whole reports whether a run was one of everything on the reference, which calibrates this binary.
func (c *testCommand) whole(cfg conformance.Config) bool {
	return cfg.Target.Reference() && len(cfg.Selection.Strings()) == 0 && c.Profile == "" && c.For == 0
}
