package main

import (
	"context"
	"errors"
	"os"
	"runtime/debug"
	"time"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/cmd/assay/internal/flagset"
	"github.com/assay/assay/cmd/assay/internal/labrun"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/lab"
)

type fuzzCommand struct {
	runFlags
	searchFlags
}

// searchFlags are those that only fuzz has.
type searchFlags struct {
	For    time.Duration `again:"" help:"Search for this long. Confirming findings takes further time." default:"1m" placeholder:"D"`
	Corpus string        `help:"Keep findings, position and the sessions that reached something new in this folder, and resume from it." placeholder:"DIR"`
	Dict   []string      `suites:"words" strict:"" again:"" help:"Also draw names, values and bodies from this dictionary, in the format of AFL." placeholder:"FILE" sep:"none"`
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
	whole, err := findSuite("fuzz", c.Protocol)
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
	c.verb, c.more = "fuzz", flagset.Again(c.searchFlags)
	if c.List {
		return c.list(suite, conformance.Config{Selection: conformance.Selection{Only: c.Only, Skip: c.Skip, Version: c.Version}}, s)
	}
	words, err := c.words()
	if err != nil {
		return exit.Usage(err)
	}
	cfg, err := c.configure(suite)
	if err != nil {
		return err
	}
	cfg.For, cfg.Corpus, cfg.Words = c.For, c.Corpus, words
	broker, _ := labrun.ForFeatures(whole.Name, c.lab) // start reports a wrong name
	stop, err := (&starter{lab: lab.Options{Persistent: broker.Stores}}).start(ctx, s, &c.runFlags, suite, &cfg)
	if err != nil {
		return err
	}
	defer stop()
	defer collectLessOften()()
	bar := newProgress(s, "fuzz")
	cfg.Calibrate = conformance.Calibrator{Suite: whole, Dir: conformance.CacheDir()}.Calibrate
	followCampaign(&cfg, bar.line)
	res, fault := conformance.Run(ctx, suite, cfg)
	bar.done()
	return c.concludeWithBaseline(s, cfg, res, fault)
}

// words returns the words of every --dict file.
func (c *fuzzCommand) words() (all []string, err error) {
	for _, name := range c.Dict {
		words, err := conformance.ReadDictionary(name)
		if err != nil {
			return nil, err
		}
		all = append(all, words...)
	}
	return all, nil
}

// collectLessOften trades memory for sessions, unless the user has set GOGC. A campaign keeps little and discards much, so that by
// default the collector runs some twenty times a second and takes a fifth of the processor.
func collectLessOften() (undo func()) {
	if os.Getenv("GOGC") != "" {
		return func() {}
	}
	before := debug.SetGCPercent(300)
	return func() { debug.SetGCPercent(before) }
}
