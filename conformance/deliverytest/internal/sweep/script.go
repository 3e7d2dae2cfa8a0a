package sweep

import (
	"cmp"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/model/deliverymodel"
)

// program returns the schedule of a run as the moves of a script. They follow what a run does, with fixed pauses.
func (w *sweep) program(a deliverymodel.Anomaly, o *play.Outcome) *repro.Repro {
	p, s := &program{sweep: w, delay: o.Delay}, o.Schedule
	d := &repro.Delivery{
		Anomaly: a.String(), Broker: w.Broker, Listens: cmp.Or(w.Listens, play.Receiver), Store: o.Stored,
		State: w.Stateful || s.Crash() != nil || s.Hold() != nil, WaitMS: w.longWait(o.Stall).Milliseconds(),
		Database: w.Database, Outbox: o.Committed != nil, NoExcuse: !w.Expect.Forbid(deliverymodel.Duplicated),
	}
	if s.Workers > 0 {
		d.Workers = &repro.Workers{Count: s.Workers, WorkMS: int64(s.WorkMS), LeaseMS: w.Lease(w.timing.Reply).Milliseconds()}
		d.Workers.CutsDatabase = w.QueueIsDatabase()
		if c := s.Crash(); c != nil {
			d.Workers.Fault = cmp.Or(c.How, "kill")
		}
		if h := s.Hold(); h != nil {
			d.Workers.Race = &repro.Race{Point: h.Point, Retry: h.Second == play.ByRetry, SecondFirst: h.SecondFirst, Raise: h.Raise}
		}
		return &repro.Repro{Delivery: d}
	}
	if o.Lead > slowLead {
		p.lead = o.Lead.Round(slowLead)
	}
	if s.Age > 0 {
		p.add(repro.DeliveryMove{Do: repro.AgeStream, At: s.Age})
	}
	d.Unready = o.Stall == play.Unready
	for i, step := range s.Steps {
		switch {
		case step.Crash != nil:
			p.crash(step, s.Steps[i+1:])
		case step.Hold != nil:
			p.add(repro.DeliveryMove{Do: repro.RaiseAtPoint, Link: step.Hold.Side, Kind: step.Hold.Point, At: step.Hold.At, Paddings: step.Burst})
			p.send(play.Messages{0}, 0)
		case step.Fault != nil:
			p.fault(step)
		default:
			p.send(step.Burst, 0)
		}
		if i < len(s.Steps)-1 && s.Steps[i+1].Crash == nil {
			p.add(repro.DeliveryMove{Do: repro.AwaitDelivery, Millis: w.timing.Reply.Milliseconds()})
		}
	}
	if a == deliverymodel.Duplicated {
		p.send(nil, int64(s.WatchMS))
	}
	d.Moves = p.moves
	if w.crash == play.Broker && s.Crash() != nil {
		d.Start = w.Target.Command
	}
	return &repro.Repro{Delivery: d}
}

type program struct {
	*sweep
	moves []repro.DeliveryMove
	lead  time.Duration // that a slow sender needs to reach a fault
	delay time.Duration // of a kill at work
}

// slowLead is half of the time that a script waits for a fault in any case.
const slowLead = 250 * time.Millisecond

// scriptPause lets a library on loopback react, in milliseconds.
const scriptPause = 50

func (p *program) add(m repro.DeliveryMove) { p.moves = append(p.moves, m) }

func (p *program) send(messages play.Messages, pause int64) {
	if len(messages) > 0 || pause > 0 {
		p.add(repro.DeliveryMove{Do: repro.SendMessages, Paddings: messages, Millis: pause})
	}
}

func (p *program) arm(link string, kind proxy.Kind, back bool, at int) {
	p.add(repro.DeliveryMove{Do: repro.ArmFault, Link: link, Kind: cmp.Or(string(kind), "cut"), Way: int(play.DirectionOf(link, back)), At: at})
}

func (p *program) fault(step play.Step) {
	link := step.Link
	p.arm(link, step.Fault.Kind, step.Fault.Back, step.Fault.At)
	p.send(step.Burst, p.lead.Milliseconds())
	for f := step.Fault; f != nil; f = f.Then {
		state := repro.Holding
		if f.OutageMS > 0 {
			state = repro.Refusing
		} else if f.Hold == "reply" {
			state = repro.HoldingReplies
		}
		p.add(repro.DeliveryMove{Do: repro.BreakLink, Link: link, Kind: state})
		p.outage(link, f)
		if f.Then != nil {
			p.arm(link, f.Then.Kind, f.Then.Back, f.Then.At)
		}
		p.add(repro.DeliveryMove{Do: repro.RestoreLink, Link: link})
	}
	if after := step.Fault.After; len(after) > 0 {
		p.add(repro.DeliveryMove{Do: repro.SendSlower, Paddings: after, Millis: max(1, p.Gaps(len(after))[0].Milliseconds())})
	}
	for f := step.Fault; f != nil; f = f.Then {
		if f.Kind == proxy.StaleServer || f.Kind == proxy.Silent {
			p.send(play.Messages{0}, p.HalfOpen.Milliseconds()/2)
			p.add(repro.DeliveryMove{Do: repro.EndStale, Link: link})
			break
		}
	}
	if step.Fault.HoldMS > 0 {
		p.send(play.Messages{0}, p.HalfOpen.Milliseconds())
		p.add(repro.DeliveryMove{Do: repro.ResetOlder, Link: link})
		p.add(repro.DeliveryMove{Do: repro.SendPaced, Paddings: make([]int, play.AfterHold), Millis: p.timing.Reply.Milliseconds() / 2})
	}
	p.send(play.Messages{0}, 0)
}

