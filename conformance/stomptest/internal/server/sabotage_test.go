package server

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"iter"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/sabotage"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// frames is the [sabotage.Protocol] of the reference broker.
func frames(r *bufio.Reader) iter.Seq[sabotage.Unit] {
	return func(yield func(sabotage.Unit) bool) {
		for unit, err := readUnit(r); err == nil && yield(unit); {
			unit, err = readUnit(r)
		}
	}
}

func readUnit(r *bufio.Reader) (unit sabotage.Unit, err error) {
	if unit.Bytes, err = r.ReadBytes('\n'); err != nil {
		return unit, err
	}
	switch string(unit.Bytes) {
	case "\n":
		unit.Role = sabotage.Filler
		return unit, nil
	case "CONNECTED\n":
		unit.Role, unit.Noise = sabotage.Greeting, []byte("RECEIPT\nreceipt-id:noise\n\n\x00")
	case "MESSAGE\n":
		unit.Role = sabotage.Message
	}
	counted := 0
	for line := unit.Bytes; len(line) > 1; unit.Bytes = append(unit.Bytes, line...) {
		if line, err = r.ReadBytes('\n'); err != nil {
			return unit, err
		}
		if length, ok := bytes.CutPrefix(line, []byte("content-length:")); ok && counted == 0 {
			counted, _ = strconv.Atoi(string(bytes.TrimSpace(length)))
		}
	}
	body := make([]byte, counted)
	if _, err = io.ReadFull(r, body); err != nil {
		return unit, err
	}
	rest, err := r.ReadBytes(0)
	unit.Bytes = append(append(unit.Bytes, body...), rest...)
	return unit, err
}

// sabotaged returns cfg with a new reference behind a saboteur as its target.
func sabotaged(t *testing.T, f sabotage.Fault, cfg conformance.Config) (*sabotage.Saboteur, conformance.Config) {
	s, sound := sabotage.New(f), onReference(t)
	cfg.Target, cfg.Profile = suitetest.Target(t, "tcp://"+s.Relay(t, sound.Target.Address, frames)), sound.Profile
	return s, cfg
}

// sabotageOnce runs a suite calmly, and then with a fault that mostly begins behind the probe. It returns both runs.
func sabotageOnce(t *testing.T, r *rand.Rand, kind sabotage.Kind, suite *conformance.Suite, cfg conformance.Config) (run, calm *sabotage.Run) {
	counter, calmCfg := sabotaged(t, sabotage.Fault{}, cfg)
	if _, err := conformance.Probe(virtual.Context(t), suite, calmCfg); err != nil {
		t.Fatal(err)
	}
	probe := counter.Units()
	calm = counter.Run(t, suite, calmCfg)
	first, last := probe+1, max(probe+1, counter.Units()-probe)
	if r.IntN(4) == 0 {
		first, last = 1, probe
	}
	saboteur, cfg := sabotaged(t, sabotage.Draw(r, kind, first, last), cfg)
	return saboteur.Run(t, suite, cfg), calm
}

// forEachKind runs f on virtual time, for so many seeds of each kind of fault.
func forEachKind(t *testing.T, kinds []sabotage.Kind, seeds uint64, f func(*testing.T, *rand.Rand, sabotage.Kind)) {
	for i, kind := range kinds {
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			virtual.Simulate(t, seeds, func(t *testing.T, r *rand.Rand) { f(t, rand.New(rand.NewPCG(r.Uint64(), uint64(i))), kind) })
		})
	}
}

func TestSabotagedRuns(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	forEachKind(t, sabotage.Kinds(), testtier.Seeds(4, 80), func(t *testing.T, r *rand.Rand, kind sabotage.Kind) {
		cfg := conformance.Config{Selection: conformance.Selection{Only: lightCases(t, r, 4)}, Accept: r.IntN(3) == 0}
		if cfg.Accept {
			cfg.Baseline = &conformance.Baseline{}
		}
		t.Log(cfg.Selection.Only)
		run, calm := sabotageOnce(t, r, kind, Suite(), cfg)
		run.OnlyAwaited(calm, calm.Header.Timing.Reply)
		run.Check(t, calm, calm.Took+5*time.Minute)
		if kind != sabotage.Drop && kind != sabotage.Freeze && run.Lasted > 90*time.Second {
			t.Errorf("%v: the run went on for %v", run.Fault, run.Lasted)
		}
	})
}

func TestSabotagedCampaigns(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	// One frozen connection leaves one of many sessions unjudged, which a campaign counts among those that ended early.
	kinds := slices.DeleteFunc(sabotage.Kinds(), func(k sabotage.Kind) bool { return k == sabotage.Freeze })
	forEachKind(t, kinds, testtier.Seeds(1, 12), func(t *testing.T, r *rand.Rand, kind sabotage.Kind) {
		cfg := conformance.Config{
			For: 5 * time.Second, Sessions: 6, Parallel: 4, Seed: 1 + r.Uint64N(1000),
			Selection: conformance.Selection{Only: []string{"stomp/server/fuzz/sessions@1.2", "stomp/server/varied/cases"}},
		}
		run, calm := sabotageOnce(t, r, kind, Suite().Campaign(), cfg)
		run.OnlyAwaited(calm, calm.Header.Timing.Reply)
		// STOMP-SUBSCRIBE-008 leaves redelivery to the target, so a session that misses one ends without a finding.
		run.ForgiveEndedBy(func(missed sabotage.Unit) bool {
			return kind == sabotage.Drop && bytes.Contains(missed.Bytes, []byte("\nredelivered:true\n"))
		})
		run.Check(t, calm, cfg.For+90*time.Second)
	})
}

// What the probe finds missing leaves cases unsupported, so no single loss may change that.
func TestNoSabotagedUnitMisleadsTheProbe(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	probe := func(t *testing.T, f sabotage.Fault) (caps conformance.Capabilities, units int) {
		saboteur, cfg := sabotaged(t, f, conformance.Config{})
		caps, err := conformance.Probe(virtual.Context(t), Suite(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		return caps, saboteur.Units()
	}
	var calm conformance.Capabilities
	var units int
	virtual.Test(t, func(t *testing.T) { calm, units = probe(t, sabotage.Fault{}) })
	var starts []int
	for n := 2; n <= units; n++ {
		// The units between these are the messages of one burst.
		if n < 70 || n > units-70 {
			starts = append(starts, n)
		}
	}
	for _, n := range testtier.Sample(starts, 9) {
		for _, kind := range []sabotage.Kind{sabotage.Drop, sabotage.Freeze} {
			f := sabotage.Fault{Kind: kind, From: n, Every: math.MaxInt}
			virtual.Run(t, fmt.Sprint(kind, " ", n), func(t *testing.T) {
				if caps, _ := probe(t, f); !maps.Equal(caps.Absent, calm.Absent) || !slices.Equal(caps.Versions, calm.Versions) {
					t.Errorf("%v: the probe finds the versions %v, without %v", f, caps.Versions, caps.Absent)
				}
			})
		}
	}
}
