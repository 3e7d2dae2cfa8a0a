package property

import (
	"cmp"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// absences are the symptoms of something owed that does not come, by the law that says why it was owed.
var absences = map[string]conformance.Symptom{
	"STOMP-RECEIPT-001":   wire.Fault(conformance.SymptomMissing, "RECEIPT", conformance.Misbehaves, "Sends no RECEIPT"),
	"STOMP-TX-003":        wire.Lost.For("when it is in a transaction"),
	"STOMP-TX-004":        wire.AckOutsideTx,
	"STOMP-SUBSCRIBE-006": wire.Fault(conformance.SymptomMissing, "ACK", conformance.LosesData, "A cumulative ACK also acknowledges messages that it does not cover, which are lost").After(wire.AckCrosses, wire.AckCoversMore),
	"STOMP-SUBSCRIBE-007": wire.Fault(conformance.SymptomMissing, "ACK", conformance.LosesData, "An individual ACK also acknowledges other messages, which are lost").After(wire.IndividualIsCumulative, wire.AckCoversMore),
	"STOMP-SUBSCRIBE-008": wire.Fault(conformance.SymptomMissing, "redelivery", conformance.LosesData, "Loses a message that was not acknowledged"),
}

// surpluses are the symptoms of a frame that the model does not allow, by the law that it breaks.
var surpluses = map[string]conformance.Symptom{
	"STOMP-CONNECT-007":     wire.Fault(conformance.SymptomUnexpected, "CONNECTED", conformance.Misbehaves, "Does not begin a session with exactly one CONNECTED"),
	"STOMP-ERROR-004":       wire.Fault(conformance.SymptomChanged, "receipt-id of ERROR", conformance.Misbehaves, "ERROR has the receipt-id of a frame that did not cause it"),
	"STOMP-SEND-004":        wire.CompareBody("a", "b"),
	"STOMP-SUBSCRIBE-002":   wire.WrongSubscription,
	"STOMP-SUBSCRIBE-005":   wire.AckIgnored,
	"STOMP-SUBSCRIBE-006":   wire.AckIgnored.For("in client mode").After(wire.AckCoversLess),
	"STOMP-SUBSCRIBE-007":   wire.AckIgnored.For("in client-individual mode"),
	"STOMP-SUBSCRIBE-008":   wire.Twice,
	"STOMP-SUBSCRIBE-010":   wire.WrongSubscription,
	"STOMP-UNSUBSCRIBE-002": wire.Unsubscribed,
	"STOMP-UNSUBSCRIBE-003": wire.Unsubscribed,
	"STOMP-NACK-002":        wire.NackCoversMore,
	"STOMP-TX-003":          wire.BeforeCommit,
	"STOMP-TX-004":          wire.CommitDropsAck,
	"STOMP-TX-005":          wire.AfterLeaving,
}

// symptom says what the target did in sending f, which breaks law.
func (b *book) symptom(law string, conn int, f *wire.Frame) conformance.Symptom {
	if p := b.posts[string(f.Body)]; law == "STOMP-TX-003" && p.fate == postAborted {
		return wire.AfterAbort
	}
	receipts := map[receiptState]conformance.Symptom{neverAsked: wire.UnaskedReceipt, receiptAnswered: wire.SecondReceipt, receiptRefused: wire.ReceiptAndError}
	return cmp.Or(surpluses[law], receipts[b.session(conn).receipts[f.Get("receipt-id")]])
}
