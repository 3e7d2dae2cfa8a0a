package client

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
)

// A feature is something that a stream may have and a client may get wrong.
type feature struct {
	laws string // numbers of the laws that speak of it, its own first
	when string // the end of a headline
	// whenLater replaces when if the client reads the shortest stream, and fails at the plain event behind it.
	whenLater string
	has       func(line) bool
	// without removes it from a body; nil: the lines that have it are removed.
	without func(string) string
	// shortest is a stream with little else, in which | parts two reads; empty: it has none.
	shortest string
	// headline is what a client does that misreads the shortest stream; empty: the comparison of the events says it.
	headline string
	// field is the only field that it can spoil; empty: any. Every feature can cost an event.
	field   string
	yields  int  // only a misreading with so many events counts; 0: any
	invalid bool // no correct server sends it
	silent  bool // nothing follows the shortest stream
}

// plain is the stream without any feature.
var plain = feature{laws: "009", has: func(line) bool { return true }, shortest: "data: one\n\ndata: two\n\ndata: three\n\ndata: four\n\n"}

// features are in the order in which they are suspected: a fault in one may show in later ones.
var features = []feature{
	{laws: "010", silent: true, has: plain.has, shortest: "data: one\n\n"},
	{
		laws: "011 009 016 020", when: "when a line follows a data line", has: func(l line) bool { return l.text != "" && l.afterData || !l.block.ended },
		shortest: "data: one\ndata: two\n\n", yields: 2, headline: "Dispatches an event at each data line instead of at the blank line",
	},

	// Reads.
	{laws: "004", when: "when the stream arrives in several reads", has: plain.has, shortest: "data: o|ne\n\nda|ta: two\n\n", headline: "Misreads a line that arrives in two reads"},
	{laws: "004", when: "when the stream arrives in several reads", has: plain.has, shortest: "data: one\n|\ndata: two|\n\n", headline: "Misreads an event whose blank line arrives in a later read"},

	// Line ends.
	{
		laws: "003 010", when: "when lines end with CR or CR LF", has: func(l line) bool { return strings.HasPrefix(l.end, "\r") },
		whenLater: "when a line that ends with LF follows one that ends with CR or CR LF",
		without:   strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace, shortest: "event: x\r\ndata: one\r\ndata: two\r\n\r\n", headline: "Does not take CR LF for one line end",
	},
	{
		laws: "003 010", when: "when lines end with CR", has: endsWith("\r"), without: strings.NewReplacer("\r\n", "\r\n", "\r", "\n").Replace,
		shortest: "data: one\r\rdata: two\n\n", headline: "Does not take a lone CR for a line end",
	},
	{laws: "010", silent: true, has: endsWith("\r"), shortest: "data: one\r\r", headline: "Holds an event that ends with CR back until more data follows"},
	{laws: "010", silent: true, has: endsWith("\r\n"), shortest: "data: one\r\n\r\n", headline: "Holds an event that ends with CR LF back until more data follows"},
	{
		laws: "003", when: "when lines end with CR or CR LF", has: func(l line) bool { return l.end != "\n" && l.end != "" }, without: strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace,
		shortest: "data: one\n\rdata: two\r\n\ndata: three\n\r\ndata: four\n\n", headline: "Misses the blank line after an event when line ends are mixed",
	},
	{laws: "003 004", when: "when CR and LF arrive in two reads", has: endsWith("\r\n"), shortest: "data: one\r|\ndata: two\r\n\r\n", yields: 2, headline: "Takes CR LF for two line ends when it arrives in two reads"},
	{laws: "003 004", when: "when CR and LF arrive in two reads", has: endsWith("\r\n"), shortest: "data: one\r|\ndata: two\r\n\r\n", headline: "Misreads a CR LF that arrives in two reads"},

	// The syntax of a line.
	{
		laws: "006 023", when: "when no space follows the colon", has: func(l line) bool { return l.known() && strings.TrimPrefix(l.text, bom) == l.name+":"+l.value },
		shortest: "data:one\n\n", headline: "Misreads a field that has no space after the colon",
	},
	{laws: "006 022", when: "when a value contains a colon", has: valueWith(":"), shortest: "data: a:b: c\n\n", headline: "Does not split a line at its first colon only"},
	{laws: "006 024", when: "when a value has white space at an end", has: padded, shortest: "data:   one  \n\n"},
	{laws: "006", when: "when a value has white space at an end", has: padded, shortest: "data:\tone\t\n\n"},
	{laws: "001 022", when: "when a value is not ASCII", has: notASCII, shortest: "data: naïve 日本 😀 text\n\n"},
	{laws: "004 002", when: "when a character arrives in two reads", has: notASCII, shortest: "data: a\xe6\x97|\xa5b\n\n", headline: "Destroys a multi-byte character that arrives in two reads"},
	{laws: "006 018", when: "when a value contains a NUL", has: valueWith("\x00"), shortest: "data: a\x00b\n\n", field: "data"},
	{laws: "006", when: "when a value contains control characters", has: valueWith("\x01\x1b\x7f\v\f"), shortest: "data: a\x01b\x1bc\x7fd\n\n"},
	{
		laws: "006", when: "when a value contains Unicode line separators", shortest: "data: a\vb\fc\u0085d\u2028e\u2029f\x1cg\n\n",
		has: func(l line) bool { return strings.ContainsAny(l.text, "\v\f\u0085\u2028\u2029\x1c") },
	},
	{
		laws: "001", when: "when the stream is not valid UTF-8", invalid: true, has: func(l line) bool { return !utf8.ValidString(l.text) },
		shortest: "data: a\xffb\n\n", headline: "Does not replace invalid UTF-8 with U+FFFD",
	},

	// Blocks.
	{laws: "011", when: "when an event has several data lines", field: "data", has: func(l line) bool { return l.is("data") && l.repeats }, shortest: "data: one\ndata: two\n\n"},
	{laws: "011", when: "when a data line is empty", field: "data", has: emptyData, shortest: "data:\ndata: one\ndata:\ndata: two\ndata:\n\n"},
	{laws: "013", when: "when a data line is empty", field: "data", has: emptyData, shortest: "data:\n\n", headline: "Dispatches no event when the data field is empty"},
	{laws: "007 013 019", when: "when a line has no colon", has: line.bare, shortest: "data: one\ndata\ndata: two\n\n", headline: noColon},
	{laws: "007 013", when: "when a line has no colon", field: "data", has: bare("data"), shortest: "data\n\n", headline: noColon},
	{
		laws: "009", when: "when two events in a row have the same data", field: "data", shortest: "data: one\n\ndata: one\n\n",
		has: func(l line) bool {
			return l.is("data") && l.block.before.has("data") && l.block.before.fields["data"] == l.value
		},
	},
	{
		laws: "009 012 002", when: "when blank lines follow each other", field: "data", has: blankAgain,
		shortest: "\ndata: one\n\n\n\ndata: two\n\n", headline: noData,
	},
	{
		laws: "009 012", when: "when blank lines follow each other", field: "data", has: blankAgain,
		shortest: "id: 1\ndata: one\n\n\ndata: two\n\n", yields: 3, headline: noData,
	},
	{laws: "012 021", when: "when a block has no data field", field: "data", has: dataless, shortest: "id: 1\n\nevent: x\n\nretry: 20\n\ndata: one\n\n", headline: noData},
	{laws: "005", when: "when the stream has a comment", has: line.comment, shortest: ": c\n\nevent: x\n: c\ndata: one\n:\ndata: two\n\n", headline: "Does not ignore comment lines"},
	{laws: "005", when: "when the stream has a comment", has: line.comment, shortest: ":data: no\n: event: x\ndata: one\n\n", headline: "Reads a comment that looks like a field as that field"},
	{laws: "008 012", when: "when a field is unknown", has: line.unknown, shortest: "foo: bar\n\nevent: x\ndata: one\nfoo: bar\ndata: two\n\n", headline: "Does not ignore fields with unknown names"},
	{
		laws: "008 012", when: "when a line is no field", has: func(l line) bool { return l.unknown() && l.name == l.text },
		shortest: "data: one\nfoo\n\n", headline: "Does not ignore an unknown line without a colon",
	},
	{laws: "008", when: "when a field is unknown", has: line.unknown, shortest: "datax: no\nxdata: no\ndat: no\neventx: x\ndata: one\n\n", headline: "Takes a name that only resembles data or event for that field"},
	{laws: "008", when: "when a name has other letter case", has: resembles(strings.ToLower), shortest: "Data: no\nEVENT: x\ndata: one\n\n", headline: "Ignores the letter case of field names"},
	{laws: "008", when: "when a name has spaces around it", has: resembles(strings.TrimSpace), shortest: " data: no\ndata : no\ndata: one\n\n", headline: "Trims white space from field names"},
	{
		laws: "016 020", when: "when the stream ends inside an event", has: func(l line) bool { return !l.block.ended },
		shortest: soon + "data: one\n\ndata: two\n", headline: "Does not discard an event that the end of the stream cuts off",
	},

	{
		laws: "024", when: "when a retry field is not a number", invalid: true, shortest: "retry: 1x\ndata: one\n\n",
		has: func(l line) bool {
			return l.is("retry") && (l.value == "" || strings.Trim(l.value, "0123456789") != "")
		},
	},
	{laws: "008", when: "when the stream has a retry field", has: func(l line) bool { return l.is("retry") && l.text+"\n" != soon }},

	// Types.
	{laws: "014", when: "when an event has a type", field: "event", has: hasType, shortest: "event: update\ndata: one\n\n"},
	{laws: "015 012 014", when: "when an event has a type", field: "event", has: hasType, shortest: "event: update\ndata: one\n\ndata: two\n\n", headline: "Keeps the type of an event for the next event"},
	{laws: "012 015", when: "when an event has a type", field: "event", has: hasType, shortest: "event: update\n\ndata: one\n\n", headline: "Keeps the type of a block without data for the next event"},
	{laws: "014 007", when: "when an event has several types", field: "event", has: repeated("event"), shortest: "event: first\nevent: last\ndata: one\n\n", headline: "Does not let the last event field of a block decide the type"},
	{laws: "014 007", when: "when the event field is empty", field: "event", has: empty("event"), shortest: "event: update\nevent:\ndata: one\n\n", headline: "Does not reset the type at an empty event field"},
	{laws: "007", when: "when a line has no colon", field: "event", has: bare("event"), shortest: "event: update\nevent\ndata: one\n\n", headline: noColon},
	{
		laws: "014", when: "when the event field follows the data", field: "event", has: func(l line) bool { return l.is("event") && l.afterData },
		shortest: "data: one\nevent: update\n\n", headline: "Ignores an event field that follows the data",
	},
	{laws: "014", when: "when the type is error, open or close", field: "event", has: func(l line) bool { return l.is("event") && strings.Contains(" error open close ", " "+l.value+" ") }},
	{laws: "014", when: "when the type is not one word in lower case", field: "event", has: func(l line) bool { return l.is("event") && strings.TrimFunc(l.value, unicode.IsLower) != "" }},

	// Ids.
	{laws: "017 027", when: "when an event has an id", field: "id", has: func(l line) bool { return l.is("id") }, shortest: "id: 1\ndata: one\n\n"},
	{laws: "028 019", when: "when an id is empty", field: "id", has: empty("id"), shortest: "data: one\n\n", headline: monitor.InventsID},
	{laws: "017 027", when: "when the id changes", field: "id", has: laterID, shortest: "id: 1\ndata: one\n\nid: 2\ndata: two\n\n", headline: "Does not replace the last event id with a later one"},
	{
		laws: "017 027", when: "when an event without an id follows one with an id", field: "id", shortest: "id: 1\ndata: one\n\ndata: two\n\n",
		has: inheritsID, headline: "Forgets the last event id at an event without an id field",
	},
	{laws: "017", when: "when an event has several ids", field: "id", has: repeated("id"), shortest: "id: 1\nid: 2\ndata: one\n\n", headline: "Does not let the last id field of a block decide the id"},
	{laws: "018", when: "when an id contains a NUL", field: "id", has: idWithNUL, shortest: "id: 2\x003\ndata: one\n\n", headline: takesNUL},
	{laws: "018", when: "when an id contains a NUL", field: "id", has: idWithNUL, shortest: "id: 1\ndata: one\n\nid: 2\x003\ndata: two\n\n", headline: takesNUL},
	{laws: "019", when: "when an id is empty", field: "id", has: empty("id"), shortest: "id: 1\ndata: one\n\nid:\ndata: two\n\n", headline: "Does not reset the last event id at an empty id field"},
	{laws: "007 019", when: "when a line has no colon", field: "id", has: bare("id"), shortest: "id: 1\ndata: one\n\nid\ndata: two\n\n", headline: noColon},
	{laws: "021 019", when: "when an id has no data", field: "id", has: func(l line) bool { return l.is("id") && dataless(l) }, shortest: "id: 1\ndata: one\n\nid: 2\n\ndata: two\n\n", headline: idWithoutData},
	{laws: "021 019", when: "when an id has no data", field: "id", has: func(l line) bool { return l.is("id") && dataless(l) }, shortest: "id: 1\ndata: one\n\nid: 2\n\n", headline: idWithoutData},
	{
		laws: "020", when: "when the stream ends after an id field", field: "id", has: func(l line) bool { return l.is("id") && !l.block.ended },
		shortest: soon + "id: 1\ndata: one\n\nid: 2\n", headline: monitor.TakesCutID,
	},
	{laws: "022", when: "when the id changes", field: "id", has: laterID, shortest: "id: 9\ndata: one\n\nid: 5\ndata: two\n\n", headline: "Keeps the largest id instead of the last"},
	{laws: "022 027", when: "when an id is not a plain number", field: "id", has: textID, shortest: "id: abc\ndata: one\n\n", headline: monitor.NumericIDs},
	{laws: "022", when: "when an id is not a plain number", field: "id", has: textID, shortest: "id: 007\ndata: one\n\nid: 09007199254740993\ndata: two\n\n", headline: monitor.NumericIDs},
	{laws: "022", when: "when an id is not a plain number", field: "id", has: textID, shortest: "id: a b;c=\"d\"\ndata: one\n\n", headline: monitor.ChangesID},
	{laws: "022", when: "when the id is 0", field: "id", has: func(l line) bool { return l.is("id") && l.value == "0" }},
	{
		laws: "022", when: "when an id is not ASCII", field: "id", has: func(l line) bool { return l.is("id") && notASCII(l) },
		shortest: "id: naïve☃\ndata: one\n\n", headline: monitor.IDNotUTF8,
	},

	// Byte order marks.
	{laws: "002", when: "when the stream starts with a byte order mark", has: markedFirst, without: unmarked, shortest: bom + "data: one\n\n", headline: "Does not strip the byte order mark at the start of a stream"},
	{laws: "002", when: "when a byte order mark arrives in two reads", has: markedFirst, shortest: "\xef|\xbb\xbfdata: one\n\n", headline: "Does not strip a byte order mark that arrives in two reads"},
	{
		laws: "002", when: "when a blank line follows the byte order mark", has: func(l line) bool { return l.first && l.text == bom }, without: unmarked,
		shortest: bom + "\ndata: one\n\n", headline: "Misreads a stream that starts with a byte order mark and a blank line",
	},
	{laws: "002", when: "when a byte order mark is not at the start", has: markedLater, shortest: "data: one\n\n" + bom + "data: no\ndata: " + bom + "two\n\n", headline: "Strips byte order marks after the start of the stream"},
	{laws: "002", when: "when a byte order mark is not at the start", has: markedLater, shortest: bom + bom + "data: no\ndata: one\n\n", headline: "Strips two byte order marks at the start of a stream instead of one"},
	{
		laws: "002", when: "when a byte order mark is not at the start", has: markedLater,
		shortest: "\n" + bom + "data: no\ndata: one\n\n", headline: "Strips a byte order mark that follows blank lines at the start of a stream",
	},
	{
		laws: "002", when: "when the stream starts with U+00EF U+00BB U+00BF", has: func(l line) bool { return l.first && strings.HasPrefix(strings.TrimPrefix(l.text, bom), latin1BOM) },
		shortest: latin1BOM + "data: no\ndata: one\n\n", headline: "Takes the characters U+00EF U+00BB U+00BF for a byte order mark",
	},

	// Sizes.
	{laws: "004", when: "when many events arrive at once", has: func(l line) bool { return l.block.number >= 20 }},
	{laws: "038", when: "when a line or an event is large", has: func(l line) bool { return l.block.octets >= 1000 && l.text != "" }},
}

