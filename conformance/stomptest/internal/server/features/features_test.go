package features

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/spec/testtier"
)

// brokers holds the reference of each test.
var brokers sync.Map

// cells runs the suite, and returns what each case has found by its id without the protocol.
func cells(ctx context.Context, t *testing.T, target conformance.Target, o Options, only ...string) map[string]string {
	t.Helper()
	suite, err := Suite(o)
	if err != nil {
		t.Fatal(err)
	}
	cfg := conformance.Config{Target: target}
	for _, glob := range only {
		cfg.Selection.Only = append(cfg.Selection.Only, "stomp/"+glob)
	}
	res, err := conformance.Run(ctx, suite, cfg)
	if err != nil {
		t.Fatal(err)
	}
	found := map[string]string{}
	for _, c := range res.Cases {
		switch id, s := strings.TrimPrefix(c.ID, "stomp/"), c.Support; {
		case c.Verdict == conformance.NotRun:
		case s == nil:
			found[id] = string(c.Verdict) + ": " + c.Reason
		case s.Limit != nil:
			found[id] = fmt.Sprint(s.Limit.Works, " ", cmp.Or(s.Limit.Beyond, "none"))
		default:
			found[id] = strings.TrimSuffix(string(s.Status)+": "+s.Detail, ": ")
		}
	}
	return found
}

// leftOnBroker counts the queues that hold messages, since the reference forgets any other once its consumers have left.
func leftOnBroker(t *testing.T) int {
	time.Sleep(time.Minute)
	b, _ := brokers.Load(t)
	return b.(*broker.Broker).Stats().Destinations
}

// The reference has all of STOMP and no extension, so it shows that no probe works on a broker that ignores its spelling.
func TestTheReferenceHasTheProtocolAndNoExtension(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		found := cells(virtual.Context(t), t, serve(t, broker.Limits{}, nil), Options{Restart: func(context.Context) error { return nil }}, "feature/**")
		for _, sc := range scripted.OwnFeatures() {
			for _, s := range sc.Spellings {
				id := strings.TrimSuffix("feature/"+sc.Name+"/"+s.Name, "/")
				want := strings.Contains(sc.File, "protocol") || sc.Name == "queues" || sc.Name == "redelivered-flag" ||
					sc.Name == "restart-plain" || sc.Name == "topics" && strings.HasPrefix(s.Name, "topic")
				status, _, _ := strings.Cut(found[id], ":")
				if want != (status == "works") || status == "inconclusive" || status == "" {
					t.Errorf("%s: %s", id, found[id])
				}
				if !strings.HasPrefix(s.Source, "https://") {
					t.Errorf("%s has no source", id)
				}
			}
		}
		// This broker was not really restarted, and so has kept the control's message too.
		if got := found["feature/restart-messages/persistent-true"]; got != "unsupported: the broker does the same without it" {
			t.Error(got)
		}
		const deadLetters = 4 // of fate-nack, which follows two messages twice
		if n := leftOnBroker(t); n != deadLetters {
			t.Errorf("%d queues are not empty", n)
		}
	})
}

func selecting(keeps func(*wire.Frame) bool) edit {
	return func(l *link, f *wire.Frame) bool {
		if f.Command == "SUBSCRIBE" && f.Get("selector") != "" {
			l.notes[f.Get("id")] = "selects"
		}
		return f.Command != "MESSAGE" || l.notes[f.Get("subscription")] == "" || keeps(f)
	}
}

func isRed(f *wire.Frame) bool { return f.Get("colour") != "blue" }

func onSend(when func(*wire.Frame) bool, do func(*link, *wire.Frame) bool) edit {
	return func(l *link, f *wire.Frame) bool { return f.Command != "SEND" || !when(f) || do(l, f) }
}

func having(header string) func(*wire.Frame) bool {
	return func(f *wire.Frame) bool { return f.Get(header) != "" }
}

func refusing(l *link, _ *wire.Frame) bool { return l.refuse() }

func delaying(by time.Duration) edit {
	return onSend(having("AMQ_SCHEDULED_DELAY"), func(l *link, f *wire.Frame) bool {
		time.AfterFunc(by, func() { _, _ = l.server.Write(f.Encode("1.2")) })
		return false
	})
}

