package wire

import "time"

// FoldPositions is for a feed that sends its position in an event of its own, behind one or more events without an id. From now on such an
// event is left out of Events, and the one before it takes its id, as a client of that feed would take it.
func (st *Stream) FoldPositions() { st.positionFollows = true }

func (st *Stream) add(e *Event) {
	if !st.positionFollows || e.LastID == "" || e.Kind() == st.T.HTTP().Gap.Event {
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
