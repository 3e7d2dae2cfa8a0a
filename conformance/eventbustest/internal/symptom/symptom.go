// Package symptom gives the laws of the event bus their headlines and defects.
package symptom

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// ByLaw returns the value of [conformance.Suite.Symptoms]. Laws that one fault breaks together share a symptom, so that the fault has
// one key whichever of them a case or a generated sequence meets.
func ByLaw() map[string]conformance.Symptom {
	t := table{}
	t.bus()
	t.daemon()
	t.client()
	return t
}

// DropsEarly is the symptom of a ring that applies a bound on bytes or age too soon. The laws of these bounds have that of a ring that
// applies them too late.
func DropsEarly() conformance.Symptom {
	return loses("ring contents", "Drops events that are within the bounds of its ring").After(wrongReplay())
}

func wrongReplay() conformance.Symptom {
	return loses("replay", "Replays the wrong events, or misreports a gap")
}

type table map[string]conformance.Symptom

func (t table) add(s conformance.Symptom, laws string) conformance.Symptom {
	for law := range strings.FieldsSeq(laws) {
		t["EVENTBUS-"+law] = s
	}
	return s
}

func loses(subject, headline string) conformance.Symptom {
	return suitedef.Loses(conformance.SymptomChanged, subject, headline)
}

func wrong(subject, headline string) conformance.Symptom {
	return suitedef.Misbehaves(conformance.SymptomChanged, subject, headline)
}

func (t table) bus() {
	t.add(loses("ids", "Skips, repeats or misreports event ids"), "ID-001 ID-002 ID-005 ID-006")
	t.add(wrong("schema version", "Sends a frame without v: 1"), "ID-003")
	t.add(wrong("synthetic id", "Gives a synthetic frame an id"), "ID-004")
	t.add(wrong("epoch", "Has no unique, constant epoch token"), "ID-007")
	t.add(loses("event", "Changes or refuses a published event"), "PUBLISH-001 PUBLISH-005")
	t.add(suitedef.Misbehaves(conformance.SymptomRefused, "publish", "Throws from a valid call of publish"), "PUBLISH-003")
	t.add(wrong("_meta", "Stamps an event with a wrong time, or changes its _meta"), "PUBLISH-004")
	t.add(wrong("unserialisable", "Mishandles an event that cannot be serialised"), "PUBLISH-007 PUBLISH-008")
	t.add(loses("delivery", "Loses, repeats or reorders the frames of a subscriber"),
		"PUBLISH-006 SUBSCRIBE-001 SUBSCRIBE-006 QUEUE-010 CONCURRENCY-001 CONCURRENCY-002")

	replay := t.add(wrongReplay(),
		"RING-001 RING-002 RING-003 RING-004 RING-006 SUBSCRIBE-002 SUBSCRIBE-003 REPLAY-001 REPLAY-008 REPLAY-009 REPLAY-010 REPLAY-011 "+
			"RESYNC-001 RESYNC-002 RESYNC-003 RESYNC-004 RESYNC-005 RESYNC-006 RESYNC-007 RESYNC-008 RESYNC-009 RESYNC-010 RESYNC-011 RESYNC-012")
	t.add(wrong("ring bytes", "Keeps more bytes in its ring than maxRingBytes"), "RING-008")
	t.add(wrong("oversized share", "Keeps more bytes of oversized events than their share of the ring"), "RING-009")
	t.add(wrong("oversized expiry", "Replays an oversized event, or an older one, after it has expired"), "RING-010")
	t.add(wrong("ring bounds", "Accepts an invalid bound of the ring, or refuses a valid one"), "RING-011")
	t.add(loses("retain", "Delivers a retained event, counts it against a subscriber, or does not store it"), "PUBLISH-009")
	t.add(wrong("canReplayFrom", "Answers canReplayFrom wrongly").After(
		replay, DropsEarly(), t["EVENTBUS-RING-008"], t["EVENTBUS-RING-009"], t["EVENTBUS-RING-010"]), "REPLAY-012")
	t.add(wrong("replay_complete", "Omits, repeats or miscounts replay_complete").After(replay), "REPLAY-002 REPLAY-003 REPLAY-004")
	t.add(wrong("lastEventId alias", "Gives replay_complete two different last ids"), "REPLAY-005")

	eviction := t.add(loses("eviction", "Evicts a slow subscriber too early, too late or never"),
		"QUEUE-001 QUEUE-002 QUEUE-003 QUEUE-004 QUEUE-005 QUEUE-007 SUBSCRIBE-004 REPLAY-006 REPLAY-007 EVICT-001 EVICT-007 CONCURRENCY-003")
	// A miscounted backlog also changes the warnings and the measurements. Wrong data in a frame gets the same key as wrong timing of it.
	warning := t.add(wrong("warning", "Warns a slow subscriber too early, too late, too often or never").After(eviction),
		"WARN-001 WARN-002 WARN-003 WARN-004 WARN-005 WARN-006 WARN-007 WARN-010 WARN-011 WARN-012")
	t.add(wrong("warning", "Puts wrong data into slow_client_warning").After(eviction, warning), "WARN-008 WARN-009")
	t.add(wrong("eviction", "Puts wrong data into client_evicted").After(eviction), "EVICT-003 EVICT-004 EVICT-005 QUEUE-006")
	t.add(loses("evicted stream", "Does not end an evicted stream with its backlog and one client_evicted").After(eviction), "EVICT-002 EVICT-006")
	t.add(wrong("eviction log", "Does not report each eviction once in its diagnostics").After(eviction), "EVICT-008")
	t.add(wrong("eviction", "Measures the size of an event wrongly").After(eviction), "QUEUE-008 QUEUE-009")
	t.add(loses("text fallback", "Queues the wrong form of an event at the byte cap, or evicts where its text fallback fits"), "QUEUE-012")
	t.add(wrong("settings", "Misapplies or does not validate a limit of the bus").After(eviction), "SUBSCRIBE-005 RING-007")

	count := t.add(wrong("subscriber count", "Miscounts subscribers as they come and go").After(eviction),
		"SUBSCRIBE-007 ABORT-002 ABORT-004 ABORT-005 CLOSE-002")
	t.add(wrong("ended stream", "Goes on with a subscription that has ended"), "ABORT-001 ABORT-003 ABORT-006 QUEUE-011")
	t.add(wrong("closed client", "Does not abort and count exactly the subscriptions of a client that is closed"), "ABORT-007")
	t.add(loses("close", "Does not let subscribers drain and end when the bus closes"), "CLOSE-001 CLOSE-005")
	t.add(wrong("closed bus", "Goes on publishing or subscribing after close"), "PUBLISH-002 CLOSE-003")
	t.add(wrong("subscriber limit", "Does not refuse subscribers exactly at the limit").After(count), "LIMIT-001 LIMIT-003")
	t.add(wrong("limit error", "Refuses a subscriber with the wrong error"), "LIMIT-002")
}

