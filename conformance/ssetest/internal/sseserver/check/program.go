package check

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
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
	t       *T
	session *wire.Session
	last    int
}

// program returns one that shows a finding of the feed, and what came of it.
func (t *T) program(explaining *conformance.T, f conformance.Finding) (*repro.Repro, repro.Outcome, error) {
	if slices.ContainsFunc(t.Streams, func(s *feed.Reader) bool { return s.Compressed() && !s.Gzipped() }) {
		return nil, repro.Outcome{}, errFormat
	}
	if err := t.unscriptedResume(); err != nil {
		return nil, repro.Outcome{}, err
	}
	if t.Trace != nil && (t.Unmonitored || t.Witness != nil && t.Trace.exchange != nil || f.Law == judge.LawGap || f.Law == judge.LawDelivery) {
		return t.script(f)
	}
	w := wire.NewT(explaining)
	p := &program{Program: w.NewProgram(), t: t, session: &wire.Session{T: w, Place: t.Session.Place}}
	p.Names = append(p.Names, repro.Name{Token: "unique", Unique: true})
	if err := p.openSession(); err != nil {
		return nil, repro.Outcome{}, err
	}
	claims, err := p.write(explaining, f)
	if err != nil {
		return nil, repro.Outcome{}, err
	}
	var r *repro.Repro
	var outcome repro.Outcome
	err = wire.ErrNoProgram
	for _, claim := range claims {
		p.Expect = claim
		if r, outcome, err = p.Confirm(explaining, func(ctx context.Context, r *repro.Repro) repro.Outcome { return r.Play(ctx, p.Target(explaining)) }); err == nil {
			break
		}
	}
	return r, outcome, err
}

// unscriptedResume says why a script could not resume as the case has.
func (t *T) unscriptedResume() error {
	switch {
	case t.Resumes && t.Known.IDPlace.Follows():
		return errors.New("the id of an event comes behind it, where a script does not read it")
	case slices.ContainsFunc(t.Streams, func(s *feed.Reader) bool { return s.Query.Location != "" }):
		return errors.New("the server redirects the stream, and a script follows no redirect")
	}
	return nil
}

var accepted = repro.Matching("HTTP/1.1 2")

func (p *program) openSession() error {
	open := p.t.HTTP().Open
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
	a := wire.StreamRequest{After: lastID, Resume: p.t.HTTP().Resume, Fields: []wire.Field{{Name: "Accept-Encoding", Value: coding}}}
	p.Request(conn, placeholders.Replace(p.session.AskingText(a)), repro.Match{}, p.t.Timing().Quiet.Milliseconds())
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
	return repro.Expectation{Conn: conn, Match: m, Wanted: true, Millis: p.t.EventWait().Milliseconds()}
}

// write adds the steps, and returns the expectations that a server with the finding may break and that any other keeps.
func (p *program) write(explaining *conformance.T, f conformance.Finding) ([]repro.Expectation, error) {
	t := p.t
	switch {
	case f.Law == judge.LawReadable || f.Law == judge.LawDocumented || f.Law == judge.LawLimit:
		return p.writeAnswer(explaining, f)
	case !t.CanPublish() && f.Law != judge.LawStatus && f.Law != judge.LawType:
		return nil, errNoPublish
	case t.HTTP().Base64 != "":
		return nil, errFormat
	case f.Law == judge.LawData || f.Law == judge.LawForge:
		return p.writeText(f)
	case t.Resumes:
		return p.writeResumption(f), nil
	}
	coding := "identity"
	if f.Law == judge.LawGzip {
		coding = "gzip"
	}
	p.subscribe("s", "", coding)
	var event repro.Match
	if t.CanPublish() {
		event, _ = p.publish("", "")
	}
	switch {
	case f.Law == judge.LawStatus:
		return []repro.Expectation{p.expectsHead("s", repro.Matching("HTTP/1.1 200"))}, nil
	case f.Law == judge.LawType:
		return []repro.Expectation{p.expects("s", repro.Matching("HTTP/1.1", "\ncontent-type:text/event-stream"), true)}, nil
	case f.Law == judge.LawIsolation || f.Law == judge.LawGap || f.Law == judge.LawKeepAlive:
		return nil, nil
	case f.Kind == conformance.SymptomDuplicate && t.HTTP().Publish.Events <= 1:
		return []repro.Expectation{p.expects("s", event.Times(2), false)}, nil
	}
	return []repro.Expectation{p.expects("s", event, true)}, nil
}

// writeText publishes the text that the monitor has found changed, or else the latest that has more than its token.
func (p *program) writeText(f conformance.Finding) ([]repro.Expectation, error) {
	lost := f.Kind == conformance.SymptomMissing && f.Subject == ""
	if !p.t.Known.Bare && !lost {
		return nil, errFormat
	}
	var around [2]string
	if len(p.t.Around) > 0 {
		around = p.t.Around[slices.Max(slices.Collect(maps.Keys(p.t.Around)))]
	}
	if p.t.changed != 0 {
		around = p.t.Around[p.t.changed]
	}
	p.subscribe("s", "", "identity")
	var event repro.Match
	text, alone := p.t.Alone[p.t.changed]
	if alone {
		p.Request("p", placeholders.Replace(p.session.PublishingText(text)), accepted, 0)
	} else {
		event, text = p.publish(around[0], around[1])
	}
	marker, _ := p.publish("", "")
	p.Steps = append(p.Steps, repro.Step{Conn: "s", Do: repro.Need, Match: marker})
	if !lost || alone {
		event = repro.Matching("EVENT", "\n\n"+traffic.Normalise(text)+"\x00")
	}
	claim := p.expects("s", event, true)
	claim.Millis = p.t.Timing().Quiet.Milliseconds()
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
	for range min(p.t.Behind, 2) {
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
		if p.t.HTTP().Publish.Events <= 1 {
			for _, event := range append(missed, live) {
				claims = append(claims, p.expects("r", event.Times(2), false))
			}
		}
	case conformance.SymptomMissing:
		for _, event := range missed {
			claims = append(claims, p.expects("r", event, true))
		}
	}
	return claims
}

// OfferScript has the runner ask this case, and no trial that it has adopted, for the script of a finding.
func (t *T) OfferScript() { t.OfferProgram(t.program) }
