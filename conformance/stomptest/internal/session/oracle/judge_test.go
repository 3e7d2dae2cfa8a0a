package oracle

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A talk is a judge that is told by hand what two connections sent and saw. What it is told besides the last frame
// must be allowed.
type talk struct {
	t *testing.T
	*Judge
	last bool // whether the latest frame was allowed
}

const (
	queueA, queueB, topicC = "/queue/a", "/queue/b", "/topic/c"
)

func newTalk(t *testing.T, version string) *talk {
	return &talk{t: t, Judge: New(Config{Version: version, Conns: 2, Topics: []string{topicC}, Redelivers: true}), last: true}
}

func (k *talk) send(conn int, f *codec.Frame) {
	k.follow(conn, f, nil)
}

func (k *talk) get(conn int, f *codec.Frame) {
	k.t.Helper()
	if !k.last {
		k.t.Fatalf("%s after a frame that was not allowed: %+v", f, k.Found)
	}
	k.check(conn, f)
	k.last = k.Found == nil
}

// settle sends ACK or NACK of the latest delivery of that body.
func (k *talk) settle(conn int, command, body string, kv ...string) {
	var hand *Delivery
	for _, h := range k.book.hands {
		if h.body == body {
			hand = h
		}
	}
	k.follow(conn, codec.NewFrame(command, kv...), hand)
}

func (k *talk) subscribe(conn int, id, dest, mode string) {
	k.send(conn, codec.NewFrame("SUBSCRIBE", "id", id, "destination", dest, "ack", mode, "receipt", "sub-"+id))
	k.get(conn, codec.NewFrame("RECEIPT", "receipt-id", "sub-"+id))
}

func (k *talk) deliver(conn int, id, dest, body string) {
	k.send(1, codec.NewFrame("SEND", "destination", dest).Carrying(body))
	k.get(conn, messageFor(id, body))
}

func messageFor(id, body string) *codec.Frame {
	return codec.NewFrame("MESSAGE", "subscription", id).Carrying(body)
}

func receipt(id string) *codec.Frame { return codec.NewFrame("RECEIPT", "receipt-id", id) }

