package client

import (
	"context"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
)

// lawEvents is the law of a misreading until its cause is known.
const lawEvents = monitor.LawEvents

func generator() conformance.Case {
	c := clientCase("fuzz/streams", "generated streams, in generated chunks, yield the events of the parser model", []string{lawEvents}, func(c *client) {
		generate.Inputs[script]{Runs: 200, AtOnce: fewestAtOnce, Draw: c.drawStream, Features: script.coverage, Check: func(s script) func(context.Context, *conformance.T) {
			return runClient(func(c *client) { c.checkGenerated(s) })
		}}.Judge(c.T)
	})
	c.Explores = true
	return c
}

// drawStream gives one stream in four the words of real applications.
func (c *client) drawStream(r *rand.Rand) script {
	if r.IntN(4) > 0 {
		return drawScript(r)
	}
	var s script
	words := crossed.NewWords(casecontext.Words(c.Context()))
	for range 2 + r.IntN(5) {
		var b scriptBlock
		for _, name := range []string{"event", "id"} {
			if r.IntN(2) == 0 {
				b.Lines = append(b.Lines, scriptLine{Name: name, Text: []string{words.Field(r, name)}})
			}
		}
		b.Lines = append(b.Lines, scriptLine{Text: []string{words.Field(r, "data")}})
		s.Blocks = append(s.Blocks, b)
	}
	return s
}

// coverage names the features that a stream has by their numbers.
func (s script) coverage() (names []string) {
	lines := linesOf(strings.Join(s.reads(), ""))
	for i, f := range features {
		if slices.ContainsFunc(lines, f.has) {
			names = append(names, strconv.Itoa(i))
		}
	}
	return names
}

// checkGenerated names a finding by its cause, or else by its symptom, since neither changes while the stream is shrunk.
func (c *client) checkGenerated(s script) {
	const reason = "a generated stream is read as the standard says: "
	switch b, found := c.play(s.reads()); {
	case found != nil:
		c.Adopt(found.trial)
		found.Law, found.Reason = found.law(), reason+found.Symptom.Headline
		c.Broken(found.Break)
	case b != nil:
		b.Law, b.Reason = lawEvents, reason+b.Symptom.Headline
		c.Broken(*b)
		c.Explain(func(t *conformance.T, f conformance.Finding) conformance.Explanation {
			return explainGenerated(t, s, f.Symptom)
		})
	}
}

// play sends a stream. It returns how the client has misread it, if it has, and a feature of it that the client misreads by itself.
func (c *client) play(reads []string) (*conformance.Break, *misreading) {
	want := eventsOf(strings.Join(reads, ""))
	for _, e := range want {
		if e.Type != "" && !slices.Contains(clientTypes, e.Type) && !slices.Contains(c.drawnTypes, e.Type) {
			c.drawnTypes = append(c.drawnTypes, e.Type)
		}
	}
	s, o := c.start(), outcome{}
	pause := c.Timing().Quiet / 150
	if c.Replaying() == nil {
		c.replies = 1
	} else {
		pause = c.Timing().Quiet / 3 // a finding must not be lost to reads that were joined
	}
	between := func() {
		if len(reads) > 1 {
			s.separate(pause)
		}
	}
	between()
	s.request.sendAll(reads, between)
	s.drain(&o)

	at := slices.IndexFunc(looks, func(by look) bool { return !c.lacks(by.needs) && by.compare(want, o.events, !o.stopped).Kind != "" })
	if at < 0 {
		s.request.reset() // an orderly close would block a port for a minute
		return nil, nil
	}
	if c.hitLimit(reads, want, o.events, !o.stopped) {
		return nil, nil
	}
	by := looks[at]
	b := &conformance.Break{Expected: by.list(want), Seen: by.list(o.events), Timed: o.stopped && !o.closed, Symptom: by.compare(want, o.events, !o.stopped)}
	if o.stopped {
		b.Seen += "; and nothing of the next event, the client is " + s.condition()
		b.Symptom.Exception = o.exception
	}
	q := search{c: c, field: fieldOf(b.Symptom), unproven: true}
	if found := q.plainly(); found != nil {
		return b, found
	}
	return b, q.among(reads)
}

// looks are in the order of what matters most.
var looks = []look{byData, byType, byID}
