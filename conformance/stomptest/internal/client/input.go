package client

import (
	"bytes"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// A feature is something in what the broker wrote that the plainest frame lacks, and that a client may fail at.
type feature int

// Features, the more basic first. Each is the last one in the input of some case, and that case is the control for all others: a
// failure is blamed on its last feature only if the client has no defect for an earlier one.
const (
	laterMessage feature = iota
	needsAck
	uncounted
	typed
	unknownHeader
	emptyValue
	paddedHeader
	colonInValue
	escapedHeader
	backslashIn10
	nonASCIIHeader
	casedName
	repeatedHeader
	paddedLength
	manyHeaders
	longHeader
	emptyBody
	bodyWithLines
	bodyWithBackslash
	nonASCIIBody
	binaryBody
	bodyWithNUL
	longBody
	hugeBody
	crInHeader
	crlfLines
	mixedLines
	packed
	afterEOL
	afterEOLs
	afterCRLF
	split
	splitLoneLF
	splitCRLF
	splitCharacter
)

// featureNames complete "Loses …" and "Crashes on …".
var featureNames = [...]string{
	laterMessage:      "a MESSAGE that is not the first of its session",
	needsAck:          "a MESSAGE with an ack header",
	uncounted:         "a frame without content-length",
	typed:             "a frame with a content-type header",
	unknownHeader:     "a frame with a header that STOMP does not define",
	emptyValue:        "a frame with an empty header value",
	paddedHeader:      "a frame with whitespace around a header name or value",
	colonInValue:      "a STOMP 1.0 frame with a colon in a header value",
	escapedHeader:     "a frame with an escape sequence in a header",
	backslashIn10:     "a STOMP 1.0 frame with a backslash in a header",
	nonASCIIHeader:    "a frame with non-ASCII characters in a header",
	casedName:         "a frame with header names that differ only in letter case",
	repeatedHeader:    "a frame with a repeated header",
	paddedLength:      "a frame whose content-length has leading zeros",
	manyHeaders:       "a frame with many headers",
	longHeader:        "a frame with a long header value",
	emptyBody:         "a MESSAGE with an empty body",
	bodyWithLines:     "a frame with line ends in its body",
	bodyWithBackslash: "a frame with a backslash in its body",
	nonASCIIBody:      "a frame with non-ASCII characters in its body",
	binaryBody:        "a frame whose body is not UTF-8",
	bodyWithNUL:       "a frame with a NUL in its body",
	longBody:          "a frame with a body of over 4 KiB",
	hugeBody:          "a frame with a body of over 64 KiB",
	crInHeader:        "a STOMP 1.0 or 1.1 frame with a CR in a header value",
	crlfLines:         "a frame whose lines end with CR LF",
	mixedLines:        "a frame that mixes LF and CR LF line ends",
	packed:            "frames that arrive together in one packet",
	afterEOL:          "a frame that follows an EOL",
	afterEOLs:         "a frame that follows several EOLs",
	afterCRLF:         "a frame that follows a CR LF",
	split:             "a frame that arrives in several packets",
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
	reader    wire.Reader
	session   []feature
	latest    []feature     // of the writes since the client last did or showed something
	survived  []feature     // of frames that the client has shown
	frames    []*wire.Frame // those that the latest writes completed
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

// follow has an input see the writes to p.
func follow(p *wire.Conn) *input {
	in := &input{unshown: map[string]int{}}
	monitored := p.Tap
	p.Tap = func(octets []byte) {
		if monitored != nil {
			monitored(octets)
		}
		in.wrote(octets, p.Version)
	}
	return in
}

func (in *input) add(has bool, f feature) {
	if has && !slices.Contains(in.session, f) {
		in.session = append(in.session, f)
	}
	if has && !slices.Contains(in.latest, f) {
		in.latest = append(in.latest, f)
	}
}

func (in *input) wrote(octets []byte, version string) {
	if len(octets) == 0 {
		return
	}
	in.silence, in.wroteAt = in.longestSilence(), time.Now()
	if in.settled && !in.reader.Partial() {
		if in.pending == 0 && in.command() == "MESSAGE" {
			in.survived = append(in.survived, slices.DeleteFunc(in.latest, func(f feature) bool { return f >= crlfLines || slices.Contains(in.survived, f) })...)
		}
		in.latest, in.frames = nil, nil
	}
	r := &in.reader
	in.settled, r.Version = false, version
	eols, crs := r.EOLs, r.CR
	rest := bytes.TrimPrefix(octets, []byte("\r"))
	in.ledByEOL = !r.Partial() && len(rest) > 1 && rest[0] == '\n'
	// Over WebSocket it looks like a heart-beat.
	in.add(in.webSocket && r.Partial() && string(octets) == "\n", splitLoneLF)
	in.completed = r.Feed(octets, time.Time{})
	// Writes with nothing between them may be read as one.
	for _, f := range in.completed {
		in.frames = append(in.frames, f)
		in.add(len(in.frames) > 1, packed)
		in.addHeaders(f, version)
		in.addBody(f)
	}
	in.eols += r.EOLs - eols - (r.CR - crs)
	in.add(r.EOLs > eols, afterEOL)
	in.add(in.eols > 2, afterEOLs)
	in.add(r.CR > crs, afterCRLF)
	if octets[len(octets)-1] == 0 {
		in.eols = 0
	}
	in.add(r.Partial(), split)
	in.add(octets[len(octets)-1] == '\r' && version == "1.2" && !bytes.Contains(r.Buf, []byte("\n\n")), splitCRLF)
	last, _ := utf8.DecodeLastRune(r.Buf)
	in.add(r.Partial() && last == utf8.RuneError, splitCharacter)
}

// longestSilence returns the longest time without a write, from the first one until now.
func (in *input) longestSilence() time.Duration {
	if in.wroteAt.IsZero() {
		return 0
	}
	return max(in.silence, time.Since(in.wroteAt))
}

func (in *input) addHeaders(f *wire.Frame, version string) {
	head, _, _ := strings.Cut(strings.ReplaceAll(string(f.Raw), "\n\r\n", "\n\n"), "\n\n")
	crs := strings.Count(head, "\r")
	in.add(version == "1.2" && crs > 0, crlfLines)
	in.add(version == "1.2" && crs > 0 && crs <= strings.Count(head, "\n"), mixedLines)
	in.add(version != "1.2" && crs > 0, crInHeader)
	if f.Command != "CONNECTED" && strings.Contains(head, `\`) {
		in.add(version == "1.0", backslashIn10)
		in.add(version != "1.0", escapedHeader)
	}
	in.add(len(f.Headers) > 32, manyHeaders)
	for i, h := range f.Headers {
		in.add(h.Name == "ack", needsAck)
		in.add(h.Name == "content-type", typed)
		in.add(!slices.Contains(definedHeaders, h.Name), unknownHeader)
		in.add(h.Value == "", emptyValue)
		in.add(strings.Trim(h.Name, " \t") != h.Name || strings.Trim(h.Value, " \t") != h.Value, paddedHeader)
		in.add(version == "1.0" && strings.Contains(h.Value, ":"), colonInValue)
		in.add(!isASCII(h.Name+h.Value), nonASCIIHeader)
		in.add(h.Name != strings.ToLower(h.Name) && slices.Contains(definedHeaders, strings.ToLower(h.Name)), casedName)
		in.add(h.Name == "content-length" && len(h.Value) > 1 && h.Value[0] == '0', paddedLength)
		in.add(len(h.Value) > 256, longHeader)
		for _, earlier := range f.Headers[:i] {
			in.add(earlier.Name == h.Name, repeatedHeader)
			in.add(earlier.Name != h.Name && strings.EqualFold(earlier.Name, h.Name), casedName)
		}
	}
}

func (in *input) addBody(f *wire.Frame) {
	body := string(f.Body)
	if f.Command == "MESSAGE" {
		in.messages++
		in.pending++
		in.unshown[shown(body)]++
		in.add(in.messages > 1, laterMessage)
		in.add(body == "", emptyBody)
	}
	in.add(!headerNamed(f, "content-length") && (body != "" || f.Command == "MESSAGE"), uncounted)
	in.add(strings.ContainsAny(body, "\r\n"), bodyWithLines)
	in.add(strings.Contains(body, `\`), bodyWithBackslash)
	in.add(!isASCII(body), nonASCIIBody)
	in.add(!utf8.ValidString(body), binaryBody)
	in.add(strings.Contains(body, "\x00"), bodyWithNUL)
	in.add(len(body) > 4<<10, longBody)
	in.add(len(body) > 64<<10, hugeBody)
}

// showed takes note of a message that the client showed, and tells whether it has now shown it more often than it was written.
func (in *input) showed(body string) (again bool) {
	n, written := in.unshown[body]
	if written {
		in.unshown[body] = n - 1
		in.pending--
	}
	return written && n <= 0
}

// suspect returns the feature that a failure is blamed on.
func (in *input) suspect() (f feature, ok bool) {
	for _, list := range [][]feature{in.latest, in.session} {
		// A client that fails at a later MESSAGE says nothing by that about another frame.
		if len(list) > 0 && (slices.Max(list) != laterMessage || in.command() == "MESSAGE") {
			return slices.Max(list), true
		}
	}
	return 0, false
}

// command is that of the last frame written.
func (in *input) command() string {
	if len(in.frames) == 0 {
		return "frame"
	}
	return in.frames[len(in.frames)-1].Command
}

func isASCII(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r >= utf8.RuneSelf })
}
