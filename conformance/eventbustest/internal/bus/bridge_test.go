package bus

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/selftest/tiersize"
	"github.com/assay/assay/conformance/suitetest"
)

// A twistedBus is the reference with some of its methods replaced.
type twistedBus struct {
	bridge.Bus
	publish   func(bridge.Event) (any, bool)
	subscribe func(bridge.SubscribeOptions) (bridge.Subscription, error)
}

func (b twistedBus) Publish(e bridge.Event) (any, bool) {
	if b.publish != nil {
		return b.publish(e)
	}
	return b.Bus.Publish(e)
}

func (b twistedBus) Subscribe(o bridge.SubscribeOptions) (bridge.Subscription, error) {
	if b.subscribe != nil {
		return b.subscribe(o)
	}
	return b.Bus.Subscribe(o)
}

// twisted makes buses that change replaces something in.
func twisted(change func(*twistedBus)) bridge.Factory {
	return func(s bridge.Settings) (bridge.Bus, error) {
		bus, err := bridge.Reference(s)
		if err != nil {
			return nil, err
		}
		b := twistedBus{Bus: bus}
		change(&b)
		return b, nil
	}
}

func TestBrokenBusIsSeen(t *testing.T) {
	// Every frame says v 2.
	cfg := conformance.Config{Target: suitetest.InGo(), Adapter: bridge.Serve("twisted", twisted(func(b *twistedBus) {
		inner := b.Bus
		b.subscribe = func(o bridge.SubscribeOptions) (bridge.Subscription, error) {
			sub, err := inner.Subscribe(o)
			return secondVersion{sub}, err
		}
	}), bridge.Extras{})}
	tiersize.GoesRed(t, 1, []suitetest.Broken{
		{Name: "v 2 in every frame", Only: []string{"eventbus/bus/id/every-frame-is-version-1"}, Config: cfg, Suite: Suite()},
	}, nil)
	for _, dialect := range []string{"seed", "later"} {
		if got := suitetest.One(t, Suite(), cfg, "eventbus/bus/id/grows-by-one@"+dialect); got.Verdict != conformance.Pass {
			t.Errorf("a wrong v breaks other laws: %s", suitetest.Told(got))
		}
	}
}

type secondVersion struct{ bridge.Subscription }

func (s secondVersion) Next(ctx context.Context) (any, error) {
	frame, err := s.Subscription.Next(ctx)
	if err != nil {
		return nil, err
	}
	text, err := bridge.Encode(frame)
	return json.RawMessage(strings.Replace(string(text), `"v":1`, `"v":2`, 1)), err
}

// TestBlockingBusEndsInDoubt judges a bus whose publish blocks for ever, in virtual time: what did not answer may be the adapter.
func TestBlockingBusEndsInDoubt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		free := make(chan struct{})
		blocks := twisted(func(b *twistedBus) {
			b.publish = func(bridge.Event) (any, bool) {
				<-free
				return nil, false
			}
		})
		got := suitetest.One(t, Suite(), conformance.Config{
			Target: suitetest.InGo(), Adapter: bridge.Serve("test", blocks, bridge.Extras{}),
		}, "eventbus/bus/id/grows-by-one@seed")
		close(free)
		if got.Verdict != conformance.Inconclusive {
			t.Error(suitetest.Told(got))
		}
	})
}

// converse serves a factory and returns a way to ask it.
func converse(t *testing.T, f bridge.Factory) func(op string, request, reply any) error {
	t.Helper()
	c := adapter.Local(bridge.Serve("test", f, bridge.Extras{}), adapter.Config{})
	t.Cleanup(func() { _ = c.Close() })
	return func(op string, request, reply any) error {
		t.Helper()
		return c.Call(context.Background(), op, request, reply)
	}
}

func TestPanicIsThrownByTheTarget(t *testing.T) {
	ask := converse(t, twisted(func(b *twistedBus) {
		b.publish = func(bridge.Event) (any, bool) { panic("no") }
	}))
	if err := ask("new", driver.NewRequest{Bus: "b", Dialect: "seed"}, nil); err != nil {
		t.Fatal(err)
	}
	err := ask("publish", driver.PublishRequest{Bus: "b", Event: driver.Event{Type: "x"}.Carried()}, nil)
	if thrown, ok := errors.AsType[*adapter.TargetError](err); !ok || thrown.Name != "panic" || thrown.Message != "no" {
		t.Errorf("%v, want what the target threw", err)
	}
	if err := ask("state", driver.BusRequest{Bus: "b"}, nil); err != nil {
		t.Errorf("after that: %v", err)
	}
}

// lost is a subscription whose Next is neither answered nor waiting.
type lost struct{ bridge.Subscription }

func (lost) Next(ctx context.Context) (any, error) {
	<-ctx.Done()
	return nil, io.EOF
}
func (lost) Waiting() bool { return false }

func TestNextThatIsNeitherIsNoVerdict(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ask := converse(t, twisted(func(b *twistedBus) {
			b.subscribe = func(bridge.SubscribeOptions) (bridge.Subscription, error) { return lost{}, nil }
		}))
		if err := errors.Join(ask("new", driver.NewRequest{Bus: "b", Dialect: "seed"}, nil), ask("subscribe", driver.SubscribeRequest{Bus: "b", Sub: "s"}, nil)); err != nil {
			t.Fatal(err)
		}
		err := ask("next", driver.SubRequest{Sub: "s", Count: 1}, nil)
		if fault, ok := errors.AsType[*adapter.FaultError](err); !ok || fault.Kind != adapter.Refused {
			t.Errorf("%v, want a fault of the adapter", err)
		}
	})
}

