package reduce

import (
	"slices"

	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
)

// Taking a feature out of a session also makes the session shorter. A fault that counts frames, such as one that loses every ninth
// RECEIPT, would so seem to need whichever frames were there. The controls in this file keep the number of frames.

// ManyFrames is what such a fault needs. No session is kept clear of it, since short ones alone would test little.
var ManyFrames = Feature{
	Need:   triage.Need{When: "a connection has carried many frames", Family: "many frames"},
	In:     func([]Step) bool { return true },
	Remove: func(steps []Step) []Step { return steps },
}

// endFrames is how many frames the end of a session may send on a connection. Removing a feature may remove some of these too.
const endFrames = 6

// A connection with at most shortConnection frames gets as many fillers as it had frames. With fewer, a fault that counts frames could
// strike at one whose answer nobody waits for.
const shortConnection = 32

// fillers leave a connection as it was. The second is used if the first has the very feature that is being removed.
var fillers = [][]Step{
	{session.Subscribe(0, "s0", session.Queue, "auto"), session.Frame(0, "UNSUBSCRIBE", "id", "s0")},
	{session.Send(0, session.OtherQueue)},
}

// PaddedWithout returns the session without a feature, with fillers at its start for the frames that each connection has lost.
func PaddedWithout(a session.Abilities, f Feature, steps []Step) []Step {
	less := generator.Tidy(a, f.Remove(steps))
	before, after := framesOf(steps), framesOf(less)
	if before == after && !f.OfSteps {
		return less
	}
	for _, filler := range fillers {
		var padding []Step
		for conn, had := range before {
			for frames := max(0, after[conn]-shortConnection); had > 0 && frames < had+endFrames; frames += len(filler) {
				padding = append(padding, session.Edit(filler, func(st *Step) { st.Of = scenario.ModelConns[conn] })...)
			}
		}
		if padded := generator.Tidy(a, slices.Concat(padding, less)); len(padded) == len(padding)+len(less) && !f.In(padded) {
			return padded
		}
	}
	return less
}

// framesOf counts the frames of each connection.
func framesOf(steps []Step) (frames [session.MaxPeers]int) {
	for _, st := range steps {
		if st.Do == scenario.Churn {
			frames[session.Conn(st)] += 2 * st.Count
		} else if st.Do == scenario.Send && !session.Connects(st) && !session.IsVisit(st) {
			frames[session.Conn(st)] += st.Again + 1
		}
	}
	return frames
}
