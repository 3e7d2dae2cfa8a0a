package monitor

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// Fault returns a symptom.
func Fault(kind conformance.SymptomKind, subject string, harm conformance.Consequence, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: harm, Headline: headline}
}

// Symptoms that the monitor, the ledger and the cases name.
var (
	Twice          = Fault(conformance.SymptomDuplicate, "", conformance.LosesData, "Delivers a message twice")
	Lost           = Fault(conformance.SymptomMissing, "", conformance.LosesData, "Does not deliver a message")
	BeforeCommit   = Fault(conformance.SymptomUnexpected, "transaction", conformance.LosesData, "Delivers a message sent in a transaction before its COMMIT")
	AfterAbort     = Fault(conformance.SymptomUnexpected, "ABORT", conformance.LosesData, "Delivers the messages of an aborted transaction").After(BeforeCommit)
	AfterLeaving   = Fault(conformance.SymptomUnexpected, "DISCONNECT", conformance.LosesData, "Delivers the messages of an uncommitted transaction at the end of its connection").After(BeforeCommit)
	Unsubscribed   = Fault(conformance.SymptomUnexpected, "UNSUBSCRIBE", conformance.LosesData, "Goes on delivering to a subscription after UNSUBSCRIBE")
	KeepsDeparted  = Fault(conformance.SymptomMissing, "reset", conformance.LosesData, "Goes on giving a queue's messages to a consumer whose connection was reset")
	SecondReceipt  = Fault(conformance.SymptomDuplicate, "RECEIPT", conformance.Misbehaves, "Sends a RECEIPT twice").After(WrongReceiptID)
	UnaskedReceipt = Fault(conformance.SymptomUnexpected, "RECEIPT", conformance.Misbehaves, "Sends a RECEIPT that no frame asked for")
	WrongReceiptID = Fault(conformance.SymptomChanged, "receipt-id", conformance.Misbehaves, "The receipt-id of a RECEIPT is not the receipt of the frame")
	PackedFrames   = conformance.Symptom{Cause: "needs packed"}
	RawColonIn10   = conformance.Symptom{Cause: "needs raw colon in 1.0"}
	NoErrorAtAll   = conformance.Symptom{Cause: "no ERROR at all"}
	SplitFrames    = conformance.Symptom{Cause: "needs split"}
	SameMessageID  = Fault(conformance.SymptomDuplicate, "message-id", conformance.Misbehaves, "Gives different messages the same message-id")
	WrongLength    = Fault(conformance.SymptomWrongLength, "content-length", conformance.LosesData, "Sends a content-length that is not the length of the body")
	Unterminated   = Fault(conformance.SymptomMalformed, "NUL", conformance.LosesData, "Sends a frame without its closing NUL")
	EscapedCR      = Fault(conformance.SymptomMalformed, `\r`, conformance.LosesData, `Sends the STOMP 1.2 escape \r to a 1.1 subscriber`)
	CRLFBefore12   = Fault(conformance.SymptomMalformed, "EOL", conformance.Misbehaves, "Ends lines with CR LF in a STOMP 1.0 or 1.1 session")
	EndsSession    = Fault(conformance.SymptomRefused, "", conformance.RefusesValid, "Ends a session in which all frames were valid")
	commitLoses    = conformance.Symptom{Cause: Lost.Headline + " needs transaction"}
	StaysOpen      = Fault(conformance.SymptomStaysOpen, "ERROR", conformance.Misbehaves, "Keeps the connection open after ERROR")
)

// Symptoms of a subscriber whose session is ended in answer to none of its frames.
var (
	EndsSubscriber  = At("ERROR", Fault(conformance.SymptomRefused, "", conformance.RefusesValid, "Ends a healthy subscriber's connection with ERROR"))
	DropsSubscriber = Fault(conformance.SymptomRefused, "", conformance.RefusesValid, "Drops a healthy subscriber's connection")
)

// DeliversUnfinished is the symptom of a MESSAGE whose SEND never came to its end.
var DeliversUnfinished = At("MESSAGE", Fault(conformance.SymptomAccepted, "NUL", conformance.LosesData, "Delivers a SEND that was cut off before its closing NUL"))

// Lacks is the symptom of a frame without a header that it must have.
func Lacks(command, header string) conformance.Symptom {
	s := Fault(conformance.SymptomMissing, header, conformance.Misbehaves, command+" has no "+header+" header")
	s.Evidence = command
	return s
}

// Uncounted is the symptom of a body without content-length.
var Uncounted = Fault(conformance.SymptomMissing, "content-length", conformance.Misbehaves, "Sends a body without content-length")

// UncountedNUL is Uncounted where it does harm.
var UncountedNUL = conformance.Symptom{
	Kind: conformance.SymptomMissing, Subject: "content-length", Consequence: conformance.LosesData, Cause: Uncounted.Headline, Evidence: "MESSAGE",
	Headline: "Sends a body with a NUL without content-length, so that it is cut there",
}

