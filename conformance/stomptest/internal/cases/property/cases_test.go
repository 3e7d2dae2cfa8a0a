package property

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/suitetest"
)

// replayOn repeats steps on the reference.
func replayOn(t *testing.T, steps, id string) conformance.CaseResult {
	t.Helper()
	suite := &conformance.Suite{Name: "stomp", Protocol: "stomp", Cases: Cases(), Reference: reference.Start, Invariants: judge.Invariants}
	suite.Probe, suite.Diagnose = probe.Whole, diagnosis.Diagnose
	return suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "ref"), Steps: json.RawMessage(steps)}, id)
}

func lastReaderMissedItsFirstMarker(got conformance.CaseResult) bool {
	marker := ""
	for _, r := range got.Transcript {
		if r.Conn != "c0-2" {
			continue
		}
		if marker == "" && strings.HasPrefix(r.Text, "SEND") {
			_, marker, _ = strings.Cut(r.Text, `\n\n`)
		} else if marker != "" && r.Dir == "<" && strings.Contains(r.Text, marker) {
			return false
		}
	}
	return true
}

// On a real clock, the end of a session sends more markers the longer the first one takes.
func TestReplayPlaysExactlyItsSteps(t *testing.T) { virtual.Test(t, replayPlaysExactlyItsSteps) }

func replayPlaysExactlyItsSteps(t *testing.T) {
	data, err := json.Marshal(counterexample{Steps: session.Lines(
		"c1 > SUBSCRIBE id:s2 destination:{queue} ack:client",
		"c0 >> BEGIN transaction:t1",
		"c0 > SEND destination:{queue} transaction:t1",
		"c0 > SEND destination:{queue}",
		"c0 > COMMIT transaction:t1",
		"c1 > ACK 2",
		"c1 reset",
		"c1 > CONNECT",
	)})
	if err != nil {
		t.Fatal(err)
	}
	got := replayOn(t, string(data), "stomp/server/property/two-connections@1.2")
	if got.Verdict != conformance.Pass {
		t.Fatalf("%s: %s", got.Verdict, got.Reason)
	}
	var sent []string
	for _, r := range got.Transcript {
		if command, _, _ := strings.Cut(r.Text, `\n`); r.Dir == ">" && command != "CONNECT" {
			sent = append(sent, r.Conn+" "+command)
		}
	}
	want := []string{
		"c1 SUBSCRIBE", "c0 BEGIN", "c0 SEND", "c0 SEND", "c0 COMMIT", "c1 ACK",
		// The end looks into the queue that was used, up to a marker.
		"c0 SUBSCRIBE", "c0 SEND", "c0-2 SUBSCRIBE", "c0-2 SEND",
	}
	// The broker may give the last marker to the reader that has just left. Only then does a second one follow.
	if lastReaderMissedItsFirstMarker(got) {
		want = append(want, "c0-2 SEND")
	}
	if diff := cmp.Diff(want, sent); diff != "" {
		t.Error(diff)
	}
}

func TestReplayOfNonsenseIsInconclusive(t *testing.T) {
	for _, steps := range []string{`{}`, `[{"op":"dance","conn":0}]`, `[{"op":"commit","conn":0,"tx":1}]`, `[{"op":"send","conn":1}]`, `{"scenario":"model\nc0 > ACK"}`, `{"scenario":"a < nothing"}`} {
		if got := replayOn(t, steps, "stomp/server/property/one-connection@1.1"); got.Verdict != conformance.Inconclusive {
			t.Errorf("%s: %s: %s", steps, got.Verdict, got.Reason)
		}
	}
}
