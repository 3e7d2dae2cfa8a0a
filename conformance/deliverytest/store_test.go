package deliverytest_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// storing is a toy whose receiver has a store, of which holds says what it makes of the texts that were handed over.
type storing struct {
	toy
	holds func(ctx context.Context, got []string) ([]string, error)
}

type onGot struct {
	deliverytest.Events
	got func(text string)
}

func (o onGot) Got(text string) { o.got(text) }

func (s storing) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	var mu sync.Mutex
	var got []string
	deliverytest.HandlerOf(events).Store(func(ctx context.Context) ([]string, error) {
		mu.Lock()
		texts := slices.Clone(got)
		mu.Unlock()
		return s.holds(ctx, texts)
	})
	return s.toy.Receiver(ctx, e, onGot{events, func(text string) {
		mu.Lock()
		got = append(got, text)
		mu.Unlock()
		events.Got(text)
	}})
}

func TestTheStoreIsWhatCounts(t *testing.T) {
	t.Parallel()
	edit := func(change func([]string) []string) func(context.Context, []string) ([]string, error) {
		return func(_ context.Context, got []string) ([]string, error) { return change(got), nil }
	}
	deduped := func(got []string) (once []string) {
		for _, text := range got {
			if !slices.Contains(once, text) {
				once = append(once, text)
			}
		}
		return once
	}
	withoutSecond := func(got []string) []string {
		return slices.DeleteFunc(got, func(text string) bool { return strings.HasPrefix(text, "m2-") })
	}
	type row struct {
		library storing
		exit    int
		says    string
	}
	each(t, map[string]row{
		"dedupes what is handed over twice": {storing{toy{noDedupe: true}, edit(deduped)}, conformance.ExitHeld, "No defects"},
		"does not":                          {storing{toy{noDedupe: true}, edit(slices.Clone)}, conformance.ExitBroken, "Stores the effect of a message twice" + onTheLink},
		"drops what was handed over":        {storing{toy{}, edit(withoutSecond)}, conformance.ExitBroken, "; missing m2"},
		"cannot be read": {
			storing{toy{}, func(context.Context, []string) ([]string, error) { return nil, errors.New("locked") }}, conformance.ExitInconclusive, "cannot be read: locked",
		},
		"does not answer": {storing{toy{}, func(ctx context.Context, _ []string) ([]string, error) {
			<-ctx.Done()
			return nil, ctx.Err()
		}}, conformance.ExitInconclusive, "did not answer read"},
	}, func(t *testing.T, want row) {
		cfg := config(suitetest.InGo(), sound)
		cfg.Out = t.TempDir()
		res, _ := run(t, deliverytest.SuiteFor(want.library), cfg)
		if text := written(t, res); res.Footer.Exit != want.exit || !strings.Contains(text, want.says) {
			t.Errorf("exit %d\n%s", res.Footer.Exit, text)
		}
	})
}

func TestLateIsNotLostWithinTheRedeliveryTime(t *testing.T) {
	t.Parallel()
	each(t, map[string]time.Duration{"unnamed": 0, "too short": 2 * time.Second, "long enough": 20 * time.Second}, func(t *testing.T, redelivery time.Duration) {
		cfg := configWith(suitetest.InGo(), deliverytest.Settings{Expect: []string{"at-least-once"}, Redelivery: conformance.Duration(redelivery)})
		cfg.Selection.Only, cfg.Out = []string{"*/cut"}, t.TempDir()
		res, headlines := run(t, deliverytest.SuiteFor(toy{late: 15 * time.Second}), cfg)
		text := written(t, res)
		if (headlines == nil) != (redelivery > 15*time.Second) || redelivery == 2*time.Second && !strings.Contains(text, "(--redelivery plus --patience)") {
			t.Error(text)
		}
	})
}

// shrinking pads its first runs' messages on the wire, so that the measured exchange is longer than any later one.
type shrinking struct {
	toy
}

func (s shrinking) Sender(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) (func(string), error) {
	if strings.HasSuffix(e.Run, "0000002") {
		s.padding = 200
	}
	return s.toy.Sender(ctx, e, events)
}

func TestAFaultThatMissesItsByteIsNotPlayed(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := config(suitetest.InGo(), sound)
		cfg.Selection.Only, cfg.Out = []string{"*/reset"}, t.TempDir()
		res, _ := run(t, deliverytest.SuiteFor(shrinking{}), cfg)
		if text := written(t, res); !strings.Contains(text, "missed its byte") || strings.Contains(text, "100%") || res.Footer.Exit != conformance.ExitHeld {
			t.Error(text)
		}
	})
}

// An inbox is an app behind the toy that keeps its effects and its marks in one file. It writes both at once, or first one of them.
type inbox struct {
	toy
	first string
	// pause, if not 0, follows each write in place of a point.
	pause time.Duration
}

func (b inbox) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	if e.State == "" {
		return b.toy.Receiver(ctx, e, events)
	}
	file, err := os.OpenFile(filepath.Join(e.State, "inbox"), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { file.Close() })
	rows := func(kind string) (texts []string) {
		data, _ := os.ReadFile(file.Name())
		for _, row := range strings.Fields(string(data)) {
			if text, ok := strings.CutPrefix(row, kind+":"); ok {
				texts = append(texts, text)
			}
		}
		return texts
	}
	handler := deliverytest.HandlerOf(events)
	handler.Store(func(context.Context) ([]string, error) { return rows("effect"), nil })
	return b.toy.Receiver(ctx, e, onGot{events, func(text string) {
		if slices.Contains(rows("mark"), text) {
			return
		}
		effect, mark := "effect:"+text+" ", "mark:"+text+" "
		for _, write := range map[string][]string{"": {effect + mark}, "effect": {effect, mark}, "mark": {mark, effect}}[b.first] {
			_, _ = file.WriteString(write)
			if time.Sleep(b.pause); b.pause == 0 {
				handler.Reach(write[:strings.Index(write, ":")], text)
			}
		}
		events.Got(text)
	}})
}

func TestReceiverIsKilledAtEachPoint(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	atOnce(t, map[string][]string{
		"atomic inbox": nil,
		"effect first": {`Stores the effect of a message twice after the receiver is killed at "effect"`},
		"mark first":   {`Loses acknowledged messages after the receiver is killed at "mark"`},
	}, func(t *testing.T, want []string) {
		name := strings.ReplaceAll(filepath.Base(t.Name()), "_", " ")
		cfg := configWith(program(name), deliverytest.Settings{
			Expect: strings.Split(sound, ","), Crash: []string{"receiver"}, Redelivery: conformance.Duration(time.Second),
		})
		cfg.Selection.Only, cfg.Out, cfg.Profile.Deadlines.Reply = []string{"*/points"}, t.TempDir(), conformance.Duration(time.Second)
		res, headlines := run(t, deliverytest.Suite(), cfg)
		if !slices.Equal(headlines, want) || want == nil && res.Footer.Counts[conformance.Pass] != 1 {
			t.Fatal(written(t, res))
		}
		if want != nil {
			scripttest.Of(t, res).Exits(t, 1, "--", os.Args[0], "toy", name)
		}
	})
}