// ReceiptAndError is the symptom of a frame that gets both.
var ReceiptAndError = conformance.Symptom{
	Kind: conformance.SymptomUnexpected, Subject: "RECEIPT", Consequence: conformance.Misbehaves, InvalidInput: true, Evidence: "RECEIPT",
	Headline: "Sends a RECEIPT for a frame that it answers with ERROR",
}

// NotCarriedOut returns the faults of a target that does not carry out a command, and so does not check it either.
func NotCarriedOut(command string) []conformance.Symptom {
	return map[string][]conformance.Symptom{
		"UNSUBSCRIBE": {Unsubscribed}, "ACK": {AckIgnored}, "BEGIN": {BeforeCommit}, "ABORT": {BeforeCommit, AfterAbort},
		"COMMIT": {BeforeCommit, commitLoses},
	}[command]
}

// At returns s as shown by the line that starts with evidence.
func At(evidence string, s conformance.Symptom) conformance.Symptom {
	s.Evidence = evidence
	return s
}

// RenamesDestination is the symptom of a MESSAGE with another destination than its SEND.
var RenamesDestination = At("destination:", misbehaves(conformance.SymptomChanged, "destination", "The destination of a MESSAGE is not that of its SEND")).
	After(Lacks("MESSAGE", "destination"))

// Symptoms of the headers by which an ACK names a message.
var (
	WrongSubscription = Fault(conformance.SymptomChanged, "subscription", conformance.Misbehaves, "The subscription header of a MESSAGE is not the id of its subscription")
	// Misnamed are the faults after which an ACK cannot name its message.
	Misnamed = []conformance.Symptom{SameMessageID, SameAck, WrongSubscription, Lacks("MESSAGE", "message-id"), Lacks("MESSAGE", "subscription"), Lacks("MESSAGE", "ack")}
	SameAck  = Fault(conformance.SymptomDuplicate, "ack", conformance.Misbehaves, "Gives unacknowledged messages the same ack header").After(SameMessageID)
)

// unusedByAck are those of Misnamed that concern a header which an ACK of a version does not have.
var unusedByAck = map[string][]conformance.Symptom{
	"1.0": {SameAck, Lacks("MESSAGE", "ack"), WrongSubscription, Lacks("MESSAGE", "subscription")},
	"1.1": {SameAck, Lacks("MESSAGE", "ack")},
	"1.2": {WrongSubscription, Lacks("MESSAGE", "message-id"), Lacks("MESSAGE", "subscription")},
}

// InVersion returns a symptom that follows from [Misnamed] without those of them that cannot explain it in a version.
func InVersion(s conformance.Symptom, version string) conformance.Symptom {
	if !strings.Contains(s.ExplainedBy, conformance.Symptom{}.After(Misnamed...).ExplainedBy) {
		return s
	}
	unused := strings.Split(conformance.Symptom{}.After(unusedByAck[version]...).ExplainedBy, "\n")
	s.ExplainedBy = strings.Join(slices.DeleteFunc(strings.Split(s.ExplainedBy, "\n"), func(name string) bool { return slices.Contains(unused, name) }), "\n")
	return s
}

// Symptoms of ACK and NACK, which fixed cases and generated sessions share.
var (
	AckIgnored             = At("ACK", Fault(conformance.SymptomDuplicate, "ACK", conformance.LosesData, "Redelivers a message that was acknowledged")).After(Misnamed...)
	AutoUnsettled          = At("MESSAGE", Fault(conformance.SymptomDuplicate, "auto", conformance.LosesData, "Redelivers messages of a subscription whose ack mode is auto or not given"))
	AckCoversMore          = At("ACK", Fault(conformance.SymptomMissing, "ACK", conformance.LosesData, "An ACK also acknowledges later messages, which are lost"))
	AckCoversLess          = At("ACK", Fault(conformance.SymptomDuplicate, "cumulative ACK", conformance.LosesData, "An ACK in client mode does not cover earlier messages, which are redelivered")).After(AckIgnored)
	IndividualIsCumulative = At("ACK", Fault(conformance.SymptomMissing, "individual ACK", conformance.LosesData,
		"An ACK in client-individual mode also acknowledges earlier messages, which are lost")).After(AckCoversMore)
	AckCrosses     = At("ACK", Fault(conformance.SymptomMissing, "cumulative ACK", conformance.LosesData, "A cumulative ACK also acknowledges other subscriptions' messages, which are lost"))
	NackCoversLess = At("NACK", Fault(conformance.SymptomMissing, "NACK", conformance.Misbehaves, "NACK in client mode does not cover earlier messages")).After(AckCoversLess)
	NackCoversMore = At("NACK", Fault(conformance.SymptomDuplicate, "NACK", conformance.LosesData, "NACK also rejects messages that it does not cover"))
	AckOutsideTx   = At("ACK", Fault(conformance.SymptomMissing, "transactional ACK", conformance.LosesData, "An ACK in a transaction takes effect without its COMMIT")).After(BeforeCommit, AfterAbort)
	CommitDropsAck = At("COMMIT", Fault(conformance.SymptomDuplicate, "transactional ACK", conformance.LosesData, "An ACK in a transaction has no effect after COMMIT, so the message is redelivered")).After(AckIgnored, commitLoses)
)
