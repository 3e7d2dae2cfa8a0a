package session

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// IDHeader returns the header by which a step names a subscription or a transaction.
func IDHeader(st Step) string {
	if st.Sends("SUBSCRIBE", "UNSUBSCRIBE") {
		return "id"
	}
	return "transaction"
}

// ID returns the value of that header; empty if the step has none.
func ID(st Step) string { return st.Frame.Get(IDHeader(st)) }

// Label returns the id by which the other steps know the subscription or transaction of a step. It differs from [ID] only between
// [Rename] and [Spell].
func Label(st Step) string { return cmp.Or(st.Capture, ID(st)) }

// Opens reports whether a step makes a subscription or a transaction.
func Opens(st Step) bool { return st.Sends("SUBSCRIBE", "BEGIN") && !st.Doubtful && !IsVisit(st) }

// IsPlainID reports whether an id is like s0 or t1.
func IsPlainID(id string) bool {
	stem := strings.TrimRight(id, "0123456789")
	return stem != id && len(id) <= len("s99") && (stem == "s" || stem == "t")
}

// Rename gives another id to what a step opens; empty: a plain one. The other steps follow at [Spell].
func Rename(st *Step, id string) {
	st.Capture = Label(*st)
	st.Frame.Set(IDHeader(*st), scenario.Literal(id))
}

// A handle is an id of a subscription or a transaction, on one connection.
type handle struct{ conn, header, id string }

// Spell carries each spelling through a session: every step gets the id of the step that has opened its subscription or transaction, and
// the first suffix that its destination has anywhere. An id that is in use gives way to a plain one. Sessions that play alike then
// have the same text.
func Spell(steps []Step) []Step {
	suffixes := map[string]string{}
	for _, st := range steps {
		suffixes[Destination(st)] = cmp.Or(suffixes[Destination(st)], Suffix(st))
	}
	ids := spelling{latest: map[handle]string{}, open: map[handle]string{}}
	return Edit(steps, func(st *Step) {
		ids.follow(st)
		if suffix := suffixes[Destination(*st)]; suffix != "" {
			SetSuffix(st, suffix)
		}
		slices.SortStableFunc(st.Frame.Headers, func(a, b scenario.Header) int { return placeOf(a) - placeOf(b) })
	})
}

// headerOrder is that on the wire. The empty name stands for the user's headers.
var headerOrder = []string{"id", "destination", "ack", "content-type", "", RepeatedHeader, TagHeader, "transaction", "receipt", "content-length"}

func placeOf(h scenario.Header) int {
	if at := slices.Index(headerOrder, h.Name.String()); at >= 0 {
		return at
	}
	return slices.Index(headerOrder, "")
}

type spelling struct {
	latest map[handle]string // the id of each label
	open   map[handle]string // the destination of each open subscription, and the open transactions
}

func (s spelling) follow(st *Step) {
	label := handle{st.Of, IDHeader(*st), Label(*st)}
	own := handle{st.Of, label.header, cmp.Or(s.latest[label], label.id)}
	st.Capture = ""
	switch {
	case Connects(*st):
		maps.DeleteFunc(s.open, func(h handle, _ string) bool { return h.conn == st.Of })
	case Opens(*st):
		own.id = s.free(label, ID(*st))
		s.latest[label], s.open[own] = own.id, Destination(*st)
		st.Frame.Set(own.header, scenario.Literal(own.id))
	case st.Sends("UNSUBSCRIBE") && ID(*st) == "":
		if destination := s.open[own]; destination != "" {
			SetDestination(st, destination)
		}
		maps.DeleteFunc(s.open, func(h handle, destination string) bool { return h.conn == st.Of && destination == Destination(*st) })
	case label.id != "":
		st.Frame.Set(own.header, scenario.Literal(own.id))
		if st.Sends("UNSUBSCRIBE", "COMMIT", "ABORT") && !st.Doubtful {
			delete(s.open, own)
		}
	}
}

// free returns the wanted id, or a plain one if that is empty or in use.
func (s spelling) free(label handle, wanted string) string {
	isFree := func(id string) bool {
		_, taken := s.open[handle{label.conn, label.header, id}]
		return id != "" && !taken
	}
	if !isFree(wanted) && IsPlainID(label.id) {
		wanted = label.id
	}
	stem := map[string]string{"id": "s", "transaction": "t"}[label.header]
	for n := 1; !isFree(wanted); n++ {
		wanted = fmt.Sprint(stem, n)
	}
	return wanted
}
