package sseproxy

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/shrink"
	"github.com/assay/assay/conformance/internal/sse/wire"
	"github.com/assay/assay/model/llmmodel"
)

// answerProgram returns the program of the least answer that shows a finding.
func (t *T) answerProgram(run *conformance.T, f conformance.Finding) (*repro.Repro, repro.Outcome, error) {
	var least *exchange
	var claims []repro.Expectation
	shows := func(p plan) (found bool) {
		run.Try(asCase(func(t *T) {
			found = false // a stall may have voided an earlier call
			x := t.playAnswer(p)
			for _, d := range x.judgeAnswer(p) {
				if d.Symptom.Base() == f.Base() {
					least, claims, found = x, d.claims, true
				}
			}
		}))
		return found
	}
	if !shows(*t.planned) {
		return nil, repro.Outcome{}, wire.ErrNotAgain
	}
	p := shrink.Minimise(*t.planned, time.Now().Add(t.Timing().Reply), shows)
	// A claim must hold for a stream that is right, and not for the one that came.
	right, came := asReceived(onTheWire(p.events(least.down, least.up.format))), asReceived(string(least.received))
	for _, e := range claims {
		if !e.Broken(right) && e.Broken(came) {
			least.claims(lawAnswer, e)
			return least.play(run, least.inFewSteps(), least.claim)
		}
	}
	return nil, repro.Outcome{}, wire.ErrNoProgram
}

func asReceived(body string) repro.Received {
	return repro.Received{Protocol: repro.SSE, Data: "HTTP/1.1 200 OK\r\n\r\n" + body}
}

// longestWrite fits a line of a script, with its escapes.
const longestWrite = 1200

// inFewSteps returns the steps of the exchange with its body in as few writes as a script's lines allow.
func (x *exchange) inFewSteps() []repro.Step {
	steps := []repro.Step{x.steps[0]}
	for rest := string(x.sent); rest != ""; {
		n := min(len(rest), longestWrite)
		if end := strings.LastIndex(rest[:n], "\n\n"); end >= n/2 {
			n = end + 2
		}
		for n < len(rest) && !utf8.RuneStart(rest[n]) {
			n--
		}
		steps = append(steps, repro.Step{Conn: upstreamConn, Do: repro.Send, Text: repro.TextOf(rest[:n]), Chunk: x.chunked, Millis: repro.UsualPause})
		rest = rest[n:]
	}
	ending := slices.DeleteFunc(slices.Clone(x.steps[1:]), func(s repro.Step) bool { return s.Text != "" })
	return append(steps, ending[:min(1, len(ending))]...) // nothing need be closed behind the last chunk
}

// unescapedWord matches text that no writer of JSON escapes.
var unescapedWord = regexp.MustCompile(`\w{3,}`)

// lostWords expects each word of a text at the client.
func lostWords(text string) (claims []repro.Expectation) {
	for _, word := range unescapedWord.FindAllString(text, -1) {
		claims = append(claims, atClient(true, "EVENT", word))
	}
	return claims
}

// faultClaims returns what a script, which does not parse JSON, could look for to see a fault.
func (x *exchange) faultClaims(p plan, f llmmodel.Fault) (claims []repro.Expectation) {
	event := []string{"EVENT"}
	if f.Event != "" {
		event = append(event, strconv.Quote(f.Event))
	}
	with := func(wanted bool, parts ...string) repro.Expectation {
		return atClient(wanted, slices.Concat(event, parts)...)
	}
	twice := func(e repro.Expectation) repro.Expectation {
		e.Match = e.Match.Times(2)
		return e
	}
	key := strconv.Quote(f.Field[strings.LastIndexByte(f.Field, '.')+1:])
	right := p.events(x.down, x.up.format)
	data := x.dataOf(f)
	switch f.Kind {
	case llmmodel.MissingEvent:
		return []repro.Expectation{with(true), atClient(true, "EVENT", "\n\n"+f.Event), twice(with(true))}
	case llmmodel.RepeatedEvent:
		return []repro.Expectation{twice(with(false))}
	case llmmodel.Unnamed, llmmodel.Misnamed:
		for _, e := range right {
			claims = append(claims, atClient(true, "EVENT", "\nevent:"+e.Type+"\n"))
		}
	case llmmodel.Miscased:
		return []repro.Expectation{atClient(false, "EVENT", strconv.Quote(f.Detail))}
	case llmmodel.Omitted:
		lacking := with(false)
		lacking.Match.Lacks = repro.TextOf(key)
		claims = append(claims, with(true, key), lacking)
		for _, e := range right {
			for _, value := range f.Values(e.Data) {
				if f.Event == "" || e.Type == f.Event {
					claims = append(claims, with(true, value))
				}
			}
		}
	default:
		for _, value := range f.Values(data) {
			member := regexp.MustCompile(regexp.QuoteMeta(key) + `\s*:\s*` + regexp.QuoteMeta(value)).FindString(data)
			switch {
			case member == "":
			case f.Kind == llmmodel.Repeated || f.Kind == llmmodel.Shared && value[0] == '"':
				claims = append(claims, twice(with(false, member)))
			case !with(false, key+":"+value).Broken(asReceived(onTheWire(right))): // whatever the spaces
				claims = append(claims, with(false, member))
			}
		}
	}
	return claims
}
