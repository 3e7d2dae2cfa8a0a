package server

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

func playScenario(t *testing.T, text string, faults ...fault) conformance.CaseResult {
	t.Helper()
	return playOn(t, faulty(t, faults...), text)
}

func playOn(t *testing.T, target conformance.Target, text string) conformance.CaseResult {
	t.Helper()
	file := filepath.Join(t.TempDir(), "mine.stomp")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	suite, err := WithScenarios(file)
	if err != nil {
		t.Fatal(err)
	}
	mine := suite.WithCases(suite.Cases[len(suite.Cases)-1])
	return suitetest.Whole(t, mine, conformance.Config{Target: target}, time.Hour).Cases[0]
}

func TestEachExpectationHoldsAndFails(t *testing.T) {
	t.Parallel()
	const two = `a > SUBSCRIBE id:1 destination:{queue} ack:client; b > SEND destination:{queue} x:"a:b" "one"; b > SEND destination:{queue} "two"; `
	for want, texts := range map[conformance.Verdict][]string{
		conformance.Pass: {
			two + `a < MESSAGE x:a:b !y ack:* contains 'a\cb' "one"; a < MESSAGE "two" as m; a > ACK id:{m.ack}; a < nothing; a < at most 2 MESSAGE`,
			two + `a < some MESSAGE "two"; a drop; wait 1m; c > SUBSCRIBE id:1 destination:{queue}; c < at least 2 MESSAGE`,
			`a > raw "BOGUS\n\n\0"; a < refused; a < close; b > SEND; b < close; c > CONNECT accept-version:9; c < ERROR`,
			`a > raw "BEGIN\ntransaction:t\nreceipt:r\n\n\0"; b > CONNECT; a < RECEIPT receipt-id:r; a < nothing`,
			two + `a < MESSAGE "one"; a > DISCONNECT; a > SUBSCRIBE id:1 destination:{queue}; a < some MESSAGE "one"`,
			two + `a > DISCONNECT; a > CONNECT; a close; a > SUBSCRIBE id:1 destination:{queue}; a < at least 2 MESSAGE`,
			`a > DISCONNECT; a > SEND destination:{queue} "late"; a < close`,
			`a >> raw "DISCONN"; a >> raw "ECT\nreceipt:r\n\n\0"; a < RECEIPT receipt-id:r`,
		},
		conformance.Fail: {
			two + `a < MESSAGE "two"`, two + `a < MESSAGE !x`, two + `a < MESSAGE as m; m has x:b`, two + `a < nothing`, two + `a < no MESSAGE "two"`,
			two + `a < at least 3 MESSAGE`, two + `a < MESSAGE; a < MESSAGE; a < at most 1 MESSAGE`, two + `b < close`, two + `b < refused`,
			two + `b < ERROR | close`, two + `a < some MESSAGE "three" STOMP-SEND-009`, `a > SEND; a < accepted`, `a >> SEND; a < no close`,
		},
		conformance.Lax:         {two + `lax; a < nothing`},
		conformance.Info:        {two + `a < nothing = lost | MESSAGE = kept`},
		conformance.Blocked:     {`a > SUBSCRIBE id:1; a < no MESSAGE`, two + `a < MESSAGE; b > SEND`, two + `given a < nothing; b < nothing`},
		conformance.Unsupported: {two + `a < nothing | MESSAGE -> unsupported "it delivers"`},
	} {
		for _, text := range texts {
			virtual.Test(t, func(t *testing.T) {
				if got := playScenario(t, strings.ReplaceAll(text, "; ", "\n")); got.Verdict != want {
					t.Errorf("%s: want %s, got %.600s", text, want, suitetest.Told(got))
				}
			})
		}
	}
}

func TestTheMonitorLeavesAnExpectedRefusalToTheScenario(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const aborts = "a > BEGIN transaction:t\na > ABORT transaction:t\n"
		for last, want := range map[string]conformance.Verdict{"a < ERROR": conformance.Pass, "a < no MESSAGE": conformance.Fail} {
			if got := playScenario(t, aborts+last, faultNamed("refuses-abort")); got.Verdict != want {
				t.Errorf("%s: %s", last, suitetest.Told(got))
			}
		}
	})
}

func TestALoginInAScenarioIsMasked(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		for _, text := range []string{
			"a > CONNECT passcode:CNRY-one x-ticket:CNRY4two9\na > SEND destination:{queue} api-key:CNRY-three\na < refused",
			"a > CONNECT passcode:CNRY\na < refused",
			"a > CONNECT passcode:CNRY-four{unique}\na < refused",
			"a open\n" + `a >> raw "CONNECT\npasscode:CNRY-five\nx-site:CNRY9Qz81k\n\n\0"` + "\na < ERROR",
		} {
			got := playScenario(t, text)
			if data, _ := json.Marshal(got); got.Transcript == nil || strings.Contains(string(data), "CNRY") {
				t.Errorf("%s", data)
			}
		}
	})
}

func TestTheScenarioOfAFindingFailsUntilItIsFixed(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, only := range map[string]string{"refuses-abort": "transaction/abort-drops@1.2", "refuses-nack": "nack/a-valid-nack-is-accepted@1.1"} {
		virtual.Run(t, name, func(t *testing.T) {
			res, _ := stored(t, configOf(t, faultNamed(name).apply, only))
			c := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.Fail })]
			f := c.Findings[0]
			text, ok := scenario.Of(c.Repros[f.Headline], f.Headline, f.Law)
			if !ok || playScenario(t, text, faultNamed(name)).Verdict != conformance.Fail || playScenario(t, text).Verdict != conformance.Pass {
				t.Errorf("expressible %v:\n%s", ok, text)
			}
		})
	}
}

func TestAQueueThatAScenarioNamesMayHoldMessagesOfOthers(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		target := faulty(t)
		for run := 1; run <= 2; run++ {
			text := fmt.Sprintf("b > SEND destination:/queue/orders \"{unique}\"\na > SUBSCRIBE id:1 destination:/queue/orders ack:client\na < at least %d MESSAGE", run)
			if got := playOn(t, target, text); got.Verdict != conformance.Pass {
				t.Errorf("run %d: %s", run, suitetest.Told(got))
			}
		}
	})
}