// keepingBacklog is keeping for the queues that have no consumer.
func keepingBacklog(n int) edit {
	var consumed sync.Map
	return func(l *link, f *wire.Frame) bool {
		if f.Command == "SUBSCRIBE" {
			consumed.Store(f.Get("destination"), true)
		}
		_, isConsumed := consumed.Load(f.Get("destination"))
		return isConsumed || keeping(n)(l, f)
	}
}

// keeping confirms every SEND to a queue, and keeps the first of them.
func keeping(n int) edit {
	return onSend(func(f *wire.Frame) bool { return len(f.Body) == 6 && f.Body[0] == '1' }, func(l *link, f *wire.Frame) bool {
		number, _ := strconv.Atoi(string(f.Body))
		return number-100_000 < n || l.swallow(f)
	})
}

func redeliveringTwice(l *link, f *wire.Frame) bool {
	if f.Command == "MESSAGE" && f.Get("redelivered") == "true" {
		l.toClient(f)
	}
	return true
}

// stallingBursts stops reading a connection that sends 40 frames without waiting for an answer.
func stallingBursts(l *link, f *wire.Frame) bool {
	if f.Command == "SEND" {
		l.notes["unanswered"] += "x"
	}
	stalled := len(l.notes["unanswered"]) > 40
	if f.Command == "RECEIPT" && !stalled {
		l.notes["unanswered"] = ""
	}
	return !stalled
}

func longer(n int) func(*wire.Frame) bool { return func(f *wire.Frame) bool { return len(f.Body) > n } }

const (
	selector = "feature/selector-text/selector"
	delay    = "feature/delay/amq-scheduled-delay"
	expires  = "feature/expiry/expires"
)

type variant struct {
	id, want string
	change   func() edit
	limits   broker.Limits
}

func is(e edit) func() edit { return func() edit { return e } }

