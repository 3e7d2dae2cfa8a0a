package fuzzer

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

var streamKinds = slices.Concat(headerKinds, bodyKinds, framingKinds, packetKinds)

// lastBody is that of a plain message behind each generated stream. It shows that the client still finds the start of a frame, and
// which headers it passes on at all.
const lastBody = "the last message"

// A streamCheck compares what a client delivers of one generated stream with what the codec model decodes.
type streamCheck struct {
	*driver.T
	kinds  []kind
	blamed kind // the last of them
	hurry  bool
	large  bool          // a slow parser may need long for it
	wait   time.Duration // for a message
	shown  []driver.Event
	end    driver.Event // what the client showed that is no message
}

func playStream(c *driver.T, in edits, hurry bool) *conformance.Break {
	r := newStreamCheck(c, in, hurry)
	c.Step()
	b := r.play(drafted(in, streamKinds))
	if larger := in.doubled(); b != nil && larger != nil && r.refused() {
		// A client may have limits. It has none here if it takes twice the size.
		if c.Process.Ended() != "" || newStreamCheck(c, larger, hurry).play(drafted(larger, streamKinds)) != nil {
			c.Unsupported("the client refuses a frame of this size: %s", b.Seen)
		}
	}
	return b
}

func newStreamCheck(c *driver.T, in edits, hurry bool) *streamCheck {
	r := &streamCheck{T: c, hurry: hurry, kinds: in.kinds(streamKinds, false), blamed: kind{what: "a plain MESSAGE", law: plainLaw}, wait: c.Timing().Reply}
	if len(r.kinds) > 0 {
		r.blamed = r.kinds[len(r.kinds)-1]
	}
	r.blamed.law = r.blamed.lawIn(c.Version())
	r.large = in.doubled() != nil
	if hurry {
		r.wait = c.Timing().Quiet
	}
	c.Meets(r.blamed.what)
	return r
}

func (k kind) lawIn(version string) string {
	if k.law == escapeLaw && version == "1.1" {
		return "STOMP-ESC-002"
	}
	return k.law
}

func streamLawsOf(k kind, version string) []string { return []string{plainLaw, k.lawIn(version)} }

// doubled returns the input with larger sizes that lie at no edge; nil if it has no sizes.
func (in edits) doubled() (larger edits) {
	for i, e := range in {
		if kindNamed(streamKinds, e.Kind).sizes != nil {
			if larger == nil {
				larger = slices.Clone(in)
			}
			larger[i].N = 2*e.N + e.N/3
		}
	}
	return larger
}

func (r *streamCheck) refused() bool {
	return r.end.Kind == "error" || r.end.Over() || r.SubjectEnded()
}

// play returns the first difference; nil if there is none.
func (r *streamCheck) play(d *draftSession) *conformance.Break {
	p, b := r.connect(d)
	if b != nil {
		return b
	}
	s := r.Subscribe(p, "auto")
	packets, due := d.packets(s)
	want := r.decoded(packets)
	var pace driver.Pacer
	if !r.hurry {
		pace.Lag = driver.LongOrder // two packets that are read as one hide a defect
	}
	for i, packet := range packets {
		if !r.collect(func() bool { return len(r.shown) >= due[i] }) {
			return r.missing(s, want)
		}
		p.RawString(packet)
		if i == len(packets)-1 || r.end.Kind != "" {
			break
		}
		r.take(pace.Pause(r.T, p))
		pace.Slow = pace.Lag > r.Timing().Quiet
	}
	if !r.collect(func() bool { return len(r.shown) >= len(want) }) {
		return r.missing(s, want)
	}
	last := s.Deliver(lastBody, driver.Plain, "1")
	isLast := func(e driver.Event) bool { return e.Body == lastBody }
	arrived := r.collect(func() bool { return slices.ContainsFunc(r.shown, isLast) })
	// Without the last message, only the body can be told from what the library withholds.
	passesOn := func(name string) bool {
		at := slices.IndexFunc(r.shown, isLast)
		if _, defined := last.Lookup(name); !defined {
			name = driver.Plain
		}
		return at >= 0 && name != "content-length" && name != "content-type" && r.shown[at].Headers[name] == last.Get(name)
	}
	if b := r.compare(want, slices.DeleteFunc(slices.Clone(r.shown), isLast), passesOn); b != nil {
		return b
	}
	if !arrived {
		b := r.broken(r.end, "the plain MESSAGE behind it is delivered too", r.end.String())
		if r.end.Kind == "none" {
			b.Symptom.Headline = strings.Replace(b.Symptom.Headline, "Loses", "Loses the message that follows", 1)
		}
		return b
	}
	if !passesOn(driver.Plain) && slices.ContainsFunc(d.messages, func(m *draftMessage) bool { return len(m.userHeaders()) > 0 }) {
		r.Unsupported("the library does not show the headers of a message")
	}
	return nil
}

