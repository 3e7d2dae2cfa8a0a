package cluster

// The first and the longest delay before [Rules.LookAgain] rereads a route, in milliseconds.
const (
	FirstLook = 50
	LastLook  = 1600
)

// refused schedules a reread of the route for a topic whose SUBSCRIBE or ROUTE_RELEASED this worker rejected. Topics beyond MaxKnown are
// not tracked and wait for a heartbeat.
func (c *Cluster) refused(key, topic string) {
	if !c.cfg.Rules.LookAgain || c.again.len() >= MaxKnown && !c.again.has(key) {
		return
	}
	c.again.set(key, topic)
	if c.stopLook != nil && c.lookDelay > FirstLook {
		c.stopLook()
		c.stopLook = nil
	}
	if c.stopLook == nil {
		c.lookIn(FirstLook)
	}
}

func (c *Cluster) lookIn(ms int64) {
	c.lookDelay = ms
	c.stopLook = c.cfg.Clock.After(ms, c.lookAgain)
}

// lookAgain rereads the routes of the rejected topics. It takes ownership of each topic whose route now names this worker and has no
// pending handoff, as a new SUBSCRIBE would (DATABUS-FENCE-002). While it takes none, the delay doubles; it gives up after LastLook.
func (c *Cluster) lookAgain() {
	c.stopLook = nil
	next := 2 * c.lookDelay
	for _, key := range c.again.all() {
		r, ok := c.route(key)
		if !ok || r.WorkerID != c.self.WorkerID || r.HandingOver() && c.waiting(&r, c.live()) {
			continue
		}
		topic, _ := c.again.get(key)
		c.again.remove(key)
		c.take(key, topic)
		next = FirstLook
	}
	switch {
	case next > LastLook:
		c.again.clear()
	case c.again.len() > 0:
		c.lookIn(next)
	}
}

// cancelRereads forgets the rejected topics and cancels the reread timer.
func (c *Cluster) cancelRereads() {
	c.again.clear()
	if c.stopLook != nil {
		c.stopLook()
		c.stopLook = nil
	}
}