func (p *program) outage(link string, f *play.Fault) {
	if f.Kind == proxy.Silent {
		p.send(f.During, 0)
		p.add(repro.DeliveryMove{Do: repro.AwaitNotice, Link: link, Millis: int64(f.NoticeMS) + p.timing.Reply.Milliseconds()})
		return
	}
	first, pause := min(1, len(f.During)), int64(scriptPause+f.OutageMS+f.HoldMS)
	if f.Hold != "" || len(f.During) >= play.Backlog {
		pause += p.timing.Reply.Milliseconds() / 2
	}
	p.send(f.During[:first], scriptPause)
	rest := f.During[first:]
	if len(rest) >= play.Backlog && link == play.Receiver && p.Broker != "" {
		p.add(repro.DeliveryMove{Do: repro.SendPaced, Paddings: rest, Millis: scriptPause / 5})
		rest = nil
	}
	p.send(rest, pause)
	if f.Kind == proxy.StaleClient {
		p.add(repro.DeliveryMove{Do: repro.AwaitNotice, Link: link, Millis: p.HalfOpen.Milliseconds()})
		p.add(repro.DeliveryMove{Do: repro.EndStale, Link: link})
	}
}

// stop has the link of a step drop bytes from the place of its crash on.
func (p *program) stop(step play.Step) {
	if c := step.Crash; c.Message != "" {
		p.add(repro.DeliveryMove{Do: repro.StopAtMessage, Link: step.Link, Kind: c.Message})
	} else {
		p.arm(step.Link, proxy.Swallow, c.Back, c.At)
	}
}

func (p *program) crash(step play.Step, later []play.Step) {
	c := step.Crash
	again := len(later) > 0 && later[0].Crash != nil && later[0].Crash.Recovering
	if !c.Recovering {
		p.add(repro.DeliveryMove{Do: repro.Rest, Millis: p.timing.Reply.Milliseconds()})
		if again || c.Message != "" {
			p.add(repro.DeliveryMove{Do: repro.MarkMessage})
		}
	}
	switch {
	case c.Recovering:
		if step.Link != "" {
			p.stop(step)
		}
		m := repro.DeliveryMove{Do: repro.RecoverUntilStopped, Link: c.Process, Kind: c.Point}
		if step.Link != "" || c.Point != "" {
			m.Millis = p.Lease(p.timing.Reply).Milliseconds()
		}
		p.add(m)
	case c.Point != "":
		p.add(repro.DeliveryMove{Do: repro.SendToPoint, Link: c.Process, Kind: c.Point, At: c.At, Paddings: step.Burst})
	case c.Work != nil:
		m := repro.DeliveryMove{Do: repro.SendIntoWork, Link: c.Process, Kind: p.LinksOf(c.Process)[0], Paddings: step.Burst, Millis: p.delay.Milliseconds()}
		if c.Work.FromReport {
			m.At = 1
		}
		p.add(m)
	case step.Link == "":
		p.send(step.Burst, int64(c.LeadMS))
	case c.Offline:
		p.arm(step.Link, proxy.Cut, false, 0)
		p.add(repro.DeliveryMove{Do: repro.BreakLink, Link: step.Link, Kind: repro.Refusing})
		if c.AfterAck {
			p.add(repro.DeliveryMove{Do: repro.SendUntilAcked, Paddings: step.Burst})
		} else if len(step.Burst) >= play.Backlog {
			p.add(repro.DeliveryMove{Do: repro.SendPaced, Paddings: step.Burst, Millis: scriptPause / 5})
			p.send(nil, p.timing.Reply.Milliseconds())
		} else {
			p.send(step.Burst, p.timing.Reply.Milliseconds()/4)
		}
	default:
		p.stop(step)
		p.send(step.Burst, (p.lead + p.timing.Reply/4).Milliseconds())
	}
	during := c.During
	if c.Process == play.Sender {
		during = nil
	}
	if c.PauseMS > 0 {
		p.add(repro.DeliveryMove{Do: repro.PauseBroker, Paddings: during, Millis: int64(c.PauseMS)})
	} else {
		p.add(repro.DeliveryMove{Do: repro.KillProcess, Link: c.Process, Paddings: during, Again: again})
	}
	if again {
		return
	}
	if c.Idle {
		p.add(repro.DeliveryMove{Do: repro.StayIdle})
	}
	p.send(play.Messages{0}, 0)
}
