package driver

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// A Frame is one item of a subscription, or the event that publish returned, as its JSON came.
type Frame struct {
	Raw json.RawMessage

	parsed, data map[string]json.RawMessage
}

// ParseFrame reads a frame; the error says what it is instead of an object.
func ParseFrame(raw json.RawMessage) (*Frame, error) {
	f := &Frame{Raw: raw}
	if f.fields() == nil {
		return nil, fmt.Errorf("a frame is no JSON object: %.200s", raw)
	}
	return f, nil
}

// unparsedFrame is [ParseFrame] for a frame of a reply. Most are only compared with the model's as a whole, so it leaves the parsing for later.
func unparsedFrame(raw json.RawMessage) (*Frame, error) {
	if bytes.HasPrefix(raw, []byte("{")) {
		return &Frame{Raw: raw}, nil
	}
	return ParseFrame(raw)
}

// fields returns the members of the frame; nil if it is no object.
func (f *Frame) fields() map[string]json.RawMessage {
	if f.parsed == nil && json.Unmarshal(f.Raw, &f.parsed) != nil {
		f.parsed = nil
	}
	return f.parsed
}

// members returns those of data, which is parsed only when they are asked for.
func (f *Frame) members() map[string]json.RawMessage {
	if f.data == nil {
		// Data that is no object has no members.
		_ = json.Unmarshal(f.fields()["data"], &f.data)
	}
	return f.data
}

// Has reports whether the frame has a member, whatever its value.
func (f *Frame) Has(member string) bool { _, ok := f.fields()[member]; return ok }

// Get returns a member as JSON, nil when it is absent.
func (f *Frame) Get(member string) json.RawMessage { return f.fields()[member] }

// ID returns the frame's id; 0 when it has none that is a whole number.
func (f *Frame) ID() int64 { return wholeNumber(f.fields()["id"]) }

// Type returns the frame's type, empty when it has none that is text.
func (f *Frame) Type() string { return JSONText(f.fields()["type"]) }

// Data returns data as JSON, nil when it is absent.
func (f *Frame) Data() json.RawMessage { return f.fields()["data"] }

// DataHas reports whether data is an object with that member.
func (f *Frame) DataHas(member string) bool { _, ok := f.members()[member]; return ok }

// DataGet returns a member of data as JSON, nil when it is absent.
func (f *Frame) DataGet(member string) json.RawMessage { return f.members()[member] }

// DataInt returns a member of data that is a whole number; -1 when it is absent or anything else.
func (f *Frame) DataInt(member string) int64 {
	raw, ok := f.members()[member]
	if n := wholeNumber(raw); ok && (n != 0 || string(raw) == "0") {
		return n
	}
	return -1
}

// DataText returns a member of data that is text, empty otherwise.
func (f *Frame) DataText(member string) string { return JSONText(f.members()[member]) }

// Timestamp returns _meta.serverTimestamp as JSON, nil when it is absent.
func (f *Frame) Timestamp() json.RawMessage { return f.Meta("serverTimestamp") }

// Meta returns a member of _meta as JSON, nil when it is absent.
func (f *Frame) Meta(member string) json.RawMessage {
	var meta map[string]json.RawMessage
	_ = json.Unmarshal(f.fields()["_meta"], &meta)
	return meta[member]
}

// Members returns the names of the frame's members, sorted, with a space between them.
func (f *Frame) Members() string { return sortedNames(f.fields()) }

// DataMembers returns the names of the members of data, sorted, with a space between them.
func (f *Frame) DataMembers() string { return sortedNames(f.members()) }

// Size returns how many octets the frame takes as compact JSON in UTF-8, which escapes nothing that it need not
// (EVENTBUS-QUEUE-008).
func (f *Frame) Size() int { return compactSize(f.Raw) }

// Token names the frame in one word: its id if it has one, the reason of a state_resync_required, else its type.
func (f *Frame) Token() string {
	switch {
	case f.Has("id"):
		return string(f.fields()["id"])
	case f.Type() == "state_resync_required" && f.DataText("reason") != "":
		return f.DataText("reason")
	case f.Type() != "":
		return f.Type()
	}
	return "?"
}

// Synthetic reports whether the frame is one of the four kinds that a bus makes by itself.
func (f *Frame) Synthetic() bool {
	switch f.Type() {
	case "client_evicted", "slow_client_warning", "state_resync_required", "replay_complete":
		return true
	}
	return false
}

func (f *Frame) String() string { return string(f.Raw) }

// Items are what asking a subscription gave.
type Items struct {
	Frames []*Frame
	State  string // ready, parked or done
}

// String shows the items in one line: the token of each frame, runs of consecutive ids as FIRST..LAST, and the
// state at the end.
func (i Items) String() string {
	words := make([]string, 0, len(i.Frames)+1)
	for k := 0; k < len(i.Frames); {
		last := k
		for last+1 < len(i.Frames) && i.Frames[last].ID() > 0 && i.Frames[last+1].ID() == i.Frames[last].ID()+1 {
			last++
		}
		if last-k >= 2 {
			words = append(words, i.Frames[k].Token()+".."+i.Frames[last].Token())
			k = last + 1
			continue
		}
		words = append(words, i.Frames[k].Token())
		k++
	}
	return strings.Join(append(words, i.State), " ")
}

