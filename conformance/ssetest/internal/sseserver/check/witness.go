package check

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// ReportSilence ends the case over an open stream that gets none of the events which another gets.
func (t *T) ReportSilence(s *feed.Reader) {
	t.ReportOn(s, s.Newest+1, conformance.Break{
		Law: judge.LawDelivery, Reason: "an open stream gets the events that a new stream gets", Expected: "new events", Seen: "none; response " + s.Resp.State(),
		Timed: true, Symptom: judge.Silence(s.Record()),
	})
}

// ReportOn ends the case with a finding on a stream, which by the witness is wrong from event n on.
func (t *T) ReportOn(s *feed.Reader, n int, b conformance.Break) {
	t.RequireComparableIDs()
	feed.Kept[memory](t.Context()).sighted.Store(casecontext.CaseOf(t.Context()).ID, true)
	t.ShowAround(s, n)
	if copies := copiesOn(s); copies != nil && b.Symptom.Kind == conformance.SymptomDuplicate {
		t.Trace.exchange = copies
	}
	b.Symptom = t.NoteDisorder(b.Symptom)
	t.Stopped(b)
}

// ShowAround keeps what the witness and a stream have got around event n. The transcript is mostly filled before that event comes.
func (t *T) ShowAround(s *feed.Reader, n int) {
	w := t.Witness
	const around = 2
	var exchange []repro.Record
	show := func(conn string, events []*wire.Event) {
		for _, e := range events {
			exchange = append(exchange, repro.Record{Conn: conn, Dir: "<", Raw: string(e.Raw)})
		}
	}
	if s != w.Stream && n > 1 {
		var recorded []*wire.Event
		for _, e := range w.Entries[min(max(0, n-around), len(w.Entries)):min(n+1, len(w.Entries))] {
			recorded = append(recorded, e.Event)
		}
		show("witness", recorded)
	}
	exchange = append(exchange, repro.Record{Conn: s.Name, Dir: ">", Raw: s.Request})
	at := slices.IndexFunc(s.Events, func(e *wire.Event) bool { return w.Number(e) >= n })
	if at < 0 && s.Query.After == "" {
		at = len(s.Events)
	}
	if at <= around || n <= s.After+1 && s.Query.After != "" {
		at = around
	} else {
		exchange = append(exchange, repro.Record{Conn: s.Name, Dir: "-", Raw: "earlier events left out"})
	}
	show(s.Name, s.Events[min(at-around, len(s.Events)):min(at+around, len(s.Events))])
	if !s.HasEvent() {
		exchange = append(exchange, repro.Record{Conn: s.Name, Dir: "-", Raw: s.Answer()})
	}
	t.Trace.exchange = exchange
}

// witnessScript returns the program that repeats the claim of the case with a witness of its own.
func (t *T) witnessScript() (*repro.Repro, repro.Outcome, error) {
	w := t.Witness
	outcome := repro.Outcome{Exchange: t.Trace.exchange}
	if t.Trace.Claim.Do == "" || t.CanPublish() || t.HTTP().Base64 != "" || t.HTTP().Unordered || w.Stream.Compressed() {
		return nil, outcome, wire.ErrNoProgram
	}
	var fields []string
	if w.ByID {
		fields = append(fields, "id")
	}
	if w.ByData {
		fields = append(fields, "data")
	}
	p := t.NewProgram()
	client, err := p.FeedClient(t.Session)
	if err != nil {
		return nil, outcome, err
	}
	p.Feed = &repro.Feed{Clients: []repro.FeedClient{client}, Steps: []repro.FeedStep{t.Trace.Claim}, ID: t.HTTP().ID, Witness: strings.Join(fields, ",")}
	if outcome.Exchange == nil {
		outcome.Exchange = []repro.Record{{Dir: "-", Raw: t.Trace.Claim.String()}}
	}
	_, err = p.Python(repro.Heading{})
	return &p.Repro, outcome, err
}
