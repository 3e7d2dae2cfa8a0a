package sseserver

import (
	"context"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

var appProfile = wire.HTTP{
	Publish: wire.Request{Method: "POST", Path: "/", Body: "{text}"},
	Header:  map[string]string{"Authorization": "Bearer q7Zk29xLm4"},
	Other: wire.Identity{
		Header:  map[string]string{"Authorization": "Bearer Vb83nWp1tR"},
		Publish: wire.Request{Method: "POST", Path: "/", Body: "{text}"},
	},
}

// twoWorkers gives each request to one of two apps. The second starts only after so many requests.
func twoWorkers(after int) http.Handler {
	var mu sync.Mutex
	apps, random := []*app{{}, {}}, rand.New(rand.NewPCG(1, 2))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		h := apps[random.IntN(2)]
		if after--; after >= 0 {
			h = apps[0]
		}
		mu.Unlock()
		h.ServeHTTP(w, r)
	})
}

// ticks begins the traits of a ticker, which is judged from its URL alone.
const ticks = "ticks, "

func deployTicker(t *testing.T, traits string, cfg *conformance.Config) {
	f, stop := &ticker{traits: strings.Split(traits, ", ")}, make(chan struct{})
	f.crash = serveRestartable(t, f, f.restart, cfg)
	if !f.is("restarts") {
		cfg.Kill, cfg.Revive, cfg.Pause = nil, nil, nil
	}
	t.Cleanup(func() { close(stop) })
	go f.run(stop)
}

// deploy serves an app with the traits, separated by commas, as a target that Assay can restart. Some traits are those of its profile.
func deploy(t *testing.T, traits string, cfg *conformance.Config) {
	if strings.HasPrefix(traits, ticks) {
		deployTicker(t, traits, cfg)
		return
	}
	h, p := &app{traits: strings.Split(traits, ", ")}, appProfile
	handler, replica := http.Handler(h), http.Handler(h)
	switch {
	case h.is("two workers"):
		handler = twoWorkers(0)
	case h.is("a late worker"):
		handler = twoWorkers(170)
	case h.is("a replica of its own"):
		replica = &app{}
	case h.is("a replica without the ring"):
		replica = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { ignoresLastEventID(nil, h, w, r) })
	case h.is("a queue of 1000"):
		h.queue = 1000
	case h.is("leaks slots") && !h.is("may have a quota"):
		p.Limits.Release = conformance.Duration(2 * time.Second)
	case h.is("promises a notice"):
		p.Gap.Event = "reset"
	}
	second, stop, err := Serve(virtual.TargetContext(t), replica)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	p.Lossy, p.Replicas = h.is("coalesces"), []string{"http://" + second}
	h.crash = serveRestartable(t, handler, h.restart, cfg)
	cfg.Profile.Sections = []conformance.Section{wire.Section{HTTP: p}}
}

