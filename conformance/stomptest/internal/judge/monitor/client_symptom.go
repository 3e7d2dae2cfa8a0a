package monitor

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// Symptoms of what a client sends, which the monitor and the cases of the client suite share.
var (
	// RawValues takes in the others of its kind in the same version only, since libraries switch escaping by version.
	RawValues = conformance.Symptom{
		Kind: conformance.SymptomNotEscaped, Subject: "sent headers", Consequence: conformance.LosesData, Always: true,
		Headline: "Does not escape the header values that it sends",
	}
	RawNames      = losesData(conformance.SymptomNotEscaped, "sent headers", "Does not escape the header names that it sends")
	RawDefined    = losesData(conformance.SymptomNotEscaped, "sent headers", "Does not escape headers that STOMP defines")
	EscapesCRIn11 = losesData(conformance.SymptomEscapedTwice, "headers", `Sends the 1.2 escape \r in a STOMP 1.1 session`)
	PadsValues    = Directed("sent", CompareText(HeaderValues, "v", " v"))
	SendsCRLF     = misbehaves(conformance.SymptomMalformed, "", "Ends lines with CR LF in a STOMP 1.0 or 1.1 session")
	SendsNoUTF8   = misbehaves(conformance.SymptomMalformed, "", "Sends headers that are not UTF-8").After(Directed("sent", CompareText(HeaderValues, "é", "\xe9")))
	EndsNoFrame   = misbehaves(conformance.SymptomMalformed, "", "Does not end a frame with a blank line and NUL")

	LengthTooLarge = losesData(conformance.SymptomWrongLength, "content-length", "Sends a content-length that is larger than the body")
	LengthTooSmall = losesData(conformance.SymptomWrongLength, "content-length", "Sends a content-length that is smaller than the body")
	UncountedSend  = losesData(conformance.SymptomMissing, "content-length", "Sends a body that contains NUL without content-length").After(Uncounted)
	SendsBadType   = BadContentType.After(PadsValues)

	AsksOnConnect     = misbehaves(conformance.SymptomUnexpected, "receipt", "Asks for a receipt on CONNECT")
	UnorderedVersions = At("accept-version:", misbehaves(conformance.SymptomReordered, "accept-version", "Does not list versions in increasing order in accept-version"))
	MalformedVersions = At("accept-version:", misbehaves(conformance.SymptomMalformed, "accept-version", "Sends an accept-version with more in it than versions and commas")).After(PadsValues)
	OffersBadBeats    = misbehaves(conformance.SymptomMalformed, "heart-beat", "Sends a heart-beat header that is not two numbers and a comma").After(PadsValues)
	SendsEarly        = misbehaves(conformance.SymptomUnexpected, "CONNECTED", "Sends another frame before CONNECTED has come")
	BeatsNotWithLF    = misbehaves(conformance.SymptomMalformed, "heart-beat", "Sends a heart-beat that is not a single LF in STOMP 1.1")

	SameIDs          = misbehaves(conformance.SymptomDuplicate, "id", "Gives two open subscriptions the same id")
	SameTransactions = misbehaves(conformance.SymptomDuplicate, "transaction", "Gives two open transactions the same identifier")
	AcksByMessageID  = misbehaves(conformance.SymptomChanged, "id", "Acknowledges by message-id in STOMP 1.2, instead of by the ack header")
	AcksByID         = misbehaves(conformance.SymptomChanged, "id", "Acknowledges by the id header of 1.2 in an older session")
	NacksIn10        = misbehaves(conformance.SymptomUnexpected, "NACK", "Sends NACK in a STOMP 1.0 session")
	LeavesUnasking   = misbehaves(conformance.SymptomMissing, "receipt", "Sends DISCONNECT without asking for a receipt")
	AfterDisconnect  = misbehaves(conformance.SymptomUnexpected, "DISCONNECT", "Sends a frame after DISCONNECT")
)

// DefinedHeaders are those of a client's frames that STOMP defines.
var DefinedHeaders = []string{"destination", "id", "ack", "message-id", "subscription", "transaction", "receipt", "content-type"}

func losesData(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return Fault(kind, subject, conformance.LosesData, headline)
}

// Directed says of a difference whether it is in what a client has "received" or "sent": these are two faults.
func Directed(way string, s conformance.Symptom) conformance.Symptom {
	headline := s.Headline
	for _, noun := range []string{Bodies, HeaderValues, HeaderNames, "headers"} {
		s.Headline = strings.Replace(headline, noun, way+" "+noun, 1)
		if s.Headline != headline {
			break
		}
	}
	basic := s.ExplainedBy
	s.When, s.Cause, s.ExplainedBy = "", "", ""
	if basic != "" {
		s = s.After(Directed(way, conformance.Symptom{Headline: basic}))
	}
	return s
}

// writer names the commands that have the same headers, and that libraries write with one function.
var writer = strings.NewReplacer("NACK", "ACK", "ABORT", "COMMIT", "STOMP", "CONNECT").Replace

// Omits is the symptom of a client's frame without a header that it must have.
func Omits(command, header string) conformance.Symptom {
	s := misbehaves(conformance.SymptomMissing, header, "Sends "+command+" without the "+header+" header")
	s.Cause = writer(command) + " lacks " + header
	return s
}

