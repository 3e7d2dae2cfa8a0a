package wire

import (
	"encoding/json"
	"slices"
	"strconv"
)

// blockAtMerge ends the case if e may stand for several events of the bus. From the dialect bounded on, a daemon joins consecutive text
// deltas into one frame with the last of their ids (EVENTBUS-SSE-001), and every check of ids and counts expects a frame for each event.
func (st *Stream) blockAtMerge(e *Event) {
	// A probe cannot tell bounded from later, so later excludes merging only if the user has named it.
	guessed := st.T.Version() == "later" && st.T.Profile().Versions == nil
	if st.T.Version() != "bounded" && !guessed {
		return
	}
	if next, known := nextID(st.after, st.Events); known && e.ID() > next && isTextDelta(e) {
		st.T.Blocked("prerequisite", "event %d is a text delta where id %d was due, so the daemon may have merged deltas, as the dialect bounded "+
			"allows; make http.publish and http.burst emit other events, or start qwen serve with QWEN_SERVE_SSE_COALESCE_MS=0", e.ID(), next)
	}
}

// nextID returns the id that is due on a stream with that cursor and those frames so far, if they tell.
func nextID(cursor string, frames []*Event) (id int64, known bool) {
	for _, e := range slices.Backward(frames) {
		if !e.Synthetic() {
			return e.ID() + 1, true
		}
		if earliest, named := e.Number("earliestAvailableId"); named {
			return int64(earliest), true
		}
	}
	id, err := strconv.ParseInt(cursor, 10, 64)
	return id + 1, err == nil
}

func isTextDelta(e *Event) bool {
	var update struct {
		SessionUpdate string
		Content       struct{ Type string }
	}
	return e.Kind() == "session_update" && json.Unmarshal(e.Members()["update"], &update) == nil && update.Content.Type == "text" &&
		(update.SessionUpdate == "agent_message_chunk" || update.SessionUpdate == "agent_thought_chunk")
}
