package client

import (
	"errors"
	"slices"
	"strings"

	"github.com/assay/assay/impl/stomp/frame"
)

// vendor is a broker that needs an allowance before STOMP's modes mean there what they mean elsewhere. The table in
// docs/go-client.md has a row for each.
type vendor uint8

const (
	anyVendor vendor = iota
	rabbitMQ
	activeMQClassic
	artemis
	autoOnly
)

func vendorOf(connected *frame.Frame) vendor {
	server, _ := connected.Get("server")
	switch name, _, _ := strings.Cut(server, "/"); name {
	case "RabbitMQ":
		return rabbitMQ
	case "ActiveMQ":
		return activeMQClassic
	case "ActiveMQ-Artemis":
		return artemis
	case "stompd", "Eclipse OpenMQ(tm)", "coilmq":
		return autoOnly
	}
	return anyVendor
}

// breaksOnAck reports whether the broker works in auto mode only. In go-stomp's server an ACK settles nothing, and a
// subscription that acknowledges can end the process with a panic. OpenMQ refuses an ACK of STOMP 1.2, and CoilMQ waits
// for one without giving a message a name for it.
func (v vendor) breaksOnAck() bool { return v == autoOnly }

// wireMode returns the mode that SUBSCRIBE asks for. Where that is AckIndividual in place of a cumulative mode, the
// client sends an ACK for each message.
func (v vendor) wireMode(m AckMode) AckMode {
	switch {
	case m != AckOnTake && m != AckClient:
		return m
	case v == rabbitMQ:
		// Its cumulative ACK covers the earlier messages of all subscriptions of the connection.
		return AckIndividual
	}
	return AckClient
}

// withWindow returns the headers of the SUBSCRIBE of s with a limit on its unacknowledged messages, if the broker's
// default does harm and the headers set none.
func (v vendor) withWindow(s *Subscription, headers []frame.Header) []frame.Header {
	var window frame.Header
	switch {
	case v == rabbitMQ && s.ack == AckOnTake:
		// Without a window one worker is given the whole queue.
		window = frame.Header{Name: "prefetch-count", Value: "1000"}
	case v == rabbitMQ && s.ack.explicit():
		// A subscription without this header inherits the window of the one before it. 0 means no limit.
		window = frame.Header{Name: "prefetch-count", Value: "0"}
	case v == activeMQClassic && !s.kept:
		// The shipped configuration silently drops a topic's messages once 1,000 wait beyond the window.
		window = frame.Header{Name: "activemq.prefetchSize", Value: "1000000000"}
	case v == artemis && s.ack == AckOnTake:
		// The default allows only 10 KiB for each round trip.
		window = frame.Header{Name: "consumer-window-size", Value: "1048576"}
	default:
		return headers
	}
	if _, ok := (&frame.Frame{Headers: headers}).Get(window.Name); ok {
		return headers
	}
	return append(slices.Clip(headers), window)
}

// holdsUnsettled reports whether the broker keeps the unacknowledged messages of a subscription that has ended from all
// other consumers, until the connection ends too.
func (v vendor) holdsUnsettled() bool { return v == rabbitMQ }

// withholds reports whether the broker drops the messages of AckAuto that it has not written when their subscription ends.
func (v vendor) withholds() bool { return v == rabbitMQ }

// dropsAtDisconnect reports whether the broker closes at DISCONNECT without writing the messages of AckAuto that it holds,
// even for a client that keeps up.
func (v vendor) dropsAtDisconnect() bool { return v == rabbitMQ || v == artemis }

// deafWhileBlocked reports whether the broker reads no heart-beats while its write is blocked, and then drops the client
// for their absence.
func (v vendor) deafWhileBlocked() bool { return v == rabbitMQ }

// durableHeaders are the headers with which brokers let a subscription to a topic outlast its subscriber.
var durableHeaders = []string{
	"durable", "persistent", "x-queue-name", "activemq.subscriptionName", "durable-subscription-name", "durable-subscriber-name",
}

// keepsMessages reports whether a server may keep the unacknowledged messages of a subscription after its end. STOMP does
// not say, so this is false only for what the common brokers take for a topic without a durable subscription.
func keepsMessages(destination string, headers []frame.Header) bool {
	return !strings.HasPrefix(destination, "/topic/") ||
		slices.ContainsFunc(headers, func(h frame.Header) bool { return slices.Contains(durableHeaders, h.Name) })
}

// refusesHost reports whether err is an ERROR about the virtual host. A refused login must not be tried twice.
func refusesHost(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Code == BrokerError && strings.HasPrefix(string(e.Frame.Body), "Virtual host ")
}
