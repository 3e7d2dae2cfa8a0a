package property

import (
	"cmp"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
)

// Taking a feature out of a session also makes the session shorter. A fault that counts frames, such as one that loses every ninth
// RECEIPT, would so seem to need whichever frames were there. The controls in this file keep the number of frames.

// manyFrames is what such a fault needs. No session is kept clear of it, since short ones alone would test little.
var manyFrames = feature{
	Need:   triage.Need{When: "a connection has carried many frames", Family: "many frames"},
	in:     func([]move) bool { return true },
	remove: func(moves []move) []move { return moves },
}

// endFrames is how many frames the end of a session may send on a connection. Removing a feature may remove some of these too.
const endFrames = 6

// A connection with at most shortConnection frames gets as many fillers as it had frames. With fewer, a fault that counts frames could
// strike at one whose answer nobody waits for.
const shortConnection = 32

// fillers are moves that leave a connection as it was. The second is used if the first has the very feature that is being removed.
var fillers = [][]move{
	{{Op: opSubscribe, Mode: "auto"}, {Op: opUnsubscribe}},
	{{Op: opSend, Dest: 1}},
}

// paddedWithout returns the session without a feature, with fillers at its start for the frames that each connection has lost.
func (a abilities) paddedWithout(f feature, moves []move) []move {
	less := a.possible(f.remove(moves))
	before, after := framesOf(moves), framesOf(less)
	if before == after && !f.inStepName {
		return less
	}
	for _, filler := range fillers {
		var padding []move
		for conn, had := range before {
			for frames := max(0, after[conn]-shortConnection); had > 0 && frames < had+endFrames; frames += len(filler) {
				padding = append(padding, changed(filler, func(m *move) { m.Conn = conn })...)
			}
		}
		if padded := a.possible(slices.Concat(padding, less)); len(padded) == len(padding)+len(less) && !f.in(padded) {
			return padded
		}
	}
	return less
}

// framesOf counts the frames of each connection.
func framesOf(moves []move) (frames [maxPeers]int) {
	for _, m := range moves {
		if m.command() != "" {
			frames[m.Conn] += m.More + 2*m.Churn + 1
		}
	}
	return frames
}

// ByManyFrames returns the defect that a symptom is if all it needs is that a connection has carried many frames.
func ByManyFrames(s conformance.Symptom) conformance.Symptom {
	return conformance.Symptom{Cause: cmp.Or(s.Cause, s.Base()) + " needs " + manyFrames.Family}
}