var variants = map[string]variant{
	"filters":                 {id: selector, want: "works", change: is(selecting(isRed))},
	"filters all":             {id: selector, want: "other: gets nothing", change: is(selecting(func(*wire.Frame) bool { return false }))},
	"filters none":            {id: selector, want: "ignored: gets everything"},
	"refuses a selector":      {id: selector, want: "refused", change: is(func(l *link, f *wire.Frame) bool { return f.Get("selector") == "" || l.refuse() })},
	"refuses the control too": {id: selector, want: "unsupported: the broker refuses", change: is(onSend(having("colour"), refusing))},
	"filters by itself": {
		id: selector, want: "unsupported: the broker does the same without it", change: is(func(_ *link, f *wire.Frame) bool { return isRed(f) }),
	},
	"filters every other time": {id: selector, want: "inconclusive: the outcome varies", change: func() edit {
		var n atomic.Int32
		return selecting(func(f *wire.Frame) bool { return isRed(f) || n.Add(1)%2 == 0 })
	}},
	"delays":                         {id: delay, want: "works", change: is(delaying(2 * time.Second))},
	"delays for ever":                {id: delay, want: "other: does not deliver", change: is(delaying(30 * time.Minute))},
	"delays for a tick":              {id: delay, want: "ignored: delivers at once", change: is(delaying(100 * time.Millisecond))},
	"drops all that expire":          {id: expires, want: "other: drops messages before their time", change: is(onSend(having("expires"), (*link).swallow))},
	"refuses a sender":               {id: expires, want: "refused", change: is(onSend(having("expires"), refusing))},
	"promises beats in vain":         {id: "feature/heart-beats/heart-beat", want: "ignored: sends none", change: is(func(*link, *wire.Frame) bool { return true })},
	"ignores NACK":                   {id: "feature/nack", want: "ignored", change: is(func(l *link, f *wire.Frame) bool { return f.Command != "NACK" || l.swallow(f) })},
	"redelivers twice":               {id: "feature/acknowledgement/ack-client", want: "works: redelivers more than once", change: is(redeliveringTwice)},
	"redelivers the rest twice":      {id: "feature/cumulative-ack/ack-client", want: "works", change: is(redeliveringTwice)},
	"redelivers the others twice":    {id: "feature/individual-ack/ack-client-individual", want: "works", change: is(redeliveringTwice)},
	"stalls bursts":                  {id: "limit/unacknowledged", want: "128 none", change: is(stallingBursts)},
	"stalls bursts, with a prefetch": {id: "limit/unacknowledged", want: "100 waiting", change: is(stallingBursts), limits: broker.Limits{Unacked: 100}},
	"drops all after 40":             {id: "limit/unacknowledged", want: "unsupported: the broker does not deliver that many", change: is(keeping(40))},
	"ignores transactions": {id: "limit/transactions", want: "unsupported: transactions do not work", change: is(func(_ *link, f *wire.Frame) bool {
		if f.Command == "SEND" {
			f.Without("transaction")
		}
		return true
	})},

	"body":               {id: "limit/body", want: "5000 error", limits: broker.Limits{Frame: withBody(5000)}},
	"subscriptions":      {id: "limit/subscriptions", want: "23 error", limits: broker.Limits{Subscriptions: 23}},
	"transactions":       {id: "limit/transactions", want: "7 error", limits: broker.Limits{Transactions: 7}},
	"staged":             {id: "limit/transaction-messages", want: "77 error", limits: broker.Limits{StagedFrames: 77}},
	"prefetch":           {id: "limit/unacknowledged", want: "50 waiting", limits: broker.Limits{Unacked: 50}},
	"full queue":         {id: "limit/backlog", want: "200 error", limits: broker.Limits{QueueMessages: 200}},
	"dead letters":       {id: "limit/deliveries-after-nack", want: "5 removal"},
	"no limit":           {id: "limit/body", want: "65536 none"},
	"keeps 100":          {id: "limit/backlog", want: "100 loss", change: func() edit { return keepingBacklog(100) }},
	"drops large bodies": {id: "limit/body", want: "3000 loss", change: is(onSend(longer(3000), (*link).swallow))},
	"closes at large bodies": {id: "limit/body", want: "3000 close", change: is(onSend(longer(3000), func(l *link, _ *wire.Frame) bool {
		return l.client.CloseWrite() != nil
	}))},
	"stands still at large bodies": {id: "limit/body", want: "1025 waiting", change: is(func(l *link, f *wire.Frame) bool {
		if f.Command == "SEND" && len(f.Body) > 1025 {
			l.notes["still"] = "yes"
		}
		return l.notes["still"] == ""
	})},
	"is slow with large bodies": {id: "limit/body", want: " none", change: is(onSend(longer(1000), func(_ *link, f *wire.Frame) bool {
		time.Sleep(time.Duration(len(f.Body)) * time.Millisecond / 4)
		return true
	}))},
	"cuts header values": {id: "limit/header-value", want: "300 change", change: is(onSend(having("x"), func(_ *link, f *wire.Frame) bool {
		value := f.Get("x")
		f.Without("x").With("x", value[:min(len(value), 300)])
		return true
	}))},
	"five consumers of a queue": {id: "limit/subscriptions", want: "32 none", change: is(func(l *link, f *wire.Frame) bool {
		if f.Command == "SUBSCRIBE" {
			l.notes[f.Get("destination")] += "x"
		}
		return f.Command != "SUBSCRIBE" || len(l.notes[f.Get("destination")]) <= 5 || l.refuse()
	})},
	"refuses every ACK": {
		id: "limit/unacknowledged", want: "unsupported: the broker refuses the ACK", limits: broker.Limits{Unacked: 5},
		change: is(func(l *link, f *wire.Frame) bool {
			if f.Command == "MESSAGE" && len(f.Body) == 6 {
				l.notes["counted"] = "yes"
			}
			return f.Command != "ACK" || l.notes["counted"] == "" || l.refuse()
		}),
	},
}

func withBody(n int) frame.Limits {
	limits := frame.DefaultLimits()
	limits.Body = n
	return limits
}

func (v variant) cell(t *testing.T) string {
	var change edit
	if v.change != nil {
		change = v.change()
	}
	return cells(virtual.Context(t), t, serve(t, v.limits, change), Options{Gentle: true}, v.id)[v.id]
}

func (v variant) isWanted(cell string) bool {
	return strings.HasPrefix(cell, v.want) || strings.HasPrefix(v.want, " ") && strings.HasSuffix(cell, v.want)
}

