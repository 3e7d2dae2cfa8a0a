package diagnosis

import (
	"slices"
	"strconv"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
)

// A pace says how long a client waits between a case's own frames.
type pace struct {
	owed, connected time.Duration
	getsReceipt     func(command string) bool
}

// connectionNames returns the name that each connection of a scenario has in a transcript.
func connectionNames(sc *scenario.Scenario) map[string]string {
	const letters = 26
	names := map[string]string{}
	for _, st := range sc.Steps {
		if n := len(names); names[st.Of] == "" {
			names[st.Of] = string(rune('a' + n%letters))
			if n >= letters {
				names[st.Of] += strconv.Itoa(1 + n/letters)
			}
		}
	}
	return names
}

// steps puts the waits of a client between the frames of a scenario. No wait can fail, and none adds a header or moves a packet. whole is
// false if the steps end early, at an ACK or a NACK whose message nobody sends.
func (p pace) steps(sc *scenario.Scenario) (steps []scenario.Step, whole bool) {
	names, opened := connectionNames(sc), map[string]bool{}
	for i, st := range sc.Steps {
		conn := names[st.Of]
		if !opened[conn] {
			opened[conn], steps = true, append(steps, scenario.Step{Do: scenario.Open, Of: conn})
		}
		if i > 0 && (sc.Steps[i-1].Of != st.Of || st.Ends()) {
			steps = append(steps, scenario.Step{Do: scenario.Settle, Of: names[sc.Steps[i-1].Of]})
		}
		if message := st.Frame.Settles; message != "" {
			send := slices.IndexFunc(sc.Steps, func(other scenario.Step) bool { return other.Capture == message })
			if send < 0 {
				return steps, false
			}
			arrival := waitFor(conn, scenario.Frame{Command: "MESSAGE", Body: sc.Steps[send].Frame.Body}, p.owed, scenario.End)
			arrival.Capture = message
			steps = append(steps, arrival)
		}
		st.Of, st.Packing.Exact, st.Time.Fixed = conn, true, p.owed/5
		steps = append(steps, st)
		if rest := sc.Steps[i+1:]; !st.Ends() && len(rest) > 0 && !rest[0].Packing.Packed {
			steps = append(steps, p.answerTo(st))
		}
	}
	return steps, true
}

// answerTo returns the step that waits for the answer which a frame asks for.
func (p pace) answerTo(st scenario.Step) scenario.Step {
	switch {
	case st.Sends("CONNECT"):
		return waitFor(st.Of, scenario.Frame{Command: "CONNECTED"}, p.connected, "")
	case st.Frame.Value("receipt") != nil && p.getsReceipt(st.Frame.Command):
		return waitFor(st.Of, scenario.Frame{Command: "RECEIPT"}, p.owed, "")
	}
	return scenario.Step{Do: scenario.Wait, Time: scenario.Duration{Fixed: scripted.PacketGap}}
}

func waitFor(conn string, f scenario.Frame, within time.Duration, otherwise scenario.Ending) scenario.Step {
	return scenario.Step{
		Do: scenario.Expect, Of: conn, Quantity: scenario.Some, Time: scenario.Duration{Fixed: within},
		Outcomes: []scenario.Outcome{{Frame: f}, {Event: scenario.Anything, Then: otherwise}},
	}
}

func awaitsSession(st scenario.Step) bool {
	return st.Do == scenario.Expect && st.Outcomes[0].Frame.Command == "CONNECTED"
}
