package server

import (
	"errors"
	"os"
	"slices"
	"strings"
	"sync"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// The faults of this file need a history: a step that comes again, another client that leaves, or age.

type effect = func(*link, *passing)

func loses(_ *link, f *passing)   { f.drop = true }
func empties(_ *link, f *passing) { f.setBody("") }
func doubles(l *link, f *passing) { f.out = []string{l.encode(f.Frame), l.encode(f.Frame)} }
func strips(_ *link, f *passing)  { f.user(func(h *wire.Header) { h.Name = "" }) }

// fromThe applies a fault to the nth frame that has a key, and to all later ones.
func fromThe(n int64, key func(*link, *passing) any, apply effect) effect {
	var counts sync.Map
	return func(l *link, f *passing) {
		count, _ := counts.LoadOrStore(key(l, f), new(syncatomic.Int64))
		if count.(*syncatomic.Int64).Add(1) >= n {
			apply(l, f)
		}
	}
}

func ofBroker(*link, *passing) any   { return nil }
func ofLink(l *link, _ *passing) any { return l }

func ofMessage(_ *link, f *passing) any {
	if !strings.HasPrefix(f.Get("destination"), "/queue/") {
		return f
	}
	return f.Get("message-id")
}

func ofHeader(name string) func(*link, *passing) any {
	return func(l *link, f *passing) any {
		if f.Get(name) == "" {
			return f
		}
		return [2]any{l, f.Get(name)}
	}
}

// commitForgetsOthers forgets the open deliveries of a connection when a transaction with an ACK commits. Their ACKs then meet the fault.
func commitForgetsOthers(apply effect) effect {
	type deliveries struct {
		forgotten map[string]bool
		acking    string
	}
	return perLink(func(s *deliveries, l *link, f *passing) {
		if s.forgotten == nil {
			s.forgotten = map[string]bool{}
		}
		id := f.Get("id") + f.Get("message-id")
		switch {
		case f.is("MESSAGE"):
			s.forgotten[f.Get("ack")], s.forgotten[id] = false, false
		case f.is("ACK", "NACK") && s.forgotten[id]:
			apply(l, f)
		case f.is("ACK") && f.Get("transaction") != "":
			s.acking = f.Get("transaction")
		case f.is("COMMIT") && s.acking != "" && f.Get("transaction") == s.acking:
			s.acking = ""
			for open := range s.forgotten {
				s.forgotten[open] = true
			}
		}
	})
}

// commitLosesOthers never delivers again what was open on a connection when a transaction with an ACK committed.
func commitLosesOthers() effect {
	type deliveries struct {
		ids    []string
		acking string
	}
	var lost sync.Map
	return perLink(func(s *deliveries, _ *link, f *passing) {
		switch {
		case f.is("MESSAGE") && f.Get("redelivered") == "true":
			_, f.drop = lost.Load(f.Get("message-id"))
		case f.is("MESSAGE"):
			s.ids = append(s.ids, f.Get("message-id"))
		case f.is("ACK") && f.Get("transaction") != "":
			s.acking = f.Get("transaction")
		case f.is("ABORT") && f.Get("transaction") == s.acking:
			s.acking = ""
		case f.is("COMMIT") && s.acking != "" && f.Get("transaction") == s.acking:
			s.acking = ""
			for _, id := range s.ids {
				lost.Store(id, true)
			}
		}
	})
}

// harmsNeighbour applies a fault to one message of a topic's subscriber, when the one that came before it has been thrown out.
func harmsNeighbour(thrownOut func(*link, *passing) bool, apply effect) effect {
	var latest, next, harmed sync.Map
	return func(l *link, f *passing) {
		topic := strings.HasPrefix(f.Get("destination"), "/topic/")
		if f.is("SUBSCRIBE") && topic {
			if before, has := latest.Swap(f.Get("destination"), l); has && !before.(*link).gone.Load() {
				next.Store(before, l)
			}
		}
		if f.is("MESSAGE") && topic {
			if _, is := harmed.LoadAndDelete(l); is {
				apply(l, f)
				return
			}
		}
		if thrownOut(l, f) {
			if neighbour, has := next.LoadAndDelete(l); has {
				harmed.Store(neighbour, true)
			}
		}
	}
}

func isRefused(_ *link, f *passing) bool { return f.is("ERROR") }

// isEvicted closes a connection that does not take a large message in time.
func isEvicted(l *link, f *passing) bool {
	if !f.is("MESSAGE") || len(f.Body) != 60<<10 {
		return false
	}
	f.drop = true
	_ = l.client.SetWriteDeadline(time.Now().Add(time.Nanosecond))
	_, err := l.client.Write(f.Encode(l.version))
	_ = l.client.SetWriteDeadline(time.Time{})
	if err != nil {
		_ = l.client.Close()
	}
	// A write also fails if the client has just left, which is no eviction.
	return errors.Is(err, os.ErrDeadlineExceeded)
}

// afterLeavers applies a fault to the messages of a topic that so many subscribers have left.
func afterLeavers(n int, apply effect) effect {
	var mu sync.Mutex
	subscribers := map[string][]*link{}
	return func(l *link, f *passing) {
		mu.Lock()
		defer mu.Unlock()
		topic, gone := f.Get("destination"), map[*link]bool{}
		if f.is("SUBSCRIBE") && strings.HasPrefix(topic, "/topic/") {
			subscribers[topic] = append(subscribers[topic], l)
		}
		for _, other := range subscribers[topic] {
			if other.gone.Load() {
				gone[other] = true
			}
		}
		if f.is("MESSAGE") && len(gone) >= n {
			apply(l, f)
		}
	}
}

func historyFaults() []fault {
	commits := func(_ *link, f *passing) { f.Command = "COMMIT" }
	return []fault{
		{"empties-second-redelivery", "when a message is redelivered 2 times$", on("MESSAGE", fromThe(3, ofMessage, empties))},
		{"strips-third-redelivery", "^Drops a user header .*when a message is redelivered 3 times$", on("MESSAGE", fromThe(4, ofMessage, strips))},
		{"commit-forgets-others", "^Answers a valid ACK with ERROR", commitForgetsOthers((*link).refuse)},
		{"commit-disarms-others", "^Redelivers a message that was acknowledged", commitForgetsOthers(ignoring("ACK"))},
		{"commit-loses-others", "which are lost", commitLosesOthers()},
		{"second-abort-commits", "aborted transaction|without its COMMIT", on("ABORT", fromThe(2, ofHeader("transaction"), commits))},
		{"second-unsubscribe-ignored", "UNSUBSCRIBE|SUBSCRIBE with ERROR", on("UNSUBSCRIBE", fromThe(2, ofHeader("id"), ignoring("UNSUBSCRIBE")))},
		{"same-receipt-once", "^Sends no RECEIPT", on("RECEIPT", fromThe(2, ofHeader("receipt-id"), loses))},

		{"refusal-skips-neighbour", "^Does not deliver a message when another client is refused with ERROR", harmsNeighbour(isRefused, loses)},
		{"refusal-empties-neighbour", "when another client is refused with ERROR", harmsNeighbour(isRefused, empties)},
		{"eviction-skips-neighbour", "^Does not deliver a message when another subscriber stops reading", harmsNeighbour(isEvicted, loses)},
		{"eight-leavers", "^Does not deliver a message", afterLeavers(8, loses)},

		{"old-broker-strips", "^Drops a user header once the broker has had", on("MESSAGE", fromThe(4096, ofBroker, strips))},
		{"old-broker-loses-commits", "^Does not deliver a message once the broker has had", on("COMMIT", fromThe(100, ofBroker, func(_ *link, f *passing) { f.Command = "ABORT" }))},
		{"old-connection-doubles", `^Delivers a message twice after about 20\d\d`, on("MESSAGE", fromThe(2048, ofLink, doubles))},
		{"old-subscription-loses", `^Does not deliver a message after about 20\d\d`, on("MESSAGE", fromThe(2048, ofHeader("subscription"), loses))},
	}
}

func TestFaultsOfHistoryAreNamed(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, name := range []string{"empties-second-redelivery", "refusal-skips-neighbour"} {
		virtual.Run(t, name, func(t *testing.T) {
			f := faultNamed(name)
			if defects := defectsOf(t, []string{"varied/paths"}, f); len(defects) != 1 || !f.isNamedBy(defects[0]) {
				t.Errorf("want one defect like %q:%s", f.headline, headlines(defects))
			}
		})
	}
}

func TestTheSampleReportsItsOnlyFinding(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		if defects := defectsOf(t, []string{"varied/{sessions,at-the-end}"}, faultNamed("abort-commits")); len(defects) != 1 {
			t.Errorf("want one defect:%s", headlines(defects))
		}
	})
}

