package cases

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// An IdleSession offers heart-beats, in multiples of the profile's interval, and then sends nothing, EOLs, or a frame byte by byte.
type IdleSession struct {
	Header bool   `json:"header,omitempty"` // even for 0,0
	Send   uint8  `json:"send,omitempty"`
	Want   uint8  `json:"want,omitempty"`
	Writes string `json:"writes,omitempty"`
}

func drawIdleSession(_ *check.T, r *rand.Rand) IdleSession {
	return IdleSession{r.IntN(2) == 0, generate.OneOf[uint8](r, 0, 0, 1, 1, 3), generate.OneOf[uint8](r, 0, 0, 1, 2), generate.OneOf(r, "", "", "eols", "frame")}
}

// open returns the session and the negotiated intervals of the client and the server, 0 for none.
func (in IdleSession) open(s *check.T) (p *check.Conn, client, server time.Duration) {
	p, connect := s.Open("a"), s.ConnectFrame(s.Version())
	if in.Header || in.Send > 0 || in.Want > 0 {
		connect.With("heart-beat", offer(s, int(in.Send), int(in.Want)))
	}
	p.Send(connect)
	v, ok := p.Expect("", "the connection is accepted", "CONNECTED", wire.Is("CONNECTED")).Lookup("heart-beat")
	if !s.Means(monitor.BadBeatHeader).Check(!ok || monitor.BeatSyntax.MatchString(v), "STOMP-HEARTBEAT-001", "a heart-beat header is two non-negative integers and a comma", "digits,digits", wire.Quoted(v, 80)) {
		s.Stop()
	}
	var can, wants uint32
	_, _ = fmt.Sscanf(v, "%d,%d", &can, &wants) // absent means 0,0
	interval := func(ours uint8, theirs uint32) time.Duration {
		if ours == 0 || theirs == 0 {
			return 0
		}
		return max(time.Duration(ours)*s.Timing().HeartBeat, time.Duration(theirs)*time.Millisecond)
	}
	return p, interval(in.Send, wants), interval(in.Want, can)
}

func CheckIdleSession(s *check.T, in IdleSession) {
	wrote := time.Now() // taken before each write, so that a delay here lengthens the silence that is measured
	p, client, server := in.open(s)
	opened, stream := time.Now(), ""
	switch {
	case client == 0:
	case in.Writes == "eols":
		stream = strings.Repeat("\n", 10)
	case in.Writes == "frame" && !p.Socket.OverWebSocket():
		stream = "SEND\nx-slow"
	}
	var silence time.Duration // the longest
	for i := 0; i < 10 && !p.Ends(min(s.Timing().HeartBeat, longestBeat)/2); i++ {
		if before := time.Now(); stream != "" {
			p.RawString(stream[i : i+1])
			silence, wrote = max(silence, time.Since(wrote)), before
		}
	}
	if ending, at := p.Socket.Ending(); ending != conformance.Open {
		b := conformance.Break{Law: "STOMP-HEARTBEAT-003", Expected: "the connection stays open", Seen: fmt.Sprintf("closed after %v", at.Sub(opened).Round(time.Millisecond)), Timed: true}
		restOfFrame := ":yes\n" + s.Lines("SEND", s.Sink()) + "\nslow\x00"
		switch {
		case client == 0:
			b.Reason, b.Symptom = "a client that owes no heart-beats is not timed out", dropsIdle
		case max(silence, at.Sub(wrote)) > client*9/10:
			return
		case stream == "":
			b.Reason, b.Symptom = "a client is alive until the negotiated interval has passed", dropsEarly
		case in.Writes == "frame" && !survivesPieces(s, []byte(stream[:1]), []byte(stream[1:]), restOfFrame):
			return
		default:
			b.Law, b.Reason, b.Symptom = "STOMP-HEARTBEAT-007", "any octet is a sign of life, also inside a frame", dropsActive
		}
		s.Stopped(b)
	}
	s.Means(monitor.BeatWithCR).Check(s.Version() != "1.1" || p.Reader.CR == 0, "STOMP-HEARTBEAT-006", "a heart-beat of 1.1 is a single LF", "LF octets only", "a CR among the beats")
	// A broker may take a client that misses its own beats for dead, and need not close the socket at once.
	if client > 0 && max(silence, time.Since(wrote)) > client*9/10 {
		return
	}
	// Other generators load the broker meanwhile, so one late beat proves nothing: one must be missed altogether, or all be late.
	allLate := len(p.Arrivals) > 3
	for i := 1; i < len(p.Arrivals); i++ {
		allLate = allLate && p.Arrivals[i].Sub(p.Arrivals[i-1]) > server+wire.BeatTolerance
	}
	if gap := wire.LongestGap(opened, p.Arrivals, time.Now()); server > 0 && (allLate || gap > 2*server+wire.BeatTolerance) {
		s.Broken(conformance.Break{
			Law: "STOMP-HEARTBEAT-004", Reason: "a server that promised a beat every n ms sends octets at least that often",
			Expected: fmt.Sprintf("a gap of at most %v", server), Seen: fmt.Sprintf("a gap of %v", gap.Round(time.Millisecond)), Timed: true, Symptom: monitor.BeatsLate,
		})
	}
}
