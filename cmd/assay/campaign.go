package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/lab"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/spec"
)

// campaign is what fuzz, stress and diff share.
type campaign struct {
	Seed        uint64   `help:"Seed of generated sessions (default 1)." placeholder:"N"`
	Out         string   `help:"Folder for results, reports and replays." placeholder:"DIR" default:"assay-report"`
	Format      []string `help:"As in assay test." placeholder:"F"`
	Verbose     bool     `help:"Show more detail."`
	AllowRemote bool     `help:"Allow a target that is not on this machine. This command can bring it down."`

	lab     lab.Options
	restart func(context.Context) error // kills and restarts the lab target that prepare started
}

// prepare completes t and makes its configuration. It starts a target of the form lab:NAME, which stop ends.
func (c *campaign) prepare(ctx context.Context, s streams, t *testCommand, suite *conformance.Suite) (cfg conformance.Config, stop func(), err error) {
	t.Seed, t.Out, t.Format, t.Verbose, t.unexcused = c.Seed, cmp.Or(t.Out, c.Out), c.Format, c.Verbose, true
	name, inLab := strings.CutPrefix(t.Target, "lab:")
	if inLab {
		t.Target = ""
	}
	if cfg, err = t.config(suite); err != nil {
		return cfg, nil, usageError{err}
	}
	if c.AllowRemote {
		cfg.Command += " --allow-remote"
	} else if err := requireLoopback(cfg.Target); err != nil {
		return cfg, nil, err
	}
	if err := validate(s, suite, cfg); err != nil || !inLab {
		return cfg, func() {}, err
	}
	cfg.Command, cfg.Setup = cfg.Command+" lab:"+name, setup{Access: t.Access, Lab: name}.encode()
	stop, err = c.startLab(ctx, s, name, suite, &cfg)
	return cfg, stop, err
}

// startLab starts the lab's NAME or NAME:TRANSPORT and points cfg at it, with the lab's profile unless cfg has read one.
func (c *campaign) startLab(ctx context.Context, s streams, name string, suite *conformance.Suite, cfg *conformance.Config) (stop func(), err error) {
	name, transport, _ := strings.Cut(name, ":")
	broker, err := lab.Find(name)
	if err != nil {
		return nil, usageError{err}
	}
	at := slices.Index(broker.Transports, cmp.Or(transport, broker.Transports[0]))
	switch {
	case broker.Suite != suite.Name:
		return nil, usageError{fmt.Errorf("%s is a target of %s, not of %s", name, broker.Suite, suite.Name)}
	case at < 0:
		return nil, usageError{fmt.Errorf("%s has no endpoint %q", name, transport)}
	}
	running, err := broker.Start(ctx, c.lab)
	if err != nil {
		return nil, err
	}
	if cfg.Target, err = conformance.ParseTarget(running.Targets[at].URL); err != nil {
		stopBroker(running, s)
		return nil, err
	}
	if cfg.Profile.File == "" {
		cfg.Profile = labProfile(running, running.Targets[at])
	}
	c.restart = func(ctx context.Context) error {
		running.Kill()
		return running.Restart(ctx)
	}
	cfg.Revive = c.restart
	return func() { stopBroker(running, s) }, nil
}

// requireLoopback resolves no name: what one stands for can change.
func requireLoopback(t conformance.Target) error {
	host, _, _ := net.SplitHostPort(t.Address)
	if t.Reference() || t.Scheme == "exec" || host == "localhost" || net.ParseIP(host).IsLoopback() {
		return nil
	}
	return usageError{fmt.Errorf("%s is not a loopback address, and this command can bring a server down; pass --allow-remote if it is yours to test", host)}
}

// conclude reports a run and returns its exit status.
func (c *testCommand) conclude(s streams, res *conformance.Result, fault error) error {
	if res == nil {
		return fault
	}
	laws, err := spec.Load()
	if err == nil {
		err = c.print(s, report.Options{Laws: laws, Color: s.color, Brief: !c.Verbose, Part: c.Shard != ""}, res)
	}
	if err = errors.Join(fault, err); err == nil && res.Footer.Exit != conformance.ExitHeld {
		return statusError(res.Footer.Exit)
	}
	return err
}
