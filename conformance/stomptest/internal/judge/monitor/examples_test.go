package monitor

import (
	"slices"
	"strconv"
	"strings"
	"testing"
)

// These sessions have each example frame of the three specifications, with its headers in that order and spacing, and values of our own.
var examples = map[string]string{
	"1.0": "a>CONNECT|login: ada|passcode:lovelace; a<CONNECTED|session: 41; " +
		"a>SUBSCRIBE|destination: /queue/invoices|ack: client; " +
		"a>SEND|destination:/queue/invoices||first invoice|; " +
		"a<MESSAGE|destination:/queue/invoices|message-id: m1||first invoice|; " +
		"a>BEGIN|transaction: t1; a>ACK|message-id: m1|transaction: t1; a>COMMIT|transaction: t1; " +
		"a>BEGIN|transaction: t2; a>ABORT|transaction: t2; " +
		"a>SEND|destination:/queue/invoices|receipt:r1||second invoice; a<RECEIPT|receipt-id:r1; " +
		"a>UNSUBSCRIBE|destination: /queue/invoices; " +
		"a<ERROR|message: unreadable packet||It was:|-----|MESSAGE|destined:/queue/invoices||third invoice|-----|It has no destination.|; " +
		"a>DISCONNECT",
	"1.0, padded by the server alone": "a=1.0; a>SUBSCRIBE|destination:/queue/invoices|id:s|ack:client|receipt:r1; a<RECEIPT|receipt-id: r1; " +
		"a<MESSAGE|destination: /queue/invoices|subscription: s|message-id: m1|content-length: 1||x; a>ACK|message-id:m1",
	"1.0, padded by the client alone": "a=1.0; a>SUBSCRIBE|destination: /queue/invoices|id: s|ack: client|receipt: r1; a<RECEIPT|receipt-id:r1; " +
		"a<MESSAGE|destination:/queue/invoices|subscription:s|message-id:m1; a>ACK|message-id: m1; a>UNSUBSCRIBE|id:s",
	"1.1":                           later("1.1", "", "subscription:3|message-id:042"),
	"1.2":                           later("1.2", "|ack:9042", "id:9042"),
	"an unknown version is offered": "a>CONNECT|accept-version:1.0,1.1,3.0|host:mq.example; a<CONNECTED|version:1.1",
	"no version in common":          "a>CONNECT|accept-version:1.0|host:mq.example; a<ERROR|version:1.2,3.1|content-type:text/plain||We speak 1.2 3.1; a.",
	"heart-beats":                   "a>CONNECT|accept-version:1.2|host:h|heart-beat:900,700; a<CONNECTED|version:1.2|heart-beat:800,600|server:Relay/4.0.2",
	"media types": "a=1.2; a>SEND|destination:q|content-type:text/plain;\tcharset=utf-8; a>SEND|destination:q|content-type:text/html;charset=utf-16; " +
		`a>SEND|destination:q|content-type:application/xml;x="a\\"b;c"; a>SEND|destination:q|content-type:text/plain;charset=us-ascii (plain)`,
}

func later(version, ackHeader, named string) string {
	message := "a<MESSAGE|subscription:3|message-id:042|destination:/queue/invoices" + ackHeader + "|content-type:text/plain|colour:red|colour:blue||first invoice; "
	report := "It was:|-----|MESSAGE|destined:/queue/invoices|receipt:r2||third invoice|-----|It has no destination.|"
	return "a>CONNECT|accept-version:" + version + "|host:mq.example; a<CONNECTED|version:" + version + "; " +
		"a>SUBSCRIBE|id:3|destination:/queue/invoices|ack:client; " +
		"a>SEND|destination:/queue/invoices|content-type:text/plain||first invoice|; " + strings.Replace(message, "invoice; ", "invoice|; ", 1) +
		"a>BEGIN|transaction:t1; a>NACK|" + named + "|transaction:t1; a>ABORT|transaction:t1; " +
		"a>BEGIN|transaction:t2; a>ACK|" + named + "|transaction:t2; a>COMMIT|transaction:t2; " +
		"a>SEND|destination:/queue/invoices|receipt:r1||second invoice; a<RECEIPT|receipt-id:r1; " +
		"a>UNSUBSCRIBE|id:3; a>DISCONNECT|receipt:88; a<RECEIPT|receipt-id:88; a,; " +
		"b=" + version + "; b<ERROR|receipt-id:r2|content-type:text/plain|content-length:" + strconv.Itoa(len(report)) + "|message: unreadable frame||" + report + "; b."
}

func TestExamplesOfTheSpecificationsBreakNoMust(t *testing.T) {
	// The examples leave out what their own text only recommends.
	recommended := []string{"STOMP-BODY-007", "STOMP-ERROR-003"}
	for name, script := range examples {
		for _, cfg := range []Config{{}, {Private: true, AllProducers: true}} {
			m, found := play(cfg, script, whole)
			found = slices.DeleteFunc(found, func(f Finding) bool { return slices.Contains(recommended, f.Law) })
			if frames := strings.Count(script, ">") + strings.Count(script, "<"); len(found) > 0 || m.frames < frames {
				t.Errorf("%s: %d of %d frames judged: %s", name, m.frames, frames, told(found))
			}
		}
	}
}

func TestCommandOfAnExtensionIsLaxInAWatch(t *testing.T) {
	const unknown = "Sends a frame with a command that the session's version does not have"
	for script, want := range map[string]string{
		"a=1.2; a>PING; a<PONG": "client FRAME-003 " + unknown + " (lax)",
		"a=1.1; a>XA_BEGIN2|transaction:t; a>COMMIT|transaction:t": "client FRAME-003 " + unknown + " (lax)",
		"a=1.2; a>send|destination:q":                              "client FRAME-003 " + unknown,
		"a=1.0; a>PING":                                            "client FRAME-002 " + unknown,
	} {
		if _, found := play(Config{Private: true}, script, whole); told(found) != want {
			t.Errorf("%q: %s", script, told(found))
		}
	}
}
