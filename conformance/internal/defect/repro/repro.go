// Package repro holds the evidence of a defect as a program: connections, what is written, and one expectation. Assay plays it with
// [Repro.Play] before it reports it, and [Repro.Python] writes the same program as a script that needs no Assay.
//
// Bytes are kept in the notation of a transcript, so that a Repro is plain JSON.
package repro

import (
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/corpus"
)

// A Repro is a program that shows one finding, or the reason why there is none.
type Repro struct {
	None string `json:"none,omitempty"`

	// Delivery is the program of a finding of that suite, in place of all other fields.
	Delivery *Delivery `json:"delivery,omitempty"`
	// Feed is a session on an SSE server, in place of Steps and Expect.
	Feed *Feed `json:"feed,omitempty"`

	Protocol Protocol `json:"protocol,omitempty"`
	// Scheme is that of the target on which the program was played.
	Scheme string `json:"scheme,omitempty"`
	// Upgrade has the further header lines of a WebSocket handshake.
	Upgrade Text `json:"upgrade,omitempty"`
	// Listen is where the program plays the upstream of a relay.
	Listen string      `json:"listen,omitempty"`
	Names  []Name      `json:"names,omitempty"`
	Steps  []Step      `json:"steps,omitempty"`
	Expect Expectation `json:"expect,omitzero"`

	// Address is the path and query of the target, unmasked, for [Repro.Hiding].
	Address string `json:"-"`
	// CopyOf is the program from which [Repro.Hiding] has made this one. A run knows a program by it when it plays that again.
	CopyOf *Repro `json:"-"`
}

// A Protocol says how received bytes are cut into the items that a [Match] looks at.
type Protocol string

// The protocols.
const (
	STOMP Protocol = "stomp" // an item is a frame as it is on the wire
	SSE   Protocol = "sse"   // an item is the head of a request or response, an [Event], or END for the last chunk
)

// Text is bytes, escaped as in a transcript.
type Text string

// TextOf escapes bytes.
func TextOf(raw string) Text { return Text(corpus.Quote([]byte(raw))) }

// Raw returns the bytes. Text that is not escaped properly, as in a file that somebody has edited, stands for itself.
func (t Text) Raw() string {
	raw, err := corpus.Unquote(string(t))
	if err != nil {
		return string(t)
	}
	return string(raw)
}

// A Name gives a value to {Token} in what is written.
type Name struct {
	Token string `json:"token"`
	Text  Text   `json:"text,omitempty"`
	// Unique appends something random to Text, so that runs do not meet each other's messages.
	Unique bool `json:"unique,omitempty"`
	// Variable makes the name a whole header line, whose name is Text and whose value comes from the environment. Without the
	// variable there is no line. If Text is empty, the name is the value alone, which the script demands.
	Variable string `json:"variable,omitempty"`
	// In is the path and query of the target, with tokens for its hidden parts, if this name is one of them. A script then takes the value
	// from the address that it is given, unless the variable is set. {} stands for a part that no request has.
	In Text `json:"in,omitempty"`
}

// An Action is what a step does.
type Action string

// The actions.
const (
	Open Action = "open"
	// Reopen is Open for a target that may have died: a refusal then shows the fault.
	Reopen Action = "reopen"
	// Accept takes the request of a relay.
	Accept Action = "accept"
	Send   Action = "send"
	// Need waits for a match. Without one the program cannot tell.
	Need Action = "need"
	// Control checks that the connection has not been refused so far. If it has, the program cannot tell.
	Control Action = "control"
	Close   Action = "close"
	Reset   Action = "reset"
)

// OverWebSocket reports whether the connections of the program are WebSockets.
func (r *Repro) OverWebSocket() bool { return r.Scheme == "ws" || r.Scheme == "wss" }

// A Step is one thing that a connection does.
type Step struct {
	Conn string `json:"conn"`
	Do   Action `json:"do"`
	Text Text   `json:"text,omitempty"`
	// Chunk has Send frame its text as a chunk of HTTP.
	Chunk bool `json:"chunk,omitempty"`
	// CloseFrame has Close send a WebSocket Close frame first.
	CloseFrame bool `json:"close_frame,omitempty"`
	// Match is what Need waits for, and what Send does if it has one.
	Match Match `json:"match,omitzero"`
	// Millis is the pause behind a step that waits for nothing.
	Millis int64 `json:"ms,omitempty"`
	// Token gets the value of Header in the item that Need has found.
	Token  string `json:"token,omitempty"`
	Header string `json:"header,omitempty"`
}

// A Match finds the items that begin with the first of Parts and contain the others. The zero Match finds none.
type Match struct {
	Parts []Text `json:"parts,omitempty"`
	Lacks Text   `json:"lacks,omitempty"`
	Count int    `json:"count,omitempty"` // how many there have to be; 0: one
}

// Matching returns the Match of some parts.
func Matching(parts ...string) Match {
	var m Match
	for _, part := range parts {
		m.Parts = append(m.Parts, TextOf(part))
	}
	return m
}

// Times returns m for n items.
func (m Match) Times(n int) Match {
	m.Count = n
	return m
}

// An Expectation is an event that must happen in time, or must not: a match, or with Closes the end of the connection, or either.
type Expectation struct {
	Conn   string `json:"conn"`
	Match  Match  `json:"match,omitzero"`
	Closes bool   `json:"closes,omitempty"`
	Wanted bool   `json:"wanted"`
	Millis int64  `json:"ms"`
	// Controls are the connections that get a [Control] behind the wait.
	Controls []string `json:"controls,omitempty"`
}

// Happened reports whether the event is in what a connection has received.
func (e Expectation) Happened(r Received) bool {
	return r.Count(e.Match) >= max(1, e.Match.Count) || e.Closes && r.Closed
}

// Broken reports whether what a connection has received by the end shows the fault.
func (e Expectation) Broken(r Received) bool { return e.Happened(r) != e.Wanted }

// Texts returns all texts, for masking.
func (r *Repro) Texts() []Text {
	all := append([]Text{r.Upgrade, r.Expect.Match.Lacks}, r.Expect.Match.Parts...)
	for _, n := range r.Names {
		all = append(all, n.Text)
	}
	if r.Feed != nil {
		for _, c := range r.Feed.Clients {
			all = append(all, c.Open, c.Init, c.Stream, c.Resume, c.Publish)
		}
	}
	for _, s := range r.Steps {
		all = append(append(all, s.Text, s.Match.Lacks), s.Match.Parts...)
	}
	return slices.DeleteFunc(all, func(t Text) bool { return t == "" })
}

var notInWord = regexp.MustCompile(`\W`)

// FromEnvironment returns the name of a header line whose value is a secret. Its variable is like STOMP_LOGIN or HTTP_X_API_KEY.
func FromEnvironment(prefix, header string) Name {
	word := notInWord.ReplaceAllString(header, "_")
	token := strings.ToLower(word)
	if prefix == "HTTP" {
		token = "http_" + token
	}
	return Name{Token: token, Text: TextOf(header), Variable: prefix + "_" + strings.ToUpper(word)}
}

// Isolated reports whether the program uses only destinations of its own, so that it can be played beside others.
func (r *Repro) Isolated() bool {
	unique := slices.ContainsFunc(r.Names, func(n Name) bool { return n.Unique })
	listed := slices.ContainsFunc(r.Names, func(n Name) bool { return !n.Unique && n.Variable == "" })
	return r.Protocol == STOMP && unique && !listed
}
