package feed

import (
	"regexp"
	"strconv"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// An Identity says by which fields an event on one stream is known on another.
type Identity struct {
	ByID, ByData bool
	IDInData     bool // the profile names a member of the data as the id
}

// OwnID returns the id that an event has itself, and not from an earlier one.
func (i Identity) OwnID(e *wire.Event) string {
	if !e.HasID() && !i.IDInData {
		return ""
	}
	return e.LastID
}

// Key is equal for the same event on two streams.
func (i Identity) Key(e *wire.Event) string {
	switch {
	case !i.ByID:
		return e.Data()
	case !i.ByData:
		return i.OwnID(e) + "\n" + e.Kind()
	}
	return i.OwnID(e) + "\n" + e.Data()
}

var keepAliveWord = regexp.MustCompile(`(?i)\b(ping|heart.?beat|keep.?alive)\b`)

// IsOfFeed is false for what a server may send to one stream alone, such as a greeting or a keep-alive.
func (i Identity) IsOfFeed(e *wire.Event) bool {
	const short = 80
	if i.ByID {
		return i.OwnID(e) != "" && !isOneOf(greetings, e)
	}
	return !IsControl(e) && (len(e.Data()) > short || !keepAliveWord.MatchString(e.Data()))
}

// A Log holds the events that witnesses have got, in their order. One witness follows another, so events may lie between two entries.
type Log struct {
	Identity
	restarts int // of the target, when the record was begun

	Entries   []*Entry
	Keys      map[string]int
	IDs, data map[string]int // 0: several entries have it
	types     map[string]*eventType

	routine map[string]bool // the types of other events that streams without a gap have got
	usual   map[string]bool // and those events themselves
}

// An Entry is an event of a record.
type Entry struct {
	*wire.Event
	OfType    *eventType
	Ambiguous bool // another event looks the same
	SharesID  bool // with the entry before it
	Begins    bool // it is the first of its witness, so unknown events may have come just before it
	confirmed bool // a second stream has brought it
}

// An eventType says what is known of the events of one type. A reader is owed only events of a type that readers have been seen to get.
type eventType struct {
	live, Replayed bool
	Private        bool // a reader has got one that the witness has not
}

// typeOf keeps empty events and endings apart from the others of their type, since they may be meant for one stream alone.
func typeOf(e *wire.Event) string {
	if IsControl(e) {
		return e.Kind() + "\ncontrol"
	}
	return e.Kind()
}

// NewLog returns an empty log for a target that has been restarted so many times.
func NewLog(i Identity, restarts int) *Log {
	return &Log{
		Identity: i, restarts: restarts, Keys: map[string]int{}, IDs: map[string]int{}, data: map[string]int{}, types: map[string]*eventType{},
		routine: map[string]bool{}, usual: map[string]bool{},
	}
}

// Entry returns event n.
func (r *Log) Entry(n int) *Entry { return r.Entries[n-1] }

// Add records an event of the witness whose first entry is, or will be, number first.
func (r *Log) Add(e *wire.Event, first int) {
	known := r.Keys[r.Key(e)]
	switch {
	case !r.IsOfFeed(e), IsControl(e) && known == 0 && r.knowsID(e): // such as an empty keep-alive that repeats the newest id
		r.addRoutine(e)
		return
	case known > 0 && !r.ByID:
		r.Entry(known).Ambiguous = true
		return
	case known >= first:
		return // a reader shows the duplicate too
	case known > 0:
		// The witness is still being sent old events, so the places of those before are unknown.
		for _, earlier := range r.Entries[first-1:] {
			earlier.Ambiguous = true
		}
		return
	}
	if r.types[typeOf(e)] == nil {
		r.types[typeOf(e)] = &eventType{}
	}
	n := len(r.Entries) + 1
	r.Entries = append(r.Entries, &Entry{Event: e, OfType: r.types[typeOf(e)], Begins: n == first, SharesID: r.ByID && n > 1 && r.Entry(n-1).LastID == e.LastID})
	r.Keys[r.Key(e)] = n
	addUnique(r.IDs, r.OwnID(e), n)
	addUnique(r.data, e.Data(), n)
}

func addUnique(numbers map[string]int, key string, n int) {
	if _, taken := numbers[key]; taken {
		n = 0
	}
	numbers[key] = n
}

// addRoutine notes an event that has come where there was no gap, so that it announces none.
func (r *Log) addRoutine(e *wire.Event) {
	const most = 1000
	r.routine[e.Kind()] = true
	if len(r.usual) < most {
		r.usual[e.Kind()+"\n"+e.Data()] = true
	}
}

// Number returns that of an event; 0 if it is not recorded, or cannot be told from another.
func (r *Log) Number(e *wire.Event) int {
	if n := r.Keys[r.Key(e)]; n > 0 && !r.Entry(n).Ambiguous {
		return n
	}
	return 0
}

// HasOwnData reports whether no other entry has the data of entry n.
func (r *Log) HasOwnData(n int) bool { return r.data[r.Entry(n).Data()] == n }

// resembled returns the entry that a replay may have sent with other data or without its id; 0 if there is none.
func (r *Log) resembled(e *wire.Event) int {
	id := r.OwnID(e)
	byID, knownID := r.IDs[id]
	for _, n := range []int{r.data[e.Data()], byID} {
		// An event with an unknown id is older or newer than the record, whatever its data.
		if n > 0 && (id == "" || knownID) && r.Entry(n).Kind() == e.Kind() {
			return n
		}
	}
	return 0
}

// IsForeign reports whether an event is none of the feed's, recorded or not.
func (r *Log) IsForeign(e *wire.Event) bool {
	if r.Keys[r.Key(e)] > 0 {
		return false
	}
	return !r.IsOfFeed(e) || r.types[typeOf(e)] == nil || r.ByID && r.knowsID(e)
}

// IsUnrecorded reports whether an event is one of the feed's that the log does not have.
func (r *Log) IsUnrecorded(e *wire.Event) bool { return r.Keys[r.Key(e)] == 0 && !r.IsForeign(e) }

func (r *Log) knowsID(e *wire.Event) bool {
	_, known := r.IDs[r.OwnID(e)]
	return known
}

// Witnessed is a log, and the part of it that one witness has got.
type Witnessed struct {
	*Log
	First int // the number of the witness's first entry
}

// Counts reports whether the latest ids count the events.
func (w Witnessed) Counts() bool {
	const sample = 3
	if len(w.Entries) < w.First+sample {
		return false
	}
	prefix, newest, ok := SplitCounter(w.Entry(len(w.Entries)).LastID)
	for back := 1; ok && back <= sample; back++ {
		ok = w.Entry(len(w.Entries)-back).LastID == prefix+strconv.Itoa(newest-back)
	}
	return ok
}

// Predates reports whether the id of an event shows that it came before the witness was opened.
func (w Witnessed) Predates(e *wire.Event) bool {
	if !w.ByID || !w.Counts() {
		return false
	}
	prefix, counter, ok := SplitCounter(e.LastID)
	ownPrefix, firstOwn, _ := SplitCounter(w.Entry(w.First).LastID)
	return ok && prefix == ownPrefix && counter < firstOwn
}
