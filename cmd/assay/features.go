package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/cmd/assay/internal/labrun"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/spec"
)

type featuresCommand struct {
	Suite   string   `arg:"" enum:"stomp,stomp-client,sse-client" help:"stomp for brokers; stomp-client or sse-client for the limits of client libraries."`
	Targets []string `arg:"" help:"Brokers: as in assay test, lab:NAME, or ref. Clients: -- COMMAND… for one; exec:'COMMAND', lab:NAME or ref for each of several."`

	App     []string `suites:"brokers" strict:"" help:"Recordings of your application, from assay watch --record: they are played on each broker, and the report opens with the differences. The result of a watch without recordings gives only an estimate. May be repeated." placeholder:"DIR" sep:"none"`
	NoTable bool     `suites:"brokers" help:"Play the recordings of --app, and try no features or limits."`
	targetsFlags
	commonFlags
	Access access `embed:"" group:"Access"`
}

// Help is shown below the flags.
func (featuresCommand) Help() string {
	return `With --start, Assay also kills the broker once, to see what survives. The default of --version is the broker's highest.

Examples:
  assay features stomp tcp://127.0.0.1:61613 --profile rabbitmq
  assay features stomp tcp://127.0.0.1:61613 tcp://127.0.0.1:61614 --profile activemq-classic --profile artemis
  assay features stomp tcp://127.0.0.1:61614 --profile artemis --app recordings
  assay features stomp-client -- python3 testee.py

Exit status: 0 done, since a missing feature is no defect; 1 the application would break, something of the baseline is lost, or the target crashed; 2 something is undecided; 3 the baseline is stale; 64 usage.`
}

var featureFormats = []string{"terminal", "md", "html", "json"}

// Run executes the command.
func (c *featuresCommand) Run(ctx context.Context, s streams) error {
	if err := c.takeClients(); err != nil {
		return exit.Usage(err)
	}
	brokers, err := c.brokers()
	if err != nil {
		return exit.Usage(err)
	}
	suite, err := c.suite(stomptest.FeatureOptions{})
	if err != nil {
		return exit.Usage(err)
	}
	// No broker is touched before the settings of all are known to be right.
	for _, b := range brokers {
		cfg, err := c.check(b, suite)
		if err != nil {
			return exit.Usage(err)
		}
		if c.List {
			return listFeatures(s, suite, cfg.Selection)
		}
	}
	app, err := c.application(brokers)
	if err != nil {
		return exit.Usage(err)
	}
	if err := report.Clear(c.Out); err != nil {
		return exit.Usage(err)
	}
	results := app.watches
	var failed error
	for _, together := range app.together(brokers) {
		some, err := c.probeAll(ctx, s, app, together)
		if results, failed = append(results, some...), errors.Join(failed, err); ctx.Err() != nil {
			break
		}
	}
	if !slices.ContainsFunc(results, (*conformance.Result).AboutFeatures) {
		return failed
	}
	status, err := c.print(s, results)
	if err = errors.Join(failed, err); err == nil && c.WriteBaseline {
		err = c.writeBaseline(s, results[len(results)-1])
	}
	return cmp.Or(err, exit.Code(status))
}

// brokers returns the flags of each run.
func (c *featuresCommand) brokers() (all []runFlags, err error) {
	switch n := len(c.Targets); {
	case slices.ContainsFunc(c.Targets, func(t string) bool { return strings.TrimSpace(t) == "" }):
		return nil, errors.New("a broker's address is empty; is a variable not set?")
	case c.NoTable && c.Baseline != "":
		return nil, errors.New("--baseline lists features and limits, which --no-table leaves out")
	case c.WriteBaseline && n > 1:
		return nil, errors.New("--write-baseline takes one broker")
	}
	for _, name := range c.Format {
		if !slices.Contains(featureFormats, name) {
			return nil, fmt.Errorf("--format %s: features has %s", name, strings.Join(featureFormats, ", "))
		}
	}
	each, err := c.each(c.Targets)
	for i, flags := range each {
		b := runFlags{Protocol: c.Suite, Target: c.Targets[i], targetFlags: flags, commonFlags: c.commonFlags, Access: c.Access, verb: "features"}
		b.Only, b.Skip = c.globs(c.Only), c.globs(c.Skip)
		b.takeVersion()
		if len(c.Targets) > 1 {
			b.Out = filepath.Join(c.Out, strconv.Itoa(i+1))
		}
		all = append(all, b)
	}
	return all, err
}

// globs lets a glob leave out the protocol.
func (c *featuresCommand) globs(globs []string) (whole []string) {
	for _, glob := range globs {
		if _, ofClient := clientFeatures[c.Suite]; ofClient && !strings.Contains(glob, "/client/") {
			glob = "*/limit/client/" + strings.TrimPrefix(glob, "limit/")
		} else if stomptest.IsFeatureCase("stomp/" + glob) {
			glob = "stomp/" + glob
		}
		whole = append(whole, glob)
	}
	return whole
}

func (c *featuresCommand) suite(o stomptest.FeatureOptions) (*conformance.Suite, error) {
	if suite, ofClient := clientFeatures[c.Suite]; ofClient {
		return suite(), nil
	}
	if c.Features != nil {
		if o.Scenarios = *c.Features; o.Scenarios == "" {
			return nil, errors.New("--features names no folder or file")
		}
	}
	return stomptest.Features(o)
}

