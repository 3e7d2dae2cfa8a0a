package sseserver

import (
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/sse/wire"
	"github.com/assay/assay/model/llmmodel"
)

// writeAnswer asks for an answer, and returns the expectations that it breaks and that a valid stream of it keeps.
func (p *program) writeAnswer(t *conformance.T, f conformance.Finding) (claims []repro.Expectation, err error) {
	request, format, _ := p.h.answerRequest()
	if f.Law == lawLimit {
		request = p.h.limited(p.h.limit)
	}
	var st *wire.Stream
	var r *llmmodel.Reader
	began := time.Now()
	t.Try(monitored(func(h *history) { st, r = h.readAnswer(request) }))
	if r == nil {
		return nil, wire.ErrNotAgain
	}
	answer := r.Answer()
	answer.Usage.Output = max(1, answer.Usage.Output)
	var candidates []repro.Expectation
	if f.Law == lawLimit {
		answer.Ending = llmmodel.Length
		candidates = append(candidates, repro.Expectation{Match: repro.Matching("EVENT", strconv.Quote(format.Word(answer.Ending))), Wanted: true})
	}
	right := llmmodel.Write(format, answer, llmmodel.Style{})
	var body strings.Builder
	for _, e := range st.Events {
		body.WriteString(strings.Join(e.Lines, "\n") + "\n\n")
	}
	for _, fault := range append(r.Faults(), omitsUsage) {
		if monitor.AnswerSymptom(fault).Base() != f.Base() {
			continue
		}
		var data string
		if fault.At < len(st.Events) {
			data = st.Events[fault.At].Data()
		}
		candidates = append(candidates, wire.FaultClaims("s", fault, data, right, false)...)
	}
	p.Request("s", placeholders.Replace(p.session.RequestText(request)), accepted, 0)
	for _, e := range candidates {
		// The model may take longer another time.
		e.Conn, e.Millis = "s", (p.h.Timing().Reply + 3*time.Since(began)).Round(time.Second).Milliseconds()
		if !e.Broken(wire.AsReceived(wire.OnTheWire(right))) && e.Broken(wire.AsReceived(body.String())) {
			claims = append(claims, e)
		}
	}
	return claims, nil
}