func TestASampleLeavesAListedFindingToItsCase(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		run := func(only string, known *conformance.Baseline) *conformance.Result {
			cfg := conformance.Config{Target: faulty(t, faultNamed("abort-commits")), Selection: conformance.Selection{Only: []string{only}}, Baseline: known}
			return suitetest.Whole(t, Suite(), cfg, time.Hour)
		}
		known := new(conformance.Baseline).Update("faulty", run("varied/sessions", nil).Cases)
		if res := run("varied/{paths,sessions}", known); len(known.Entries) != 1 || res.Footer.Exit != conformance.ExitHeld {
			t.Errorf("exit %d against %v: %+v", res.Footer.Exit, known.Entries, res.Footer.Baseline)
		}
	})
}

func TestASampleCitesNoLawOfAnotherVersion(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		got := suitetest.One(t, Suite(), conformance.Config{Target: faulty(t)}, "stomp/server/varied/at-the-end")
		if !slices.Contains(got.Laws, "STOMP-UNSUBSCRIBE-003") || slices.Contains(got.Laws, "STOMP-UNSUBSCRIBE-002") {
			t.Errorf("sessions of 1.2 cite %v", got.Laws)
		}
	})
}

func TestTheBystanderOfAnEvictionIsJudged(t *testing.T) {
	testtier.Long(t)
	virtual.Test(t, func(t *testing.T) {
		f := faultNamed("eviction-skips-neighbour")
		if _, defects := night(t, fuzzing("overflow", 0), f); len(defects) != 1 || !f.isNamedBy(defects[0]) {
			t.Errorf("want one defect like %q:%s", f.headline, headlines(defects))
		}
	})
}

