package deliverytest_test

import (
	"context"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/spec/testtier"
)

// unreporting is an app whose effects show only in its store, from the third message on.
type unreporting struct{ inbox }

type firstOnly struct {
	deliverytest.Events
	deliverytest.Handler
}

func (f firstOnly) Got(text string) {
	if strings.HasPrefix(text, "m1-") || strings.HasPrefix(text, "m2-") {
		f.Events.Got(text)
	}
}

func (u unreporting) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	return u.inbox.Receiver(ctx, e, firstOnly{events, deliverytest.HandlerOf(events)})
}

func TestAReceiverWithoutPointsIsKilledAtWork(t *testing.T) {
	testtier.Slow(t)
	testtier.LongUnderRace(t)
	t.Parallel()
	type row struct {
		verdict conformance.Verdict
		says    string
	}
	atOnce(t, map[string]row{
		"atomic, no points":       {conformance.Pass, "kills at work"},
		"mark first, no points":   {conformance.Fail, "Loses acknowledged messages after the receiver is killed"},
		"reports nothing at work": {conformance.Inconclusive, "name a point there"},
	}, func(t *testing.T, want row) {
		name := strings.ReplaceAll(filepath.Base(t.Name()), "_", " ")
		cfg := configWith(program(name), deliverytest.Settings{
			Expect: strings.Split(sound, ","), Crash: []string{"receiver"}, Redelivery: conformance.Duration(time.Second), Backlog: 24,
		})
		cfg.Selection.Only, cfg.Out, cfg.Profile.Deadlines.Reply = []string{"*/receiver-crash/kill"}, t.TempDir(), conformance.Duration(time.Second)
		if want.verdict == conformance.Inconclusive {
			cfg.Sessions = 4
		}
		res, headlines := run(t, deliverytest.Suite(), cfg)
		if !slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == want.verdict }) ||
			!strings.Contains(told(res)+strings.Join(headlines, "\n"), want.says) {
			t.Fatal(written(t, res))
		}
	})
}
