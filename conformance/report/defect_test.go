package report_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
)

func failing(id string, s conformance.Symptom) conformance.CaseResult {
	const law = "STOMP-SEND-001"
	return withFinding(plainCase(id, conformance.Fail, law), conformance.Finding{Law: law, Verdict: conformance.Fail, Reason: id, Symptom: s})
}

func defectsOf(cases ...conformance.CaseResult) []report.Defect {
	return report.Join(nil, result(header("Alpha"), cases...)).Summary().Targets[0].Defects
}

func TestDefectsAreGroupedAndRanked(t *testing.T) {
	says := func(headline string, harm conformance.Consequence) conformance.Symptom {
		return conformance.Symptom{Kind: conformance.SymptomChanged, Subject: headline, Consequence: harm, Headline: headline}
	}
	open, trims, folds := says("Stays open", conformance.Misbehaves), says("Trims", conformance.LosesData), says("Folds", conformance.RefusesValid)
	relays := says("Relays junk", conformance.LosesData)
	relays.InvalidInput = true
	always, sometimes := says("Repeats", conformance.LosesData), says("Repeats", conformance.LosesData)
	always.Always, sometimes.Headline = true, "Repeats large messages"
	blocked := plainCase("a/blocked", conformance.Blocked, "STOMP-SEND-001")
	blocked.Reason = "demo/server/a/send: it failed"
	var got []string
	for _, d := range defectsOf(blocked,
		failing("a/junk", relays), failing("a/send", open.For("after SEND")), failing("a/error", open.For("after BEGIN")),
		failing("a/folds", folds), failing("a/trims", trims), failing("a/either", says("Accepts", conformance.ToleratesInvalid).After(trims, folds)),
		failing("a/large", sometimes), failing("a/plain", always), failing("a/z", says("Dies", conformance.Crashes)),
	) {
		got = append(got, strings.ReplaceAll(fmt.Sprint(d.Headline, d.Cases, d.Blocks), "demo/server/", ""))
	}
	want := []string{
		"Dies[a/z] []", "Repeats[a/large a/plain] []", "Trims[a/either a/trims] []", "Folds[a/folds] []",
		"Stays open after BEGIN or SEND[a/error a/send] [a/blocked]", "Relays junk[a/junk] []",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestADefectCitesTheLawOfMostOfItsFindings(t *testing.T) {
	trims := conformance.Symptom{Kind: conformance.SymptomChanged, Subject: "header", Consequence: conformance.LosesData, Headline: "Trims"}
	const other = "STOMP-FRAME-014"
	stray := withFinding(plainCase("a/encoding", conformance.Fail, other), conformance.Finding{Law: other, Verdict: conformance.Fail, Symptom: trims})
	if got := defectsOf(stray, failing("a/name", trims), failing("a/value", trims)); len(got) != 1 || got[0].Law != "STOMP-SEND-001" {
		t.Errorf("%+v", got)
	}
}

func TestASymptomStaysText(t *testing.T) {
	var b strings.Builder
	c := failing("a/z", conformance.Symptom{Headline: "Dies\x1b[2J\r", Evidence: "x"})
	c.Transcript = []conformance.Record{{Conn: "a", Dir: "<", Text: "x\x1b[2J\r"}}
	if err := report.Terminal(&b, report.Options{Brief: true}, result(header("Alpha"), c), hostile()); err != nil {
		t.Fatal(err)
	}
	if out := b.String(); !strings.Contains(out, "Dies") || strings.ContainsAny(out, "\x1b\r") {
		t.Errorf("%q", out)
	}
}

func TestTheExchangeKeepsItsEvidence(t *testing.T) {
	const queue = "/queue/assay-q-abcdefgh-1a2b3c4-7-1"
	c := failing("a/z", conformance.Symptom{Headline: "Trims", Evidence: "x-77:"})
	message := `MESSAGE\ndestination:` + queue + `\nmessage-id:ID\\cbroker-1234567\n`
	for i := range 100 {
		message += fmt.Sprintf(`x-%d:%s\n`, i, strings.Repeat("v", 50))
	}
	c.Transcript = []conformance.Record{
		{Conn: "a", Dir: ">", Text: `CONNECT\n\n\0`},
		{Conn: "a", Dir: "<", Text: `CONNECTED\nversion:1.2\n\n\0`},
		{Conn: "a", Dir: ">", Text: `SEND\ndestination:` + queue + `\n\na\0SEND\nreceipt:r-abcdefgh-1a2b3c4-7-2\n\nb\0`},
		{Conn: "a", Dir: "<", Text: message + `\na\0`},
	}
	for range 40 {
		c.Transcript = append(c.Transcript, conformance.Record{Conn: "a", Dir: "<", Text: `RECEIPT\n\n\0`})
	}
	steps := defectsOf(c)[0].Exchange
	if steps[0].Text != `SEND\ndestination:/queue/q1\n\na\0` || steps[1].Text != `SEND\nreceipt:r1\n\nb\0` {
		t.Errorf("frames are not apart, with short names: %+v", steps[:2])
	}
	if s := steps[2]; !strings.HasPrefix(s.Mark, "x-77:v") || !strings.Contains(s.Text, s.Mark) || !strings.HasPrefix(s.Text, `MESSAGE\ndestination:/queue/q1\nmessage-id:m1\n`) {
		t.Errorf("the evidence is not kept and marked: %+v", s)
	}
}

// CI systems show findings and not defects.
func TestAMovedFindingAccusesNothingElseInAnyFormat(t *testing.T) {
	c := failing("a/z", conformance.Symptom{Headline: "Refuses hyphens"})
	c.Findings[0].Checked = "STOMP-BODY-014"
	for _, name := range []string{"terminal", "md", "junit", "sarif"} {
		out := strings.Join(strings.Fields(write(t, name, result(header("Alpha"), c))), " ")
		if !strings.Contains(out, "Refuses hyphens") || name != "md" && !strings.Contains(out, "STOMP-BODY-014, which the failure does not depend on") {
			t.Errorf("%s: %s", name, out)
		}
	}
}
