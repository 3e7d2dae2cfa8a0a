package stomptest

import "github.com/assay/assay/conformance/stomptest/internal/client/clientlimits"

// Limits are what a client must enforce: see [ClientSection]. A field that is 0 states nothing.
//
// Its definition:
//
//	type Limits struct {
//		// What is received.
//		Line    int `yaml:"line" unit:"bytes"`  // bytes of a command or header line as written, without its ending
//		Headers int `yaml:"headers"`            // header lines of a frame, content-length included
//		Body    int `yaml:"body" unit:"bytes"`  // bytes of a body
//		Frame   int `yaml:"frame" unit:"bytes"` // bytes of a frame, from its command to its NUL
//		Events  int `yaml:"-"`                  // frames and heart-beats that one Read may complete; only for a decoder
//
//		// What a client sends.
//		SendLine    int `yaml:"send-line" unit:"bytes"` // bytes of a header's name, colon and value
//		SendHeaders int `yaml:"send-headers"`           // header lines on the wire, with those that the library adds
//		SendBody    int `yaml:"send-body" unit:"bytes"` // bytes of a body
//
//		// What a client holds.
//		Subscriptions  int `yaml:"subscriptions"`
//		Transactions   int `yaml:"transactions"`              // that are open
//		Receipts       int `yaml:"receipts"`                  // that were asked for and have not come
//		Unacknowledged int `yaml:"unacknowledged"`            // messages
//		Queue          int `yaml:"queue"`                     // messages that the application has not taken
//		QueueBytes     int `yaml:"queue-bytes" unit:"bytes"`  // of those messages
//		Waiters        int `yaml:"waiters"`                   // calls that wait for an event
//		WriteBuffer    int `yaml:"write-buffer" unit:"bytes"` // bytes that the socket has not taken
//
//		// MoonSTOMP adds what only that library promises: a CR counts towards a line, a repeated header counts, a sent header counts
//		// before escaping, and whatever arrives over a limit ends the session.
//		MoonSTOMP bool `yaml:"moonstomp"`
//	}
type Limits = clientlimits.Limits

// A ClientSection is the part of a profile that describes a STOMP client. [Client] holds the client to its limits.
//
// Its definition:
//
//	type ClientSection struct {
//		Limits Limits `yaml:"limits"`
//	}
type ClientSection = clientlimits.Section

// MoonSTOMPLimits returns the default limits of MoonSTOMP, which Assay's own decoder and client have too: lines of 8192 bytes, 128
// headers, bodies of 1 MiB, and so on (docs/limits.md).
func MoonSTOMPLimits() Limits { return clientlimits.MoonSTOMP() }
