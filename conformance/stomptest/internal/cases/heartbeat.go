package cases

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// longestBeat bounds the interval that a case is willing to watch.
const longestBeat = 2 * time.Second

func heartBeatCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/heart-beat/header-syntax",
			Title:    "heart-beat of CONNECTED is two numbers and a comma",
			Laws:     []string{"STOMP-HEARTBEAT-001"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.HeartBeats}},
			Run: check.Run(func(s *check.T) {
				p := s.Open("a")
				p.Send(s.ConnectFrame(s.Version(), "heart-beat", offer(s, 1, 1)))
				f := p.Expect("", "the connection is accepted", "CONNECTED", wire.Is("CONNECTED"))
				v, ok := f.Lookup("heart-beat")
				s.Note("heart-beat header", "%q", v)
				if !ok {
					s.Unsupported("the target sends no heart-beat header, which is optional")
				}
				s.Means(monitor.BadBeatHeader)
				s.Check(monitor.BeatSyntax.MatchString(v), "STOMP-HEARTBEAT-001",
					"a heart-beat header is two non-negative integers and a comma", "digits,digits", fmt.Sprintf("%q", v))
			}),
		},
		{
			ID:       "stomp/server/heart-beat/server-keeps-its-promise",
			Title:    "an idle server sends octets at least every negotiated interval",
			Laws:     []string{"STOMP-HEARTBEAT-004", "STOMP-HEARTBEAT-003"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.HeartBeats}},
			Alone:    true,
			Idles:    true,
			Run: check.Run(func(s *check.T) {
				keepsPromise(s)
			}),
		},
		{
			ID:       "stomp/server/heart-beat/beat-is-one-lf-in-1.1",
			Title:    "a 1.1 heart-beat is the octet 0x0A and nothing else",
			Laws:     []string{"STOMP-HEARTBEAT-006"},
			Versions: traits.Only11,
			Needs:    conformance.Needs{Options: []string{traits.HeartBeats}},
			Run: check.Run(func(s *check.T) {
				p, n := beating(s, "0", 1)
				p.Ends(3 * n)
				if p.Reader.EOLs+p.Reader.CR == 0 {
					s.Blocked("stomp/server/heart-beat/server-keeps-its-promise", "no beat arrived in %v", 3*n)
				}
				s.Means(monitor.BeatWithCR)
				s.Check(p.Reader.CR == 0 && !p.Reader.Partial(), "STOMP-HEARTBEAT-006", "a heart-beat of 1.1 is a single LF",
					"LF octets only", fmt.Sprintf("%d CR octets among the beats", p.Reader.CR))
			}),
		},
		{
			ID:       "stomp/server/heart-beat/any-octet-is-a-sign-of-life",
			Title:    "a client that trickles one long frame is not timed out",
			Laws:     []string{"STOMP-HEARTBEAT-007"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.HeartBeats, traits.Delivery}, Transports: []string{"tcp", "tls"}},
			Run: check.Run(func(s *check.T) {
				place := s.Place()
				witness := s.Connect("witness")
				witness.Subscribe("w", place, "auto")
				silent, _ := beating(s, "1", 0)
				p, n := beating(s, "1", 0)
				s.Control("timeout", func(s *check.T) {
					if !silent.Ends(0) {
						s.Unsupported("a silent client is not timed out in that time either")
					}
				})
				s.Means(dropsActive)
				octets := s.Encode(wire.NewFrame("SEND", "destination", place).Carrying("trickled"))
				tail := len(octets) - 8
				ruleOutSplit := func() {
					if !survivesPieces(s, octets[:tail], octets[tail:], "") {
						s.Blocked("stomp/server/frame/every-two-way-split", "these pieces of a frame also end a session without heart-beats")
					}
				}
				p.Raw(octets[:tail])
				for _, o := range octets[tail:] {
					from := time.Now()
					ended := p.Ends(n / 2)
					wire.RequirePunctual(s.T, from, n)
					if ended {
						ruleOutSplit()
						s.Stopped(conformance.Break{
							Law: "STOMP-HEARTBEAT-007", Reason: "any octet is a sign of life, also inside a frame",
							Expected: "the connection stays open", Seen: fmt.Sprintf("closed while an octet came every %v of an interval of %v", n/2, n),
						})
					}
					p.Raw([]byte{o})
				}
				s.Step()
				o := witness.Await(wire.HasBody("trickled"), s.Patience())
				if o.Frame != nil {
					return
				}
				ruleOutSplit()
				witness.Miss("STOMP-HEARTBEAT-007", "a frame that trickles in is processed when it is whole", `MESSAGE with body "trickled"`, o)
			}),
		},
		{
			ID:       "stomp/server/heart-beat/not-dead-before-the-interval",
			Title:    "a silent client is not given up before the negotiated interval",
			Laws:     []string{"STOMP-HEARTBEAT-003", "STOMP-HEARTBEAT-008"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.HeartBeats}},
			Run: check.Run(func(s *check.T) {
				// From before the target knows of it: what is late on this side makes its patience look longer, never shorter.
				from := time.Now()
				s.Means(dropsEarly)
				p, n := beating(s, "2", 0)
				p.Ends(3*n + time.Second)
				ending, at := p.Socket.Ending()
				lived := at.Sub(from)
				switch {
				case ending == conformance.Open:
					p.Barrier() // a connection that stands still stays open too
					s.Note("silent client", "kept for over %.1f intervals", float64(time.Since(from))/float64(n))
				case lived < n-n/10:
					s.Stopped(conformance.Break{
						Law: "STOMP-HEARTBEAT-003", Reason: "the interval is the MAX of both sides: a client is alive until it has passed",
						Expected: fmt.Sprintf("open for %v", n), Seen: fmt.Sprintf("closed after %v", lived.Round(time.Millisecond)),
					})
				default:
					s.Note("silent client", "closed after %.1f intervals", float64(lived)/float64(n))
				}
			}),
		},
		{
			ID:       "stomp/server/ambiguity/heart-beat-in-1.0",
			Title:    "heart-beat header in a 1.0 session",
			Laws:     []string{"STOMP-HEARTBEAT-016"},
			Versions: traits.Only10,
			Needs:    conformance.Needs{Options: []string{traits.HeartBeats}},
			Run: check.Run(func(s *check.T) {
				p := s.Connect("a", "heart-beat", offer(s, 1, 1))
				ended := p.Ends(4 * s.Timing().HeartBeat)
				s.Chose("STOMP-HEARTBEAT-016", "heart-beats are not defined in 1.0", fmt.Sprintf("%d EOLs, connection ended: %v", p.EOLs(), ended))
			}),
		},
	}
}

