package cluster

import (
	"github.com/assay/assay/impl/databus/owner"
	"github.com/assay/assay/impl/databus/record"
)

// Start registers this worker and finds owners for the subscribed topics. It has no effect if the cluster has already started.
func (c *Cluster) Start() {
	if c.started {
		return
	}
	c.started = true
	c.writable = c.store != nil && c.probe()
	c.activate()
}

// probe reports whether the storage can be written (DATABUS-DEGRADE-001).
func (c *Cluster) probe() bool {
	return c.cfg.Storage.Set(c.keys.Probe(), "1") == nil && c.cfg.Storage.Remove(c.keys.Probe()) == nil
}

// activate joins the cluster with a new registration time, which puts this worker last among the candidates (DATABUS-RECORD-004).
func (c *Cluster) activate() {
	now := c.cfg.Clock.Now()
	c.self.RegisteredAt, c.self.HeartbeatAt = now, now
	c.self.Load, c.self.Role, c.self.Status = 0, record.Standby, record.Connecting
	c.active = true
	c.coordinated = c.writable && c.open()
	if !c.coordinated {
		// DATABUS-DEGRADE-002
		for _, topic := range c.subscribed.all() {
			c.take(c.remember(topic), topic)
		}
		return
	}
	c.stopBeat = c.cfg.Clock.Every(c.cfg.Heartbeat, c.Tick)
	c.writeSelf()
	c.nudge()
	c.reconcile()
}

func (c *Cluster) open() bool {
	if c.cfg.Open == nil {
		return false
	}
	channel, err := c.cfg.Open(c.keys.Channel())
	if err != nil {
		return false
	}
	c.channel = channel
	return true
}

// Stop leaves the cluster and forgets all topics. It has no effect if the cluster is not running.
func (c *Cluster) Stop() {
	if !c.started {
		return
	}
	c.leave()
	c.started = false
	c.subscribed.clear()
	c.known.clear()
}

// PageHide leaves the cluster but keeps the application's subscriptions (DATABUS-LIFECYCLE-005).
func (c *Cluster) PageHide() { c.leave() }

// PageShow rejoins the cluster after [Cluster.PageHide]. The worker returns owning no topics, and takes none from a live owner
// (DATABUS-LIFECYCLE-004, DATABUS-STICKY-004).
func (c *Cluster) PageShow() {
	if c.started && !c.active {
		c.activate()
	}
}

// Visibility records the page's visibility. Existing routes keep their owners (DATABUS-VISIBILITY-001).
func (c *Cluster) Visibility(v record.Visibility) {
	if v == c.self.Visibility {
		return
	}
	c.self.Visibility = v
	if c.coordinated {
		c.writeSelf()
		c.nudge()
		c.reconcile()
	}
}

// Status records the transport's status. Existing routes keep their owners (DATABUS-STICKY-005).
func (c *Cluster) Status(s record.Status) {
	if s == c.self.Status {
		return
	}
	c.self.Status = s
	if c.coordinated {
		c.writeSelf()
		c.nudge()
	}
}

// leave gives up this worker's subscriber records, topics and worker record. The order of the steps keeps other workers from serving a
// topic too early or too late (DATABUS-HANDOFF-001).
func (c *Cluster) leave() {
	if !c.active {
		return
	}
	c.leaving = true
	c.cancelRereads()
	if c.coordinated {
		c.stopBeat()
		others := c.live().without(c.self.WorkerID)
		// One scan of the subscriber keys is enough, because the tab leaves the cluster within a single task.
		interests := c.subscriberKeys(c.concerns())
		wanted := func(key string) bool { return c.subscribersAmong(interests[key], others) }
		for _, topic := range c.subscribed.all() {
			key := c.keyOf(topic)
			c.removeSubscriber(topic, key, func() bool { return wanted(key) })
		}
		c.handOver(others, wanted)
		c.store.Remove(c.workerKey)
		// Flush before the last REGISTRY, so that the other tabs reconcile against these writes (DATABUS-REGISTRY-004, DATABUS-BATCH-006).
		if !c.store.Flush() && c.cfg.Rules.DiscardAtTeardown {
			c.store.Discard()
		}
		c.nudge()
		c.close()
	} else {
		for _, key := range c.assigned.all() {
			c.drop(key)
		}
	}
	c.self.Load = 0
	c.leaving, c.active, c.coordinated = false, false, false
}

// concerns returns a predicate that reports whether this worker subscribes to or owns a topic key.
func (c *Cluster) concerns() func(key string) bool {
	keys := map[string]bool{}
	for _, topic := range c.subscribed.all() {
		keys[c.keyOf(topic)] = true
	}
	return func(key string) bool { return keys[key] || c.assigned.has(key) }
}

// handOver hands each owned topic that still has subscribers to another worker, and drops the rest (DATABUS-HANDOFF-006).
func (c *Cluster) handOver(others *view, wanted func(key string) bool) {
	plan := owner.NewPlan(others.workers, c.cfg.MaxActive)
	for _, key := range c.assigned.all() {
		r, ok := c.route(key)
		if !ok || r.WorkerID != c.self.WorkerID {
			c.drop(key)
			continue
		}
		if !wanted(key) {
			c.store.Remove(c.seen.routeOf(key).name)
			c.drop(key)
			continue
		}
		target, ok := plan.Next()
		if !ok {
			panic("databus cluster: a topic has a live subscriber though no worker is live")
		}
		// The new route names the old owner too, and has the next generation (DATABUS-HANDOFF-002).
		c.writeRoute(record.Route{
			TopicKey: key, WorkerID: target.WorkerID, TabID: target.TabID, UpdatedAt: c.cfg.Clock.Now(), Generation: r.Next(),
			HandoffFrom: c.self.WorkerID,
		})
		c.store.Flush()
		// The route now names the new owner; drop notifies it after unsubscribing the transport (DATABUS-HANDOFF-003).
		c.drop(key)
	}
}

// close closes the channel. With Rules.DeferClose it does so one task later (DATABUS-RACE-007).
func (c *Cluster) close() {
	channel := c.channel
	c.channel = nil
	if c.cfg.Rules.DeferClose {
		c.cfg.Clock.After(0, channel.Close)
		return
	}
	channel.Close()
}
