package feed

import (
	"time"

	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
)

// InFlight is how many requests to publish are sent at once. Python's http.server has a backlog of five connections.
const InFlight = 4

// PublishTogether has several events in flight while it calls meanwhile, and returns how many were accepted. They have no order among
// each other, so that no reader can resume across them.
func (f *Feed) PublishTogether(meanwhile func()) (accepted int) {
	first := f.Last + 1
	var texts []string
	for range InFlight {
		f.advance()
		f.concurrent[f.Last] = first
		texts = append(texts, f.Encode(f.Token(f.Last)))
	}
	for i, taken := range f.source.offerTogether(texts, meanwhile) {
		if taken {
			accepted++
		} else {
			f.Refused[first+i] = true
		}
	}
	return accepted
}

// advance numbers the next event.
func (f *Feed) advance() {
	f.Last++
	f.Memory().Published.Add(1)
}

// Publish publishes plain events, each after the one before was accepted. With a witness, it returns once that has got as many.
func (f *Feed) Publish(count int) {
	if f.Witness != nil {
		f.Witness.Await(count)
		return
	}
	for range count {
		f.advance()
		text := f.markerText(f.Last)
		f.source.publish(f.Encode(text))
		f.show(traffic.Publication{Text: text})
	}
}

// Offer publishes a token with text around it, which the target may refuse. Fields are as for [wire.Session.Offer].
func (f *Feed) Offer(before, after string, fields ...string) Outcome {
	if before+after != "" && !f.fits(before+f.Token(f.Last+1)+after) {
		f.Unsupported("the text of this case is larger than http.largest-event")
	}
	f.Largest, f.Around[f.Last+1] = max(f.Largest, len(after)), [2]string{before, after}
	return f.Submit(traffic.Publication{Text: before + f.Token(f.Last+1), Suffix: after}, fields...)
}

// Submit asks the target to publish the next event.
func (f *Feed) Submit(p traffic.Publication, fields ...string) Outcome {
	f.advance()
	o := f.source.offer(f.Encode(p.Text+p.Suffix), fields...)
	f.Refused[f.Last] = !o.Accepted
	if o.Accepted {
		f.show(p)
	}
	return o
}

// Push publishes enough to fill a usual output buffer.
func (f *Feed) Push() {
	padding := f.Padding("p", 4000)
	for range min(400, 80_000/max(1, len(padding))) {
		f.Offer("", padding)
	}
}

// MaxFill is the largest number of events that a case publishes one by one.
const MaxFill = 1200

// Fill publishes up to n events, as many as the time and MaxFill allow. It reports whether that was all.
func (f *Feed) Fill(n int, within time.Duration) bool {
	i := 0
	for start := time.Now(); i < min(n, MaxFill) && time.Since(start) < within; i++ {
		f.Publish(1)
	}
	return i >= n
}

// markerText returns the text of plain event n.
func (f *Feed) markerText(n int) string {
	if f.PlainPadding == 0 {
		return f.Token(n)
	}
	return f.Token(n) + f.Padding("p", f.PlainPadding)
}

// TimeEvents calls publish, and corrects the probe's measure of an event if there were enough of them.
func (f *Feed) TimeEvents(publish func()) {
	const enough = 64
	before, start := f.Last, time.Now()
	if publish(); f.Last-before >= enough {
		f.Memory().perEvent.Store(int64(time.Since(start)) / int64(f.Last-before))
	}
}

// ReleasePublishers closes the connections that [Feed.PublishTogether] keeps between calls.
func (f *Feed) ReleasePublishers() { f.source.release() }

func (f *Feed) show(p traffic.Publication) {
	if f.Sink != nil {
		f.Sink.Published(f.Last, p)
	}
}
