package limits

import (
	"fmt"
	"strings"

	"github.com/dustin/go-humanize"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
)

// declaredLength is far more than a runtime grows by itself in a moment, and little enough for a client that fills it with zeros.
const declaredLength = 256 * miB

func declaredLengthCase() conformance.Case {
	const law = "STOMP-LIMIT-025"
	return conformance.Case{
		ID: "stomp/client/limit/declared-length", Title: "a MESSAGE declares 256 MiB and brings ten bytes", Laws: []string{law},
		Run: driver.Run(func(c *driver.T) {
			s := open(c)
			s.listen(nil)
			s.require(s.receive(s.message("plain"), nil, false).Outcome, "message")
			if s.limits.Body >= declaredLength || s.limits.Frame >= declaredLength {
				c.Unsupported("the stated limits allow that length")
			}
			before, known := s.reserved()
			pending := c.Order("receive", nil)
			head := append(s.head(), fmt.Sprint("content-length:", declaredLength), "", "0123456789")
			_, _ = s.conn.Socket.Write([]byte(strings.Join(head, "\n")))
			s.settle()
			grown := int64(0)
			for range 4 {
				now, _ := s.reserved()
				if grown = max(grown, now-before); s.over() || pending.Reports(c.Timing().Quiet/4) {
					break
				}
			}
			if unread, _ := s.conn.Socket.Unread(); unread > 0 && !s.over() {
				c.OutOfTime("the client has not read the frame")
			}
			if !known && !s.conn.Ends(c.Timing().Reply) {
				c.Unsupported("the client does not refuse the frame, and this platform does not tell its memory")
			}
			symptom := conformance.Symptom{
				Kind: conformance.SymptomUnexpected, Subject: "memory", Consequence: conformance.Misbehaves,
				Headline: "Reserves memory for a content-length before the body has come",
			}
			c.Holds(grown < declaredLength*3/4, symptom, law, "a length that was only declared costs no memory", "a refusal, or a process that does not grow",
				"the process has grown by "+humanize.IBytes(uint64(grown/(64*miB)*64*miB))+" or more")
		}),
	}
}

// reserved returns the memory that the testee has allocated, whether it has touched it or not.
func (s *session) reserved() (size int64, known bool) {
	process := casecontext.ChildrenOf(s.Context()).Client()
	if process == nil {
		return 0, false
	}
	size, err := process.Reserved()
	return size, err == nil && size > 0
}
