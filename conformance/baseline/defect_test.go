package baseline

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/result"
)

func roundWith(id string, verdict result.Verdict, symptom result.Symptom) result.CaseResult {
	return result.CaseResult{ID: id, Verdict: verdict, Findings: []result.Finding{{Law: "STOMP-SEND-004", Verdict: verdict, Symptom: symptom}}}
}

func TestCampaignIsComparedByDefect(t *testing.T) {
	loses := result.Symptom{Headline: "Loses a message when an id has a colon", Cause: "an id needs escape"}
	b := new(Baseline).UpdateDefects("t", []result.CaseResult{roundWith("a/round-1", result.Lax, loses)})
	changes := result.Symptom{Headline: "Changes bodies when an id has an LF", Cause: loses.Cause}
	later := []result.CaseResult{
		roundWith("same/round-7", result.Lax, loses),
		roundWith("same-cause/round-8", result.Lax, changes),
		roundWith("explained/round-8", result.Lax, result.Symptom{Headline: "Closes"}.After(loses)),
		roundWith("other/round-9", result.Lax, result.Symptom{Headline: "Loses a message"}),
		roundWith("worse/round-9", result.Fail, loses),
	}
	if delta := b.CompareDefects(later, time.Now(), false); !slices.Equal(delta.New, []string{"other/round-9", "worse/round-9"}) || delta.Known != 3 {
		t.Errorf("%+v", delta)
	}
	if delta := b.CompareDefects(nil, time.Now(), false); delta.Exit() != result.ExitHeld {
		t.Errorf("a defect that has stayed away is a change: %+v", delta)
	}
	b = b.UpdateDefects("t", later)
	if delta := b.CompareDefects(later, time.Now(), false); len(b.Defects) != 2 || delta.New != nil {
		t.Errorf("%+v leave %+v", b.Defects, delta)
	}
	b.Defects[0].Expires = "2020-01-01"
	if delta := b.CompareDefects(later, time.Now(), false); delta.Expired == nil {
		t.Errorf("nothing has expired: %+v", delta)
	}
}

func TestACampaignKnowsTheDefectOfAnEntryByItsCheck(t *testing.T) {
	noReceipt := result.Symptom{Kind: result.SymptomMissing, Subject: "RECEIPT", Headline: "Sends no RECEIPT", Cause: "needs a size"}.If("the body is large")
	b, err := ParseBaseline([]byte(`entries:
- {case: a, verdict: fail, checks: "L-1#missing:RECEIPT-for-ACK L-2#refused:SEND/lax L-3#crash", reason: typed by its owner}`))
	if err != nil {
		t.Fatal(err)
	}
	refused := result.Symptom{Kind: result.SymptomRefused, Subject: "SEND", Headline: "Refuses a SEND"}
	night := []result.CaseResult{
		roundWith("key", result.Fail, noReceipt),
		roundWith("lax", result.Lax, refused),
		roundWith("worse", result.Fail, refused),
		roundWith("other subject", result.Fail, result.Symptom{Kind: result.SymptomMissing, Headline: "Loses a message"}),
		roundWith("crash", result.Fail, result.Symptom{Kind: result.SymptomCrash, Headline: "Stops"}),
	}
	night[1].Findings[0].Check = "refused:SEND"
	delta := b.CompareDefects(night, time.Now(), false)
	if !slices.Equal(delta.New, []string{"crash", "key", "other subject", "worse"}) {
		t.Errorf("%+v", delta)
	}
	delta = b.UpdateDefects("", night).CompareDefects(night, time.Now(), false)
	if delta.New != nil || slices.ContainsFunc(delta.Excused, func(e result.Excuse) bool { return e.OtherTrigger != "" }) {
		t.Errorf("after an update: %+v", delta)
	}
}

func TestAKeyAloneExcusesNoOtherBug(t *testing.T) {
	noReceipt := func(command string) result.Symptom {
		return result.Symptom{Kind: result.SymptomMissing, Subject: "RECEIPT for " + command, Headline: "Sends no RECEIPT"}.For("for " + command)
	}
	needing := func(s result.Symptom, families ...string) result.Symptom {
		for _, family := range families {
			s = s.After(result.Symptom{Cause: "needs " + family})
		}
		s = s.If(strings.Join(families, " and "))
		s.Cause = s.Base() + " needs " + strings.Join(families, ", ")
		return s
	}
	racy := func(s result.Symptom) result.Symptom {
		s = s.For(s.When + " in some sessions").After(s)
		s.Unexplained = true
		return s
	}
	ack, send := noReceipt("ACK"), noReceipt("SEND")
	for name, c := range map[string]struct {
		listed, found result.Symptom
		excused       bool
	}{
		"the same frame":                {ack, ack, true},
		"the same frame, now and then":  {ack, racy(ack), true},
		"another frame":                 {ack, send, false},
		"a count, and not the frame":    {ack, needing(ack, "many frames"), false},
		"a race, and not the frame":     {ack, racy(send), false},
		"the same need":                 {needing(ack, "many frames"), needing(send, "many frames"), true},
		"that need and more":            {needing(ack, "size"), needing(ack, "padding", "size"), true},
		"another need":                  {needing(ack, "size"), needing(ack, "padding"), false},
		"no need at all":                {needing(ack, "size"), ack, false},
		"a need that has not been told": {needing(ack, "size"), racy(send), true},
		"a race on another frame":       {racy(ack), racy(send), true},
		"steady beside a race":          {racy(ack), send, false},
	} {
		b := new(Baseline).UpdateDefects("", []result.CaseResult{roundWith("first", result.Fail, c.listed)})
		night := []result.CaseResult{roundWith("second", result.Fail, c.found)}
		if delta := b.CompareDefects(night, time.Now(), false); (delta.New == nil) != c.excused {
			t.Errorf("%s: %+v", name, delta)
		}
		if delta := b.UpdateDefects("", night).CompareDefects(night, time.Now(), false); delta.New != nil {
			t.Errorf("%s, after an update: %+v", name, delta)
		}
	}
}
