package main

import (
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/spec"
)

// runFlags describe one run of a suite. They are the flags of test; fuzz, stress and diff fill in those that they have.
type runFlags struct {
	Protocol string   `arg:"" help:"What to judge: ${suites}."`
	Target   string   `arg:"" optional:"" help:"HOST:PORT, tcp://HOST:PORT, tls://…, ws://…, wss://…; for SSE servers and event buses http://…, https://…; for those, data buses and the substrate exec:COMMAND or -- COMMAND…; for delivery [tcp://BROKER] -- COMMAND…; for clients exec:COMMAND, or -- COMMAND…; default: ref, the embedded reference."`
	Command  []string `arg:"" optional:"" help:"Arguments of a command."`

	Profile       string   `help:"Profile of the target: credentials, destination names, options, deadlines; its own baseline applies (spec/profile.md). Or the name of a built-in one, such as rabbitmq, or moonstomp for the limits of a client." placeholder:"FILE"`
	Version       string   `help:"Only cases of this protocol version; of the event bus: this dialect, seed or later; of the data bus: v010 or fenced." placeholder:"V"`
	Only          []string `help:"Only cases that match a glob over case ids (** crosses slashes) or law ids, or that show a defect, given by two or more words of its headline; may be repeated." placeholder:"GLOB|LAW" sep:"none"`
	Skip          []string `help:"Leave out the cases that match, as for --only." placeholder:"GLOB|LAW" sep:"none"`
	Scenarios     *string  `help:"stomp: play the *.stomp files of a folder, or one file (docs/scenarios.md). Assay's own cases then run only if --only selects them." placeholder:"DIR"`
	Features      *string  `help:"stomp: further features, whose neutral forms sessions get as settings that should change nothing (docs/settings.md)." placeholder:"DIR"`
	Title         string   `help:"Name of the target in reports (default: the profile's title, or else the name that the target gives itself)." placeholder:"TEXT"`
	Verbose       bool     `help:"List every finding instead of the defects."`
	List          bool     `help:"List the selected cases with their laws and exit."`
	Parallel      *int     `help:"Cases at a time, 1 to 64 (default 8; of STOMP brokers and clients 32; of SSE clients up to 24; of delivery 32, with four schedules each)." placeholder:"N"`
	Seed          uint64   `help:"Seed of generated sessions (default 1)." placeholder:"N"`
	Out           string   `short:"o" help:"Folder for result.jsonl, reports and replays; those of an earlier run there are replaced." placeholder:"DIR" default:"assay-report"`
	Baseline      string   `help:"Known deviations and what held; a new, changed, fixed or expired deviation is red, and so is what can no longer be tested." placeholder:"FILE"`
	WriteBaseline bool     `help:"Write what deviates now into --baseline and exit 0; a run that ended early, or saw no message or event, is refused with 2."`
	Listen        string   `help:"For clients: where to play the server (default 127.0.0.1:0, free ports). For sse-proxy: where to play the upstream." placeholder:"ADDR"`
	Shard         string   `help:"Run the I-th of N parts." placeholder:"I/N"`
	Format        []string `help:"Formats to write into --out: terminal (result.txt), md (result.md), html (result.html), junit (junit.xml), sarif (result.sarif), badge (badge.json, badges/), json (summary.json, and on standard output), comment (comment.md, for a pull request); may be repeated or joined by commas (default terminal,md,html)." placeholder:"F"`

	Launch        startFlags    `embed:""`
	Access        access        `embed:"" group:"Access"`
	Leak          leakFlags     `embed:"" group:"Leaks"`
	Delivery      deliveryFlags `embed:"" group:"Delivery"`
	DeliveryCases deliveryCases `embed:"" group:"Delivery"`

	unexcused bool // the profile's baseline is not for this run
	inLab     bool // the reference stands in for a target that the lab has yet to start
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
	cfg := conformance.Config{Seed: c.Seed, Out: c.Out, Program: program(), Accept: c.WriteBaseline}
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
	if _, err := cfg.Selection.Select(conformance.Instances(suite.Cases)); err != nil {
		return cfg, err
	}
	return cfg, nil
}

// target reads what to judge: where that can be a command, its words count as one.
func (c *runFlags) target(suite *conformance.Suite) (conformance.Target, error) {
	switch {
	case c.Listen != "" && suiteTakes(suite, "listens"):
		return conformance.Target{}, errors.New("delivery has no --listen, as Assay chooses the ports; --listens sender or --listens receiver says which side listens")
	case !suite.Clients && !suite.Proxies && c.Listen != "":
		return conformance.Target{}, fmt.Errorf("--listen %s: %s judges servers, to which it connects", c.Listen, c.Protocol)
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
	if c.Baseline == "" && !c.unexcused && cfg.Profile.Baseline != "" {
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
		cfg.Baseline, err = &conformance.Baseline{Target: cfg.Target.Spec}, nil
	case missing:
		err = fmt.Errorf("%w; --write-baseline makes it", err)
	}
	return err
}

// again is the command line that repeats this one for other cases.
func (c *runFlags) again(target conformance.Target) string {
	words := []string{"assay", "test", c.Protocol}
	if !target.Reference() || c.Target != "" && (c.Profile != "" || c.Access.serverFlag() != "") && !c.inLab {
		words = append(words, conformance.Quote(target.Spec))
	}
	if c.Listen != "" {
		words = append(words, "--listen", conformance.Quote(c.Listen))
	}
	if c.Profile != "" {
		words = append(words, "--profile", conformance.Quote(c.Profile))
	}
	if c.Scenarios != nil {
		words = append(words, "--scenarios", conformance.Quote(*c.Scenarios))
	}
	if c.Features != nil {
		words = append(words, "--features", conformance.Quote(*c.Features))
	}
	return strings.Join(slices.Concat(words, c.Launch.words(), c.Access.words()), " ")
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
	// A program that reads the list looks its ids up in results.
	w, spelled := s.out, func(id string) string { return id }
	if s.onScreen {
		spelled = spec.Display
	}
	n := 0
	for i, in := range instances {
		if !selected[i] {
			continue
		}
		n++
		fmt.Fprintf(w, "%s\n    %s\n", spelled(in.ID()), in.Case.Title)
		if needs := in.Case.Needs.Options; len(needs) > 0 {
			fmt.Fprintf(w, "    needs %s\n", strings.Join(needs, ", "))
		}
		for _, id := range in.Case.Laws {
			law, _ := laws.Law(id)
			fmt.Fprintf(w, "    %s  %s  %s\n", spelled(id), law.Level, law.Title)
		}
	}
	fmt.Fprintf(w, "%d of %d\n", n, len(instances))
	return nil
}
