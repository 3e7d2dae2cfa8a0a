package sseserver

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

var (
	errNoPublish = errors.New("without http.publish in a profile, a script could not make the server send an event")
	errFormat    = errors.New("the server wraps or encodes its events, which a script would have to undo")
	errSession   = errors.New("a script cannot read a session id from JSON")
)

// Words that stand in a request until it is encoded, since braces would be escaped. A token of the same length keeps Content-Length true.
var placeholders = strings.NewReplacer("xUNIQUEx", "{unique}", "xSESSIONx", "{session}", "xCURSORx", "{cursor}")

// A program is the plainest exchange of the kind that a finding is about.
type program struct {
	*wire.Program
	h       *history
	session *wire.Session
	last    int
}

// program returns one that shows a finding of the history, and what came of it.
func (h *history) program(t *conformance.T, f conformance.Finding) (*repro.Repro, repro.Outcome, error) {
	if slices.ContainsFunc(h.subscribers, func(s *subscriber) bool { return s.Compressed() && !s.Gzipped() }) {
		return nil, repro.Outcome{}, errFormat
	}
	if h.trace != nil && (h.unmonitored || h.witness != nil && h.trace.exchange != nil || f.Law == lawGap || f.Law == lawDelivery) {
		return h.script(f)
	}
	w := wire.NewT(t)
	p := &program{Program: w.NewProgram(), h: h, session: &wire.Session{T: w, Place: h.session.Place}}
	p.Names = append(p.Names, repro.Name{Token: "unique", Unique: true})
	if err := p.openSession(); err != nil {
		return nil, repro.Outcome{}, err
	}
	claims, err := p.write(t, f)
	if err != nil {
		return nil, repro.Outcome{}, err
	}
	var r *repro.Repro
	var outcome repro.Outcome
	err = wire.ErrNoProgram
	for _, claim := range claims {
		p.Expect = claim
		if r, outcome, err = p.Confirm(t, func(ctx context.Context, r *repro.Repro) repro.Outcome { return r.Play(ctx, p.Target(t)) }); err == nil {
			break
		}
	}
	return r, outcome, err
}

var accepted = repro.Matching("HTTP/1.1 2")

func (p *program) openSession() error {
	open := p.h.HTTP().Open
	switch {
	case !open.Given():
		return nil
	case open.GivesURL():
		return wire.ErrSessionURL
	case open.SessionHeader == "":
		return errSession
	}
	p.session.ID = "xSESSIONx"
	first, second := p.session.OpeningText()
	p.Request("p", first, repro.Match{}, 0)
	p.Steps = append(p.Steps, repro.Step{Conn: "p", Do: repro.Need, Match: accepted, Token: "session", Header: strings.ToLower(open.SessionHeader)})
	if second != "" {
		p.Request("p", placeholders.Replace(second), accepted, 0)
	}
	return nil
}

// subscribe does not wait for the head, which many servers send only with the first event.
func (p *program) subscribe(conn, lastID, coding string) {
	a := wire.StreamRequest{After: lastID, Resume: p.h.HTTP().Resume, Fields: []wire.Field{{Name: "Accept-Encoding", Value: coding}}}
	p.Request(conn, placeholders.Replace(p.session.AskingText(a)), repro.Match{}, p.h.Timing().Quiet.Milliseconds())
}

// publish publishes a word with text around it, and returns the match of an event with that word.
func (p *program) publish(before, after string) (event repro.Match, text string) {
	p.last++
	word := fmt.Sprintf("event%d-xUNIQUEx", p.last)
	p.Request("p", placeholders.Replace(p.session.PublishingText(before+word+after)), accepted, 0)
	return repro.Matching("EVENT", placeholders.Replace(word)), placeholders.Replace(before + word + after)
}

func (p *program) expects(conn string, m repro.Match, wanted bool) repro.Expectation {
	e := p.expectsHead(conn, m)
	e.Wanted, e.Controls = wanted, []string{conn}
	return e
}

// expectsHead has no control, since the refusal of the stream may be the fault.
func (p *program) expectsHead(conn string, m repro.Match) repro.Expectation {
	return repro.Expectation{Conn: conn, Match: m, Wanted: true, Millis: p.h.patience().Milliseconds()}
}

