package cluster

import (
	"github.com/assay/assay/impl/databus/record"
	"github.com/assay/assay/impl/databus/signal"
	"github.com/assay/assay/impl/databus/writer"
)

// A Cluster is one worker's membership in the cluster of tabs. Use [New] to create one.
type Cluster struct {
	cfg       Config
	keys      record.Keys
	store     *writer.Writer // nil if the tab has no storage
	seen      seen
	spare     []*view // free list of views
	self      record.Worker
	workerKey string // storage key of this worker's record

	started     bool
	active      bool // started, and not suspended by PageHide
	leaving     bool
	coordinated bool // active, with a working storage and channel; false in local mode
	writable    bool // the storage accepted a write when the cluster started
	channel     Channel
	stopBeat    func()

	subscribed ordered // maps each subscribed topic to its topic key
	assigned   ordered // maps the key of each owned topic to its name
	known      ordered // bounded cache that maps topic keys to names
	idle       places  // eviction candidates: every known topic that is not owned, plus stale entries
	unknown    int     // number of frames ignored

	again     ordered // maps topic keys to names for rejected frames, whose routes will be reread (Rules.LookAgain)
	lookDelay int64   // delay before the next reread, in milliseconds
	stopLook  func()  // stops the reread timer; nil if it is not running
}

// New returns a cluster that has not started, or a [*ConfigError].
func New(cfg Config) (*Cluster, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	c := &Cluster{
		cfg: cfg.normal(), keys: record.NewKeys(cfg.Prefix, cfg.ClusterKey),
		subscribed: newOrdered(), assigned: newOrdered(), known: newOrdered(), again: newOrdered(),
	}
	c.seen, c.workerKey = newSeen(c.keys), c.keys.Worker(cfg.WorkerID)
	c.self = record.Worker{
		WorkerID: cfg.WorkerID, TabID: cfg.TabID, Role: record.Standby, Status: record.Connecting, Visibility: c.cfg.Visibility,
	}
	if cfg.Storage != nil {
		store, err := writer.New(writer.Config{
			Storage: cfg.Storage, Defer: cfg.Defer, After: cfg.Clock.After, DropAfter: cfg.Rules.DropAfter, Guard: cfg.Rules.Guard,
		})
		if err != nil {
			return nil, err
		}
		c.store = store
	}
	return c, nil
}

// Coordinated reports whether the cluster runs with a storage and a channel. Otherwise it is in local mode, suspended or stopped.
func (c *Cluster) Coordinated() bool { return c.coordinated }

// IsAssigned reports whether this worker owns the topic, according to its assignments or else the stored route (DATABUS-GATE-001). It has
// no side effects, not even on the topic cache (DATABUS-GATE-005).
func (c *Cluster) IsAssigned(topic string) bool {
	key := c.keyOf(topic)
	if c.assigned.has(key) {
		return true
	}
	if !c.active {
		return false
	}
	r, ok := c.route(key)
	return ok && r.WorkerID == c.self.WorkerID
}

// keyOf returns the topic key: the hash that stands for the topic in the storage.
func (c *Cluster) keyOf(topic string) string {
	if key, ok := c.subscribed.get(topic); ok {
		return key
	}
	return record.Hash(topic)
}

// HasSubscriber reports whether this tab's application subscribes to the topic: the last check before handlers run (DATABUS-GATE-003).
func (c *Cluster) HasSubscriber(topic string) bool {
	if !c.subscribed.has(topic) {
		return false
	}
	if !c.cfg.Rules.StoredInterest || !c.coordinated {
		// The subscription in memory is enough; the stored record is not consulted (DATABUS-GATE-006).
		return true
	}
	_, stored := c.subscriber(c.seen.subscriberOf(c.keyOf(topic), c.self.TabID))
	return stored
}

// Assigned returns the topics that this worker owns, in assignment order.
func (c *Cluster) Assigned() []string { return c.assigned.values() }

// post sends a frame. Callers may ignore the error for coordination frames, because the next reconcile makes up for a lost one
// (DATABUS-REGISTRY-003, DATABUS-CONFIRM-002).
func (c *Cluster) post(f signal.Frame) error {
	if c.channel == nil {
		return &PostError{f.Type(), ErrClosed}
	}
	if err := c.channel.Post(f); err != nil {
		return &PostError{f.Type(), err}
	}
	return nil
}

// nudge broadcasts REGISTRY, which makes the other tabs reconcile (DATABUS-REGISTRY-001).
func (c *Cluster) nudge() {
	_ = c.post(signal.Registry{SourceWorkerID: c.self.WorkerID})
}

// writeSelf writes this worker's record with a fresh heartbeat time (DATABUS-RECORD-002, DATABUS-RECORD-004).
func (c *Cluster) writeSelf() {
	c.self.HeartbeatAt = c.cfg.Clock.Now()
	c.store.Set(c.workerKey, c.self.Encode())
}
