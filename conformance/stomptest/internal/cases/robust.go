package cases

import (
	"crypto/tls"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/neterr"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// served is the law that every robustness case judges.
const served = "STOMP-DISCONNECT-004"

func robustCases() []conformance.Case {
	return slices.Concat(robustForeignCases(), robustEndCases(), robustLoadCases())
}

// stillDials opens a connection that the target must accept whatever was done to it before.
func stillDials(s *check.T, name, after string) *check.Conn {
	s.Step()
	c, err := s.TryDial(name)
	if err != nil {
		s.Stopped(conformance.Break{
			Law: served, Reason: "the server goes on serving others after " + after, Expected: "a connection", Seen: err.Error(),
			Timed: !neterr.Refused(err), Symptom: stopsServing(after),
		})
	}
	p := s.Wrap(name, c)
	if s.Version() == "" {
		p.Version = s.Best()
	}
	return p
}

// stillConnects opens a session that the target must grant whatever was done to it before.
func stillConnects(s *check.T, name, after string) *check.Conn {
	p := stillDials(s, name, after)
	p.Send(s.ConnectFrame(p.Version))
	s.Means(stopsServing(after))
	p.Expect(served, "the server goes on serving others after "+after, "CONNECTED", wire.Is("CONNECTED"))
	return p
}

// serves checks that the target serves a new session: CONNECTED, and a message from one connection to
// another where it delivers at all.
func serves(s *check.T, after string) {
	reason := "the server goes on serving others after " + after
	p := stillConnects(s, "after", after)
	if !s.Has(traits.Delivery) {
		return
	}
	place := s.Place()
	p.Send(wire.NewFrame("SUBSCRIBE", "id", "after", "destination", place))
	p.SyncUnder(served, reason)
	sender := stillConnects(s, "after-sender", after)
	sender.Deliver(place, "still served")
	p.MessageOf(served, reason, "still served")
	p.Close()
	sender.Close()
}

func robustForeignCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:    "stomp/server/robustness/garbage",
			Title: "octets that are no STOMP at all",
			Laws:  []string{served},
			Alone: true,
			Run: check.Run(func(s *check.T) {
				for range 20 {
					garbage := make([]byte, 1+s.Rand().IntN(2000))
					for i := range garbage {
						garbage[i] = byte(s.Rand().UintN(256))
					}
					stillDials(s, "garbage", "random octets").Raw(garbage)
					p := stillConnects(s, "garbage-inside", "random octets")
					p.Raw(garbage)
					p.RawString("\x00\n\x00")
				}
				serves(s, "random octets")
			}),
		},
		{
			ID:    "stomp/server/robustness/mangled-frames",
			Title: "frames with octets changed, dropped and doubled",
			Laws:  []string{served},
			Alone: true,
			Run: check.Run(func(s *check.T) {
				frames := string(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", s.Topic(), "ack", "client").Encode(s.Best())) +
					string(wire.NewFrame("BEGIN", "transaction", "t").Encode(s.Best())) +
					string(wire.NewFrame("SEND", "destination", s.Topic(), "transaction", "t").Carrying("body").Encode(s.Best())) +
					string(wire.NewFrame("COMMIT", "transaction", "t").Encode(s.Best())) + string(wire.NewFrame("UNSUBSCRIBE", "id", "1").Encode(s.Best()))
				for range 40 {
					octets := []byte(frames)
					for range 1 + s.Rand().IntN(3) {
						at := s.Rand().IntN(len(octets))
						switch s.Rand().IntN(3) {
						case 0:
							octets[at] = byte(s.Rand().UintN(256))
						case 1:
							octets = slices.Delete(octets, at, at+1)
						default:
							octets = slices.Insert(octets, at, octets[at])
						}
					}
					p := stillConnects(s, "mangled", "mangled frames")
					p.Raw(octets)
					p.HangUp()
				}
				serves(s, "mangled frames")
			}),
		},
		{
			ID:    "stomp/server/robustness/tls-client-hello",
			Title: "a TLS handshake on a port without TLS",
			Laws:  []string{served},
			Needs: conformance.Needs{Transports: []string{"tcp"}},
			Alone: true,
			Run: check.Run(func(s *check.T) {
				s.Open("tls").Raw(clientHello())
				serves(s, "a TLS handshake")
			}),
		},
		{
			ID:    "stomp/server/robustness/every-client-frame-bare",
			Title: "every client command without any header, and with every header empty",
			Laws:  []string{served},
			Alone: true,
			Run: check.Run(func(s *check.T) {
				for _, command := range []string{"SEND", "SUBSCRIBE", "UNSUBSCRIBE", "BEGIN", "COMMIT", "ABORT", "ACK", "NACK", "DISCONNECT", "CONNECT", "STOMP"} {
					for _, lines := range []string{"", "destination:\nid:\ntransaction:\nmessage-id:\nsubscription:\nack:\nreceipt:\naccept-version:\nhost:\nheart-beat:\n"} {
						p := stillConnects(s, "bare", "a frame without headers, or with empty ones")
						p.RawString(command + "\n" + lines + "\n\x00")
						p.Await(wire.AnyFrame, s.Timing().Quiet/3)
						p.Close()
					}
				}
				serves(s, "frames without headers and with empty ones")
			}),
		},
	}
}

