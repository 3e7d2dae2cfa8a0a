package property

import "github.com/assay/assay/conformance/internal/defect/triage"

// Any session may write a frame of usualBytes, and send usualSends messages.
const usualBytes, usualSends = 1 << 10, 16

// amounts returns those of a failing session.
func (x *search) amounts(moves []move, seen outcome) []triage.Amount[[]move, feature] {
	if x.once {
		return nil // a flood is all amount, and each play of it takes seconds
	}
	size, count := quantities[0], quantities[1]
	return []triage.Amount[[]move, feature]{
		{Has: seen.largestWrite, Usual: usualBytes, Plain: x.oneLargeMessage, AtLeast: size.atLeast},
		{Has: count.in(moves), Usual: usualSends, Plain: x.waitingMessages, AtLeast: count.atLeast},
	}
}

func (a abilities) oneLargeMessage(size int) []move {
	return a.possible([]move{{Op: opSubscribe, Conn: 1, Mode: "auto"}, {Op: opSend, Size: size}, {Op: opEnd}})
}

// waitingMessages sends to a queue that gets its subscriber only at the end of the session.
func (a abilities) waitingMessages(n int) []move {
	return a.possible([]move{{Op: opSend, More: n - 1}, {Op: opEnd}})
}
