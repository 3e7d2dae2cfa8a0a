package monitor

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

func (s *Stream) judgeLine(l ssestream.StreamLine) {
	s.lines++
	if !ascii(l.Text) {
		s.nonASCIILines++
		if !utf8.Valid(l.Text) {
			s.notUTF8(l.Text)
		}
	}
	if l.Kind == ssestream.LineIgnored {
		shown := s.m.show(l.Text)
		s.serverBroke(conformance.Break{
			Law: LawLines, Reason: "a browser drops a line that is no known field", Expected: "data, event, id, retry or a comment", Seen: strconv.Quote(shown),
			Symptom: At(shown, IgnoredLine(string(l.Text))),
		}, false, shown+"\n")
	}
}

func (s *Stream) notUTF8(line []byte) {
	valid := 0
	for r, n := utf8.DecodeRune(line); r != utf8.RuneError || n > 1; r, n = utf8.DecodeRune(line[valid:]) {
		valid += n
	}
	shown := s.m.show(line)
	s.serverBroke(conformance.Break{
		Law: LawUTF8, Reason: "an event stream is UTF-8", Expected: "valid UTF-8", Symptom: NotUTF8(shown),
		Seen: fmt.Sprintf("the byte 0x%02x at offset %d of %q", line[valid], valid, shown),
	}, false, shown+"\n")
}

// ascii looks at eight bytes at a time, since every byte of a watch passes here.
func ascii(text []byte) bool {
	var seen uint64
	for ; len(text) >= 8; text = text[8:] {
		seen |= binary.LittleEndian.Uint64(text)
	}
	for _, b := range text {
		seen |= uint64(b)
	}
	return seen&0x8080808080808080 == 0
}

func (s *Stream) judgeEnd(fault string) {
	if s.stalled {
		return
	}
	if s.ending == traffic.Malformed {
		s.serverBroke(conformance.Break{
			Law: LawComplete, Reason: "the body is framed as its headers say", Expected: "a well-formed body", Seen: fault,
			Symptom: loses(conformance.SymptomMalformed, "body", "Sends a response body with broken chunked framing or content coding"),
		}, false, "")
	}
	if s.ending != traffic.Whole && s.ending != traffic.Closed || s.size == 0 {
		return
	}
	s.m.checked[LawComplete]++
	shown, size := s.unfinished()
	if size == 0 {
		return
	}
	if _, _, partial := s.parser.Block(); !bytes.HasPrefix(partial, []byte("data:")) {
		shown += "\n"
	}
	s.serverBroke(conformance.Break{
		Law: LawComplete, Reason: "a browser drops an event that no blank line ends", Expected: "a blank line before the end of the response",
		Seen: "the response ends with " + strconv.Quote(shown), Symptom: At(strings.TrimSuffix(shown, "\n"), NoBlankLine()),
	}, s.ending == traffic.Closed, shown)
}

var fieldNames = []string{"data", "event", "id", "retry"}

// NotUTF8 is the symptom of a line that is not UTF-8.
func NotUTF8(line string) conformance.Symptom {
	return At(line, loses(conformance.SymptomRecoded, "stream", "Sends text that is not UTF-8"))
}

// IgnoredLine is the symptom of a line that is no usable field.
func IgnoredLine(line string) conformance.Symptom {
	name, _, _ := strings.Cut(line, ":")
	s := misbehaves(conformance.SymptomMalformed, "field", "Sends a line that is neither a known field nor a comment")
	switch known := strings.ToLower(strings.TrimSpace(name)); {
	case name == "retry":
		s.Subject, s.Headline = name, "Sends a retry field whose value is not only digits"
	case name == "id":
		s.Subject, s.Headline = name, "Sends an id field that contains a NUL"
	case slices.Contains(fieldNames, known):
		s.Subject, s.Headline = known, "Writes the field name "+known+" with other letter case or with spaces, so that clients ignore it"
	}
	return At(line, s)
}

// NoBlankLine is the symptom of an event that is never finished.
func NoBlankLine() conformance.Symptom {
	return loses(conformance.SymptomMissing, "blank line", "Does not end an event with a blank line, so that clients drop it")
}

// Usable reports whether a reader makes anything of a line.
func Usable(line string) (usable bool) {
	ssestream.NewStreamParser("").Feed([]byte("\n"+line+"\n"), func(l ssestream.StreamLine) { usable = l.Kind != ssestream.LineIgnored })
	return usable
}
