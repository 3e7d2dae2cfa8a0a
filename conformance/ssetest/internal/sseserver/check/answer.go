package check

import (
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/model/llmmodel"
)

// ReadAnswer reads the whole answer to a request. The reader is nil if no stream of the format has come.
func (t *T) ReadAnswer(r wire.Request) (*wire.Stream, *llmmodel.Reader) {
	st, err := t.Session.AskWith("answer", r)
	if err != nil {
		t.Inconclusive("connection answer cannot be opened: %v", err)
	}
	st.AnyType = true
	watched := t.Monitor.Open(traffic.Request{Conn: "answer", Method: r.Method, Path: r.Path, Accepts: true, At: time.Now()})
	st.Monitor = watched
	// A model may think for long, so only the deadline of the case bounds the answer.
	for until := time.Now().Add(t.Timing().Case * 3 / 4); st.Resp.End == wire.BodyOpen && st.Pull(until); {
		if a := watched.Answer(); a != nil && a.Closed() && time.Until(until) > t.Timing().Reply {
			until = time.Now().Add(t.Timing().Reply)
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

// OmitsUsage is the fault of an answer without the usage that was asked for.
var OmitsUsage = llmmodel.Fault{Kind: llmmodel.Omitted, Level: llmmodel.Deviates, Field: "usage"}

// writeAnswer asks for an answer, and returns the expectations that it breaks and that a valid stream of it keeps.
func (p *program) writeAnswer(t *conformance.T, f conformance.Finding) (claims []repro.Expectation, err error) {
	request, format, _ := p.t.AnswerRequest()
	if f.Law == judge.LawLimit {
		request = p.t.Limited
	}
	var st *wire.Stream
	var r *llmmodel.Reader
	began := time.Now()
	t.Try(Run(func(t *T) { st, r = t.ReadAnswer(request) }))
	if r == nil {
		return nil, wire.ErrNotAgain
	}
	answer := r.Answer()
	answer.Usage.Output = max(1, answer.Usage.Output)
	var candidates []repro.Expectation
	if f.Law == judge.LawLimit {
		answer.Ending = llmmodel.Length
		candidates = append(candidates, repro.Expectation{Match: repro.Matching("EVENT", strconv.Quote(format.Word(answer.Ending))), Wanted: true})
	}
	right := llmmodel.Write(format, answer, llmmodel.Style{})
	var body strings.Builder
	for _, e := range st.Events {
		body.WriteString(strings.Join(e.Lines, "\n") + "\n\n")
	}
	for _, fault := range append(r.Faults(), OmitsUsage) {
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
		e.Conn, e.Millis = "s", (p.t.Timing().Reply + 3*time.Since(began)).Round(time.Second).Milliseconds()
		if !e.Broken(wire.AsReceived(wire.OnTheWire(right))) && e.Broken(wire.AsReceived(body.String())) {
			claims = append(claims, e)
		}
	}
	return claims, nil
}
