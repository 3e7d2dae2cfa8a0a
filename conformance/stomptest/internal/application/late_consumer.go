package application

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
)

// A consumer that waits gets a message whatever its lifetime. So a recording may hold with an edit that loses each message which has to
// wait, and the values that an edit gives a SEND are tried with a consumer that comes late.

// A replacement has the headers that an edit takes from one SEND, and those that it gives it.
type replacement struct{ old, new []scenario.Header }

func (r replacement) String() string { return fmt.Sprint(r.old, r.new) }

// mostTried bounds the values, and the subscriptions, with which one edit is tried.
const mostTried = 2 * atOnce

// replacements returns the shortest ones, since a value with a meaning of its own is short: 0 or -1.
func (e *edit) replacements(sc *scenario.Scenario) (all []replacement) {
	lacking := func(f, other scenario.Frame) []scenario.Header {
		return slices.DeleteFunc(slices.Clone(f.Headers), func(h scenario.Header) bool {
			return slices.ContainsFunc(other.Headers, sameAs(h)) || slices.Contains([]string{"destination", "reply-to"}, h.Name.String())
		})
	}
	for _, st := range sc.Steps {
		if f, isEdited := e.lines[st.Line]; isEdited && st.Sends("SEND") {
			if r := (replacement{lacking(st.Frame, f), lacking(f, st.Frame)}); len(r.old)+len(r.new) > 0 {
				all = append(all, r)
			}
		}
	}
	slices.SortFunc(all, func(a, b replacement) int {
		return cmp.Or(cmp.Compare(len(a.String()), len(b.String())), strings.Compare(a.String(), b.String()))
	})
	all = slices.CompactFunc(all, func(a, b replacement) bool { return a.String() == b.String() })
	return all[:min(len(all), mostTried)]
}

// due returns the time from now that one of the headers names, if one does.
func (r replacement) due() (d time.Duration, isTime bool) {
	for _, h := range slices.Concat(r.old, r.new) {
		if d, isTime = fromNow(h.Value); isTime {
			break
		}
	}
	return d, isTime
}

// A fate says what a late consumer finds of a message. It is empty if the play was not decided.
type fate string

const (
	waiting fate = "waiting"
	gone    fate = "gone"
)

// servesLateConsumers reports whether each message meets, with the headers of an edit, the fate that its recorded headers have meant.
func (e *examiner) servesLateConsumers(sc *scenario.Scenario, one *edit) bool {
	all := one.replacements(sc)
	same := make([]bool, len(all))
	triage.SideBySide(len(all), atOnce, func(i int) { same[i] = e.keepsFate(all[i]) })
	return !slices.Contains(same, false)
}

func (e *examiner) keepsFate(r replacement) bool {
	const clockSkew = 500 * time.Millisecond
	due, isTime := r.due()
	pause := clockSkew
	if due <= e.patient() {
		pause += max(0, due)
	}
	keepsPlainMessages := func(t *conformance.T) bool { return e.fateOn(t, nil, pause) == waiting }
	var meant fate
	if e.control != nil {
		if meant = e.fateOn(e.control, r.old, pause); meant == gone && !keepsPlainMessages(e.control) {
			meant = ""
		}
	}
	// Only the original broker can tell whether a time is the end of a message or its beginning. Any other value has to let it wait.
	if meant == "" && !isTime {
		meant = waiting
	}
	return meant == "" || e.fateOn(e.T.T, r.new, pause) == meant || !keepsPlainMessages(e.T.T)
}

// fateOn sends a message with some headers to a queue of Assay's own, and subscribes after a pause.
func (e *examiner) fateOn(t *conformance.T, headers []scenario.Header, pause time.Duration) fate {
	var sent, declared string
	for _, h := range headers {
		if sent += " " + h.String(); strings.HasPrefix(h.Name.String(), "x-") {
			declared += " " + h.String()
		}
	}
	const steps = "p > SEND destination:{queue}%s \"late\"\nwait %v\nc > SUBSCRIBE destination:{queue} id:1%s\nc < MESSAGE \"late\"\n"
	sc, err := experiment(fmt.Sprintf(steps, sent, pause, declared))
	if err != nil {
		return "" // a value comes from a frame of the recording
	}
	switch r := scripted.Replay(t, sc, 2*e.hasty()); {
	case r.Held():
		return waiting
	case r.Difference != nil && r.Difference.Kind == result.DifferenceMissing:
		return gone
	}
	return ""
}
