package monitor

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
)

// An application may well send the same event again, as a heart-beat or an unchanged state. So only a pattern counts: different events,
// each of which comes exactly twice, and at once.

const (
	// doubledInARow is how many events in a row make the pattern.
	doubledInARow = 3
	// atOnce is less than any timer by which an application polls its state.
	atOnce = 20 * time.Millisecond
)

// doubles follows the runs of equal events in a stream, by the hashes of their types and data.
type doubles struct {
	block, last uint64
	run         int       // how often the last event has come in a row
	began       time.Time // that run
	pairs       int       // runs of two in a row
	singles     int       // runs of one
}

func (d *doubles) add(line uint64) {
	const odd = 0x9e3779b97f4a7c15
	d.block = d.block*odd + line
}

// judgeDoubling takes the event that has just ended.
func (s *Stream) judgeDoubling() {
	d, now := &s.doubles, s.pace.heard
	event := d.block
	d.block = 0
	if event != d.last {
		if d.run == 1 {
			d.pairs = 0
			if d.singles++; d.singles == doubledInARow-1 {
				s.m.checked[LawDelivery]++
			}
		}
		d.last, d.run, d.began = event, 1, now
		return
	}
	if d.run++; d.run > 2 || now.Sub(d.began) > atOnce {
		d.pairs = 0
		return
	}
	if d.pairs++; d.pairs == doubledInARow {
		shown := s.m.show([]byte("data: "+s.parser.Event().Data)) + "\n\n"
		s.serverBroke(conformance.Break{
			Law: LawDelivery, Reason: "a stream brings each event once", Expected: "each event once",
			Seen:    fmt.Sprintf("%d different events in a row, each twice", doubledInARow),
			Symptom: loses(conformance.SymptomDuplicate, "", "Sends each event twice"),
		}, true, shown+shown)
	}
}