// promised is how many idle connections are watched at once: a server's timers may miss a beat on some
// and not on others, by when each was opened.
const promised = 12

// keepsPromise watches idle connections for four intervals each. One overrun may be a hiccup of the
// machine; the promise counts as broken when two connections show one. One more connection has heart-beats in both directions.
func keepsPromise(s *check.T) {
	var (
		peers []*check.Conn
		n     time.Duration
	)
	for range promised {
		p, interval := beating(s, "0", 1)
		p.Opened = time.Now()
		n = interval
		peers = append(peers, p)
		p.Ends(n / promised)
	}
	missedBothWays := beatBothWays(s, max(4*n, monitor.LongestSilence(n)+n)).MissedBeats()
	end := time.Now()
	late, longest, dropped := 0, time.Duration(0), false
	for _, p := range peers {
		for p.Pull(end) {
		}
		ending, _ := p.Socket.Ending()
		dropped = dropped || ending != conformance.Open
		s.Means(dropsIdle)
		s.Check(ending == conformance.Open, "STOMP-HEARTBEAT-003", "a client that promises no beats is not timed out", "the connection stays open", "connection "+ending.String())
		gap := wire.LongestGap(p.Opened, p.Arrivals, end)
		longest = max(longest, gap)
		if gap > n+wire.BeatTolerance {
			late++
		}
	}
	s.Note("heart-beats", "longest gap %v at a promise of %v; late on %d of %d connections", longest.Round(time.Millisecond), n, late, promised)
	s.Step()
	switch {
	case late == 1:
		s.OutOfTime("one connection of %d had a gap of %v at a promise of %v", promised, longest.Round(time.Millisecond), n)
	case late > 1:
		s.Broken(conformance.Break{
			Law: "STOMP-HEARTBEAT-004", Reason: "a server that promised a beat every n ms sends octets at least that often",
			Expected: fmt.Sprintf("a gap of at most %v, tolerance %v", n, wire.BeatTolerance),
			Seen:     fmt.Sprintf("gaps of up to %v, on %d of %d connections", longest.Round(time.Millisecond), late, promised), Timed: true, Symptom: monitor.BeatsLate,
		})
	}
	// A server that is late on the other connections too has one defect, unless it has dropped those and so had no time to beat.
	if len(missedBothWays) > 0 && (late == 0 || dropped) {
		b := missedBothWays[0].Break
		b.Symptom.Headline = "Sends no heart-beats to a client that sends them too"
		s.Step()
		s.Broken(b)
	}
}

