package main

import (
	"context"
	"errors"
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

// A starter makes the configuration of a run, and starts its target.
type starter struct {
	gentle  bool // the run holds back by itself on a remote target
	lab     lab.Options
	restart func(context.Context) error // kills and restarts the target that prepare started
}

// prepare is configure and start.
func (c *starter) prepare(ctx context.Context, s streams, t *runFlags, suite *conformance.Suite) (cfg conformance.Config, stop func(), err error) {
	if cfg, err = t.configure(suite); err != nil {
		return cfg, nil, err
	}
	stop, err = c.start(ctx, s, t, suite, &cfg)
	return cfg, stop, err
}

// configure is config for a target that may have the form lab:NAME.
func (c *runFlags) configure(suite *conformance.Suite) (conformance.Config, error) {
	if name, inLab := strings.CutPrefix(c.Target, "lab:"); inLab {
		switch {
		case c.Launch.Start != "":
			return conformance.Config{}, exit.Usage(errLabStarts)
		case name == "":
			return conformance.Config{}, exit.Usage(errors.New("lab: names no target; assay lab list names them"))
		}
		c.Target, c.lab = "ref", name
	}
	cfg, err := c.config(suite)
	if err != nil {
		return cfg, exit.Usage(err)
	}
	return cfg, nil
}

// start checks cfg, and starts the target of --start or of the lab, which stop ends.
func (c *starter) start(ctx context.Context, s streams, t *runFlags, suite *conformance.Suite, cfg *conformance.Config) (stop func(), err error) {
	if err := requireLoopback(*cfg); err != nil && !c.gentle && !t.AllowRemote {
		return nil, err
	}
	if err := validate(s, suite, *cfg); err != nil {
		return nil, err
	}
	if t.lab == "" {
		target, stop, err := t.Launch.launch(ctx, s, suite, cfg)
		c.restart = target.KillAndRestart
		return stop, err
	}
	cfg.Setup = setup{Access: t.Access, Lab: t.lab, Scenarios: t.Scenarios, Features: t.Features, Store: c.lab.Persistent}.encode()
	stop, err = labrun.Start(ctx, s.err, t.lab, c.lab, suite, cfg)
	c.restart = cfg.Revive
	return stop, err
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
func (c *commonFlags) writeReports(res *conformance.Result) error {
	laws, err := spec.Load()
	if err == nil {
		_, err = report.WriteFiles(res.Dir, formatsOrDefault(c.Format), report.Options{Laws: laws, Brief: !c.Verbose}, res)
	}
	return err
}
