package record

import (
	"strings"

	"github.com/assay/assay/conformance"
)

// Excerpt returns the entries that keep accepts, and may shorten, as a transcript, and then how the connections in ends stand.
func (r *Record) Excerpt(keep func(*Entry) bool, ends ...ConnID) (records []conformance.Record) {
	add := func(id ConnID, dir string, raw []byte) {
		// The end of a long frame may be the evidence.
		const head, tail = 1500, 200
		text := conformance.Escape(raw)
		if len(raw) > head+tail {
			text = conformance.Escape(raw[:head]) + "…" + conformance.Escape(raw[len(raw)-tail:])
		}
		records = append(records, conformance.Record{Conn: r.Conn(id).Name, Dir: dir, Text: text, Octets: len(raw), Cut: len(raw) > head+tail})
	}
	for _, e := range r.Entries {
		switch {
		case !keep(&e) || len(records) == 400:
		case e.Got != nil:
			add(e.Conn, "<", e.Got.Raw)
		case e.Reset:
			records = append(records, conformance.Record{Conn: r.Conn(e.Conn).Name, Dir: "-", Text: "reset by us"})
		case e.HangsUp:
			records = append(records, conformance.Record{Conn: r.Conn(e.Conn).Name, Dir: "-", Text: "ended by us without a Close frame"})
		case e.Leaves:
			records = append(records, conformance.Record{Conn: r.Conn(e.Conn).Name, Dir: "-", Text: "closed by us"})
		default:
			add(e.Conn, ">", e.Wrote)
		}
	}
	for _, id := range ends {
		p := r.Conn(id)
		if p.Unfinished != nil {
			add(id, "<", p.Unfinished)
		}
		if e := p.Ending; e == conformance.EOF || e == conformance.Reset {
			records = append(records, conformance.Record{Conn: p.Name, Dir: "-", Text: strings.TrimSuffix(e.String(), " by the target") + " by the target"})
		}
	}
	return records
}
