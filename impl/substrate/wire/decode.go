package wire

import (
	"errors"

	"github.com/fxamacker/cbor/v2"
)

// Decode decodes one message. The frame shares no memory with b. Validation is left to [Frame.Check]: a field whose value has the wrong
// type is listed in Has, and is reported by Check rather than by Decode.
//
// An error is a *Error and means that b is not a frame; the caller must close the connection with [Error.CloseCode] (SUBSTRATE-WIRE-006).
// Decode takes linear time and allocates at most 2 x len(b) + 64 KiB (SUBSTRATE-CODEC-004).
func Decode(b []byte) (Frame, error) {
	l, fault := scanMessage(b)
	if fault != nil {
		return Frame{}, fault
	}
	var in incoming
	if err := decMode().Unmarshal(b, &in); err != nil {
		// The library decodes all other fields before it reports a type mismatch, so a mismatch that scanMessage found can be ignored.
		var other *cbor.UnmarshalTypeError
		if len(l.odd) == 0 || !errors.As(err, &other) {
			return Frame{}, &Error{Rule: Library, Cause: err}
		}
	}
	e := &in.Env
	f := Frame{
		V: e.V, Kind: e.Kind, Obj: e.Obj, ObjKind: e.ObjKind, ID: e.ID,
		Seq: e.Seq, Prev: e.Prev, FromSeq: e.FromSeq, Base: e.Base, Label: e.Label,
		Receipt: e.Receipt, Cap: e.Cap, Code: e.Code, Msg: e.Msg, Level: e.Level,
		Has: l.has, Body: in.Body, odd: l.odd,
	}
	for _, o := range f.odd {
		f.clear(o.field)
	}
	return f, nil
}

// clear zeroes a mistyped field, which the library may have converted or partly filled.
func (f *Frame) clear(field Fields) {
	switch n, s, o := f.at(field); {
	case n != nil:
		*n = 0
	case s != nil:
		*s = ""
	default:
		*o = nil
	}
}

// A layout lists the envelope fields that a message has, and those with a value of the wrong type.
type layout struct {
	has Fields
	odd []mistypedValue
}

// scanMessage validates a message's CBOR structure and returns its layout.
func scanMessage(b []byte) (layout, *Error) {
	// SUBSTRATE-CODEC-004: check the size before parsing anything.
	if len(b) > MaxFrame {
		return layout{}, &Error{Rule: Oversize, Limit: MaxFrame, Found: uint64(len(b))}
	}
	var (
		l   layout
		w   = walk{b: b}
		env bool
	)
	top, err := w.mapOf(0)
	if err != nil {
		return layout{}, err
	}
	for top.left > 0 {
		start := w.at
		key, err := w.key(&top)
		if err != nil {
			return layout{}, err
		}
		switch string(key) {
		case "env":
			env = true
			l, err = w.envelope()
		case "body":
			err = w.body()
		default:
			// SUBSTRATE-WIRE-001
			err = w.fault(Shape, start)
		}
		if err != nil {
			return layout{}, err
		}
	}
	if !env {
		return layout{}, w.fault(Shape, 0)
	}
	return l, w.end()
}

// mapOf consumes the header of a map at the given nesting depth.
func (w *walk) mapOf(depth int) (pairs, *Error) {
	start := w.at
	major, arg, err := w.head()
	if err != nil {
		return pairs{}, err
	}
	if major != majorMap {
		return pairs{}, w.fault(Shape, start)
	}
	return w.pairs(start, depth, arg)
}

func (w *walk) body() *Error {
	start := w.at
	major, err := w.major()
	if err != nil {
		return err
	}
	if err := w.item(1); err != nil {
		return err
	}
	// SUBSTRATE-WIRE-004
	if major != majorBytes {
		return w.fault(Shape, start)
	}
	return nil
}

func (w *walk) envelope() (layout, *Error) {
	var l layout
	p, err := w.mapOf(1)
	if err != nil {
		return l, err
	}
	for unknown := uint64(0); p.left > 0; {
		at := w.at
		key, err := w.key(&p)
		if err != nil {
			return l, err
		}
		field := fieldOf(key)
		if field == 0 {
			// SUBSTRATE-WIRE-005
			unknown++
			if unknown > MaxUnknown {
				return l, &Error{Rule: TooManyUnknown, Offset: at, Limit: MaxUnknown, Found: unknown}
			}
		}
		start := w.at
		major, err := w.major()
		if err != nil {
			return l, err
		}
		if err := w.item(2); err != nil {
			return l, err
		}
		l.has |= field
		if field != 0 && major != field.row().major {
			l.odd = append(l.odd, mistypedValue{field: field, raw: append([]byte(nil), w.b[start:w.at]...)})
		}
	}
	return l, nil
}
