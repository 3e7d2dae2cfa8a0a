package cases

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/model/llmmodel"
)

// leastLimits are tried in turn, since OpenAI's Responses refuse one below 16.
var leastLimits = []int{3, 16}

// An asker asks for answers under a limit of output tokens.
type asker struct {
	*check.T
	newLimitKey bool // the server has refused max_tokens, and is sent max_completion_tokens
}

// limited returns the request for an answer with a limit of output tokens.
func (t *asker) limited(limit int) wire.Request {
	r, format, _ := t.AnswerRequest()
	var body map[string]json.RawMessage
	if json.Unmarshal([]byte(r.Body), &body) != nil || body == nil {
		t.Unsupported("the body of the request is no JSON object")
	}
	key := "max_tokens"
	switch {
	case format == llmmodel.Responses:
		key = "max_output_tokens"
	case body["max_completion_tokens"] != nil, t.newLimitKey:
		key = "max_completion_tokens"
	}
	if t.newLimitKey {
		delete(body, "max_tokens")
	}
	body[key] = fmt.Append(nil, limit)
	var b bytes.Buffer
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(body) // it was decoded from JSON
	r.Body = string(bytes.TrimSpace(b.Bytes()))
	return r
}

// answerWithin returns the whole answer under a limit; false if the server refuses that.
func (t *asker) answerWithin(limit int) (a llmmodel.Answer, accepted bool) {
	st, r := t.ReadAnswer(t.limited(limit))
	if r == nil && (st.Resp.Status == http.StatusBadRequest || st.Resp.Status == http.StatusUnprocessableEntity) {
		return a, false
	}
	if r != nil && r.Failed() {
		t.Inconclusive("with a limit of %d tokens the stream tells of an error: %.300q", limit, r.ErrorMessage())
	}
	if r == nil {
		t.Inconclusive("no whole answer comes with a limit of %d tokens (%s)", limit, st.Answer())
	}
	if r.Answer().Ending == "" {
		t.Blocked("sse/server/llm/readable", "the answer has no reason for ending")
	}
	return r.Answer(), true
}

func cutAnswer(t *check.T) { (&asker{T: t}).cutAnswer() }

func (t *asker) cutAnswer() {
	_, format, _ := t.AnswerRequest()
	for _, limit := range leastLimits {
		t.newLimitKey = false
		short, accepted := t.answerWithin(limit)
		// OpenAI's reasoning models refuse max_tokens, while older servers ignore max_completion_tokens.
		if !accepted && format == llmmodel.Chat {
			t.newLimitKey = true
			short, accepted = t.answerWithin(limit)
		}
		if accepted {
			t.Limited = t.limited(limit)
			t.judgeCut(limit, short)
			return
		}
	}
	t.Unsupported("the server refuses a small limit of output tokens")
}

// judgeCut takes an answer for cut only if it is so under three limits: a model may come to its end just at one by chance.
func (t *asker) judgeCut(limit int, short llmmodel.Answer) {
	_, format, _ := t.AnswerRequest()
	for a, more := short, 1; short.Ending != llmmodel.Length && more <= 2; more++ {
		next, _ := t.answerWithin(limit + more)
		usedUp := a.Usage.Output == limit+more-1 && next.Usage.Output == limit+more
		// Without usage only the texts tell.
		goesOn := a.Usage.Output == 0 && a.Text != "" && len(next.Text) > len(a.Text) && strings.HasPrefix(next.Text, a.Text)
		if !usedUp && !goesOn || next.Ending != short.Ending {
			t.Unsupported("the server does not cut the answer at %d tokens; it ignores the limit, or the answer is too short", limit)
		}
		a = next
	}
	word := format.Word(short.Ending)
	s := judge.Loses(conformance.SymptomChanged, "ending", "Marks an answer that is cut at the limit of output tokens as finished")
	s.Effect = "an application takes half an answer for the whole"
	t.Expect(short.Ending == llmmodel.Length, conformance.Break{
		Law: judge.LawLimit, Reason: "an answer that is cut at the limit says so", Symptom: s, Expected: "the reason " + format.Word(llmmodel.Length),
		Seen: fmt.Sprintf("%q under each limit from %d to %d tokens, which the answer uses up", word, limit, limit+2),
	})
}
