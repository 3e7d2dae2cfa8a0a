package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/cmd/assay/internal/flagset"
	"github.com/assay/assay/cmd/assay/internal/labrun"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/lab"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/spec"
)

type replayCommand struct {
	File    string   `arg:"" help:"Replay file, as written beside a result."`
	Target  string   `arg:"" optional:"" help:"Another target, or lab:NAME; default: the one of the replay, if your own run wrote it."`
	Command []string `arg:"" optional:"" help:"Behind --, the words of a command as the target; for delivery it may follow a broker's address. For a replay of diff: the second target."`

	targetsFlags
	commonFlags
	listenFlag
	Access   access        `embed:"" group:"Access"`
	Leak     leakFlags     `embed:"" group:"Leaks"`
	Delivery deliveryFlags `embed:"" group:"Delivery"`

	first        targetFlags // of the first or only target
	second       targetFlags // for a replay of diff
	secondTarget string
}

// Help is shown below the flags.
func (replayCommand) Help() string {
	return `Without a target, a replay of your own run has that run's target, profile and flags, and a flag that you type overrides its own. With a target it has none of them, so that no login goes to another server: pass them again. No result is written without --out.

Examples:
  assay replay assay-report/replays/stomp_server_ack_client-mode-is-cumulative_1.2.json
  assay replay finding.json tcp://127.0.0.1:61613 --profile broker.yaml
  assay replay finding.json tcp://127.0.0.1:1883 -- node driver.mjs

Exit status: 0 the finding does not show, or is only lax; 1 it shows as a fail; 2 it could not be decided; 64 usage.`
}

// Run executes the command.
func (c *replayCommand) Run(ctx context.Context, s streams, kctx *kong.Context) error {
	r, err := conformance.ReadReplay(c.File)
	if err != nil {
		return exit.Usage(err)
	}
	suite, ok := suites.Named(r.Suite)
	if !ok {
		return exit.Usage(fmt.Errorf("replay of protocol %q, which this program cannot judge; replay it in the program that has that suite", r.Suite))
	}
	c.takeSides(r.Engine == diffEngine)
	if err := cmp.Or(checkFlags(s, kctx, suite), c.takeCommand(suite)); err != nil {
		return exit.Usage(err)
	}
	if left := c.leftOut(r); left != "" {
		s.complain(fmt.Errorf("warning: the target that you have typed gets no setting of the replay's run. If it needs them, add: %s", left))
	}
	sides, back, err := c.sides(r)
	if err != nil {
		return exit.Usage(err)
	}
	defer back()
	if r.Engine == diffEngine {
		return c.diff(ctx, s, r, sides)
	}
	var launched *conformance.Launched // the suite is needed before it can be started
	var restart func(context.Context) error
	if sides[0].Launch.Start != "" {
		restart = func(ctx context.Context) error { return launched.KillAndRestart(ctx) }
	}
	scenarios, features := cmp.Or(c.Scenarios, sides[0].Scenarios), cmp.Or(c.Features, sides[0].Features)
	if scenarios == nil && strings.HasPrefix(r.Case, strings.TrimRight(stomptest.ScenarioCases, "*")) {
		return exit.Usage(errors.New("the replay is of a scenario, which it does not hold; name the folder with --scenarios"))
	}
	if measures, ofClient := clientFeatures[suite.Name]; ofClient && strings.Contains(r.Case, "/limit/client/") {
		suite = measures()
	} else if stomptest.IsFeatureCase(r.Case) {
		suite, err = (&featuresCommand{commonFlags: commonFlags{Features: cmp.Or(c.Features, scenarios, features)}}).suite(stomptest.FeatureOptions{Restart: restart})
		if err != nil {
			return exit.Usage(err)
		}
	} else if suite, _, err = withScenarios(suite, scenarios, features, nil); err != nil {
		return err
	}
	fixed := suite
	if suite, err = replaySuite(fixed, r, restart); err != nil {
		return exit.Usage(err)
	}
	cfg, stop, err := sides[0].config(ctx, s, suite, suite == fixed && !stomptest.IsFeatureCase(r.Case) || c.AllowRemote)
	if err != nil {
		return err
	}
	defer stop()
	cfg = r.Configure(cfg)
	cfg.Out, cfg.Keep, cfg.AllowRemote = c.Out, c.File, c.AllowRemote
	if err := validate(s, suite, cfg); err != nil {
		return err
	}
	// A load test may restart the broker, which it cannot do to one that somebody else has started.
	sides[0].mayRunAlready = sides[0].mayRunAlready && r.Case != stomptest.StressCase
	if launched, stop, err = sides[0].launch(ctx, s, suite, &cfg); err != nil {
		return err
	}
	defer stop()
	res, err := conformance.Run(ctx, suite, cfg)
	if err != nil {
		return err
	}
	laws, err := spec.Load()
	if err != nil {
		return err
	}
	for _, got := range res.Cases {
		if got.Verdict == conformance.NotRun {
			continue
		}
		fmt.Fprintf(s.out, "%s\n  recorded: %s: %s\n  now:      %s: %s\n\n", got.ID, report.Line(string(r.Verdict)), report.Line(r.Reason), got.Verdict, report.Line(got.Reason))
	}
	if err := report.Terminal(s.out, report.Options{Laws: laws, Color: s.color}, res); err != nil {
		return err
	}
	return exit.Code(res.Footer.Exit)
}

