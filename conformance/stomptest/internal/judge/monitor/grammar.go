package monitor

import (
	"bytes"
	"fmt"
	"mime"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

const noSuchFrame = "no such frame"

var (
	clientCommands10 = newRule(client, "FRAME-002", "a 1.0 client has nine commands", "one of them")
	clientCommands   = newRule(client, "FRAME-003", "a client has eleven commands", "one of them")
	serverCommands   = newRule(server, "FRAME-004", "a server has four commands", "CONNECTED, MESSAGE, RECEIPT or ERROR")

	framesOnly            = bothSides("FRAME-001", "a frame is a command, headers, a blank line, a body and one NUL", "nothing but EOLs between frames")
	finishesFrames        = bothSides("FRAME-001", "a frame has a blank line before its NUL", "a whole frame", loose, racy)
	finishesCountedBodies = bothSides("BODY-008", "a frame is whole at its NUL", "a whole frame", loose, racy)
	endsLinesWithLF       = bothSides("FRAME-007", "a line ends at LF alone", noSuchFrame)
	endsBlankLinesWithLF  = bothSides("FRAME-007", "an EOL between frames is LF alone", "no CR between frames")
	noBareCR              = bothSides("FRAME-008", "no raw CR stands in a 1.2 line, other than the one before its LF", "no such CR")
	headersAreUTF8        = bothSides("FRAME-014", "commands and headers are UTF-8", noSuchFrame)
	headerLines           = bothSides("HDR-001", "every header line has a name and a colon", noSuchFrame)
	countsOctets          = bothSides("BODY-008", "content-length counts the octets of the body and nothing else", noSuchFrame)
	countsNULs            = bothSides("BODY-006", "a frame whose body holds a NUL has a content-length", "content-length")
	mediaTypes            = bothSides("HDR-014", "a content-type holds a MIME type", "type/subtype")

	escapesColons = map[string][2]*rule{
		"1.1": bothSides("ESC-006", "a colon in a name or value is written as an escape", noSuchFrame),
		"1.2": bothSides("ESC-005", "a colon in a name or value is written as an escape", noSuchFrame),
	}
	definedEscapes = map[string][2]*rule{
		"1.1": bothSides("ESC-006", "only the escapes of the session's version are written", noSuchFrame),
		"1.2": bothSides("ESC-005", "only the escapes of the session's version are written", noSuchFrame),
	}
	noBody = [2]*rule{
		client: newRule(client, "BODY-001", "of a client's frames only SEND has a body", "no body"),
		server: newRule(server, "BODY-001", "CONNECTED and RECEIPT have no body", "no body"),
	}
	noBodyInReceipt10 = newRule(server, "BODY-015", "the body of a RECEIPT is empty", "no body")
	countsBodies      = newRule(server, "BODY-007", "a frame with a body should carry its content-length", "content-length")
)

// mimeComment matches a comment, which RFC 2045 allows behind a parameter.
var mimeComment = regexp.MustCompile(`\([^()"]*\)`)

// IsMediaType reports whether a text may be a content-type (STOMP-HDR-014): type, subtype, parameters.
func IsMediaType(text string) bool {
	kind, _, err := mime.ParseMediaType(mimeComment.ReplaceAllString(text, ""))
	return err == nil && strings.Contains(kind, "/")
}

func isLetter(b byte) bool { return 'A' <= b && b <= 'Z' || 'a' <= b && b <= 'z' }

// word matches what could be a command, and is not likely to be the rest of a body.
var word = regexp.MustCompile(`^([A-Za-z][A-Za-z_-]{2,15}|[A-Z][A-Z0-9_.-]{2,39})$`)

func knows(side conformance.Side, command string) bool {
	if side == client {
		return stompcodec.V12.ClientCommand(command)
	}
	return stompcodec.V12.ServerCommand(command)
}

// judgeGrammar judges a frame by itself, and reports whether it has a command of its side.
func (c *Conn) judgeGrammar(f frame) bool {
	if f.side == client && (f.Command == "CONNECT" || f.Command == "STOMP") {
		c.m.learnSecrets(f)
	}
	if f.Command == "CONNECTED" && c.m.cfg.Secret != nil {
		c.m.learnTokens(f)
	}
	if !c.judgeCommand(f) || !c.judgeLength(f) {
		return false
	}
	if len(f.Faults) > 0 {
		c.garbledBy(f)
	}
	// What a server repeats of garbled input is the client's fault.
	if f.side == server && c.echoesGarbage(f) {
		return true
	}
	c.judgeLines(f)
	c.judgeBody(f)
	return true
}

// garbledBy notes a frame whose headers a peer may read otherwise.
func (c *Conn) garbledBy(f frame) {
	c.garble(f.side)
	if f.Command == "SEND" {
		c.m.garbledSends.put(c.m.hash(0, f.Get("destination")), struct{}{}, 1)
	}
}

func (c *Conn) echoesGarbage(f frame) bool {
	if f.Command != "MESSAGE" {
		// An ERROR may be about the beginning of a frame, which has not been judged.
		return c.sides[client].garbled || f.Command == "ERROR" && c.sides[client].reader.Partial()
	}
	return c.m.garbled && (c.m.cfg.Complete || c.sides[client].garbled || c.m.garbledSends.has(c.m.hash(0, f.Get("destination"))))
}

func (c *Conn) judgeCommand(f frame) bool {
	commands := serverCommands
	if f.side == client {
		commands = clientCommands
		if c.version == "1.0" {
			commands = clientCommands10
		}
	}
	if knows(f.side, f.Command) {
		c.breaks(commands, false)
		return true
	}
	if meant := strings.ToUpper(f.Command); f.side == server && knows(server, meant) && !c.sides[client].garbled {
		// The rest of the session is judged all the same, or this one fault would hide every other.
		if c.breaks(commands, true) {
			found := c.finding(commands, At(f.Command, LowerCaseCommand), "the command "+codec.Quoted(f.Command, 20), f)
			found.Compared = true
			c.m.cfg.Found(found)
		}
		f.Command = meant
		return true
	}
	before := c.sides[f.side].last
	isWord := word.MatchString(f.Command) && !strings.Contains(f.Head, "\x00")
	if before.Frame == nil && (!isWord || f.side == client && !knows(client, strings.ToUpper(f.Command))) {
		c.giveUp(errNotSTOMP)
		return false
	}
	excused := f.side == server && (c.sides[client].garbled || before.Frame != nil && c.echoesGarbage(before))
	switch {
	case excused:
	case isWord:
		c.reportUnknown(commands, f)
	default:
		c.reportJunk(before, f)
	}
	c.garble(f.side)
	if !isWord {
		c.giveUp(errFraming)
	}
	return false
}

// reportUnknown reports a command that STOMP does not define. From 1.1 on, a client may send those that its server has added.
func (c *Conn) reportUnknown(r *rule, f frame) {
	c.extended = c.extended || r == clientCommands && c.m.cfg.Private && !knows(client, strings.ToUpper(f.Command))
	if !c.breaks(r, true) {
		return
	}
	seen := c.m.describe(f)
	if c.m.readable(f) {
		seen = "unknown command " + codec.Quoted(f.Command, 20)
	}
	found := c.finding(r, UnknownCommand, seen, f)
	if found.Loose = c.extended && f.side == client && !knows(client, strings.ToUpper(f.Command)); found.Loose {
		found.Reason += ", unless its server has added this one"
	}
	c.m.cfg.Found(found)
}

// reportJunk reports bytes that stand where a command should.
func (c *Conn) reportJunk(before, junk frame) {
	_, counted := before.Lookup("content-length")
	mayHaveBody := stompcodec.V12.MayHaveBody(before.Command)
	switch {
	case counted || !mayHaveBody || !strings.Contains(strings.TrimLeft(junk.Head, "\x00"), "\x00") && junk.size == 0 || junk.Head[0] == 0:
		if c.breaks(framesOnly[junk.side], true) {
			symptom := Fault(conformance.SymptomMalformed, "command", conformance.LosesData, "Sends bytes between frames that are no frame")
			c.reportFrame(framesOnly[junk.side], symptom.After(UnknownCommand, UncountedNUL, WrongLength), before, junk)
		}
	case c.version == "1.0": // content-length is only recommended
	case c.breaks(countsNULs[junk.side], true):
		c.reportFrame(countsNULs[junk.side], At(c.m.command(before), UncountedNUL), before, junk)
	}
}

// judgeLength reports whether the frame ends where its sender meant it to.
func (c *Conn) judgeLength(f frame) bool {
	excused := f.side == server && c.echoesGarbage(f)
	hasNUL := strings.IndexByte(f.Head, 0) >= 0
	if c.breaks(framesOnly[f.side], hasNUL && !excused) {
		c.report(framesOnly[f.side], NULInHead, f.Command+" with a NUL before its blank line", f)
	}
	if hasNUL {
		c.garbledBy(f)
		c.giveUp(errFraming)
		return false
	}
	declared, counted := f.Lookup("content-length")
	if !counted {
		return true
	}
	if bytes.IndexByte(f.Body, 0) >= 0 {
		c.breaks(countsNULs[f.side], false)
	}
	i := slices.IndexFunc(f.Faults, codec.Fault.OfLength)
	if c.breaks(countsOctets[f.side], i >= 0 && !excused) {
		c.report(countsOctets[f.side], BadLength(declared, f.size), f.Command+": "+f.Faults[i].Text, f)
	}
	if i >= 0 && (f.Faults[i].Law == "STOMP-BODY-010" || declaredLess(declared, f.size)) {
		c.garbledBy(f) // its NUL was found all the same
		return true
	}
	if i >= 0 {
		c.giveUp(errFraming)
		return false
	}
	if !isDigits(declared) {
		c.garbledBy(f)
	}
	return true
}

func declaredLess(declared string, size int) bool {
	n, err := strconv.Atoi(strings.TrimSpace(declared))
	return err == nil && n < size
}

func isDigits(text string) bool {
	return text != "" && !strings.ContainsFunc(text, func(r rune) bool { return r < '0' || r > '9' })
}

// judgeLines judges the command and header lines. Each rule counts as checked only on a frame that has the characters which it is about.
func (c *Conn) judgeLines(f frame) {
	c.judgeFault(f, headerLines[f.side], "STOMP-HDR-001", len(f.Headers) > 0)
	// Before CONNECTED the version is open, and the frames of the handshake are not escaped.
	if c.version == "" || f.Command == "CONNECT" || f.Command == "STOMP" || f.Command == "CONNECTED" {
		return
	}
	if c.version != "1.2" {
		c.judgeFault(f, endsLinesWithLF[f.side], "STOMP-FRAME-007", true)
	}
	if c.version == "1.0" {
		return
	}
	escaped := strings.IndexByte(f.Head, '\\') >= 0
	if escaped || len(f.Faults) > 0 {
		c.judgeFault(f, escapesColons[c.version][f.side], "STOMP-HDR-005", escaped)
		c.judgeFault(f, definedEscapes[c.version][f.side], "STOMP-ESC-003", escaped)
	}
	c.judgeFault(f, headersAreUTF8[f.side], "STOMP-FRAME-014", !isASCII(f.Head))
	if c.version == "1.2" && (strings.IndexByte(f.Head, '\r') >= 0 || escaped && strings.Contains(f.Head, `\r`)) {
		bare := strings.Contains(strings.ReplaceAll(f.Head+"\n", "\r\n", ""), "\r")
		if c.breaks(noBareCR[f.side], bare) {
			c.reportFrame(noBareCR[f.side], Unescaped("CR"), f)
		}
		if bare {
			c.garbledBy(f)
		}
	}
}

// judgeFault reports the first fault that the reader has filed under a law.
func (c *Conn) judgeFault(f frame, r *rule, filed string, exercised bool) {
	i := slices.IndexFunc(f.Faults, func(fault codec.Fault) bool { return fault.Law == filed })
	if i < 0 && !exercised || !c.breaks(r, i >= 0) {
		return
	}
	fault := f.Faults[i]
	symptom := Malformed(fault, c.version)
	symptom.Evidence = conformance.EscapeMax([]byte(c.m.headerLine(f, fault.Line)), codec.MaxKeptRaw)
	if shown := c.m.headerLine(f, fault.Line); shown != fault.Line {
		fault.Text = "the malformed header line " + codec.Quoted(shown, 200)
	}
	c.report(r, symptom, f.Command+": "+fault.Text, f)
}

func (c *Conn) judgeBody(f frame) {
	const inFrame = "in "
	switch mayHaveBody := stompcodec.V12.MayHaveBody(f.Command); {
	case c.version == "1.0" && f.Command == "RECEIPT":
		if c.breaks(noBodyInReceipt10, f.size > 0) {
			c.reportFrame(noBodyInReceipt10, withBody.For(inFrame+f.Command), f)
		}
	case !mayHaveBody && c.versionOf(f) >= "1.1":
		if c.breaks(noBody[f.side], f.size > 0) {
			c.reportFrame(noBody[f.side], withBody.For(inFrame+f.Command), f)
		}
		if f.size > 0 {
			c.doubt(f.side)
		}
	case mayHaveBody && f.side == server && f.size > 0:
		if _, counted := f.Lookup("content-length"); c.breaks(countsBodies, !counted) {
			c.reportFrame(countsBodies, Uncounted.For(inFrame+f.Command), f)
		}
	}
	// The type of a MESSAGE is its producer's.
	if contentType, typed := f.Lookup("content-type"); typed && c.version == "1.2" && f.Command != "MESSAGE" {
		if c.breaks(mediaTypes[f.side], !c.m.isMediaType(contentType)) {
			c.reportHeader(mediaTypes[f.side], BadContentType, "content-type", f)
		}
	}
}

// isMediaType remembers the last valid type, since matching one takes longer than judging a frame.
func (m *Monitor) isMediaType(text string) bool {
	if text != m.mediaType && IsMediaType(text) {
		m.mediaType = text
	}
	return text == m.mediaType && text != ""
}

// versionOf returns the version whose rules hold for a frame; empty if that is still open.
func (c *Conn) versionOf(f frame) string {
	if f.Command == "CONNECTED" {
		return c.sides[server].reader.Version
	}
	return c.version
}

// mayEndEarly reports whether what follows a frame may be the rest of its body, behind a NUL that no content-length has counted.
func (f frame) mayEndEarly() bool {
	if f.Frame == nil || f.Command != "MESSAGE" && f.Command != "SEND" {
		return false
	}
	_, counted := f.Lookup("content-length")
	return !counted
}

// judgeEOLs judges line ends between frames.
func (c *Conn) judgeEOLs(side conformance.Side, withCR bool) {
	switch {
	case c.version == "":
		c.sides[client].doubtful = c.sides[client].doubtful || side == client && c.connect.Frame == nil
	case c.version == "1.2" || c.sides[side].garbled:
	case withCR && c.sides[side].last.mayEndEarly():
	case c.version == "1.1" && c.sides[side].beat > 0:
		if c.breaks(beatsWithLF[side], withCR) {
			c.report(beatsWithLF[side], BeatWithCR, "a CR among the beats", c.connect, c.connected)
		}
	case c.breaks(endsBlankLinesWithLF[side], withCR):
		c.report(endsBlankLinesWithLF[side], CRLFBefore12, fmt.Sprintf("a CR between frames of connection %s", c.Name), c.connected)
	}
	if withCR && c.version != "1.2" {
		c.garble(side)
	}
}
