package play

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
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
	records []record
	events  []deliverymodel.Event
}

type record struct {
	proxy.Record
	link string
	size int
	at   time.Duration
}

func (e *evidence) add(link string, p proxy.Record, at time.Duration) {
	// A library may write one frame in many pieces.
	for i := len(e.records) - 1; i >= 0 && p.Event == ""; i-- {
		last := &e.records[i]
		if last.link != link {
			continue
		}
		if last.Conn != p.Conn || last.Direction != p.Direction || last.Dropped != p.Dropped || last.Event != "" {
			break
		}
		last.Data, last.size = append(last.Data, p.Data[:min(len(p.Data), maxRecordBytes-len(last.Data))]...), last.size+len(p.Data)
		return
	}
	if len(e.records) < maxRecords {
		size := len(p.Data)
		p.Data = bytes.Clone(p.Data[:min(size, maxRecordBytes)])
		e.records = append(e.records, record{p, link, size, at})
	}
}

// Forget drops the evidence, to save memory.
func (o *Outcome) Forget() { o.evidence = evidence{} }

var padded = regexp.MustCompile(`^(m\d+-\d{4})x{9,}$`)

// Short returns a text as a report shows it.
func Short(text string) string {
	if m := padded.FindStringSubmatch(text); m != nil {
		return fmt.Sprintf("%s (%d bytes)", m[1], len(text))
	}
	if wellFormed.MatchString(text) {
		return text
	}
	return `"` + conformance.EscapeMax([]byte(text), 60) + `"`
}

// Story returns what the applications saw, on one line.
func (o *Outcome) Story() string {
	const most = 24
	list := func(kinds ...deliverymodel.Kind) string {
		var names []string
		for _, e := range o.evidence.events {
			switch {
			case !slices.Contains(kinds, e.Kind):
			case e.Kind == deliverymodel.Gap:
				names = append(names, "(gap)")
			case wellFormed.MatchString(e.Text):
				names = append(names, e.Text[:strings.Index(e.Text, "-")])
			default:
				names = append(names, Short(e.Text))
			}
		}
		if len(names) > most {
			names = append(names[:most], "…")
		}
		return cmp.Or(strings.Join(names, " "), "none")
	}
	text := fmt.Sprintf("sent %d; acked %s", o.Counts.Sent, list(deliverymodel.Acked))
	if failed := list(deliverymodel.Failed); failed != "none" {
		text += "; failed " + failed
	}
	return text + "; delivered " + list(deliverymodel.Got, deliverymodel.Gap)
}

// Exchange returns the bytes that matter most for an anomaly of that text: those that carry it, those around each fault, and the
// start of each reconnect.
func (o *Outcome) Exchange(text string) []conformance.Record {
	records, broken := o.evidence.records, o.Schedule.Links()
	needle := []byte(text[:min(len(text), len("m1-0000"))])
	distance := make([]int, len(records))
	for i, r := range records {
		// What answers the message may explain its fate.
		if distance[i] = len(records) + i; len(needle) > 0 && bytes.Contains(r.Data, needle) {
			distance[i] = 1
		} else if i > 0 {
			distance[i] = min(distance[i], distance[i-1]+1)
		}
	}
	for _, link := range broken {
		var on []int
		for i, r := range records {
			if r.link == link {
				on = append(on, i)
			}
		}
		for at, fault := range on {
			for n, i := range on {
				if records[fault].Event != "" {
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
		if next = i + 1; i < len(records) {
			out = append(out, records[i].shown())
		}
	}
	return append(out, conformance.Record{Millis: out[len(out)-1].Millis, Dir: "-", Conn: "history", Text: o.Story()})
}

func (r record) shown() conformance.Record {
	out := conformance.Record{Millis: float64(r.at.Microseconds()) / 1000, Conn: fmt.Sprint(r.link, " ", r.Conn), Dir: "-", Text: r.Event}
	if r.Event == "" {
		out.Dir, out.Text, out.Octets, out.Cut = [...]string{">", "<"}[r.Direction], conformance.Escape(r.Data), r.size, r.size > len(r.Data)
	}
	if r.Dropped {
		out.Conn += ", dropped"
	}
	return out
}
