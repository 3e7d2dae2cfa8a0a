package wire

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/text/mask"
)

// A webBlock is what a body holds between two empty lines, as it was sent.
type webBlock struct {
	Lines []string // without their ends
	Raw   []byte   // with them, and with the empty line
}

// An Event is a block with at least one data line, and the envelope in it.
type Event struct {
	webBlock
	IDLines    []string // values of the field, in order
	EventLines []string
	dataLines  []string
	others     []string // names of other fields, comments as ":"
	At         time.Time
	LastID     string // what a browser would send as Last-Event-ID after this event
	// TakesID says that the event has no id line, and that a block of its own has given it LastID; see [IDPlace].
	TakesID bool

	Envelope map[string]json.RawMessage
	Fault    string // why the data is no envelope
}

// Bounds of what is kept of a body, in octets: of a line that has no end yet, of a block, for each line of which perLine is counted
// besides, and of all blocks.
const (
	maxWebLine  = 32 << 20
	maxWebBlock = 64 << 20
	maxWebBody  = 128 << 20
	perLine     = 64
)

// A blockReader splits a body into blocks, in any pieces. It takes LF, CR LF and CR for line ends, as readers of event streams
// do, and keeps the octets, so that what a server may use can be judged.
type blockReader struct {
	line     []byte
	block    webBlock
	afterCR  bool
	begun    bool // the first line has ended
	lastID   string
	idPlace  IDPlace
	previous *Event
	givenID  string // the latest that an event has had
	total    int64  // octets of the body
	size     int    // of the block
	events   int
	Comments []Comment
	BareIDs  []BareID
	First    []byte // the first octets of the body
	fault    string
}

// A Comment is a block without data.
type Comment struct {
	Text string
	At   time.Time
}

// A BareID is the id of a block without data. A browser dispatches no event for it, but resumes from it.
type BareID struct {
	ID      string
	Events  int // that came before it
	At      time.Time
	OfEvent bool // it is the id of the event before it
}

// webOpening is how many octets of a body are kept from its start.
const webOpening = 64

// feed takes octets in and returns the events that are complete.
func (r *blockReader) feed(body []byte, at time.Time) []*Event {
	if n := webOpening - len(r.First); n > 0 {
		r.First = append(r.First, body[:min(n, len(body))]...)
	}
	r.total += int64(len(body))
	if r.total > maxWebBody && r.fault == "" {
		r.fault = fmt.Sprintf("a body of over %d octets", maxWebBody)
	}
	var out []*Event
	for len(body) > 0 && r.fault == "" {
		i := lineEnd(body)
		if r.afterCR {
			r.afterCR = false
			if body[0] == '\n' {
				body = body[1:]
				if n := len(r.block.Raw); n > 0 {
					r.block.Raw = append(r.block.Raw, '\n')
				}
				continue
			}
		}
		if i < 0 {
			r.line = append(r.line, body...)
			if len(r.line) > maxWebLine {
				r.fault = fmt.Sprintf("a line of over %d octets", maxWebLine)
			}
			break
		}
		r.line = append(r.line, body[:i]...)
		if !r.begun {
			r.line, r.begun = bytes.TrimPrefix(r.line, []byte("\uFEFF")), true
		}
		r.afterCR = body[i] == '\r'
		r.block.Raw = append(append(r.block.Raw, r.line...), body[i])
		body = body[i+1:]
		r.size += len(r.line) + perLine
		if r.size > maxWebBlock {
			r.fault = fmt.Sprintf("a block of over %d octets", maxWebBlock)
			break
		}
		if len(r.line) > 0 {
			r.block.Lines = append(r.block.Lines, string(r.line))
			r.line = r.line[:0]
			continue
		}
		if e := r.dispatch(at); e != nil {
			out = append(out, e)
		}
	}
	return out
}

// lineEnd is bytes.IndexAny for CR and LF, and many times as fast on the long lines of a flood.
func lineEnd(body []byte) int {
	const window = 1024 // or a body without LF would be searched to its end for each CR
	for from := 0; from < len(body); from += window {
		part := body[from:min(len(body), from+window)]
		if bytes.IndexByte(part, '\n') >= 0 || bytes.IndexByte(part, '\r') >= 0 {
			return from + bytes.IndexAny(part, "\r\n")
		}
	}
	return -1
}

// Rest returns the octets of a block that has no end yet.
func (r *blockReader) Rest() []byte { return append(slices.Clone(r.block.Raw), r.line...) }

