// Package scenario reads, writes and shrinks STOMP tests that are written as text (docs/scenarios-reference.md). It plays nothing.
package scenario

import (
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/files/input"
	"github.com/assay/assay/conformance/result"
)

// Extension is that of a scenario's file.
const Extension = ".stomp"

// Limits of a file, and of each scenario in it.
const (
	maxFiles       = 1000
	maxSteps       = 1000
	maxConnections = 64
	maxNames       = 64
	maxLineBytes   = 4 * input.MaxExpanded // of the texts of a line, which may have one repetition many times
	maxWaiting     = 5 * time.Minute
)

// A Scenario is a list of steps on some connections.
type Scenario struct {
	Name, Title string // Name is empty if the file has no scenario line
	File        string
	Line        int
	// Versions, Needs and Transports are those of a case. Laws are those that its steps cite, and those that it leaves to the monitor.
	Versions, Needs, Transports, Laws []string
	Alone, AsWritten                  bool
	Model                             bool          // the broker model judges every answer, and the steps expect nothing
	Waiting                           time.Duration // the sum of its fixed durations
	Steps                             []Step
	Feature                                      // zero unless the vocabulary has Features
	Recording                         *Recording // nil unless the steps are an application's traffic
}

// A Recording says where the steps of a scenario come from (docs/features-reference.md).
type Recording struct {
	// Software is what the broker called itself while it was watched; it may be empty.
	Software string
	// WebSocket says that the application has used that transport.
	WebSocket bool
	// Added are the names of the headers that the broker has added to what the application got.
	Added []string
	// LeftOut says what the steps lack of the traffic.
	LeftOut []Omission
}

// An Omission is a part of the traffic that a recording lacks.
type Omission struct {
	Text string
	// Harmless says that no application could notice it, as with more messages like those that are kept.
	Harmless bool
}

// Fresh is the name that makes a destination or a subscription of a recording unique to one play.
const Fresh = "fresh"

// An Action is what a step does.
type Action int

// The actions.
const (
	Send    Action = iota // a frame, or raw bytes
	Expect                // one of the outcomes
	Inspect               // a frame that an earlier step has captured
	Open
	Sync
	Close
	Reset
	Drop   // a reset, or DISCONNECT on a broker that is known to overlook a reset
	HangUp // Close without the Close frame of a WebSocket
	Wait
	Require // a check that is written in Go
	Control // the same, after a scenario that would pass
	Restart // of the broker, in a feature

	// Only a scenario that the model judges has these.
	Await   // Count deliveries that are not settled
	Churn   // Count subscriptions, each of which is made and ended at once
	Leave   // in the way that Argument names
	With    // the setting whose text is Argument
	Without // the same, except that no frame gets its headers

	// No file has these.
	Settle     // Sync by a frame that the record leaves out; it cannot fail
	Hold       // nothing more is read
	CloseAfter // the invalid bytes in the body of Frame, whose answer nobody judges
)

// A Step is one line.
type Step struct {
	Line   int
	Source string // without its law and its comment
	Do     Action
	// Of names the connection, the frame of Inspect, or the check of Require and Control.
	Of       string
	Argument string // of that check
	// Or names competing consumers, any of which may get the message in place of Of.
	Or []string
	// With names the captured message whose consumer has to get this one too.
	With string

	Frame     Frame // without a Command, Body is written raw
	Unordered bool  // nothing waits until the broker has dealt with it
	OfFeature bool  // the control leaves it out
	Again     int   // how many more times the frame is sent
	Doubtful  bool  // STOMP does not say what the frame does at this place

	Quantity Quantity
	Count    int // of AtLeast and AtMost
	Outcomes []Outcome
	Time     Duration // of Wait, how long Expect looks, or over which the packets of a frame are spread
	Capture  string
	Rule     Rule

	// These are set only in a scenario that is made of a case's own frames, and no file has them. The Capture of a SEND then names
	// the message that it leads to.
	Packing Packing
	Marked  bool   // the failure concerns this frame
	Focus   string // and this header of it
}

// A Packing is how a frame was put on the wire.
type Packing struct {
	Exact    bool // the frame gets no further header, and the step waits for no answer
	Version  string
	Invalid  []byte   // the bytes of a frame that our encoder could not write again
	EOLs     string   // before it
	LineEnds []string // repeated over its lines; nil: LF
	Cuts     []int    // offsets at which a new packet begins; -1 is the middle
	Packed   bool     // it may share a packet with the frame before it

	// Framing is one of [Framings], for a frame whose bytes are not known before the play.
	Framing  string
	Position uint8 // where that splits the frame, in 256ths; of a Leave, which variant of its way is meant
}

// A Quantity says which frames of a connection an expectation looks at.
type Quantity int

// The quantities.
const (
	Next    Quantity = iota // the next with the command
	Some                    // any that no step has taken
	No                      // none of those
	AtLeast                 // of all that have come
	AtMost
)