func TestWhatGoCannotPassIsUnsupported(t *testing.T) {
	ask := converse(t, bridge.Reference)
	if err := ask("new", map[string]any{"bus": "b", "dialect": "seed"}, nil); err != nil {
		t.Fatal(err)
	}
	for name, call := range map[string]struct {
		op      string
		request map[string]any
	}{
		"fraction":           {"new", map[string]any{"bus": "c", "ringSize": 1.5}},
		"text":               {"new", map[string]any{"bus": "c", "maxQueuedBytes": "7"}},
		"zero":               {"new", map[string]any{"bus": "c", "maxQueuedBytes": 0}},
		"null":               {"new", map[string]any{"bus": "c", "maxSubscribers": nil}},
		"cursor":             {"subscribe", map[string]any{"bus": "b", "sub": "s", "lastEventId": 0.5}},
		"empty epoch":        {"subscribe", map[string]any{"bus": "b", "sub": "s", "epoch": ""}},
		"cap":                {"subscribe", map[string]any{"bus": "b", "sub": "s", "maxQueued": 0}},
		"id":                 {"publish", map[string]any{"bus": "b", "event": map[string]any{"type": "x", "id": 7}}},
		"type":               {"publish", map[string]any{"bus": "b", "event": map[string]any{"type": 7}}},
		"originator":         {"publish", map[string]any{"bus": "b", "event": map[string]any{"type": "x", "originatorClientId": ""}}},
		"_meta":              {"publish", map[string]any{"bus": "b", "event": map[string]any{"type": "x", "_meta": 7}}},
		"another protocol":   {"hello", map[string]any{"protocol": "stomp"}},
		"unknown operation":  {"frobnicate", nil},
		"parse without one":  {"parse", map[string]any{"chunks": []string{}}},
		"reduce without one": {"reduce", map[string]any{"events": []string{}}},
	} {
		if name == "parse without one" || name == "reduce without one" {
			call.op = name[:len(name)-len(" without one")]
		}
		err := converse(t, bridge.Reference)(call.op, call.request, nil)
		if call.op != "new" && call.op != "hello" && call.op != "frobnicate" && call.op != "parse" && call.op != "reduce" {
			err = ask(call.op, call.request, nil)
		}
		if _, ok := errors.AsType[*adapter.UnsupportedError](err); !ok {
			t.Errorf("%s: %v, want unsupported", name, err)
		}
	}
}

func TestRefusedSettingsAreNamed(t *testing.T) {
	ask := converse(t, bridge.Reference)
	for _, value := range []int64{-1, 1 << 53} {
		err := ask("new", map[string]any{"bus": "b", "dialect": "seed", "maxQueuedBytes": value}, nil)
		if thrown, ok := errors.AsType[*adapter.TargetError](err); !ok || thrown.Name != "TypeError" {
			t.Errorf("%d: %v, want TypeError", value, err)
		}
	}
	if err := ask("new", map[string]any{"bus": "b", "dialect": "seed", "maxSubscribers": 1}, nil); err != nil {
		t.Fatal(err)
	}
	if err := ask("subscribe", map[string]any{"bus": "b", "sub": "s"}, nil); err != nil {
		t.Fatal(err)
	}
	err := ask("subscribe", map[string]any{"bus": "b", "sub": "t"}, nil)
	if thrown, ok := errors.AsType[*adapter.TargetError](err); !ok || thrown.Name != "SubscriberLimitExceededError" || thrown.Limit == nil || *thrown.Limit != 1 {
		t.Errorf("%v, want the limit of 1", err)
	}
}

// TestAsksStayOpen drives next, poll and drain through the states of a subscription.
func TestAsksStayOpen(t *testing.T) {
	ask := converse(t, bridge.Reference)
	publish := func() {
		t.Helper()
		if err := ask("publish", driver.PublishRequest{Bus: "b", Event: driver.Event{Type: "x"}.Carried()}, nil); err != nil {
			t.Fatal(err)
		}
	}
	asked := func(op string, count int, want string) {
		t.Helper()
		var r driver.ItemsReply
		if err := ask(op, driver.SubRequest{Sub: "s", Count: count}, &r); err != nil {
			t.Fatal(err)
		}
		got := driver.Items{State: r.State}
		for _, raw := range r.Items {
			frame, err := driver.ParseFrame(raw)
			if err != nil {
				t.Fatal(err)
			}
			got.Frames = append(got.Frames, frame)
		}
		if got.String() != want {
			t.Errorf("%s: %s, want %s", op, got, want)
		}
	}
	if err := errors.Join(ask("new", driver.NewRequest{Bus: "b", Dialect: "seed"}, nil), ask("subscribe", driver.SubscribeRequest{Bus: "b", Sub: "s"}, nil)); err != nil {
		t.Fatal(err)
	}
	asked("poll", 0, "ready") // nothing was asked yet
	publish()
	asked("poll", 0, "ready") // poll does not ask
	asked("next", 1, "1 ready")
	asked("next", 3, "parked")
	asked("next", 3, "parked") // the open ask still waits
	publish()
	publish()
	asked("next", 2, "2 3 ready") // the open ask is the first of the two
	asked("drain", 0, "parked")
	publish()
	publish()
	asked("poll", 0, "4 ready") // one was handed over, the other is buffered
	asked("drain", 0, "5 parked")
	if err := ask("close", driver.BusRequest{Bus: "b"}, nil); err != nil {
		t.Fatal(err)
	}
	asked("poll", 0, "done")
	asked("poll", 0, "done")
	asked("next", 2, "done")
}
