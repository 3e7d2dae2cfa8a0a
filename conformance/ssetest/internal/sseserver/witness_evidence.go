package sseserver

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// report ends the case with a finding on a stream, which is wrong from event n on.
func (w *witness) report(s *subscriber, n int, b conformance.Break) {
	w.h.memory().sighted.Store(casecontext.CaseOf(w.h.Context()).ID, true)
	w.exhibit(s, n)
	b.Symptom = w.h.noteDisorder(b.Symptom)
	w.h.Stopped(b)
}

// exhibit keeps what the witness and a stream have got around event n. The transcript is mostly filled before that event comes.
func (w *witness) exhibit(s *subscriber, n int) {
	const around = 2
	var exchange []repro.Record
	show := func(conn string, events []*wire.Event) {
		for _, e := range events {
			exchange = append(exchange, repro.Record{Conn: conn, Dir: "<", Raw: string(e.Raw)})
		}
	}
	if s != w.stream && n > 1 {
		var recorded []*wire.Event
		for _, e := range w.entries[min(max(0, n-around), len(w.entries)):min(n+1, len(w.entries))] {
			recorded = append(recorded, e.Event)
		}
		show("witness", recorded)
	}
	exchange = append(exchange, repro.Record{Conn: s.Name, Dir: ">", Raw: s.Request})
	at := slices.IndexFunc(s.Events, func(e *wire.Event) bool { return w.number(e) >= n })
	if at < 0 && s.request.After == "" {
		at = len(s.Events)
	}
	if at <= around || n <= s.after+1 && s.request.After != "" {
		at = around
	} else {
		exchange = append(exchange, repro.Record{Conn: s.Name, Dir: "-", Raw: "earlier events left out"})
	}
	show(s.Name, s.Events[min(at-around, len(s.Events)):min(at+around, len(s.Events))])
	if !s.hasEvent() {
		exchange = append(exchange, repro.Record{Conn: s.Name, Dir: "-", Raw: s.Answer()})
	}
	w.h.trace.exchange = exchange
}

// script returns the program that repeats the claim of the case with a witness of its own.
func (w *witness) script() (*repro.Repro, repro.Outcome, error) {
	h := w.h
	outcome := repro.Outcome{Exchange: h.trace.exchange}
	if h.trace.claim.Do == "" || h.canPublish() || h.HTTP().Base64 != "" || h.HTTP().Unordered || w.stream.Compressed() {
		return nil, outcome, wire.ErrNoProgram
	}
	var fields []string
	if w.byID {
		fields = append(fields, "id")
	}
	if w.byData {
		fields = append(fields, "data")
	}
	p := h.NewProgram()
	client, err := p.FeedClient(h.session)
	if err != nil {
		return nil, outcome, err
	}
	p.Feed = &repro.Feed{Clients: []repro.FeedClient{client}, Steps: []repro.FeedStep{h.trace.claim}, ID: h.HTTP().ID, Witness: strings.Join(fields, ",")}
	if outcome.Exchange == nil {
		outcome.Exchange = []repro.Record{{Dir: "-", Raw: h.trace.claim.String()}}
	}
	_, err = p.Python(repro.Heading{})
	return &p.Repro, outcome, err
}
