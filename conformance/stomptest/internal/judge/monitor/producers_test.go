package monitor

import (
	"strings"
	"testing"
)

const (
	twoQueues = "a=1.2; a>SUBSCRIBE|id:s|destination:/queue/a; a>SUBSCRIBE|id:t|destination:/queue/b; a>SEND|destination:/queue/a; "
	onOther   = "a<MESSAGE|destination:/queue/a|subscription:t|message-id:1"
	onOwn     = "a<MESSAGE|destination:/queue/a|subscription:s|message-id:2"

	gotOne = "a=1.2; a>SUBSCRIBE|id:s|destination:/queue/a|ack:client-individual; a>SEND|destination:/queue/a; " + onOwn + "|ack:k; "
	acked  = gotOne + "a>ACK|id:k|receipt:r; a<RECEIPT|receipt-id:r; "
	toNext = "a,; b=1.2; b>SUBSCRIBE|id:n|destination:/queue/a; b<MESSAGE|destination:/queue/a|subscription:n|message-id:3"

	wrongSubscription = "server SUBSCRIBE-010 Delivers a message on a subscription to another destination"
	returns           = "server SUBSCRIBE-007 Redelivers a message that was acknowledged"
)

// knownProducers are scripts with their finding where all producers are known. Otherwise they have none.
var knownProducers = [][2]string{
	{twoQueues + onOther, wrongSubscription},
	{twoQueues + onOther + "; " + onOwn, wrongSubscription + " (lax)"},
	{twoQueues + strings.Replace(onOther, "/a", "/b", 1), wrongSubscription + " (lax)"},
	{twoQueues + onOwn + "; " + strings.Replace(onOther, "/a", "/b", 1), ""}, // a dead letter
	{strings.Replace(twoQueues, "/queue/b", "/queue/*", 1) + onOther, ""},
	{strings.Replace(twoQueues, "/queue/b", "/amq/queue/a", 1) + onOther, ""},
	{twoQueues + "a>SEND|destination:/exchange/e; " + onOther, ""},
	{twoQueues + onOwn + "; " + onOwn, "server SEND-004 Delivers a message twice"},
	{twoQueues + "a>SEND|destination:/exchange/e; " + onOwn + "; " + onOwn, ""},

	{acked + onOwn + "|ack:l", returns},
	{acked + toNext, returns},
	{strings.ReplaceAll(acked+toNext, "/queue/", "/topic/"), returns + " (lax)"},
	{strings.Replace(acked+toNext, "id:n|", "id:n|durable:true|", 1), ""},
	{strings.ReplaceAll(strings.Replace(acked, "ACK|id:k", "ACK|message-id:2|subscription:s", 1)+toNext, "=1.2", "=1.1"), returns},
	{gotOne + "a>BEGIN|transaction:x; a>ACK|id:k|transaction:x; a>COMMIT|transaction:x|receipt:r; a<RECEIPT|receipt-id:r; " + toNext, returns},
	{gotOne + "a>BEGIN|transaction:x; a>ACK|id:k|transaction:x|receipt:r; a<RECEIPT|receipt-id:r; " + toNext, ""},
	{gotOne + "a>ACK|id:k|receipt:r; " + toNext, ""},
	{gotOne + "a>NACK|id:k|receipt:r; a<RECEIPT|receipt-id:r; " + toNext, ""},
	{acked + "a>SEND|destination:/queue/a; " + toNext, ""},
	{"b=1.2; b>SUBSCRIBE|id:n|destination:/queue/a; " + acked + "b<MESSAGE|destination:/queue/a|subscription:n|message-id:3", ""},
	{
		strings.Replace(gotOne, "client-individual", "client", 1) + "a>SEND|destination:/queue/a|content-length:1||x; " +
			"a<MESSAGE|destination:/queue/a|subscription:s|message-id:9|ack:l|content-length:1||x; a>ACK|id:l|receipt:r; a<RECEIPT|receipt-id:r; " + toNext,
		"server SUBSCRIBE-006 Redelivers a message that was acknowledged",
	},
}

func TestAMessageThatNobodySentRefutesTheDeclaration(t *testing.T) {
	script := subscribed + aMessage + "9|content-length:1||z; " + inTransaction + "b>ABORT|transaction:t; " + ordered
	if _, found := play(Config{AllProducers: true}, script, whole); found != nil {
		t.Error(told(found))
	}
}
