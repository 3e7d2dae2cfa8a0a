package cases

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/session"
)

func stallCases() []conformance.Case {
	return []conformance.Case{
		session.OverflowCase(), // first, since its findings have a script
		check.NewCase("stall/holds-up-nobody", "a reader that stops does not delay another", judge.LawIsolation, holdsUpNobody, feed.HasPublish, feed.HasFanOut),
	}
}

func holdsUpNobody(t *check.T) {
	t.When = "while another subscriber does not read"
	stalled, active := t.Subscribe("stalled"), t.Subscribe("active")
	if basic.Stall(t, stalled, active, feed.StallTotal) {
		accepted := 0
		for _, refused := range t.Refused {
			if !refused {
				accepted++
			}
		}
		if accepted*t.Largest < feed.FillsBuffers {
			t.Unsupported("too many events were refused to fill socket buffers")
		}
		t.VerifyOpen(active, basic.WhenAnotherLags)
		return
	}
	// The control: the delay ends with the stall, and needs no further event to end.
	awaited := t.Last
	if !t.Refused[awaited] {
		awaited--
	}
	stalled.Release()
	stalled.Reaches(t.Last, t.Timing().Quiet)
	freed := t.Refused[awaited] || active.Reaches(awaited, t.EventWait())
	if !active.Sync() {
		t.VerifyOpen(active, basic.WhenAnotherLags)
		t.Inconclusive("the other stream stayed silent after the stall ended: %s", active)
	}
	if active.ByNumber[awaited] == nil && !t.Refused[awaited] {
		t.Verify(active, judge.LawDelivery, judge.InOrder) // lost, not delayed
	}
	if !freed {
		t.Inconclusive("events reached the other stream only when more followed, not when the stall ended. %s", judge.BufferingAdvice)
	}
	t.Broken(conformance.Break{
		Law: judge.LawIsolation, Reason: "a stalled reader does not hold up others", Expected: "events on the other stream",
		Seen: "none until the stalled reader went on", Timed: true,
		Symptom: judge.Misbehaves(conformance.SymptomDelayed, "other streams", "Lets a subscriber that stops reading hold up the events of all others"),
	})
}
