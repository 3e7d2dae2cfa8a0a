package main

import (
	"context"
	"fmt"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/spec"
)

type testCommand struct {
	runFlags `embed:""`
}

// Help is shown below the flags.
func (testCommand) Help() string {
	return `Examples:
  assay test stomp                                     judge the embedded reference broker
  assay test stomp tcp://127.0.0.1:61613 --profile p.yaml
  assay test stomp tcp://127.0.0.1:61613 --start './broker --port 61613'
  assay test stomp tcp://127.0.0.1:61613 --only 'stomp/server/ack/**' --version 1.2
  assay test stomp --only STOMP-ESC-003 --list
  assay test stomp-client                              judge the reference client
  assay test stomp-client -- python3 testee.py         judge the library that testee.py uses
  assay test eventbus exec:'node adapter.mjs'          judge the bus that adapter.mjs drives
  assay test eventbus http://127.0.0.1:4170 --profile daemon.yaml
  assay test databus -- node adapter.mjs               judge the cross-tab bus that adapter.mjs drives
  assay test substrate ws://127.0.0.1:7801/ --profile peer.yaml
  assay test substrate -- node adapter.mjs             judge the engine that adapter.mjs drives
  assay test sse-server http://127.0.0.1:8000/events   judge any server of Server-Sent Events
  assay test sse-proxy http://127.0.0.1:8080/events --listen 127.0.0.1:9000
  assay test sse-client -- node adapter.mjs            judge the reader of event streams that adapter.mjs drives
  assay test delivery --expect exactly-once,ordered -- node driver.mjs
  assay test delivery tcp://127.0.0.1:1883 --expect at-least-once -- python3 driver.py
  assay test delivery --help                           only the flags of that suite

Exit status: 0 all held; 1 a law is broken; 2 inconclusive; 3 the baseline is stale or expired; 64 usage.`
}

// Run executes the command.
func (c *testCommand) Run(ctx context.Context, s streams) error {
	suite, err := findSuite("test", c.Protocol)
	if err != nil {
		return err
	}
	cfg, err := c.config(suite)
	if err != nil {
		return exit.Usage(err)
	}
	if c.List {
		return c.list(suite, cfg, s.out)
	}
	if err := validate(s, suite, cfg); err != nil {
		return err
	}
	_, stop, err := c.Launch.launch(ctx, s, suite, &cfg)
	if err != nil {
		return err
	}
	defer stop()
	bar := newProgress(s, suite.Name)
	cfg.Progress = bar.show
	cfg.Calibrate = conformance.Calibrator{Suite: suite, Dir: conformance.CacheDir(), Progress: bar.calibrating}.Calibrate
	res, fault := conformance.Run(ctx, suite, cfg)
	bar.done()
	if res == nil {
		return fault
	}
	laws, err := spec.Load()
	if err != nil {
		return err
	}
	if err := c.print(s, report.Options{Laws: laws, Color: s.color, Brief: !c.Verbose, Part: c.Shard != ""}, res); err != nil {
		return err
	}
	if c.whole(cfg) {
		conformance.Calibrator{Suite: suite, Dir: conformance.CacheDir()}.Remember(res, laws)
	}
	switch {
	case fault != nil:
		return fault
	case c.WriteBaseline && res.Footer.Stopped != "":
		return fmt.Errorf("%s is not written: the run ended early: %s", c.Baseline, res.Footer.Stopped)
	case c.WriteBaseline:
		known := cfg.Baseline.Update(res.Header.Target, res.Cases)
		if err := known.Write(c.Baseline); err != nil {
			return err
		}
		fmt.Fprintf(s.err, "assay: wrote %s: it excuses %d cases from now on; exit 0\n", c.Baseline, len(known.Entries))
		return nil
	case res.Footer.Exit != conformance.ExitHeld:
		return exit.Status(res.Footer.Exit)
	}
	return nil
}

// whole reports whether a run was one of everything on the reference, which calibrates this binary.
func (c *testCommand) whole(cfg conformance.Config) bool {
	return cfg.Target.Reference() && len(cfg.Selection.Strings()) == 0 && c.Profile == ""
}
