package main

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/cmd/assay/internal/flagset"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suites"
)

// runFlags describe one run of a suite. They are the flags of test and fuzz; other commands fill in those that they have.
type runFlags struct {
	Protocol string   `arg:"" help:"What to judge: ${suites}."`
	Target   string   `arg:"" optional:"" help:"HOST:PORT, tcp://HOST:PORT, tls://…, ws://…, wss://…; for SSE servers and event buses http://…, https://…; for those, data buses and the substrate exec:COMMAND or -- COMMAND…; for delivery [tcp://BROKER] -- COMMAND…; for clients exec:COMMAND, or -- COMMAND…; lab:NAME for a target of the lab; default: ref, the embedded reference."`
	Command  []string `arg:"" optional:"" help:"Arguments of a command."`

	targetFlags
	commonFlags
	listenFlag

	Access        access        `embed:"" group:"Access" again:""`
	Leak          leakFlags     `embed:"" group:"Leaks"`
	Delivery      deliveryFlags `embed:"" group:"Delivery"`
	DeliveryCases deliveryCases `embed:"" group:"Delivery"`

	// verb is the command that repeats the run, and more are those of its flags that are not among these; empty: test.
	verb string
	more []string
	lab  string // the target that the lab has yet to start, for which the reference stands in
}

// validate refuses a wrong setting before anything is touched, and warns of those that have no effect.
func validate(s streams, suite *conformance.Suite, cfg conformance.Config) error {
	if err := cfg.Validate(suite); err != nil {
		return exit.Usage(err)
	}
	if keys := suite.Ignores(cfg.Profile); len(keys) > 0 {
		s.complain(fmt.Errorf("warning: %s ignores these keys of the profile: %s", suite.Name, strings.Join(keys, ", ")))
	}
	return nil
}

func (c *runFlags) config(suite *conformance.Suite) (conformance.Config, error) {
	cfg := conformance.Config{Seed: c.Seed, Out: c.Out, Program: program(), Accept: c.WriteBaseline, AllowRemote: c.AllowRemote}
	var err error
	if c.Parallel != nil {
		// The runner takes 0 for "as you see fit", which nobody means who types it.
		cfg.Parallel = *c.Parallel
		if cfg.Parallel < 1 {
			return cfg, fmt.Errorf("--parallel %d, allowed are 1 to 64", cfg.Parallel)
		}
	}
	c.takeBroker(suite)
	c.Access.Leak = c.Leak
	if cfg.Target, err = c.target(suite); err != nil {
		return cfg, err
	}
	if err := suite.Judges(cfg.Target); err != nil {
		return cfg, err
	}
	cfg.Listen = c.Listen
	if cfg.Profile, err = c.Access.profile(c.Profile, suite); err != nil {
		return cfg, err
	}
	cfg.Title = c.Title
	if err := suite.Understands(cfg.Profile); err != nil {
		return cfg, fmt.Errorf("profile %s: %w", c.Profile, err)
	}
	for _, name := range c.Format {
		if _, err := report.FormatByName(name); err != nil {
			return cfg, err
		}
	}
	if err := c.baseline(&cfg); err != nil {
		return cfg, err
	}
	if err := c.refuseMissingTarget(suite, cfg); err != nil && !c.List {
		return cfg, err
	}
	if err := c.Launch.check(cfg); err != nil {
		return cfg, err
	}
	cfg.Command, cfg.Setup = c.again(cfg.Target), setup{Access: c.Access, Listen: c.Listen, Launch: c.Launch, Scenarios: c.Scenarios, Features: c.Features}.encode()
	only, err := c.casesOfDefects(cfg.Baseline)
	if err != nil {
		return cfg, err
	}
	cfg.Selection = conformance.Selection{Only: only, Skip: c.Skip, Version: c.Version}
	if c.Shard != "" {
		if cfg.Selection.ShardIndex, cfg.Selection.ShardCount, err = conformance.ParseShard(c.Shard); err != nil {
			return cfg, err
		}
	}
	selection := cfg.Selection
	if c.verb == "fuzz" {
		selection.ShardCount = 0 // a campaign divides its rounds, and not its generators
	}
	if _, err := selection.Select(conformance.Instances(suite.Cases)); err != nil {
		return cfg, err
	}
	return cfg, nil
}

