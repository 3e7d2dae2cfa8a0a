package peer

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func wireCases() []conformance.Case {
	return slices.Concat(wireBodyCases(), wireFieldCases(), wireKindCases(), wireFormCases())
}

const opaque = "a body is carried unchanged, and an absent body differs from an empty one"

// showBody formats a body, distinguishing an absent one from an empty one.
func showBody(b []byte) string {
	if b == nil {
		return "none"
	}
	return fmt.Sprintf("%d octets, %s", len(b), wire.ShortHex(b))
}

func wireBodyCases() []conformance.Case {
	var out []conformance.Case
	for name, body := range map[string][]byte{
		"absent": nil, "empty": {}, "zero": {0}, "broken-utf8": {0xff, 0xfe, 0xc0, 0x80}, "like-cbor": {0xa1, 0x63, 'e', 'n', 'v', 0xa0},
		"like-base64": []byte("aGVsbG8="), "like-a-flag": []byte(`{"final":true}`), "large": bytes.Repeat([]byte{0, 0xff, 'x'}, 100_000),
	} {
		out = append(out, peerCase("wire/body-"+name, "a body comes back as it went: "+name, suitedef.Laws("SUBSTRATE-WIRE-004", "SUBSTRATE-E2E-003"), nil, func(s *wire.T) {
			o := s.Session()
			res := o.Ask("SUBSTRATE-WIRE-004", opaque, body, "res")
			s.Equal("SUBSTRATE-WIRE-004", opaque, showBody(body), showBody(res.Body))
			s.Equal("SUBSTRATE-E2E-003", "with the suites none bodies are unchanged", showBody(body), showBody(res.Body))
			s.Check(len(res.Raw) <= len(body)+512, "SUBSTRATE-WIRE-004", "a frame adds at most 512 octets to its body",
				fmt.Sprint("at most ", len(body)+512), fmt.Sprint(len(res.Raw)))
		}))
	}
	slices.SortFunc(out, func(a, b conformance.Case) int { return strings.Compare(a.ID, b.ID) })
	return append(out, peerCase("wire/bodies-handed-over", "bodies reach the application as they were sent",
		suitedef.Laws("SUBSTRATE-WIRE-004"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			var want []string
			for _, body := range [][]byte{nil, {}, {0}, {0xff, 0x00}, []byte("text"), s.Octets(32)} {
				want = append(want, wire.LogLine(o.Takes("", "a send is acked", o.Make("send", body))))
			}
			s.Equal("SUBSTRATE-WIRE-004", opaque, want, o.Handed("send"))
		}))
}

// An invalidField is an envelope field with a list of invalid values for it.
type invalidField struct {
	field  string
	values []any
}

// spoilings lists invalid values for the envelope fields. It omits v, because a wrong version ends the connection.
var spoilings = []invalidField{
	{"obj", []any{1, []byte("x"), []any{}, true}},
	{"objKind", []any{1, []byte("session"), true}},
	{"id", []any{"", strings.Repeat("i", 65), "a b", "a/b", "ä", 7, []byte("id")}},
	{"seq", []any{0, wire.Verbatim{0x1b, 0, 0x20, 0, 0, 0, 0, 0, 0}, wire.Verbatim{0x1b, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff}, "1", []byte{1}, true}},
	{"prev", []any{1 << 40, "0", []byte{}, false}},
	{"receipt", []any{[]byte{}, bytes.Repeat([]byte{7}, 65), "receipt", 1}},
	{"code", []any{"", "Bad", "a-b", strings.Repeat("c", 65), 1}},
	{"msg", []any{strings.Repeat("m", 257), 1, []byte("m")}},
	{"level", []any{1, []byte("stored")}},
	{"label", []any{"1", []byte{1}}},
}

const fieldRule = "a field of another type or range is a fault of the frame"