// TestRejectedFramesBreakTheLawThatFits: the last frame of each talk is wrong, and the law is the one that says so.
func TestRejectedFramesBreakTheLawThatFits(t *testing.T) {
	for name, tc := range map[string]struct {
		law     string
		version string
		talk    func(k *talk)
	}{
		"a body that was never sent": {"STOMP-SEND-004", "1.2", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(1, codec.NewFrame("SEND", "destination", queueA).Carrying("m1."))
			k.get(0, messageFor("s", "m1"))
		}},
		"twice for an id that is in use again": {"STOMP-SEND-004", "1.2", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(0, codec.NewFrame("UNSUBSCRIBE", "id", "s", "receipt", "u"))
			k.get(0, receipt("u"))
			k.subscribe(0, "s", queueA, "auto")
			k.send(1, codec.NewFrame("SEND", "destination", queueA).Carrying("m"))
			k.get(0, messageFor("s", "m"))
			k.get(0, messageFor("s", "m"))
		}},
		"before COMMIT": {"STOMP-TX-003", "1.1", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(1, codec.NewFrame("BEGIN", "transaction", "t"))
			k.send(1, codec.NewFrame("SEND", "destination", queueA, "transaction", "t").Carrying("m"))
			k.get(0, messageFor("s", "m"))
		}},
		"after ABORT": {"STOMP-TX-003", "1.0", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(1, codec.NewFrame("BEGIN", "transaction", "t"))
			k.send(1, codec.NewFrame("SEND", "destination", queueA, "transaction", "t").Carrying("m"))
			k.send(1, codec.NewFrame("ABORT", "transaction", "t", "receipt", "r"))
			k.get(1, receipt("r"))
			k.get(0, messageFor("s", "m"))
		}},
		"of a transaction whose connection ended": {"STOMP-TX-005", "1.2", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(1, codec.NewFrame("BEGIN", "transaction", "t"))
			k.send(1, codec.NewFrame("SEND", "destination", queueA, "transaction", "t").Carrying("m"))
			k.Dropped(1)
			k.get(0, messageFor("s", "m"))
		}},
		"for a subscription that there never was": {"STOMP-SUBSCRIBE-010", "1.2", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(1, codec.NewFrame("SEND", "destination", queueA).Carrying("m"))
			k.get(0, messageFor("other", "m"))
		}},
		"for a subscription to something else": {"STOMP-SUBSCRIBE-010", "1.1", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(1, codec.NewFrame("SEND", "destination", queueB).Carrying("m"))
			k.get(0, messageFor("s", "m"))
		}},
		"with another subscription header in 1.0": {"STOMP-SUBSCRIBE-002", "1.0", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(1, codec.NewFrame("SEND", "destination", queueA).Carrying("m"))
			k.get(0, messageFor("other", "m"))
		}},
		"after UNSUBSCRIBE": {"STOMP-UNSUBSCRIBE-003", "1.2", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(0, codec.NewFrame("UNSUBSCRIBE", "id", "s", "receipt", "u"))
			k.send(1, codec.NewFrame("SEND", "destination", queueA).Carrying("m"))
			k.get(0, receipt("u"))
			k.get(0, messageFor("s", "m"))
		}},
		"after UNSUBSCRIBE, the id in use again": {"STOMP-UNSUBSCRIBE-003", "1.2", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(0, codec.NewFrame("UNSUBSCRIBE", "id", "s", "receipt", "u"))
			k.get(0, receipt("u"))
			k.send(0, codec.NewFrame("SUBSCRIBE", "id", "s", "destination", queueB, "ack", "auto"))
			k.send(1, codec.NewFrame("SEND", "destination", queueA).Carrying("m"))
			k.get(0, messageFor("s", "m"))
		}},
		"after UNSUBSCRIBE by destination": {"STOMP-UNSUBSCRIBE-002", "1.0", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(0, codec.NewFrame("UNSUBSCRIBE", "destination", queueA, "receipt", "u"))
			k.get(0, receipt("u"))
			k.send(1, codec.NewFrame("SEND", "destination", queueA).Carrying("m"))
			k.get(0, messageFor("s", "m"))
		}},
		"settled cumulatively": {"STOMP-SUBSCRIBE-006", "1.2", func(k *talk) {
			k.subscribe(0, "s", queueA, "client")
			k.deliver(0, "s", queueA, "m1")
			k.deliver(0, "s", queueA, "m2")
			k.settle(0, "ACK", "m2", "receipt", "r")
			k.get(0, receipt("r"))
			k.get(0, messageFor("s", "m1"))
		}},
		"settled in 1.0": {"STOMP-SUBSCRIBE-005", "1.0", func(k *talk) {
			k.subscribe(0, "s", queueA, "client")
			k.deliver(0, "s", queueA, "m")
			k.settle(0, "ACK", "m", "receipt", "r")
			k.get(0, receipt("r"))
			k.get(0, messageFor("s", "m"))
		}},
		"settled individually": {"STOMP-SUBSCRIBE-007", "1.1", func(k *talk) {
			k.subscribe(0, "s", queueA, "client-individual")
			k.subscribe(1, "u", queueA, "auto")
			k.deliver(0, "s", queueA, "m")
			k.settle(0, "ACK", "m", "receipt", "r")
			k.get(0, receipt("r"))
			k.Dropped(0)
			k.get(1, messageFor("u", "m"))
		}},
		"settled by COMMIT": {"STOMP-TX-004", "1.2", func(k *talk) {
			k.subscribe(0, "s", queueA, "client")
			k.deliver(0, "s", queueA, "m")
			k.send(0, codec.NewFrame("BEGIN", "transaction", "t"))
			k.settle(0, "ACK", "m", "transaction", "t")
			k.send(0, codec.NewFrame("COMMIT", "transaction", "t", "receipt", "r"))
			k.get(0, receipt("r"))
			k.get(0, messageFor("s", "m"))
		}},
		"behind the NACK": {"STOMP-NACK-002", "1.2", func(k *talk) {
			k.subscribe(0, "s", queueA, "client")
			k.deliver(0, "s", queueA, "m1")
			k.deliver(0, "s", queueA, "m2")
			k.settle(0, "NACK", "m1", "receipt", "r")
			k.get(0, receipt("r"))
			k.get(0, messageFor("s", "m2"))
		}},
		"twice in client mode, a choice": {"STOMP-SUBSCRIBE-008", "1.2", func(k *talk) {
			k.subscribe(0, "s", queueA, "client")
			k.deliver(0, "s", queueA, "m")
			k.get(0, messageFor("s", "m"))
		}},
		"a RECEIPT that nobody asked for": {"STOMP-RECEIPT-001", "1.2", func(k *talk) { k.get(0, receipt("r")) }},
		"a RECEIPT on the other connection": {"STOMP-RECEIPT-001", "1.2", func(k *talk) {
			k.send(1, codec.NewFrame("SEND", "destination", queueA, "receipt", "r").Carrying("m"))
			k.get(0, receipt("r"))
		}},
		"a RECEIPT twice": {"STOMP-RECEIPT-001", "1.0", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.get(0, receipt("sub-s"))
		}},
		"life of a consumer whose message went on": {"STOMP-SUBSCRIBE-008", "1.2", func(k *talk) {
			k.subscribe(0, "s", queueA, "client")
			k.subscribe(1, "u", queueA, "client")
			k.deliver(0, "s", queueA, "m")
			k.get(1, messageFor("u", "m"))
			k.send(0, codec.NewFrame("SEND", "destination", queueB, "receipt", "r").Carrying("m2"))
			k.get(0, receipt("r"))
		}},
		"an ERROR that names what was answered": {"STOMP-ERROR-004", "1.1", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.get(0, codec.NewFrame("ERROR", "receipt-id", "sub-s"))
		}},
		"a second CONNECTED": {"STOMP-CONNECT-007", "1.2", func(k *talk) { k.get(0, codec.NewFrame("CONNECTED")) }},
		"a RECEIPT before CONNECTED": {"STOMP-CONNECT-007", "1.2", func(k *talk) {
			k.Dropped(0)
			k.send(0, codec.NewFrame("CONNECT"))
			k.send(0, codec.NewFrame("SEND", "destination", queueA, "receipt", "r").Carrying("m"))
			k.get(0, receipt("r"))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			k := newTalk(t, tc.version)
			tc.talk(k)
			if k.last || k.Found == nil {
				t.Fatal("it is allowed")
			}
			if k.Found.Law != tc.law || k.Found.Timed {
				t.Errorf("%s is said to be broken: %s", k.Found.Law, k.Found.Reason)
			}
			if k.Found.Seen == "" || k.Found.Expected == "" || strings.HasSuffix(k.Found.Reason, ".") {
				t.Errorf("not a line of a report: %+v", *k.Found)
			}
		})
	}
}

