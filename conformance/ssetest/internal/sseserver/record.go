package sseserver

import (
	"regexp"
	"strings"

	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// An identity says by which fields an event on one stream is known on another.
type identity struct {
	byID, byData bool
	idInData     bool // the profile names a member of the data as the id
}

// ownID returns the id that an event has itself, and not from an earlier one.
func (i identity) ownID(e *wire.Event) string {
	if len(e.IDLines) == 0 && !i.idInData {
		return ""
	}
	return e.LastID
}

func (i identity) key(e *wire.Event) string {
	switch {
	case !i.byID:
		return e.Data()
	case !i.byData:
		return i.ownID(e) + "\n" + e.Kind()
	}
	return i.ownID(e) + "\n" + e.Data()
}

var keepAliveWord = regexp.MustCompile(`(?i)\b(ping|heart.?beat|keep.?alive)\b`)

// isOfFeed is false for what a server may send to one stream alone, such as a greeting or a keep-alive.
func (i identity) isOfFeed(e *wire.Event) bool {
	const short = 80
	if i.byID {
		return i.ownID(e) != "" && !isControl(e)
	}
	return !isControl(e) && (len(e.Data()) > short || !keepAliveWord.MatchString(e.Data()))
}

// A record holds the events that witnesses have got, in their order. One witness follows another, so events may lie between two entries.
type record struct {
	identity
	restarts int // of the target, when the record was begun

	entries   []*entry
	keys      map[string]int
	ids, data map[string]int // 0: several entries have it
	types     map[string]*eventType

	routine map[string]bool // the types of other events that streams without a gap have got
	usual   map[string]bool // and those events themselves

	firstWrongReplay wrongReplay

	hasHoles  bool // a replay has left out an event that no other has brought either
	losesLive bool // an open stream has skipped an event
}

// An entry is an event of a record.
type entry struct {
	*wire.Event
	kind      *eventType
	ambiguous bool // another event looks the same
	sharesID  bool // with the entry before it
	begins    bool // it is the first of its witness, so unknown events may have come just before it
	confirmed bool // a second stream has brought it
}

// An eventType says what is known of the events of one type. A reader is owed only events of a type that readers have been seen to get.
type eventType struct {
	live, replayed bool
	private        bool // a reader has got one that the witness has not
}

func newRecord(i identity, restarts int) *record {
	return &record{
		identity: i, restarts: restarts, keys: map[string]int{}, ids: map[string]int{}, data: map[string]int{}, types: map[string]*eventType{},
		routine: map[string]bool{}, usual: map[string]bool{},
	}
}

// entry returns event n.
func (r *record) entry(n int) *entry { return r.entries[n-1] }

// add records an event of the witness whose first entry is, or will be, number first.
func (r *record) add(e *wire.Event, first int) {
	known := r.keys[r.key(e)]
	switch {
	case !r.isOfFeed(e):
		r.addRoutine(e)
		return
	case known > 0 && !r.byID:
		r.entry(known).ambiguous = true
		return
	case known >= first:
		return // a reader shows the duplicate too
	case known > 0:
		// The witness is still being sent old events, so the places of those before are unknown.
		for _, earlier := range r.entries[first-1:] {
			earlier.ambiguous = true
		}
		return
	}
	if r.types[e.Kind()] == nil {
		r.types[e.Kind()] = &eventType{}
	}
	n := len(r.entries) + 1
	r.entries = append(r.entries, &entry{Event: e, kind: r.types[e.Kind()], begins: n == first, sharesID: r.byID && n > 1 && r.entry(n-1).LastID == e.LastID})
	r.keys[r.key(e)] = n
	addUnique(r.ids, r.ownID(e), n)
	addUnique(r.data, e.Data(), n)
}

func addUnique(numbers map[string]int, key string, n int) {
	if _, taken := numbers[key]; taken {
		n = 0
	}
	numbers[key] = n
}

// addRoutine notes an event that has come where there was no gap, so that it announces none.
func (r *record) addRoutine(e *wire.Event) {
	const most = 1000
	r.routine[e.Kind()] = true
	if len(r.usual) < most {
		r.usual[e.Kind()+"\n"+e.Data()] = true
	}
}

// number returns that of an event; 0 if it is not recorded, or cannot be told from another.
func (r *record) number(e *wire.Event) int {
	if n := r.keys[r.key(e)]; n > 0 && !r.entry(n).ambiguous {
		return n
	}
	return 0
}

// resembled returns the entry that a replay may have sent with other data or without its id; 0 if there is none.
func (r *record) resembled(e *wire.Event) int {
	id := r.ownID(e)
	byID, knownID := r.ids[id]
	for _, n := range []int{r.data[e.Data()], byID} {
		// An event with an unknown id is older or newer than the record, whatever its data.
		if n > 0 && (id == "" || knownID) && r.entry(n).Kind() == e.Kind() {
			return n
		}
	}
	return 0
}

// isForeign reports whether an event is none of the feed's, recorded or not.
func (r *record) isForeign(e *wire.Event) bool {
	if r.keys[r.key(e)] > 0 {
		return false
	}
	_, knownID := r.ids[r.ownID(e)]
	return !r.isOfFeed(e) || r.types[e.Kind()] == nil || r.byID && knownID
}

// holds reports whether an event has the data of entry n inside it, as when a server sends a replay as one event.
func (r *record) holds(e *wire.Event, n int) bool {
	const distinctive = 6
	data := r.entry(n).Data()
	return len(data) >= distinctive && monitor.Holds(e.Data(), strings.TrimSpace(data))
}
