package main

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/assay/assay/cmd/assay/internal/labrun"
	"github.com/assay/assay/conformance"
)

type labCommand struct {
	List     labList     `cmd:"" help:"Show which brokers and client libraries are known and which are installed."`
	Up       labUp       `cmd:"" help:"Start brokers on loopback and keep them until interrupted."`
	Down     labDown     `cmd:"" help:"End what \"assay lab up\" started."`
	Test     labTest     `cmd:"" set:"out=lab-report" help:"Judge what is installed and write a matrix for each protocol."`
	Platform labPlatform `cmd:"" help:"Measure in a real browser what the data bus assumes about storage, channels and pages."`
}

// Help is shown below the subcommands.
func (labCommand) Help() string {
	return `Examples:
  assay lab list
  assay lab up rabbitmq
  assay lab test --out lab-report
  assay lab test rabbitmq activemq-classic:tls --out lab-report
  assay lab test stomp.py stompjs
  assay lab test mqttjs-mosquitto
  assay lab platform

Exit status of lab test: 0 all is as the baselines say; 1 a law is broken that they do not list; 2 inconclusive, as when a baseline is of
another version; 3 a baseline is stale or expired; 64 usage.
Of lab up: 0 it was interrupted; 1 every broker ended by itself.`
}

// Validate refuses the lab where it cannot run.
func (labCommand) Validate() error {
	if runtime.GOOS != "linux" {
		return fmt.Errorf("needs Linux; on %s start the software yourself and give its address to assay test", runtime.GOOS)
	}
	return nil
}

type labList struct{}

// Run executes the command.
func (labList) Run(ctx context.Context, s streams) error {
	w := tabwriter.NewWriter(s.out, 0, 4, 2, ' ', 0)
	for _, ch := range labrun.Known() {
		version, err := ch.Installed(ctx)
		if err != nil {
			version = "not installed: " + err.Error()
		}
		kind := "client"
		if ch.Client == nil {
			kind = strings.Join(ch.Broker.Transports, " ")
		} else if ch.Suite == "delivery" {
			kind = "driver"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", ch.Name, ch.Title, kind, version)
	}
	return w.Flush()
}

type labUp struct {
	Names []string `arg:"" optional:"" help:"Brokers; default: all that are installed."`
}

// Run executes the command.
func (c *labUp) Run(ctx context.Context, s streams) error {
	return labrun.Up(ctx, c.Names, s.out, s.err)
}

type labDown struct{}

// Run executes the command.
func (labDown) Run(s streams) error { return labrun.Down(s.out) }

type labTest struct {
	Names []string `arg:"" optional:"" help:"Brokers, as NAME or NAME:TRANSPORT, and client libraries; default: all that are installed, every endpoint."`
	commonFlags
	Baselines string `help:"Folder of NAME.yaml and NAME-TRANSPORT.yaml baselines (default: conformance/lab/baselines; those built in where that is not)." placeholder:"DIR"`
	Strict    bool   `help:"Stop at software that is not installed, or is not the version of its baseline."`
}

// Run executes the command.
func (c *labTest) Run(ctx context.Context, s streams) error {
	run := labrun.Test{
		Names: c.Names, Out: c.Out, Baselines: c.Baselines, WriteBaseline: c.WriteBaseline, Strict: c.Strict, Stdout: s.out, Stderr: s.err,
		Run: func(name, endpoint string, suite *conformance.Suite, cfg conformance.Config) (*conformance.Result, error) {
			bar := newProgress(s, name)
			defer bar.done()
			cfg.Parallel, cfg.Seed, cfg.Program = cmp.Or(*cmp.Or(c.Parallel, new(int)), cfg.Parallel), c.Seed, program()
			bar.follow(&cfg)
			cfg.Selection.Only = c.Only
			if len(c.Only) > 0 {
				cfg.Selection.Skip = nil
			}
			cfg.Selection.Skip = slices.Concat(cfg.Selection.Skip, c.Skip)
			cfg.Calibrate = conformance.Calibrator{Suite: suite, Dir: conformance.CacheDir()}.Calibrate
			cfg.Setup = setup{Lab: endpoint}.encode()
			if err := validate(s, suite, cfg); err != nil {
				return nil, err
			}
			return conformance.Run(ctx, suite, cfg)
		},
		NoMatrix: len(c.Only) > 0,
	}
	return run.All(ctx)
}
