package session

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// Abilities are what a session may use: connections, version, and what the target can do.
type Abilities struct {
	Peers                               int
	Version                             string
	Acks, Individual, Nack, Txs, Topics bool
	Reorders                            bool // so that nobody knows what a cumulative ACK covers
	NoLoopback                          bool // so that the first connection only sends, and the others only subscribe
	Beats                               bool // it has heart-beats
	Floods                              bool // it may be sent megabytes that a subscriber does not read
	Binary                              bool
	// The target reads a stream, in which frames may be split and packed; and the stream is a WebSocket.
	Stream, WebSocket bool
	// The largest that it is known to take; 0: no limit was found.
	MaxBody, MaxHeader, MaxHeaders int
	// Mute holds the commands whose receipts the target does not give. The model then knows less of what it owes, and still refuses what
	// it must not send.
	Mute map[string]bool
}

// LeastPeers returns how many connections it takes to deliver a message.
func (a Abilities) LeastPeers() int {
	if a.NoLoopback {
		return 2
	}
	return 1
}

// HasMode reports whether a subscription may have an ack mode.
func (a Abilities) HasMode(mode string) bool {
	switch mode {
	case "auto":
		return true
	case "client":
		return a.Acks && !a.Reorders
	case "client-individual":
		return a.Acks && a.Individual
	}
	return false
}

// AckModes returns the modes other than auto that the target has.
func (a Abilities) AckModes() []string {
	return slices.DeleteFunc([]string{"client-individual", "client"}, func(mode string) bool { return !a.HasMode(mode) })
}

// MayLeave reports whether the target lets a connection leave in a way.
func (a Abilities) MayLeave(way string) bool {
	switch way {
	case scenario.ByCutting:
		return a.Stream
	case scenario.BySilence:
		return a.Beats
	case scenario.ByOverflow, scenario.BeforeFlood:
		return a.Floods
	}
	return true
}

// A Framing is an unusual way to write a frame.
type Framing struct {
	Law, Reason  string // that allow it
	When, Family string
	Allowed      func(Abilities) bool
}

// Framings has one for each of [scenario.Framings].
var Framings = map[string]Framing{
	"split": {
		"STOMP-FRAME-012", "a frame in two packets is read the same", "a frame is split across packets", "split",
		func(a Abilities) bool { return a.Stream && !a.WebSocket },
	},
	"packed": {
		"STOMP-FRAME-012", "frames in one packet are read the same", "frames arrive in one packet", "packed",
		func(a Abilities) bool { return a.Stream },
	},
	"eols": {
		"STOMP-FRAME-010", "EOLs may stand between frames", "an EOL stands between two frames", "EOL",
		func(a Abilities) bool { return a.Version != "1.0" },
	},
	"crlf": {
		"STOMP-FRAME-006", "lines may end with CR LF", "lines end with CR LF", "CR LF",
		func(a Abilities) bool { return a.Version == "1.2" },
	},
	"fragments": {
		"STOMP-WS-001", "the fragments of a WebSocket message are joined", "a WebSocket message has fragments", "fragments",
		func(a Abilities) bool { return a.WebSocket },
	},
	"ping": {
		"STOMP-WS-003", "a ping between two fragments gets its pong, and the message is processed", "a ping stands between two fragments", "ping",
		func(a Abilities) bool { return a.WebSocket },
	},
}

// Frames reports whether the target takes a framing; the empty one is the usual.
func (a Abilities) Frames(framing string) bool {
	allowed := Framings[framing].Allowed
	return framing == "" || allowed != nil && allowed(a)
}