// IDs returns the ids of the frames that have one, in order.
func (i Items) IDs() []int64 {
	var out []int64
	for _, f := range i.Frames {
		if f.Has("id") {
			out = append(out, f.ID())
		}
	}
	return out
}

// Of returns the frames of a type, in order.
func (i Items) Of(kind string) []*Frame {
	var out []*Frame
	for _, f := range i.Frames {
		if f.Type() == kind {
			out = append(out, f)
		}
	}
	return out
}

// Tokens expands the notation of Items.String, one word for each frame and the state.
func Tokens(line string) []string {
	var out []string
	for word := range strings.FieldsSeq(line) {
		from, to, ok := strings.Cut(word, "..")
		first, err1 := strconv.ParseInt(from, 10, 64)
		last, err2 := strconv.ParseInt(to, 10, 64)
		if !ok || err1 != nil || err2 != nil {
			out = append(out, word)
			continue
		}
		for ; first <= last; first++ {
			out = append(out, strconv.FormatInt(first, 10))
		}
	}
	return out
}

func wholeNumber(raw json.RawMessage) int64 {
	n, err := strconv.ParseInt(string(raw), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

func JSONText(raw json.RawMessage) string {
	text, err := jsontext.AppendUnquote(nil, raw)
	if err != nil {
		// Only this takes a lone surrogate.
		var s string
		_ = json.Unmarshal(raw, &s) // what is no text stays empty
		return s
	}
	return string(text)
}

func sortedNames(m map[string]json.RawMessage) string {
	names := make([]string, 0, len(m))
	for name := range m {
		names = append(names, name)
	}
	slices.Sort(names)
	return strings.Join(names, " ")
}

// SameJSON reports whether two JSON texts are the same value: members in any order, numbers by value.
func SameJSON(a, b []byte) bool {
	var x, y any
	if json.Unmarshal(a, &x) != nil || json.Unmarshal(b, &y) != nil {
		return bytes.Equal(a, b)
	}
	return reflect.DeepEqual(x, y)
}

// compactSize counts the octets of JSON text without white space, with each string escaped as little as JSON allows.
func compactSize(raw []byte) int {
	size := 0
	for i := 0; i < len(raw); {
		switch c := raw[i]; c {
		case ' ', '\t', '\n', '\r':
			i++
		case '"':
			n, end := stringSize(raw, i)
			size, i = size+n, end
		default:
			size, i = size+1, i+1
		}
	}
	return size
}

// stringSize counts the string that starts at i and returns where it ends.
func stringSize(raw []byte, i int) (size, end int) {
	size = 2
	for i++; i < len(raw) && raw[i] != '"'; {
		if raw[i] != '\\' || i+1 >= len(raw) {
			size, i = size+1, i+1
			continue
		}
		if raw[i+1] != 'u' || i+6 > len(raw) {
			if raw[i+1] == '/' {
				size--
			}
			size, i = size+2, i+2
			continue
		}
		n, used := escapedSize(raw[i:])
		size, i = size+n, i+used
	}
	return size, i + 1
}

// escapedSize counts the character that \u and four digits stand for.
func escapedSize(raw []byte) (size, used int) {
	unit := func(at int) rune {
		if at+6 > len(raw) || raw[at] != '\\' || raw[at+1] != 'u' {
			return -1
		}
		n, err := strconv.ParseUint(string(raw[at+2:at+6]), 16, 16)
		if err != nil {
			return -1
		}
		return rune(n)
	}
	r := unit(0)
	switch {
	case utf16.IsSurrogate(r):
		if pair := utf16.DecodeRune(r, unit(6)); pair != utf8.RuneError {
			return utf8.RuneLen(pair), 12
		}
		return 6, 6
	case r == '"' || r == '\\' || r == '\b' || r == '\f' || r == '\n' || r == '\r' || r == '\t':
		return 2, 6
	case r < 0x20:
		return 6, 6
	}
	return utf8.RuneLen(r), 6
}

// Without returns the frame as JSON, less these members.
func (f *Frame) Without(members ...string) []byte {
	parts := []string{}
	for name, v := range f.fields() {
		if !slices.Contains(members, name) {
			parts = append(parts, fmt.Sprintf("%q:%s", name, v))
		}
	}
	return []byte("{" + strings.Join(parts, ",") + "}")
}

// Only returns the frame if there is exactly one.
func (i Items) Only() *Frame {
	if len(i.Frames) != 1 {
		return nil
	}
	return i.Frames[0]
}

// First returns the first frame, nil if there is none.
func (i Items) First() *Frame {
	if len(i.Frames) == 0 {
		return nil
	}
	return i.Frames[0]
}