// clientHello returns the first octets that a TLS client sends.
func clientHello() []byte {
	ours, theirs := net.Pipe()
	defer theirs.Close()
	go func() {
		_ = tls.Client(ours, &tls.Config{ServerName: "localhost"}).Handshake()
		_ = ours.Close()
	}()
	_ = theirs.SetReadDeadline(time.Now().Add(time.Second))
	buf := make([]byte, 4096)
	n, _ := theirs.Read(buf)
	return buf[:n]
}

func robustLoadCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:    "stomp/server/robustness/idle-connections",
			Title: "200 connections that say nothing",
			Laws:  []string{served},
			Alone: true,
			Run: check.Run(func(s *check.T) {
				for i := range 200 {
					c, err := s.TryDial("idle")
					if err != nil {
						s.Note("idle connections", "%d opened, then %v", i, err)
						break
					}
					if i%2 == 0 {
						s.Wrap("idle", c).Send(s.ConnectFrame(s.Best()))
					}
				}
				serves(s, "200 idle connections")
			}),
		},
		{
			ID:    "stomp/server/robustness/half-open-handshakes",
			Title: "50 connections with half a CONNECT",
			Laws:  []string{served},
			Alone: true,
			Run: check.Run(func(s *check.T) {
				octets := s.ConnectFrame(s.Best()).Encode(s.Best())
				for i := range 50 {
					s.Open("half").Raw(octets[:len(octets)*(i+1)/51])
				}
				serves(s, "50 connections with half a CONNECT")
			}),
		},
		{
			ID:    "stomp/server/robustness/slow-reader",
			Title: "a subscriber that does not read does not stop others",
			Laws:  []string{served},
			Needs: conformance.Needs{Options: []string{traits.Delivery}},
			Alone: true,
			Run: check.Run(func(s *check.T) {
				place := s.Place()
				slow := s.Connect("slow")
				slow.Subscribe("slow", place, "auto")
				sender := s.Connect("sender")
				piece := sender.Encode(wire.NewFrame("SEND", "destination", place).Carrying(strings.Repeat("z", 64<<10)))
				sent := 0
				for sent < 384 {
					// A server may hold up a sender whose messages nobody takes.
					if _, err := sender.Unmonitored().Write(piece); err != nil {
						break
					}
					sent++
				}
				s.MayHold(place)
				s.Note("sent to a subscriber that does not read", "%d messages of 64 KiB", sent)
				serves(s, "a subscriber that does not read")
				slow.Reset()
				serves(s, "the reset of a subscriber that did not read")
			}),
		},
		{
			ID:       "stomp/server/robustness/flood-of-heart-beats",
			Title:    "1000 and up to 64000 EOLs between two frames",
			Laws:     []string{"STOMP-FRAME-010", served},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.ByteStream}},
			Alone:    true,
			Run: check.Run(func(s *check.T) {
				p := s.Connect("a")
				for n := 1000; n <= 100000; n *= 2 {
					start := time.Now()
					o := behind(p, strings.Repeat("\n", n))
					if o.Timed && n > 1000 {
						// Fewer EOLs were taken, so silence may only mean that these take long.
						o = p.Await(wire.Is("RECEIPT"), s.Deadline()/2)
						if o.Timed {
							s.RuleOutFlowControl()
							s.OutOfTime("%d EOLs were taken, and %d are not answered yet", n/2, n)
						}
					}
					if o.TooBig() {
						break
					}
					took := time.Since(start)
					if o.Frame == nil {
						p.Miss("STOMP-FRAME-010", "any number of EOLs may stand between frames", fmt.Sprintf("RECEIPT of the frame behind %d EOLs", n), o)
					}
					// A target whose work grows with the square of the number is slow, which no law forbids: the next step
					// would take it four times as long, or far more where this one came in a single read.
					if 32*took > s.Timing().Reply {
						s.Note("EOLs", "%d took %v; more were not tried", n, took.Round(time.Millisecond))
						break
					}
				}
				serves(s, "a flood of EOLs")
			}),
		},
		{
			ID:    "stomp/server/robustness/flood-of-sends",
			Title: "5000 SENDs with receipts, sent before any receipt is read",
			Laws:  []string{served},
			Needs: conformance.Needs{Options: []string{traits.Receipts, traits.ByteStream}},
			Alone: true,
			Run: check.Run(func(s *check.T) {
				p := s.Connect("a")
				topic := s.Topic()
				var b strings.Builder
				for i := range 5000 {
					b.Write(p.Encode(wire.NewFrame("SEND", "destination", topic, "receipt", fmt.Sprint(i)).Carrying("flood")))
				}
				p.RawString(b.String())
				serves(s, "a flood of SENDs")
				last := p.Await(wire.Is("RECEIPT", "receipt-id", "4999"), s.Timing().Reply)
				s.Note("receipt of the last SEND", "%s", last)
			}),
		},
		{
			ID:    "stomp/server/robustness/many-subscriptions",
			Title: "50 subscriptions on one connection, then a reset",
			Laws:  []string{served},
			Needs: conformance.Needs{Options: []string{traits.Acks}},
			Alone: true,
			Run: check.Run(func(s *check.T) {
				p := s.Connect("a")
				for i := range 50 {
					p.Send(wire.NewFrame("SUBSCRIBE", "id", fmt.Sprint(i), "destination", s.Topic(), "ack", "client"))
				}
				p.Sync()
				p.Reset()
				serves(s, "the reset of a connection with 50 subscriptions")
			}),
		},
	}
}
