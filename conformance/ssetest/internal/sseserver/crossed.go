package sseserver

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/traffic"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
)

func crossedCases() (cases []conformance.Case) {
	for _, k := range crossed.Kinds {
		title := "a value that looks like " + k.Looks + " arrives unchanged: live, at a second subscriber and in a replay"
		cases = append(cases, crossed.Case(newCase("crossed/"+k.ID, title, lawData, func(h *history) {
			h.policy.Everything, h.when = true, k.When()
			checkValues(h, k.Texts)
			h.resumeFromValue(k)
		}, hasPublish)))
	}
	return cases
}

// eventsPerValue is how many events a value takes, and spareEvents how many the markers around a batch may take.
const eventsPerValue, spareEvents = 3, 5

// has reports whether the probe and the profile leave an option to the target.
func (h *history) has(option string) bool { return targetHas(h.T.T, option) }

func targetHas(t *conformance.T, option string) bool {
	_, declined := t.Profile().Unsupported[option]
	return !declined && t.Capabilities().Absent[option] == "" && t.Capabilities().Missing[option] == ""
}

func (h *history) replaysValues() bool {
	return h.has(hasIDs) && h.has(hasReplay) && h.known.depth >= eventsPerValue+spareEvents
}

// checkValues sends values down every path that the server has, for the monitor to compare.
func checkValues(h *history, values []string) {
	fields := h.deliveredFields()
	batch := max(1, len(values))
	if h.replaysValues() {
		batch = min(batch, (h.known.depth-spareEvents)/eventsPerValue)
	}
	accepted := 0
	for part := range slices.Chunk(values, batch) {
		streams := []*subscriber{h.subscribe("stream")}
		if h.has(hasFanOut) {
			streams = append(streams, h.subscribe("second"))
		}
		left := streams[len(streams)-1]
		at := left.cursor(left.newest)
		for _, value := range part {
			accepted += h.publishValue(value, fields)
		}
		for _, s := range streams {
			s.verify(lawDelivery, inOrder)
		}
		for _, s := range streams {
			s.Close()
		}
		// Whether the right events are replayed is for other cases. What is replayed has to be what was published.
		if h.replaysValues() {
			s := h.resume(at)
			s.reaches(h.last, h.Timing().Quiet+h.known.delay)
			s.Close()
			h.resumes = false
		}
	}
	if accepted == 0 && len(values) > 0 {
		h.Unsupported("the server refuses to publish these values")
	}
}

// publishValue publishes a value by itself, around a token, and as the other fields. It returns how many of these were accepted.
func (h *history) publishValue(value string, fields []publishedField) (accepted int) {
	count := func(o outcome) {
		if o.accepted {
			accepted++
		}
	}
	h.publish(1)
	h.alone[h.last+1] = value
	count(h.submit(traffic.Publication{Text: value, Unmarked: true}))

	// A profile may put these fields in headers, which lose the spaces around them.
	p, pairs := traffic.Publication{Text: value + h.token(h.last+1) + value}, []string{}
	for _, f := range fields {
		switch {
		case strings.TrimSpace(value) != value:
		case f.subject == eventdiff.Type:
			p.Type, pairs = value, append(pairs, f.placeholder, value)
		default:
			p.ID = h.uniqueID(value)
			pairs = append(pairs, f.placeholder, p.ID)
		}
	}
	h.around[h.last+1] = [2]string{value, value}
	count(h.submit(p, pairs...))
	return accepted
}

// uniqueID returns an id that begins with a value. A server may drop an event whose id it has seen, or resume at the older one. Digits
// leave a number a number.
func (h *history) uniqueID(value string) string {
	return fmt.Sprint(value, crc32.ChecksumIEEE([]byte(h.token(h.last+1))))
}

// deliveredFields returns the fields that a request to publish sets, if a plain value arrives in them.
func (h *history) deliveredFields() (fields []publishedField) {
	for _, f := range publishedFields {
		if h.has(f.option) && f.arrivesPlain(h, lawData) {
			fields = append(fields, f)
		}
	}
	if h.reader != nil {
		h.reader.Close()
		h.reader = nil
	}
	h.fields = fields
	return fields
}

// resumeFromValue resumes at an event whose id begins with a value of the kind, if the publisher chooses ids.
func (h *history) resumeFromValue(k crossed.Kind) {
	if !h.replaysValues() || !slices.ContainsFunc(h.fields, func(f publishedField) bool { return f.subject == eventdiff.ID }) {
		return
	}
	s, id := h.subscribe("first"), h.uniqueID(strings.TrimSpace(k.Texts[0]))
	accepted := h.offer("", "", "id", id).accepted
	n := h.last
	if !accepted || !s.reaches(n, h.patience()) || s.events[n] == nil || s.events[n].LastID != id {
		return
	}
	s.Close()
	h.when = "when the id looks like " + k.Looks
	h.missAndResume(s.cursor(n), 2)
}