func TestEachCellSaysWhatTheBrokerDoes(t *testing.T) {
	for name, v := range variants {
		virtual.Run(t, name, func(t *testing.T) {
			if got := v.cell(t); !v.isWanted(got) {
				t.Errorf("%s is %q, want %q", v.id, got, v.want)
			}
			// Dead letters stay, and so does a message that reaches its queue after the run.
			if n := leftOnBroker(t); n > 0 && v.id != "limit/deliveries-after-nack" && v.id != delay && name != "is slow with large bodies" {
				t.Errorf("%d queues are not empty", n)
			}
		})
	}
}

func TestAPauseLeavesACellRightOrUndecided(t *testing.T) {
	testtier.Slow(t)
	names := []string{
		"filters", "filters all", "filters none", "refuses a selector", "delays", "delays for a tick", "drops all that expire", "ignores NACK",
		"body", "subscriptions", "staged", "prefetch", "dead letters", "no limit", "keeps 100", "drops large bodies",
	}
	virtual.Simulate(t, testtier.Seeds(48, 2000), func(t *testing.T, r *rand.Rand) {
		name := names[r.IntN(len(names))]
		const ofProbe, ofCase = 45, 20 // connections
		pauses := virtual.Draw(r, ofCase)
		for i := range pauses {
			pauses[i].Connection += ofProbe - 10
		}
		virtual.Inject(t, pauses...)
		got := variants[name].cell(t)
		if !variants[name].isWanted(got) && !strings.HasPrefix(got, "inconclusive") && !strings.HasPrefix(got, "blocked") {
			t.Errorf("%s: %q under %v", name, got, pauses)
		}
	})
}

func TestAnInterruptLeavesNoDurableSubscriptionAndNoBacklog(t *testing.T) {
	for _, id := range []string{"feature/durable/activemq-subscriptionname", "limit/backlog", "feature/browsing/*", "feature/wildcard-queue-level*/*"} {
		virtual.Run(t, id, func(t *testing.T) {
			ctx, interrupt := context.WithCancel(virtual.Context(t))
			defer interrupt()
			var durable sync.Map
			target := serve(t, broker.Limits{}, func(_ *link, f *wire.Frame) bool {
				name := f.Get("activemq.subscriptionName")
				if name != "" {
					durable.Store(name, f.Command == "SUBSCRIBE")
				}
				if name != "" || slices.Contains([]string{"100255", "browsed", "matching"}, string(f.Body)) {
					interrupt()
				}
				return true
			})
			if found := cells(ctx, t, target, Options{}, id); ctx.Err() == nil || len(found) > 0 {
				t.Errorf("it was not interrupted: %v", found)
			}
			for name, exists := range durable.Range {
				if exists.(bool) {
					t.Errorf("%s is left", name)
				}
			}
			if n := leftOnBroker(t); n > 0 {
				t.Errorf("%d queues are not empty", n)
			}
		})
	}
}

func TestEveryDestinationIsBelowOurOwnPrefix(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		var subscribed atomic.Int32
		target := serve(t, broker.Limits{}, func(_ *link, f *wire.Frame) bool {
			destination := f.Get("destination")
			if own := strings.Index(destination, traits.Prefix); f.Command == "SUBSCRIBE" && (own < 0 || strings.ContainsAny(destination[:own], "*>#,")) {
				t.Errorf("subscribes to %s", destination)
			}
			subscribed.Add(1)
			return true
		})
		cells(virtual.Context(t), t, target, Options{Gentle: true}, "feature/{wildcard-*,shared,temporary-queue,topics,queues}/*")
		if subscribed.Load() == 0 {
			t.Error("no frame has passed")
		}
	})
}

func TestAUserAddsAFeature(t *testing.T) {
	file := filepath.Join(t.TempDir(), "mine.stomp")
	text := "# Colours\nspelling \"selector\" SUBSCRIBE selector:red\na > SUBSCRIBE destination:{queue} id:1 {spelling}\n" +
		"b > SEND destination:{queue} colour:blue \"sky\"\nb > SEND destination:{queue} \"rose\"\na < MESSAGE \"rose\"\n"
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	const id = "feature/own/mine/selector"
	for want, change := range map[string]edit{"works": selecting(isRed), `ignored: has no MESSAGE "rose"`: nil} {
		virtual.Run(t, want, func(t *testing.T) {
			if got := cells(virtual.Context(t), t, serve(t, broker.Limits{}, change), Options{Scenarios: file}, id)[id]; got != want {
				t.Error(got)
			}
		})
	}
}
