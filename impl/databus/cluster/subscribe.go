package cluster

import (
	"encoding/json"

	"github.com/assay/assay/impl/databus/record"
	"github.com/assay/assay/impl/databus/signal"
)

// Subscribe subscribes this tab to a topic and ensures that the topic has an owner. Before Start and after PageHide it only records the
// intent (DATABUS-SUBSCRIBE-006). It has no effect if the topic is already subscribed.
func (c *Cluster) Subscribe(topic string) {
	if c.subscribed.has(topic) {
		return
	}
	// DATABUS-SUBSCRIBE-002
	key := c.remember(topic)
	c.subscribed.set(topic, key)
	switch {
	case !c.active:
	case !c.coordinated:
		c.take(key, topic)
	default:
		c.writeSubscriber(key)
		r, ok := c.route(key)
		v := c.live()
		c.provide(topic, key, r, ok, v)
		c.done(v)
		if c.cfg.Rules.NudgeSubscriptions {
			c.nudge()
		}
	}
}

// writeSubscriber writes this tab's subscriber record for a topic (DATABUS-KEY-005).
func (c *Cluster) writeSubscriber(key string) {
	s := record.Subscriber{TopicKey: key, TabID: c.self.TabID, UpdatedAt: c.cfg.Clock.Now()}
	c.store.Set(c.seen.subscriberOf(key, c.self.TabID), s.Encode())
}

// provide elects an owner if the topic needs one, and reports whether it did. Only a missing route, a dead owner or a stranded handoff
// causes an election (DATABUS-OWNER-005, DATABUS-STICKY-001).
func (c *Cluster) provide(topic, key string, r record.Route, ok bool, v *view) bool {
	if ok && v.has(r.WorkerID) && !c.stranded(&r, v) {
		return false
	}
	chosen := v.choose(&c.self, c.cfg.MaxActive)
	c.assign(topic, key, chosen.WorkerID, chosen.TabID, r.Next())
	return true
}

// assign writes a new, unconfirmed route and asks its owner to subscribe (DATABUS-ROUTE-002, DATABUS-GENERATION-001).
func (c *Cluster) assign(topic, key, workerID, tabID string, generation int64) {
	c.writeRoute(record.Route{
		TopicKey: key, WorkerID: workerID, TabID: tabID, UpdatedAt: c.cfg.Clock.Now(), Generation: generation,
	})
	c.ask(signal.Subscribe, topic, key, workerID)
	c.nudge()
}

func (c *Cluster) writeRoute(r record.Route) {
	c.store.Set(c.seen.routeOf(r.TopicKey).name, r.Encode())
}

// ask sends a CONTROL frame. A frame addressed to this worker is handled at once and never posted (DATABUS-SUBSCRIBE-003).
func (c *Cluster) ask(action signal.Action, topic, key, workerID string) {
	f := signal.Control{
		Action: action, Topic: topic, TopicKey: key, SourceWorkerID: c.self.WorkerID, TargetWorkerID: workerID,
	}
	if workerID == c.self.WorkerID {
		_ = c.obey(f)
		return
	}
	_ = c.post(f)
}

// Unsubscribe ends this tab's subscription to a topic. It has no effect if the topic is not subscribed.
func (c *Cluster) Unsubscribe(topic string) {
	if !c.subscribed.has(topic) {
		return
	}
	// DATABUS-CACHE-004
	key := c.remember(topic)
	c.subscribed.remove(topic)
	switch {
	case !c.active:
	case !c.coordinated:
		c.drop(key)
	default:
		v := c.live()
		c.removeSubscriber(topic, key, func() bool { return c.subscribers(key, v) })
		c.done(v)
		if c.cfg.Rules.NudgeSubscriptions {
			c.nudge()
		}
	}
	if !c.assigned.has(key) {
		c.known.remove(key)
	}
}

// removeSubscriber removes this tab's subscriber record. If no other live tab subscribes to the topic, it also removes the route and sends
// UNSUBSCRIBE to the owner (DATABUS-UNSUBSCRIBE-002, DATABUS-UNSUBSCRIBE-003).
func (c *Cluster) removeSubscriber(topic, key string, others func() bool) {
	c.store.Remove(c.seen.subscriberOf(key, c.self.TabID))
	if others() {
		return
	}
	r, ok := c.route(key)
	if !ok {
		return
	}
	c.store.Remove(c.seen.routeOf(key).name)
	c.ask(signal.Unsubscribe, topic, key, r.WorkerID)
}

// Publish sends a publication to the topic's live owner, or to this worker's transport if there is no other live owner
// (DATABUS-PUBLISH-001). It changes no route, and there is no acknowledgement or retry (DATABUS-PUBLISH-004). It returns a [*PostError]
// if the frame cannot be sent (DATABUS-PUBLISH-003); after PageHide, sending to another owner always fails (DATABUS-PUBLISH-005).
func (c *Cluster) Publish(topic string, data json.RawMessage) error {
	key := c.remember(topic)
	if owner := c.remoteOwner(key); owner != "" {
		return c.post(signal.Control{
			Action: signal.Publish, Topic: topic, TopicKey: key, SourceWorkerID: c.self.WorkerID, TargetWorkerID: owner, Data: data,
		})
	}
	c.cfg.OnPublish(topic, data)
	return nil
}

// remoteOwner returns the id of the topic's live owner, or "" if there is none or it is this worker.
func (c *Cluster) remoteOwner(key string) string {
	if !c.coordinated {
		if !c.started || c.active || !c.writable {
			return ""
		}
		// A suspended page reads the route and the workers, but removes no dead records.
		value, _ := c.store.Get(c.keys.Route(key))
		r, err := record.DecodeRoute(key, value)
		if v, _ := c.look(c.store.Keys()); err == nil && v.has(r.WorkerID) {
			return r.WorkerID
		}
		return ""
	}
	v := c.live()
	defer c.done(v)
	if r, ok := c.route(key); ok && r.WorkerID != c.self.WorkerID && v.has(r.WorkerID) {
		return r.WorkerID
	}
	return ""
}

// Broadcast sends an event to all other tabs (DATABUS-GATE-002). In local mode it does nothing (DATABUS-DEGRADE-002).
func (c *Cluster) Broadcast(eventType string, payload json.RawMessage) error {
	if c.active && !c.coordinated {
		return nil
	}
	return c.post(signal.Event{SourceWorkerID: c.self.WorkerID, EventType: eventType, Payload: payload})
}
