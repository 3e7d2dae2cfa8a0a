package deliverytest_test

import (
	"bytes"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec"
	"github.com/assay/assay/spec/testtier"
)

const (
	sound      = "exactly-once,ordered"
	onTheLink  = " after a fault on the sender's link"
	cutAndDrop = "delivery/{no-fault/*,*/cut,*/swallow}"
)

var hasty = conformance.ProfileDeadlines{Reply: conformance.Duration(400 * time.Millisecond), Quiet: conformance.Duration(100 * time.Millisecond)}

const patience = conformance.Duration(3 * time.Second)

func config(target conformance.Target, expect string) conformance.Config {
	return configWith(target, deliverytest.Settings{Expect: strings.Split(expect, ",")})
}

func configWith(target conformance.Target, s deliverytest.Settings) conformance.Config {
	s.Patience = patience
	section := deliverytest.Section{Delivery: s}
	return conformance.Config{
		Target: target, Profile: conformance.Profile{Deadlines: hasty, Sections: []conformance.Section{section}},
		Selection: conformance.Selection{Only: []string{cutAndDrop}}, Sessions: 24,
	}
}

func run(t testing.TB, suite *conformance.Suite, cfg conformance.Config) (res *conformance.Result, headlines []string) {
	t.Helper()
	res, err := conformance.Run(virtual.Context(t), suite, cfg)
	laws, lawsErr := spec.Load()
	if err != nil || lawsErr != nil {
		t.Fatal(err, lawsErr)
	}
	m := report.Join(laws, res)
	for _, d := range m.Defects(m.Targets[0]) {
		headlines = append(headlines, d.Headline)
	}
	return res, headlines
}

// each runs subtests on virtual time.
func each[V any](t *testing.T, all map[string]V, test func(*testing.T, V)) {
	for name, v := range all {
		virtual.Run(t, name, func(t *testing.T) { test(t, v) })
	}
}

// atOnce runs subtests that mostly wait for a process, beyond the limit of -parallel.
func atOnce[V any](t *testing.T, all map[string]V, test func(*testing.T, V)) {
	var wg sync.WaitGroup
	for name, v := range all {
		wg.Go(func() { t.Run(name, func(t *testing.T) { test(t, v) }) })
	}
	wg.Wait()
}

func told(res *conformance.Result) (text string) {
	for _, c := range res.Cases {
		if c.Verdict != conformance.NotRun && c.Verdict != conformance.Unsupported {
			text += c.ID + ": " + suitetest.Told(c) + "\n"
		}
	}
	return text
}

func TestVerdicts(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	type row struct {
		toy
		expect  string
		verdict conformance.Verdict // of the case that cuts
		says    string              // its one defect, or part of its reason
	}
	each(t, map[string]row{
		"sound":                 {toy{}, sound, conformance.Pass, ""},
		"slow to reconnect":     {toy{pause: 2 * time.Second}, sound, conformance.Pass, ""},
		"allowed duplicates":    {toy{noDedupe: true}, "at-least-once,ordered", conformance.Info, "duplicated"},
		"allowed loss":          {toy{ackOnWrite: true}, "at-most-once,ordered", conformance.Info, "lost"},
		"announced gaps":        {toy{ackOnWrite: true, announce: true}, sound, conformance.Info, "announces"},
		"never reconnects":      {toy{pause: time.Hour}, sound, conformance.Inconclusive, "did not reconnect"},
		"never acknowledges":    {toy{ackOnWrite: true, noAcks: true}, sound, conformance.Inconclusive, "none as acked"},
		"goes around the proxy": {toy{direct: new(sync.Map)}, sound, conformance.Blocked, "without passing"},
		"duplicates":            {toy{noDedupe: true}, sound, conformance.Fail, "Delivers a message twice" + onTheLink},
		"always twice":          {toy{alwaysTwice: true}, sound, conformance.Fail, "Delivers a message twice without any network fault"},
		"late":                  {toy{late: 5 * time.Second}, "at-least-once", conformance.Info, ""},
		"never answers":         {toy{forgetsAnswers: true}, "answered", conformance.Fail, "Never answers a send" + onTheLink},
		"answers":               {toy{}, "answered", conformance.Pass, ""},
		"loses":                 {toy{ackOnWrite: true}, sound, conformance.Fail, "Loses acknowledged messages" + onTheLink},
		"loses beside its gaps": {toy{announce: true, dropThirdSilently: true}, sound, conformance.Fail, "Loses acknowledged messages without any network fault"},
		"reorders":              {toy{newestFirst: true}, sound, conformance.Fail, "Delivers messages out of order" + onTheLink},
		"delivers half a line":  {toy{halfLines: true}, sound, conformance.Fail, "Delivers a text that was never sent" + onTheLink},
		"deaf":                  {toy{deafAfterReconnect: true}, sound, conformance.Fail, "Stops delivering" + onTheLink},
		"dials and is mute":     {toy{muteAfterReconnect: true}, sound, conformance.Fail, "Dials again but writes nothing" + onTheLink},
		"accepts":               {toy{}, "accepted", conformance.Pass, ""},
		"may fail sends":        {toy{failsUnacked: true}, sound, conformance.Info, "failed"},
		"fails sends":           {toy{failsUnacked: true}, "accepted", conformance.Fail, "Fails a send" + onTheLink},
		"neither acks or fails": {toy{ackOnWrite: true, noAcks: true}, "accepted", conformance.Blocked, "writes neither"},
		"gives up at some cuts": {toy{giveUpOnHalfAck: true}, sound, conformance.Fail, "Does not reconnect" + onTheLink},
	}, func(t *testing.T, want row) {
		res, headlines := run(t, deliverytest.SuiteFor(want.toy), config(suitetest.InGo(), want.expect))
		cut := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.ID == "delivery/sender-link/cut" })]
		said := headlines == nil && strings.Contains(cut.Reason, want.says)
		if want.verdict == conformance.Fail {
			said = slices.Equal(headlines, []string{want.says})
		}
		if cut.Verdict != want.verdict || !said {
			t.Errorf("defects %q, want %s: %s\n%s", headlines, want.verdict, want.says, told(res))
		}
	})
}

