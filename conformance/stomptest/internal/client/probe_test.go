package client

import (
	"context"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/testee"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec/testtier"
)

func TestTesteeThatCannotConnectStopsTheRun(t *testing.T) {
	t.Parallel()
	hostile := func(role string) []string { return []string{"env", playTestee + "=" + role, os.Args[0]} }
	for want, argv := range map[string][]string{
		"the testee cannot connect: the client opens no connection, and reports: no": hostile("errors"),
		"a last word":                          hostile("dies"),
		"the testee ended before it connected": hostile("exits"),
		"/nowhere/testee":                      {"/nowhere/testee"},
	} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			res, err := conformance.Run(t.Context(), Suite(), conformance.Config{Target: conformance.ExecTarget(argv)})
			if err != nil {
				t.Fatal(err)
			}
			ran := slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Attempts > 0 })
			if ran || !strings.Contains(res.Footer.Stopped, want) {
				t.Errorf("cases ran: %v; stopped by %q", ran, res.Footer.Stopped)
			}
		})
	}
}

func TestWebSocketCasesAreUnsupportedOverTCP(t *testing.T) {
	t.Parallel()
	run := runFaulty(t, overTCP, 0, "websocket/*")
	if n := run.Footer.Counts[conformance.Unsupported]; n == 0 || n != len(run.cases) || run.starts != 1 {
		t.Errorf("%v, in %d processes", run.Footer.Counts, run.starts)
	}
}

func TestSizesThatTheProbeHadNoTimeForAreNotJudged(t *testing.T) {
	x := &driver.Prober{Until: time.Now().Add(-time.Second)}
	x.ProbeLimits()
	if x.Traits.FrameLimit != driver.SmallestLimit || len(x.Caps.Behaviour) != 1 || !strings.Contains(x.Caps.Behaviour[0].Value, "not known above 1024 bytes") {
		t.Errorf("%+v, %v", x.Traits, x.Caps.Behaviour)
	}
}

// documented returns the names in the first column of the table under a heading.
func documented(t *testing.T, file, heading string) (names []string) {
	t.Helper()
	text, err := os.ReadFile("../../../../spec/" + file)
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(text), heading+"\n")
	section, _, _ = strings.Cut(section, "\n#")
	for _, row := range regexp.MustCompile("(?m)^\\| `([a-z-]+)` ").FindAllStringSubmatch(section, -1) {
		names = append(names, row[1])
	}
	slices.Sort(names)
	return names
}

// saysInHello is the suite with a reference whose hello has another name for a capability.
func saysInHello(name, instead string) *conformance.Suite {
	suite := Suite()
	suite.Reference = func(ctx context.Context) (*conformance.Reference, error) {
		ref, err := driver.Reference(ctx)
		ref.Transports = []string{"tcp"}
		ref.Testee = func(ctx context.Context, address string) error {
			relay, stop, err := peer.Listen(peer.Relays(address, func(s string) string {
				if !strings.Contains(s, `"can"`) {
					return s
				}
				return strings.Replace(contentLength.ReplaceAllString(s, ""), `"`+name+`"`, `"`+instead+`"`, 1)
			}))
			if err != nil {
				return err
			}
			defer stop()
			return testee.Run(ctx, relay)
		}
		return ref, err
	}
	return suite
}

func TestEveryDocumentedOptionHasAnEffect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	if got := documented(t, "testee.md", "## Capabilities"); !slices.Equal(got, slices.Sorted(slices.Values(driver.Options))) {
		t.Errorf("testee.md has %v, and hello may list %v", got, driver.Options)
	}
	var orders []string
	for _, heading := range []string{"## Optional orders", "## Habits", "## Orders for limits", "## Threads that are left"} {
		orders = append(orders, documented(t, "testee.md", heading)...)
	}
	if slices.Sort(orders); !slices.Equal(orders, slices.Sorted(slices.Values(driver.OptionalOrders))) {
		t.Errorf("testee.md has %v, and hello may list %v", orders, driver.OptionalOrders)
	}
	// One sentence of the page covers the keys under "limits".
	want := slices.DeleteFunc(Suite().Options(), func(option string) bool { return strings.HasPrefix(option, "limits.") })
	if got := documented(t, "profile.md", "### stomp-client"); !slices.Equal(got, want) {
		t.Errorf("profile.md has %v, and cases need %v", got, want)
	}
	all := conformance.Instances(Suite().Cases)
	for _, name := range driver.Options {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			option := driver.OptionOf(name)
			i := slices.IndexFunc(all, func(in conformance.Instance) bool { return slices.Contains(in.Case.Needs.Options, option) })
			if i < 0 {
				t.Fatal("no case needs it")
			}
			cfg := conformance.Config{Target: suitetest.Target(t, "ref")}
			lacks := func(suite *conformance.Suite, by string) bool {
				got := suitetest.One(t, suite, cfg, all[i].ID())
				return got.Verdict == conformance.Unsupported && strings.HasPrefix(got.Reason, by+": "+option+":")
			}
			if !lacks(saysInHello(name, "other"), "probe") {
				t.Error("no effect from hello")
			}
			if option != name && lacks(saysInHello(name, option), "probe") {
				t.Errorf("hello cannot say %s", option)
			}
			cfg.Profile = conformance.Profile{File: "profile.yaml", Unsupported: map[string]string{option: "left out"}}
			if !lacks(Suite(), "profile") {
				t.Error("no effect from a profile")
			}
		})
	}
}
