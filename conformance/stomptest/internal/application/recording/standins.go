package recording

import (
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A replay has to do itself what the watch has not seen: what clients sent that bypass it, and what was done before it began.

// outsideName is that of the connection which plays those clients.
const outsideName = "outside"

var (
	// addedByBroker matches the headers of a MESSAGE that its producer has not sent.
	addedByBroker = regexp.MustCompile(`(?i)^(destination|message-id|subscription|ack|redelivered|timestamp|content-length|destination-type|user-id|receipt|transaction|` +
		`original-destination|x-death|(?:x-)?delivery-count|x-stream-offset|browser)$|^(__amq|_amq_(?:orig|routing|validated|sched|actual|large)|JMSX(?:Delivery|User)|x-(?:first|last)-death)`)
	// declaresQueue matches the headers that RabbitMQ wants to be the same in every frame about a queue.
	declaresQueue = regexp.MustCompile(`^(x-.*|durable|auto-delete|exclusive)$`)
	outlasts      = regexp.MustCompile(`(?i)durable|persistent|(queue|subscription|subscriber)[-_.]?name`)
)

// sent returns the SEND of a message, as it was or as an unwatched producer may have written it.
func (v *view) sent(m *message) *codec.Frame {
	if m.fromOutside() {
		return v.outsideSend(m)
	}
	return m.send.frame()
}

// outsideSend returns the SEND from which a MESSAGE of an unwatched producer may stem.
func (v *view) outsideSend(m *message) *codec.Frame {
	s, got := m.first.subscription, m.first.frame()
	destination := s.destination.name
	if wildcard.MatchString(destination) || strings.Contains(destination, ",") {
		destination = m.destination.name
	}
	destination, _, _ = strings.Cut(destination, "?")
	f := codec.NewFrame("SEND", "destination", destination)
	for _, h := range got.Headers {
		if h.Name == "reply-to" && brokerNamed.MatchString(h.Value) {
			h.Value = "/temp-queue/replies"
		}
		if !addedByBroker.MatchString(h.Name) && !slices.Contains(defaults, h) {
			f.With(h.Name, h.Value)
		}
	}
	for _, h := range v.frames[s].Headers {
		_, present := f.Lookup(h.Name)
		if declaresQueue.MatchString(h.Name) && strings.HasPrefix(destination, "/queue/") && !present {
			f.With(h.Name, h.Value)
		}
		if h.Name == "subscription-type" {
			f.With("destination-type", h.Value)
		}
	}
	// Most brokers count a body only if its producer has.
	if length, counted := got.Lookup("content-length"); counted {
		f.With("content-length", length)
	}
	return f
}

// defaults are what brokers write into a MESSAGE whose SEND has said nothing.
var defaults = []codec.Header{{Name: "expires", Value: "0"}, {Name: "priority", Value: "4"}, {Name: "persistent", Value: "false"}}

// outsideRequest returns the request that an unwatched client has answered on a temporary queue, whose name only that request gives it.
func (v *view) outsideRequest(reply *message) *message {
	address := reply.first.subscription.destination.name
	if !strings.HasPrefix(address, "/temp-") {
		return nil
	}
	var latest *message
	for _, m := range v.messages {
		if m.send.conn == reply.first.conn && m.send.number < reply.send.number && len(m.deliveries) == 0 && m.frame().Get("reply-to") == address {
			latest = m
		}
	}
	return latest
}

func isDurable(subscribe *codec.Frame) bool {
	return slices.ContainsFunc(subscribe.Headers, func(h codec.Header) bool { return outlasts.MatchString(h.Name) && h.Value != "false" })
}

// existedBefore reports whether a subscription has got messages that only one made before the traffic could have kept for it.
func (v *view) existedBefore(s *subscription) bool {
	return slices.ContainsFunc(v.got[s], func(d *delivery) bool {
		m := d.message
		made := slices.ContainsFunc(v.subscriptions, func(earlier *subscription) bool {
			return earlier.number < m.send.number && earlier.destination == s.destination && earlier.identity() == s.identity()
		})
		return m.destination.isTopic() && !made && (isDurable(v.frames[s]) || m.destination != s.destination && !wildcard.MatchString(s.destination.name))
	})
}