// check returns the configuration of a run, and starts nothing.
func (c *featuresCommand) check(b runFlags, suite *conformance.Suite) (conformance.Config, error) {
	if name, inLab := strings.CutPrefix(b.Target, "lab:"); inLab {
		if _, err := labrun.ForFeatures(c.Suite, name); err != nil {
			return conformance.Config{}, err
		}
		b.Target = "ref"
	}
	cfg, err := b.config(suite)
	if err != nil {
		return cfg, err
	}
	if known := cfg.Baseline; known != nil && !c.WriteBaseline && len(known.Features)+len(known.Limits) == 0 {
		return cfg, fmt.Errorf("the baseline %s lists no features or limits; --write-baseline adds them", c.Baseline)
	}
	if c.Version != "" {
		cfg.Profile.Versions = []string{c.Version}
	}
	return cfg, cfg.Validate(suite)
}

// A startedBroker is ready for its runs.
type startedBroker struct {
	name  string
	suite *conformance.Suite
	cfg   conformance.Config
	stop  func()
}

// probeAll starts some brokers, plays the application on them, and then tries the features on one after the other.
func (c *featuresCommand) probeAll(ctx context.Context, s streams, app application, brokers []runFlags) (results []*conformance.Result, failed error) {
	var started []*startedBroker
	for _, flags := range brokers {
		b, err := c.start(ctx, s, flags)
		if failed = errors.Join(failed, err); err == nil {
			defer b.stop()
			started = append(started, b)
		}
	}
	if app.recordings != nil && started != nil {
		var err error
		results, err = c.play(ctx, s, app, started)
		failed = errors.Join(failed, err)
	}
	for _, b := range started {
		if c.NoTable || ctx.Err() != nil {
			break
		}
		bar := newProgress(s, "features of "+b.name)
		bar.follow(&b.cfg)
		res, err := conformance.Run(ctx, b.suite, b.cfg)
		bar.done()
		if failed = errors.Join(failed, err); res != nil {
			results = append(results, res)
		}
	}
	return results, failed
}

// start starts one broker if that is asked for.
func (c *featuresCommand) start(ctx context.Context, s streams, b runFlags) (*startedBroker, error) {
	run := starter{gentle: true}
	var o stomptest.FeatureOptions
	name, inLab := strings.CutPrefix(b.Target, "lab:")
	if inLab || b.Launch.Start != "" {
		o.Restart = func(ctx context.Context) error { return run.restart(ctx) }
	}
	if inLab {
		broker, _ := labrun.ForFeatures(c.Suite, name) // it has been checked
		run.lab.Persistent, b.Title = broker.Stores, cmp.Or(b.Title, broker.Label(ctx))
		o.TestInstance = true
	} else if target, err := stomptest.Server().ParseTarget(b.Target); err == nil {
		o.Gentle = !c.AllowRemote && onLoopback(target.Address) != nil
	}
	suite, err := c.suite(o)
	if err != nil {
		return nil, err
	}
	cfg, stop, err := run.prepare(ctx, s, &b, suite)
	if err != nil {
		return nil, err
	}
	if c.Version != "" {
		cfg.Profile.Versions = []string{c.Version}
	}
	return &startedBroker{cmp.Or(b.Title, conformance.Redact(b.Target)), suite, cfg, stop}, nil
}

// people returns the stream for what people read.
func (c *featuresCommand) people(s streams) io.Writer {
	if slices.Contains(c.Format, "json") {
		return s.err
	}
	return s.out
}

// print shows the page, writes its files, and returns the exit status.
func (c *featuresCommand) print(s streams, results []*conformance.Result) (status int, err error) {
	laws, err := spec.Load()
	if err != nil {
		return 0, err
	}
	o, formats := report.Options{Laws: laws, Color: s.color, Brief: !c.Verbose}, formatsOrDefault(c.Format)
	files, err := report.WriteFiles(c.Out, formats, o, results...)
	if err != nil {
		return 0, err
	}
	people := c.people(s)
	if slices.Contains(formats, "json") {
		err = report.JSON(s.out, o, results...)
	}
	o.Answered = !c.NoTable
	if text := nothingJudged(results[len(results)-1]); text != "" && len(c.Targets) == 1 {
		fmt.Fprintf(people, "%s; exit %d\n", text, conformance.ExitInconclusive)
	} else {
		err = errors.Join(err, report.Terminal(people, o, results...))
	}
	for _, res := range results {
		if res.AboutFeatures() {
			files = append(files, filepath.Join(res.Dir, resultFile))
		}
	}
	fmt.Fprintln(people, "written:", strings.Join(files, ", "))
	return report.Join(laws, results...).Exit(), err
}

func (c *featuresCommand) writeBaseline(s streams, res *conformance.Result) error {
	if why := res.UnfitForBaseline(); why != "" {
		return fmt.Errorf("%s is not written: %s", c.Baseline, why)
	}
	known, err := baseline.UpdateFile(c.Baseline, func(b *conformance.Baseline) *conformance.Baseline {
		return b.UpdateFeatures(res.Header.Target, res.Cases)
	})
	if err != nil {
		return err
	}
	fmt.Fprintf(s.err, "assay: wrote %s, with %d spellings that work and %d limits\n", c.Baseline, len(known.Features), len(known.Limits))
	if n := res.Footer.Counts[conformance.Inconclusive] + res.Footer.Counts[conformance.Blocked]; n > 0 {
		return fmt.Errorf("it says nothing new of the %d that are undecided; to complete it, run again with less load or longer deadlines", n)
	}
	return nil
}

func listFeatures(s streams, suite *conformance.Suite, selection conformance.Selection) error {
	instances := conformance.Instances(suite.Cases)
	selected, err := selection.Select(instances)
	if err != nil {
		return exit.Usage(err)
	}
	for i, in := range instances {
		if f := in.Case.Feature; selected[i] {
			fmt.Fprintf(s.out, "%s\n    %s\n", in.ID(), report.Line(strings.Join(slices.DeleteFunc([]string{f.Title, f.Spelling, f.Source}, func(s string) bool { return s == "" }), "; ")))
		}
	}
	return nil
}
