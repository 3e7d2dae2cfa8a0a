package fuzzer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// The kinds of edit that make a stream. Each is legal in its versions, and none is left open by the specification.

const (
	plainLaw  = "STOMP-FRAME-001"
	escapeLaw = "STOMP-ESC-001" // in 1.1 STOMP-ESC-002
)

var (
	punctuation = characters("b 0!\"#$%&'()*+,-./;<=>?@[]^_`{|}~")
	basicPlane  = characters("éßñЖ日€\u0301\u07ff\u0800\ufffd")
	otherPlanes = characters("😀\U00010000\U0010ffff")
	controls    = characters("\x01\x08\x0b\x0c\x1b\x1c\x1e\x7f")
	separators  = characters("\u2028\u2029\u0085\u00a0\u3000\ufeff")
)

// samples returns the texts of a table that no other kind of edit makes. They mean something only as a whole value or body.
func samples(table []grammar.Kind) (texts []string) {
	for _, k := range table {
		if driver.Reinterpretable(k.Text) {
			texts = append(texts, k.Text)
		}
	}
	return texts
}

func inValue(k kind) kind {
	k.basics = append(k.basics, "header")
	k.apply = func(d *draft, e edit) { d.header(e).Value += k.text(e) }
	return k
}

func inName(k kind) kind {
	k.basics = append(k.basics, "header")
	k.apply = func(d *draft, e edit) {
		if h := d.header(e); e.First {
			h.Name = k.text(e) + h.Name
		} else {
			h.Name += k.text(e)
		}
	}
	return k
}

func inBody(k kind) kind {
	k.apply = func(d *draft, e edit) { d.body += k.text(e) }
	return k
}

// adding is a kind that adds these headers.
func adding(k kind, headers ...wire.Header) kind {
	k.basics = append(k.basics, "header")
	k.apply = func(d *draft, _ edit) { d.fixed = append(d.fixed, headers...) }
	return k
}