// takeSides gives each target its flags. Of a flag that is repeated for a single target, the last counts.
func (c *replayCommand) takeSides(twoSided bool) {
	split := func(values []string, second *string) (first string) {
		if twoSided && len(values) > 1 {
			values, *second = values[:len(values)-1], values[len(values)-1]
		}
		if len(values) > 0 {
			first = values[len(values)-1]
		}
		return first
	}
	c.first = targetFlags{Profile: split(c.Profile, &c.second.Profile), Launch: startFlags{split(c.Start, &c.second.Launch.Start), c.StartTimeout}}
	if twoSided && len(c.Command) == 1 {
		c.secondTarget, c.Command = c.Command[0], nil
	}
}

// leftOut returns the flags that the replay's run had, and that a typed target has not been given.
func (c *replayCommand) leftOut(r *conformance.Replay) string {
	if c.Target == "" || !hasAddress(c.Target) {
		return ""
	}
	var words []string
	if r.Profile != "" && c.first.Profile == "" {
		words = []string{"--profile", conformance.Quote(r.Profile)}
	}
	if was := decodeSetup(r.OwnSetup()); c.first.Profile == "" && flagset.Words(c.Access) == nil {
		// Only the names, since the runner is not there to mask the values.
		for _, word := range flagset.Words(was.Access) {
			if strings.HasPrefix(word, "--") && !slices.Contains(words, word) {
				words = append(words, word)
			}
		}
	}
	return report.Line(strings.Join(words, " "))
}

// takeCommand makes one target of the words of a command, as test does.
func (c *replayCommand) takeCommand(suite *conformance.Suite) error {
	c.Access.Delivery, c.Access.Leak = c.Delivery, c.Leak
	if len(c.Command) == 0 {
		return nil
	}
	flags := runFlags{Protocol: suite.Name, Target: c.Target, Command: c.Command, Delivery: c.Delivery}
	flags.takeBroker(suite)
	target, err := flags.target(suite)
	c.Target, c.Access.Delivery = target.Spec, flags.Access.Delivery
	return err
}

// A side is a target of a replay, with how to get into it.
type side struct {
	target, profile string
	setup
	mayRunAlready bool // its command comes from the file
}

// launch starts the target of a valid cfg, if the side has a command. Somebody who has started it by hand, perhaps in a debugger,
// wants that one tested.
func (d side) launch(ctx context.Context, s streams, suite *conformance.Suite, cfg *conformance.Config) (*conformance.Launched, func(), error) {
	launched, stop, err := d.Launch.launch(ctx, s, suite, cfg)
	if d.mayRunAlready && errors.Is(err, conformance.ErrAddressInUse) {
		s.complain(fmt.Errorf("%s is open already, so the replay's --start is not run", serverAddress(*cfg)))
		return nil, func() {}, nil
	}
	return launched, stop, err
}

