package labrun

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/lab"
	"github.com/assay/assay/conformance/stomptest"
)

// Start starts the lab's NAME or NAME:TRANSPORT and points cfg at it, with the lab's profile unless cfg has read one.
// For a broker, cfg.Revive then kills and restarts it.
func Start(ctx context.Context, stderr io.Writer, name string, o lab.Options, suite *conformance.Suite, cfg *conformance.Config) (stop func(), err error) {
	if client, err := lab.FindClient(name); err == nil {
		if client.Suite != suite.Name {
			return nil, exit.Usage(fmt.Errorf("%s is a target of %s, not of %s", name, client.Suite, suite.Name))
		}
		_, stop, err = startClient(ctx, stderr, client, o, cfg)
		return stop, err
	}
	name, transport, _ := strings.Cut(name, ":")
	broker, err := lab.Find(name)
	if err != nil {
		return nil, exit.Usage(fmt.Errorf("the lab has no target %q: assay lab list names them", name))
	}
	at := slices.Index(broker.Transports, cmp.Or(transport, broker.Transports[0]))
	switch {
	case broker.Suite != suite.Name:
		return nil, exit.Usage(fmt.Errorf("%s is a target of %s, not of %s", name, broker.Suite, suite.Name))
	case at < 0:
		return nil, exit.Usage(fmt.Errorf("%s has no endpoint %q", name, transport))
	}
	running, err := broker.Start(ctx, o)
	if err != nil {
		return nil, err
	}
	if cfg.Target, err = conformance.ParseTarget(running.Targets[at].URL); err != nil {
		stopBroker(running, stderr)
		return nil, err
	}
	cfg.Listen = running.Targets[at].Upstream
	if cfg.Profile.File == "" {
		realNames := conformance.SectionOf[stomptest.Section](cfg.Profile).RealNames
		leak := cfg.Profile.Leak
		cfg.Profile = labProfile(running, running.Targets[at])
		cfg.Profile.Leak = leak
		for i, section := range cfg.Profile.Sections {
			if stomp, is := section.(stomptest.Section); is {
				stomp.RealNames = realNames
				cfg.Profile.Sections[i] = stomp
			}
		}
	}
	cfg.Output, cfg.Exits, cfg.Processes = running.Output, running.Exits, running.PIDs
	cfg.Revive = func(ctx context.Context) error {
		running.Kill()
		return running.Restart(ctx)
	}
	return func() { stopBroker(running, stderr) }, nil
}

// startClient points cfg at a client library. For a driver of the delivery suite it starts the broker, and sets the guarantees unless
// cfg names some.
func startClient(ctx context.Context, stderr io.Writer, client lab.Client, o lab.Options, cfg *conformance.Config) (version string, stop func(), err error) {
	if cfg.Target, err = client.Target(ctx); err != nil {
		return "", nil, err
	}
	if version, err = client.Installed(ctx); err != nil {
		return "", nil, err
	}
	if cfg.Profile.File == "" {
		own, err := client.Profile()
		if err != nil {
			return "", nil, err
		}
		cfg.Profile.Sections = append(own.Sections, cfg.Profile.Sections...)
		cfg.Profile.Name, cfg.Profile.Title = client.Name, strings.TrimSpace(client.Title+" "+version)
	}
	if client.Suite != "delivery" {
		return version, func() {}, nil
	}
	section, broker, err := client.Start(ctx, o)
	if err != nil {
		return "", nil, err
	}
	given := conformance.SectionOf[deliverytest.Section](cfg.Profile).Delivery
	if given.Expect != nil {
		section.Delivery.Expect = given.Expect
	}
	cfg.Parallel = cmp.Or(cfg.Parallel, client.Parallel)
	// The lab's brokers have no logins, or their makers' defaults.
	section.Delivery.ShowHandshake = true
	if broker != nil {
		cfg.Output, cfg.Kill, cfg.Revive, cfg.Pause = broker.Output, broker.Kill, broker.Restart, broker.Pause
		cfg.Exits = broker.Exits
	}
	cfg.Profile.Sections = append(slices.DeleteFunc(cfg.Profile.Sections, func(s conformance.Section) bool {
		_, replaced := s.(deliverytest.Section)
		return replaced
	}), section)
	return version, func() {
		if broker != nil {
			stopBroker(broker, stderr)
		}
	}, nil
}

// labProfile returns the profile with which to judge one endpoint.
func labProfile(running *lab.Running, e lab.Endpoint) conformance.Profile {
	p := running.Profile
	p.Title = fmt.Sprintf("%s %s, %s", running.Title, running.Version, e.Transport)
	p.TLS.CA = e.CAFile
	return p
}
