package application

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance/internal/defect/reducer"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
)

// An edit is a change to the application that may remove a difference. It counts only once the recording has held with it.
type edit struct {
	words string
	// lines has the edited frames of the steps that it changes.
	lines map[int]scenario.Frame
	// added has the steps that it puts before some lines.
	added map[int]scenario.Step
	// respelling has made the edit; nil if it is of another kind.
	respelling *respelling
}

func (e *edit) applied(sc *scenario.Scenario) *scenario.Scenario {
	edited, stale := *sc, e.changedHeaders(sc)
	edited.Steps = nil
	for _, st := range sc.Steps {
		if added, has := e.added[st.Line]; has {
			edited.Steps = append(edited.Steps, added)
		}
		if f, changed := e.lines[st.Line]; changed {
			st.Frame = f
		}
		if stale := stale[bodyKey(st)]; st.AwaitsMessage() && stale != nil {
			st.Outcomes = slices.Clone(st.Outcomes)
			reducer.DroppingHeaders(func(*scenario.Step, scenario.Header) bool { return true }, stale...)(&st)
		}
		edited.Steps = append(edited.Steps, st)
	}
	return &edited
}

func bodyKey(st scenario.Step) string {
	body, _ := bodyOf(st)
	return body
}

// changedHeaders returns by body the headers that the edit changes in a SEND. A consumer can no longer expect them as they were.
func (e *edit) changedHeaders(sc *scenario.Scenario) map[string][]string {
	changed := map[string][]string{}
	for _, st := range sc.Steps {
		f, isEdited := e.lines[st.Line]
		for _, h := range st.Frame.Headers {
			if name := h.Name.String(); isEdited && st.Sends("SEND") && !h.Absent && (f.Value(name) == nil || f.Get(name) != h.Value.String()) {
				changed[bodyKey(st)] = append(changed[bodyKey(st)], name)
			}
		}
	}
	return changed
}

// withHost gives each CONNECT the host of the broker's profile.
func withHost(sc *scenario.Scenario, host string) *edit {
	return newEdit(sc, func(st *scenario.Step) {
		if st.Sends("CONNECT", "STOMP") {
			st.Frame.Set("host", scenario.Literal(host))
		}
	})
}

// newEdit returns nil if change changes nothing. It words the edit by the headers that come and go.
func newEdit(sc *scenario.Scenario, change func(*scenario.Step)) *edit {
	e, edited := &edit{lines: map[int]scenario.Frame{}}, sc.Edited(func(st *scenario.Step) {
		if st.Do == scenario.Send {
			change(st)
		}
	})
	var added, removed changes
	was, is := sc.WithRealNames().Steps, edited.WithRealNames().Steps
	for i, st := range edited.Steps {
		if st.Do != scenario.Send || st.String() == sc.Steps[i].String() {
			continue
		}
		e.lines[st.Line] = st.Frame
		for _, h := range is[i].Frame.Headers {
			if was[i].Frame.Get(h.Name.String()) != h.Value.String() {
				added.note(h.String(), h.Name.String(), st.Frame.Command)
			}
		}
		for _, h := range was[i].Frame.Headers {
			if name := h.Name.String(); !h.Absent && is[i].Frame.Value(name) == nil {
				removed.note(name, name, st.Frame.Command)
			}
		}
	}
	var names []string
	for _, c := range removed {
		names = append(names, c.name)
	}
	switch e.words = added.String(); {
	case len(e.lines) == 0:
		return nil
	case added == nil && removed != nil:
		e.words = strings.Join(removed[0].commands, " and ") + " without " + strings.Join(names, " and ")
	case removed != nil:
		e.words += ", in place of " + strings.Join(names, " and ")
	}
	return e
}

// changes are headers with the commands whose frames gain or lose them. Each name has one example.
type changes []change

type change struct {
	example, name string
	commands      []string
}

func (c *changes) note(example, name, command string) {
	i := slices.IndexFunc(*c, func(known change) bool {
		return known.name == name && (name != "destination" || known.example == example)
	})
	if i < 0 {
		i, *c = len(*c), append(*c, change{example: example, name: name})
	}
	if command == "STOMP" {
		command = "CONNECT"
	}
	if !slices.Contains((*c)[i].commands, command) {
		(*c)[i].commands = append((*c)[i].commands, command)
	}
}

func (c changes) String() string {
	var parts []string
	for i, one := range c {
		if i+1 < len(c) && slices.Equal(one.commands, c[i+1].commands) {
			parts = append(parts, one.example+" and")
		} else {
			parts = append(parts, one.example+" in "+strings.Join(one.commands, " and ")+",")
		}
	}
	return strings.TrimSuffix(strings.Join(parts, " "), ",")
}