// write adds the steps, and returns the expectations that a server with the finding may break and that any other keeps.
func (p *program) write(t *conformance.T, f conformance.Finding) ([]repro.Expectation, error) {
	h := p.h
	switch {
	case f.Law == lawReadable || f.Law == lawDocumented || f.Law == lawLimit:
		return p.writeAnswer(t, f)
	case !h.canPublish() && f.Law != lawStatus && f.Law != lawType:
		return nil, errNoPublish
	case h.HTTP().Base64 != "":
		return nil, errFormat
	case f.Law == lawData || f.Law == lawForge:
		return p.writeText(f)
	case h.resumes:
		return p.writeResumption(f), nil
	}
	coding := "identity"
	if f.Law == lawGzip {
		coding = "gzip"
	}
	p.subscribe("s", "", coding)
	var event repro.Match
	if h.canPublish() {
		event, _ = p.publish("", "")
	}
	switch {
	case f.Law == lawStatus:
		return []repro.Expectation{p.expectsHead("s", repro.Matching("HTTP/1.1 200"))}, nil
	case f.Law == lawType:
		return []repro.Expectation{p.expects("s", repro.Matching("HTTP/1.1", "\ncontent-type:text/event-stream"), true)}, nil
	case f.Law == lawIsolation || f.Law == lawGap || f.Law == lawKeepAlive:
		return nil, nil
	case f.Kind == conformance.SymptomDuplicate && h.HTTP().Publish.Events <= 1:
		return []repro.Expectation{p.expects("s", event.Times(2), false)}, nil
	}
	return []repro.Expectation{p.expects("s", event, true)}, nil
}

// writeText publishes the text that the monitor has found changed, or else the latest that has more than its token.
func (p *program) writeText(f conformance.Finding) ([]repro.Expectation, error) {
	lost := f.Kind == conformance.SymptomMissing && f.Subject == ""
	if !p.h.known.bare && !lost {
		return nil, errFormat
	}
	var around [2]string
	if len(p.h.around) > 0 {
		around = p.h.around[slices.Max(slices.Collect(maps.Keys(p.h.around)))]
	}
	if p.h.changed != 0 {
		around = p.h.around[p.h.changed]
	}
	p.subscribe("s", "", "identity")
	var event repro.Match
	text, alone := p.h.alone[p.h.changed]
	if alone {
		p.Request("p", placeholders.Replace(p.session.PublishingText(text)), accepted, 0)
	} else {
		event, text = p.publish(around[0], around[1])
	}
	marker, _ := p.publish("", "")
	p.Steps = append(p.Steps, repro.Step{Conn: "s", Do: repro.Need, Match: marker})
	if !lost || alone {
		event = repro.Matching("EVENT", "\n\n"+normalise(text)+"\x00")
	}
	claim := p.expects("s", event, true)
	claim.Millis = p.h.Timing().Quiet.Milliseconds()
	return []repro.Expectation{claim}, nil
}

func (p *program) writeResumption(f conformance.Finding) []repro.Expectation {
	p.subscribe("s", "", "identity")
	older, _ := p.publish("", "")
	named, _ := p.publish("", "")
	p.Steps = append(p.Steps,
		repro.Step{Conn: "s", Do: repro.Need, Match: named, Token: "cursor", Header: "id"},
		repro.Step{Conn: "s", Do: repro.Close, Millis: 2 * repro.UsualPause})
	var missed []repro.Match
	for range min(p.h.missed, 2) {
		event, _ := p.publish("", "")
		missed = append(missed, event)
	}
	p.subscribe("r", "xCURSORx", "identity")
	live, _ := p.publish("", "")
	var claims []repro.Expectation
	switch f.Kind {
	case conformance.SymptomRefused:
		claims = append(claims, p.expectsHead("r", repro.Matching("HTTP/1.1 200")))
	case conformance.SymptomStaysOpen:
		claims = append(claims, p.expects("r", live, true))
	case conformance.SymptomDuplicate:
		claims = append(claims, p.expects("r", older, false), p.expects("r", named, false))
	case conformance.SymptomMissing:
		for _, event := range missed {
			claims = append(claims, p.expects("r", event, true))
		}
	}
	return claims
}