var headerKinds = []kind{
	{name: "header", what: driver.FeatureNames[driver.UnknownHeader], law: "STOMP-HDR-001", apply: func(d *draft, e edit) { d.header(e).Value += "v" }},
	{name: "header-order", what: "a MESSAGE whose headers are in another order", law: plainLaw, apply: func(d *draft, e edit) { d.order = e.N + 1 }},
	{name: "content-type", what: driver.FeatureNames[driver.Typed], law: plainLaw, apply: func(d *draft, e edit) {
		d.contentType = []string{"text/plain", "text/plain;charset=utf-8", "text/plain; charset=UTF-8"}[e.N%3]
	}},
	inValue(kind{name: "value", what: "a frame with punctuation in a header value", law: "STOMP-HDR-001", alphabet: punctuation, inside: true}),
	inName(kind{name: "name", what: "a frame with punctuation in a header name", law: "STOMP-HDR-001", versions: traits.Since11, alphabet: punctuation, inside: true}),
	{
		name: "reinterpretable-value", what: driver.ReinterpretedValue, law: "STOMP-HDR-001", basics: []string{"header"}, alphabet: samples(grammar.HeaderKinds),
		apply: func(d *draft, e edit) {
			for _, text := range e.Text {
				d.header(edit{}).Value = text
			}
		},
	},
	wordValue,
	wordHeader,
	adding(kind{name: "empty-value", what: driver.FeatureNames[driver.EmptyValue], law: "STOMP-HDR-002", versions: traits.Since11}, wire.Header{Name: "x-empty"}),
	adding(kind{name: "property-name", what: "a frame with a header named constructor", law: "STOMP-HDR-001"}, wire.Header{Name: "constructor", Value: "v"}),
	{
		name: "padded-value", what: "a frame with whitespace around a header value", law: "STOMP-HDR-007", versions: traits.Since11, basics: []string{"header"},
		apply: func(d *draft, e edit) { h := d.header(e); h.Value = pad(h.Value+"v", e.N) },
	},
	{
		name: "padded-name", what: "a frame with whitespace around a header name", law: "STOMP-HDR-007", versions: traits.Since11, basics: []string{"header"},
		apply: func(d *draft, e edit) { h := d.header(e); h.Name = pad(h.Name, e.N) },
	},
	inValue(kind{name: "colon", what: driver.FeatureNames[driver.ColonInValue], law: "STOMP-HDR-004", versions: traits.Only10, alphabet: []string{":"}}),
	inValue(kind{name: "backslash", what: driver.FeatureNames[driver.BackslashIn10], law: "STOMP-ESC-010", versions: traits.Only10, alphabet: []string{`\`, `\n`, `\c`, `\\`, `\r`}}),
	inValue(kind{name: "escape", what: "a frame with an escape sequence in a header value", law: escapeLaw, versions: traits.Since11, alphabet: characters(":\n\\")}),
	inValue(kind{
		name: "escaped-cr", what: "a frame with an escaped CR in a header value", law: escapeLaw, versions: traits.Only12, basics: []string{"escape"},
		alphabet: []string{"\r", "\r\n"},
	}),
	inValue(kind{
		name: "escaped-backslash", what: "a frame with an escaped backslash before n, c or r in a header value", law: "STOMP-ESC-012", versions: traits.Since11,
		basics: []string{"escape"}, alphabet: []string{`\n`, `\c`, `\r`, `\\n`, `\\c`},
	}),
	inName(kind{name: "escape-in-name", what: "a frame with an escape sequence in a header name", law: escapeLaw, versions: traits.Since11, alphabet: characters(":\n\\")}),
	inValue(kind{name: "control", what: "a frame with a control character in a header value", law: "STOMP-HDR-001", versions: traits.Since11, alphabet: controls, inside: true}),
	inValue(kind{name: "utf-8", what: "a frame with non-ASCII characters in a header value", law: "STOMP-FRAME-014", versions: traits.Since11, alphabet: basicPlane}),
	inValue(kind{
		name: "four-bytes", what: "a frame with a four-byte UTF-8 character in a header value", law: "STOMP-FRAME-014", versions: traits.Since11,
		basics: []string{"utf-8"}, alphabet: otherPlanes,
	}),
	inValue(kind{
		name: "separator", what: "a frame with a Unicode space or line separator in a header value", law: "STOMP-FRAME-014", versions: traits.Since11,
		basics: []string{"utf-8"}, alphabet: separators, inside: true,
	}),
	inName(kind{
		name: "utf-8-name", what: "a frame with non-ASCII characters in a header name", law: "STOMP-FRAME-014", versions: traits.Since11,
		basics: []string{"utf-8"}, alphabet: characters("éß日€"),
	}),
	adding(kind{name: "letter-case", what: driver.FeatureNames[driver.CasedName], law: "STOMP-HDR-006", versions: traits.Since11},
		wire.Header{Name: "x-case", Value: "lower"}, wire.Header{Name: "X-Case", Value: "upper"}),
	adding(kind{name: "repeated", what: driver.FeatureNames[driver.RepeatedHeader], law: "STOMP-HDR-009", versions: traits.Since11},
		wire.Header{Name: "x-twice", Value: "first"}, wire.Header{Name: "x-twice", Value: "second"}),
	{name: "many-headers", what: driver.FeatureNames[driver.ManyHeaders], law: "STOMP-HDR-001", basics: []string{"header"}, sizes: around(16, 128, -5, 1), apply: func(d *draft, e edit) {
		for len(d.headers) < min(e.N, 1<<10) {
			d.header(edit{})
		}
	}},
	{name: "long-value", what: driver.FeatureNames[driver.LongHeader], law: "STOMP-HDR-001", basics: []string{"header"}, sizes: around(128, 16<<10, -1, 0, 1), apply: func(d *draft, e edit) {
		h := d.header(e)
		h.Value = lengthen(h.Value, e.N)
	}},
}

var bodyKinds = []kind{
	inBody(kind{name: "text", what: "a frame with punctuation in its body", law: "STOMP-BODY-014", alphabet: append(punctuation, ":", "0"), inside: true}),
	{name: "reinterpretable-body", what: driver.ReinterpretedBody, law: "STOMP-BODY-014", alphabet: samples(grammar.BodyKinds), apply: func(d *draft, e edit) {
		for _, text := range e.Text {
			d.body = text
		}
	}},
	wordBody,
	typedBody,
	{name: "uncounted", what: driver.FeatureNames[driver.Uncounted], law: "STOMP-BODY-005", apply: func(d *draft, _ edit) { d.uncounted = true }},
	{name: "empty-body", what: driver.FeatureNames[driver.EmptyBody], law: plainLaw, apply: func(d *draft, _ edit) { d.empty = true }},
	{name: "padded-body", what: "a frame with whitespace around its body", law: "STOMP-BODY-014", apply: func(d *draft, e edit) { d.body = pad(d.body+"b", e.N) }},
	inBody(kind{name: "lines", what: driver.FeatureNames[driver.BodyWithLines], law: "STOMP-BODY-014", alphabet: []string{"\n", "\n\n"}}),
	inBody(kind{name: "cr", what: "a frame with a CR in its body", law: "STOMP-BODY-014", basics: []string{"lines"}, alphabet: []string{"\r", "\r\n", "\r\n\r\n"}}),
	inBody(kind{name: "backslashes", what: driver.FeatureNames[driver.BodyWithBackslash], law: "STOMP-BODY-014", alphabet: []string{`\`, `\n`, `\c`, `\\`, `\r`, `\0`}}),
	inBody(kind{name: "controls", what: "a frame with a control character in its body", law: "STOMP-BODY-014", alphabet: controls, inside: true}),
	inBody(kind{
		name: "like-a-frame", what: "a frame whose body looks like a frame", law: "STOMP-BODY-014", basics: []string{"lines"},
		alphabet: []string{"\ncontent-length:1\n", "MESSAGE\n\n", "\nERROR\n\n", "\nsubscription:other\n", "CONNECTED\n"},
	}),
	inBody(kind{name: "non-ascii", what: driver.FeatureNames[driver.NonASCIIBody], law: "STOMP-BODY-014", alphabet: slices.Concat(basicPlane, otherPlanes)}),
	inBody(kind{name: "separators", what: "a frame with a BOM or a Unicode space in its body", law: "STOMP-BODY-014", basics: []string{"non-ascii"}, alphabet: separators}),
	{name: "binary", what: driver.FeatureNames[driver.BinaryBody], law: "STOMP-BODY-014", needs: []string{driver.Binary}, apply: func(d *draft, e edit) {
		d.body += []string{"\xff\xfe", "\xc0\xaf", "\xed\xa0\x80", "\xe4\xb8.", string([]byte{0x80 | byte(e.N>>3), '.'})}[e.N%5]
	}},
	inBody(kind{name: "nul", what: driver.FeatureNames[driver.BodyWithNUL], law: "STOMP-BODY-003", versions: traits.Since11, alphabet: []string{"\x00", "\x00\x00"}}),
	{name: "long-body", what: "a frame with a long body", law: "STOMP-BODY-014", sizes: around(256, 128<<10, -1, 0, 1), apply: func(d *draft, e edit) { d.bodySize = e.N }},
	// The next frame's head, or this one's end, then lies across the edge of a buffer.
	{
		name: "frame-size", what: "a frame that ends near a power of two", law: "STOMP-BODY-014", sizes: around(512, 64<<10, -70, -20, -4, -1, 0, 1, 2),
		basics: []string{"long-body"}, apply: func(d *draft, e edit) { d.frameSize = e.N },
	},
}

var framingKinds = []kind{
	{name: "next", what: driver.FeatureNames[driver.LaterMessage], law: plainLaw, apply: func(d *draft, _ edit) { d.next(false) }},
	{
		name: "heart-beats", what: "a session with heart-beats turned on", law: plainLaw, versions: traits.Since11, needs: []string{traits.HeartBeats},
		apply: func(d *draft, _ edit) { d.session.beats = true },
	},
	{name: "bare-connected", what: driver.BareConnected, law: "STOMP-CONNECT-018", apply: func(d *draft, _ edit) { d.session.bare = true }},
	{
		name: "raw-connected", what: "a CONNECTED with a colon and a backslash in a header", law: "STOMP-ESC-007", versions: traits.Since11,
		apply: func(d *draft, _ edit) { d.session.id = `ID:host-1:2\q` },
	},
	{name: "crlf", what: driver.FeatureNames[driver.CrlfLines], law: "STOMP-FRAME-006", versions: traits.Only12, apply: func(d *draft, _ edit) { d.crlf = -1 }},
	{
		name: "mixed-line-ends", what: driver.FeatureNames[driver.MixedLines], law: "STOMP-FRAME-006", versions: traits.Only12, basics: []string{"crlf"},
		apply: func(d *draft, e edit) { d.crlf = e.N&^8 | 4 },
	},
	{
		name: "crlf-connected", what: "a CONNECTED whose lines end with CR LF", law: "STOMP-FRAME-006", versions: traits.Only12, basics: []string{"crlf"},
		apply: func(d *draft, _ edit) { d.session.crlf = true },
	},
	{name: "packed", shares: true, what: driver.FeatureNames[driver.Packed], law: "STOMP-FRAME-012", basics: []string{"next"}, apply: func(d *draft, _ edit) { d.next(true) }},
	{name: "burst", shares: true, what: "many frames that arrive together in one packet", law: "STOMP-FRAME-012", basics: []string{"next", "packed"}, apply: func(d *draft, e edit) {
		for range min(10+e.N%90, maxMessages-len(d.session.messages)) {
			d.next(true)
		}
	}},
	{name: "trailing-eol", what: "a frame with an EOL behind its NUL", law: "STOMP-FRAME-010", apply: func(d *draft, _ edit) { d.behind += "\n" }},
	{name: "eol", shares: true, spans: true, what: driver.FeatureNames[driver.AfterEOL], law: "STOMP-FRAME-010", apply: func(d *draft, _ edit) { d.before += "\n" }},
	{name: "heart-beat", what: "a frame that follows an EOL in a packet of its own", law: "STOMP-FRAME-010", apply: func(d *draft, _ edit) { d.beats = append(d.beats, "\n") }},
	{name: "eols", shares: true, spans: true, what: driver.FeatureNames[driver.AfterEOLs], law: "STOMP-FRAME-010", basics: []string{"eol"}, apply: func(d *draft, e edit) { d.before += strings.Repeat("\n", 2+e.N%(1<<(e.N%10))) }},
	{name: "crlf-eol", shares: true, spans: true, what: driver.FeatureNames[driver.AfterCRLF], law: "STOMP-FRAME-006", versions: traits.Only12, basics: []string{"eol"}, apply: func(d *draft, _ edit) { d.before += "\r\n" }},
	{
		name: "crlf-heart-beat", what: "a frame that follows a CR LF in a packet of its own", law: "STOMP-FRAME-006", versions: traits.Only12, basics: []string{"heart-beat", "crlf-eol"},
		apply: func(d *draft, _ edit) { d.beats = append(d.beats, "\r\n") },
	},
}

var eolKinds = []string{"trailing-eol", "eol", "heart-beat", "crlf-eol", "crlf-heart-beat"}

// splitting is the kind that ends a packet at one of the places of a frame that placeOf calls name.
func splitting(name, where string, versions []string, after ...string) kind {
	return kind{
		name: name, what: driver.FeatureNames[driver.Split], where: where, law: "STOMP-FRAME-012", versions: versions, after: after, spans: true,
		apply: func(d *draft, e edit) { d.cuts = append(d.cuts, e) },
	}
}

var packetKinds = func() []kind {
	kinds := []kind{
		splitting("split-body", "split inside the body", nil),
		splitting("split-header", "split inside a header", nil),
		splitting("split-command", "split inside the command line", nil),
		splitting("split-before-eol", "split before the end of a header line", nil),
		splitting("split-after-eol", "split after the command or a header line", nil),
		splitting("split-before-body", "split before the body", nil),
		splitting("split-before-nul", "split before the final NUL", nil),
		splitting("split-body-lf", "split before an LF in the body", nil, "lines"),
		splitting("split-body-nul", "split after a NUL in the body", traits.Since11, "nul"),
		splitting("split-escape", "split inside an escape sequence", traits.Since11, "escape"),
		splitting("split-crlf", "split between CR and LF", traits.Only12, "crlf", "crlf-eol"),
		splitting("split-character", "split inside a UTF-8 character of the body", nil, "non-ascii"),
		splitting("split-header-character", "split inside a UTF-8 character of a header", traits.Since11, "utf-8"),
		splitting("lone-lf", "with an LF in a packet of its own", nil),
		splitting("small-packets", "of a few bytes each", nil),
		{
			name: "split-connected", spans: true, what: "a CONNECTED that arrives in several packets", law: "STOMP-FRAME-012", basics: []string{"split-header", "split-command"},
			apply: func(d *draft, e edit) { d.session.cut = e.N + 1 },
		},
	}
	for i, k := range kinds {
		switch k.name {
		case "lone-lf":
			kinds[i].basics = []string{"split-before-eol", "split-after-eol"}
		case "small-packets":
			for _, other := range kinds[:i] {
				kinds[i].basics = append(kinds[i].basics, other.name)
			}
		}
	}
	return kinds
}()

// pad puts spaces or tabs before text, behind it or both.
func pad(text string, n int) string {
	blank := []string{" ", "\t", "  "}[n/3%3]
	return []string{blank + text, text + blank, blank + text + blank}[n%3]
}

// lengthen repeats text up to size bytes, with counters between the copies, so that a piece that is lost or moved shows.
func lengthen(text string, size int) string {
	b := []byte(text)
	for more := fmt.Sprint("-", len(b), text); len(b)+len(more) <= size; more = fmt.Sprint("-", len(b), text) {
		b = append(b, more...)
	}
	return string(b) + strings.Repeat("x", max(0, size-len(b)))
}
