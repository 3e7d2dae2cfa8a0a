// Package watch is what a protocol provides to judge the traffic between other people's clients and servers: a [Monitor]. The
// function Watch of package conformance runs one.
//
// This package is for authors of suites who want conformance.Watch to judge their protocol.
package watch

import (
	"time"

	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/files/profile"
	"github.com/assay/assay/conformance/result"
)

// A Side is one end of a connection.
type Side int

// The sides.
const (
	ClientSide Side = iota
	ServerSide
)

// String returns "client" or "server".
func (s Side) String() string {
	if s == ClientSide {
		return "client"
	}
	return "server"
}

// Other returns the peer of s.
func (s Side) Other() Side { return 1 - s }

// MonitorConfig connects a [Monitor] to a watch.
type MonitorConfig struct {
	Timing profile.Timing
	// Bodies allows the bodies of messages in findings.
	Bodies bool
	// AllProducers declares that every message which a watched client receives was sent through the watch.
	AllProducers bool
	// Unread says that a part of a connection is not judged, and why. The monitor goes on with the rest.
	Unread func(conn, reason string)
	// Found takes a finding. Of those with one side, law and headline, the first is kept and the others are counted.
	Found func(Sighting)
	// Secret takes a credential that was seen in the traffic, so that it is masked wherever it is repeated.
	Secret func(string)
	// Refused takes a refusal by the server that breaks no law, such as an ERROR of STOMP, for the report to list.
	Refused func(conn, what string)
	// Record asks the monitor to keep the traffic, for a protocol that has recordings.
	Record bool
}

// A Monitor judges the timed bytes of any number of connections. It does no I/O, and calls of its methods and of those of its connections
// never overlap.
type Monitor interface {
	Open(name string) ConnMonitor
	// Tick lets time pass, for verdicts that wait for evidence from any connection.
	Tick(now time.Time)
	// Finish says that no more bytes will come.
	Finish()
	// Checked returns how often the traffic could have broken a law. It is 0 for all of them until a frame or an event has been judged.
	Checked(side Side, law string) int
}

// A ConnMonitor judges one connection.
type ConnMonitor interface {
	// Wrote takes bytes before any answer to them, and must not keep data. Without data it says that the relay was not
	// reading, so that the silence until then proves nothing. An error ends the judging of this connection, and says why.
	Wrote(side Side, data []byte, at time.Time) error
	// Ended says that a side has closed its sending direction (EOF), or that its connection was reset or broke.
	Ended(side Side, how Ending, at time.Time)
	// Tick says that neither side has written anything else until now.
	Tick(now time.Time)
	// Close is the last call. whole is false if bytes may pass that the monitor does not see.
	Close(whole bool)
}

// A Sighting is a finding of a monitor. One that is Timed is at most lax in a watch, where nothing can be repeated.
type Sighting struct {
	result.Break
	Side     Side            // that is at fault
	Loose    bool            // at most lax
	Conn     string          // the name of the connection
	Agent    string          // the User-Agent of its client, if it has one
	Exchange []result.Record // only what shows it; ">" is from the client
}

// Ending says how a connection ended.
type Ending int

// The ways in which a connection ends.
const (
	Open   = Ending(transport.Open)   // it has not ended
	EOF    = Ending(transport.EOF)    // the target closed it
	Reset  = Ending(transport.Reset)  // it was reset; bytes in flight may be lost
	Broken = Ending(transport.Broken) // another I/O error
	Ours   = Ending(transport.Ours)   // this side closed it
)

// String returns a phrase for a report.
func (e Ending) String() string { return transport.Ending(e).String() }