// Miswrites is the symptom of a client's frame in which a header that STOMP defines has a wrong value.
func Miswrites(command, header string) conformance.Symptom {
	s := misbehaves(conformance.SymptomChanged, header, "Sends "+command+" with a wrong "+header+" header")
	s.Cause = writer(command) + " has a wrong " + header
	return s
}

// miswritesAs is Miswrites under a headline that says what is wrong.
func miswritesAs(command, header, headline string) conformance.Symptom {
	s := At(header+":", Miswrites(command, header))
	s.Headline = headline
	return s.After(PadsValues, RawDefined)
}

// SendsBodyWith is the symptom of a body in a client's frame that may have none.
func SendsBodyWith(command string) conformance.Symptom {
	return misbehaves(conformance.SymptomUnexpected, Bodies, "Sends a body with a frame that must have none").For("(" + command + ")")
}

// Miscount is the symptom of a client's content-length that does not fit its body.
func Miscount(length, body string) conformance.Symptom {
	n, _ := strconv.Atoi(strings.TrimSpace(length))
	s := LengthTooLarge
	switch {
	case n < len(body) && (n == utf8.RuneCountInString(body) || n == len(utf16.Encode([]rune(body)))):
		s = losesData(conformance.SymptomWrongLength, "content-length", "Counts characters instead of octets in content-length").After(LengthTooSmall)
	case n < len(body):
		s = LengthTooSmall
	}
	return At("content-length:", s)
}

// SendsLate is the symptom of a client that keeps no promise of heart-beats, or none at all.
func SendsLate(none bool) conformance.Symptom {
	s := misbehaves(conformance.SymptomDelayed, "heart-beat", "Sends heart-beats less often than it promised")
	if none {
		s.Kind, s.Headline = conformance.SymptomMissing, "Sends no heart-beats although it promised them"
	}
	s.Cause = "late heart-beats"
	return s
}

// ofClient returns the client's symptom for a rule that binds both sides. f is the frame that shows it, and may be absent.
func (c *Conn) ofClient(r *rule, s conformance.Symptom, f frame) conformance.Symptom {
	own := s
	switch r {
	case clientCommands, clientCommands10:
		own = misbehaves(conformance.SymptomUnexpected, "", "Sends a frame with a command that the session's version does not have").
			After(SendsEarly, LengthTooLarge)
	case framesOnly[client]:
		own = s.After(EndsNoFrame, UncountedSend, LengthTooSmall, LengthTooLarge, RawValues)
	case finishesFrames[client]:
		own = EndsNoFrame
	case finishesCountedBodies[client]:
		own = LengthTooLarge
	case countsOctets[client]:
		own = miscounted(f)
	case countsNULs[client]:
		own = UncountedSend
	case endsLinesWithLF[client], endsBlankLinesWithLF[client]:
		own = SendsCRLF
	case headersAreUTF8[client]:
		own = SendsNoUTF8
	case headerLines[client]:
		own = misbehaves(conformance.SymptomMalformed, "", "Sends a header line without a name or a colon").After(RawValues, RawNames, RawDefined)
	case escapesColons[c.version][client]:
		own = leftRaw(faultyLine(f, "STOMP-HDR-005"), "colon")
	case definedEscapes[c.version][client]:
		own = undefinedEscape(faultyLine(f, "STOMP-ESC-003"), c.version)
	case noBareCR[client]:
		own = RawValues.For("(CR)")
	case mediaTypes[client]:
		own = SendsBadType
	case noBody[client]:
		own = SendsBodyWith(f.Command)
	case beatSyntax[client]:
		own = OffersBadBeats
	case beatsWithLF[client]:
		own = BeatsNotWithLF.After(SendsCRLF)
	case keepsBeats[client]:
		own = SendsLate(c.sides[client].reader.EOLs == 0)
	}
	return At(s.Evidence, own)
}

func miscounted(f frame) conformance.Symptom {
	if slices.ContainsFunc(f.Faults, func(fault codec.Fault) bool { return fault.Law == "STOMP-BODY-010" }) {
		return misbehaves(conformance.SymptomMalformed, "content-length", "Sends a content-length that is not a number")
	}
	return Miscount(f.Get("content-length"), string(f.Body))
}

// faultyLine returns the first header line that the reader has filed under a law.
func faultyLine(f frame, filed string) string {
	for _, fault := range f.Faults {
		if fault.Law == filed {
			return fault.Line
		}
	}
	return ""
}

func undefinedEscape(line, version string) conformance.Symptom {
	if version == "1.1" && strings.Contains(strings.ReplaceAll(line, `\\`, ""), `\r`) {
		return EscapesCRIn11
	}
	return leftRaw(line, "backslash")
}

// leftRaw is the symptom of a header line with a character that is not escaped.
func leftRaw(line, character string) conformance.Symptom {
	if name, _, _ := strings.Cut(line, ":"); slices.Contains(DefinedHeaders, name) {
		return RawDefined.For("(" + name + ")")
	}
	return RawValues.For("(" + character + ")").After(RawNames)
}