func TestAnAnomalyThatNoRepeatShowsIsNotPutDownToAFault(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := config(suitetest.InGo(), sound)
		cfg.Selection.Only, cfg.Sessions = []string{"delivery/sender-link/cut"}, 8
		cut := func(y toy, headline string) conformance.CaseResult {
			res, headlines := run(t, deliverytest.SuiteFor(y), cfg)
			if !slices.Equal(headlines, []string{headline}) {
				t.Fatalf("defects %q, want %s\n%s", headlines, headline, told(res))
			}
			return res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.Fail })]
		}
		steady := cut(toy{noDedupe: true}, "Delivers a message twice"+onTheLink)
		once := cut(toy{onceTwice: new(atomic.Bool)}, "Delivers a message twice in some runs")
		if once.Fingerprint() != steady.Fingerprint() || once.Findings[0].Cause != steady.Findings[0].Cause {
			t.Errorf("a baseline would not know\n%+v as\n%+v", once.Findings, steady.Findings)
		}
	})
}

func TestSoundLibraryPassesEveryKindOfFault(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	type row struct {
		suite    *conformance.Suite
		target   conformance.Target
		sessions int
		passes   int
	}
	each(t, map[string]row{
		"toy":       {deliverytest.SuiteFor(toy{}), suitetest.InGo(), 0, 12},
		"reference": {deliverytest.Suite(), suitetest.Target(t, "ref"), testtier.Pick(8, 0), 13},
	}, func(t *testing.T, want row) {
		cfg := config(want.target, sound)
		cfg.Selection, cfg.Sessions = conformance.Selection{}, want.sessions
		if res, _ := run(t, want.suite, cfg); res.Footer.Exit != conformance.ExitHeld || res.Footer.Counts[conformance.Pass] != want.passes {
			t.Errorf("%+v\n%s", res.Footer, told(res))
		}
	})
}

func TestSoundLibraryPassesOnRealSockets(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	deliverytest.Test(t, toy{}, deliverytest.Settings{Expect: strings.Split(sound, ",")}, suitetest.Options{
		Profile: conformance.Profile{Deadlines: hasty}, Only: testtier.Pick([]string{"delivery/*/{bursts,reset,half-open,held-handshake,long-outage}"}, nil),
	})
}

