package main

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/assay/assay/cmd/assay/internal/brokerdiff"
	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
)

// diffEngine marks the replay of a generated session in which two brokers differ.
const diffEngine = "diff"

// saveDiffReplay writes the n-th replay beside those of the first broker, where the next run clears it, and returns its path.
func saveDiffReplay(configs [2]conformance.Config, version string, n int, d stomptest.SessionDifference) (string, error) {
	a, b := configs[0], configs[1]
	shown := func(cfg conformance.Config) string {
		if name := decodeSetup(cfg.Setup).Lab; name != "" {
			return "lab:" + name
		}
		return conformance.Redact(cfg.Target.Spec)
	}
	both := decodeSetup(a.Setup)
	second := decodeSetup(b.Setup)
	both.B = &sideB{b.Target.Spec, b.Profile.File, second.Lab, second.Launch}
	a.Setup = both.encode()
	name, err := conformance.Replay{
		Type: "replay", Format: conformance.ReplayVersion, Engine: diffEngine, Suite: "stomp", Case: "stomp/server/diff/sessions@" + version,
		Laws: []string{}, Verdict: conformance.Info, Reason: "A: " + d.A + "; B: " + d.B, Steps: d.Moves, Wire: []conformance.Record{},
		Target: shown(a), Profile: a.Profile.File, TargetB: shown(b), ProfileB: b.Profile.File,
	}.Save(a, fmt.Sprint("diff_session_", n))
	if err != nil {
		return "", err
	}
	return filepath.Join(a.Out, name), nil
}

// diff plays the session of a replay on both brokers.
func (c *replayCommand) diff(ctx context.Context, s streams, r *conformance.Replay, sides [2]side) error {
	suite := stomptest.Server()
	_, version, _ := strings.Cut(r.Case, "@")
	if err := suite.Understands(conformance.Profile{Versions: []string{version}}); err != nil || r.Steps == nil {
		return exit.Usage(fmt.Errorf("%s holds no session of a STOMP version", c.File))
	}
	var configs [2]conformance.Config
	for i, side := range sides {
		cfg, stop, err := side.config(ctx, s, suite, c.AllowRemote)
		if err != nil {
			return err
		}
		defer stop()
		if err := validate(s, suite, cfg); err != nil {
			return err
		}
		if _, stop, err = side.launch(ctx, s, suite, &cfg); err != nil {
			return err
		}
		defer stop()
		configs[i] = cfg
	}
	out := brokerdiff.Replay(ctx, configs, version, r.Steps)
	fmt.Fprintf(s.out, "recorded: %s\n\n%s", report.Line(r.Reason), out.Text(true))
	switch {
	case out.Stopped != "":
		return exit.Status(conformance.ExitInconclusive)
	case len(out.Differences) > 0:
		return exit.Status(conformance.ExitBroken)
	}
	return nil
}
