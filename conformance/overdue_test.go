package conformance_test

import (
	"context"
	"io"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/suitetest"
)

// firstAnswered runs one case on a server that treats its first connection as first says, and answers all others with "x" at once.
func firstAnswered(t *testing.T, first func(network.Conn), pauses ...virtual.Pause) *conformance.Result {
	var connections atomic.Int32
	address := virtual.Serve(t, func(c network.Conn) {
		if connections.Add(1) == 1 {
			first(c)
		} else {
			_, _ = io.WriteString(c, "x")
		}
		_, _ = io.Copy(io.Discard, c)
	})
	const law = "STOMP-FRAME-001"
	one := conformance.Case{ID: "stomp/test/answers", Laws: []string{law}, Run: func(ctx context.Context, t *conformance.T) {
		c := t.Dial("a")
		got, ok := c.Next(ctx, time.Now().Add(t.Timing().Reply))
		if !ok {
			casecontext.PaceOf(ctx).Overdue(func(ctx context.Context) bool {
				_, came := c.Next(ctx, time.Now().Add(time.Hour))
				return came
			})
			t.Stopped(conformance.Break{Law: law, Reason: "it answers", Timed: true})
		}
		c.Next(ctx, time.Now().Add(t.Timing().Quiet))
		t.Expect(string(got.Data) == "x", conformance.Break{Law: law, Reason: "it is right", Symptom: conformance.Symptom{Kind: conformance.SymptomChanged}})
	}}
	virtual.Inject(t, pauses...)
	suite := &conformance.Suite{Name: "stomp", Protocol: "stomp", Schemes: []string{"tcp"}, Cases: []conformance.Case{one}}
	return suitetest.Whole(t, suite, conformance.Config{Target: suitetest.Target(t, "tcp://"+address)}, time.Hour)
}

func TestAMissedDeadlineIsAPauseOnlyIfTheAnswerComes(t *testing.T) {
	virtual.Run(t, "late", func(t *testing.T) {
		res := firstAnswered(t, func(c network.Conn) {
			time.Sleep(19 * time.Second)
			_, _ = io.WriteString(c, "x")
		})
		if c := res.Cases[0]; c.Verdict != conformance.Pass || res.UnfitForBaseline() != "" {
			t.Error(suitetest.Told(c))
		}
	})
	virtual.Run(t, "never", func(t *testing.T) {
		res := firstAnswered(t, func(network.Conn) {})
		if c := res.Cases[0]; c.Verdict != conformance.Inconclusive || c.Unconfirmed != conformance.Fail || res.UnfitForBaseline() == "" {
			t.Error(suitetest.Told(c))
		}
	})
}

func TestAStallDoesNotVoidWrongBytes(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		stall := virtual.Pause{Of: virtual.Assay, Connection: 1, After: time.Millisecond, Length: 700 * time.Millisecond}
		res := firstAnswered(t, func(c network.Conn) { _, _ = io.WriteString(c, "y") }, stall)
		if c := res.Cases[0]; c.Verdict != conformance.Inconclusive || c.Unconfirmed != conformance.Fail {
			t.Error(suitetest.Told(c))
		}
	})
}