func (r *blockReader) dispatch(at time.Time) *Event {
	e := &Event{webBlock: r.block, At: at}
	r.block, r.size = webBlock{}, 0
	for _, line := range e.Lines {
		name, value, _ := strings.Cut(line, ":")
		value = strings.TrimPrefix(value, " ")
		switch name {
		case "id":
			e.IDLines = append(e.IDLines, value)
			if !strings.Contains(value, "\x00") {
				r.lastID = value
			}
		case "event":
			e.EventLines = append(e.EventLines, value)
		case "data":
			e.dataLines = append(e.dataLines, value)
		case "":
			e.others = append(e.others, ":")
		default:
			e.others = append(e.others, name)
		}
	}
	if e.dataLines == nil {
		if len(e.Lines) > 0 && len(r.Comments) < maxWebComments {
			r.Comments = append(r.Comments, Comment{strings.Join(e.Lines, "\n"), at})
		}
		if len(e.IDLines) > 0 {
			r.takeBareID(at)
		}
		return nil
	}
	r.events++
	r.giveID(e)
	e.open()
	return e
}

// maxWebComments bounds the blocks without data that are kept.
const maxWebComments = 10_000

// open reads the envelope.
func (e *Event) open() {
	if err := json.Unmarshal([]byte(e.Data()), &e.Envelope); err != nil {
		e.Fault = "the data is no JSON object: " + err.Error()
	} else if e.Envelope == nil {
		e.Fault = "the data is null"
	}
}

// HasID reports whether the server has given the event an id, as opposed to leaving it that of an earlier one.
func (e *Event) HasID() bool { return len(e.IDLines) > 0 || e.TakesID }

// Data returns the data lines joined.
func (e *Event) Data() string { return strings.Join(e.dataLines, "\n") }

// Excerpt returns the beginning of the event on one line, for a sentence of a report.
func (e *Event) Excerpt() string {
	text := mask.Received(Clip(strings.Join(e.Lines, "\n"), 200))
	return strings.ReplaceAll(text, "\n", `\n`)
}

// SetData replaces the data by its decoded form. Lines and Raw stay as they were sent.
func (e *Event) SetData(data string) { e.dataLines = []string{data} }

// ID returns the id by which a client resumes: that of the id line; 0 if there is none or it is no number.
func (e *Event) ID() int64 {
	if len(e.IDLines) == 0 {
		return 0
	}
	n, _ := strconv.ParseInt(e.IDLines[len(e.IDLines)-1], 10, 64)
	return n
}

// Kind returns the type: that of the envelope or, without one, of the event line.
func (e *Event) Kind() string {
	var s string
	if json.Unmarshal(e.Envelope["type"], &s) == nil && s != "" {
		return s
	}
	if len(e.EventLines) > 0 {
		return e.EventLines[len(e.EventLines)-1]
	}
	return "message"
}

// Synthetic reports whether the event is one that the bus makes for one subscriber.
func (e *Event) Synthetic() bool { return len(e.IDLines) == 0 && e.Envelope["id"] == nil }

// Members returns the data member of the envelope as an object; nil if it is none.
func (e *Event) Members() map[string]json.RawMessage {
	var m map[string]json.RawMessage
	if json.Unmarshal(e.Envelope["data"], &m) != nil {
		return nil
	}
	return m
}

// Number returns a numeric member of data, and whether it is one.
func (e *Event) Number(name string) (float64, bool) {
	raw, ok := e.Members()[name]
	if !ok {
		return 0, false
	}
	n, err := strconv.ParseFloat(string(raw), 64)
	return n, err == nil
}

// Text returns a member of data that is a string, else what stands there.
func (e *Event) Text(name string) string {
	raw, ok := e.Members()[name]
	if !ok {
		return "absent"
	}
	var s string
	if json.Unmarshal(raw, &s) == nil {
		return s
	}
	return string(raw)
}

// Timestamp returns _meta.serverTimestamp as it was written; empty if it is no number.
func (e *Event) Timestamp() string {
	var meta map[string]json.RawMessage
	if json.Unmarshal(e.Envelope["_meta"], &meta) != nil {
		return ""
	}
	raw := string(meta["serverTimestamp"])
	if _, err := strconv.ParseFloat(raw, 64); err != nil {
		return ""
	}
	return raw
}

// Holds reports whether the data contains a word of letters, digits and hyphens.
func (e *Event) Holds(word string) bool { return strings.Contains(e.Data(), word) }

// String shows the event in a report: id, type and what a synthetic event says.
func (e *Event) String() string {
	if e.Synthetic() {
		return Clip(e.Kind()+" "+string(e.Envelope["data"]), 300)
	}
	return fmt.Sprintf("%s %d", e.Kind(), e.ID())
}

// Compact returns the envelope in compact form with the data of its members as they stand, for comparing two deliveries.
func (e *Event) Compact() string {
	var b bytes.Buffer
	if json.Compact(&b, []byte(e.Data())) != nil {
		return e.Data()
	}
	return b.String()
}

// MemberNames returns the names of an object's members, sorted and joined.
func MemberNames(m map[string]json.RawMessage) string {
	if m == nil {
		return "no object"
	}
	list := make([]string, 0, len(m))
	for name := range m {
		list = append(list, name)
	}
	slices.Sort(list)
	return strings.Join(list, " ")
}
