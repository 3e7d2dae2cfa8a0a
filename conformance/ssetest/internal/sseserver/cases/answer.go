package cases

import (
	"encoding/json"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/model/llmmodel"
)

// answerCases judge a server that streams the answers of a language model.
func answerCases() []conformance.Case {
	return []conformance.Case{
		check.NewCase("llm/readable", "the official SDKs can assemble the answer", judge.LawReadable, func(t *check.T) { judgeAnswer(t, judge.LawReadable) }, feed.HasAnswers),
		check.NewCase("llm/documented", "the answer keeps to the documentation of its format", judge.LawDocumented, documentedAnswer, feed.HasAnswers),
		check.NewCase("llm/limit", "an answer that is cut at the limit of output tokens says so", judge.LawLimit, cutAnswer, feed.HasAnswers),
	}
}

// judgeAnswer reads a whole answer, and reports all that the monitor finds against one law.
func judgeAnswer(t *check.T, law string) (*llmmodel.Reader, llmmodel.Format) {
	r, format, _ := t.AnswerRequest()
	st, a := t.ReadAnswer(r)
	if a == nil {
		t.Inconclusive("%s gives no stream of %s (%s)", r.Path, format, st.Answer())
	}
	t.Step()
	for _, f := range t.Monitor.Findings() {
		switch {
		case f.Law != law:
		case f.Loose:
			t.Loose(f.Break)
		default:
			t.Broken(f.Break)
		}
	}
	switch {
	case t.Found(law):
	case a.Failed():
		t.Inconclusive("the stream tells of an error, so no whole answer was judged: %.300q", a.ErrorMessage())
	case !a.Closed() && !st.Resp.End.Clean():
		t.Inconclusive("the answer did not come to its end (%s); ask for a shorter one, or raise deadlines.case", st.Resp.State())
	}
	return a, format
}

func documentedAnswer(t *check.T) {
	a, format := judgeAnswer(t, judge.LawDocumented)
	if a.Failed() {
		return
	}
	answer := a.Answer()
	var asked struct {
		Options struct {
			Usage bool `json:"include_usage"`
		} `json:"stream_options"`
	}
	r, _, _ := t.AnswerRequest()
	if json.Unmarshal([]byte(r.Body), &asked) == nil && asked.Options.Usage && format == llmmodel.Chat {
		f := check.OmitsUsage
		f.At = a.Events() - 1
		b := monitor.AnswerBreak(format, f, "")
		b.Symptom = b.Symptom.For("although stream_options.include_usage asks for it")
		t.Expect(answer.Usage != llmmodel.Usage{}, b)
	}
	var remarks []string
	for _, f := range monitor.Distinct(a.Faults()) {
		if f.Level == llmmodel.Remark {
			remarks = append(remarks, f.Name())
		}
	}
	if remarks != nil {
		t.Chose(judge.LawDocumented, "a schema lists these, but no client needs them", strings.Join(remarks, ", "))
	}
	if answer.Text+answer.Refusal+answer.Reasoning == "" && answer.Calls == nil {
		t.Chose(judge.LawDocumented, "an answer may be empty, but then little of the format shows", "no text and no tool call")
	}
}
