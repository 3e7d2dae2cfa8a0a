package diagnosis

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func sends(of, command string, headers ...string) scenario.Step {
	return scenario.Step{Of: of, Frame: literalFrame(wire.NewFrame(command, headers...))}
}

func paced(steps ...scenario.Step) (outline string, whole bool) {
	p := pace{owed: time.Second, connected: time.Minute, getsReceipt: func(command string) bool { return command != "BEGIN" }}
	all, whole := p.steps(&scenario.Scenario{Steps: steps})
	var lines []string
	for _, st := range all {
		word := map[scenario.Action]string{scenario.Send: st.Frame.Command, scenario.Open: "open", scenario.Settle: "settle", scenario.Wait: "gap", scenario.Reset: "reset"}[st.Do]
		if st.Do == scenario.Expect {
			word = "< " + st.Outcomes[0].Frame.Command
		}
		lines = append(lines, strings.TrimSpace(st.Of+" "+word))
	}
	return strings.Join(lines, ", "), whole
}

func TestAnExperimentWaitsAsAClientWould(t *testing.T) {
	send, ack, packed := sends("c1", "SEND"), sends(witness, "ACK"), sends("c1", "COMMIT")
	send.Capture, ack.Frame.Settles, packed.Packing.Packed = "m1", "m1", true
	for _, c := range []struct {
		steps []scenario.Step
		want  string
		whole bool
	}{
		{
			[]scenario.Step{sends("c1", "CONNECT"), sends("c1", "BEGIN", "receipt", "r"), sends("c1", "SEND", "receipt", "r"), sends("c1", "CONNECT")},
			"a open, a CONNECT, a < CONNECTED, a BEGIN, gap, a SEND, a < RECEIPT, a CONNECT", true,
		},
		{[]scenario.Step{send, packed, {Do: scenario.Reset, Of: "c1"}}, "a open, a SEND, a COMMIT, gap, a settle, a reset", true},
		{[]scenario.Step{send, ack}, "a open, a SEND, gap, b open, a settle, b < MESSAGE, b ACK", true},
		{[]scenario.Step{ack}, "a open", false},
	} {
		if got, whole := paced(c.steps...); got != c.want || whole != c.whole {
			t.Errorf("got %s (%t), want %s (%t)", got, whole, c.want, c.whole)
		}
	}
}

func TestEachConnectionOfAnExperimentHasItsOwnName(t *testing.T) {
	sc, seen := &scenario.Scenario{}, map[string]bool{}
	for i := range 60 {
		sc.Steps = append(sc.Steps, sends("c"+strconv.Itoa(i), "CONNECT"))
	}
	for _, name := range connectionNames(sc) {
		seen[name] = true
	}
	if len(seen) != len(sc.Steps) {
		t.Errorf("%d connections have %d names", len(sc.Steps), len(seen))
	}
}
