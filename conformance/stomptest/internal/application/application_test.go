package application_test

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/server"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/spec/testtier"
)

// A link is one connection through a proxy that makes another broker of the reference.
type link struct {
	client, server network.Conn
	mu             longlock.Mutex
	notes          map[string]string
	held           []*wire.Frame
}

// An edit sees each frame in both directions, and reports whether it goes on.
type edit func(l *link, f *wire.Frame) bool

func unchanged(*link, *wire.Frame) bool { return true }

func (l *link) toClient(f *wire.Frame) { _, _ = l.client.Write(f.Encode("1.2")) }

func (l *link) swallow(f *wire.Frame) bool {
	if id, asked := f.Lookup("receipt"); asked {
		l.toClient(wire.NewFrame("RECEIPT", "receipt-id", id))
	}
	return false
}

func (l *link) refuse() bool {
	l.toClient(wire.NewFrame("ERROR", "message", "not here"))
	_ = l.client.CloseWrite()
	return false
}

func (l *link) relay(to, from network.Conn, name string, change edit) {
	defer func() { _ = to.CloseWrite() }()
	reader, buf := wire.Reader{Version: "1.2"}, make([]byte, 64<<10)
	for {
		n, err := from.Read(buf)
		for _, f := range reader.Feed(buf[:n], time.Time{}) {
			if f.Command == "CONNECTED" {
				f.Without("server").With("server", name)
			}
			l.mu.Lock()
			if change(l, f) {
				_, _ = to.Write(f.Encode("1.2"))
			}
			l.mu.Unlock()
		}
		if err != nil {
			return
		}
	}
}