func wireFieldCases() []conformance.Case {
	var out []conformance.Case
	for _, sp := range spoilings {
		out = append(out, peerCase("wire/field-"+strings.ToLower(sp.field), "sends whose field "+sp.field+" has another type or range are bad_frame",
			suitedef.Laws("SUBSTRATE-WIRE-002", "SUBSTRATE-WIRE-003"), nil, func(s *wire.T) {
				o := s.Session()
				l := o.Party.Link
				for _, v := range sp.values {
					f := o.At("send", o.Seq+1, []byte("x")).With(sp.field, v)
					if text, ok := v.(string); ok && sp.field == "code" && text == "" {
						f = o.At("reject", o.Seq+1, nil).With("code", text)
					}
					l.Post(f)
					if sp.field == "id" {
						l.Never("SUBSTRATE-WIRE-003", "a frame with an invalid id is dropped", func(f *wire.Frame) bool { return f.Kind() == "ack" || f.Kind() == "err" })
						continue
					}
					l.Bounced("SUBSTRATE-WIRE-002", fieldRule, f, "bad_frame")
				}
				o.Takes("SUBSTRATE-WIRE-003", "a frame that is refused moves nothing: the next op has the seq", o.Make("send", []byte("y")))
			}))
	}
	return append(out,
		peerCase("wire/bounds-accepted", "ids, receipts and bodies at their bounds are taken", suitedef.Laws("SUBSTRATE-WIRE-002"), nil, func(s *wire.T) {
			o := s.Session()
			const reason = "a field at its minimum or maximum size is accepted"
			for n, change := range map[string]func(*wire.Frame) *wire.Frame{
				"receipt of 1":  func(f *wire.Frame) *wire.Frame { return f.With("receipt", []byte{0}) },
				"receipt of 64": func(f *wire.Frame) *wire.Frame { return f.With("receipt", s.Octets(64)) },
				"id of 64":      func(f *wire.Frame) *wire.Frame { return f.With("id", (f.ID() + strings.Repeat("_Z9-", 16))[:64]) },
				"msg of 256":    func(f *wire.Frame) *wire.Frame { return f.With("msg", strings.Repeat("m", 256)) },
				"prev":          func(f *wire.Frame) *wire.Frame { return f.With("prev", int(o.Seq-1)) },
			} {
				o.Takes("SUBSTRATE-WIRE-002", reason+": "+n, change(o.Make("send", nil)))
			}
		}),
		peerCase("wire/cap", "a cap of 0 to 4096 octets goes with an open, a larger one and one with another kind do not",
			suitedef.Laws("SUBSTRATE-WIRE-002", "SUBSTRATE-WIRE-003"), nil, func(s *wire.T) {
				p := s.Peer()
				for _, n := range []int{0, 1, 4096} {
					o := p.Name("session", s.Accepted())
					f := o.Make("open", nil).With("cap", s.Octets(n))
					o.Takes("SUBSTRATE-WIRE-002", "an open may have a cap of 0 to 4096 octets", f)
					p.Link.Answered("SUBSTRATE-WIRE-002", "an open may have a cap of 0 to 4096 octets", f, "accept")
				}
				o := p.Name("session", s.Accepted())
				f := o.At("open", 1, nil).With("cap", s.Octets(4097))
				p.Link.Post(f)
				p.Link.Bounced("SUBSTRATE-WIRE-002", fieldRule, f, "bad_frame")
				o.Opened("", "an object is opened")
				f = o.At("send", o.Seq+1, nil).With("cap", []byte{1})
				p.Link.Post(f)
				p.Link.Bounced("SUBSTRATE-WIRE-003", "cap is on open and establish only", f, "bad_frame")
			}),
	)
}

// wireKindCases test the required fields of each kind of frame.
func wireKindCases() []conformance.Case {
	const rule = "a frame that lacks a field which its kind requires is bad_frame"
	var out []conformance.Case
	for _, kind := range []string{"open", "close", "send", "req", "accept", "reject", "res", "end"} {
		out = append(out, peerCase("wire/lacking-"+kind, kind+" without one of its fields is bad_frame", suitedef.Laws("SUBSTRATE-WIRE-003"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			for _, field := range []string{"v", "obj", "objKind", "seq", "receipt", "code", "id"} {
				f := o.At(kind, o.Seq+1, nil)
				if kind == "reject" {
					f = f.With("code", "refused")
				} else if field == "code" {
					continue
				}
				l.Post(f.Without(field))
				switch field {
				case "id":
					l.Never("SUBSTRATE-WIRE-003", "a frame without an id is dropped", func(f *wire.Frame) bool { return f.Kind() == "err" || f.Kind() == "ack" })
				case "obj", "objKind":
					// The laws do not say whether a missing field is a frame error or an address error, so several codes are accepted.
					got := l.Expect("SUBSTRATE-WIRE-003", rule, "one terminal err", wire.HasID(f.ID()))
					s.Check(got.Bounce() && slices.Contains([]string{"bad_frame", "bad_address", "unsupported"}, got.Code()), "SUBSTRATE-WIRE-003", rule,
						"err bad_frame", got.String())
				default:
					l.Bounced("SUBSTRATE-WIRE-003", rule, f, "bad_frame")
				}
			}
			o.Takes("SUBSTRATE-WIRE-003", "a frame that is refused moves nothing", o.Make("send", nil))
		}))
	}
	return append(out,
		peerCase("wire/dropped-kinds", "ack, err and resync with faults are dropped", suitedef.Laws("SUBSTRATE-WIRE-003"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			base := wire.NewFrame("obj", o.Addr, "objKind", o.Kind, "id", s.Unique("i"))
			for _, f := range []*wire.Frame{
				base.With("kind", "ack"), base.With("kind", "ack").With("receipt", []byte{1}).With("seq", 1), base.With("kind", "ack").With("receipt", 5),
				base.With("kind", "err"), base.With("kind", "err").With("code", "X!"), base.With("kind", "err").With("code", "closed").With("seq", 9),
				base.With("kind", "err").With("code", "closed").With("receipt", []byte{1}),
				base.With("kind", "resync"), base.With("kind", "resync").With("fromSeq", 1).With("base", 1), base.With("kind", "resync").With("fromSeq", 0),
			} {
				l.Post(f)
			}
			l.Never("SUBSTRATE-WIRE-003", "a faulty ack, err or resync is dropped", func(f *wire.Frame) bool { return f.Kind() == "err" || f.Kind() == "ack" })
			o.Takes("SUBSTRATE-WIRE-003", "what is dropped changes nothing", o.Make("send", nil))
		}),
		peerCase("wire/order-of-checks", "the kind is looked at before the address, and the address before the fields", suitedef.Laws("SUBSTRATE-WIRE-003"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			const order = "faults are looked for in the order kind, address, fields"
			for code, f := range map[string]*wire.Frame{
				"bad_verb":              o.At("propose", 0, nil).With("obj", "A@b").Without("receipt"),
				"routing_not_supported": o.At("send", 0, nil).With("obj", "A@b").Without("receipt"),
				"bad_address":           o.At("send", 0, nil).With("obj", "A").Without("receipt"),
				"bad_frame":             o.At("send", 0, nil),
			} {
				l.Post(f)
				l.Bounced("SUBSTRATE-WIRE-003", order, f, code)
			}
		}),
	)
}

