package deliverytest_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

func TestErrorsAndTheDatabase(t *testing.T) {
	t.Parallel()
	type row struct {
		library deliverytest.Library
		only    string
		exit    int
		says    string
	}
	const held, broken, undecided = conformance.ExitHeld, conformance.ExitBroken, conformance.ExitInconclusive
	each(t, map[string]row{
		"sound":                {shop{}, "delivery/*-{error,database}/*", held, "in 5 of 5 applicable cases"},
		"posts first":          {shop{postsFirst: true}, "*/rollback", broken, `Delivers a message that the sender has not committed after the sender fails at "before commit"`},
		"swallows errors":      {shop{swallowsErrors: true}, "*/raise", broken, `Loses acknowledged messages after the receiver fails at "checked"`},
		"no outbox":            {shop{noOutbox: true}, "*/lost-answer", broken, "Loses messages that the sender has committed after a fault on the sender's database link"},
		"commits again":        {shop{commitsAgain: true}, "*/lost-answer", broken, "Commits a send twice after a fault on the sender's database link"},
		"lists nothing":        {shop{listsNothing: true}, "*/rollback", undecided, "it lists none"},
		"ignores the database": {toy{}, "*/lost-answer", undecided, "neither side uses its database link"},
	}, func(t *testing.T, want row) {
		cfg := configWith(suitetest.InGo(), deliverytest.Settings{Expect: []string{"exactly-once"}, Database: startBroker(t).address})
		cfg.Selection.Only, cfg.Out, cfg.Sessions = []string{want.only}, t.TempDir(), 4
		res, _ := run(t, deliverytest.SuiteFor(want.library), cfg)
		if text := written(t, res); res.Footer.Exit != want.exit || !strings.Contains(text, want.says) {
			t.Errorf("exit %d\n%s", res.Footer.Exit, text)
		}
	})
}

func TestACommitIsLostAfterManyQueries(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	type row struct {
		statement string
		schedules int
	}
	each(t, map[string]row{"readable": {"COMMIT ", 1}, "unreadable": {"", 0}}, func(t *testing.T, with row) {
		cfg := configWith(suitetest.InGo(), deliverytest.Settings{Expect: []string{"exactly-once"}, Database: startBroker(t).address})
		cfg.Selection.Only, cfg.Out, cfg.Sessions = []string{"*/lost-answer"}, t.TempDir(), with.schedules
		res, headlines := run(t, deliverytest.SuiteFor(shop{commitsAgain: true, queries: 70, commit: with.statement}), cfg)
		if !slices.Equal(headlines, []string{"Commits a send twice after a fault on the sender's database link"}) {
			t.Error(written(t, res))
		}
	})
}

func TestPointsOfAnApplication(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	type row struct{ program, only, headline string }
	const kills = "delivery/sender-crash/points"
	atOnce(t, map[string]row{
		"sound":        {"shop", "delivery/*/{points,rollback,raise,race}", ""},
		"no outbox":    {"shop without an outbox", kills, `Loses messages that the sender has committed after the sender is killed at "committed"`},
		"posts first":  {"shop that posts first", kills, `Delivers a message that the sender has not committed after the sender is killed at "before commit"`},
		"rolls back":   {"shop that posts first", "*/rollback", `Delivers a message that the sender has not committed after the sender fails at "before commit"`},
		"no scan":      {"shop without a scan", kills, `Holds a message back until the next one is sent after the sender is killed at "committed"`},
		"checks first": {"shop that checks first", "*/race", `Stores the effect of a message twice when a second worker gets it while the first is held at "checked"`},
	}, func(t *testing.T, want row) {
		cfg := configWith(program(want.program), deliverytest.Settings{Expect: []string{"exactly-once"}, Crash: []string{"sender"}, Receivers: 2})
		cfg.Selection.Only, cfg.Out, cfg.Profile.Deadlines.Reply = []string{want.only}, t.TempDir(), conformance.Duration(time.Second)
		res, headlines := run(t, deliverytest.Suite(), cfg)
		if want.headline == "" && res.Footer.Exit == conformance.ExitHeld {
			return
		}
		if !slices.Equal(headlines, []string{want.headline}) {
			t.Fatal(written(t, res))
		}
		scripttest.Of(t, res).Exits(t, 1, "--", os.Args[0], "toy", want.program)
	})
}

func TestFaultsOutlastTheTimersOfALibrary(t *testing.T) {
	t.Parallel()
	type row struct {
		toy
		limit time.Duration
		exit  int
		says  string
	}
	const pause, loses = 300 * time.Millisecond, "Loses acknowledged messages after a long outage of the sender's link"
	each(t, map[string]row{
		"expires after 10 s":     {toy{pause: pause, expires: 10 * time.Second}, 0, conformance.ExitBroken, loses},
		"outlasts the run":       {toy{pause: pause, expires: time.Minute}, 0, conformance.ExitHeld, "6 schedules played, 6 of them clean"},
		"a time limit buys more": {toy{pause: pause, expires: time.Minute}, 10 * time.Minute, conformance.ExitBroken, loses},
		"gives up":               {toy{pause: time.Hour}, 0, conformance.ExitHeld, "recovery from a long outage is not proven"},
	}, func(t *testing.T, want row) {
		cfg := config(suitetest.InGo(), sound)
		cfg.Selection.Only, cfg.Out, cfg.TimeLimit = []string{"*/timers"}, t.TempDir(), want.limit
		res, _ := run(t, deliverytest.SuiteFor(want.toy), cfg)
		if text := written(t, res); res.Footer.Exit != want.exit || !strings.Contains(text, want.says) {
			t.Errorf("exit %d\n%s", res.Footer.Exit, text)
		}
	})
}

func TestACampaignHasTheOutagesThatFitIntoIt(t *testing.T) {
	t.Parallel()
	each(t, map[string]time.Duration{"short": 20 * time.Second, "long": 2 * time.Minute}, func(t *testing.T, lasts time.Duration) {
		cfg := config(suitetest.InGo(), sound)
		cfg.Selection.Only, cfg.For = []string{"**/*timers"}, lasts
		res, headlines := run(t, deliverytest.SuiteFor(toy{pause: 300 * time.Millisecond, expires: time.Minute}).Campaign(), cfg)
		if found := len(headlines) == 1; found != (lasts > time.Minute) || res.Footer.Exit == conformance.ExitInconclusive {
			t.Errorf("defects %q\n%s", headlines, told(res))
		}
	})
}

func TestATimeLimitBuysMoreSchedules(t *testing.T) {
	t.Parallel()
	each(t, map[string]time.Duration{"none": 0, "ten minutes": 10 * time.Minute}, func(t *testing.T, limit time.Duration) {
		cfg := config(suitetest.InGo(), sound)
		cfg.Selection.Only, cfg.Out, cfg.TimeLimit, cfg.Parallel, cfg.Sessions = []string{"*/cut"}, t.TempDir(), limit, 1, 0
		res, _ := run(t, deliverytest.SuiteFor(toy{pause: 2 * time.Second}), cfg)
		if text := written(t, res); res.Footer.Exit != conformance.ExitHeld || strings.Contains(text, "would take about --for") != (limit == 0) {
			t.Error(text)
		}
	})
}
