package driver

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// BodyLaws are what sendsBody decides.
var BodyLaws = []string{"STOMP-BODY-014", "STOMP-BODY-008"}

// SendsSized adds a body of that size to an order to send, and returns the frame with the body that it should have.
func (c *T) SendsSized(p *check.Conn, law string, order Fields, size int) (*wire.Frame, string) {
	const piece = "0123456789abcdef"
	order["body"], order["size"] = Octets(piece), size
	f := c.Sends(p, law, order)
	if string(f.Body) == piece {
		c.Unsupported("the testee ignores the size in an order to send")
	}
	return f, strings.Repeat(piece, size/len(piece)+1)[:size]
}

// BodyIs checks a received body octet for octet, and that what its frame says of its length is so.
func (c *T) BodyIs(f *wire.Frame, body string) {
	for _, fault := range f.Faults {
		if fault.Law == "STOMP-BODY-008" {
			c.Broken(conformance.Break{
				Law: fault.Law, Reason: "content-length is the number of octets of the body",
				Expected: fmt.Sprintf("content-length:%d", len(body)), Seen: fault.Text, Symptom: monitor.Miscount(f.Get("content-length"), body),
			})
		}
	}
	c.Step()
	if string(f.Body) != body {
		c.Broken(conformance.Break{
			Law: "STOMP-BODY-014", Reason: "the octets of a body are sent as they are",
			Expected: DescribeBody(body), Seen: DescribeBody(string(f.Body)), Symptom: c.SentBody(f, body),
		})
	}
}

func DescribeBody(body string) string {
	return fmt.Sprintf("%d octets: %s", len(body), wire.Quoted(body, 200))
}
