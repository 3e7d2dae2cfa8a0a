package report_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
)

func TestDefectsAreGroupedAndRanked(t *testing.T) {
	fail := func(id, law, expected, seen string) conformance.CaseResult {
		return withFinding(plainCase(id, conformance.Fail, law), conformance.Finding{Law: law, Verdict: conformance.Fail, Reason: id, Expected: expected, Seen: seen})
	}
	blocked := plainCase("a/blocked", conformance.Blocked, "STOMP-SEND-001")
	blocked.Reason = "demo/server/a/send: it failed"
	r := result(header("Alpha"), blocked,
		fail("a/send", "STOMP-SEND-001", "end of the connection", "connection still open"),
		fail("a/error", "STOMP-ERROR-001", "end of the connection", "connection still open"),
		fail("a/id", "STOMP-SUBSCRIBE-010", "a fresh message-id", "MESSAGE"),
		fail("a/sub", "STOMP-SUBSCRIBE-010", "a subscription header", "MESSAGE"),
		fail("a/z", "STOMP-DISCONNECT-004", "a new connection is served", "the target no longer answers\x1b[2J"),
	)
	var got []string
	for _, d := range report.Join(nil, r).Summary().Targets[0].Defects {
		got = append(got, strings.ReplaceAll(fmt.Sprint(d.Cases, d.Blocks), "demo/server/", ""))
	}
	if want := []string{"[a/z] []", "[a/error a/send] [a/blocked]", "[a/id] []", "[a/sub] []"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	var b strings.Builder
	if err := report.Terminal(&b, report.Options{Brief: true}, r, hostile()); err != nil {
		t.Fatal(err)
	}
	if out := b.String(); strings.Count(out, "Keeps the connection open after ERROR") != 1 || strings.ContainsAny(out, "\x1b\r") {
		t.Errorf("%q", out)
	}
}

func TestHeadlinesOfGeneratedSessions(t *testing.T) {
	const allowed = "c0 ERROR or c0 RECEIPT r4 or c0 closed"
	for _, c := range []struct{ expected, seen, want string }{
		{allowed, "c0 RECEIPT receipt-id:r3", "Sends an unexpected RECEIPT"},
		{allowed, `c1 MESSAGE subscription:s0 body "m"`, "Delivers a message that it should withhold"},
		{"queue message m for an idle subscription", "nothing arrives", "Does not deliver a message (fuzz: messages)"},
		{"the same MESSAGE again", "no MESSAGE; the sender got nothing", "Does not deliver a message (fuzz: messages)"},
	} {
		const law = "STOMP-SUBSCRIBE-005"
		found := withFinding(plainCase("fuzz/messages/round-2", conformance.Fail, law), conformance.Finding{Law: law, Verdict: conformance.Fail, Expected: c.expected, Seen: c.seen})
		if got := report.Join(nil, result(header("Alpha"), found)).Summary().Targets[0].Defects[0].Headline; got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
