package application

import (
	"slices"

	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// With one client, a subscription needs no name. So a recording may hold with an edit after which two services share one queue, and a
// subscription whose name an edit touches is tried beside that of a second client.

// keepsClientsApart reports whether a client that differs from a recorded one only in its names still gets its own copy of a message.
func (e *examiner) keepsClientsApart(sc *scenario.Scenario, one *edit) bool {
	r := one.respelling
	if r == nil || !namesSubscription(r.from) && !namesSubscription(r.to) {
		return true
	}
	pairs := e.pairsOfClients(sc, one)
	apart := make([]bool, len(pairs))
	triage.SideBySide(len(pairs), atOnce, func(i int) {
		same := r.of(pairs[i])
		apart[i] = same == nil || e.sharingOn(e.T.T, same.applied(pairs[i])) == copies || !e.wereApart(pairs[i], r.from)
	})
	return !slices.Contains(apart, false)
}

// wereApart is false if the two share a message on the original broker too, or do so here even without any spelling. The edit is then
// not the cause.
func (e *examiner) wereApart(pair *scenario.Scenario, spelling scenario.Spelling) bool {
	if e.control != nil && e.sharingOn(e.control, pair) == shares {
		return false
	}
	plain := pair.Edited(func(st *scenario.Step) {
		for _, h := range headersOf(spelling, st.Frame.Command) {
			st.Frame.Remove(h.Name.String())
		}
	})
	return e.sharingOn(e.T.T, plain) != shares
}

// pairsOfClients returns openings for [examiner.sharingOn]. Each has a subscription that the edit changes, and the same of another client.
func (e *examiner) pairsOfClients(sc *scenario.Scenario, one *edit) (pairs []*scenario.Scenario) {
	openers, seen := map[string]scenario.Frame{}, map[string]bool{}
	names := slices.Concat(e.namingHeaders(), nameHeaders(one.respelling.from), nameHeaders(one.respelling.to))
	for _, st := range sc.Steps {
		if connects(st) {
			openers[st.Of] = st.Frame
		}
		if _, isEdited := one.lines[st.Line]; !isEdited || !st.Sends("SUBSCRIBE") || !uses(st.Frame, one.respelling.from) {
			continue
		}
		send := scenario.Frame{Command: "SEND"}
		send.Set("destination", st.Frame.Value("destination"))
		if i := slices.IndexFunc(sc.Steps, reaching(sc, st)); i >= 0 {
			send = routing(sc.Steps[i].Frame)
		} else if isPattern(send.Get("destination")) {
			continue
		}
		first := subscriber{connect: openers[st.Of], subscribe: takingAll(st.Frame)}
		for _, second := range namesakes(first, names) {
			if pair := opening(first, second, send); !seen[pair.Format()] && len(pairs) < mostTried {
				pairs, seen[pair.Format()] = append(pairs, pair), true
			}
		}
	}
	return pairs
}

// takingAll returns a SUBSCRIBE that gets each message, and needs no ACK.
func takingAll(subscribe scenario.Frame) scenario.Frame {
	subscribe.Headers = slices.DeleteFunc(slices.Clone(subscribe.Headers), func(h scenario.Header) bool {
		return slices.Contains([]string{"selector", "ack", "receipt"}, h.Name.String())
	})
	return subscribe
}

// namesakes returns a client with other names throughout and, if its CONNECT has a name, one that differs only there. The id of a
// subscription stays the same unless it is the only name, since libraries count their ids from one start.
func namesakes(s subscriber, names []string) []subscriber {
	connect, hasName := withOtherNames(s.connect, names)
	subscribe, isNamed := withOtherNames(s.subscribe, names)
	if !isNamed {
		subscribe.Set("id", another(s.subscribe.Value("id")))
	}
	if !hasName {
		return []subscriber{{connect, subscribe}}
	}
	return []subscriber{{connect, subscribe}, {connect, s.subscribe}}
}

// nameHeaders returns the headers in which a spelling has a name.
func nameHeaders(s scenario.Spelling) (names []string) {
	for _, h := range slices.Concat(headersOf(s, "CONNECT"), headersOf(s, "SUBSCRIBE")) {
		if isName(h.Value) {
			names = append(names, h.Name.String())
		}
	}
	return names
}

// withOtherNames changes the values of some headers, and reports whether the frame has one of them.
func withOtherNames(f scenario.Frame, names []string) (other scenario.Frame, has bool) {
	other = f
	other.Headers = slices.Clone(f.Headers)
	for _, name := range names {
		if f.Value(name) != nil {
			other.Set(name, another(f.Value(name)))
			has = true
		}
	}
	return other, has
}

func another(name scenario.Text) scenario.Text {
	return slices.Concat(name, scenario.Literal("-assay"))
}