// endsWithBareError ends a session in place of a delivery.
func endsWithBareError(l *link, f *passing) {
	f.drop = true
	_, _ = l.client.Write(wire.NewFrame("ERROR").Encode(l.version))
	_ = l.client.CloseWrite()
	_ = l.server.CloseWrite()
}

func TestAHealthySubscriberThatIsThrownOutIsNamedAndShown(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for generator, thrownOut := range map[string]func(*link, *passing) bool{"bystanders": isRefused, "overflow": isEvicted} {
		virtual.Run(t, generator, func(t *testing.T) {
			res, defects := night(t, fuzzing(generator, 0), fault{apply: harmsNeighbour(thrownOut, endsWithBareError)})
			if len(defects) != 1 || !strings.HasPrefix(defects[0].Headline, "Ends a healthy subscriber's connection with ERROR when another") {
				played := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict != conformance.NotRun })]
				t.Fatalf("want one defect about the subscriber:%s\n%s", headlines(defects), suitetest.Told(played))
			}
			marked := slices.DeleteFunc(defects[0].Exchange, func(s report.Step) bool { return s.Mark == "" })
			if len(marked) != 1 || marked[0].Conn != "c2" || marked[0].Mark != "ERROR" {
				t.Errorf("marked: %+v", marked)
			}
		})
	}
}

func TestARefusedConnectionIsNotTakenForABystander(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		steps := `{"law":"STOMP-ERROR-014","moves":[{"op":"subscribe","conn":1,"mode":"auto"},` + strings.Repeat(`{"op":"watch"},`, 10) +
			`{"op":"drop","conn":1,"leaves":"refusal"},{"op":"send"},{"op":"end"}]}`
		cfg := conformance.Config{Target: faulty(t, faultNamed("no-errors")), Steps: []byte(steps)}
		if got := suitetest.One(t, Suite(), cfg, "stomp/server/varied/paths"); got.Verdict != conformance.Pass {
			t.Error(suitetest.Told(got))
		}
	})
}

func growing(count int) conformance.Config {
	return conformance.Config{Sessions: count, Selection: conformance.Selection{Only: []string{"fuzz/growth", "varied/at-the-end"}}}
}

func TestTheAgeIsNoPartOfABaseline(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	seen, fingerprints := map[string]bool{}, map[string]bool{}
	for _, count := range []int{112, 144} {
		virtual.Test(t, func(t *testing.T) {
			f := faultNamed("old-broker-loses-commits")
			res, defects := night(t, growing(count), f)
			if len(defects) != 1 || !f.isNamedBy(defects[0]) {
				t.Fatalf("want one defect like %q:%s", f.headline, headlines(defects))
			}
			seen[defects[0].Headline] = true
			for _, c := range res.Cases {
				if c.Verdict.Deviation() {
					fingerprints[c.Fingerprint()+c.Findings[0].Cause] = true
				}
			}
		})
	}
	if len(seen) != 2 || len(fingerprints) != 1 {
		t.Errorf("want two ages with one fingerprint: %v %v", seen, fingerprints)
	}
}

func TestAgeIsNotBlamedForALimitOrAnotherFault(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, f := range []fault{
		{name: "full", apply: on("SEND", fromThe(1000, ofBroker, (*link).refuse))},
		{name: "blocks-producers", apply: on("SEND", fromThe(1000, ofBroker, loses))},
		{name: "slow", apply: on("COMMIT", fromThe(100, ofBroker, func(*link, *passing) { time.Sleep(5 * time.Second) }))},
		faultNamed("commit-aborts"),
		faultNamed("drops-user-headers"),
	} {
		virtual.Run(t, f.name, func(t *testing.T) {
			_, defects := night(t, growing(112), f)
			for _, d := range defects {
				if d.Consequence != string(conformance.Crashes) { // the health check has its own rules for a broker that takes no SEND
					t.Errorf("accused:%s", headlines(defects))
				}
			}
		})
	}
}
