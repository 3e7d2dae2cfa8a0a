package diagnosis

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// Any exchange may write a frame of usualBytes, and send usualSends messages.
const usualBytes, usualSends = 1 << 10, 16

type amount = triage.Amount[*scenario.Scenario, need]

// amounts returns those of a scenario whose failure a plain SEND can show too.
func (m *minimiser) amounts(sc *scenario.Scenario, _ *diagnosis) []amount {
	target := marked(sc)
	if target == nil || !target.Sends("SEND") || !slices.Contains([]judge.Class{judge.Refusal, judge.Unanswered, judge.Undelivered}, m.class) {
		return nil
	}
	sends := func(count, size int) *scenario.Scenario { return m.plainSends(*target, count, size) }
	count, largestBody, largestFrame := 0, 0, 0
	for _, st := range sc.Steps {
		if st.Sends("SEND") {
			largestFrame = max(largestFrame, len(bytes.Join(packetsOf(st), nil)))
			count, largestBody = count+1, max(largestBody, len(st.Frame.Body.String()))
		}
	}
	amounts := []amount{{
		Has: count, Usual: usualSends, Plain: func(n int) *scenario.Scenario { return sends(n, 0) },
		AtLeast: func(n int) need {
			return need{when: fmt.Sprintf("%d messages are sent", n), family: severalMessages, session: true, control: sends(n-1, 0)}
		},
	}}
	// A body that makes up the whole packet is reduced like any other text.
	if size := largestPacket(sc); size-largestBody > usualBytes/4 {
		head := largestPacket(sends(1, usualBytes)) - usualBytes
		amounts = append(amounts, amount{
			Has: size, Usual: usualBytes, Plain: func(n int) *scenario.Scenario { return sends(1, n-head) },
			AtLeast: func(n int) need {
				// The plain SEND is a body, a frame and a packet at once. The failing scenario tells which of them it takes.
				when, part := fmt.Sprintf("about %d bytes or more are written at once", n), "packet"
				if largestBody >= n-head {
					when, part = fmt.Sprintf("the body has %d bytes or more", n-head), "body"
				} else if largestFrame >= n {
					when, part = fmt.Sprintf("a frame has about %d bytes or more", n), "frame"
				}
				// The names of destinations differ in length from one play to the next, so the control keeps its distance.
				return need{when: when, family: m.size(part), laws: []string{"SEND-004", "LIMIT"}, control: sends(1, (n-head)/2)}
			},
		})
	}
	return amounts
}

// largestPacket returns the most bytes that a scenario writes at once.
func largestPacket(sc *scenario.Scenario) (most int) {
	size := 0
	for _, st := range sc.Steps {
		if !st.Packing.Packed {
			size = 0
		}
		size += len(bytes.Join(packetsOf(st), nil))
		most = max(most, size)
	}
	return most
}

// plainSends returns the scenario of so many plain SENDs with bodies of at least that size, in the version and to the kind of destination of another.
// The last is marked, and shows an anomaly of the minimiser's class in the place where that of the other has shown.
func (m *minimiser) plainSends(like scenario.Step, count, size int) *scenario.Scenario {
	sc, version, destination := &scenario.Scenario{}, like.Packing.Version, like.Frame.Get("destination")
	add := func(of string, f *wire.Frame) *scenario.Step {
		sc.Steps = append(sc.Steps, scenario.Step{Line: len(sc.Steps) + 1, Of: of, Frame: literalFrame(m.WithProfile(f)), Packing: scenario.Packing{Version: version}})
		return &sc.Steps[len(sc.Steps)-1]
	}
	sender := witness
	add(witness, m.ConnectFrame(version))
	if m.class == judge.Undelivered {
		sender = "sender"
		add(witness, wire.NewFrame("SUBSCRIBE", "id", "1", "destination", destination, "ack", "auto"))
		add(sender, m.ConnectFrame(version))
	}
	for i, body := range wire.NumberedBodies("m", count) {
		f := wire.NewFrame("SEND", "destination", destination).Carrying(body + strings.Repeat("a", max(0, size-len(body))))
		if m.class == judge.Unanswered && i == count-1 {
			f.With("receipt", "last")
		}
		add(sender, f).Marked = i == count-1
	}
	return sc
}