// beatBothWays keeps the client's promise for so long, in a session where both sides offer heart-beats.
func beatBothWays(s *check.T, d time.Duration) *check.Conn {
	p := s.Open("two-way")
	p.Send(s.ConnectFrame(s.Version(), "heart-beat", offer(s, 1, 1)))
	connected := p.Await(wire.Is("CONNECTED"), s.Timing().Reply).Frame != nil
	wrote, longest := time.Now(), time.Duration(0)
	for until := time.Now().Add(d); time.Now().Before(until) && s.Context().Err() == nil; {
		longest, wrote = max(longest, time.Since(wrote)), time.Now()
		if connected && !p.Ends(0) {
			p.RawString("\n")
		}
		time.Sleep(min(s.Timing().HeartBeat/4, time.Until(until)))
	}
	// The monitor excuses a silent server if the client was late itself, so that a pass would have tested nothing.
	if connected && p.EOLs() == 0 {
		wire.RequireWithin(s.T, max(longest, time.Since(wrote)), s.Timing().HeartBeat)
	}
	return p
}

// offer returns a heart-beat header of the case's interval times each factor.
func offer(s *check.T, send, want int) string {
	ms := s.Timing().HeartBeat.Milliseconds()
	return fmt.Sprintf("%d,%d", int64(send)*ms, int64(want)*ms)
}

// beating opens a session in which the client promises a beat every send times the case's interval
// and wants one every want times. It returns the negotiated interval of the direction that is not
// zero, and ends the case when the target has none or one too long to watch.
func beating(s *check.T, send string, want int) (*check.Conn, time.Duration) {
	factor, _ := strconv.Atoi(send)
	p := s.Open("a")
	p.Send(s.ConnectFrame(s.Version(), "heart-beat", offer(s, factor, want)))
	f := p.Expect("", "the connection is accepted", "CONNECTED", wire.Is("CONNECTED"))
	p.Version = s.Version()
	sx, sy, ok := strings.Cut(f.Get("heart-beat"), ",")
	can, err1 := strconv.Atoi(sx)
	wants, err2 := strconv.Atoi(sy)
	theirs, ours := can, want
	if factor > 0 {
		theirs, ours = wants, factor
	}
	if !ok || err1 != nil || err2 != nil || theirs <= 0 {
		s.Unsupported("the target does no heart-beats in this direction: heart-beat:%q", f.Get("heart-beat"))
	}
	n := max(time.Duration(theirs)*time.Millisecond, time.Duration(ours)*s.Timing().HeartBeat)
	if n > longestBeat {
		s.Unsupported("the target's interval of %v is longer than this case watches (%v)", n, longestBeat)
	}
	return p, n
}

// survivesPieces reports whether a session without heart-beats goes on after a frame that comes as head, trickled octet by octet,
// and rest. If not, a session that got those pieces slowly did not end by a timeout. It needs an answer, since a close may come late.
func survivesPieces(s *check.T, head, trickled []byte, rest string) bool {
	survived := false
	s.Try(func(_ context.Context, t *conformance.T) {
		p := check.NewT(t).Connect("control")
		p.Apart(head)
		for _, o := range trickled {
			p.Ends(t.Timing().Quiet / 10)
			p.Apart([]byte{o})
		}
		survived = p.Behind(rest).Frame != nil
	})
	return survived
}
