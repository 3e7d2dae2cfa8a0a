package driver

import (
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// AckLaws are what AckNames decides: by the version, AckLaw.
var AckLaws = []string{"STOMP-ACK-001", "STOMP-ACK-002", "STOMP-ACK-003"}

// AckLaw returns the law of how a version names an acknowledged message.
func AckLaw(version string) string {
	return map[string]string{"1.0": "STOMP-ACK-001", "1.1": "STOMP-ACK-002", "1.2": "STOMP-ACK-003"}[version]
}

// HandsOn is the law that a subscription gets its messages.
const HandsOn = "STOMP-SUBSCRIBE-016"

// GoesOnIn10 is what STOMP 1.0, where a subscription needs no id, has of HandsOn.
const GoesOnIn10 = "STOMP-SUBSCRIBE-019"

// GoesOnLaw returns the law that a subscription gets its messages after another has ended.
func GoesOnLaw(version string) string {
	if version == "1.0" {
		return GoesOnIn10
	}
	return HandsOn
}

// AfterCrossing completes "Loses …" for a client that a MESSAGE has reached after its UNSUBSCRIBE.
const AfterCrossing = "a MESSAGE that follows one for a subscription that is ending"

// AckHeader returns the header by which a version's ACK names its message.
func AckHeader(version string) string {
	if version == "1.2" {
		return "id"
	}
	return "message-id"
}

// Named returns the next MESSAGE of a subscription under the name that an acknowledgement has to use for it.
func (s *Subscription) Named(value string) *wire.Frame {
	m := s.MessageFrame("named")
	for i := range m.Headers {
		if m.Headers[i].Name == AckSource(s.Conn.Version) {
			m.Headers[i].Value = value
		}
	}
	return m
}

// AckSource returns the header of a MESSAGE whose value its acknowledgement repeats.
func AckSource(version string) string {
	if version == "1.2" {
		return "ack"
	}
	return "message-id"
}

// RoundTripLaw returns the law that a value which is read and written again stays the same.
func RoundTripLaw(version string) string {
	if version == "1.0" {
		return "STOMP-ESC-010"
	}
	return "STOMP-ESC-012"
}
