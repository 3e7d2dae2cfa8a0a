package tab

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/databustest/internal/bridge"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/selftest/tiersize"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/spec/testtier"
)

// A deviant is the reference with something about it that breaks a law.
type deviant struct {
	law, name string
	only      string              // of databus/tab/; empty: all that cite the law
	factory   bridge.Factory      // nil: Reference
	hooks     func() bridge.Hooks // fresh for each adapter; nil: none
}

// A deviance is a group of cases, each of which some deviant turns red.
type deviance struct {
	cases    []conformance.Case
	deviants []deviant
}

// deviances are those of all groups.
func deviances() []deviance {
	return []deviance{
		{fenceCases(), fenceDeviants()},
		{lagCases(), lagDeviants()},
		{raceCases(), raceDeviants()},
		{subscribeCases(), subscribeDeviants()},
		{unsubscribeCases(), unsubscribeDeviants()},
		{publishCases(), publishDeviants()},
		{gateCases(), gateDeviants()},
		{controlCases(), controlDeviants()},
		{eventCases(), eventDeviants()},
		{registryCases(), registryDeviants()},
		{cacheCases(), cacheDeviants()},
		{batchCases(), batchDeviants()},
	}
}

// adapter serves buses with fresh hooks.
func (d deviant) adapter() adapter.Adapter {
	f, h := d.factory, bridge.Hooks{}
	if f == nil {
		f = bridge.Reference
	}
	if d.hooks != nil {
		h = d.hooks()
	}
	return bridge.Serve("a deviant", f, bridge.ReferenceBackend(), h)
}

// suite judges the deviant as the reference, so that it must also do what only the reference has to.
func (d deviant) suite() *conformance.Suite {
	s := Suite()
	// What generated histories find is asked for by a test of their own, and takes long to be made small.
	s.Cases = slices.DeleteFunc(s.Cases, func(c conformance.Case) bool { return c.Explores })
	start := s.Reference
	s.Reference = func(ctx context.Context) (*conformance.Reference, error) {
		ref, err := start(ctx)
		if err == nil {
			ref.Adapter = d.adapter()
		}
		return ref, err
	}
	return s
}

// ruled makes buses of the reference by other rules.
func ruled(change func(*cluster.Rules)) bridge.Factory {
	return func(s bridge.Settings) (bridge.Bus, error) {
		rules := map[string]cluster.Rules{driver.V010: cluster.V010(), driver.Fenced: cluster.Fenced()}[s.Version]
		change(&rules)
		return bridge.ReferenceWith(s, rules)
	}
}

// changing changes each deed that is told; nil: it is not told.
func changing(change func(d *driver.Effect) *driver.Effect) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Did: func(_ *bridge.Bridge, ds driver.Effects) (out driver.Effects) {
			for _, d := range ds {
				c := *d
				if d := change(&c); d != nil {
					out = append(out, d)
				}
			}
			return out
		}}
	}
}

// silent keeps deeds of a kind from being told.
func silent(kind string) func() bridge.Hooks {
	return changing(func(d *driver.Effect) *driver.Effect {
		if d.Kind == kind {
			return nil
		}
		return d
	})
}

// posting changes what tabs post; nil: it is not posted.
func posting(change func(p *bridge.Page, m map[string]any) map[string]any) func() bridge.Hooks {
	return func() bridge.Hooks { return bridge.Hooks{Post: rewriting(change)} }
}

// receiving changes what tabs receive; nil: they do not.
func receiving(change func(p *bridge.Page, m map[string]any) map[string]any) func() bridge.Hooks {
	return func() bridge.Hooks { return bridge.Hooks{Receive: rewriting(change)} }
}

func rewriting(change func(p *bridge.Page, m map[string]any) map[string]any) func(*bridge.Page, json.RawMessage) []json.RawMessage {
	return func(p *bridge.Page, message json.RawMessage) []json.RawMessage {
		var m map[string]any
		if json.Unmarshal(message, &m) != nil {
			return []json.RawMessage{message}
		}
		m = change(p, m)
		if m == nil {
			return nil
		}
		text, err := json.Marshal(m)
		if err != nil {
			panic(err)
		}
		return []json.RawMessage{text}
	}
}

// storing changes the records of a family, worker, route or subscriber, that tabs write; nil: they do not.
func storing(family string, change func(p *bridge.Page, m map[string]any) map[string]any) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Write: func(p *bridge.Page, key string, value *string) (*string, bool) {
			if value == nil || !strings.Contains(key, ":"+family+":") {
				return value, true
			}
			var m map[string]any
			if json.Unmarshal([]byte(*value), &m) != nil {
				return value, true
			}
			m = change(p, m)
			if m == nil {
				return nil, false
			}
			text, err := json.Marshal(m)
			if err != nil {
				panic(err)
			}
			changed := string(text)
			return &changed, true
		}}
	}
}

// keeping has the removals of a family not done.
func keeping(family string) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Write: func(_ *bridge.Page, key string, value *string) (*string, bool) {
			return value, value != nil || !strings.Contains(key, ":"+family+":")
		}}
	}
}

// viewing changes what snapshots show of tabs.
func viewing(change func(p *bridge.Page, v *driver.TabView)) func() bridge.Hooks {
	return func() bridge.Hooks { return bridge.Hooks{View: change} }
}

// Each deviant is found out, and each case of these groups is turned red by one of them.
func TestDeviantsAreFoundOut(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	target, err := conformance.ParseTarget("ref")
	if err != nil {
		t.Fatal(err)
	}
	var all []suitetest.Broken
	var every []conformance.Case
	for _, group := range deviances() {
		every = append(every, group.cases...)
		for _, d := range group.deviants {
			b := suitetest.Broken{Name: d.law + " " + d.name, Law: d.law, Suite: d.suite(), Config: conformance.Config{Target: target, Parallel: 2}}
			if d.only != "" {
				b.Only = []string{"databus/tab/" + d.only}
			}
			all = append(all, b)
		}
	}
	tiersize.GoesRed(t, 2, all, every)
}
