package diagnosis

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/validity"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// kindOfStep is the command of a step, or else what the client does in it.
func kindOfStep(st scenario.Step) string {
	_, known := validity.CommandHeaders[st.Frame.Command]
	switch {
	case st.Ends():
		return "leaving"
	case st.Packing.Invalid != nil || !known && st.Frame.Command != "CONNECT":
		return "invalid"
	}
	return st.Frame.Command
}

// stepNeeds returns the frames that the least scenario has beyond the obvious ones. command is that of the step at fault.
func (m *minimiser) stepNeeds(command string) (needs []need) {
	counts := map[string]int{}
	for _, st := range m.Least.Steps {
		counts[kindOfStep(st)]++
	}
	add := func(kind string, usual int, family, when string, laws ...string) {
		if counts[kind] > usual {
			needs = append(needs, need{when: when, family: family, laws: laws, session: true, control: m.withoutOne(kind)})
		}
	}
	add("SEND", 1, severalMessages, fmt.Sprintf("%d messages are sent", counts["SEND"]))
	add("SUBSCRIBE", 1, "several subscriptions", fmt.Sprintf("%d subscriptions are made", counts["SUBSCRIBE"]))
	for _, other := range []string{"UNSUBSCRIBE", "ACK", "NACK", "ABORT", "DISCONNECT"} {
		laws := slices.Concat(commandLaws[other], []string{"RECEIPT-002"})
		if other == command {
			add(other, 1, other, "it follows another "+other, laws...)
		} else {
			add(other, 0, other, withArticle(other)+" is also sent", laws...)
		}
	}
	add("BEGIN", 1, "several transactions", "there is another transaction", "TX")
	add("leaving", 0, "leaving", "a client closes its connection", "DISCONNECT", "TX-005", "RECEIPT-002", "SUBSCRIBE-008")
	add("invalid", 0, "invalid frame", "an invalid frame follows")
	// The probe has seen a plain message arrive, so a bare "does not deliver" would be untrue.
	sends, subscribes := m.firstStep("SEND"), m.firstStep("SUBSCRIBE")
	if m.class == judge.Undelivered && sends >= 0 && sends < subscribes {
		later := *m.Least
		later.Steps = append(slices.Delete(slices.Clone(later.Steps), sends, sends+1), later.Steps[sends])
		needs = append(needs, need{when: "it is sent before the queue has a subscriber", family: earlySend, session: true, control: tidy(&later)})
	}
	return needs
}

const earlySend = "early SEND" // the family of that need

func (m *minimiser) firstStep(kind string) int {
	return slices.IndexFunc(m.Least.Steps, func(st scenario.Step) bool { return kindOfStep(st) == kind })
}

// withoutOne returns the least scenario without a step of a kind: the last one that is not at fault.
func (m *minimiser) withoutOne(kind string) *scenario.Scenario {
	line := 0
	for _, st := range m.Least.Steps {
		if kindOfStep(st) == kind && !st.Marked {
			line = st.Line
		}
	}
	return tidy(m.Least.Without(func(st scenario.Step) bool { return st.Line == line }))
}

// worthNaming leaves out the needs that go without saying. command is that of the step at fault.
func worthNaming(needs []need, least *scenario.Scenario, command string) []need {
	has := func(families ...string) bool {
		return slices.ContainsFunc(needs, func(n need) bool { return slices.Contains(families, n.family) })
	}
	telling := slices.ContainsFunc(needs, func(n need) bool { return !n.weak && !n.session && !n.spelling })
	// Frames can be packed or acknowledged only if there are several.
	impliesMessages := has("packed", "EOL") || slices.ContainsFunc(least.Steps, func(st scenario.Step) bool { return st.Sends("ACK", "NACK") })
	named := slices.DeleteFunc(slices.Clone(needs), func(n need) bool {
		ofTheCommand := n.family == "transaction" && slices.Equal(commandLaws[command], []string{"TX"})
		return ofTheCommand || n.weak && telling || n.family == severalMessages && impliesMessages
	})
	if len(named) > 1 {
		named = slices.DeleteFunc(named, func(n need) bool { return n.family == earlySend })
	}
	return named
}
