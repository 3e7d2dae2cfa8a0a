// Package traffic describes what passes between an SSE server and its clients, as plain data. A connection writes it to a [Sink], and a
// monitor judges it.
package traffic

import (
	"mime"
	"regexp"
	"strings"
	"time"
)

// A Request is what a monitor needs to know of one.
type Request struct {
	Conn        string // the name of its connection
	Method      string
	Path        string // as a finding may show it
	Accepts     bool   // it names text/event-stream in Accept
	Agent       string // its User-Agent
	LastEventID string
	At          time.Time
	// Resource is equal for requests that are equal but for Last-Event-ID.
	Resource uint64
	// Secrets are for whoever shows a finding about the exchange.
	Secrets []string
}

// A Head is the head of a response.
type Head struct {
	Protocol    string // as in the status line
	Status      int
	ContentType string
}

// Typed reports whether a Content-Type is that of an event stream. Of several, a browser takes the last that it can parse, whatever its
// parameters (https://fetch.spec.whatwg.org/#concept-header-extract-mime-type).
func Typed(contentType string) (typed bool) {
	for one := range strings.SplitSeq(quotedString.ReplaceAllString(contentType, ""), ",") {
		essence, _, _ := strings.Cut(one, ";")
		if kind, _, err := mime.ParseMediaType(essence); err == nil && strings.Contains(kind, "/") && kind != "*/*" {
			typed = kind == "text/event-stream"
		}
	}
	return typed
}

var quotedString = regexp.MustCompile(`"(?:[^"\\]|\\.)*"?`)

// An Ending says how a response has ended.
type Ending int

// The endings.
const (
	Open      Ending = iota
	Whole            // as its framing says
	Closed           // with the connection, which is all the framing that it has; a crash looks the same
	Cut              // before its framing said so
	Left             // the client went away
	Malformed        // its framing or content coding is broken
	Unseen           // the monitor was not shown the rest
)

// A Sink is shown one response as it is read.
type Sink interface {
	Head(Head)
	// Body returns an error if the sink takes no more.
	Body([]byte) error
	// End says how the response stands. fault describes a malformed one.
	End(how Ending, at time.Time, fault string)
	// Stalled says that the reader has stopped reading for a while.
	Stalled()
}