// serve returns a broker that calls itself by that name.
func serve(t *testing.T, name string, limits broker.Limits, change edit) (conformance.Config, *broker.Broker) {
	t.Helper()
	ctx := virtual.TargetContext(t)
	b, err := broker.New(broker.Config{Limits: limits})
	if err != nil {
		t.Fatal(err)
	}
	listener, err := network.Listen(ctx, "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = b.Serve(context.Background(), listener) }()
	t.Cleanup(func() { _ = b.Close() })
	target, err := conformance.ParseTarget("tcp://" + virtual.Serve(t, func(client network.Conn) {
		server, err := network.DialWithin(ctx, listener.Addr().String(), time.Second)
		if err != nil {
			return
		}
		defer server.Close()
		l := &link{client: client, server: server, notes: map[string]string{}}
		go l.relay(client, server, name, change)
		l.relay(server, client, name, change)
		_, _ = io.Copy(io.Discard, client)
	}))
	if err != nil {
		t.Fatal(err)
	}
	return conformance.Config{Target: target, Profile: conformance.Profile{Sections: []conformance.Section{traits.Section{Login: "alice", Passcode: "s3cret-passcode", Host: "h"}}}}, b
}

func brokerWith(t *testing.T, name string, change edit) conformance.Config {
	cfg, _ := serve(t, name, broker.Limits{}, change)
	return cfg
}

func on(command string, when func(*wire.Frame) bool, do edit) edit {
	return func(l *link, f *wire.Frame) bool { return f.Command != command || !when(f) || do(l, f) }
}

func having(header string) func(*wire.Frame) bool {
	return func(f *wire.Frame) bool { return f.Get(header) != "" }
}

func always(*wire.Frame) bool { return true }

func selecting(l *link, f *wire.Frame) bool {
	if f.Command == "SUBSCRIBE" && f.Get("selector") != "" {
		l.notes["selects"] = "yes"
	}
	return f.Command != "MESSAGE" || l.notes["selects"] == "" || f.Get("colour") == "red"
}

// expiring drops at delivery what has expired by one of the two spellings.
func expiring(header string) edit {
	return func(_ *link, f *wire.Frame) bool {
		var ms int64
		switch _, err := fmt.Sscan(f.Get(header), &ms); {
		case f.Command == "SEND" && err == nil && header == "expiration":
			f.With("x-due", fmt.Sprint(time.Now().UnixMilli()+ms))
		case f.Command == "SEND" && err == nil:
			f.With("x-due", fmt.Sprint(ms))
		}
		_, err := fmt.Sscan(f.Get("x-due"), &ms)
		return f.Command != "MESSAGE" || err != nil || time.Now().UnixMilli() < ms
	}
}

// exclusive gives each destination's messages to its first subscriber, by passing the others' SUBSCRIBE on for a queue that stays empty.
func exclusive() edit {
	var taken sync.Map
	return on("SUBSCRIBE", always, func(_ *link, f *wire.Frame) bool {
		if d := f.Get("destination"); strings.HasPrefix(d, "/queue/jobs") {
			if _, has := taken.LoadOrStore(d, true); has {
				f.Without("destination").With("destination", d+".standby")
			}
		}
		return true
	})
}

// grouping gives the messages of the group y to the second subscriber, and all others to the first.
func grouping() edit {
	standby := exclusive()
	return func(l *link, f *wire.Frame) bool {
		switch d := f.Get("destination"); {
		case f.Command == "SEND" && f.Get("JMSXGroupID") == "y":
			f.Without("destination").With("destination", d+".standby")
		case f.Command == "MESSAGE":
			f.Without("destination").With("destination", strings.TrimSuffix(d, ".standby"))
		}
		return standby(l, f)
	}
}

// copying makes a topic of each queue, and gives each copy a message-id of its own.
func copying() edit {
	var copies atomic.Int64
	return func(_ *link, f *wire.Frame) bool {
		d := f.Get("destination")
		if name, isCopy := strings.CutPrefix(d, "/topic/copied."); isCopy {
			f.Without("destination").Without("message-id").With("destination", "/queue/"+name).With("message-id", fmt.Sprint(copies.Add(1)))
		} else if name, isQueue := strings.CutPrefix(d, "/queue/"); isQueue {
			f.Without("destination").With("destination", "/topic/copied."+name)
		}
		return true
	}
}

// holdsReceipts answers the frames of a transaction only at its COMMIT.
func holdsReceipts(l *link, f *wire.Frame) bool {
	switch id, asks := f.Lookup("receipt"); {
	case f.Command == "SEND" && f.Get("transaction") != "" && asks:
		l.notes["held"] += " " + id
		f.Without("receipt")
	case f.Command == "COMMIT":
		for id := range strings.FieldsSeq(l.notes["held"]) {
			l.toClient(wire.NewFrame("RECEIPT", "receipt-id", id))
		}
		l.notes["held"] = ""
	}
	return true
}

type move struct {
	app            app
	origin, target edit
	headline       string
	steps          int
	instead        string
}

// moves makes them anew, since some of their brokers keep state.
func moves() map[string]move {
	return map[string]move{
		"refused name": {
			app: listens("/topic/chat/room", nil, nil),
			target: on("SUBSCRIBE", func(f *wire.Frame) bool { return strings.Count(f.Get("destination"), "/") > 2 },
				func(l *link, _ *wire.Frame) bool { return l.refuse() }),
			headline: `^Refuses a SUBSCRIBE to /topic/chat/room\d+$`, steps: 1, instead: `^destination:/topic/chat.room\d+ in SUBSCRIBE and SEND$`,
		},
		"stops after one": {
			app: listens("/queue/jobs", []string{"ack", "auto", "activemq.prefetchSize", "1"}, times(5, "tenant", "x")...),
			target: func(l *link, f *wire.Frame) bool {
				if f.Get("activemq.prefetchSize") != "" {
					l.notes["credit"] = "one"
				}
				stopped := f.Command == "MESSAGE" && l.notes["credit"] == "used"
				if f.Command == "MESSAGE" && l.notes["credit"] == "one" {
					l.notes["credit"] = "used"
				}
				return !stopped
			},
			headline: `^Does not deliver the next message to /queue/jobs\d+, after 1 message$`, steps: 5, instead: `^SUBSCRIBE without activemq.prefetchSize$`,
		},
		"ignored selector": {
			app:    listens("/queue/paint", []string{"selector", "colour = 'red'"}, []string{"colour", "red"}, []string{"colour", "blue"}),
			origin: selecting, headline: `that the application did not get$`, steps: 5,
		},
		"NACK drops": {
			app: retries, target: on("NACK", always, func(_ *link, f *wire.Frame) bool { f.Command = "ACK"; return true }),
			headline: `again after its NACK$`, steps: 5,
		},
		"a queue's name that copies": {
			app: broadcasts("/queue/positions"), origin: copying(),
			headline: `to fewer of its subscribers$`, steps: 5, instead: `^destination:/topic/positions\d+ in SUBSCRIBE and SEND$`,
		},
		"no broadcast": {
			app: broadcasts("/topic/news"),
			target: func(_ *link, f *wire.Frame) bool {
				if d := f.Get("destination"); strings.HasPrefix(d, "/topic/news") {
					f.Without("destination").With("destination", "/queue/"+d[len("/topic/"):])
				} else if f.Command == "MESSAGE" && strings.HasPrefix(d, "/queue/news") {
					f.Without("destination").With("destination", "/topic/"+d[len("/queue/"):])
				}
				return true
			},
			headline: `to fewer of its subscribers$`, steps: 5,
		},
		"another spelling of expiry": {
			app: comesLate(3*time.Second, nil, []string{"expiration", "500"}, nil), origin: expiring("expiration"), target: expiring("expires"),
			headline: `^Delivers an earlier message`, steps: 6, instead: `^expires:\{now\+500ms\} in SEND, in place of expiration$`,
		},
		"dropped header": {
			app:      listens("/queue/jobs", nil, []string{"tenant", "acme", "trace", "1"}),
			target:   on("MESSAGE", always, func(_ *link, f *wire.Frame) bool { f.Without("tenant"); return true }),
			headline: `^Drops the header tenant of a message`, steps: 3,
		},
		"dropped header that a broker defines": {
			app:      listens("/queue/jobs", nil, []string{"persistent", "true", "priority", "7"}),
			target:   on("MESSAGE", always, func(_ *link, f *wire.Frame) bool { f.Without("persistent").Without("priority"); return true }),
			headline: `^Drops the headers persistent and priority of a message`, steps: 3,
		},
		"changed destination": {
			app: func(w *world) string {
				a := w.connect()
				a.subscribe(w.name("/queue/jobs"))
				a.subscribe(w.name("/queue/orders"))
				w.connect().send(w.name("/queue/jobs"), "job")
				return a.bodies()
			},
			target:   on("MESSAGE", always, renames),
			headline: `^Changes the header destination of a message`, steps: 3,
		},
		"the address as host": {
			app: func(w *world) string {
				w.host = "127.0.0.1"
				return listens("/queue/jobs", nil, nil)(w)
			},
			target:   on("CONNECT", func(f *wire.Frame) bool { return f.Get("host") != "h" }, func(l *link, _ *wire.Frame) bool { return l.refuse() }),
			headline: `^Refuses CONNECT$`, steps: 1, instead: `^host:h in CONNECT$`,
		},
		"leaves at once": {
			app:      leavesAtOnce,
			target:   on("MESSAGE", having("again"), func(*link, *wire.Frame) bool { return false }),
			headline: `^Does not deliver a message`, steps: 3,
		},
		"an exclusive consumer": {
			app: competes(times(8)...), origin: exclusive(),
			headline: `to another of its consumers$`, steps: 8,
		},
		"message groups": {
			app: competes(slices.Concat(times(3, "JMSXGroupID", "x"), times(3, "JMSXGroupID", "y"))...), origin: grouping(),
			headline: `to another of its consumers$`, steps: 8,
		},
		"receipts at the COMMIT": {
			app: transacts(true), target: holdsReceipts,
			headline: `^Holds back the RECEIPT for a SEND to \S+ until its transaction is committed$`, steps: 4,
		},
		"changed body": {
			app:      listens("/queue/jobs", nil, nil),
			target:   on("MESSAGE", always, func(_ *link, f *wire.Frame) bool { f.Without("content-length").Carrying("other"); return true }),
			headline: `^Changes the body`, steps: 3,
		},
		"second copy": {
			app: listens("/queue/jobs", nil, nil, nil), target: on("MESSAGE", always, func(l *link, f *wire.Frame) bool { l.toClient(f); return true }),
			headline: `once more than the application got it$`, steps: 6,
		},
		"reversed backlog": {
			app: comesLate(0, nil, nil, nil),
			target: on("MESSAGE", always, func(l *link, f *wire.Frame) bool {
				if l.notes["held"] != "" {
					return true
				}
				l.notes["held"] = "yes"
				time.AfterFunc(10*time.Millisecond, func() { l.toClient(f) })
				return false
			}),
			headline: `in another order$`, steps: 5,
		},
		"no receipt": {
			app: listens("/queue/jobs", nil, []string{"quiet", "yes"}), target: on("SEND", having("quiet"), func(_ *link, f *wire.Frame) bool { f.Without("receipt"); return true }),
			headline: `^Sends no RECEIPT for a SEND`, steps: 3,
		},
		"no delay": {
			app: listens("/queue/jobs", nil, []string{"AMQ_SCHEDULED_DELAY", "800"}),
			origin: on("SEND", having("AMQ_SCHEDULED_DELAY"), func(l *link, f *wire.Frame) bool {
				l.swallow(f)
				time.AfterFunc(800*time.Millisecond, func() { _, _ = l.server.Write(f.Without("receipt").Encode("1.2")) })
				return false
			}),
			headline: `without its delay$`, steps: 3,
		},
	}
}

func orUnchanged(change edit) edit {
	if change == nil {
		return unchanged
	}
	return change
}

func TestEachDifferenceIsFoundWithAndWithoutTheOriginalBroker(t *testing.T) {
	for name, m := range moves() {
		virtual.Run(t, name, func(t *testing.T) {
			ctx, origin, target := virtual.Context(t), brokerWith(t, "Old/1", orUnchanged(m.origin)), brokerWith(t, "New/1", orUnchanged(m.target))
			_, dir := record(ctx, t, origin, m.app)
			both := play(ctx, t, dir, origin, target)
			if !holds(both[0]) {
				t.Errorf("on its own broker: %+v\n%s", both[0], filesIn(dir))
			}
			for _, p := range append(both[1:], withoutIgnoredBehindAChange(play(ctx, t, dir, target)[0])) {
				if len(p.Differences) != 1 || p.Unplayed != nil {
					t.Fatalf("%+v\n%s", p, filesIn(dir))
				}
				d := p.Differences[0]
				if !regexp.MustCompile(m.headline).MatchString(d.Headline) || d.Doubt != "" || len(d.Steps) > m.steps ||
					(d.Instead == "") != (m.instead == "") || !regexp.MustCompile(m.instead).MatchString(d.Instead) {
					t.Errorf("%+v", d)
				}
			}
		})
	}
}

func TestARecordingIsACheckBeforeAnUpgrade(t *testing.T) {
	testtier.Slow(t)
	virtual.Test(t, func(t *testing.T) {
		m, origin := moves()["NACK drops"], brokerWith(t, "Old/1", unchanged)
		_, dir := record(virtual.Context(t), t, origin, m.app)
		suite, err := server.WithScenarios(dir)
		if err != nil {
			t.Fatal(err)
		}
		for want, cfg := range map[conformance.Verdict]conformance.Config{conformance.Pass: origin, conformance.Fail: brokerWith(t, "Old/2", m.target)} {
			res, err := conformance.Run(virtual.Context(t), suite.WithCases(suite.Cases[len(suite.Cases)-1]), cfg)
			if err != nil {
				t.Fatal(err)
			}
			if c := res.Cases[0]; c.Verdict != want || want == conformance.Fail && !regexp.MustCompile(m.headline).MatchString(c.Findings[0].Headline) {
				t.Errorf("%s: %s %+v", c.Verdict, c.Reason, c.Findings)
			}
		}
	})
}

func TestWhatFailsOnTheOriginalBrokerAccusesNoOther(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		ctx := virtual.Context(t)
		_, dir := record(ctx, t, brokerWith(t, "Old/1", selecting), moves()["ignored selector"].app)
		both := play(ctx, t, dir, brokerWith(t, "Old/1", unchanged), brokerWith(t, "New/1", unchanged))
		if len(both[0].Differences) != 1 || both[0].Differences[0].Doubt == "" || both[1].Differences != nil || both[1].Unplayed == nil {
			t.Errorf("%+v", both)
		}
		// Beside an instance on which it holds, one of the same version has other settings.
		if both = play(ctx, t, dir, brokerWith(t, "Old/1", unchanged), brokerWith(t, "Old/1", selecting)); both[0].Differences[0].Doubt != "" || !holds(both[1]) {
			t.Errorf("%+v", both)
		}
	})
}