// Headlines that several features or checks lead to.
const (
	noData        = "Dispatches an event for a block without a data field"
	noColon       = "Does not read a line without a colon as a field with an empty value"
	idWithoutData = "Ignores the id of a block without a data field"
	takesNUL      = "Does not ignore an id that contains a NUL"
)

func endsWith(end string) func(line) bool { return func(l line) bool { return l.end == end } }

func valueWith(chars string) func(line) bool {
	return func(l line) bool { return l.known() && strings.ContainsAny(l.value, chars) }
}

func empty(name string) func(line) bool {
	return func(l line) bool { return l.is(name) && l.value == "" }
}

func bare(name string) func(line) bool {
	return func(l line) bool { return l.is(name) && l.bare() }
}

func repeated(name string) func(line) bool {
	return func(l line) bool { return l.is(name) && l.repeats }
}

func resembles(clean func(string) string) func(line) bool {
	return func(l line) bool { return l.unknown() && line{name: clean(l.name)}.known() }
}

func padded(l line) bool    { return l.known() && strings.TrimSpace(l.value) != l.value }
func emptyData(l line) bool { return l.is("data") && l.value == "" }
func dataless(l line) bool  { return l.text != "" && l.block.ended && !l.block.has("data") }
func hasType(l line) bool   { return l.is("event") }
func laterID(l line) bool   { return l.is("id") && l.block.number > 0 }

func idWithNUL(l line) bool { return l.is("id") && strings.Contains(l.value, "\x00") }

func blankAgain(l line) bool { return l.text == "" && l.previous == "" || l.first && l.text == bom }

func notASCII(l line) bool {
	return strings.ContainsFunc(l.text, func(r rune) bool { return r > unicode.MaxASCII })
}

func inheritsID(l line) bool {
	return l.block.before.has("id") && (!l.block.has("id") || strings.Contains(l.block.fields["id"], "\x00"))
}

func textID(l line) bool {
	n, _ := strconv.Atoi(l.value)
	return l.is("id") && l.value != "" && (n < 1 || n > 1<<30 || strconv.Itoa(n) != l.value)
}

func markedFirst(l line) bool { return l.first && strings.HasPrefix(l.text, bom) }

func markedLater(l line) bool {
	if l.first {
		l.text = strings.TrimPrefix(l.text, bom)
	}
	return strings.Contains(l.text, bom)
}

func unmarked(body string) string { return strings.TrimPrefix(body, bom) }