// TestMissingFramesBreakTheLawThatFits: what is owed at the end of each talk, when consumers of their own ask.
func TestMissingFramesBreakTheLawThatFits(t *testing.T) {
	rest := func(k *talk, conns ...int) {
		for _, c := range conns {
			k.Dropped(c)
		}
		k.send(conns[0], codec.NewFrame("CONNECT"))
		k.get(conns[0], codec.NewFrame("CONNECTED"))
		k.BeginAfresh()
		k.subscribe(conns[0], "rest", queueA, "auto")
	}
	for name, tc := range map[string]struct {
		law  string // "" if nothing is owed
		talk func(k *talk)
	}{
		"nothing happened": {"", func(*talk) {}},
		"a RECEIPT": {"STOMP-RECEIPT-001", func(k *talk) {
			k.send(0, codec.NewFrame("SEND", "destination", queueA, "receipt", "r").Carrying("m"))
		}},
		"the RECEIPT of what was undone": {"", func(k *talk) {
			k.send(0, codec.NewFrame("BEGIN", "transaction", "t"))
			k.send(0, codec.NewFrame("SEND", "destination", queueA, "transaction", "t", "receipt", "r").Carrying("m"))
			k.send(0, codec.NewFrame("ABORT", "transaction", "t"))
		}},
		"a message": {"STOMP-SUBSCRIBE-001", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(1, codec.NewFrame("SEND", "destination", queueA).Carrying("m"))
		}},
		"half a transaction": {"STOMP-TX-003", func(k *talk) {
			k.subscribe(0, "s", queueA, "auto")
			k.send(1, codec.NewFrame("BEGIN", "transaction", "t"))
			k.send(1, codec.NewFrame("SEND", "destination", queueA, "transaction", "t").Carrying("m1"))
			k.send(1, codec.NewFrame("SEND", "destination", queueA, "transaction", "t").Carrying("m2"))
			k.send(1, codec.NewFrame("COMMIT", "transaction", "t"))
			k.get(0, messageFor("s", "m2"))
		}},
		"a message that another session has": {"", func(k *talk) {
			k.subscribe(0, "s", queueA, "client")
			k.deliver(0, "s", queueA, "m")
			k.subscribe(1, "u", queueA, "auto")
		}},
		"what an individual ACK took along": {"STOMP-SUBSCRIBE-007", func(k *talk) {
			k.subscribe(0, "s", queueA, "client-individual")
			k.deliver(0, "s", queueA, "m1")
			k.deliver(0, "s", queueA, "m2")
			k.settle(0, "ACK", "m2", "receipt", "r")
			k.get(0, receipt("r"))
			rest(k, 0, 1)
		}},
		"what the ACK of another subscription took along": {"STOMP-SUBSCRIBE-006", func(k *talk) {
			k.subscribe(0, "s", queueA, "client")
			k.subscribe(0, "u", queueA, "client")
			k.deliver(0, "s", queueA, "m1")
			k.deliver(0, "u", queueA, "m2")
			k.settle(0, "ACK", "m2", "receipt", "r")
			k.get(0, receipt("r"))
			rest(k, 0, 1)
		}},
		"what an ACK in a lost transaction took along": {"STOMP-TX-004", func(k *talk) {
			k.subscribe(0, "s", queueA, "client")
			k.deliver(0, "s", queueA, "m")
			k.send(0, codec.NewFrame("BEGIN", "transaction", "t"))
			k.settle(0, "ACK", "m", "transaction", "t")
			rest(k, 0, 1)
		}},
		"a first delivery beside a redelivery that stays away": {"STOMP-SUBSCRIBE-001", func(k *talk) {
			k.subscribe(0, "s", queueA, "client")
			k.deliver(0, "s", queueA, "m")
			rest(k, 0, 1)
			k.subscribe(0, "t", queueB, "auto")
			k.send(0, codec.NewFrame("SEND", "destination", queueB).Carrying("new"))
		}},
		"what nobody acknowledged, a choice": {"STOMP-SUBSCRIBE-008", func(k *talk) {
			k.subscribe(0, "s", queueA, "client")
			k.deliver(0, "s", queueA, "m")
			rest(k, 0, 1)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			k := newTalk(t, "1.2")
			tc.talk(k)
			if !k.last {
				t.Fatalf("not allowed: %+v", *k.Found)
			}
			got := k.Unmet()
			switch {
			case got == nil && tc.law != "":
				t.Errorf("nothing is owed, want %s", tc.law)
			case got != nil && (got.Law != tc.law || !got.Timed):
				t.Errorf("owed is %+v, want %q", *got, tc.law)
			}
		})
	}
}