// advise returns the first edit with which the steps hold and keep their meaning, and whether they go on holding; nil if there is none.
func (e *examiner) advise(sc *scenario.Scenario, d *scripted.Difference) (*edit, triage.Outcome) {
	const most = 24
	// Where leaving a header out is enough, a spelling that the broker ignores would hold as well.
	edits := slices.Concat(removals(sc, d), e.respellings(sc), []*edit{subscribingToReplies(sc), e.asTopics(sc)}, e.renamings(sc))
	if d.Kind == result.DifferenceRefused {
		edits = slices.Insert(edits, 0, withHost(sc, e.Host()))
	}
	var distinct []*edit
	for _, one := range edits {
		if one != nil && len(distinct) < most && !slices.ContainsFunc(distinct, func(other *edit) bool { return other.words == one.words }) {
			distinct = append(distinct, one)
		}
	}
	hold := func(edits []*edit) []bool {
		held := make([]bool, len(edits))
		triage.SideBySide(len(edits), atOnce, func(i int) { held[i] = scripted.Replay(e.T.T, edits[i].applied(sc), 2*e.hasty()).Held() })
		return held
	}
	for some := range slices.Chunk(distinct, atOnce) {
		for i, held := range hold(some) {
			if edited := some[i].applied(sc); held && e.keepsFeatures(sc, edited) && e.otherSharing(sc, edited) == nil && e.keepsValues(sc, some[i]) {
				return some[i], triage.If(slices.Contains(hold(slices.Repeat(some[i:i+1], steadyPlays(d)-1)), false))
			}
		}
	}
	return nil, triage.Undecided
}

// keepsValues reports whether the recorded values mean the same after an edit, in what the recorded traffic may not have shown.
func (e *examiner) keepsValues(sc *scenario.Scenario, one *edit) bool {
	return e.servesLateConsumers(sc, one) && e.keepsClientsApart(sc, one)
}

// ownWork says what is left to the application where no edit removes a difference; empty if Assay cannot tell.
func ownWork(least *scenario.Scenario, d *scripted.Difference) string {
	asksPrivately := func(st scenario.Step) bool {
		return st.Sends("SEND") && strings.HasPrefix(st.Frame.Get("reply-to"), "/temp-")
	}
	switch {
	case d.Headers != nil:
		return fmt.Sprintf("That is harmless if the application never reads %s in a MESSAGE, not even to pick a handler. Search its code for that. "+
			"If it does not, delete the header from what the recording expects.", english.OxfordWordSeries(d.Headers, "or"))
	case d.Kind == result.DifferenceMissing && slices.ContainsFunc(least.Steps, asksPrivately):
		return "No temporary queue that Assay knows is private to its connection there. Give each caller a reply queue with a name that no " +
			"other has, subscribe to it before the first request, and have the broker delete it."
	}
	return ""
}

// removals leave out one header each. That is advice only where the header itself is in the broker's way.
func removals(sc *scenario.Scenario, d *scripted.Difference) (edits []*edit) {
	if d.Kind != result.DifferenceRefused && d.Kind != result.DifferenceMissing {
		return nil
	}
	for _, st := range sc.Steps {
		for _, h := range st.Frame.Headers {
			if name := h.Name.String(); isOptional(&st, h) && isOption(&st, h) && name != "selector" && name != "host" {
				edits = append(edits, newEdit(sc, func(st *scenario.Step) { st.Frame.Remove(name) }))
			}
		}
	}
	return edits
}

// subscribingToReplies subscribes to each temporary queue that a client only names in reply-to; nil if there is none.
func subscribingToReplies(sc *scenario.Scenario) *edit {
	e, subscribed := &edit{added: map[int]scenario.Step{}}, map[string]bool{}
	for _, st := range sc.Steps {
		if st.Sends("SUBSCRIBE") {
			subscribed[st.Of+" "+st.Frame.Get("destination")] = true
		}
		if address := st.Frame.Get("reply-to"); strings.HasPrefix(address, "/temp-") && !subscribed[st.Of+" "+address] {
			subscribe := scenario.Frame{Command: "SUBSCRIBE"}
			subscribe.Set("id", st.Frame.Value("reply-to"))
			subscribe.Set("destination", st.Frame.Value("reply-to"))
			// A negative line is no other step's.
			e.added[st.Line], subscribed[st.Of+" "+address] = scenario.Step{Line: -st.Line, Do: scenario.Send, Of: st.Of, Frame: subscribe}, true
			e.words = "a SUBSCRIBE to " + strings.ReplaceAll(address, fresh, "") + " before the first SEND that names it in reply-to"
		}
	}
	if len(e.added) == 0 {
		return nil
	}
	return e
}
