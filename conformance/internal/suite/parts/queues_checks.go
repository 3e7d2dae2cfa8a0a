package parts

import (
	"slices"

	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/queuemodel"
)

// Queues is the role that queuemodel judges.
var Queues = &Role{
	Name: "queues", Title: "Subscriber queues",
	Laws:      []string{partlaw.QueueDelivery, partlaw.QueuePolicy, partlaw.QueueIsolation, partlaw.QueueLeaving},
	newPlayer: newQueuePlayer, draw: drawQueues, opening: []Step{subscribe(1)}, closing: []Step{drain, pollLeft}, bound: queuesBound,
	quantities: queueQuantities,
	traffic:    func(_ Contract, n int) []Step { return []Step{subscribe(1), {Op: stepStream, N: n / 2}} },
	checks: []Check{
		{Name: "below-cap", Title: "filling a queue to its cap", Laws: []string{partlaw.QueueDelivery}, scripts: belowCapScripts},
		{
			Name: "overflow", Title: "publishing to a full queue", scripts: overflowScripts,
			Laws: []string{partlaw.QueuePolicy}, Unreached: "100,000 events filled no queue: configure a smaller cap",
			excludes: func(c Contract) string { return when(c.Queues.Policy == queuemodel.Grow, "the queues have no cap") },
		},
		{
			Name: "isolation", Title: "reading beside subscribers that do not", scripts: isolationScripts,
			Laws: []string{partlaw.QueueIsolation}, Unreached: "no subscriber read beside a full queue",
			provokes: func(c Contract) bool { return c.queueCap()+c.Queues.InFlight <= MaxCount },
		},
		{Name: "leaving", Title: "subscribing and leaving", Laws: []string{partlaw.QueueLeaving}, scripts: leavingScripts},
		{
			Name: "payloads", Title: "events with equal and with empty data", scripts: queuePayloadScripts,
			Laws: []string{partlaw.QueueDelivery}, mark: markPayloads,
		},
		{
			Name: "wake-up", Title: "reads that block until a publish or a close", scripts: wakeScripts,
			Laws: []string{partlaw.QueueDelivery, partlaw.QueueLeaving}, mark: markWoken,
			Needs: func(c Contract) string { return unless(c.BlockingReader, "BlockingReader") },
		},
		topicsCheck(partlaw.QueueDelivery, queueTopicScript),
		{
			Name: "volume", Title: "100,000 events, 1,100 subscribers at once and 11,000 in turn, or in proportion to the stated volume",
			Laws:    []string{partlaw.QueueDelivery, partlaw.QueueLeaving},
			scripts: queueVolumeScripts,
		},
	},
}

var drain, pollLeft = Step{Op: stepDrain}, Step{Op: stepPollLeft}

func subscribe(n int) Step { return Step{Op: stepSubscribe, N: min(n, 11_000)} }

func publish(n int) Step { return Step{Op: stepPublish, N: min(n, MaxCount+2)} }

// queueCap returns the cap, or else a backlog that is long enough for most checks.
func (c Contract) queueCap() int {
	if c.Queues.Policy == queuemodel.Grow {
		return 20
	}
	return c.Queues.Cap
}

// overflowing returns a number of events that no queue can hold.
func overflowing(c Contract) int { return min(c.queueCap()+c.Queues.InFlight, MaxCount) + 2 }

func belowCapScripts(c Contract) [][]Step {
	fill := publish(c.queueCap())
	return [][]Step{{publish(1), subscribe(1), publish(1), drain, fill, {Op: stepPoll, N: 1}, publish(1), drain, subscribe(1), fill, drain}}
}

func overflowScripts(c Contract) [][]Step {
	over := publish(overflowing(c))
	return [][]Step{
		{subscribe(1), publish(c.queueCap() + 1), drain, publish(1), drain},
		{subscribe(1), over, {Op: stepPoll, N: 1}, publish(2), drain, over, publish(1100), drain},
	}
}

