package parts

import (
	"fmt"
	"slices"

	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/queuemodel"
)

// race publishes from two threads, while a third reads and a fourth subscribes and leaves. With overflow it publishes more than the cap.
func (p *queuePlayer) race(n int, overflow bool) {
	p.drainAll()
	for len(p.open) > 0 && p.ok() {
		p.do(p.judge, Call{Method: Close, Number: p.open[0].number})
	}
	p.do(p.judge, p.subscribeCall())
	poll := Call{Method: Poll, Number: p.subscribed}

	events := 2 * n
	if !overflow || p.Delay > 0 || p.Queues.Policy == queuemodel.Block || p.Queues.Policy == queuemodel.Grow {
		events = min(events, p.queueCap())
	}
	if events == 0 {
		return
	}
	threads := make([][]Call, threadCount)
	for i := range events {
		threads[i%2] = append(threads[i%2], p.publishCall())
	}
	threads[2] = slices.Repeat([]Call{poll}, n)
	for i := 0; i < min(n, 16) && p.hasFreeSlot(); i++ {
		subscribe := p.subscribeCall()
		threads[3] = append(threads[3], subscribe, Call{Method: Close, Number: subscribe.Number})
		if p.Queues.MaxSubscribers > 0 {
			break // a slot may be freed in the background
		}
	}
	history := p.together(threads, p.errorRule(events > p.queueCap()))
	if history == nil {
		return
	}

	var order []string
	offered, ended := events, false
	for _, op := range history {
		ended = ended || op.Ended
		if p.Retryable && op.Method == Publish && op.Error != "" {
			offered--
		}
		if op.Data != "" {
			order = append(order, op.Data)
		}
	}
	for range events + 1 {
		r := p.inspect(poll)
		if r.Error != "" && !ended {
			p.fail(unexplainedError(Poll, r.Error, "after the concurrent calls"))
		}
		if r.Data == "" {
			break
		}
		order = append(order, r.Data)
	}
	delivered := slices.DeleteFunc(history, func(op operation) bool { return op.Method != Publish || !slices.Contains(order, op.Text.Value) })
	least := min(offered, p.queueCap())
	if events > p.queueCap() && p.Queues.Policy != queuemodel.DropNewest {
		least = 0 // an eviction may discard the backlog, and two publishers may each drop the oldest for one free place
	}
	inOrder := func(count int, op operation) (int, bool) {
		return count + 1, p.Queues.Unordered || order[count] == op.Text.Value
	}
	if len(order) < least || len(delivered) != len(order) || !linearizable(delivered, 0, inOrder) {
		expected := fmt.Sprintf("subscriber %d gets at least %d events, each once and in the order of publishing", poll.Number, least)
		p.fail(NotLinearizable.With(expected, partlaw.List(order...)))
	}
}

func (p *queuePlayer) errorRule(overflows bool) errorRule {
	return func(op operation, history []operation) permission {
		endedBefore := func(other operation) bool { return other.Ended && other.End < op.Start }
		switch {
		case op.Method == Poll && slices.ContainsFunc(history, endedBefore):
			return mayRefuse
		case op.Method != Publish || !overflows:
			return mustSucceed
		case p.Retryable:
			return mayRefuse // one queue may be full while another has the event, which a repeat would give it twice
		case p.Queues.InFlight > 0:
			return mayRefuse // only a burst fills a shared intake
		}
		return mayRefuseAsAlone
	}
}
