package client

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/search/vary"
)

// What a varied case leaves to a seed. None of it sets an id, a type or a retry, so that the case's own stream means what it did.
var (
	earlierEvents = vary.Amount{Name: "earlier events", Least: 1, Most: 1025, Fits: beginsAnywhere, When: func(n int) string {
		return "the stream has had " + vary.Times(n, "an event", "events") + " before"
	}}
	earlierData = vary.Amount{Name: "size of earlier data", Least: 1, Most: largestEarlier, Fits: beginsAnywhere, When: func(n int) string {
		return "an earlier event has " + vary.Times(n, "a byte", "bytes") + " of data"
	}}
	earlierComment = vary.Amount{Name: "size of an earlier comment", Most: largestEarlier, Fits: beginsAnywhere, When: func(n int) string {
		if n == 0 {
			return "a comment came before"
		}
		return "a comment of " + vary.Times(n, "a byte", "bytes") + " came before"
	}}
	chunksPerWrite = vary.Amount{Name: "chunks", Least: 2, Most: 33, OneIn: 2, When: func(n int) string {
		return fmt.Sprintf("the text is cut into %d chunks", n)
	}}
)

// largestEarlier is below the limits that clients are known to have for a line.
const largestEarlier = 16<<10 + 1

// beginsAnywhere reports whether a case leaves free what comes first in its stream.
func beginsAnywhere(in conformance.Instance) bool {
	return !strings.HasPrefix(in.Case.ID, "sse/client/reconnect/")
}

func variedGenerator(cases []conformance.Case) conformance.Case {
	v := vary.Cases{Group: "sse/client/varied", Law: lawEvents, AtOnce: fewestAtOnce}
	for _, a := range []vary.Amount{earlierEvents, earlierData, earlierComment, chunksPerWrite} {
		v.Dimensions = append(v.Dimensions, a.Dimension())
	}
	// The others measure time or limits, or send no legal stream.
	groups := []string{"parse", "field", "id", "crossed", "reconnect"}
	for _, c := range cases {
		if slices.Contains(groups, strings.Split(c.ID, "/")[2]) && !slices.Contains(c.Needs.Options, sseclient.Envelope) {
			v.All = append(v.All, c)
		}
	}
	g := v.Generator()
	g.Needs = needing(carries, nil)
	return g
}

// amount returns what a seed has chosen. An experiment stays plain, since all cases of the run share its outcome.
func (c *client) amount(a vary.Amount) (n int, chosen bool) {
	if c.isExperiment {
		return 0, false
	}
	return a.Of(c.Context())
}

// playHistory sends what a seed has chosen to come first in a stream, and leaves nothing of it for the case to find. It is a
// prerequisite and is not judged: the generator of streams does that.
func (s *source) playHistory() {
	var history strings.Builder
	events, _ := s.c.amount(earlierEvents)
	for i := range events {
		fmt.Fprintf(&history, "data: earlier %d\n\n", i+1)
	}
	if size, chosen := s.c.amount(earlierData); chosen {
		history.WriteString("data: " + strings.Repeat("d", size) + "\n\n")
		events++
	}
	if size, chosen := s.c.amount(earlierComment); chosen {
		history.WriteString(":" + strings.Repeat("c", size) + "\n\n")
	}
	if history.Len() == 0 {
		return
	}
	r := s.request
	r.octets(chunked(r.encoded(history.String())))
	if got, complete := s.toBarrier(); !complete || len(got) != events {
		s.c.isExperiment = true // or the monitor would report it
		s.c.Unsupported("the client misreads what comes before the case")
	}
	s.total, r.closing, r.hasHistory = 0, "", true
}

// writeChunks sends text as one chunk, or as many as a seed has chosen.
func (r *clientRequest) writeChunks(text string) {
	chunks, chosen := r.client.amount(chunksPerWrite)
	if !chosen {
		r.octets(chunked(text))
		return
	}
	for _, piece := range inPieces(text, (len(text)+chunks-1)/chunks) {
		r.octets(chunked(piece))
	}
}

// requireFit ends a varied case whose stream has to begin with what it sends first.
func (r *clientRequest) requireFit(reads []string) {
	if r.hasHistory && r.sent == nil && strings.HasPrefix(strings.Join(reads, ""), bom[:1]) {
		variation.Spoil(r.client.Context())
		r.client.Unsupported("a byte order mark is one only at the start of a stream")
	}
}
