package report

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/html"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/result"
)

func featureRun(software string, cases ...conformance.CaseResult) *conformance.Result {
	target := "tcp://" + strings.ToLower(software[:3]) + ":61613"
	return &conformance.Result{Header: conformance.Header{Suite: "stomp", Target: target, Name: target, Software: software}, Cases: cases}
}

// answer returns a case. Without a status it is undecided.
func answer(feature, spelling string, status result.SupportStatus, uses ...string) conformance.CaseResult {
	c := conformance.CaseResult{
		ID: "stomp/feature/" + feature + "/" + spelling, Verdict: conformance.Inconclusive,
		Feature: &result.Feature{ID: feature, Title: feature, Spelling: spelling, Uses: uses, Laws: []string{"STOMP-TX-003"}},
	}
	if status != "" {
		c.Verdict, c.Support = conformance.Info, &result.Support{Status: status}
	}
	return c
}

func measured(id, unit string, limit result.Limit) conformance.CaseResult {
	return conformance.CaseResult{
		ID: "stomp/limit/" + id, Verdict: conformance.Info, Feature: &result.Feature{ID: id, Title: id, Unit: unit},
		Support: &result.Support{Status: result.SupportMeasured, Limit: &limit},
	}
}

const works, ignored, refused = result.SupportWorks, result.SupportIgnored, result.SupportRefused

func TestNothingWorksOnAllThatIsUndecidedOrDefectiveOnOne(t *testing.T) {
	a := featureRun("ActiveMQ-Artemis/2.57.0 Engine", answer("all", "x", works), answer("open", "x", works), answer("differs", "x", works), answer("none", "x", ignored))
	b := featureRun("RabbitMQ/4.2.5", answer("all", "x", works), answer("open", "x", ""), answer("differs", "x", refused), answer("none", "x", ignored))
	c := Join(nil, a, b).Compatibility
	var order []string
	for _, row := range c.Features {
		if order = append(order, row.ID); string(row.Standing) != row.ID {
			t.Errorf("%s stands as %s", row.ID, row.Standing)
		}
	}
	if got := fmt.Sprint(order, c.Brokers[0].Label, "; ", c.Brokers[1].Label); got != "[differs open none all]Artemis 2.57; RabbitMQ 4.2" {
		t.Error(got)
	}
	failing := func(headline string, invalid bool) conformance.CaseResult {
		finding := conformance.Finding{Law: "STOMP-TX-003", Verdict: conformance.Fail, Symptom: conformance.Symptom{Headline: headline, InvalidInput: invalid}}
		return conformance.CaseResult{ID: "stomp/server/tx/" + headline, Verdict: conformance.Fail, Findings: []conformance.Finding{finding}}
	}
	for _, row := range Join(nil, a, b, featureRun("RabbitMQ/4.2.5", failing("a", true), failing("b", false))).Compatibility.Features {
		if row.Standing == view.StandingAll || fmt.Sprint(row.Defects) != "[[] [b a]]" {
			t.Errorf("%s: %s, %v", row.ID, row.Standing, row.Defects)
		}
	}
}

func TestACellSaysWhatTheProbeSaw(t *testing.T) {
	listed, spelled, topics := answer("Queues", "{queue}", works), answer("Queues", "/queue/NAME", ""), answer("Durable", "x", "")
	listed.Support.Spelling, spelled.Verdict = "/queue/NAME", conformance.Unsupported
	topics.Verdict, topics.Absent, topics.Reason = conformance.Unsupported, "topics", "probe: topics: the listed topics stop working"
	var page bytes.Buffer
	if err := Terminal(&page, Options{Brief: true}, featureRun("Broker/1.0", listed, spelled, topics)); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`Queues +works`, `Durable +not tested: needs topics: the listed topics stop`} {
		if !regexp.MustCompile(want).Match(page.Bytes()) {
			t.Errorf("no %q in\n%s", want, &page)
		}
	}
}