// sides returns what to replay against; the second is for a replay of diff. Only the user's own file may choose a command, an address
// or a profile, and its credentials go to its own target only. For such a file the process enters the folder of the run that wrote it,
// until back is called, since profile, certificates and commands were named from there.
func (c *replayCommand) sides(r *conformance.Replay) (sides [2]side, back func(), err error) {
	twoSided := r.Engine == diffEngine
	typed := [2]side{
		{target: c.Target, profile: c.first.Profile, setup: setup{Access: c.Access, Launch: c.first.Launch, Listen: c.Listen}},
		{target: c.secondTarget, profile: c.second.Profile, setup: setup{Access: c.Access}},
	}
	if c.second.Launch.Start != "" {
		typed[1].Launch = startFlags{c.second.Launch.Start, c.StartTimeout}
	}
	target, own := r.OwnTarget()
	switch {
	case twoSided && (c.Target == "") != (c.secondTarget == ""):
		return sides, nil, errors.New("a replay of assay diff takes two targets or none: name the second behind the first")
	case c.Target != "":
		return typed, func() {}, nil
	case !own && !twoSided && (r.Target == "ref" || r.Target == "") && r.Profile == "":
		typed[0].target = "ref"
		return typed, func() {}, nil
	}
	was := decodeSetup(r.OwnSetup())
	if !own || twoSided && was.B == nil {
		return sides, nil, c.foreign(r)
	}
	if back, err = enter(was.Dir, c.typedFiles()...); err != nil {
		return sides, nil, err
	}
	was.Listen = cmp.Or(c.Listen, was.Listen)
	sides[0] = side{target: target, profile: cmp.Or(c.first.Profile, r.Profile), setup: was}
	if twoSided {
		sides[1] = side{target: was.B.Target, profile: cmp.Or(c.second.Profile, was.B.Profile), setup: setup{Access: was.Access, Lab: was.B.Lab, Launch: was.B.Launch}}
	}
	for i := range sides {
		sides[i].Launch, sides[i].mayRunAlready = flagset.Over(typed[i].Launch, sides[i].Launch), typed[i].Launch.Start == ""
		sides[i].Access = flagset.Over(c.Access, sides[i].Access)
		if sides[i].Lab != "" {
			sides[i].target = "lab:" + sides[i].Lab
		}
	}
	return sides, back, nil
}

// typedFiles returns the flags that name a file from where the user stands.
func (c *replayCommand) typedFiles() []*string {
	files := append(flagset.Files(c), &c.File)
	for _, profile := range []*string{&c.first.Profile, &c.second.Profile} {
		if namesFile(*profile) {
			files = append(files, profile)
		}
	}
	return files
}

func (c *replayCommand) foreign(r *conformance.Replay) error {
	command := "assay replay " + conformance.Quote(c.File) + " " + conformance.Quote(r.Target)
	if r.TargetB != "" {
		command += " " + conformance.Quote(r.TargetB)
	}
	if r.Profile+r.ProfileB != "" {
		command += " --profile " + conformance.Quote(r.Profile)
	}
	if r.ProfileB != "" {
		command += " --profile " + conformance.Quote(r.ProfileB)
	}
	if r.Start != "" {
		command += " --start " + conformance.Quote(r.Start)
	}
	message := fmt.Sprintf("%s was not written by your own run, so it may not choose what is run or contacted. If you trust this, type it:\n  %s",
		c.File, report.Line(command))
	// The user has to see what the file asks for, also where a hidden part keeps that from being pasted.
	if pastable, _ := conformance.WithVariables(command); pastable != command {
		message += "\nAs parts of it are hidden, set the variables of this form:\n  " + report.Line(pastable)
	}
	return errors.New(message)
}

// config starts a target of the form lab:NAME, which stop ends.
func (d side) config(ctx context.Context, s streams, suite *conformance.Suite, allowRemote bool) (cfg conformance.Config, stop func(), err error) {
	name, inLab := strings.CutPrefix(d.target, "lab:")
	d.Lab = ""
	if inLab && d.Launch.Start != "" {
		return cfg, nil, exit.Usage(errLabStarts)
	}
	if inLab {
		d.Lab, d.target = name, ""
	}
	cfg = conformance.Config{Program: program(), Listen: d.Listen, Setup: d.encode()}
	if cfg.Target, err = suite.ParseTarget(d.target); err != nil {
		return cfg, nil, exit.Usage(err)
	}
	if cfg.Profile, err = d.Access.profile(d.profile, suite); err != nil {
		return cfg, nil, exit.Usage(err)
	}
	if err := requireLoopback(cfg); err != nil && !allowRemote {
		return cfg, nil, err
	}
	stop = func() {}
	if inLab {
		stop, err = labrun.Start(ctx, s.err, name, lab.Options{Persistent: d.Store}, suite, &cfg)
	}
	return cfg, stop, err
}
