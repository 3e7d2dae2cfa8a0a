package sseproxy

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/vary"
)

// What a varied case leaves to a seed. The monitor compares the added events as it does the case's own.
var (
	earlierStreams = vary.Amount{Name: "earlier streams", Least: 1, Most: 9, OneIn: 2, When: func(n int) string {
		return vary.Times(n, "another stream", "other streams") + " went through before"
	}}
	earlierEvents = vary.Amount{Name: "earlier events", Least: 1, Most: 129, When: func(n int) string {
		return "the stream has had " + vary.Times(n, "an event", "events") + " before"
	}}
	earlierData = vary.Amount{Name: "size of earlier data", Least: 1, Most: 32<<10 + 1, When: func(n int) string {
		return "an earlier event has " + vary.Times(n, "a byte", "bytes") + " of data"
	}}
)

// variedGenerator plays the cases that are written as scripts.
func variedGenerator(cases []conformance.Case) conformance.Case {
	v := vary.Cases{Group: "sse/proxy/varied", Law: lawIntact, AtOnce: 4}
	for _, a := range []vary.Amount{earlierStreams, earlierEvents, earlierData} {
		v.Dimensions = append(v.Dimensions, a.Dimension())
	}
	for _, c := range cases {
		if slices.ContainsFunc(samples, func(s sample) bool { return c.ID == "sse/proxy/intact/"+s.id }) {
			v.All = append(v.All, c)
		}
	}
	g := v.Generator()
	run := g.Run
	// The trials of a relay that serves one stream at a time run in the turn of the generator, and so would not wait for each other.
	g.Run = func(ctx context.Context, t *conformance.T) {
		if t.Capabilities().State.(*known).oneAtATime {
			t.Unsupported("the streams of this relay disturb each other")
		}
		run(ctx, t)
	}
	return g
}

// checkVaried plays a script after a history. The script passes by itself, so neither its features nor a simpler one are to blame.
func (t *T) checkVaried(s script) {
	streams, _ := earlierStreams.Of(t.Context())
	for range streams {
		t.play(samples[0].script(t.format))
	}
	var earlier []string
	events, _ := earlierEvents.Of(t.Context())
	for i := range events {
		earlier = append(earlier, fmt.Sprint("earlier ", i+1))
	}
	if size, chosen := earlierData.Of(t.Context()); chosen {
		earlier = append(earlier, strings.Repeat("d", size))
	}
	s.Events = append(texts(earlier...), s.Events...)
	x := t.play(s)
	if b, broken := x.difference(); broken {
		t.report(x.described(b, circumstance{}, triage.Undecided))
	}
}
