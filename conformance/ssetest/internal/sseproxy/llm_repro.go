package sseproxy

import (
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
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
	shrinker := triage.Shrinker[plan]{Least: *t.planned, Deadline: time.Now().Add(t.Timing().Reply), Play: func(p plan) triage.Outcome { return triage.If(shows(p)) }}
	shrinker.Minimise()
	p := shrinker.Least
	// A claim must hold for a stream that is right, and not for the one that came.
	right, came := wire.AsReceived(wire.OnTheWire(p.events(least.down, least.up.format))), wire.AsReceived(string(least.received))
	for _, e := range claims {
		if !e.Broken(right) && e.Broken(came) {
			least.claims(lawAnswer, e)
			return least.play(run, least.inFewSteps(), least.claim)
		}
	}
	return nil, repro.Outcome{}, wire.ErrNoProgram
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

// faultClaims returns what a script could look for to see a fault.
func (x *exchange) faultClaims(p plan, f llmmodel.Fault) []repro.Expectation {
	return wire.FaultClaims(clientConn, f, x.dataOf(f), p.events(x.down, x.up.format), true)
}
