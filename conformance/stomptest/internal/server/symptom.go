package server

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// wrong is the symptom of behaviour that a correct client can meet, and that loses no message.
func wrong(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return wire.Fault(kind, subject, conformance.Misbehaves, headline)
}

// harms is the symptom of behaviour that loses, repeats or changes messages.
func harms(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return wire.Fault(kind, subject, conformance.LosesData, headline)
}

// refuses is the symptom of a target that does not take valid input.
func refuses(subject, headline string) conformance.Symptom {
	return wire.Fault(conformance.SymptomRefused, subject, conformance.RefusesValid, headline)
}

// accepts is the symptom of a target that processes an invalid frame.
func accepts(what string) conformance.Symptom {
	return provoked(wire.Fault(conformance.SymptomAccepted, what, conformance.ToleratesInvalid, "Accepts "+what), "")
}

// provoked returns s as something that only an invalid frame brings about, shown by the line that starts with evidence.
func provoked(s conformance.Symptom, evidence string) conformance.Symptom {
	s.InvalidInput, s.Evidence = true, evidence
	return s
}

// Faults that the ledger names, and that would explain the findings of other checks.
var (
	trims         = wire.CompareText(wire.HeaderValues, " a", "a")
	foldsNames    = wire.CompareText(wire.HeaderNames, "A", "a")
	cutsAtNUL     = wire.CompareBody("a\x00b", "a")
	doesNoEscapes = wire.CompareText(wire.HeaderValues, ":", `\c`)
)

// Symptoms that several checks share.
var (
	undefinedEscape = accepts("an undefined escape sequence in a header").After(doesNoEscapes)
	ignoresLength   = wire.At("content-length:", accepts("a SEND whose content-length does not match its body")).After(cutsAtNUL)
	incompleteFrame = wire.At("MESSAGE", harms(conformance.SymptomAccepted, "NUL", "Delivers a SEND that was cut off before its closing NUL"))
	beforeConnect   = wire.At("SEND", accepts("frames before CONNECT"))
	lastHeaderWins  = wire.LastHeaderWins

	errorLacksMessage  = provoked(wire.Lacks("ERROR", "message"), "ERROR")
	errorLacksReceipt  = provoked(wrong(conformance.SymptomMissing, "receipt-id of ERROR", "ERROR lacks the receipt-id of the frame that caused it"), "ERROR").After(wire.WrongReceiptID, wire.Lacks("RECEIPT", "receipt-id"))
	renamesDestination = wire.At("destination:", wrong(conformance.SymptomChanged, "destination", "The destination of a MESSAGE is not that of its SEND")).After(wire.Lacks("MESSAGE", "destination"))

	wrongVersion     = wire.At("version:", wrong(conformance.SymptomChanged, "version", "Does not choose the highest STOMP version that the client offers and it supports")).After(wire.Lacks("CONNECTED", "version"))
	unofferedVersion = wire.At("CONNECTED", wrong(conformance.SymptomChanged, "version", "Opens a session in a STOMP version that the client did not offer")).After(wire.Lacks("CONNECTED", "version"), wrongVersion)
	notVersion10     = wire.At("CONNECTED", wrong(conformance.SymptomChanged, "version", "Does not treat a CONNECT without accept-version as STOMP 1.0")).After(unofferedVersion)
	versionsUnlisted = wire.At("ERROR", wrong(conformance.SymptomMissing, "version", "The ERROR for an unsupported version does not list the supported ones in a version header"))
	secondConnected  = wire.At("CONNECTED", wrong(conformance.SymptomDuplicate, "CONNECTED", "Sends CONNECTED twice"))
	badServerHeader  = wire.At("server:", wrong(conformance.SymptomMalformed, "server", "The server header of CONNECTED is not of the form name/version"))
	refusesSTOMP     = wire.At("STOMP", refuses("STOMP", "Does not treat a STOMP frame like CONNECT"))
	decodesConnect   = wire.At("x-verbatim:", refuses("CONNECT", "Refuses a CONNECT with a backslash in a header, although CONNECT is not escaped"))
	badContentType   = wire.At("content-type:", wrong(conformance.SymptomMalformed, "content-type", "Sends a content-type that is not a MIME type"))

	badBeatHeader = wire.At("heart-beat:", wrong(conformance.SymptomMalformed, "heart-beat", "The heart-beat header of CONNECTED is not two integers and a comma"))
	dropsIdle     = wrong(conformance.SymptomCloses, "heart-beat", "Disconnects an idle client that promised no heart-beats")
	dropsEarly    = wrong(conformance.SymptomCloses, "heart-beat interval", "Disconnects a client before its heart-beat interval has passed").After(dropsIdle)
	dropsActive   = wire.At("heart-beat:", wrong(conformance.SymptomCloses, "sign of life", "Does not count every received byte as a heart-beat, and disconnects an active client")).After(dropsIdle, dropsEarly, wire.SplitFrames)
	beatsLate     = wire.At("heart-beat:", wrong(conformance.SymptomDelayed, "heart-beat", "Sends heart-beats later than it promised, or not at all"))
	beatWithCR    = wrong(conformance.SymptomMalformed, "heart-beat", "Sends heart-beats as CR LF in a STOMP 1.1 session").After(wire.CRLFBefore12)
)

// stopsServing is the symptom of a target that is alive, and fails a new session after something that one client did.
func stopsServing(after string) conformance.Symptom {
	return wire.Fault(conformance.SymptomCloses, wire.OtherClients, conformance.Crashes, "Stops serving other clients").For("after " + after)
}

// inMode words an ack mode for a headline.
func inMode(mode string) string { return "in " + mode + " mode" }