func TestAnErrorMayNameAStagedFrameUntilItsCommitIsConfirmed(t *testing.T) {
	for _, committed := range []bool{false, true} {
		k := newTalk(t, "1.2")
		k.send(0, codec.NewFrame("BEGIN", "transaction", "t"))
		k.send(0, codec.NewFrame("SEND", "destination", queueA, "transaction", "t", "receipt", "staged").Carrying("m"))
		k.get(0, receipt("staged"))
		k.send(0, codec.NewFrame("COMMIT", "transaction", "t", "receipt", "commit"))
		if committed {
			k.get(0, receipt("commit"))
		}
		if k.get(0, codec.NewFrame("ERROR", "receipt-id", "staged")); k.last == committed {
			t.Errorf("committed: %t, and found %+v", committed, k.Found)
		}
	}
}

func TestOnlyAQueueThatIsTiedToItsSenderEndsWithIt(t *testing.T) {
	post := func(body string, headers ...string) func(*talk) {
		return func(k *talk) {
			k.send(1, codec.NewFrame("SEND", append([]string{"destination", queueA, "receipt", body}, headers...)...).Carrying(body))
			k.get(1, receipt(body))
		}
	}
	transient, plain := post("transient", "persistent", "false"), post("plain")
	unconfirmed := func(k *talk) {
		k.send(1, codec.NewFrame("SEND", "destination", queueA, "persistent", "false").Carrying("unconfirmed"))
	}
	leave := func(k *talk) { k.Dropped(1) }
	unsubscribe := func(k *talk) {
		k.subscribe(1, "own", queueA, "client")
		k.send(1, codec.NewFrame("UNSUBSCRIBE", "id", "own", "receipt", "u"))
		k.get(1, receipt("u"))
	}
	later := func(k *talk) {
		k.send(0, codec.NewFrame("SEND", "destination", queueA, "receipt", "later").Carrying("later"))
		k.get(0, receipt("later"))
	}
	for name, tc := range map[string]struct {
		ties  bool
		steps []func(*talk)
		owed  bool
	}{
		"its sender leaves":               {true, []func(*talk){transient, plain, leave}, false},
		"on a broker that ties no queue":  {false, []func(*talk){transient, leave}, true},
		"its sender unsubscribes":         {true, []func(*talk){transient, unsubscribe, plain}, false},
		"another connection races it":     {true, []func(*talk){unconfirmed, leave, later}, false},
		"its sender stays":                {true, []func(*talk){transient}, true},
		"a persistent message":            {true, []func(*talk){post("m", "persistent", "true"), leave}, true},
		"a queue that was there before":   {true, []func(*talk){plain, transient, leave}, true},
		"a message of another connection": {true, []func(*talk){transient, leave, later}, true},
	} {
		k := newTalk(t, "1.2")
		k.tiesQueues = tc.ties
		for _, step := range tc.steps {
			step(k)
		}
		k.subscribe(0, "s", queueA, "auto")
		if owed := k.Unmet(); (owed != nil) != tc.owed {
			t.Errorf("%s: owed is %+v", name, owed)
		}
	}
}