// target reads what to judge: where that can be a command, its words count as one.
func (c *runFlags) target(suite *conformance.Suite) (conformance.Target, error) {
	switch {
	case suite.Clients && strings.Contains(c.Target, "://") && !strings.HasPrefix(c.Target, "exec:"):
		return conformance.Target{}, fmt.Errorf("target %s is an address: %s judges clients, which have a command", c.Target, c.Protocol)
	case len(c.Command) > 0 && !suite.TakesCommands():
		return conformance.Target{}, fmt.Errorf("%s is left over: %s judges servers, which have an address and no command", c.Command[0], c.Protocol)
	case len(c.Command) > 0 && (strings.Contains(c.Target, "://") || strings.HasPrefix(c.Target, "exec:")):
		return conformance.Target{}, fmt.Errorf("%s is left over: a command is -- COMMAND… or, in one word, exec:'COMMAND…'", c.Command[0])
	case len(c.Command) == 0 && (!suite.TakesCommands() || names(c.Target)):
		return suite.ParseTarget(c.Target)
	default:
		return conformance.ExecTarget(append([]string{c.Target}, c.Command...)), nil
	}
}

// names reports whether one word names a target, well or badly, and is no command.
func names(word string) bool {
	_, port, err := net.SplitHostPort(word)
	return word == "" || word == "ref" || strings.HasPrefix(word, "exec:") || strings.Contains(word, "://") || err == nil && port != ""
}

// baseline loads the baseline of the command line or of the profile.
func (c *runFlags) baseline(cfg *conformance.Config) error {
	// That of a profile is for the fixed cases.
	if c.Baseline == "" && c.verb == "" && cfg.Profile.Baseline != "" {
		c.Baseline = cfg.Profile.Path(cfg.Profile.Baseline)
	}
	if c.Baseline == "" {
		if c.WriteBaseline {
			return errors.New("--write-baseline needs --baseline FILE")
		}
		return nil
	}
	var err error
	cfg.Baseline, err = conformance.LoadBaseline(c.Baseline)
	switch missing := errors.Is(err, os.ErrNotExist); {
	case missing && c.WriteBaseline:
		cfg.Baseline, err = &conformance.Baseline{Target: cfg.Target.Spec, File: c.Baseline}, nil
	case missing:
		err = fmt.Errorf("%w; --write-baseline makes it", err)
	}
	return err
}

// takeVersion is for a suite that is played in one version, and so has no cases to select by it.
func (c *runFlags) takeVersion() {
	if c.Version != "" {
		c.more, c.Version = append(c.more, "--version", conformance.Quote(c.Version)), ""
	}
}

// again is the command line that repeats this one for other cases.
func (c *runFlags) again(target conformance.Target) string {
	words := []string{"assay", cmp.Or(c.verb, "test"), c.Protocol}
	// A setting for a server, or the command features, needs the target even if that is the reference.
	switch needsTarget := c.Target != "" && (c.Profile != "" || c.Access.serverFlag() != "" || c.verb == "features"); {
	case c.lab != "":
		words = append(words, conformance.Quote("lab:"+c.lab))
	case !target.Reference() || needsTarget:
		words = append(words, conformance.Quote(target.Spec))
	}
	return strings.Join(slices.Concat(words, flagset.Again(c), c.more), " ")
}

func (c *runFlags) list(suite *conformance.Suite, cfg conformance.Config, s streams) error {
	laws, err := suites.Laws()
	if err == nil {
		laws, err = laws.With(suite.Laws...)
	}
	if err != nil {
		return err
	}
	instances := conformance.Instances(suite.Cases)
	selected, err := cfg.Selection.Select(instances)
	if err != nil {
		return exit.Usage(err)
	}
	w := s.out
	n := 0
	for i, in := range instances {
		if !selected[i] {
			continue
		}
		n++
		fmt.Fprintf(w, "%s\n    %s\n", in.ID(), in.Case.Title)
		if needs := in.Case.Needs.Options; len(needs) > 0 {
			fmt.Fprintf(w, "    needs %s\n", strings.Join(needs, ", "))
		}
		for _, id := range in.Case.Laws {
			law, _ := laws.Law(id)
			fmt.Fprintf(w, "    %s  %s  %s\n", id, law.Level, law.Title)
		}
	}
	fmt.Fprintf(w, "%d of %d\n", n, len(instances))
	return nil
}
