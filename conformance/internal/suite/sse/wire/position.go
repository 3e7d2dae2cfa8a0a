package wire

import "time"

// An IDPlace is where a server writes the id of an event.
type IDPlace int

// The places. A block without data sets the last event id too (HTML, "dispatch the event").
const (
	InEvent     IDPlace = iota
	BlockBefore         // in a block of its own, before the event
	BlockBehind         // in a block of its own, behind one or more events
	EventBehind         // in the member http.id of an event of its own, behind one or more events
)

// Follows reports whether an id comes later than its event.
func (p IDPlace) Follows() bool { return p == BlockBehind || p == EventBehind }

// ReadIDsAt gives each event from now on the id with which a client resumes once it has read that event and its id. An event that is only
// a position is left out of Events.
func (st *Stream) ReadIDsAt(p IDPlace) { st.Blocks.idPlace = p }

// giveID sets the id of an event that has just ended.
func (r *blockReader) giveID(e *Event) {
	e.LastID, r.previous = r.lastID, e
	switch {
	case len(e.IDLines) > 0:
	case r.idPlace == BlockBefore:
		e.TakesID = r.lastID != r.givenID
	case r.idPlace == BlockBehind:
		e.LastID = ""
	}
	r.givenID = r.lastID
}

// takeBareID notes the id of a block without data.
func (r *blockReader) takeBareID(at time.Time) {
	// An id that is sent again, as a keep-alive, is not that of the event before it.
	e := r.previous
	ofEvent := r.idPlace == BlockBehind && e != nil && !e.HasID() && r.lastID != r.givenID
	if ofEvent {
		e.LastID, e.TakesID = r.lastID, true
	}
	if len(r.BareIDs) < maxWebComments {
		r.BareIDs = append(r.BareIDs, BareID{ID: r.lastID, Events: r.events, At: at, OfEvent: ofEvent})
	}
}

func (st *Stream) add(e *Event) {
	if st.Blocks.idPlace != EventBehind || e.LastID == "" || e.Kind() == st.T.HTTP().Gap.Event {
		st.Events = append(st.Events, e)
	} else if st.lacksPosition() {
		st.Events[len(st.Events)-1].LastID = e.LastID
	}
}

func (st *Stream) lacksPosition() bool {
	return len(st.Events) > 0 && st.Events[len(st.Events)-1].LastID == ""
}

// awaitPosition reads on, so that no caller sees an event before its position has had time to come.
func (st *Stream) awaitPosition() {
	deadline := time.Now().Add(st.T.Timing().Quiet)
	for st.lacksPosition() && st.pull(deadline) {
	}
}
