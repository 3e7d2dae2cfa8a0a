package client

import (
	"errors"
	"slices"
	"strings"

	"github.com/assay/assay/impl/stomp/frame"
)

func isRabbitMQ(connected *frame.Frame) bool {
	server, _ := connected.Get("server")
	return strings.HasPrefix(server, "RabbitMQ/")
}

// refusesHost reports whether err is an ERROR about the virtual host. A refused login must not be tried twice.
func refusesHost(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Code == BrokerError && strings.HasPrefix(string(e.Frame.Body), "Virtual host ")
}

// mustClaim reports whether s has to acknowledge messages as they arrive, in place of auto mode. In that mode RabbitMQ
// empties the queue at once, and discards what it has not written when the subscription or the connection ends. Other
// destinations end with their subscription anyway, or allow no other mode. The caller holds the lock.
func (c *Client) mustClaim(s *Subscription) bool {
	queue := strings.HasPrefix(s.destination, "/queue/") || strings.HasPrefix(s.destination, "/amq/queue/")
	return c.rabbitMQ && c.version > frame.V10 && s.ack == AckAuto && queue && !strings.Contains(s.destination, "amq.rabbitmq.reply-to")
}

// withWindow returns the headers of a SUBSCRIBE with a limit on the messages that are on their way, unless they have one.
func withWindow(headers []frame.Header) []frame.Header {
	const name = "prefetch-count"
	if _, ok := (&frame.Frame{Headers: headers}).Get(name); ok {
		return headers
	}
	return append(slices.Clip(headers), frame.Header{Name: name, Value: "1000"})
}

// claim acknowledges a message that has arrived, and reports false if it is too late for that: the message is then the
// server's still. The window bounds what this adds to the write buffer. The caller holds the lock.
func (c *Client) claim(s *Subscription, message *frame.Frame) bool {
	d := Delivery{subscription: s, frame: message}
	if c.transmit("ack", d.answer(frame.ACK), false) != nil {
		return false
	}
	c.push(false)
	return true
}
