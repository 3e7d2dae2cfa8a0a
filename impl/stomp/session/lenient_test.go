package session_test

import (
	"strings"
	"testing"

	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/impl/stomp/session"
)

var lenient = session.Config{Lenient: true}

func TestLenientHeartBeats(t *testing.T) {
	p := beating(t, lenient, "1000,0", "0,1000")
	p.tick(499, "")
	p.tick(500, "\n")

	p = beating(t, lenient, "0,1000", "1000,0")
	p.tick(3100, "")
	p.exceeds(p.tickCloses(3101, session.ReasonTimeout, "STOMP-HEARTBEAT-011"), 3100, 3101)

	p = beating(t, session.Config{Lenient: true, Tolerance: 5}, "0,1000", "1000,0")
	p.tickCloses(1006, session.ReasonTimeout, "STOMP-HEARTBEAT-011")

	p = beating(t, lenient, "0,2147483647", "1,0")
	p.tick(2147483647, "")
}

func TestExcusedSilenceDoesNotCount(t *testing.T) {
	p := beating(t, session.Config{}, "0,1000", "1000,0")
	p.s.Excuse(5000)
	p.tick(6100, "")
	p.exceeds(p.tickCloses(6101, session.ReasonTimeout, "STOMP-HEARTBEAT-011"), 1100, 1101)
	p.s.Excuse(7000)
	p.closed()
}

func TestOnlyArtemisIsKeptAlive(t *testing.T) {
	for server, want := range map[string]string{"ActiveMQ-Artemis/2.57.0": "\n", "coilmq/1.0": ""} {
		p := dial(t, lenient, "1.2")
		p.receive("CONNECTED\nversion:1.2\nserver:"+server+"\n\n\x00", session.Connected)
		p.tick(19_999, "")
		p.tick(20_000, want)
	}
}

func TestRedeliveryTakesThePlaceOfTheUnsettledOne(t *testing.T) {
	p := with(t, lenient, "1.2", "SUBSCRIBE id=s destination=/q ack=client")
	p.deliver("s", "a", "b", "a")
	p.pending(2)
	p.say("ACK id=b")
	p.pending(1)
	p.say("ACK id=a")
	p.pending(0)
}

func TestUnsubscribeGivesDeliveriesBack(t *testing.T) {
	p := with(t, lenient, "1.2", "SUBSCRIBE id=s destination=/q ack=client", "BEGIN transaction=t")
	p.deliver("s", "a", "b")
	p.say("ACK id=a transaction=t", "UNSUBSCRIBE id=s receipt=r")
	p.deliver("s", "c")
	p.pending(1)
	p.refuseLine("ACK id=b", session.ReasonAckID, "STOMP-ACK-006")
	p.hear("RECEIPT receipt-id=r")
	p.say("COMMIT transaction=t", "SUBSCRIBE id=s destination=/q ack=client")
	p.pending(0)
}

func TestMessageAfterTheEndOfItsSubscriptionIsSkipped(t *testing.T) {
	const late = "MESSAGE\nsubscription:s\nmessage-id:1\ndestination:/q\n\n\x00"
	p := with(t, lenient, "1.2", "SUBSCRIBE id=s destination=/q", "UNSUBSCRIBE id=s")
	p.receive(late)
	p.receive("ERROR\nmessage:Subscription not found\n\nThere is no current subscription with tag 'T_s'.\x00")
	p.state(session.Active)
	p.receive("ERROR\n\n\x00ERROR\n\n\x00", session.ServerError)

	active(t, lenient, "1.2").closes(late, session.ReasonMessage, "STOMP-SUBSCRIBE-014")
}

func TestFramesBoundBothDirections(t *testing.T) {
	p := with(t, session.Config{Frames: frame.Limits{Line: 101, Headers: 8, Body: 2 << 20, Events: 8}}, "1.2", "SUBSCRIBE id=s destination=/q")
	f := frame.New(frame.SEND, "destination", "/q", "k", strings.Repeat(":", 49))
	f.Body = make([]byte, 2<<20)
	p.send(f)
	f.Headers[1].Value += ":"
	p.refuse(f, session.ReasonHeaderPair, "STOMP-LIMIT-009")
	p.receive("MESSAGE\nsubscription:s\nmessage-id:1\ndestination:/q\n\n"+strings.Repeat("x", 2<<20)+"\x00", session.Message)

	if (session.Config{Frames: frame.Limits{Body: 1}}).Validate() == nil {
		t.Error("a line limit of 0 is accepted")
	}
}
