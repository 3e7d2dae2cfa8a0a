package partsuite

import (
	"context"
	"strconv"
	"sync"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/impl/eventbus"
	"github.com/assay/assay/model/replaymodel"
)

// The bus is small, so that most sequences overflow it. An event's data travels as its type.
const (
	ringSize       = 24
	maxQueued      = 8
	maxSubscribers = 6
)

var busRing = reference{
	contract: map[string]any{"count": ringSize, "signalsGaps": true, "resumesAtEdge": true, "concurrent": true},
	open: func() (parts.Instance, error) {
		bus, err := eventbus.New(eventbus.Config{RingSize: ringSize})
		return func(call parts.Call) parts.Result {
			if call.Method == parts.After {
				return replay(bus, call.Text.Value)
			}
			return publish(bus, call.Text.Value)
		}, err
	},
}

func publish(bus *eventbus.Bus, data string) parts.Result {
	e, ok := bus.Publish(eventbus.Input{Type: data})
	if !ok {
		return parts.Result{Error: "not published"}
	}
	return parts.Result{ID: strconv.FormatInt(e.ID, 10)}
}

func replay(bus *eventbus.Bus, cursor string) (result parts.Result) {
	id, err := strconv.ParseInt(cursor, 10, 64)
	if err != nil {
		return parts.Result{Error: err.Error()}
	}
	sub, err := bus.Subscribe(context.Background(), eventbus.Options{After: eventbus.After(id)})
	if err != nil {
		return parts.Result{Error: err.Error()}
	}
	defer sub.Close()
	for e, ok := sub.TryNext(); ok && e.Type != "replay_complete"; e, ok = sub.TryNext() {
		if e.Type == "state_resync_required" {
			result.Gap = true
		} else {
			result.Events = append(result.Events, replaymodel.Event{ID: strconv.FormatInt(e.ID, 10), Data: e.Type})
		}
	}
	return result
}

var busQueues = reference{
	contract: map[string]any{"cap": maxQueued, "policy": "evict", "maxSubscribers": maxSubscribers, "concurrent": true},
	open: func() (parts.Instance, error) {
		bus, err := eventbus.New(eventbus.Config{RingSize: ringSize, MaxSubscribers: maxSubscribers})
		var subs sync.Map
		return func(call parts.Call) parts.Result {
			switch sub, admitted := subs.Load(call.Number); {
			case call.Method == parts.Publish:
				return parts.Result{Error: publish(bus, call.Text.Value).Error}
			case call.Method == parts.Subscribe:
				sub, err := bus.Subscribe(context.Background(), eventbus.Options{MaxQueued: maxQueued})
				if err != nil {
					return parts.Result{Error: err.Error()}
				}
				subs.Store(call.Number, sub)
			case call.Method == parts.Poll:
				return poll(sub.(*eventbus.Subscription))
			case admitted:
				sub.(*eventbus.Subscription).Close()
			}
			return parts.Result{}
		}, err
	},
}

func poll(sub *eventbus.Subscription) parts.Result {
	for e, ok := sub.TryNext(); ok; e, ok = sub.TryNext() {
		if !e.Synthetic() {
			return parts.Result{Data: e.Type}
		}
	}
	return parts.Result{Ended: sub.Ended()}
}
