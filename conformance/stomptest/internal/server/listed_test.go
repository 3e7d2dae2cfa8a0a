package server

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// listing returns a broker that has these queues and the topic /topic/own, and a profile that lists them.
func listing(queues ...string) *setup {
	s := refusingHeader(func(h wire.Header) bool {
		return h.Name == "destination" && h.Value != "/topic/own" && !slices.Contains(queues, h.Value)
	})
	s.section.Destinations = &traits.Destinations{Queues: queues, Topics: []string{"/topic/own"}}
	return s
}

// using returns a case that takes n queues, expects them empty, and leaves a message in each.
func using(name string, n int, then func(s *check.T, p *check.Conn, q string)) conformance.Case {
	return conformance.Case{ID: "stomp/server/listed/" + name, Title: name, Laws: []string{"STOMP-SEND-004"}, Run: check.Run(func(s *check.T) {
		p := s.Connect("a")
		for i := range n {
			q := s.Queue()
			p.Subscribe(fmt.Sprint(i), q, "client")
			then(s, p, q)
			p.Deliver(q, name)
			s.CheckEqual("STOMP-SEND-004", "the queue is the case's alone", name, string(p.Message("", "the message arrives").Body))
		}
	})}
}

func nothing(*check.T, *check.Conn, string) {}

func TestListedDestinationsServeOneCaseAtATime(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		inTrial := using("in-a-trial", 1, func(s *check.T, _ *check.Conn, _ string) {
			if res := s.Try(using("trial", 1, nothing).Run); res.Verdict != conformance.Pass {
				s.Inconclusive("the trial is %s: %s", res.Verdict, res.Reason)
			}
		})
		suite := Suite().WithCases(using("one", 1, nothing), using("two", 2, nothing), using("two-more", 2, nothing), using("three", 3, nothing), inTrial)
		for _, c := range suitetest.Whole(t, suite, listing("/queue/a", "/queue/b").start(t), time.Minute).Cases {
			want := conformance.Pass
			if c.Title == "three" && strings.Contains(c.Reason, "list more under destinations.queues") {
				want = conformance.Unsupported
			}
			if c.Verdict != want || c.Attempts != 1 || c.Title == "three" && want == conformance.Pass {
				t.Errorf("%s, attempt %d: %s", c.ID, c.Attempts, suitetest.Told(c))
			}
		}
	})
}

func TestMessageThatOutlastsADrainAccusesNobody(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := listing("/queue/a").start(t)
		cfg.Parallel = 1
		suite := Suite().WithCases(using("earlier", 1, nothing), using("later", 1, func(s *check.T, _ *check.Conn, q string) {
			p := s.Connect("redelivery")
			_, _ = p.Socket.Write(p.Encode(wire.NewFrame("SEND", "destination", q).Carrying("earlier"))) // as the broker would, unseen
			p.Sync()
		}))
		res, err := conformance.Run(virtual.Context(t), suite, cfg)
		if err != nil {
			t.Fatal(err)
		}
		if c := res.Cases[1]; c.Verdict != conformance.Inconclusive || !strings.Contains(c.Reason, "earlier case") {
			t.Error(suitetest.Told(c))
		}
	})
}

func TestListedDestinationThatDoesNotWorkIsNamed(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		missing := listing("/queue/a")
		missing.section.Destinations.Queues = []string{"/queue/a", "/queue/typo"}
		taken := listing("/queue/a")
		taken.profile.Deadlines.Reply = conformance.Duration(200 * time.Millisecond)
		withConsumer := taken.start(t)
		other, err := network.Dial(virtual.TargetContext(t), withConsumer.Target.Address)
		if err != nil {
			t.Fatal(err)
		}
		defer other.Close()
		fmt.Fprint(other, "CONNECT\n\n\x00SUBSCRIBE\ndestination:/queue/a\nreceipt:in\n\n\x00")
		for seen, buf := "", make([]byte, 512); err == nil && !strings.Contains(seen, "RECEIPT"); {
			var n int
			n, err = other.Read(buf)
			seen += string(buf[:n])
		}
		for want, cfg := range map[string]conformance.Config{"/queue/typo, which does not work: ERROR": missing.start(t), "nobody else consume": withConsumer} {
			if _, err := conformance.Probe(virtual.Context(t), Suite(), cfg); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("want %q in: %v", want, err)
			}
		}
	})
}

func TestAckOf10ThatNeedsItsSubscriptionFailsOneCase(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := refusingHeader(func(wire.Header) bool { return false })
		s.edit = each(func(f *wire.Frame) {
			if f.Command == "ACK" && f.Get("id")+f.Get("subscription") == "" {
				refuse(f)
			}
		})
		cfg := s.start(t)
		cfg.Selection.Only = []string{"stomp/server/ack/settles-in-1.0@1.0", "stomp/server/receipt/ack@1.0"}
		if res := suitetest.Whole(t, Suite(), cfg, time.Minute); res.Footer.Counts[conformance.Fail] != 1 || res.Footer.Counts[conformance.Pass] != 1 {
			t.Error(res.Footer.Counts)
		}
	})
}

func TestALimitOnSubscriptionsDoesNotStopADrain(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var queues []string
		for i := range 140 { // too many to drain one by one within the deadline of a case
			queues = append(queues, fmt.Sprint("/queue/", i))
		}
		limit := fault{apply: refusingIf(func(_ *link, f *passing) bool {
			n, _ := strconv.Atoi(f.Get("id")) // a drain numbers the subscriptions of a connection
			return f.is("SUBSCRIBE") && n >= 4
		})}
		cfg := conformance.Config{Target: faulty(t, limit)}
		cfg.Profile.Deadlines = shortDeadlines
		cfg.Profile.Sections = []conformance.Section{traits.Section{Destinations: &traits.Destinations{Queues: queues, Topics: []string{"/topic/own"}}}}
		suite := Suite().WithCases(using("one", 1, nothing))
		res, err := conformance.Run(virtual.Context(t), suite, cfg)
		if err != nil {
			t.Fatal(err)
		}
		if c := res.Cases[0]; c.Verdict != conformance.Pass {
			t.Error(suitetest.Told(c))
		}
	})
}
