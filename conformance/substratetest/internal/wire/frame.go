package wire

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// A Fields is an envelope: the map under a frame's "env" key.
type Fields map[string]any

// A Frame is one outgoing or received message.
type Frame struct {
	Env  Fields
	Body []byte // nil if absent
	More Fields // top-level keys other than env and body

	Raw    []byte // the bytes as received
	At     time.Time
	Faults []Fault // format errors of a received frame
}

// A Fault is one format error in a received frame, and the law that it violates.
type Fault struct{ Law, Text string }

// NewFrame returns a frame whose envelope has v=1 and the given name, value pairs.
func NewFrame(kv ...any) *Frame {
	f := &Frame{Env: Fields{"v": 1}}
	for i := 0; i+1 < len(kv); i += 2 {
		f.Env[kv[i].(string)] = kv[i+1]
	}
	return f
}

// With returns a copy of f with an envelope field set to v.
func (f *Frame) With(name string, v any) *Frame {
	c := f.Copy()
	c.Env[name] = v
	return c
}

// Without returns a copy of f that lacks a field.
func (f *Frame) Without(name string) *Frame {
	c := f.Copy()
	delete(c.Env, name)
	return c
}

// Carrying returns a copy of f with that body; nil removes the body.
func (f *Frame) Carrying(body []byte) *Frame {
	c := f.Copy()
	c.Body = body
	return c
}

func (f *Frame) Copy() *Frame {
	return &Frame{Env: maps.Clone(f.Env), Body: f.Body, More: maps.Clone(f.More)}
}

// Octets returns the deterministic encoding of f.
func (f *Frame) Octets() []byte {
	top := map[string]any{"env": map[string]any(f.Env)}
	maps.Copy(top, f.More)
	if f.Body != nil {
		top["body"] = f.Body
	}
	return Encode(top)
}

func (f *Frame) Text(name string) string {
	s, _ := f.Env[name].(string)
	return s
}

func (f *Frame) Kind() string    { return f.Text("kind") }
func (f *Frame) Obj() string     { return f.Text("obj") }
func (f *Frame) ObjKind() string { return f.Text("objKind") }
func (f *Frame) ID() string      { return f.Text("id") }
func (f *Frame) Code() string    { return f.Text("code") }

// Number returns the value of an integer envelope field, or 0 if it is absent.
func (f *Frame) Number(name string) uint64 {
	switch n := f.Env[name].(type) {
	case uint64:
		return n
	case int:
		return uint64(n)
	}
	return 0
}

func (f *Frame) Seq() uint64 { return f.Number("seq") }

func (f *Frame) Receipt() []byte {
	b, _ := f.Env["receipt"].([]byte)
	return b
}

// Has reports whether the envelope has a field.
func (f *Frame) Has(name string) bool {
	_, ok := f.Env[name]
	return ok
}

// Durable reports whether f is an op or an answer, which the receiver must ack.
func (f *Frame) Durable() bool { return f.Kind() != "ack" && f.Has("seq") && f.Has("receipt") }

// Bounce reports whether f is a bounce: an err without seq and receipt.
func (f *Frame) Bounce() bool { return f.Kind() == "err" && !f.Has("seq") && !f.Has("receipt") }

// String shows f on one line for a report.
func (f *Frame) String() string {
	if f == nil {
		return "nothing"
	}
	if f.Env == nil {
		return "not a frame: " + conformance.EscapeMax(f.Raw, 60)
	}
	var b strings.Builder
	b.WriteString(f.Kind())
	for _, name := range slices.Sorted(maps.Keys(f.Env)) {
		switch v := f.Env[name].(type) {
		case []byte:
			fmt.Fprintf(&b, " %s=%s", name, ShortHex(v))
		default:
			if text := fmt.Sprint(v); name == "kind" || name == "v" && text == "1" {
				continue
			} else {
				fmt.Fprintf(&b, " %s=%s", name, conformance.EscapeMax([]byte(text), 140))
			}
		}
	}
	if f.Body != nil {
		fmt.Fprintf(&b, " body=%s", conformance.EscapeMax(f.Body, 80))
	}
	return b.String()
}

// ShortHex formats b in hexadecimal, truncated to 16 bytes.
func ShortHex(b []byte) string {
	if len(b) > 16 {
		return fmt.Sprintf("%x… (%d octets)", b[:16], len(b))
	}
	return fmt.Sprintf("%x", b)
}

// SameBytes reports whether two received frames are byte-identical.
func SameBytes(a, b *Frame) bool { return bytes.Equal(a.Raw, b.Raw) }

// BounceOf returns a bounce that refuses f, an op of the target, with that code.
func BounceOf(f *Frame, code string) *Frame {
	return NewFrame("kind", "err", "obj", f.Obj(), "objKind", f.ObjKind(), "id", f.ID(), "code", code)
}

// LedgerClass returns the frame's class in the dedupe ledger: "op" or "answer".
func LedgerClass(f *Frame) string {
	if slices.Contains([]string{"open", "close", "send", "req"}, f.Kind()) {
		return "op"
	}
	return "answer"
}