// connect opens the session with the draft's CONNECTED.
func (r *streamCheck) connect(d *draftSession) (*check.Conn, *conformance.Break) {
	// Too long an interval for any beat to be due.
	const interval = 10 * time.Minute
	order, headers := driver.Fields{}, []string(nil)
	if d.beats {
		order["beats"], headers = []int64{0, interval.Milliseconds()}, []string{"heart-beat", driver.Millis(interval) + ",0"}
	}
	if d.id != "" {
		headers = append(headers, "session", d.id)
	}
	if !d.bare && !d.crlf && d.id == "" && d.cut == 0 {
		return r.ConnectWith(order, headers...), nil
	}
	p, connect, o := r.Dial(order)
	r.NeedsOffer(connect)
	p.Receipts = true
	f := driver.ConnectedFrame(p, connect, headers...)
	if d.bare {
		f = f.Without("server").Without("heart-beat")
		if p.Version != "1.0" {
			f = f.Without("session")
		}
	}
	text := string(p.Encode(f))
	if d.crlf {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	if d.cut > 0 {
		at := 1 + d.cut%(len(text)-1)
		p.Apart([]byte(text[:at]))
		p.Pull(time.Now().Add(driver.LongOrder))
		text = text[at:]
	}
	p.RawString(text)
	if report, err := o.Try(); err != nil {
		return nil, r.broken(driver.Failure(err), "connect succeeds", err.Error())
	} else if report.Error != "" {
		b := r.broken(driver.Failure(nil), "connect succeeds", "the library fails: "+report.Error)
		b.Timed = true // it may have given up waiting
		return nil, b
	}
	return p, nil
}

// decoded returns the frames of a stream according to the codec model, which also vouches that the stream is legal.
func (r *streamCheck) decoded(packets []string) (frames []stompcodec.Frame) {
	cfg := stompcodec.CodecConfig{Version: stompcodec.Version(r.Version()), Line: 8 * maxN, Headers: maxN, Body: 8 * maxN, Events: maxN}
	out, err := stompcodec.Decode(cfg, [][]byte{[]byte(strings.Join(packets, ""))}, true)
	if err != nil || out.Err != nil {
		r.Inconclusive("the generated stream is not legal in this version: %v %v", err, out.Err)
	}
	for _, e := range out.Events {
		if !e.Heartbeat {
			frames = append(frames, e.Frame)
		}
	}
	return frames
}

func (r *streamCheck) take(e driver.Event) {
	switch e.Kind {
	case "message":
		r.shown = append(r.shown, e)
	case "none", "receipt":
	default:
		r.end = e
	}
}

// collect takes events until done, and reports whether it got there.
func (r *streamCheck) collect(done func() bool) bool {
	// A library that shows messages without end must not keep this going.
	for range 2 * maxMessages {
		if done() || r.end.Kind != "" {
			break
		}
		e := r.nextEvent()
		r.take(e)
		if e.Kind == "none" {
			r.end = e
		}
	}
	return done()
}

// nextEvent waits for the client's next event. The repeat of a loss waits ten times as long, in case the client has stood still. That is
// ruled out sooner if the client has read everything, and its testee keeps answering.
func (r *streamCheck) nextEvent() driver.Event {
	enough := r.WithoutUtmost(r.wait)
	if enough == r.wait || r.large {
		return r.Next(r.wait)
	}
	return nextUnlessIdle(r.Next, r.Subjects[len(r.Subjects)-1].Socket.Unread, enough, r.wait)
}

// nextUnlessIdle waits for an event for at most longest, or until the client has been idle for long enough.
func nextUnlessIdle(next func(time.Duration) driver.Event, unread func() (int, bool), enough, longest time.Duration) driver.Event {
	turn, began := enough/8, time.Now()
	for idleSince := began; ; {
		asked := time.Now()
		e := next(turn)
		if n, known := unread(); !known || n > 0 || time.Since(asked) > 2*turn {
			idleSince = time.Now()
		}
		if e.Kind != "none" || time.Since(idleSince) >= enough || time.Since(began) >= longest {
			return e
		}
	}
}

// missing describes a stream of which too few messages were delivered.
func (r *streamCheck) missing(s *driver.Subscription, want []stompcodec.Frame) *conformance.Break {
	next := want[len(r.shown)]
	b := r.broken(r.end, fmt.Sprintf("message %d of %d, with %d headers and a body of %d bytes", len(r.shown)+1, len(want), len(next.Headers), len(next.Body)), r.end.String())
	if r.end.Kind == "none" && !r.hurry {
		s.Deliver(lastBody)
		e := r.Next(r.Timing().Quiet)
		if e.Kind == "message" && e.Body == driver.Shown(string(next.Body)) {
			b.Symptom = r.named(driver.Symptom{Kind: conformance.SymptomDelayed, Consequence: conformance.Misbehaves, Cause: b.Symptom.Cause, Headline: "Holds back " + r.blamed.what + " until more data arrives"})
		}
	}
	return b
}

// compare does not judge the order, since a library may run its handlers concurrently.
func (r *streamCheck) compare(want []stompcodec.Frame, got []driver.Event, passesOn func(header string) bool) *conformance.Break {
	var unmatched []stompcodec.Frame
	for _, f := range want {
		if at := slices.IndexFunc(got, func(e driver.Event) bool {
			return e.Body == driver.Shown(string(f.Body)) && differingHeader(f, e, passesOn) == ""
		}); at >= 0 {
			got = slices.Delete(got, at, at+1)
		} else {
			unmatched = append(unmatched, f)
		}
	}
	switch {
	case len(got) == 0 && len(unmatched) == 0:
		return nil
	case len(got) == 0:
		return r.broken(driver.Event{Kind: "none"}, "body "+wire.Quoted(string(unmatched[0].Body), 120), "no such message")
	case len(unmatched) == 0:
		b := r.broken(driver.Event{Kind: "message"}, "no further message", got[0].String())
		if got[0].Again {
			b.Symptom = r.named(driver.DeliversTwice)
		}
		return b
	}
	f, e := unmatched[0], got[0]
	b := r.broken(driver.Event{Kind: "message"}, "", "")
	var s driver.Symptom
	if body := string(f.Body); e.Body != driver.Shown(body) {
		b.Expected, b.Seen = "body "+driver.DescribeBody(body), "body "+driver.DescribeBody(e.Body)
		s = monitor.Directed("received", monitor.CompareBody(driver.Shown(body), e.Body))
		if monitor.LostFinalNULs(body, e.Body) {
			s = s.After(driver.CutsAtNUL)
		} else if s.Kind == conformance.SymptomCutAtNUL {
			s = driver.CutsAtNUL
		} else if len(body) > driver.LongestShown {
			b.Expected, b.Seen, s = "body of "+driver.Shown(body), "body of "+conformance.EscapeMax([]byte(e.Body), 200), b.Symptom
		}
	} else {
		name := differingHeader(f, e, passesOn)
		value, _ := f.Get(name)
		b.Expected, b.Seen = "header "+wire.Quoted(name, 80)+" with value "+wire.Quoted(value, 120), e.String()
		if seen, ok := e.Headers[name]; ok {
			b.Seen = "value " + wire.Quoted(seen, 120)
		}
		s = r.ShownHeader(name, value, e)
	}
	// How a value differs says little if the way in which it arrived is the cause.
	if r.blamed.alphabet != nil || strings.HasPrefix(r.blamed.name, "padded-") || r.blamed.name == "binary" || r.blamed.name == "" {
		b.Symptom = r.named(s)
	}
	return b
}

// differingHeader returns the name of the first header that e does not show as f has it; empty if there is none.
func differingHeader(f stompcodec.Frame, e driver.Event, passesOn func(string) bool) string {
	for _, h := range f.Headers {
		first, _ := f.Get(h.Name)
		if got, ok := e.Headers[h.Name]; passesOn(h.Name) && (!ok || got != first) {
			return h.Name
		}
	}
	return ""
}

// broken is the finding that the client showed e for the stream.
func (r *streamCheck) broken(e driver.Event, expected, seen string) *conformance.Break {
	s := r.Unread(e)
	if headline := driver.Misreadings[driver.Feature(slices.Index(driver.FeatureNames[:], r.blamed.what))]; headline != "" && e.Kind == "message" {
		s.Headline = headline
	}
	return &conformance.Break{
		Law: r.blamed.law, Reason: "a legal stream is delivered as it was sent", Expected: expected, Seen: seen, Timed: e.Kind == "none" || e.Hangs, Symptom: r.named(s),
	}
}

// named adds to a headline what else the input needs.
func (r *streamCheck) named(s driver.Symptom) driver.Symptom {
	var conditions []string
	if r.blamed.where != "" {
		conditions = append(conditions, r.blamed.where)
	}
	for _, k := range r.kinds {
		if k.name != r.blamed.name && !slices.Contains(r.blamed.after, k.name) {
			conditions = append(conditions, "together with "+k.String())
		}
	}
	if conditions == nil {
		return s
	}
	// EOLs of different kinds add up.
	if !slices.ContainsFunc(r.kinds, func(k kind) bool { return !slices.Contains(eolKinds, k.name) }) {
		s = s.After(driver.Symptom{Cause: driver.AfterEOLs.Cause()})
	}
	return s.For("(" + strings.Join(conditions, "; ") + ")")
}
