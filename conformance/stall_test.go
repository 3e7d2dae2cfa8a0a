package conformance_test

import (
	"context"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

// judged runs one case on a server that echoes what it gets after delay, and again as it says.
func judged(t *testing.T, delay, again time.Duration, pauses ...virtual.Pause) conformance.CaseResult {
	address := virtual.Serve(t, func(c network.Conn) {
		_, _ = c.Read(make([]byte, 1))
		time.Sleep(delay)
		_, _ = io.WriteString(c, "x")
		if again > 0 {
			time.Sleep(again)
			_, _ = io.WriteString(c, "x")
		}
		_, _ = io.Copy(io.Discard, c)
	})
	const law = "STOMP-FRAME-001"
	once := conformance.Case{ID: "stomp/test/once", Laws: []string{law}, Run: func(ctx context.Context, t *conformance.T) {
		c := t.Dial("a")
		_, _ = c.Write([]byte("x"))
		if _, ok := c.Next(ctx, time.Now().Add(t.Timing().Reply)); !ok {
			t.Stopped(conformance.Break{Law: law, Reason: "it answers", Timed: true})
		}
		_, twice := c.Next(ctx, time.Now().Add(t.Timing().Quiet))
		t.Check(!twice, law, "it answers once", "", "")
	}}
	virtual.Inject(t, pauses...)
	suite := &conformance.Suite{Name: "stomp", Protocol: "stomp", Schemes: []string{"tcp"}, Cases: []conformance.Case{once}}
	return suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "tcp://"+address)}, once.ID)
}

func TestAnAnswerIsLateUntilTenDeadlinesHavePassed(t *testing.T) {
	for delay, want := range map[time.Duration]conformance.Verdict{
		time.Second: conformance.Pass, 5 * time.Second: conformance.Inconclusive, 19 * time.Second: conformance.Inconclusive, time.Minute: conformance.Fail,
	} {
		virtual.Run(t, delay.String(), func(t *testing.T) {
			if c := judged(t, delay, 0); c.Verdict != want {
				t.Errorf("want %s, got %s", want, suitetest.Told(c))
			}
		})
	}
}

func TestAPassAcrossAStallIsVoid(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		stall := virtual.Pause{Of: virtual.Assay, Connection: 1, After: time.Millisecond, Length: 700 * time.Millisecond}
		if c := judged(t, 0, 80*time.Millisecond, stall); c.Verdict != conformance.Fail {
			t.Error(suitetest.Told(c))
		}
	})
}

func TestStallsWithoutEndGiveNoVerdict(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		var stalls []virtual.Pause
		for n := range 100 {
			stalls = append(stalls, virtual.Pause{Of: virtual.Assay, Connection: n + 1, After: time.Millisecond, Length: time.Minute})
		}
		if c := judged(t, 0, 0, stalls...); c.Verdict != conformance.Inconclusive || !strings.Contains(c.Reason, "Assay itself stood still") {
			t.Error(suitetest.Told(c))
		}
	})
}

func TestAStallDoesNotLoseTheExchangeThatKilledTheTarget(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		const address, law = "127.0.0.1:7000", "STOMP-FRAME-001"
		listener, err := network.Listen(virtual.TargetContext(t), address)
		if err != nil {
			t.Fatal(err)
		}
		fatal := conformance.Case{ID: "stomp/test/fatal", Laws: []string{law}, Run: func(ctx context.Context, t *conformance.T) {
			c := t.Dial("a")
			_, _ = c.Write([]byte("poison"))
			time.Sleep(10 * time.Millisecond)
			_ = listener.Close()
			if got, _ := c.Next(ctx, time.Now().Add(t.Timing().Reply)); len(got.Data) == 0 {
				t.Stopped(conformance.Break{Law: law, Reason: "it answers", Timed: true})
			}
		}}
		virtual.Inject(t, virtual.Pause{Of: virtual.Assay, Connection: 1, After: time.Millisecond, Length: 700 * time.Millisecond})
		suite := &conformance.Suite{Name: "stomp", Protocol: "stomp", Schemes: []string{"tcp"}, Cases: []conformance.Case{fatal}}
		suite.Death, suite.Alive = "STOMP-DISCONNECT-004", func(_ context.Context, t *conformance.T) { t.Dial("check") }
		c := suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "tcp://"+address)}, fatal.ID)
		if told := suitetest.Told(c); !strings.Contains(told, "poison") {
			t.Error(told)
		}
	})
}