func isolationScripts(c Contract) (scripts [][]Step) {
	for reader := range int64(3) {
		scripts = append(scripts, []Step{subscribe(3), {Op: stepStream, N: overflowing(c), At: reader}, drain})
	}
	return scripts
}

func leavingScripts(c Contract) (scripts [][]Step) {
	for leaver := range int64(3) {
		leave := Step{Op: stepClose, At: leaver}
		scripts = append(scripts, []Step{subscribe(3), leave, publish(1), drain, pollLeft, subscribe(1), leave, publish(1), drain, pollLeft})
	}
	limit, leave := c.Queues.MaxSubscribers, Step{Op: stepClose}
	leaveFull := slices.Repeat([]Step{subscribe(1), publish(overflowing(c)), leave}, 2)
	return append(scripts, append(leaveFull, subscribe(limit+1), leave, subscribe(2), publish(1), drain))
}

func queuePayloadScripts(c Contract) (scripts [][]Step) {
	n := max(1, min(c.queueCap()-1, 3))
	for _, data := range []string{equalData, emptyData} {
		steps := []Step{subscribe(2), publish(1).with(data), drain, publish(n).with(data)}
		if c.queueCap() <= n {
			steps = append(steps, drain)
		}
		scripts = append(scripts, append(steps, publish(1), drain))
	}
	return scripts
}

func wakeScripts(Contract) [][]Step {
	wake := func(n int) Step { return Step{Op: stepWake, N: n} }
	return [][]Step{
		{subscribe(1), wake(1), wake(3), wake(1), {Op: stepWakeClose}},
		{subscribe(3), wake(1), wake(3), {Op: stepWakeClose, At: 1}, wake(1), {Op: stepWakeClose}},
	}
}

func queueTopicScript(c Contract, a, b Step, overflow bool) []Step {
	n := 1
	if overflow {
		n = overflowing(c)
	}
	return []Step{
		a, subscribe(1), b, subscribe(1), publish(n), a, drain, publish(c.queueCap()), drain,
		{Op: stepStream, N: n},
		b, drain,
		{Op: stepClose},
		a, publish(1), drain,
	}
}

func queueVolumeScripts(c Contract) [][]Step {
	scripts := [][]Step{
		{subscribe(c.scaled(1100)), publish(2), drain},
		{subscribe(1), {Op: stepChurn, N: c.scaled(11_000)}, subscribe(1), publish(1), drain, pollLeft},
		{subscribe(1), {Op: stepStream, N: c.Volume()}, drain},
	}
	if c.Queues.Policy == queuemodel.Grow {
		scripts = append(scripts, []Step{subscribe(1), publish(c.scaled(11_000)), drain})
	}
	return scripts
}

func queuesBound(c Contract) bound {
	b := bound{entries: c.queueCap() + c.Queues.InFlight, kinds: []int64{streaming, churning}}
	if c.Queues.Policy != queuemodel.Block && c.Queues.Policy != queuemodel.Grow {
		b.kinds = append(b.kinds, stalled)
	}
	return b
}

func drawQueues(c Contract, src *source) []Step {
	who := func() int64 { return int64(src.below(12)) }
	if c.BlockingReader && src.below(6) == 0 {
		return []Step{oneOf(src, Step{Op: stepWake, N: 1}, Step{Op: stepWake, N: 2}, Step{Op: stepWakeClose, At: who()})}
	}
	switch choice := src.below(16); {
	case choice < 5:
		return []Step{publish(src.count(c.queueCap()))}
	case choice < 9:
		return []Step{{Op: stepPoll, N: src.count(c.queueCap()), At: who()}}
	case choice < 10:
		return []Step{{Op: stepStream, N: src.count(c.queueCap()), At: who()}}
	case choice < 13:
		return []Step{subscribe(1)}
	case choice < 15:
		return []Step{{Op: stepClose, At: who()}}
	}
	return []Step{oneOf(src, drain, pollLeft)}
}
