package cluster

import (
	"github.com/assay/assay/impl/databus/record"
	"github.com/assay/assay/impl/databus/signal"
)

// take makes this worker the owner of a topic: it records the assignment, confirms the route, subscribes the transport and updates the
// load (DATABUS-CONTROL-003).
func (c *Cluster) take(key, topic string) {
	c.assigned.set(key, topic)
	c.confirm(key)
	c.cfg.OnAssign(topic)
	c.count()
}

// confirm sets ConfirmedAt on the stored route if the route names this worker and is unconfirmed. Only the owner confirms, and it changes
// no other field (DATABUS-CONFIRM-001, DATABUS-ROUTE-004).
func (c *Cluster) confirm(key string) {
	if !c.coordinated {
		return
	}
	r, ok := c.route(key)
	if !ok || r.WorkerID != c.self.WorkerID || r.Confirmed() {
		return
	}
	r.ConfirmedAt = max(c.cfg.Clock.Now(), r.UpdatedAt)
	c.writeRoute(r)
}

// drop gives up ownership of a topic, if this worker owns it, and updates the load.
func (c *Cluster) drop(key string) {
	if c.releaseTopic(key) {
		c.count()
	}
}

// releaseTopic gives up ownership of a topic and reports whether this worker owned it. In a handoff, the new owner is notified only after the
// transport has been unsubscribed (DATABUS-HANDOFF-009, DATABUS-HANDOFF-003).
func (c *Cluster) releaseTopic(key string) bool {
	topic, ok := c.assigned.get(key)
	if !ok {
		return false
	}
	c.assigned.remove(key)
	c.markEvictable(key)
	c.cfg.OnRelease(topic)
	if r, ok := c.route(key); ok && c.coordinated && r.HandoffFrom == c.self.WorkerID && r.WorkerID != c.self.WorkerID {
		c.release(topic, &r)
	}
	return true
}

// release sends ROUTE_RELEASED to the route's new owner.
func (c *Cluster) release(topic string, r *record.Route) {
	_ = c.post(signal.RouteReleased{
		Topic: topic, TopicKey: r.TopicKey, SourceWorkerID: c.self.WorkerID, TargetWorkerID: r.WorkerID, Generation: r.Generation,
	})
}

// count updates the load, the number of owned topics, in this worker's record (DATABUS-RECORD-001). It does nothing while the worker is
// leaving, because the record is about to be removed.
func (c *Cluster) count() {
	if c.self.Load == c.assigned.len() || c.leaving {
		return
	}
	c.self.Load = c.assigned.len()
	if c.coordinated {
		c.writeSelf()
		c.nudge()
	}
}
