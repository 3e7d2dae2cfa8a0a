package cases

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/probe"
)

func crossedCases() (cases []conformance.Case) {
	for _, k := range crossed.Kinds {
		title := "a value that looks like " + k.Looks + " arrives unchanged: live, at a second subscriber and in a replay"
		c := check.NewCase("crossed/"+k.ID, title, judge.LawData, func(t *check.T) {
			t.Policy.Everything, t.When = true, k.When()
			fields := deliveredFields(t)
			sendValues(t, k.Texts, fields)
			resumeFromValue(t, k, fields)
		}, feed.HasPublish)
		// It meets the defects that simpler cases show, and a baseline that lists those must not need a new entry for it.
		c.Monitored = true
		cases = append(cases, c)
	}
	return cases
}

// eventsPerValue is how many events a value takes, and spareEvents how many the markers around a batch may take.
const eventsPerValue, spareEvents = 3, 5

func replaysValues(t *check.T) bool {
	return t.Has(feed.HasIDs) && t.Has(feed.HasReplay) && t.Known.Depth >= eventsPerValue+spareEvents
}

// checkValues sends values down every path that the server has, for the monitor to compare.
func checkValues(t *check.T, values []string) { sendValues(t, values, deliveredFields(t)) }

func sendValues(t *check.T, values []string, fields []probe.PublishedField) {
	batch := max(1, len(values))
	if replaysValues(t) {
		batch = min(batch, (t.Known.Depth-spareEvents)/eventsPerValue)
	}
	accepted := 0
	for part := range slices.Chunk(values, batch) {
		streams := []*feed.Reader{t.Subscribe("stream")}
		if t.Has(feed.HasFanOut) {
			streams = append(streams, t.Subscribe("second"))
		}
		left := streams[len(streams)-1]
		at := left.Cursor(left.Newest)
		for _, value := range part {
			accepted += publishValue(t, value, fields)
		}
		for _, s := range streams {
			t.Verify(s, judge.LawDelivery, judge.InOrder)
		}
		for _, s := range streams {
			s.Close()
		}
		// Whether the right events are replayed is for other cases. What is replayed has to be what was published.
		if replaysValues(t) {
			s := t.Resume(at)
			if !s.Reaches(t.Last, t.Timing().Quiet+t.Known.Delay) && !s.Ended() {
				s.Sync() // only a later event shows that the replay is over
			}
			s.Close()
			t.Resumes = false
		}
	}
	if accepted == 0 && len(values) > 0 {
		t.Unsupported("the server refuses to publish these values")
	}
}

// publishValue publishes a value by itself, around a token, and as the other fields. It returns how many of these were accepted.
func publishValue(t *check.T, value string, fields []probe.PublishedField) (accepted int) {
	count := func(o feed.Outcome) {
		if o.Accepted {
			accepted++
		}
	}
	t.Publish(1)
	t.Alone[t.Last+1] = value
	count(t.Submit(traffic.Publication{Text: value, Unmarked: true}))

	// A profile may put these fields in headers, which lose the spaces around them.
	p, pairs := traffic.Publication{Text: value + t.Token(t.Last+1) + value}, []string{}
	for _, f := range fields {
		switch {
		case strings.TrimSpace(value) != value:
		case f.Subject == eventdiff.Type:
			p.Type, pairs = value, append(pairs, f.Placeholder, value)
		default:
			p.ID = uniqueID(t, value)
			pairs = append(pairs, f.Placeholder, p.ID)
		}
	}
	t.Around[t.Last+1] = [2]string{value, value}
	count(t.Submit(p, pairs...))
	return accepted
}

// uniqueID returns an id that begins with a value. A server may drop an event whose id it has seen, or resume at the older one. Digits
// leave a number a number.
func uniqueID(t *check.T, value string) string {
	return fmt.Sprint(value, crc32.ChecksumIEEE([]byte(t.Token(t.Last+1))))
}

// deliveredFields returns the fields that a request to publish sets, if a plain value arrives in them.
func deliveredFields(t *check.T) (fields []probe.PublishedField) {
	texts := basic.TextsOf(t)
	defer texts.Close()
	for _, f := range probe.PublishedFields {
		if t.Has(f.Option) && arrivesPlain(f, texts, judge.LawData) {
			fields = append(fields, f)
		}
	}
	return fields
}

// resumeFromValue resumes at an event whose id begins with a value of the kind, if the publisher chooses ids.
func resumeFromValue(t *check.T, k crossed.Kind, fields []probe.PublishedField) {
	if !replaysValues(t) || !slices.ContainsFunc(fields, func(f probe.PublishedField) bool { return f.Subject == eventdiff.ID }) {
		return
	}
	s, id := t.Subscribe("first"), uniqueID(t, strings.TrimSpace(k.Texts[0]))
	accepted := t.Offer("", "", "id", id).Accepted
	n := t.Last
	if !accepted || !s.Reaches(n, t.EventWait()) || s.ByNumber[n] == nil || s.ByNumber[n].LastID != id {
		return
	}
	s.Close()
	t.When = "when the id looks like " + k.Looks
	basic.MissAndResume(t, s.Cursor(n), 2)
}