func TestAGeneratedApplicationHoldsOnItsBrokerAndOnOneWithALowPrefetch(t *testing.T) {
	virtual.Simulate(t, testtier.Seeds(20, 1500), func(t *testing.T, r *rand.Rand) {
		ctx, origin := virtual.Context(t), brokerWith(t, "Old/1", unchanged)
		stingy, _ := serve(t, "New/1", broker.Limits{Unacked: 40}, unchanged)
		_, dir := record(ctx, t, origin, generated(r, "/topic/news"))
		for _, p := range play(ctx, t, dir, origin, stingy) {
			if !holds(p) {
				t.Fatalf("%+v\n%s", p, filesIn(dir))
			}
		}
	})
}

func TestAPauseMakesNoDifference(t *testing.T) {
	testtier.Slow(t)
	virtual.Simulate(t, testtier.Seeds(30, 1000), func(t *testing.T, r *rand.Rand) {
		ctx := virtual.Context(t)
		_, dir := record(ctx, t, brokerWith(t, "Old/1", unchanged), []app{retries, broadcasts("/topic/news"), comesLate(0, nil, nil, nil)}[r.IntN(3)])
		pauses := virtual.Draw(r, 30)
		for i := range pauses {
			pauses[i].Connection += virtual.Connections(t) + 15
		}
		virtual.Inject(t, pauses...)
		if p := play(ctx, t, dir, brokerWith(t, "New/1", unchanged))[0]; p.Differences != nil {
			t.Errorf("%+v under %v", p, pauses)
		}
	})
}

