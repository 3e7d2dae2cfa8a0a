package check

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// NoteLeftOut notes an event with an id that an open stream has got and a replay has not.
func (t *T) NoteLeftOut(e *wire.Event) {
	t.noteOnce(e, "have ids, and replays leave them out. That is right only if a client may miss them")
}

// NoteSharedGreeting notes an event that an open stream gets whenever another client connects.
func (t *T) NoteSharedGreeting(e *wire.Event) {
	t.Note(result.NoteUnexplained, "whenever a client connects, a stream that is open already gets that client's greeting too (an event of type %.60q). "+
		"That is right only if it is meant for all clients", e.Kind())
}

func (t *T) noteOnce(e *wire.Event, what string) {
	const mostTypes = 3 // a server may have a type for each event
	if key := e.Kind() + what; len(t.noted) < mostTypes && !slices.Contains(t.noted, key) {
		t.noted = append(t.noted, key)
		t.Note(result.NoteUnexplained, "some events of type %.60q %s", e.Kind(), what)
	}
}

// noteUnexplained tells of the events with ids that no judge of the case has accounted for. A finding accounts for all.
func (t *T) noteUnexplained() {
	if t.IsControl || t.Verdict().Deviation() || len(t.Alone) > 0 {
		return
	}
	for _, s := range t.Streams {
		switch {
		case len(s.Got) < 2:
		case t.Witness != nil:
			t.noteAgainstWitness(s)
		default:
			for _, e := range judge.Unnumbered(s.Record(), s.Got[0], s.Newest, t.Identity()) {
				if !t.IsNamedNotice(e) {
					t.noteOnce(e, "have ids, and hold nothing that Assay has published. Only their place in a replay is judged")
				}
			}
		}
	}
}

func (t *T) noteAgainstWitness(s *feed.Reader) {
	w := t.Witness
	if !w.ByID || s == w.Stream {
		return
	}
	w.Match(s)
	if len(s.Got) < 2 {
		return
	}
	from, to := max(s.Got[0], w.First), min(s.Newest, t.Last)
	for _, e := range judge.Unnumbered(s.Record(), from, to, w.Identity) {
		if w.Keys[w.Key(e)] == 0 && w.IDs[w.OwnID(e)] == 0 && !t.IsNamedNotice(e) {
			t.noteOnce(e, onOneStream)
		}
	}
	for n := from; n < to; n++ {
		switch e := w.Entry(n); {
		case s.ByNumber[n] != nil || e.Ambiguous || e.SharesID || !w.Excuses(s, n):
		case s.Query.After != "" && n <= s.Published:
			t.NoteLeftOut(e.Event)
		default:
			t.noteOnce(e.Event, onOneStream)
		}
	}
}

const onOneStream = "have ids, and a stream got them while another did not. That is right only if they are meant for that stream"