func TestColumnsGrowOnlyToDiffer(t *testing.T) {
	one := answer("a", "x", works)
	c := Join(nil, featureRun("RabbitMQ/4.2.5", one), featureRun("RabbitMQ/4.2.6", one), featureRun("Other/1.0", one), featureRun("Other/1.0", one)).Compatibility
	var labels []string
	for _, b := range c.Brokers {
		labels = append(labels, b.Label)
	}
	if want := []string{"RabbitMQ 4.2.5", "RabbitMQ 4.2.6", "Other 1.0 #3", "Other 1.0 #4"}; !slices.Equal(labels, want) {
		t.Error(labels)
	}
}

func TestWhatBreaksAnApplication(t *testing.T) {
	run := featureRun("Broker/1.0",
		answer("v1", "", refused, "CONNECT v:1"), answer("v2", "", works, "CONNECT v:2"),
		answer("expiry", "expires", ignored, "SEND expires"), answer("expiry", "expiration", works, "SEND expiration"),
		answer("priority", "plain", ignored, "SEND priority"), answer("priority", "declared", works, "SEND priority", "SEND x-max"),
		answer("wildcard", "gt", ignored, "SUBSCRIBE destination:>"), answer("wildcard", "hash", works, "SUBSCRIBE destination:#"),
		answer("doubtful", "", "", "SEND doubtful"),
		measured("body", result.UnitBytes, result.Limit{Works: 100, Fails: 101, Beyond: result.BeyondLoss}),
		measured("headers", "headers", result.Limit{Works: 100}),
		measured("unacknowledged", "messages", result.Limit{Works: 10, Fails: 11, Beyond: result.BeyondWaiting}),
	)
	for want, usage := range map[string]result.Usage{
		"exit 1, breaks [expiry (expires) [expiration]], open 0, unknown [SEND mine]": {Uses: []string{"SEND expires", "SEND mine"}},
		"exit 0, breaks [], open 1, unknown []":                                       {Uses: []string{"SEND expires", "SEND expiration"}},
		"exit 1, breaks [wildcard (gt) [hash]], open 0, unknown []":                   {Uses: []string{"SUBSCRIBE destination:>", "SUBSCRIBE destination:#"}},
		"exit 0, breaks [], open 0, unknown []":                                       {Uses: []string{"SEND priority", "SEND x-max"}, Largest: map[string]int{"body": 100}},
		"exit 2, breaks [], open 1, unknown []":                                       {Uses: []string{"SEND doubtful", "SEND expiration"}},
		"exit 2, breaks [], open 0, unknown [SEND x-max]":                             {Uses: []string{"SEND x-max"}},
		"exit 1, breaks [v1 []], open 0, unknown []":                                  {AnyOf: [][]string{{"CONNECT v:1"}}},
		"exit 1, breaks [body, 101 bytes in the application []], open 0, unknown []":  {Largest: map[string]int{"body": 101}},
		"exit 0, breaks [], open 2, unknown []": {
			AnyOf: [][]string{{"CONNECT v:1", "CONNECT v:2"}}, Largest: map[string]int{"headers": 101, "unacknowledged": 11},
		},
	} {
		m := Join(nil, run, &conformance.Result{Header: conformance.Header{Watched: true, Usage: &usage}})
		a := m.Compatibility.Application
		var breaks []string
		for _, r := range a.Fits[0].Breaks {
			breaks = append(breaks, fmt.Sprint(r.What, " ", r.Instead))
		}
		if got := fmt.Sprintf("exit %d, breaks %v, open %d, unknown %v", m.Exit(), breaks, len(a.Fits[0].Open), a.Unknown); got != want {
			t.Errorf("%v: %s, want %s", usage, got, want)
		}
	}
}