func serveRestartable(t *testing.T, handler http.Handler, restart func(), cfg *conformance.Config) (kill func()) {
	var server atomic.Pointer[http.Server]
	server.Store(&http.Server{})
	address := "127.0.0.1:0"
	kill = func() { server.Load().Close() }
	cfg.Kill = kill
	cfg.Pause = func() (func(), error) { return func() {}, nil }
	cfg.Revive = func(context.Context) error {
		kill()
		restart()
		l, err := network.Listen(virtual.TargetContext(t), address)
		if err == nil {
			address = l.Addr().String()
			server.Store(&http.Server{Handler: handler})
			go server.Load().Serve(l)
			time.Sleep(time.Millisecond)
		}
		return err
	}
	if err := cfg.Revive(t.Context()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(kill)
	cfg.Target = suitetest.Target(t, "http://"+address)
	return kill
}

func judgeApp(t *testing.T, suite *conformance.Suite, traits string, cfg conformance.Config) (res *conformance.Result) {
	virtual.Test(t, func(t *testing.T) {
		deploy(t, traits, &cfg)
		var err error
		if res, err = conformance.Run(virtual.Context(t), suite, cfg); err != nil {
			t.Fatal(err)
		}
	})
	return res
}

// A feedFault has the cases that show it, if a few do, and the verdict and key of its one defect.
type feedFault struct{ traits, shownBy, defect string }

var feedFaults = []feedFault{
	{"no notice", "session/evicted-id", "lax missing:gap-notice"},
	{"ids as text", "session/longer-id", "fail missing:longer-ids"},
	{"ids start again", "session/restart", "lax missing:restart-notice"},
	{"leaks slots", "departure/churn", "fail refused:new-streams"},
	{"one ring for all", "deployment/two-users", "fail unexpected:events-of-another-user"},
	{"dies of a timer", "departure/then-silence", "fail "},
	{"two workers", "deployment/workers", "fail missing:events-of-other-workers"},
	{"a replica of its own", "deployment/replicas", "fail missing:events-of-other-workers"},
	{"greets with the newest id", "session/mixed", "fail unexpected:id"},
	{"forgets a reader when many leave", "departure/together", "fail stays-open"},
	{"skips the reader after an evicted one", "stall/no-silent-gap", "fail missing"},
	{"stops replaying when old", "{stall/no-silent-gap,age/*}", "fail missing:replay"},
	{"skips a reader from the second eviction on", "stall/no-silent-gap", "fail missing"},
	{"forgets the reader before an evicted one", "stall/no-silent-gap", "fail stays-open"},
	{"stands still at the second backlog, no limit", "stall/no-silent-gap", "fail stays-open"},
	{"numbers readers in a byte", "departure/churn", "fail stays-open"},
	{"opens with a bare newest id", "session/mixed", "fail unexpected:id"},
	{"serves one reader when old", "", "fail missing:all-events"},
	{"loses the end of a segment", "", "fail missing:replay"},
	{"drops the oldest, a queue of 1000", "stall/no-silent-gap", "fail missing"},
	{"drops the newest, a queue of 1000", "stall/no-silent-gap", "fail missing"},
	{"forgets a slow reader", "stall/no-silent-gap", "fail stays-open"},
	{"notice off by one, greets, promises a notice", "session/evicted-id", "fail missing:gap-notice"},
	{"replays one page", "resume/buffer-size", "fail missing:replay"},
	{"a late worker", "{delivery,deployment}/*", "fail missing:events-of-other-workers"},
	{"leaks slots, may have a quota", "departure/churn", "lax refused:new-streams"},
	{"broadcasts", "deployment/two-users", "fail unexpected:events-of-another-user"},
	{"falls back on all", "deployment/two-users", "fail unexpected:events-of-another-user"},
	{"a replica without the ring", "deployment/replicas", "fail missing:replay-on-a-replica"},
}

// expectDefect requires that a run has at most one defect, that it is the given one, and that no case is in doubt.
func expectDefect(t *testing.T, res *conformance.Result, want string) {
	t.Helper()
	for _, c := range res.Cases {
		other := func(f conformance.Finding) bool {
			return f.Verdict.Deviation() && string(f.Verdict)+" "+f.Key() != want
		}
		// A fault that is a race may silence a stream of any case, and not again in its repeat.
		undecided := c.Verdict == conformance.Inconclusive && (want == "" || !c.Intermittent || len(c.Findings) > 0)
		if undecided || c.Verdict == conformance.Blocked && want == "" || slices.ContainsFunc(c.Findings, other) {
			t.Errorf("%s is %.700s", c.ID, suitetest.Told(c))
		}
	}
	var headlines []string
	for _, d := range report.Join(nil, res).Summary().Targets[0].Defects {
		headlines = append(headlines, d.Headline)
	}
	if len(headlines) != min(len(want), 1) {
		t.Errorf("defects %q, want %q", headlines, want)
	}
}

func TestAFaultOfAFeedIsOneDefect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, f := range testtier.Pick(feedFaults[:12], feedFaults) {
		if f.shownBy == "" {
			continue
		}
		t.Run(f.traits, func(t *testing.T) {
			only := conformance.Selection{Only: []string{f.shownBy}}
			res := judgeApp(t, Suite(), f.traits, conformance.Config{Selection: only, Out: t.TempDir()})
			expectDefect(t, res, f.defect)
			scripttest.Of(t, res)
		})
	}
}