func (t table) daemon() {
	t.add(wrong("ring size", "Misapplies the ring size option"), "RING-005")
	t.add(wrong("session end", "Does not end a stream cleanly with its session"), "CLOSE-004 SSE-009")
	t.add(wrong("stream limit", "Answers a stream beyond the subscriber limit wrongly"), "LIMIT-004 LIMIT-005")
	t.add(wrong("frame layout", "Writes a frame whose lines do not match its envelope"), "SSE-001 SSE-002")
	t.add(wrong("retry", "Does not open a stream with retry: 3000"), "SSE-003")
	t.add(wrong("wire timestamp", "Sends a frame without a numeric serverTimestamp"), "SSE-004")
	t.add(wrong("terminal frame", "Does not end a response cleanly with its terminal frame"), "SSE-005 SSE-006")
	t.add(wrong("heartbeat", "Does not send a heartbeat every 15 s"), "SSE-007")
	t.add(wrong("idle timeout", "Does not evict an idle writer with its own reason"), "SSE-008")
	t.add(wrong("cursor syntax", "Parses Last-Event-ID wrongly"), "HTTP-001 HTTP-002 HTTP-003")
	t.add(wrong("queue options", "Misapplies the queue limits of a query"), "HTTP-004 HTTP-005")
	t.add(t["EVENTBUS-REPLAY-001"], "HTTP-006")
	t.add(wrong("epoch header", "Omits or ignores the epoch header"), "HTTP-007")
	t.add(wrong("snapshot", "Does not answer snapshot=1 with one session_snapshot"), "HTTP-008")
	t.add(wrong("response head", "Answers a stream request with a wrong status or header"), "HTTP-009")
	t.add(wrong("capabilities", "Does not announce its features"), "HTTP-010")
}

func (t table) client() {
	t.add(loses("parsed events", "Parses a valid stream into the wrong events"), "SSE-010 SSE-011 SSE-012 SSE-014")
	t.add(loses("bad frame", "Does not skip a malformed frame"), "SSE-013")
	t.add(wrong("parser bound", "Does not bound an unfinished frame at 16 Mi characters"), "SSE-015")
	t.add(loses("awaitingResync", "Reducer mishandles events while a resync is due"), "REDUCER-001 REDUCER-002 REDUCER-003 REDUCER-004")
	t.add(wrong("terminalEvent", "Reducer mishandles a terminal frame"), "REDUCER-005 REDUCER-006")
	t.add(wrong("recorded warning", "Reducer does not record a warning"), "REDUCER-007")
	t.add(wrong("payload validation", "Reducer misjudges which events are known and valid"), "REDUCER-008 REDUCER-009 REDUCER-010")
}
