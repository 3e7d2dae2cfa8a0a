package eventbustest_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/eventbustest/internal/bus"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// headlines returns those of a run's findings, sorted, each once.
func headlines(t *testing.T, cfg conformance.Config) []string {
	t.Helper()
	res, err := conformance.Run(t.Context(), bus.Suite(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	found := map[string]bool{}
	for _, c := range res.Cases {
		for _, f := range c.Findings {
			found[f.Headline] = true
		}
	}
	return slices.Sorted(maps.Keys(found))
}

func TestABusWithTheOldRingIsToldWhichBoundsItLacks(t *testing.T) {
	testtier.Slow(t)
	oldRing := func(s eventbustest.Settings) (eventbustest.Bus, error) {
		s.MaxRingBytes, s.OversizedFrameBytes = 256<<20, 256<<20
		return eventbustest.Reference(s)
	}
	want := []string{
		"Keeps more bytes in its ring than maxRingBytes",
		"Keeps more bytes of oversized events than their share of the ring",
		"Replays an oversized event, or an older one, after it has expired",
	}
	got := headlines(t, configFor(oldRing, "eventbus/bus/ring/{bytes-at,oversized,expiry}*", "eventbus/bus/{property/bounds,replay/can-replay*}@bounded"))
	if !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestAShortReplayIsNotCalledAnEviction(t *testing.T) {
	shortRing := func(s eventbustest.Settings) (eventbustest.Bus, error) {
		s.RingSize = 3
		return eventbustest.Reference(s)
	}
	got := headlines(t, configFor(shortRing, "eventbus/bus/replay/{bypasses,leaves,whole}-*@later"))
	if want := []string{"Replays the wrong events, or misreports a gap"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestAFactoryOfOlderBusesIsNotAskedForBounded(t *testing.T) {
	older := func(s eventbustest.Settings) (eventbustest.Bus, error) {
		if s.Dialect != "seed" && s.Dialect != "later" {
			t.Errorf("asked for %q", s.Dialect)
		}
		b, err := eventbustest.Reference(s)
		return struct{ eventbustest.Bus }{b}, err
	}
	onlyBounded := func(s eventbustest.Settings) (eventbustest.Bus, error) {
		if s.Dialect != "bounded" {
			return nil, eventbustest.ErrDialect
		}
		return eventbustest.Reference(s)
	}
	for want, f := range map[conformance.Verdict]eventbustest.Factory{conformance.Unsupported: older, conformance.Pass: onlyBounded} {
		if res := suitetest.One(t, bus.Suite(), configFor(f), "eventbus/bus/abort/client-is-closed@bounded"); res.Verdict != want {
			t.Errorf("want %s, got %s", want, suitetest.Told(res))
		}
	}
}