func wireFormCases() []conformance.Case {
	ends := func(name, title string, send func(s *wire.T, o *wire.Object)) conformance.Case {
		return peerCase("wire/"+name, title+" ends the connection with 4004, and nothing of it stays",
			suitedef.Laws("SUBSTRATE-WIRE-006"), nil, func(s *wire.T) {
				o := s.Session()
				o.Send("before")
				send(s, o)
				o.Party.Link.Ends("SUBSTRATE-WIRE-006", "a message of the wrong form ends the connection", 4004)
				o.Party.Connect()
				o.Takes("SUBSTRATE-WIRE-006", "state is untouched, and the next connection goes on", o.Make("send", []byte("after")))
			})
	}
	return []conformance.Case{
		ends("text-message", "a text message", func(_ *wire.T, o *wire.Object) {
			o.Party.Link.Socket.Write(wire.WebSocketFrame(wire.OpText, true, o.At("send", o.Seq+1, nil).Octets()))
		}),
		ends("version-2", "a frame of version 2", func(_ *wire.T, o *wire.Object) { o.Party.Link.Post(o.At("send", o.Seq+1, nil).With("v", 2)) }),
		ends("version-0", "a frame of version 0", func(_ *wire.T, o *wire.Object) { o.Party.Link.Post(o.At("send", o.Seq+1, nil).With("v", 0)) }),
		ends("empty-message", "an empty message", func(_ *wire.T, o *wire.Object) { o.Party.Link.Binary(nil) }),
		ends("no-map", "a number", func(_ *wire.T, o *wire.Object) { o.Party.Link.Binary(wire.Encode(7)) }),
		ends("no-envelope", "a map without env", func(_ *wire.T, o *wire.Object) { o.Party.Link.Binary(wire.Encode(map[string]any{"body": []byte{1}})) }),
		ends("envelope-is-text", "an env that is no map", func(_ *wire.T, o *wire.Object) { o.Party.Link.Binary(wire.Encode(map[string]any{"env": "send"})) }),
		ends("body-is-text", "a body that is text", func(_ *wire.T, o *wire.Object) {
			f := o.At("send", o.Seq+1, nil)
			f.More = wire.Fields{"body": "text"}
			o.Party.Link.Post(f)
		}),
		peerCase("wire/fragments", "a frame in fragments of one octet is one frame", suitedef.Laws("SUBSTRATE-WIRE-001"), nil, func(s *wire.T) {
			o := s.Session()
			f := o.Make("send", []byte("in pieces"))
			octets := f.Octets()
			var all []byte
			for i := range octets {
				op := byte(wire.OpContinue)
				if i == 0 {
					op = wire.OpBinary
				}
				all = append(all, wire.WebSocketFrame(op, i == len(octets)-1, octets[i:i+1])...)
			}
			o.Party.Link.Socket.Write(all)
			o.Party.Link.Acked("SUBSTRATE-WIRE-001", "a binary message is one frame, however it is carried", f)
		}),
		peerCase("wire/frames-are-well-formed", "what the target sends in a long dialogue is deterministic CBOR with the fields of its kind",
			suitedef.Laws("SUBSTRATE-WIRE-001", "SUBSTRATE-WIRE-002", "SUBSTRATE-WIRE-003", "SUBSTRATE-CODEC-001", "SUBSTRATE-CODEC-002"), nil, func(s *wire.T) {
				o := s.Session()
				l := o.Party.Link
				for _, n := range []int{0, 1, 23, 24, 255, 256, 65535, 65536} {
					o.Ask("SUBSTRATE-CODEC-001", "a req is answered whatever the size of its body", bytes.Repeat([]byte{'b'}, n), "res")
				}
				q := o.Party.Live("queue", s.Accepted())
				q.Send("x")
				for _, f := range []*wire.Frame{
					o.At("send", o.Seq, nil), o.At("chunk", o.Seq+1, nil), o.At("send", o.Seq+1, nil).With("obj", "A"),
					o.At("send", o.Seq+500, nil), q.At("req", q.Seq+1, nil), o.At("open", o.Seq+1, nil),
					o.At("send", 1, nil).With("obj", "nobody-has-it"), wire.NewFrame("kind", "resync", "obj", o.Addr, "objKind", o.Kind, "fromSeq", 1),
				} {
					l.Post(f)
				}
				l.Fence()
				for _, f := range l.All {
					for _, x := range f.Faults {
						s.Check(false, x.Law, "what the target sends is well-formed", "a well-formed frame", x.Text+" in "+f.String())
					}
				}
			}),
		peerCase("wire/unknown-keys", "keys that nobody knows have no effect on an op", suitedef.Laws("SUBSTRATE-WIRE-005"), nil, func(s *wire.T) {
			o := s.Session()
			const reason = "unknown keys are ignored, whatever they are called"
			for _, key := range []string{"final", "terminal", "retryable", "class", "peer", "zzz"} {
				for _, v := range []any{true, false, 1, "yes", []byte{1}} {
					o.Takes("SUBSTRATE-WIRE-005", reason, o.Make("send", nil).With(key, v))
				}
			}
			f := o.Make("req", []byte("q"))
			for i := range 8 {
				f = f.With(fmt.Sprint("unknown", i), true)
			}
			o.Takes("SUBSTRATE-WIRE-005", "eight unknown keys are ignored", f)
			o.Party.Link.Answered("SUBSTRATE-WIRE-005", reason, f, "res")
		}),
		peerCase("wire/unknown-keys-of-what-is-refused", "keys that nobody knows do not change why an op is refused", suitedef.Laws("SUBSTRATE-WIRE-005"), nil, func(s *wire.T) {
			o := s.Session()
			for _, key := range []string{"final", "terminal", "retryable"} {
				f := o.At("send", 1, nil).With("obj", s.Unique("nobody")).With(key, false)
				o.Party.Link.Post(f)
				o.Party.Link.Bounced("SUBSTRATE-WIRE-005", "unknown keys are ignored", f, "no_such_object")
			}
		}),
		peerCase("wire/too-many-unknown-keys", "nine unknown keys are not ignored", suitedef.Laws("SUBSTRATE-WIRE-005"), nil, func(s *wire.T) {
			o := s.Session()
			f := o.At("send", o.Seq+1, nil)
			for i := range 9 {
				f = f.With(fmt.Sprint("unknown", i), true)
			}
			o.Party.Link.Post(f)
			o.Party.Link.Never("SUBSTRATE-WIRE-005", "a decoder ignores at most eight unknown keys", wire.IsAck(f.ID()))
		}),
		peerCase("wire/minted-ids", "ids that the target mints are ULIDs and differ", suitedef.Laws("SUBSTRATE-WIRE-007"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			o.Ask("", "the target is told to send", []byte("assay:send "+o.Addr+" 20"), "res")
			seen := map[string]bool{}
			for range 20 {
				f := o.Party.Link.Expect("", "the target sends", "a send", func(f *wire.Frame) bool { return f.Kind() == "send" })
				s.Check(!seen[f.ID()], "SUBSTRATE-WIRE-007", "an id is minted once", "a fresh id", f.ID())
				s.Check(ulid.MatchString(f.ID()), "SUBSTRATE-WIRE-007", "ids are ULIDs", "26 characters of Crockford's base 32", f.ID())
				seen[f.ID()] = true
			}
		}),
	}
}

var ulid = regexp.MustCompile(`^[0-7][0-9A-HJKMNP-TV-Z]{25}$`)