// A Frame is one to send, or a pattern for one that arrives.
type Frame struct {
	Command         string
	Settles         string // the captured MESSAGE that an ACK or NACK names
	Pick            int    // without Settles, which of the open deliveries it names, from 0
	Headers         []Header
	Body            Text   // nil: none, or any
	Contains, Lacks []Text // on the wire
	Slot            int    // of the spelling whose headers it gets, from 1; 0: none
}

// A Header has a Value, unless it is Absent or may have Any.
type Header struct {
	Name, Value Text
	Absent, Any bool
}

// An Event is something other than a frame that a step can expect.
type Event string

// The events.
const (
	Closes   Event = "close"
	Nothing  Event = "nothing"
	Accepted Event = "accepted" // what was sent last
	Refused  Event = "refused"  // by ERROR or a close
	Anything Event = "anything"
	Beats    Event = "heart-beats"
)

// An Outcome is one alternative of an expectation: an Event, or else a Frame.
type Outcome struct {
	Event Event
	Frame Frame
	After time.Duration // the frame comes no sooner after the last SEND
	Name  string        // under which it is recorded
	Harm  result.Harm   // that it does to messages, in a feature
	Then  Ending
	Why   string // of Unsupported; the case that Blocked names
}

// An Ending ends a scenario at an outcome.
type Ending string

// The endings.
const (
	End         Ending = "end"
	Unsupported Ending = "unsupported"
	Blocked     Ending = "blocked"
	// In a feature, End says that it does not work. These say that it does, and that the broker has turned it down.
	Works    Ending = "works"
	Declined Ending = "refused"
	// Partly says that it works, and not as most applications expect.
	Partly Ending = "partly"
)

// A Level says what follows if an expectation does not hold.
type Level string

// The levels.
const (
	Binding Level = "rule"
	Lax     Level = "lax"
	Info    Level = "info"
	Choice  Level = "choice" // nothing: what has happened is recorded
	Given   Level = "given"  // the scenario is blocked
)

// A Rule is what an expectation stands for.
type Rule struct {
	Level       Level
	Law, Reason string
	// Symptom names one that is defined in Go, and Detail completes it. Without a Symptom, Detail is the headline.
	Symptom, Detail string
	// Certain says that the symptom holds even if the exchange suggests a more basic fault.
	Certain bool
}

// A Duration is a Fixed time, or so many Times a Deadline of the profile.
type Duration struct {
	Fixed    time.Duration
	Deadline string
	Times    int
}

// A Text is bytes with names in it.
type Text []Part

// A Part is Literal bytes, or the Name of a value.
type Part struct {
	Literal, Name string
	// Again is how many more times Literal follows itself. A large body takes its memory only while it is sent or compared.
	Again int
}

// Bytes returns the literal with its repetitions.
func (p Part) Bytes() string { return strings.Repeat(p.Literal, 1+p.Again) }

// Abridged returns the text with each repetition cut short after about so many bytes.
func (t Text) Abridged(bytes int) Text {
	short := slices.Clone(t)
	for i, p := range short {
		short[i].Again = min(p.Again, bytes/max(1, len(p.Literal)))
	}
	return short
}

// Expand returns the bytes of the text.
func (t Text) Expand(value func(name string) string) string {
	if len(t) == 1 && t[0].Name == "" {
		return t[0].Bytes()
	}
	var b strings.Builder
	for _, p := range t {
		b.WriteString(p.Bytes())
		if p.Name != "" {
			b.WriteString(value(p.Name))
		}
	}
	return b.String()
}

// String returns the text with its names in braces.
func (t Text) String() string {
	return t.Expand(func(name string) string { return "{" + name + "}" })
}

// KindOf returns a name without the digits that tell several of a kind apart.
func KindOf(name string) string { return strings.TrimRight(name, "0123456789") }

func namesTime(name string) bool {
	return strings.HasPrefix(name, "now+") || strings.HasPrefix(name, "now-")
}

// Offset returns the time that a name such as now+2s adds to the present.
func Offset(name string) (d time.Duration, valid bool) {
	if !namesTime(name) {
		return 0, false
	}
	d, err := time.ParseDuration(strings.TrimPrefix(name, "now"))
	return d, err == nil
}

// FromNow returns the text whose [Offset] is d.
func FromNow(d time.Duration) Text {
	if d < 0 {
		return Text{{Name: "now" + d.String()}}
	}
	return Text{{Name: "now+" + d.String()}}
}

// Literal returns a text without names.
func Literal(text string) Text { return Text{{Literal: text}} }

// A Vocabulary has the names that are defined outside a file.
type Vocabulary struct {
	Laws, Options, Symptoms, Checks []string
	// Features says that the scenarios describe features, and so may have the lines for that.
	Features bool
}