func TestLegalFeeds(t *testing.T) {
	t.Parallel()
	legal := []string{
		"gap by status, opaque ids, two streams", "gap by close, frees slots lazily", "drops with a notice, greets, promises a notice",
		"blocks, stores its events", "coalesces", "rate limit, no limit", "replays in pages", "ends a replay with the newest id",
	}
	for _, traits := range testtier.Pick(legal[:1], legal) {
		t.Run(traits, func(t *testing.T) {
			// A publisher that waits breaks only the law of that case.
			selection := conformance.Selection{Only: testtier.Pick([]string{"session/*", "deployment/*"}, nil), Skip: []string{"stall/holds-up-nobody"}}
			expectDefect(t, judgeApp(t, Suite(), traits, conformance.Config{Selection: selection}), "")
			if testtier.Full() {
				cfg := conformance.Config{For: 1, Sessions: 20, Seed: rand.Uint64(), Selection: conformance.Selection{Only: []string{"fuzz/{sessions,recoveries}", "age/*"}}}
				t.Log("fuzz with seed", cfg.Seed)
				expectDefect(t, judgeApp(t, Suite().Campaign(), traits, cfg), "")
			}
		})
	}
}

func TestNoPassWithoutTheSituation(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, want := range []struct {
		suite      *conformance.Suite
		traits, id string
		verdict    conformance.Verdict
	}{
		{Suite(), "", "departure/together", conformance.Pass},
		{Suite(), "two streams", "departure/together", conformance.Unsupported},
		{Suite().Campaign(), "has had a million events", "age/growth", conformance.Unsupported},
	} {
		res := judgeApp(t, want.suite, want.traits, conformance.Config{Selection: conformance.Selection{Only: []string{want.id}}})
		c := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return strings.Contains(c.ID, want.id) })]
		if c.Verdict != want.verdict {
			t.Errorf("%s with %q is %.700s, want %s", want.id, want.traits, suitetest.Told(c), want.verdict)
		}
	}
}

func TestSizesAreLearnt(t *testing.T) {
	testtier.Long(t)
	for _, want := range []struct {
		traits, id, note string
		verdict          conformance.Verdict
	}{
		{"gap by status", "resume/buffer-size", "99 events; an evicted id gets status 410", conformance.Info},
		{"drops the oldest, a queue of 1000", "stall/no-silent-gap", "kept the newest 1000", conformance.Fail},
		{"replays in pages", "resume/buffer-size", "100 events, over several streams", conformance.Info},
		{"blocks", "stall/no-silent-gap", "holds up the publisher", conformance.Pass},
		{"a queue of 1000", "stall/no-silent-gap", "ends the stream", conformance.Pass},
		{"no limit", "stall/no-silent-gap", "not full at 25", conformance.Unsupported},
	} {
		res := judgeApp(t, Suite(), want.traits, conformance.Config{Selection: conformance.Selection{Only: []string{want.id}}})
		c := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return strings.HasSuffix(c.ID, want.id) })]
		if c.Verdict != want.verdict || !slices.ContainsFunc(c.Notes, func(n conformance.Note) bool { return strings.Contains(n.Value, want.note) }) {
			t.Errorf("%s: %s with %v, want %s with %q", want.traits, c.Verdict, c.Notes, want.verdict, want.note)
		}
	}
}

func TestSessionsAddNoDefectToOneThatOtherCasesFind(t *testing.T) {
	testtier.Long(t)
	p := byForm
	p.Ring = 100
	for _, fault := range []string{"twice", "every tenth", "round robin", "tires", "replays one more", "replays one less", "replays five", "replays backwards", "replays without ids", "refuses ids"} {
		defects := func(only string) (headlines []string) {
			res := judgeServer(t, Suite(), &faulty{faults: []string{fault}}, p, conformance.Selection{Only: []string{only}})
			for _, d := range report.Join(nil, res).Summary().Targets[0].Defects {
				headlines = append(headlines, d.Headline)
			}
			return headlines
		}
		if without, with := defects("{delivery,resume}/*"), defects("{delivery,resume,session,deployment}/*"); len(with) == 0 || len(with) > len(without) {
			t.Errorf("%s: %q, and without sessions %q", fault, with, without)
		}
	}
}

func TestACrashBeforeTheFirstCaseIsAFail(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		var cfg conformance.Config
		deploy(t, "", &cfg)
		kill, suite := cfg.Kill, Suite()
		cfg.Kill, cfg.Revive, cfg.Pause = nil, nil, nil
		suite.Cases[len(suite.Cases)-1].Before = func(context.Context, *conformance.T) { kill() }
		res, err := conformance.Run(virtual.Context(t), suite, cfg)
		if err != nil {
			t.Fatal(err)
		}
		if res.Footer.Counts[conformance.Fail] != 1 || len(res.Cases) != len(suite.Cases) {
			t.Errorf("%d results of %d cases: %v", len(res.Cases), len(suite.Cases), res.Footer.Counts)
		}
	})
}
