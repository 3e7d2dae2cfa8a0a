package driver

import (
	"bytes"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A Feature is something in what the broker wrote that the plainest frame lacks, and that a client may fail at.
type Feature int

// Features, the more basic first. Each is the last one in the input of some case, and that case is the control for all others: a
// failure is blamed on its last feature only if the client has no defect for an earlier one.
const (
	LaterMessage Feature = iota
	needsAck
	Uncounted
	Typed
	UnknownHeader
	EmptyValue
	paddedHeader
	ColonInValue
	EscapedHeader
	BackslashIn10
	nonASCIIHeader
	CasedName
	RepeatedHeader
	paddedLength
	ManyHeaders
	LongHeader
	EmptyBody
	BodyWithLines
	BodyWithBackslash
	NonASCIIBody
	BinaryBody
	BodyWithNUL
	longBody
	hugeBody
	crInHeader
	CrlfLines
	MixedLines
	Packed
	AfterEOL
	AfterEOLs
	AfterCRLF
	Split
	splitLoneLF
	splitCRLF
	splitCharacter
)

// FeatureNames complete "Loses …" and "Crashes on …".
var FeatureNames = [...]string{
	LaterMessage:      "a MESSAGE that is not the first of its session",
	needsAck:          "a MESSAGE with an ack header",
	Uncounted:         "a frame without content-length",
	Typed:             "a frame with a content-type header",
	UnknownHeader:     "a frame with a header that STOMP does not define",
	EmptyValue:        "a frame with an empty header value",
	paddedHeader:      "a frame with whitespace around a header name or value",
	ColonInValue:      "a STOMP 1.0 frame with a colon in a header value",
	EscapedHeader:     "a frame with an escape sequence in a header",
	BackslashIn10:     "a STOMP 1.0 frame with a backslash in a header",
	nonASCIIHeader:    "a frame with non-ASCII characters in a header",
	CasedName:         "a frame with header names that differ only in letter case",
	RepeatedHeader:    "a frame with a repeated header",
	paddedLength:      "a frame whose content-length has leading zeros",
	ManyHeaders:       "a frame with many headers",
	LongHeader:        "a frame with a long header value",
	EmptyBody:         "a MESSAGE with an empty body",
	BodyWithLines:     "a frame with line ends in its body",
	BodyWithBackslash: "a frame with a backslash in its body",
	NonASCIIBody:      "a frame with non-ASCII characters in its body",
	BinaryBody:        "a frame whose body is not UTF-8",
	BodyWithNUL:       "a frame with a NUL in its body",
	longBody:          "a frame with a body of over 4 KiB",
	hugeBody:          "a frame with a body of over 64 KiB",
	crInHeader:        "a STOMP 1.0 or 1.1 frame with a CR in a header value",
	CrlfLines:         "a frame whose lines end with CR LF",
	MixedLines:        "a frame that mixes LF and CR LF line ends",
	Packed:            "frames that arrive together in one packet",
	AfterEOL:          "a frame that follows an EOL",
	AfterEOLs:         "a frame that follows several EOLs",
	AfterCRLF:         "a frame that follows a CR LF",
	Split:             "a frame that arrives in several packets",
	splitLoneLF:       "a frame of which a single LF arrives in a packet of its own",
	splitCRLF:         "input that is split between CR and LF",
	splitCharacter:    "a frame that is split inside a UTF-8 character",
}

// definedHeaders are those of the plainest frames of a broker.
var definedHeaders = []string{
	"destination", "message-id", "subscription", "ack", "content-length", "content-type", "receipt-id", "version", "session", "server",
	"heart-beat", "message",
}

// An input follows what the broker writes in one session.
type input struct {
	Reader    wire.Reader
	session   []Feature
	Latest    []Feature     // of the writes since the client last did or showed something
	survived  []Feature     // of frames that the client has shown
	Frames    []*wire.Frame // those that the latest writes completed
	completed []*wire.Frame // by the last write
	ledByEOL  bool          // the last write has an EOL between frames, and then more
	ended     bool          // the client has shown the end of the session
	webSocket bool
	wroteAt   time.Time
	silence   time.Duration // the longest between two writes
	settled   bool          // the next write begins the latest ones anew
	eols      int           // since the last frame, those with CR aside
	messages  int
	pending   int            // those not yet shown as they were written
	unshown   map[string]int // by body: MESSAGE frames written, less those shown
}

// Follow has an input see the writes to p.
func Follow(p *check.Conn) *input {
	in := &input{unshown: map[string]int{}}
	p.Sinks = append(p.Sinks, follower{in, p})
	return in
}

// A follower shows an input the writes to a connection, in the version that this has at the time.
type follower struct {
	in   *input
	conn *check.Conn
}

func (f follower) Take(e record.Event) {
	if e.Kind == record.Written {
		f.in.wrote(e.Data, f.conn.Version)
	}
}

func (in *input) add(has bool, f Feature) {
	if has && !slices.Contains(in.session, f) {
		in.session = append(in.session, f)
	}
	if has && !slices.Contains(in.Latest, f) {
		in.Latest = append(in.Latest, f)
	}
}

func (in *input) wrote(octets []byte, version string) {
	if len(octets) == 0 {
		return
	}
	in.silence, in.wroteAt = in.LongestSilence(), time.Now()
	if in.settled && !in.Reader.Partial() {
		if in.pending == 0 && in.command() == "MESSAGE" {
			in.survived = append(in.survived, slices.DeleteFunc(in.Latest, func(f Feature) bool { return f >= CrlfLines || slices.Contains(in.survived, f) })...)
		}
		in.Latest, in.Frames = nil, nil
	}
	r := &in.Reader
	in.settled, r.Version = false, version
	eols, crs := r.EOLs, r.CR
	rest := bytes.TrimPrefix(octets, []byte("\r"))
	in.ledByEOL = !r.Partial() && len(rest) > 1 && rest[0] == '\n'
	// Over WebSocket it looks like a heart-beat.
	in.add(in.webSocket && r.Partial() && string(octets) == "\n", splitLoneLF)
	in.completed = r.Feed(octets, time.Time{})
	// Writes with nothing between them may be read as one.
	for _, f := range in.completed {
		in.Frames = append(in.Frames, f)
		in.add(len(in.Frames) > 1, Packed)
		in.AddHeaders(f, version)
		in.addBody(f)
	}
	in.eols += r.EOLs - eols - (r.CR - crs)
	in.add(r.EOLs > eols, AfterEOL)
	in.add(in.eols > 2, AfterEOLs)
	in.add(r.CR > crs, AfterCRLF)
	if octets[len(octets)-1] == 0 {
		in.eols = 0
	}
	in.add(r.Partial(), Split)
	in.add(octets[len(octets)-1] == '\r' && version == "1.2" && !bytes.Contains(r.Buf, []byte("\n\n")), splitCRLF)
	last, _ := utf8.DecodeLastRune(r.Buf)
	in.add(r.Partial() && last == utf8.RuneError, splitCharacter)
}

// LongestSilence returns the longest time without a write, from the first one until now.
func (in *input) LongestSilence() time.Duration {
	if in.wroteAt.IsZero() {
		return 0
	}
	return max(in.silence, time.Since(in.wroteAt))
}

func (in *input) AddHeaders(f *wire.Frame, version string) {
	head, _, _ := strings.Cut(strings.ReplaceAll(string(f.Raw), "\n\r\n", "\n\n"), "\n\n")
	crs := strings.Count(head, "\r")
	in.add(version == "1.2" && crs > 0, CrlfLines)
	in.add(version == "1.2" && crs > 0 && crs <= strings.Count(head, "\n"), MixedLines)
	in.add(version != "1.2" && crs > 0, crInHeader)
	if f.Command != "CONNECTED" && strings.Contains(head, `\`) {
		in.add(version == "1.0", BackslashIn10)
		in.add(version != "1.0", EscapedHeader)
	}
	in.add(len(f.Headers) > 32, ManyHeaders)
	for i, h := range f.Headers {
		in.add(h.Name == "ack", needsAck)
		in.add(h.Name == "content-type", Typed)
		in.add(!slices.Contains(definedHeaders, h.Name), UnknownHeader)
		in.add(h.Value == "", EmptyValue)
		in.add(strings.Trim(h.Name, " \t") != h.Name || strings.Trim(h.Value, " \t") != h.Value, paddedHeader)
		in.add(version == "1.0" && strings.Contains(h.Value, ":"), ColonInValue)
		in.add(!IsASCII(h.Name+h.Value), nonASCIIHeader)
		in.add(h.Name != strings.ToLower(h.Name) && slices.Contains(definedHeaders, strings.ToLower(h.Name)), CasedName)
		in.add(h.Name == "content-length" && len(h.Value) > 1 && h.Value[0] == '0', paddedLength)
		in.add(len(h.Value) > 256, LongHeader)
		for _, earlier := range f.Headers[:i] {
			in.add(earlier.Name == h.Name, RepeatedHeader)
			in.add(earlier.Name != h.Name && strings.EqualFold(earlier.Name, h.Name), CasedName)
		}
	}
}

func (in *input) addBody(f *wire.Frame) {
	body := string(f.Body)
	if f.Command == "MESSAGE" {
		in.messages++
		in.pending++
		in.unshown[Shown(body)]++
		in.add(in.messages > 1, LaterMessage)
		in.add(body == "", EmptyBody)
	}
	in.add(!HeaderNamed(f, "content-length") && (body != "" || f.Command == "MESSAGE"), Uncounted)
	in.add(strings.ContainsAny(body, "\r\n"), BodyWithLines)
	in.add(strings.Contains(body, `\`), BodyWithBackslash)
	in.add(!IsASCII(body), NonASCIIBody)
	in.add(!utf8.ValidString(body), BinaryBody)
	in.add(strings.Contains(body, "\x00"), BodyWithNUL)
	in.add(len(body) > 4<<10, longBody)
	in.add(len(body) > 64<<10, hugeBody)
}

// Showed takes note of a message that the client showed, and tells whether it has now shown it more often than it was written.
func (in *input) Showed(body string) (again bool) {
	n, written := in.unshown[body]
	if written {
		in.unshown[body] = n - 1
		in.pending--
	}
	return written && n <= 0
}

// suspect returns the feature that a failure is blamed on.
func (in *input) suspect() (f Feature, ok bool) {
	for _, list := range [][]Feature{in.Latest, in.session} {
		// A client that fails at a later MESSAGE says nothing by that about another frame.
		if len(list) > 0 && (slices.Max(list) != LaterMessage || in.command() == "MESSAGE") {
			return slices.Max(list), true
		}
	}
	return 0, false
}

// command is that of the last frame written.
func (in *input) command() string {
	if len(in.Frames) == 0 {
		return "frame"
	}
	return in.Frames[len(in.Frames)-1].Command
}

func IsASCII(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r >= utf8.RuneSelf })
}
