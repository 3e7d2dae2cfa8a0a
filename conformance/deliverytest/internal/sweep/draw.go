package sweep

import (
	"math/rand/v2"

	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/conformance/generate"
)

// drawFaults returns bursts with faults of any link.
func (w *sweep) drawFaults(r *rand.Rand) (s play.Schedule) {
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
		if r.IntN(8) == 0 {
			s.Steps = append(s.Steps, step)
		}
	}
	return s
}

// drawAge returns 0, or an age at which the first few messages of the steps pass a boundary.
func drawAge(r *rand.Rand, oneIn int) int {
	if r.IntN(oneIn) > 0 {
		return 0
	}
	return generate.OneOf(r, 10, 16, 32, 50, 64, 100, 128, 200, 256, 500, 512) - r.IntN(5)
}

// drawKills returns schedules that can share their kills, which meet each at places of its own.
func (w *sweep) drawKills(r *rand.Rand, points []play.Point) []play.Schedule {
	recovering := []bool{false}
	for len(recovering) < many && r.IntN(3) > 0 {
		recovering = append(recovering, r.IntN(3) > 0)
	}
	schedules := make([]play.Schedule, w.RoundSize())
	for i := range schedules {
		s := &schedules[i]
		s.Age = drawAge(r, 4)
		if r.IntN(4) == 0 {
			s.Steps = w.drawFaults(r).Steps[:1]
		}
		for _, during := range recovering {
			s.Steps = append(s.Steps, w.drawKill(r, points, during))
		}
		if r.IntN(4) == 0 {
			s.Steps = append(s.Steps, w.drawFaults(r).Steps[0])
		}
	}
	return schedules
}

func (w *sweep) drawKill(r *rand.Rand, points []play.Point, recovering bool) play.Step {
	step := generate.OneOf(r, w.killPlaces(points)...)
	if r.IntN(2) == 0 {
		way := r.IntN(2)
		step.Link = generate.OneOf(r, w.LinksOf(w.crash)...)
		size := w.measured.Passed[step.Link][way]
		if recovering {
			size += r.IntN(500) // the handshake
		}
		step.Crash = &play.Crash{Process: w.crash, Back: way == 1, At: r.IntN(size + 1)}
	}
	if recovering {
		return duringRecovery(step)
	}
	step.Burst, step.Crash.During = make(play.Messages, 1+r.IntN(8)), make(play.Messages, r.IntN(3))
	step.Burst[0] = generate.OneOf(r, 0, 0, r.IntN(300), r.IntN(20_000))
	if step.Link == "" && step.Crash.Point == "" {
		step.Crash.LeadMS = generate.OneOf(r, leads...)
	}
	return step
}

// drawWorkerFaults returns schedules in which one kind of fault meets any workers but the last, one after the other.
func (w *sweep) drawWorkerFaults(r *rand.Rand) []play.Schedule {
	how, victims := generate.OneOf(r, workerFaults()...), r.Perm(w.settings.Receivers-1)
	var crashes []play.Crash
	for i, victim := range victims[:1+r.IntN(min(many, len(victims)))] {
		crashes = append(crashes, play.Crash{How: how, Worker: victim + 1, Recovering: i > 0 && how == "" && r.IntN(2) == 0})
	}
	return w.amongWorkers(crashes...)
}
