package diagnosis

import (
	"testing"

	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
)

func TestTheTopicOfAProgramIsATopicOfTheReference(t *testing.T) {
	ref, err := reference.Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer ref.Stop()
	send := func(frame, answer string) repro.Step {
		return repro.Step{Conn: "a", Do: repro.Send, Text: repro.TextOf(frame + "\n\n\x00"), Match: repro.Matching(answer)}
	}
	for destination, copies := range map[string]int{"/topic/{t1}": 2, "topic.{t1}": 2, "{t1}": 2, "queue.{q1}": 1} {
		r := &repro.Repro{
			Scheme: "tcp",
			Names: []repro.Name{
				{Token: "t1", Text: "t", Unique: true},
				{Token: "q1", Text: "q", Unique: true},
				repro.FromEnvironment("STOMP", "login"),
				repro.FromEnvironment("STOMP", "passcode"),
			},
			Steps: []repro.Step{
				{Conn: "a", Do: repro.Open},
				send("CONNECT\naccept-version:1.2\n{login}{passcode}host:localhost", "CONNECTED"),
				send("SUBSCRIBE\nid:1\ndestination:"+destination+"\nreceipt:r1", "RECEIPT\nreceipt-id:r1"),
				send("SUBSCRIBE\nid:2\ndestination:"+destination+"\nreceipt:r2", "RECEIPT\nreceipt-id:r2"),
				send("SEND\ndestination:"+destination+"\nreceipt:r3", "RECEIPT\nreceipt-id:r3"),
			},
			Expect: repro.Expectation{Conn: "a", Match: repro.Matching("MESSAGE").Times(2), Wanted: true, Millis: 1000},
		}
		if got := playOnReference(t.Context(), r, ref).Received["a"].Count(repro.Matching("MESSAGE")); got != copies {
			t.Errorf("two subscriptions to %s get %d messages, want %d", destination, got, copies)
		}
	}
}
