package cluster

import (
	"github.com/assay/assay/impl/databus/owner"
	"github.com/assay/assay/impl/databus/record"
	"github.com/assay/assay/impl/databus/signal"
)

// Tick runs one heartbeat: it rewrites this worker's record and reconciles (DATABUS-HEARTBEAT-001). The clock calls it while the cluster
// is active; at other times it has no effect.
func (c *Cluster) Tick() {
	if !c.coordinated || c.leaving {
		return
	}
	c.writeSelf()
	c.reconcile()
}

// reconcile brings the storage and this worker's assignments in line with its subscriptions and the live workers (DATABUS-HEARTBEAT-002).
func (c *Cluster) reconcile() {
	c.restore()
	v := c.live()
	c.collect(v)
	c.rank(v)
	for _, topic := range c.subscribed.all() {
		c.uphold(topic, v)
	}
	c.shed(v)
	c.count()
	c.done(v)
}

// restore rewrites this worker's record if it is missing or unreadable (DATABUS-RECORD-005), for example because another worker removed
// it while this tab was frozen. Otherwise two workers that cannot see each other's record keep taking over each other's routes, and each
// takeover triggers another reconcile (DATABUS-FENCE-003, DATABUS-RACE-018).
func (c *Cluster) restore() {
	if !c.cfg.Rules.RestoreRecord {
		return
	}
	if value, ok := c.store.Get(c.workerKey); ok {
		if w, err := record.DecodeWorker(value); err == nil && w.WorkerID == c.self.WorkerID {
			return
		}
	}
	c.writeSelf()
}

// collect removes the subscribers whose tab is not live and then the routes without a subscriber that are older than the TTL
// (DATABUS-GC-001, DATABUS-GC-002, DATABUS-GC-003).
func (c *Cluster) collect(v *view) {
	alive := map[string]bool{}
	for _, reading := range v.found {
		if reading.key.Family == record.SubscriberFamily {
			if s, ok := c.subscriberAt(reading); ok && v.hasTab(s.TabID) {
				alive[reading.key.TopicKey] = true
			} else {
				// DATABUS-RECORD-005
				c.store.Remove(reading.name)
			}
		}
	}
	for _, reading := range v.found {
		if reading.key.Family != record.RouteFamily || alive[reading.key.TopicKey] {
			continue
		}
		if r, ok := c.routeAt(reading); ok && c.cfg.Clock.Now()-r.UpdatedAt > c.cfg.TTL {
			c.store.Remove(reading.name)
		}
	}
}

// rank updates this worker's role if it has changed. Existing routes keep their owners (DATABUS-OWNER-009).
func (c *Cluster) rank(v *view) {
	role := owner.RoleOf(v.workers, c.cfg.MaxActive, c.self.WorkerID)
	if c.cfg.Rules.ActiveOwners && c.assigned.len() > 0 {
		role = record.Active
	}
	if role != c.self.Role {
		c.self.Role = role
		c.writeSelf()
	}
}

// uphold rewrites this tab's subscriber record for a topic, then elects an owner or resends SUBSCRIBE if needed.
func (c *Cluster) uphold(topic string, v *view) {
	key := c.remember(topic)
	c.writeSubscriber(key)
	r, ok := c.route(key)
	if c.provide(topic, key, r, ok, v) {
		return
	}
	// Resend SUBSCRIBE until the route is confirmed, except while a handoff is pending (DATABUS-CONFIRM-002, DATABUS-HANDOFF-004).
	if !r.Confirmed() && !c.waiting(&r, v) {
		c.ask(signal.Subscribe, topic, key, r.WorkerID)
	}
}

// shed releases assignments whose route is missing or names another worker, as after a lost UNSUBSCRIBE or a removed route
// (DATABUS-UNSUBSCRIBE-005, DATABUS-GC-004, DATABUS-INV-007). With Rules.Reclaim it also restores lost assignments. The caller updates
// the load once afterwards (DATABUS-HEARTBEAT-002).
func (c *Cluster) shed(v *view) {
	for _, key := range c.assigned.all() {
		topic, _ := c.assigned.get(key)
		if r, ok := c.route(key); ok && r.WorkerID == c.self.WorkerID {
			continue
		}
		c.releaseTopic(key)
		if !c.subscribed.has(topic) {
			// DATABUS-CACHE-004
			c.known.remove(key)
		}
	}
	if c.cfg.Rules.Reclaim {
		c.repair(v)
	}
}

// repair restores lost assignments from the confirmed routes that name this worker (DATABUS-CONFIRM-003).
func (c *Cluster) repair(v *view) {
	interests := c.subscriberKeys(func(string) bool { return true })
	for _, key := range c.store.Keys() {
		parsed := &c.seen.at(key).key
		if parsed.Family != record.RouteFamily {
			continue
		}
		r, ok := c.route(parsed.TopicKey)
		if !ok || r.WorkerID != c.self.WorkerID {
			continue
		}
		if c.subscribersAmong(interests[parsed.TopicKey], v) && r.Confirmed() && !c.assigned.has(parsed.TopicKey) {
			c.reclaim(r)
		}
	}
}

// reclaim retakes a topic if its name is cached. Otherwise, with Rules.AskAgain, it unconfirms the route so that a subscriber resends
// SUBSCRIBE, which carries the name.
func (c *Cluster) reclaim(r record.Route) {
	if topic, ok := c.known.get(r.TopicKey); ok {
		c.take(r.TopicKey, topic)
		return
	}
	if !c.cfg.Rules.AskAgain {
		return
	}
	r.ConfirmedAt, r.HandoffFrom = 0, ""
	c.writeRoute(r)
	c.nudge()
}
