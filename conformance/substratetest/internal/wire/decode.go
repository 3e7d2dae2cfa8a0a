package wire

import (
	"bytes"
	"fmt"
	"reflect"
	"regexp"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// LenientCBOR decodes any CBOR whose maps have text keys. Non-deterministic encodings are detected by re-encoding.
var LenientCBOR = func() cbor.DecMode {
	mode, err := cbor.DecOptions{
		DupMapKey: cbor.DupMapKeyEnforcedAPF, DefaultMapType: reflect.TypeFor[map[string]any](), UTF8: cbor.UTF8RejectInvalid,
	}.DecMode()
	if err != nil {
		panic(err)
	}
	return mode
}()

// Decode decodes and validates a received message. If it is not a frame, the result has a nil Env and a fault that says why.
func Decode(raw []byte) *Frame {
	f := &Frame{Raw: raw}
	var top map[string]any
	if err := LenientCBOR.Unmarshal(raw, &top); err != nil {
		f.fault("SUBSTRATE-WIRE-001", "not a CBOR map: "+err.Error())
		return f
	}
	if !deterministic(top, raw) {
		f.fault("SUBSTRATE-CODEC-002", "not in deterministic CBOR encoding: "+ShortHex(raw))
	}
	for key := range top {
		if key != "env" && key != "body" {
			f.fault("SUBSTRATE-WIRE-001", fmt.Sprintf("top-level key %q", key))
		}
	}
	env, ok := top["env"].(map[string]any)
	if !ok {
		f.fault("SUBSTRATE-WIRE-001", "env is not a map")
		return f
	}
	f.Env = env
	if body, given := top["body"]; given {
		if f.Body, ok = body.([]byte); !ok {
			f.fault("SUBSTRATE-WIRE-001", fmt.Sprintf("body is a %T", body))
		} else if f.Body == nil {
			f.Body = []byte{}
		}
	}
	f.check()
	return f
}

// deterministic reports whether raw is the deterministic encoding of top.
func deterministic(top map[string]any, raw []byte) (same bool) {
	defer func() {
		if recover() != nil {
			same = false // the value holds a float, a tag, null or a negative integer, which frames may not use
		}
	}()
	return bytes.Equal(Encode(top), raw)
}

func (f *Frame) fault(law, text string) { f.Faults = append(f.Faults, Fault{law, text}) }

// formOf holds a validator for each envelope field (SUBSTRATE-WIRE-002, SUBSTRATE-ADDR-001).
var formOf = map[string]func(v any) bool{
	"v":       func(v any) bool { return v == uint64(1) },
	"kind":    IsText(1, 64, nil),
	"objKind": IsText(1, 64, nil),
	"obj":     IsText(1, 128, regexp.MustCompile(`^[a-z0-9._/-]*$`)),
	"id":      IsText(1, 64, regexp.MustCompile(`^[A-Za-z0-9_-]*$`)),
	"code":    IsText(1, 64, regexp.MustCompile(`^[a-z0-9_]*$`)),
	"msg":     IsText(0, 256, nil),
	"level":   IsText(0, 64, nil),
	"receipt": isOctets(1, 64),
	"cap":     isOctets(0, 4096),
	"seq":     isNumber(1), "prev": isNumber(0), "fromSeq": isNumber(1), "base": isNumber(1), "label": isNumber(0),
}

// MaxSeq is the largest seq.
const MaxSeq = 1<<53 - 1

func IsText(least, most int, form *regexp.Regexp) func(any) bool {
	return func(v any) bool {
		s, ok := v.(string)
		return ok && len(s) >= least && len(s) <= most && (form == nil || form.MatchString(s))
	}
}

func isOctets(least, most int) func(any) bool {
	return func(v any) bool {
		b, ok := v.([]byte)
		return ok && len(b) >= least && len(b) <= most
	}
}

func isNumber(least uint64) func(any) bool {
	return func(v any) bool {
		n, ok := v.(uint64)
		return ok && n >= least && n <= MaxSeq
	}
}

// ofKind lists the required and the forbidden fields of each kind of frame (SUBSTRATE-WIRE-003).
var ofKind = map[string]struct{ required, forbidden []string }{
	"op":             {[]string{"obj", "objKind", "id", "seq", "receipt"}, nil},
	"coded":          {[]string{"obj", "objKind", "id", "seq", "receipt", "code"}, []string{"cap"}},
	"ack":            {[]string{"obj", "objKind", "id", "receipt"}, []string{"seq", "cap"}},
	"bounce":         {[]string{"id", "code"}, []string{"seq", "receipt", "cap"}},
	"resync":         {[]string{"obj", "objKind"}, []string{"id", "cap", "seq", "receipt"}},
	"establish_fail": {[]string{"obj", "objKind", "id", "code"}, []string{"seq"}},
	"establish_ok":   {[]string{"obj", "objKind", "id", "label"}, []string{"seq"}},
}

// check validates the envelope and appends the errors to f.Faults.
func (f *Frame) check() {
	for name, v := range f.Env {
		if form, known := formOf[name]; known && !form(v) {
			f.fault("SUBSTRATE-WIRE-002", fmt.Sprintf("%s is %v", name, v))
		}
	}
	kind := f.Kind()
	switch {
	case slices.Contains([]string{"open", "accept", "close", "send", "req", "res", "end"}, kind):
		kind = "op"
	case kind == "reject", kind == "err" && (f.Has("seq") || f.Has("receipt")):
		kind = "coded"
	case kind == "err":
		kind = "bounce"
	}
	rule, known := ofKind[kind]
	if !known {
		f.fault("SUBSTRATE-WIRE-003", fmt.Sprintf("kind %q is not one that a peer may send", f.Kind()))
	}
	for _, name := range append([]string{"v", "kind"}, rule.required...) {
		if !f.Has(name) {
			f.fault("SUBSTRATE-WIRE-003", f.Kind()+" lacks "+name)
		}
	}
	for _, name := range rule.forbidden {
		if f.Has(name) {
			f.fault("SUBSTRATE-WIRE-003", f.Kind()+" has "+name)
		}
	}
	switch {
	case f.Has("prev") && (!f.Has("seq") || f.Number("prev") >= f.Seq()):
		f.fault("SUBSTRATE-WIRE-002", fmt.Sprintf("prev %d is not valid with seq %d", f.Number("prev"), f.Seq()))
	case f.Kind() == "resync" && f.Has("fromSeq") == f.Has("base"):
		f.fault("SUBSTRATE-WIRE-003", "resync must have exactly one of fromSeq and base")
	}
}
