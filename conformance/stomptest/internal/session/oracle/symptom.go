package oracle

import (
	"cmp"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// Absences are the symptoms of something owed that does not come, by the law that says why it was owed.
var Absences = map[string]conformance.Symptom{
	"STOMP-RECEIPT-001":   monitor.Fault(conformance.SymptomMissing, "RECEIPT", conformance.Misbehaves, "Sends no RECEIPT"),
	"STOMP-TX-003":        monitor.Lost,
	"STOMP-TX-004":        monitor.AckOutsideTx,
	"STOMP-SUBSCRIBE-006": monitor.Fault(conformance.SymptomMissing, "ACK", conformance.LosesData, "A cumulative ACK also acknowledges messages that it does not cover, which are lost").After(monitor.AckCrosses, monitor.AckCoversMore),
	"STOMP-SUBSCRIBE-007": monitor.Fault(conformance.SymptomMissing, "ACK", conformance.LosesData, "An individual ACK also acknowledges other messages, which are lost").After(monitor.IndividualIsCumulative, monitor.AckCoversMore),
	"STOMP-SUBSCRIBE-008": monitor.Fault(conformance.SymptomMissing, "redelivery", conformance.LosesData, "Loses a message that was not acknowledged"),
}

// surpluses are the symptoms of a frame that the model does not allow, by the law that it breaks.
var surpluses = map[string]conformance.Symptom{
	"STOMP-CONNECT-007":     monitor.Fault(conformance.SymptomUnexpected, "CONNECTED", conformance.Misbehaves, "Does not begin a session with exactly one CONNECTED"),
	"STOMP-ERROR-004":       monitor.Fault(conformance.SymptomChanged, "receipt-id of ERROR", conformance.Misbehaves, "ERROR has the receipt-id of a frame that did not cause it"),
	"STOMP-SEND-004":        monitor.CompareBody("a", "b"),
	"STOMP-SUBSCRIBE-002":   monitor.WrongSubscription,
	"STOMP-SUBSCRIBE-004":   monitor.AutoUnsettled,
	"STOMP-SUBSCRIBE-005":   monitor.AckIgnored,
	"STOMP-SUBSCRIBE-006":   monitor.AckIgnored.For("in client mode").After(monitor.AckCoversLess),
	"STOMP-SUBSCRIBE-007":   monitor.AckIgnored.For("in client-individual mode"),
	"STOMP-SUBSCRIBE-008":   monitor.Twice,
	"STOMP-SUBSCRIBE-010":   monitor.WrongSubscription,
	"STOMP-UNSUBSCRIBE-002": monitor.Unsubscribed,
	"STOMP-UNSUBSCRIBE-003": monitor.Unsubscribed,
	"STOMP-NACK-002":        monitor.NackCoversMore,
	"STOMP-TX-003":          monitor.BeforeCommit,
	"STOMP-TX-004":          monitor.CommitDropsAck,
	"STOMP-TX-005":          monitor.AfterLeaving,
}

// symptom says what the target did in sending f, which breaks law.
func (b *book) symptom(law string, conn int, f *codec.Frame) conformance.Symptom {
	switch p := b.posts[string(f.Body)]; {
	case law == "STOMP-TX-003" && p.fate == postAborted:
		return monitor.AfterAbort
	case law == "STOMP-SEND-004" && p != nil:
		return monitor.Twice
	}
	receipts := map[receiptState]conformance.Symptom{neverAsked: monitor.UnaskedReceipt, receiptAnswered: monitor.SecondReceipt, receiptRefused: monitor.ReceiptAndError}
	return cmp.Or(surpluses[law], receipts[b.session(conn).receipts[f.Get("receipt-id")]])
}
