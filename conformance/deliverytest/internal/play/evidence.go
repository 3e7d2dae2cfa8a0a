package play

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/model/deliverymodel"
)

// Bounds of what a run keeps of its links.
const (
	maxRecords     = 300
	maxRecordBytes = 600
	shownRecords   = 24
)

// evidence is what a run saw on its links and from the library.
type evidence struct {
	records    []record
	events     []deliverymodel.Event
	stored     []string // at the last read; nil: there was none
	committed  []string // likewise, of the sender's store
	absent     []string // acknowledged or committed, and not delivered
	handlers   []handling
	masker     *mask.Masker
	handshakes *handshakes // nil: they are shown
}

// A record is consecutive bytes that met the same fate, or an event.
type record struct {
	source
	event   string
	data    []byte // of a hidden record none
	size    int
	dropped bool
	hidden  bool
	at      time.Duration
}

// A handling is what a worker has done with a message.
type handling struct {
	worker     int
	verb, text string
	at         time.Duration
}

// A source is one direction of one connection.
type source struct {
	connID
	direction proxy.Direction
}

func (e *evidence) add(link string, p proxy.Record, at time.Duration) {
	r := record{source: source{connID{link, p.Conn}, p.Direction}, event: p.Event, at: at}
	if p.Event != "" {
		e.append(r, nil)
		return
	}
	hidden, passed := 0, len(p.Data)-p.Dropped
	if e.handshakes != nil {
		hidden = e.handshakes.take(link, p)
	}
	from := 0
	for _, to := range []int{min(hidden, passed), max(hidden, passed), len(p.Data)} {
		if to > from && !p.Early {
			r.hidden, r.dropped = from < hidden, from >= passed
			e.append(r, p.Data[from:to])
		}
		from = to
	}
}

func (e *evidence) append(r record, data []byte) {
	if len(e.records) >= maxRecords {
		return
	}
	// A library may write one frame in many pieces.
	i := len(e.records) - 1
	for i >= 0 && e.records[i].link != r.link {
		i--
	}
	if i < 0 || !e.records[i].continuedBy(r) {
		i, e.records = len(e.records), append(e.records, r)
	}
	last := &e.records[i]
	last.size += len(data)
	if !last.hidden {
		last.data = append(last.data, data[:min(len(data), maxRecordBytes-len(last.data))]...)
	}
}

func (r record) continuedBy(next record) bool {
	return r.source == next.source && r.dropped == next.dropped && r.hidden == next.hidden && r.event == "" && next.event == ""
}

// secrets returns the masker for this run's bytes. Making it takes long, so only a run that is reported has one.
func (e *evidence) secrets() *mask.Masker {
	if e.handshakes != nil {
		e.masker, e.handshakes = e.handshakes.masker(e.masker), nil
	}
	return e.masker
}

// masked returns the records without secrets. It masks each direction as a whole, before any record is left out.
func (e *evidence) masked() []record {
	records, streams := slices.Clone(e.records), map[source][]mask.Part{}
	for i, r := range records {
		records[i].data = bytes.Clone(r.data)
		streams[r.source] = append(streams[r.source], mask.Part{Data: records[i].data, Cut: r.size > len(r.data)})
	}
	for _, parts := range streams {
		mask.Stream(parts, e.secrets().Text, mask.Found, mask.Received, hideHeaders)
	}
	return records
}

// Forget drops the evidence, to save memory.
func (o *Outcome) Forget() { o.evidence = evidence{} }

// Failed reports whether the sender has reported a message as failed.
func (o *Outcome) Failed(text string) bool {
	return slices.Contains(o.evidence.events, deliverymodel.Event{Kind: deliverymodel.Failed, Text: text})
}

// Readable reports whether the text of the first message was seen on a link, as it is not if the library encodes or compresses it.
func (o *Outcome) Readable(link string) bool {
	return slices.ContainsFunc(o.evidence.records, func(r record) bool { return r.link == link && bytes.Contains(r.data, []byte("m1-")) })
}

// Resent reports whether a text was seen to pass a link both before and after the first fault.
func (o *Outcome) Resent(text string) bool {
	records := o.evidence.records
	passes := func(r record) bool { return !r.dropped && bytes.Contains(r.data, []byte(text)) }
	fault := slices.IndexFunc(records, func(r record) bool { return r.event != "" })
	return fault >= 0 && slices.ContainsFunc(records[:fault], passes) && slices.ContainsFunc(records[fault:], passes)
}

