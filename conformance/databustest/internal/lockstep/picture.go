package lockstep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/model/databusmodel"
)

// A facet is one part of what is visible after a step. When several differ, the lowest is taken for the cause.
type facet int

const (
	workers facet = iota
	heartbeats
	visibilities
	subscribers
	routes
	owners
	generations
	transports
	controls
	confirmations
	loads
	events
	dispatches
	registries
	facets
)

var facetNames = [facets]string{
	"worker records", "fresh heartbeats", "hidden workers", "subscriber records", "routes", "owners", "generations", "transport subscriptions",
	"posted", "confirmed routes", "loads", "events", "handler calls", "notifications",
}

// A picture holds the facts of each facet, in words that model and target share.
type picture [facets][]string

func (p *picture) add(f facet, words ...string) { p[f] = append(p[f], strings.Join(words, " ")) }

// normalise drops the order of the facts, and repeats of frames that are idempotent.
func (p picture) normalise() picture {
	for f := range facets {
		slices.Sort(p[f])
	}
	p[controls], p[registries] = slices.Compact(p[controls]), slices.Compact(p[registries])
	return p
}

// differences returns the facets in which seen is not what p expects. Extra REGISTRY frames are ignored.
func (p picture) differences(seen picture) (all []facet) {
	for f := range facets {
		if !slices.Equal(p[f], seen[f]) && (f != registries || len(p[f]) > 0) {
			all = append(all, f)
		}
	}
	return all
}

func (p picture) describe(only []facet) string {
	var parts []string
	for _, f := range only {
		parts = append(parts, facetNames[f]+": "+cmp.Or(strings.Join(p[f], ", "), "none"))
	}
	return strings.Join(parts, "; ")
}

func (p *picture) addWorker(tab string, load int, hidden, fresh bool) {
	p.add(workers, tab)
	p.add(loads, tab, fmt.Sprint(load))
	if hidden {
		p.add(visibilities, tab)
	}
	if fresh {
		p.add(heartbeats, tab)
	}
}

func (p *picture) addRoute(topic, owner, from string, generation int64, confirmed bool) {
	p.add(routes, topic)
	p.add(owners, topic, "at", owner)
	p.add(generations, topic, fmt.Sprint(generation))
	if from != "" {
		p.add(generations, topic, "handed over by", from)
	}
	if confirmed {
		p.add(confirmations, topic)
	}
}

func (p *picture) addPost(kind, text string) {
	switch kind {
	case driver.IsRegistry:
		p.add(registries, text)
	case driver.IsEvent:
		p.add(events, text)
	default:
		p.add(controls, text)
	}
}

// expected returns the picture of a result of the model.
func (s *session) expected(r result) (p picture) {
	for tab := range s.scene.Tabs {
		if w, stored := r.after.Worker(tab); stored {
			p.addWorker(tabName(tab), int(w.Load), w.Hidden, w.Fresh)
		}
	}
	for x := range s.scene.Topics {
		if route, stored := r.after.Route(x); stored {
			from := ""
			if route.Handoff {
				from = s.tabs[route.From].Worker
			}
			p.addRoute(topics[x], s.tabs[route.Owner].Worker, from, int64(route.Generation), route.Confirmed)
		}
		for tab := range s.scene.Tabs {
			if r.after.Subscriber(tab, x) {
				p.add(subscribers, topics[x], "of", s.tabs[tab].ID)
			}
			if r.after.Served(tab, x) {
				p.add(transports, topics[x], "in", tabName(tab))
			}
		}
	}
	for _, e := range r.effects {
		switch e.Kind {
		case databusmodel.EffectPost:
			p.addPost(e.Frame.String(), s.modelPostText(e))
		case databusmodel.EffectDispatch:
			p.add(dispatches, topics[0], payload, "in", tabName(e.Tab))
		}
	}
	p[events] = slices.Compact(p[events]) // the model lists a broadcast once for each receiver
	return p.normalise()
}

// observed returns the picture of the target after it did something.
func (s *session) observed(did driver.Effects) (p picture) {
	now := s.origin.Snapshot()
	for _, tab := range s.tabs {
		if w, stored := now.Worker(tab); stored {
			p.addWorker(tab.Name, w.Load, w.Visibility == visibility(true), now.Now-w.HeartbeatAt < driver.Heartbeat)
		}
	}
	for _, topic := range topics[:s.scene.Topics] {
		if r, stored := now.Route(topic); stored {
			p.addRoute(topic, r.WorkerID, r.HandoffFrom, r.Generation, r.ConfirmedAt != 0)
		}
		for _, id := range now.Subscribers(topic) {
			p.add(subscribers, topic, "of", id)
		}
		for _, tab := range now.Served(topic) {
			p.add(transports, topic, "in", tab)
		}
	}
	for _, d := range did {
		switch d.Kind {
		case driver.DidPost:
			p.addPost(driver.ParseFrame(d.Message).Kind(), postText(d))
		case driver.DidDispatch:
			p.add(dispatches, d.Topic, string(d.Data), "in", d.Tab)
		}
	}
	return p.normalise()
}

func visibility(hidden bool) string {
	if hidden {
		return "hidden"
	}
	return "visible"
}

func postText(d *driver.Effect) string {
	f := driver.ParseFrame(d.Message)
	return frameText(f.Kind(), d.Tab, f.Topic, f.TargetWorkerID, f.Generation)
}

func (s *session) modelPostText(e databusmodel.Effect) string {
	return frameText(e.Frame.String(), tabName(e.Tab), topics[e.Topic], s.tabs[e.To].Worker, int64(e.Gen))
}

func frameText(kind, from, topic, to string, generation int64) string {
	switch kind {
	case driver.IsRegistry, driver.IsEvent:
		return kind + " from " + from
	case driver.IsReleased:
		return fmt.Sprintf("%s %s generation %d from %s to %s", kind, topic, generation, from, to)
	}
	return fmt.Sprintf("%s %s from %s to %s", kind, topic, from, to)
}
