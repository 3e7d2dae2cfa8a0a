package cases

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// A wayOut is how a client leaves: what it does with its subscriptions, and then with its connection.
type wayOut struct {
	Unsubscribe unsubscribing `json:"unsubscribe,omitempty"`
	End         connectionEnd `json:"end"`
}

// An unsubscribing is how a client ends its subscriptions. Its UNSUBSCRIBE is plain: it has no header of the feature.
type unsubscribing string

const (
	noUnsubscribe        unsubscribing = ""
	confirmedUnsubscribe unsubscribing = "with-receipt"
	hastyUnsubscribe     unsubscribing = "without-receipt"
)

// A connectionEnd is what becomes of the connection of a client that leaves.
type connectionEnd string

const (
	byDisconnect   connectionEnd = "disconnect"
	byClose        connectionEnd = "close"
	byReset        connectionEnd = "reset"
	byCutFrame     connectionEnd = "cut-frame"
	byInvalidFrame connectionEnd = "invalid-frame"
	byRefusal      connectionEnd = "refusal"
	bySilence      connectionEnd = "silence"
	staysConnected connectionEnd = "none"
)

var connectionEnds = map[connectionEnd]struct {
	subject, does string        // in a headline
	control       connectionEnd // the most similar end that is plainer
}{
	byDisconnect:   {"a client", "disconnects", ""},
	byClose:        {"a client", "closes its connection without DISCONNECT", byDisconnect},
	byReset:        {"a client", "resets its connection", byClose},
	byCutFrame:     {"a connection", "ends inside a frame", byClose},
	byInvalidFrame: {"a connection", "ends with an invalid frame", byClose},
	byRefusal:      {"a connection", "ends with a COMMIT of an unknown transaction", byClose},
	bySilence:      {"a client", "is dropped for missing heart-beats", byClose},
	staysConnected: {"a client", "stays connected", byDisconnect},
}

func allWaysOut() (ways []wayOut) {
	for _, end := range []connectionEnd{byDisconnect, byClose, byReset, byCutFrame, byInvalidFrame, byRefusal, bySilence} {
		ways = append(ways, wayOut{End: end})
	}
	for _, end := range []connectionEnd{byDisconnect, byClose, byReset, staysConnected} {
		ways = append(ways, wayOut{confirmedUnsubscribe, end}, wayOut{hastyUnsubscribe, end})
	}
	return ways
}

// controls returns the ways that are plainer in one respect.
func (w wayOut) controls() (ways []wayOut) {
	switch {
	case w.Unsubscribe == hastyUnsubscribe:
		ways = append(ways, wayOut{confirmedUnsubscribe, w.End})
	case w.Unsubscribe == confirmedUnsubscribe && w.End != staysConnected:
		ways = append(ways, wayOut{End: w.End})
	}
	if end := connectionEnds[w.End].control; end != "" {
		ways = append(ways, wayOut{w.Unsubscribe, end})
	}
	return ways
}

// when returns the clause of a headline. removers are the headers that the feature could have added to an UNSUBSCRIBE.
func (w wayOut) when(removers []string) string {
	end := connectionEnds[w.End]
	if w.Unsubscribe == noUnsubscribe {
		return end.subject + " " + end.does
	}
	lacking := slices.Clone(removers)
	if w.Unsubscribe == hastyUnsubscribe {
		lacking = append(lacking, "receipt")
	}
	frame := "UNSUBSCRIBE"
	if len(lacking) > 0 {
		frame += " without " + strings.Join(lacking, " or ")
	}
	return end.subject + " sends " + frame + " and " + end.does
}

// steps returns those with which a client leaves, followed by a pause in which the broker can notice that.
func (w wayOut) steps(d departure, pause scenario.Duration) []scenario.Step {
	steps := []scenario.Step{d.step(scenario.Sync)}
	if w.Unsubscribe != noUnsubscribe {
		for _, id := range d.subscriptionIDs() {
			st := d.send("UNSUBSCRIBE")
			st.Frame.Set("id", id)
			st.Unordered = w.Unsubscribe == hastyUnsubscribe
			steps = append(steps, st)
		}
	}
	wait := d.step(scenario.Wait)
	wait.Time = pause
	return append(append(steps, w.End.steps(d)...), wait)
}

func (e connectionEnd) steps(d departure) []scenario.Step {
	behind := func(last string, end scenario.Action) []scenario.Step {
		write, answer := d.send(""), d.step(scenario.Expect)
		write.Frame.Body, write.Unordered = scenario.Literal(last), true
		answer.Outcomes = []scenario.Outcome{{Frame: scenario.Frame{Command: "ERROR"}}, {Event: scenario.Closes}, {Event: scenario.Anything}}
		answer.Time = scenario.Duration{Times: 1, Deadline: "quiet"}
		return []scenario.Step{write, answer, d.step(end)}
	}
	switch e {
	case byDisconnect:
		return []scenario.Step{d.send("DISCONNECT"), d.step(scenario.Close)}
	case byClose:
		return []scenario.Step{d.step(scenario.Close)}
	case byReset:
		return []scenario.Step{d.step(scenario.Drop)}
	case byCutFrame:
		return behind("SEND\ndestin", scenario.HangUp)
	case byInvalidFrame:
		return behind("SEND\n\n\x00", scenario.Close)
	case byRefusal:
		return behind("COMMIT\ntransaction:unknown\n\n\x00", scenario.Close)
	case bySilence:
		dropped := d.step(scenario.Expect)
		dropped.Outcomes = []scenario.Outcome{{Event: scenario.Closes}, {Event: scenario.Nothing, Then: scenario.Unsupported, Why: "the broker keeps a silent client"}}
		dropped.Time = scenario.Duration{Fixed: longestSilence}
		return []scenario.Step{dropped, d.step(scenario.Close)}
	}
	return nil
}