func TestFuzzingShrinksAndReplays(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := config(suitetest.InGo(), sound)
		cfg.Selection, cfg.For, cfg.Out = conformance.Selection{}, 1, t.TempDir()
		suite := deliverytest.SuiteFor(toy{noDedupe: true})
		res, headlines := run(t, suite.Campaign(), cfg)
		if len(headlines) != 1 {
			t.Fatalf("defects %q\n%s", headlines, told(res))
		}
		found := slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return strings.HasPrefix(c.ID, "delivery/fuzz/schedules/round-") })
		replay, err := conformance.ReadReplay(filepath.Join(cfg.Out, res.Cases[found].Replay))
		if err != nil || bytes.Count(replay.Steps, []byte(`"fault"`)) != 1 {
			t.Fatalf("%v: %s", err, replay.Steps)
		}
		cfg.For, cfg.Out, cfg.Steps, cfg.Sessions = 0, "", replay.Steps, 0
		cfg.Selection.Only = []string{replay.Case}
		for library, want := range map[toy]int{{noDedupe: true}: conformance.ExitBroken, {}: conformance.ExitHeld} {
			if res, _ := run(t, deliverytest.SuiteFor(library).ForReplay(replay.Case), cfg); res.Footer.Exit != want {
				t.Errorf("%+v: exit %d\n%s", library, res.Footer.Exit, told(res))
			}
		}
	})
}

func TestACampaignCountsItsRandomSchedules(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := config(suitetest.InGo(), sound)
		cfg.Selection.Only, cfg.For, cfg.Sessions = []string{"delivery/fuzz/schedules"}, time.Second, 5
		res, _ := run(t, deliverytest.SuiteFor(toy{}).Campaign(), cfg)
		if s := res.Footer.Search; s.Sessions < cfg.Sessions || s.Sessions > cfg.Sessions*s.Rounds {
			t.Errorf("%d sessions in %d rounds of %d", s.Sessions, s.Rounds, cfg.Sessions)
		}
	})
}

// It runs alone, because a flood takes a core.
func TestBrokenDriverIsNoDefect(t *testing.T) {
	testtier.Slow(t)
	const floods, floodsLine = "floods its output", "1 MiB in one line"
	// answer is ready for every open, and does this for every send.
	answer := func(send string) string {
		return `while read -r line; do run=${line#*run\":\"}; run=${run%%\"*}; case $line in ` +
			`*open*) echo "{\"run\":\"$run\",\"event\":\"ready\"}";; *'"send"'*) ` + send + `;; esac; done`
	}
	atOnce(t, map[string][2]string{
		"dies":           {answer(`echo 'Error: no socket' >&2; exit 3`), "ended (exit status 3)"},
		"is never ready": {`echo starting; cat >/dev/null`, "ready within"},
		"does nothing":   {answer(":"), "no message arrives"},
		"floods lines":   {`yes "$(printf %050000d 0)"`, floods}, // short lines would be slower than the limit on a busy machine
		"floods a line":  {"cat /dev/zero", floodsLine},
		"glues":          {answer(`echo "log{\"run\":\"$run\",\"event\":\"got\"}"`), "not alone on its line"},
		"mixes runs":     {answer(`echo "{\"run\":\"$run\",\"event\":\"got\",\"text\":\"m1-0001\"}"`), "a message of another run"},
		"sends no text":  {answer(`echo "{\"run\":\"$run\",\"event\":\"got\",\"text\":{}}"`), "needs a string"},
	}, func(t *testing.T, row [2]string) {
		cfg := config(conformance.ExecTarget([]string{"sh", "-c", row[0]}), sound)
		if row[1] == floods || row[1] == floodsLine {
			cfg.Profile.Deadlines.Reply = conformance.Duration(10 * time.Second) // the flood ends the wait
		}
		res, headlines := run(t, deliverytest.Suite(), cfg)
		if headlines != nil || res.Footer.Exit != conformance.ExitInconclusive || !strings.Contains(res.Footer.Stopped, row[1]) {
			t.Errorf("exit %d, defects %q: %s", res.Footer.Exit, headlines, res.Footer.Stopped)
		}
	})
}

// BenchmarkMemory reports the peak heap of a campaign, and of one that plays over ten times the schedules.
func BenchmarkMemory(b *testing.B) {
	for _, length := range []time.Duration{5 * time.Second, 80 * time.Second} {
		b.Run(length.String(), func(b *testing.B) {
			var peak, rounds uint64
			cfg := config(suitetest.InGo(), sound)
			cfg.Selection, cfg.For, cfg.Sessions = conformance.Selection{}, length, 128
			cfg.Progress = func(conformance.Progress) {
				var m runtime.MemStats
				runtime.ReadMemStats(&m)
				peak, rounds = max(peak, m.HeapSys+m.StackSys), rounds+1
			}
			run(b, deliverytest.SuiteFor(toy{}).Campaign(), cfg)
			b.ReportMetric(float64(peak>>20), "MiB")
			b.ReportMetric(float64(128*(rounds-1)), "schedules")
		})
	}
}
