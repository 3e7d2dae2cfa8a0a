package sweep

import (
	"math/rand/v2"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/casecontext"
)

// Generator returns the case of a campaign. A round plays random schedules with several faults, on either link.
func Generator() conformance.Case {
	c := newCase("delivery/fuzz/schedules", "random bursts and faults", kind{}, func(w *sweep) {
		// Rounds break either link, so a long wait in one says nothing of another.
		w.generated, w.group = true, w.t.Unique("round")
		if w.replay() {
			return
		}
		schedules := make([]play.Schedule, w.t.Sessions(128))
		for i := range schedules {
			schedules[i] = w.draw(w.t.Rand())
		}
		outcomes := w.decide(schedules, func() bool { return !w.t.TimeUp() })
		for _, o := range outcomes {
			if o != nil {
				casecontext.From(w.ctx).Search.Coverage.Played()
			}
		}
		w.report(outcomes)
	})
	c.Explores = true
	return c
}

func (w *sweep) draw(r *rand.Rand) (s play.Schedule) {
	messages := func(least, most int) (m play.Messages, padding int) {
		for range least + r.IntN(most-least+1) {
			// The larger ones pass the lengths at which frames get a longer header, and the usual buffers.
			m = append(m, generate.OneOf(r, 0, 0, 0, 0, 0, r.IntN(300), r.IntN(300), r.IntN(20_000)))
			padding += m[len(m)-1]
		}
		return m, padding
	}
	for range 1 + r.IntN(4) {
		var step play.Step
		var padding int
		step.Burst, padding = messages(1, 8)
		if r.IntN(5) > 0 {
			step.Link = generate.OneOf(r, w.Links()...)
			next := &step.Fault
			for first := true; first || r.IntN(3) == 0 && step.Fault.Then == nil && !play.IsDatabase(step.Link); first = false {
				f := &play.Fault{Kind: generate.OneOf(r, proxy.Cut, proxy.Cut, proxy.Swallow, proxy.Swallow, proxy.Reset, proxy.StaleServer, proxy.StaleClient)}
				way := r.IntN(2)
				size := w.measured.Passed[step.Link][way]*len(step.Burst)/len(exchange) + padding*(1-way)
				if !first {
					size += r.IntN(500) // the handshake
				}
				f.Back, f.At, f.Hold = way == 1, r.IntN(size+1), generate.OneOf(r, "", "", "", "", "request", "reply")
				if play.IsDatabase(step.Link) {
					f.Hold = "" // see databaseFaults
				}
				f.During, _ = messages(1, 4)
				if f.Hold == "" && r.IntN(6) == 0 {
					f.OutageMS = r.IntN(w.outageMS())
				}
				*next, next = f, &f.Then
			}
			if r.IntN(3) == 0 {
				step.Fault.After, _ = messages(1, 8)
			}
		}
		s.Steps = append(s.Steps, step)
	}
	return s
}
