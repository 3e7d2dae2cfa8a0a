package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/cmd/assay/internal/labrun"
	"github.com/assay/assay/conformance"
)

type fuzzCommand struct {
	Suite   string   `arg:"" help:"One of: ${suites}."`
	Target  string   `arg:"" optional:"" help:"As in assay test, or lab:NAME; default: the reference."`
	Command []string `arg:"" optional:"" help:"Arguments of a testee or an adapter."`

	For           time.Duration `help:"Search for this long. Confirming findings takes further time." default:"1m" placeholder:"D"`
	Profile       string        `help:"As in assay test." placeholder:"FILE"`
	Version       string        `help:"As in assay test." placeholder:"V"`
	Only          []string      `help:"Only these generators." placeholder:"GLOB" sep:"none"`
	Skip          []string      `help:"Leave out these generators." placeholder:"GLOB" sep:"none"`
	List          bool          `help:"List the selected generators with their laws and exit."`
	Parallel      *int          `help:"Generators at a time." placeholder:"N"`
	Shard         string        `help:"Run every N-th round, from the I-th." placeholder:"I/N"`
	Corpus        string        `help:"Keep findings, position and the sessions that reached something new in this folder, and resume from it." placeholder:"DIR"`
	Dict          []string      `help:"Also draw names, values and bodies from this dictionary, in the format of AFL. For the STOMP and SSE suites." placeholder:"FILE" sep:"none"`
	Features      *string       `help:"As in assay test." placeholder:"DIR"`
	Baseline      string        `help:"Known defects; any other is red." placeholder:"FILE"`
	WriteBaseline bool          `help:"Add the defects of this run to --baseline and exit 0."`
	NewTriggers   bool          `help:"Be red also for a symptom that --baseline lists, if other conditions trigger it."`
	Listen        string        `help:"For sse-proxy: where to play the upstream." placeholder:"ADDR"`
	Launch        startFlags    `embed:""`
	Campaign      campaign      `embed:""`
	Access        access        `embed:"" group:"Access"`
	Leak          leakFlags     `embed:"" group:"Leaks"`
	Delivery      deliveryFlags `embed:"" group:"Delivery"`
	DeliveryCases deliveryCases `embed:"" group:"Delivery"`
}

// Help is shown below the flags.
func (fuzzCommand) Help() string {
	return `Examples:
  assay fuzz stomp tcp://127.0.0.1:61613 --profile rabbitmq --for 10m
  assay fuzz stomp tcp://127.0.0.1:61613 --baseline known.yaml --corpus fuzz-corpus
  assay fuzz stomp --list --only 'property/*'
  assay fuzz stomp-client -- python3 testee.py
  assay fuzz eventbus -- node adapter.mjs
  assay fuzz delivery tcp://127.0.0.1:1883 --expect exactly-once --crash sender,receiver -- node driver.mjs

Exit status: 0 nothing new found; 1 a law is broken; 2 inconclusive; 3 a defect of the baseline has expired; 64 usage.`
}

// Run executes the command.
func (c *fuzzCommand) Run(ctx context.Context, s streams) error {
	if c.For <= 0 {
		return exit.Usage(errors.New("--for takes a positive time, such as 30s"))
	}
	if c.NewTriggers && c.Baseline == "" {
		return exit.Usage(errors.New("--new-triggers needs --baseline FILE"))
	}
	if c.DeliveryCases.Keepalive != 0 {
		return exit.Usage(errors.New("--keepalive is for assay test delivery; fuzz silences no link"))
	}
	whole, err := findSuite("fuzz", c.Suite)
	if err != nil {
		return err
	}
	if whole, err = withFeatures(whole, c.Features); err != nil {
		return err
	}
	suite := whole.Campaign()
	for _, one := range whole.Cases {
		if one.Final {
			suite.Cases = append(suite.Cases, one)
		}
	}
	t := &runFlags{Protocol: c.Suite, Target: c.Target, Command: c.Command, Profile: c.Profile, Version: c.Version, Only: c.Only, Skip: c.Skip, Parallel: c.Parallel, Listen: c.Listen, Launch: c.Launch, Access: c.Access, Delivery: c.Delivery}
	t.Baseline, t.WriteBaseline, t.DeliveryCases, t.Features, t.Leak = c.Baseline, c.WriteBaseline, c.DeliveryCases, c.Features, c.Leak
	if c.List {
		return t.list(suite, conformance.Config{Selection: conformance.Selection{Only: c.Only, Skip: c.Skip, Version: c.Version}}, s)
	}
	words, err := c.words(whole)
	if err != nil {
		return exit.Usage(err)
	}
	if name, inLab := strings.CutPrefix(c.Target, "lab:"); inLab {
		broker, _ := labrun.ForFeatures(whole.Name, name) // prepare reports a wrong name
		c.Campaign.lab.Persistent = broker.Stores
	}
	cfg, stop, err := c.Campaign.prepare(ctx, s, t, suite)
	if err != nil {
		return err
	}
	defer stop()
	t.Shard = c.Shard
	if c.Shard != "" {
		if cfg.Selection.ShardIndex, cfg.Selection.ShardCount, err = conformance.ParseShard(c.Shard); err != nil {
			return exit.Usage(err)
		}
	}
	cfg.For, cfg.Command = c.For, fmt.Sprint(strings.Replace(cfg.Command, "test", "fuzz", 1), " --for ", c.For)
	cfg.Corpus, cfg.NewTriggers, cfg.Words = c.Corpus, c.NewTriggers, words
	for _, name := range c.Dict {
		cfg.Command += " --dict " + conformance.Quote(name)
	}
	if err := cfg.Validate(suite); err != nil {
		return exit.Usage(err)
	}
	bar := newProgress(s, "fuzz")
	cfg.Calibrate = conformance.Calibrator{Suite: whole, Dir: conformance.CacheDir()}.Calibrate
	followCampaign(&cfg, bar.line)
	res, fault := conformance.Run(ctx, suite, cfg)
	bar.done()
	return t.concludeWithBaseline(s, cfg, res, fault)
}

// words returns the words of every --dict file.
func (c *fuzzCommand) words(suite *conformance.Suite) (all []string, err error) {
	if c.Dict != nil && suite.Protocol != "stomp" && !strings.HasPrefix(suite.Name, "sse-") {
		return nil, fmt.Errorf("--dict is for the STOMP and SSE suites; the generators of %s draw no words", suite.Name)
	}
	for _, name := range c.Dict {
		words, err := conformance.ReadDictionary(name)
		if err != nil {
			return nil, err
		}
		all = append(all, words...)
	}
	return all, nil
}
