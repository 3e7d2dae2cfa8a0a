package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
)

// startFlags make Assay start the target. No profile has them, since somebody else's file must not choose what is run.
type startFlags struct {
	Start        string        `suites:"servers" help:"Shell command that runs the target in the foreground. Assay waits until it answers, restarts it after a crash, and ends it." placeholder:"'COMMAND'"`
	StartTimeout time.Duration `suites:"servers" help:"How long the command of --start may take until the target answers (default 30s)." placeholder:"D"`
}

var errLabStarts = errors.New("--start is for a target of your own: the lab starts lab:NAME itself")

// serverAddress returns the HOST:PORT of the server that a run needs; empty if there is none.
func serverAddress(cfg conformance.Config) string {
	broker, _ := conformance.SectionOf[deliverytest.Section](cfg.Profile).Delivery.BrokerAddress() // validate reports a bad one
	return cmp.Or(cfg.Target.Address, broker)
}

// check refuses flags that cannot work with the target.
func (f startFlags) check(cfg conformance.Config) error {
	switch {
	case f.StartTimeout < 0:
		return errors.New("--start-timeout takes a positive time, such as 2m")
	case f.Start == "" && f.StartTimeout != 0:
		return errors.New("--start-timeout needs --start")
	case f.Start == "":
	case strings.TrimSpace(f.Start) == "":
		return errors.New("--start names no command")
	case strings.Contains(f.Start, "***"):
		return errors.New("--start: asterisks stand for a secret that reports leave out; type the value in their place")
	case serverAddress(cfg) == "":
		return errors.New("--start needs the address at which the server will listen, as in tcp://127.0.0.1:61613; a testee, an adapter or a driver goes behind --")
	}
	return nil
}

// launch starts the target of a valid cfg, if the flags ask for that. Otherwise the target is nil, and stop does nothing.
func (f startFlags) launch(ctx context.Context, s streams, suite *conformance.Suite, cfg *conformance.Config) (target *conformance.Launched, stop func(), err error) {
	if err := f.check(*cfg); err != nil {
		return nil, nil, exit.Usage(err)
	}
	if f.Start == "" {
		return nil, func() {}, nil
	}
	address, bar := serverAddress(*cfg), newProgress(s, suite.Name)
	bar.line("waiting for the started target at " + address)
	defer bar.done()
	target, err = conformance.Launch(ctx, suite, cfg, conformance.LaunchOptions{Command: f.Start, Address: address, Timeout: f.StartTimeout})
	if errors.Is(err, conformance.ErrAddressInUse) {
		err = fmt.Errorf("%w. Stop that program, or leave out --start to test it", err)
	}
	if err != nil {
		return nil, nil, err
	}
	return target, target.Stop, nil
}
