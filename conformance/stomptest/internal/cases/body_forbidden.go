package cases

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func bodyForbiddenCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/body/forbidden",
			Title:    "commands other than SEND have no body",
			Laws:     []string{"STOMP-BODY-001"},
			Versions: traits.Since11,
			Run: check.Run(func(s *check.T) {
				topic := wire.Escape(s.Topic(), s.Version())
				subscribe, begin := "SUBSCRIBE\nid:1\ndestination:"+topic, "BEGIN\ntransaction:{tx}"
				for _, c := range []struct{ before, head string }{
					{"", subscribe},
					{subscribe + "\n\n\x00", "UNSUBSCRIBE\nid:1"},
					{"", begin},
					{begin + "\n\n\x00", "COMMIT\ntransaction:{tx}"},
					{begin + "\n\n\x00", "ABORT\ntransaction:{tx}"},
					{"", "DISCONNECT\nreceipt:bye"},
				} {
					if !mayUse(s, c.head) {
						continue
					}
					for _, body := range []string{"\n\nxyz", "\ncontent-length:3\n\nxyz"} {
						tx := strings.NewReplacer("{tx}", s.Unique("tx"))
						bodyForbidden(s, s.Connect("a"), tx.Replace(c.before), tx.Replace(c.head)+body)
					}
					if c.head == subscribe {
						takes(s, "stomp/server/send/is-delivered", c.head+"\n\n\x00")
					}
				}
			}),
		},
		{
			ID:       "stomp/server/body/zero-length-on-any-frame",
			Title:    "a content-length of 0 may stand on every 1.2 frame",
			Laws:     []string{"STOMP-BODY-003", "STOMP-BODY-009"},
			Versions: traits.Only12,
			Run: check.Run(func(s *check.T) {
				p := s.Connect("a")
				const reason = "content-length may stand on every frame, and 0 declares a body of no octets"
				tx := s.Unique("tx")
				for _, f := range []*wire.Frame{
					wire.NewFrame("SUBSCRIBE", "id", "1", "destination", s.Topic()), wire.NewFrame("UNSUBSCRIBE", "id", "1"),
					wire.NewFrame("BEGIN", "transaction", tx), wire.NewFrame("ABORT", "transaction", tx),
				} {
					if f.Get("transaction") != "" && !s.Has(traits.Transactions) {
						continue
					}
					if o := behind(p, string(s.Encode(f.With("content-length", "0")))); o.Frame == nil {
						p.Miss("STOMP-BODY-003", f.Command+": "+reason, "RECEIPT of the frame behind", o)
					}
				}
				if !s.Receipts("DISCONNECT") {
					return
				}
				p.Send(wire.NewFrame("DISCONNECT", "content-length", "0", "receipt", "bye"))
				p.Receipt("STOMP-BODY-003", "DISCONNECT: "+reason, "bye")
			}),
		},
	}
}

// bodyForbidden sends a frame with a body, its NUL left out, that must have none.
func bodyForbidden(s *check.T, p *check.Conn, before, frame string) {
	if before != "" {
		p.RawString(before)
	}
	o := behind(p, frame+"\x00")
	p.CloseAtEnd()
	if command, _, _ := strings.Cut(frame, "\n"); o.Frame != nil {
		s.Tolerated(conformance.Break{
			Law: "STOMP-BODY-001", Reason: "only SEND, MESSAGE and ERROR may have a body",
			Expected: command + ": ERROR or the end of the connection", Seen: command + ": " + o.String(),
			Symptom: p.Showing(monitor.At("xyz", accepts("a body").For("on "+command).After(monitor.NotCarriedOut(command)...))),
		})
	}
}
