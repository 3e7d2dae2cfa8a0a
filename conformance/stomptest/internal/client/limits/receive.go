package limits

import (
	"math"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/client/clientlimits"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// marker is the body of the MESSAGE that follows a frame. If it comes first, the frame is lost and not late.
const marker = "!"

func (s *session) markerFrame() []byte {
	const headers = 4 // with the one that shows whether a testee tells headers
	if s.limits.Headers > 0 && s.limits.Headers < headers {
		return s.message(marker)
	}
	return s.message(marker, driver.Plain+":v")
}

// A reception is what has become of a frame.
type reception struct {
	limit.Outcome
	// wentOn says that the message behind the frame was delivered.
	wentOn bool
}

// receive writes a MESSAGE, cut at the offsets, and then the marker. Some clients lose a frame that shares a read with another, so
// the marker follows at once only behind a frame that is due to be refused.
func (s *session) receive(frame []byte, cuts []int, refusalDue bool) reception {
	// A client that reads only when it is told to would block a long write.
	pending := s.Order("receive", driver.Fields{"wait": s.patienceFor(len(frame))})
	from := 0
	for _, cut := range cuts {
		if cut > from && cut < len(frame) && s.write(frame[from:cut]) {
			s.conn.AwaitRead(func() bool { return !s.conn.Ends(time.Millisecond) })
			from = cut
		}
	}
	if refusalDue && !s.conn.Socket.OverWebSocket() {
		s.write(slices.Concat(frame[from:], s.markerFrame()))
	} else if s.write(frame[from:]) {
		s.conn.AwaitRead(func() bool { return !pending.Reports(time.Millisecond) })
		pending.Reports(s.Timing().Quiet / 2)
		s.write(s.markerFrame())
	}
	first := s.event(pending)
	switch {
	case first.Kind != "message":
		return reception{Outcome: s.instead(first)}
	case first.Body == marker:
		return reception{outcome(result.BeyondLoss, ""), true}
	}
	second := s.event(nil)
	wentOn := second.Kind == "message" && second.Body == marker
	s.showsHeaders = s.showsHeaders || wentOn && second.Headers[driver.Plain] != ""
	switch {
	case !s.isWhole(first, frame):
		return reception{outcome(result.BeyondChange, ""), wentOn}
	case !wentOn && len(first.Body) > 0 && second.Kind == "message":
		return reception{Outcome: outcome(result.BeyondChange, "")}
	}
	return reception{wentOn: wentOn}
}

// patienceFor gives a slow parser a reply deadline for each 2 MiB.
func (s *session) patienceFor(size int) time.Duration {
	return s.Timing().Reply * time.Duration(1+size>>21)
}

// isWhole compares the body, and the headers that were added to those of the protocol.
func (s *session) isWhole(e driver.Event, frame []byte) bool {
	cfg := clientlimits.Limits{}.Codec()
	cfg.Version, cfg.Events = stompcodec.Version(s.conn.Version), math.MaxInt
	decoded, _ := stompcodec.Decode(cfg, [][]byte{frame}, false) // the settings are valid
	sent := decoded.Events[0].Frame
	if e.Body != driver.Shown(string(sent.Body)) {
		return false
	}
	return !s.showsHeaders || !slices.ContainsFunc(sent.Headers, func(h stompcodec.Header) bool {
		protocol := []string{"destination", "message-id", "subscription", "ack", "content-length"}
		return !slices.Contains(protocol, h.Name) && e.Headers[h.Name] != h.Value
	})
}

// unfinished writes the start of a frame, and filler up to so many bytes or until the time is up. Reached counts the filler. If the
// client has taken all and says nothing for the time of wait, the outcome is empty.
func (s *session) unfinished(start []byte, filler string, size int, until time.Time, wait time.Duration) (o limit.Outcome) {
	const piece = 512 << 10
	pending := s.Order("receive", driver.Fields{"wait": time.Until(until) + wait})
	written, taken := 0, s.write(start)
	for taken && written < size && time.Now().Before(until) && !pending.Reports(0) {
		// The pieces grow, so that a low limit is not overshot by much.
		text := strings.Repeat(filler, max(min(piece, max(written/16, 64), size-written)/len(filler), 1))
		if taken = s.write([]byte(text)); taken {
			written += len(text)
		}
		s.conn.AwaitRead(func() bool { return !pending.Reports(time.Millisecond/4) && !s.over() })
		taken = taken && !s.over()
	}
	for deadline := time.Now().Add(wait); !pending.Reports(10*time.Millisecond) && !s.over() && time.Now().Before(deadline); {
	}
	switch {
	case pending.Reports(0), s.Process.Ended() != "":
		if o = s.instead(s.event(pending)); o.Beyond == result.BeyondWaiting && taken {
			o.Beyond = ""
		}
	case s.over():
		o.Beyond = result.BeyondClose
		if pending.Reports(s.Timing().Quiet) {
			o = s.instead(s.event(pending))
		}
	case !taken:
		o.Beyond = result.BeyondWaiting
	}
	if !s.told {
		s.Spent = true // it may be inside its library still
	}
	unread, _ := s.conn.Socket.Unread()
	o.Reached = max(written-unread, 0)
	return o
}
