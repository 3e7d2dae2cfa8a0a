package cluster

import (
	"github.com/assay/assay/impl/databus/record"
	"github.com/assay/assay/impl/databus/signal"
)

// Receive handles a frame from the channel. It ignores this worker's own frames, frames addressed to another worker, and frames that
// arrive while the worker is not coordinated or is leaving (DATABUS-CONTROL-002, DATABUS-GATE-004).
func (c *Cluster) Receive(f signal.Frame) {
	if !c.coordinated || c.leaving || f.Source() == c.self.WorkerID {
		return
	}
	if c.cfg.Rules.IgnoreUnknown && !signal.Keyed(f) {
		c.unknown++
		return
	}
	switch f := f.(type) {
	case signal.Control:
		if f.TargetWorkerID == c.self.WorkerID {
			f.TopicKey = c.keyOf(f.Topic)
			c.remember(f.Topic)
			if !c.obey(f) && f.Action == signal.Subscribe {
				c.refused(f.TopicKey, f.Topic)
			}
		}
	case signal.RouteReleased:
		if f.TargetWorkerID == c.self.WorkerID {
			f.TopicKey = c.keyOf(f.Topic)
			if !c.accept(f) {
				c.refused(f.TopicKey, f.Topic)
			}
		}
	case signal.Event:
		c.cfg.OnEvent(f)
	case signal.Registry:
		// DATABUS-REGISTRY-002
		c.reconcile()
	default:
		// A frame of unknown type is either ignored or treated like REGISTRY (DATABUS-CONTROL-005).
		if c.cfg.Rules.IgnoreUnknown {
			c.unknown++
			return
		}
		c.reconcile()
	}
}

// Ignored returns how many frames were ignored because of an unknown type or a wrong topic key (DATABUS-CONTROL-005).
func (c *Cluster) Ignored() int { return c.unknown }

// obey executes a CONTROL frame addressed to this worker, and reports whether the rules allowed it.
func (c *Cluster) obey(f signal.Control) bool {
	if f.Action == signal.Publish {
		// DATABUS-PUBLISH-002
		c.cfg.OnPublish(f.Topic, f.Data)
		return true
	}
	r, ok := c.route(f.TopicKey)
	mine := ok && r.WorkerID == c.self.WorkerID
	if f.Action == signal.Subscribe {
		if !c.maySubscribe(&r, mine) {
			return false
		}
		c.take(f.TopicKey, f.Topic)
		return true
	}
	if c.cfg.Rules.AuthorizeUnsubscribe && mine {
		// The stored route still names this worker, so the UNSUBSCRIBE is stale (DATABUS-CONTROL-004, DATABUS-FENCE-001).
		return false
	}
	c.drop(f.TopicKey)
	return true
}

// maySubscribe reports whether the rules let this worker accept a SUBSCRIBE (DATABUS-CONTROL-004, DATABUS-FENCE-002).
func (c *Cluster) maySubscribe(r *record.Route, mine bool) bool {
	return !c.cfg.Rules.AuthorizeSubscribe || mine && !(r.HandingOver() && c.waiting(r, c.live()))
}

// accept completes a handoff if the ROUTE_RELEASED matches the stored route, and reports whether it did (DATABUS-HANDOFF-005).
func (c *Cluster) accept(f signal.RouteReleased) bool {
	r, ok := c.route(f.TopicKey)
	if !ok || r.WorkerID != c.self.WorkerID || r.HandoffFrom != f.SourceWorkerID || !c.fits(f.Generation, r.Generation) {
		return false
	}
	c.take(f.TopicKey, f.Topic)
	return true
}

// fits reports whether Rules.Release accepts the generation in a ROUTE_RELEASED, given the stored route's generation (DATABUS-GENERATION-003).
func (c *Cluster) fits(told, stored int64) bool {
	switch c.cfg.Rules.Release {
	case ReleaseNotOlder:
		return told >= stored
	case ReleaseInverted:
		return told <= stored
	}
	return told == stored
}