// Commits returns how often the sender's store holds a text.
func (o *Outcome) Commits(text string) (n int) {
	for _, committed := range o.Committed {
		if committed == text {
			n++
		}
	}
	return n
}

var padded = regexp.MustCompile(`^(m\d+-\d{4})x{9,}$`)

// Short returns a text as a report shows it. A library that has lost its place in the stream may deliver a login as a message.
func (o *Outcome) Short(text string) string {
	if !wellFormed.MatchString(text) {
		text = o.evidence.secrets().Text(text)
	}
	return short(text)
}

func short(text string) string {
	if m := padded.FindStringSubmatch(text); m != nil {
		return fmt.Sprintf("%s (%d bytes)", m[1], len(text))
	}
	if wellFormed.MatchString(text) {
		return text
	}
	return `"` + conformance.EscapeMax([]byte(text), 60) + `"`
}

// Exchange returns the bytes that matter most for an anomaly of that text: those that carry it, those around each fault, and the
// start of each reconnect.
func (o *Outcome) Exchange(text string) []conformance.Record {
	if o.Schedule.Workers > 0 {
		return o.timeline(text)
	}
	records := o.evidence.masked()
	needle := []byte(text[:min(len(text), len("m1-0000"))])
	distance := make([]int, len(records))
	for i, r := range records {
		// What answers the message may explain its fate.
		distance[i] = len(records) + i
		if len(needle) > 0 && bytes.Contains(r.data, needle) {
			distance[i] = 1
		} else if i > 0 {
			distance[i] = min(distance[i], distance[i-1]+1)
		}
	}
	for _, link := range []string{Sender, Receiver, DatabaseOf(Sender), DatabaseOf(Receiver)} {
		var on []int
		for i, r := range records {
			if r.link == link {
				on = append(on, i)
			}
		}
		for at, fault := range on {
			for n, i := range on {
				if records[fault].event != "" {
					distance[i] = min(distance[i], max(n-at, 2*(at-n)))
				}
			}
		}
	}
	order := make([]int, len(records))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return distance[a] - distance[b] })
	order = order[:min(len(order), shownRecords)]
	slices.Sort(order)
	out := []conformance.Record{{Dir: "-", Conn: "schedule", Text: o.Schedule.String()}}
	next := 0
	for _, i := range append(order, len(records)) {
		if i > next {
			out = append(out, conformance.Record{Millis: out[len(out)-1].Millis, Dir: "-", Text: fmt.Sprintf("records left out: %d", i-next)})
		}
		next = i + 1
		if i < len(records) {
			out = append(out, records[i].shown())
		}
	}
	return append(out, conformance.Record{Millis: out[len(out)-1].Millis, Dir: "-", Conn: "history", Text: o.Story()})
}

// timeline is Exchange for workers: what was done to them, and what they did with the message.
func (o *Outcome) timeline(text string) []conformance.Record {
	var out []conformance.Record
	for _, r := range o.evidence.records {
		if r.conn == 0 {
			out = append(out, r.shown())
		}
	}
	for _, h := range o.evidence.handlers {
		if h.text == text && len(out) < shownRecords {
			out = append(out, conformance.Record{Millis: float64(h.at.Microseconds()) / 1000, Dir: "-", Conn: workerName(h.worker), Text: h.verb + " " + o.Short(text)})
		}
	}
	slices.SortStableFunc(out, func(a, b conformance.Record) int { return cmp.Compare(a.Millis, b.Millis) })
	out = slices.Insert(out, 0, conformance.Record{Dir: "-", Conn: "schedule", Text: o.Schedule.String()})
	return append(out, conformance.Record{Millis: out[len(out)-1].Millis, Dir: "-", Conn: "history", Text: o.Story()})
}

func (r record) shown() conformance.Record {
	out := conformance.Record{Millis: float64(r.at.Microseconds()) / 1000, Conn: fmt.Sprint(r.link, " ", r.conn), Dir: "-", Text: r.event}
	switch {
	case r.hidden:
		out.Text = fmt.Sprintf("%d bytes from the side that dials are hidden, as they may hold a login (--show-handshake)", r.size)
	case r.event == "":
		out.Dir, out.Text, out.Octets, out.Cut = [...]string{">", "<"}[r.direction], conformance.Escape(r.data), r.size, r.size > len(r.data)
	}
	if r.conn == 0 {
		out.Conn = "Assay"
	}
	if r.dropped {
		out.Conn += ", dropped"
	}
	return out
}