func TestABrokersTextStaysTextOnThePageOfFeatures(t *testing.T) {
	const hostile = "<script>x</script>\x1b[2J|[a](b)\n::error::"
	c := answer(hostile, hostile, refused, hostile)
	c.Support.Detail, c.Support.Answer, c.Support.Control, c.Support.Spelling, c.Feature.Source = hostile, hostile, hostile, hostile, "javascript:x"
	c.Transcript = []conformance.Record{{Conn: "a", Dir: "<", Text: hostile}}
	broken := measured("body", result.UnitBytes, result.Limit{})
	broken.Support.Limit = nil
	watch := &conformance.Result{Header: conformance.Header{Watched: true, Usage: &result.Usage{Uses: []string{hostile, "x" + hostile}}}}
	for brokers := 1; brokers <= 5; brokers++ {
		results := append(slices.Repeat([]*conformance.Result{featureRun("Bad"+hostile, c, broken)}, brokers), watch)
		for _, f := range Formats() {
			var b bytes.Buffer
			if err := f.Write(&b, Options{Brief: f.Name == "md"}, results...); err != nil {
				t.Fatal(err)
			}
			forbidden := map[string][]string{"html": {"<script", "javascript:"}, "md": {"<script", "[a](b)", "javascript:"}}[f.Name]
			for _, text := range append(forbidden, "\x1b", "\n::error") {
				if strings.Contains(strings.ReplaceAll(b.String(), `\<`, ""), text) {
					t.Errorf("%s of %d brokers has %q", f.Name, brokers, text)
				}
			}
		}
	}
}

func TestAFeatureHasOneVerdictForEachBroker(t *testing.T) {
	partly := answer("nack", "x", works)
	partly.Support.Partial = true
	a := featureRun("One/1.0", answer("durable", "a", works), answer("durable", "b", ignored), answer("browse", "a", ignored), answer("browse", "b", refused), answer("nack", "x", works))
	b := featureRun("Two/1.0", answer("durable", "a", refused), answer("durable", "b", works), answer("browse", "a", works), answer("browse", "b", works), partly)
	want := map[string]string{
		"durable": fmt.Sprint(view.StandingSpelt, " works[a] works[b]"),
		"browse":  fmt.Sprint(view.StandingDiffers, " ", view.StatusNone, "[] works[a b]"),
		"nack":    fmt.Sprint(view.StandingDiffers, " works[] works[]"),
	}
	for _, row := range Join(nil, a, b).Compatibility.Features {
		got := string(row.Standing)
		for _, v := range row.Verdicts {
			got += fmt.Sprintf(" %s%v", v.Status, v.Spellings)
		}
		if got != want[row.ID] {
			t.Errorf("%s: %s, want %s", row.ID, got, want[row.ID])
		}
	}
}

func TestWhatAPlayOfARecordingComesTo(t *testing.T) {
	const hostile = "<script>alert(1)</script>\x1b[2J"
	lost := result.Difference{Kind: result.DifferenceMissing, Headline: "Loses " + hostile, Steps: []string{hostile}, Seen: hostile}
	advised, doubted := lost, lost
	advised.Instead, doubted.Doubt = hostile, hostile
	for want, c := range map[string]struct {
		played result.Played
		exit   int
	}{
		"nothing breaks in 1 recording": {result.Played{Messages: 3}, conformance.ExitHeld},
		"Assay knows no edit":           {result.Played{Differences: []result.Difference{lost}}, conformance.ExitBroken},
		"Write instead":                 {result.Played{Differences: []result.Difference{advised}}, conformance.ExitBroken},
		"the answer is incomplete":      {result.Played{Differences: []result.Difference{doubted}}, conformance.ExitInconclusive},
		"Not played":                    {result.Played{Unplayed: []string{hostile}}, conformance.ExitInconclusive},
	} {
		run := featureRun("Broker/1.0", conformance.CaseResult{
			ID: "stomp/app/jobs", Verdict: conformance.Info, Feature: &result.Feature{ID: "jobs", Recording: "jobs.stomp"},
			Support: &result.Support{Status: works, Played: &c.played},
		})
		var text, page bytes.Buffer
		if err := errors.Join(Terminal(&text, Options{}, run), html.Write(&page, view.Options{}.Page(run))); err != nil {
			t.Fatal(err)
		}
		if exit := Join(nil, run).Exit(); exit != c.exit || !strings.Contains(text.String(), want) || !strings.Contains(page.String(), want) {
			t.Errorf("exit %d, or no %q in\n%s", exit, want, &text)
		}
		if strings.Contains(text.String(), "\x1b[2J") || strings.Contains(page.String(), "<script>alert") {
			t.Errorf("%s: the broker's text is no text", want)
		}
	}
}
