package sweep

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/model/deliverymodel"
)

// waitAfterALoss returns how long a case waits for a message, after one case has seen a recovery and another a loss.
func waitAfterALoss(t *conformance.T, recovery time.Duration) (waited time.Duration) {
	shared := &state{Setup: play.Setup{Patience: 30 * time.Second}}
	inCaseOf := func(group string) *waiter {
		w := &sweep{state: shared, t: t, group: group, stalls: stalls{waiters: map[play.Stall]int{}}}
		return &waiter{sweep: w, full: map[play.Stall]bool{}}
	}
	inCaseOf("receiver-link").ended(&play.Outcome{Recovery: recovery})
	shared.longStalls.Store(stallKey{"broker-crash", play.Missing}, true)
	for r := inCaseOf("broker-crash"); r.waits(play.Missing, waited); {
		waited += time.Second
	}
	return waited
}

func TestALossDoesNotShortenTheWaitForALeaseThatWasSeen(t *testing.T) {
	got := map[time.Duration]time.Duration{}
	wanted := map[time.Duration]time.Duration{time.Second: 30 * time.Second, 20 * time.Second: time.Minute, time.Minute: 90 * time.Second}
	measure := conformance.Case{ID: "delivery/test/wait", Laws: []string{"DELIVERY-LOSS-002"}, Run: func(_ context.Context, t *conformance.T) {
		for recovery := range wanted {
			got[recovery] = waitAfterALoss(t, recovery)
		}
		t.Step()
	}}
	suite := &conformance.Suite{Name: "delivery", Protocol: "delivery", Schemes: []string{"tcp"}, Cases: []conformance.Case{measure}}
	suite.Probe = func(context.Context, *conformance.T) conformance.Capabilities { return conformance.Capabilities{} }
	suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "tcp://127.0.0.1:1")}, measure.ID)
	for recovery, want := range wanted {
		if got[recovery] != want {
			t.Errorf("after a recovery in %v it waits %v, want %v", recovery, got[recovery], want)
		}
	}
}

func TestRunsThatGaveUpBeforeALeaseAreNotCountedAsCertainLosses(t *testing.T) {
	waitedOut := &play.Outcome{Stall: play.Missing, Waited: 90 * time.Second}
	gaveUp := &play.Outcome{Stall: play.Missing, Waited: 2 * time.Second}
	for recovery, want := range map[time.Duration]string{time.Second: "in 2 of 3 schedules", 20 * time.Second: "in up to 2 of 3 schedules"} {
		w := &sweep{state: &state{}}
		w.recoveries.add(recovery)
		if got := w.shareOfBad(deliverymodel.Lost, tally{waitedOut, gaveUp}, tally{waitedOut, gaveUp, {}}); got != want {
			t.Errorf("after a recovery in %v: %q, want %q", recovery, got, want)
		}
	}
}

func TestARunWatchesForDuplicatesWhileAnotherWaitsForAMessage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &sweep{state: &state{Setup: play.Setup{Patience: 30 * time.Second}}, timing: conformance.Timing{Reply: 2 * time.Second}}
		w.explained = []deliverymodel.Anomaly{deliverymodel.Lost} // so that the other run needs no case to ask
		if w.watchesForTimer(0) {
			t.Error("it watches although no run waits")
		}
		other := &waiter{sweep: w, full: map[play.Stall]bool{}}
		other.waits(play.Missing, time.Second)
		if !w.watchesForTimer(time.Minute) {
			t.Error("it leaves while another run waits")
		}
		if time.Sleep(w.timing.Reply); w.watchesForTimer(0) {
			t.Error("it stays behind the end of that wait")
		}
	})
}
