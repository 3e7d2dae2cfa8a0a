package wire

import (
	"strconv"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// The probe takes silence for a missing feature, and the run then skips that feature's cases. But a broker may stop routing for seconds
// while it still opens sessions. So each silence is followed by a SEND on a separate connection. If its RECEIPT is late, the broker has
// paused, and the runner repeats the probe.

// CheckForPauses has each silence followed by such a SEND, until report is called.
func (s *Client) CheckForPauses() (report func()) {
	s.pauseCheck = &pauseCheck{}
	return s.reportPause
}

// A pauseCheck holds those SENDs.
type pauseCheck struct {
	conn *Conn
	sent []time.Time
}

// CheckForPause does not wait for the answer, since the target may give no receipts at all.
func (s *Client) CheckForPause() {
	check := s.pauseCheck
	if check == nil {
		return
	}
	if check.conn == nil {
		unmonitored := s.Unrecorded()
		if check.conn = unmonitored.TrySession("probe-pause"); check.conn == nil {
			return
		}
	}
	sink := s.Sink()
	s.MayHold(sink)
	check.conn.Send(NewFrame("SEND", "destination", sink, "receipt", strconv.Itoa(len(check.sent))).Carrying("sync"))
	check.sent = append(check.sent, time.Now())
}

// reportPause tells the runner if the target has paused during the probe, or still does.
func (s *Client) reportPause() {
	p := s.pauseCheck.conn
	for i, sent := range s.pauseCheck.sent {
		due := sent.Add(s.Timing().Quiet/3 + 4*s.Known.PerFrame)
		o := p.Await(Is("RECEIPT", "receipt-id", strconv.Itoa(i)), max(0, time.Until(due)))
		if o.Error != nil || o.Ended != conformance.Open {
			return
		}
		if o.Timed && s.Receipts("SEND") || o.Frame != nil && o.Frame.At.After(due) {
			casecontext.PaceOf(s.Context()).Unanswered()
		}
	}
}
