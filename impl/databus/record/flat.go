package record

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/assay/assay/impl/databus/plain"
)

// A field describes one JSON member of a record. Either text or number points to its value.
type field struct {
	name     string
	text     *string
	number   *int64
	optional bool
}

// flat is the fast path of decode, for records as this package and browsers write them: no white space, escapes or unknown members. It
// reports false for any other value, which may still be valid. Speed matters because every reconcile reads all records.
func flat(value string, fields []field) bool {
	rest, ok := strings.CutPrefix(value, "{")
	if !ok {
		return false
	}
	seen := 0
	for {
		var name string
		if name, rest, ok = plain.Text(rest); !ok || !strings.HasPrefix(rest, ":") {
			return false
		}
		at := 0
		for at < len(fields) && fields[at].name != name {
			at++
		}
		if at == len(fields) {
			return false
		}
		seen |= 1 << at
		if rest, ok = fields[at].read(rest[1:]); !ok {
			return false
		}
		if rest == "}" {
			break
		}
		if rest, ok = strings.CutPrefix(rest, ","); !ok {
			return false
		}
	}
	for i := range fields {
		if !fields[i].optional && seen&(1<<i) == 0 {
			return false
		}
	}
	return true
}

// encodeFlat is the fast path for encoding a record, with the same output as encoding/json. It reports false if a string is not plain
// printable ASCII or needs escaping.
func encodeFlat(fields []field) (string, bool) {
	var room [512]byte
	out := room[:0]
	for i := range fields {
		f := &fields[i]
		if f.optional && (f.text == nil || *f.text == "") && (f.number == nil || *f.number == 0) {
			continue
		}
		out = append(append(append(out, `,"`...), f.name...), `":`...)
		if f.number != nil {
			out = strconv.AppendInt(out, *f.number, 10)
			continue
		}
		for _, c := range []byte(*f.text) {
			if c < 0x20 || c > 0x7e || c == '"' || c == '\\' {
				return "", false
			}
		}
		out = append(append(append(out, '"'), *f.text...), '"')
	}
	out[0] = '{'
	return string(append(out, '}')), true
}

// read parses the field's value at the start of rest, and returns the remaining input.
func (f *field) read(rest string) (string, bool) {
	if f.text != nil {
		text, rest, ok := plain.Text(rest)
		*f.text = text
		return rest, ok
	}
	end := 0
	for end < len(rest) && (rest[end] >= '0' && rest[end] <= '9') {
		end++
	}
	if end == 0 || end > 18 || end > 1 && rest[0] == '0' {
		return "", false
	}
	n, err := strconv.ParseInt(rest[:end], 10, 64)
	*f.number = n
	return rest[end:], err == nil && n <= MaxNumber
}

// decode sets the field from raw, which is nil if the member is absent.
func (f *field) decode(family Family, raw json.RawMessage) error {
	if raw == nil {
		raw = json.RawMessage("null")
	}
	if !f.optional && bytes.Equal(raw, []byte("null")) {
		return &Error{family, f.name, "is missing"}
	}
	// Unmarshal into locals: passing f's pointers would make every record escape to the heap, even on the fast path.
	var text string
	var number int64
	var err error
	if f.text != nil {
		err = json.Unmarshal(raw, &text)
		*f.text = text
	} else {
		err = json.Unmarshal(raw, &number)
		*f.number = number
	}
	switch {
	case err != nil:
		return &Error{family, f.name, "has the wrong type"}
	case number > MaxNumber || number < -MaxNumber:
		return &Error{family, f.name, fmt.Sprintf("exceeds %d in magnitude", int64(MaxNumber))}
	}
	return nil
}
