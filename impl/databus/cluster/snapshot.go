package cluster

import (
	"slices"

	"github.com/assay/assay/impl/databus/record"
)

// A RouteView is a stored route together with its topic, if the tab knows the name.
type RouteView struct {
	record.Route
	Topic string // empty if the tab does not know the topic's name
}

// A Snapshot is one tab's view of the cluster at one moment.
type Snapshot struct {
	Self        record.Worker
	Active      bool
	Coordinated bool
	Workers     []record.Worker // live workers, sorted by id
	Routes      []RouteView     // sorted by topic key
	Subscribed  []string        // topics, in subscription order
	Assigned    []string        // topics, in assignment order
	Known       map[string]string
	Pending     []string // keys with unflushed writes, even while the page is suspended
	Ignored     int
}

// Snapshot returns this tab's view of the cluster. Unlike the original library's diagnostic, it has no side effects, not even on the
// storage (DATABUS-TTL-004).
func (c *Cluster) Snapshot() Snapshot {
	s := Snapshot{
		Self: c.self, Active: c.active, Coordinated: c.coordinated, Subscribed: c.subscribed.all(), Assigned: c.Assigned(),
		Known: c.known.copied(), Ignored: c.unknown,
	}
	if c.store != nil {
		s.Pending = c.store.Pending()
	}
	keys := c.known.all()
	if c.coordinated {
		stored := c.store.Keys()
		v, _ := c.look(stored)
		s.Workers = v.workers
		keys = nil
		for _, key := range stored {
			if parsed := c.keys.Parse(key); parsed.Family == record.RouteFamily {
				keys = append(keys, parsed.TopicKey)
			}
		}
	} else if c.active {
		s.Workers = []record.Worker{c.self}
	}
	for _, key := range keys {
		if r, ok := c.route(key); ok && c.active {
			topic, _ := c.known.get(key)
			s.Routes = append(s.Routes, RouteView{r, topic})
		}
	}
	slices.SortFunc(s.Workers, func(a, b record.Worker) int { return record.Compare(a.WorkerID, b.WorkerID) })
	slices.SortFunc(s.Routes, func(a, b RouteView) int { return record.Compare(a.TopicKey, b.TopicKey) })
	return s
}