func TestAReplayTakesNoMessageOfOthersAndLeavesNothing(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		var durable sync.Map
		var subscribed atomic.Int32
		target, b := serve(t, "New/1", broker.Limits{}, func(_ *link, f *wire.Frame) bool {
			if name := f.Get("activemq.subscriptionName"); name != "" {
				durable.Store(name, f.Command == "SUBSCRIBE")
			}
			if f.Command == "SUBSCRIBE" && !strings.Contains(f.Get("destination"), "assay") {
				subscribed.Add(1)
			}
			return true
		})
		ctx := virtual.Context(t)
		_, dir := record(ctx, t, brokerWith(t, "Old/1", unchanged), func(w *world) string {
			w.connect().send("/queue/unread", "stays")
			w.suffix = ""
			return resumes("activemq.subscriptionName", "audit")(w) + listens("/queue/jobs", nil, nil)(w) + listens("/amq/queue/existing", nil, nil)(w)
		})
		p := play(ctx, t, dir, target)[0]
		if subscribed.Load() > 0 || p.Messages != 1 || len(p.Unplayed) != 1 || !strings.Contains(p.Unplayed[0], "/amq/queue/existing cannot be renamed") {
			t.Errorf("%d subscriptions to names of the application; %+v", subscribed.Load(), p)
		}
		for name, exists := range durable.Range {
			if exists.(bool) || name == "audit" {
				t.Errorf("%s is left, or is the application's", name)
			}
		}
		if time.Sleep(time.Minute); b.Stats().Destinations > 0 {
			t.Errorf("%d queues are not empty", b.Stats().Destinations)
		}
		section := conformance.SectionOf[traits.Section](target.Profile)
		section.RealNames = true
		target.Profile.Sections = []conformance.Section{section}
		if p = play(ctx, t, dir, target)[0]; !holdsAsPlayed(p) || subscribed.Load() == 0 {
			t.Errorf("with real names: %+v", p)
		}
	})
}
