package main

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"strings"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/cmd/assay/internal/labrun"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/lab"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/spec"
)

// campaign is what fuzz, stress and diff share.
type campaign struct {
	Seed        uint64   `help:"Seed of generated sessions (default 1)." placeholder:"N"`
	Out         string   `short:"o" help:"Folder for results, reports and replays." placeholder:"DIR" default:"assay-report"`
	Format      []string `help:"As in assay test." placeholder:"F"`
	Verbose     bool     `help:"Show more detail."`
	AllowRemote bool     `help:"Allow a target that is not on this machine. This command can bring it down."`

	gentle  bool // the run holds back by itself on a remote target
	lab     lab.Options
	restart func(context.Context) error // kills and restarts the target that prepare started
}

// prepare completes t and makes its configuration. It starts the target of --start, or one of the form lab:NAME, which stop ends.
func (c *campaign) prepare(ctx context.Context, s streams, t *runFlags, suite *conformance.Suite) (cfg conformance.Config, stop func(), err error) {
	t.Seed, t.Out, t.Format, t.Verbose, t.unexcused = c.Seed, cmp.Or(t.Out, c.Out), c.Format, c.Verbose, true
	name, inLab := strings.CutPrefix(t.Target, "lab:")
	if inLab && t.Launch.Start != "" {
		return cfg, nil, exit.Usage(errLabStarts)
	}
	if inLab {
		t.Target, t.inLab = "ref", true
	}
	if cfg, err = t.config(suite); err != nil {
		return cfg, nil, exit.Usage(err)
	}
	cfg.AllowRemote = c.AllowRemote
	if c.AllowRemote {
		cfg.Command += " --allow-remote"
	} else if err := requireLoopback(cfg); err != nil && !c.gentle {
		return cfg, nil, err
	}
	if err := validate(s, suite, cfg); err != nil {
		return cfg, nil, err
	}
	if !inLab {
		target, stop, err := t.Launch.launch(ctx, s, suite, &cfg)
		c.restart = target.KillAndRestart
		return cfg, stop, err
	}
	cfg.Command += " lab:" + name
	cfg.Setup = setup{Access: t.Access, Lab: name, Scenarios: t.Scenarios, Features: t.Features, Store: c.lab.Persistent}.encode()
	stop, err = labrun.Start(ctx, s.err, name, c.lab, suite, &cfg)
	c.restart = cfg.Revive
	return cfg, stop, err
}

// requireLoopback resolves no name: what one stands for can change.
func requireLoopback(cfg conformance.Config) error {
	database, _ := conformance.SectionOf[deliverytest.Section](cfg.Profile).Delivery.DatabaseAddress() // validate reports a bad one
	if err := onLoopback(database); err != nil {
		return err
	}
	return onLoopback(serverAddress(cfg))
}

func onLoopback(address string) error {
	host, _, _ := net.SplitHostPort(address)
	if address == "" || host == "localhost" || net.ParseIP(host).IsLoopback() {
		return nil
	}
	return exit.Usage(fmt.Errorf("%s is not a loopback address, and this command can bring a server down; pass --allow-remote if it is yours to test", host))
}

// writeReports writes the reports of a run into its folder, and prints nothing.
func (c *campaign) writeReports(res *conformance.Result) error {
	laws, err := spec.Load()
	if err == nil {
		_, err = report.WriteFiles(res.Dir, formatsOrDefault(c.Format), report.Options{Laws: laws, Brief: !c.Verbose}, res)
	}
	return err
}
