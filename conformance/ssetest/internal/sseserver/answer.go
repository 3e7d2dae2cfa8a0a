package sseserver

import (
	"encoding/json"
	"net/http"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/sse/traffic"
	"github.com/assay/assay/conformance/internal/sse/wire"
	"github.com/assay/assay/model/llmmodel"
)

// answerCases judge a server that streams the answers of a language model.
func answerCases() []conformance.Case {
	return []conformance.Case{
		newCase("llm/readable", "the official SDKs can assemble the answer", lawReadable, func(h *history) { h.judgeAnswer(lawReadable) }, hasAnswers),
		newCase("llm/documented", "the answer keeps to the documentation of its format", lawDocumented, documentedAnswer, hasAnswers),
		newCase("llm/limit", "an answer that is cut at the limit of output tokens says so", lawLimit, cutAnswer, hasAnswers),
	}
}

// answerRequest returns the request for an answer and its format, if the target serves answers.
func (h *history) answerRequest() (r wire.Request, f llmmodel.Format, serves bool) {
	r = h.HTTP().Stream
	r.Path = h.session.Path("")
	if h.Target().Reference() {
		r = referenceAnswer
	}
	f, serves = llmmodel.FormatAt(r.Path)
	return r, f, serves && r.Method == http.MethodPost
}

// readAnswer reads the whole answer to a request. The reader is nil if no stream of the format has come.
func (h *history) readAnswer(r wire.Request) (*wire.Stream, *llmmodel.Reader) {
	st, err := h.session.AskWith("answer", r)
	if err != nil {
		h.Inconclusive("connection answer cannot be opened: %v", err)
	}
	st.AnyType = true
	watched := h.monitor.Open(traffic.Request{Conn: "answer", Method: r.Method, Path: r.Path, Accepts: true, At: time.Now()})
	st.Monitor = watched
	// A model may think for long, so only the deadline of the case bounds the answer.
	for until := time.Now().Add(h.Timing().Case * 3 / 4); st.Resp.End == wire.BodyOpen && st.Pull(until); {
		if a := watched.Answer(); a != nil && a.Closed() && time.Until(until) > h.Timing().Reply {
			until = time.Now().Add(h.Timing().Reply)
		}
	}
	a := watched.Answer()
	if a == nil || !a.Recognised() {
		return st, nil
	}
	if a.Closed() {
		watched.End(traffic.Whole, time.Now(), "") // a client stops reading here
	}
	return st, a
}

// judgeAnswer reads a whole answer, and reports all that the monitor finds against one law.
func (h *history) judgeAnswer(law string) (*llmmodel.Reader, llmmodel.Format) {
	r, format, _ := h.answerRequest()
	st, a := h.readAnswer(r)
	if a == nil {
		h.Inconclusive("%s gives no stream of %s (%s)", r.Path, format, st.Answer())
	}
	h.Step()
	for _, f := range h.monitor.Findings() {
		switch {
		case f.Law != law:
		case f.Loose:
			h.Loose(f.Break)
		default:
			h.Broken(f.Break)
		}
	}
	switch {
	case h.Found(law):
	case a.Failed():
		h.Inconclusive("the stream tells of an error, so no whole answer was judged: %.300q", a.ErrorMessage())
	case !a.Closed() && !st.Resp.End.Clean():
		h.Inconclusive("the answer did not come to its end (%s); ask for a shorter one, or raise deadlines.case", st.Resp.State())
	}
	return a, format
}

var omitsUsage = llmmodel.Fault{Kind: llmmodel.Omitted, Level: llmmodel.Deviates, Field: "usage"}

func documentedAnswer(h *history) {
	a, format := h.judgeAnswer(lawDocumented)
	if a.Failed() {
		return
	}
	answer := a.Answer()
	var asked struct {
		Options struct {
			Usage bool `json:"include_usage"`
		} `json:"stream_options"`
	}
	r, _, _ := h.answerRequest()
	if json.Unmarshal([]byte(r.Body), &asked) == nil && asked.Options.Usage && format == llmmodel.Chat {
		f := omitsUsage
		f.At = a.Events() - 1
		b := monitor.AnswerBreak(format, f, "")
		b.Symptom = b.Symptom.For("although stream_options.include_usage asks for it")
		h.Expect(answer.Usage != llmmodel.Usage{}, b)
	}
	var remarks []string
	for _, f := range monitor.Distinct(a.Faults()) {
		if f.Level == llmmodel.Remark {
			remarks = append(remarks, f.Name())
		}
	}
	if remarks != nil {
		h.Chose(lawDocumented, "a schema lists these, but no client needs them", strings.Join(remarks, ", "))
	}
	if answer.Text+answer.Refusal+answer.Reasoning == "" && answer.Calls == nil {
		h.Chose(lawDocumented, "an answer may be empty, but then little of the format shows", "no text and no tool call")
	}
}
