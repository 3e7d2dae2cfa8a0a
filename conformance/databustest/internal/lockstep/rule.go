package lockstep

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/search/sequence"
)

// A rule is a transition of the model, with the law that fixes its outcome and the facets in which that shows.
type rule struct {
	name, law, demand string
	shows             []facet
}

func newRule(name, law, demand string, shows ...facet) *rule { return &rule{name, law, demand, shows} }

func (r *rule) broken(expected, seen string) *conformance.Break {
	return &conformance.Break{Law: r.law, ID: "model", Reason: r.demand, Expected: expected, Seen: seen}
}

var (
	fencesUnsubscribe = newRule("UNSUBSCRIBE refused", "DATABUS-FENCE-001", "the worker that the route names ignores UNSUBSCRIBE", transports)
	fencesSubscribe   = newRule("SUBSCRIBE refused", "DATABUS-FENCE-002", "a worker ignores a SUBSCRIBE that the route does not back", transports)
	restores          = newRule("own record restored", "DATABUS-FENCE-003", "a reconcile rewrites the worker's own missing record", workers)

	takesOver = newRule("old owner gone", "DATABUS-HANDOFF-008", "the new owner takes over when the old one is gone", transports, confirmations)
	stale     = newRule("ROUTE_RELEASED refused", "DATABUS-HANDOFF-005", "a ROUTE_RELEASED that does not match the route is ignored", transports, confirmations)
	accepts   = newRule("ROUTE_RELEASED accepted", "DATABUS-HANDOFF-005", "a matching ROUTE_RELEASED makes the new owner subscribe", transports, controls)
	handsOver = newRule("handoff", "DATABUS-HANDOFF-002", "a leaving owner hands its topic over in the next generation, and releases it", routes, generations, controls, confirmations)
	leaves    = newRule("pagehide", "DATABUS-LIFECYCLE-005", "a hidden page leaves no record and no subscription behind", workers, subscribers, routes, transports)
	returns   = newRule("pageshow", "DATABUS-LIFECYCLE-004", "a restored page writes its worker and subscriber records again", workers, subscribers)

	elects     = newRule("election", "DATABUS-OWNER-005", "a topic without a live owner gets one", routes)
	leastLoad  = newRule("owner chosen", "DATABUS-OWNER-003", "the new owner is a least loaded worker, and a visible one if there is any", owners, transports, controls)
	increments = newRule("generation written", "DATABUS-GENERATION-001", "each new owner gets the next generation", generations)
	subscribes = newRule("subscribe", "DATABUS-SUBSCRIBE-002", "a subscribe writes the tab's subscriber record", subscribers)
	sticks     = newRule("subscribe with a live owner", "DATABUS-STICKY-001", "a live owner keeps its route", routes, owners, generations, transports, controls)
	assigns    = newRule("SUBSCRIBE accepted", "DATABUS-CONTROL-003", "the target of a SUBSCRIBE subscribes its transport", transports)
	confirms   = newRule("route confirmed", "DATABUS-CONFIRM-001", "the named owner, and only it, confirms a route", confirmations)
	retries    = newRule("SUBSCRIBE repeated", "DATABUS-CONFIRM-002", "a reconcile repeats SUBSCRIBE for the unconfirmed routes, and only for them", controls)
	lastLeaves = newRule("last unsubscribe", "DATABUS-UNSUBSCRIBE-003", "the last subscriber deletes the route, and the owner unsubscribes", subscribers, routes, transports, controls)
	othersStay = newRule("unsubscribe beside others", "DATABUS-UNSUBSCRIBE-002", "beside other subscribers, an unsubscribe removes only its own record", subscribers, routes, transports, controls)
	letsGo     = newRule("assignment dropped", "DATABUS-INV-007", "after a reconcile a worker holds only the topics whose route names it", transports)

	beats        = newRule("heartbeat", "DATABUS-HEARTBEAT-001", "a running worker rewrites its record every 3 s", heartbeats)
	expires      = newRule("worker expired", "DATABUS-TTL-001", "a worker's record is removed after 10 s without a heartbeat, and not before", workers)
	orphans      = newRule("orphan subscriber removed", "DATABUS-GC-001", "a reconcile leaves the subscriber records of live tabs, and only those", subscribers)
	orphanRoutes = newRule("orphan route removed", "DATABUS-GC-002", "a reconcile removes the routes that have no subscriber and are over 10 s old, and only those", routes)
	records      = newRule("load written", "DATABUS-RECORD-001", "a worker's load is the number of its topics", loads)
	toggles      = newRule("visibility change", "DATABUS-VISIBILITY-001", "a worker's record has the visibility of its page", visibilities)
	notifies     = newRule("REGISTRY posted", "DATABUS-REGISTRY-001", "a change of a worker or a route is announced with REGISTRY", registries)
	defers       = newRule("late flush", "DATABUS-BATCH-001", "the writes of a task reach the storage with its flush")

	discards   = newRule("publication discarded", "DATABUS-GATE-001", "a worker discards a publication for a topic that it does not own", events, dispatches)
	broadcasts = newRule("publication accepted", "DATABUS-GATE-002", "the owner posts one EVENT for a publication", events)
	calls      = newRule("handler called", "DATABUS-GATE-003", "the handler of each subscribed tab is called once", dispatches)
)

// rules lists all rules. Where several of a step show in one facet, the first is blamed.
var rules = []*rule{
	fencesUnsubscribe, fencesSubscribe, restores, takesOver, stale, accepts, handsOver, leaves, returns, elects, leastLoad, increments, subscribes,
	sticks, assigns, confirms, retries, lastLeaves, othersStay, letsGo, beats, expires, orphans, orphanRoutes, records, toggles, notifies, defers,
	discards, broadcasts, calls,
}

// guards gives the rule that is broken if a facet changes in a step that should leave it alone.
var guards = [facets]*rule{
	workers: expires, heartbeats: beats, visibilities: toggles, subscribers: orphans, routes: orphanRoutes, owners: sticks, generations: increments,
	transports: letsGo, controls: retries, confirmations: confirms, loads: records, events: broadcasts, dispatches: calls, registries: notifies,
}

// blame returns the rule that a difference in a facet breaks, given those that the model has just followed.
func blame(taken []*rule, f facet) *rule {
	for _, r := range rules {
		if slices.Contains(taken, r) && slices.Contains(r.shows, f) {
			return r
		}
	}
	return guards[f]
}

// transitions returns what a generator can reach. Without freezes no time passes.
func transitions(version string, late, freezes bool) (all []sequence.Transition) {
	fenced := version == driver.Fenced
	reachable := map[*rule]bool{
		fencesUnsubscribe: fenced, fencesSubscribe: fenced, restores: fenced && late && freezes, defers: late,
		beats: freezes, expires: freezes, orphans: freezes, orphanRoutes: freezes,
	}
	for _, r := range rules {
		if ok, conditional := reachable[r]; ok || !conditional {
			all = append(all, sequence.Transition{Name: r.name, Laws: []string{r.law}})
		}
	}
	return all
}

func laws() (ids []string) {
	for _, r := range rules {
		ids = append(ids, r.law)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}
