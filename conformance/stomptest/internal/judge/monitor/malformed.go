package monitor

import (
	"bytes"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// Symptoms of frames that break the grammar.
var (
	UnknownCommand   = misbehaves(conformance.SymptomMalformed, "command", "Sends a frame whose command STOMP does not define")
	LowerCaseCommand = misbehaves(conformance.SymptomMalformed, "command", "Writes a command in lower case")
	NoBlankLine      = Fault(conformance.SymptomMalformed, "EOL", conformance.LosesData, "Sends a frame without the blank line after its headers")
	NULInHead        = Fault(conformance.SymptomMalformed, "NUL", conformance.LosesData, "Sends a NUL before the blank line of a frame").After(NoBlankLine)
	BadContentType   = At("content-type:", misbehaves(conformance.SymptomMalformed, "content-type", "Sends a content-type that is not a MIME type"))

	withBody = misbehaves(conformance.SymptomUnexpected, "body", "Sends a body")
)

// Malformed returns the symptom of a fault in a command or header line.
func Malformed(f codec.Fault, version string) conformance.Symptom {
	switch f.Law {
	case "STOMP-FRAME-007":
		return CRLFBefore12
	case "STOMP-FRAME-014":
		return Fault(conformance.SymptomMalformed, "UTF-8", conformance.LosesData, "Sends a header that is not UTF-8").After(CompareText(HeaderValues, "é", "?"))
	case "STOMP-HDR-001":
		return misbehaves(conformance.SymptomMalformed, "header", "Sends a header line without a name or a colon").After(Unescaped(""))
	case "STOMP-HDR-005":
		return Unescaped("colon")
	}
	if version == "1.1" && strings.Contains(strings.ReplaceAll(f.Line, `\\`, ""), `\r`) {
		return EscapedCR
	}
	return Unescaped("backslash")
}

// BadLength returns the symptom of a content-length that is not the length of its body.
func BadLength(declared string, length int) conformance.Symptom {
	s := WrongLength
	switch n, err := strconv.Atoi(strings.TrimSpace(declared)); {
	case err != nil:
		s.Headline = "Sends a content-length that is not a number"
	case n == length+1:
		s.Headline = "Sends a content-length that is one too large"
	case n > length:
		s.Headline = "Sends a content-length that is too large"
	default:
		s.Headline = "Sends a content-length that is too small"
	}
	s.Cause, s.Evidence = WrongLength.Headline, "content-length:"
	return s
}

// Unfinished returns the symptom of bytes that are no whole frame, and the law that they break.
func Unfinished(rest []byte) (conformance.Symptom, string) {
	rest = bytes.TrimRight(rest, "\r\n")
	if !bytes.HasSuffix(rest, []byte{0}) {
		return Unterminated, "STOMP-FRAME-001"
	}
	head, bodyAt := (&codec.Reader{Buf: rest}).Head()
	_, declared, counted := strings.Cut(string(head), "\ncontent-length:")
	if !counted {
		return NoBlankLine, "STOMP-FRAME-001"
	}
	declared, _, _ = strings.Cut(declared, "\n")
	return BadLength(declared, len(rest)-bodyAt-1), "STOMP-BODY-008"
}
