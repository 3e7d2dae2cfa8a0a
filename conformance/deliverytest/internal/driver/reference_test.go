package driver

import (
	"net"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
)

type eventLog chan string

func (l eventLog) Got(text string)    { l <- "got " + text }
func (l eventLog) Acked(text string)  { l <- "acked " + text }
func (l eventLog) Failed(text string) { l <- "failed " + text }
func (l eventLog) Gap()               { l <- "gap" }

// The receiver is ready once it has stored its accept, which a sender that listens may learn of much later.
func TestReferenceHoldsAMessageUntilItsObjectIsAccepted(t *testing.T) {
	virtual.Test(t, holdsAMessage)
}

func holdsAMessage(t *testing.T) {
	ctx := virtual.TargetContext(t)
	free, err := network.Listen(ctx, "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	e := Endpoint{Host: "127.0.0.1", Port: free.Addr().(*net.TCPAddr).Port, Listen: true}
	free.Close()
	sender, receiver := make(eventLog, 1), make(eventLog, 1)
	send, err := Substrate{}.Sender(ctx, e, sender)
	if err != nil {
		t.Fatal(err)
	}
	go send("m1")
	select {
	case event := <-sender:
		t.Fatalf("without a receiver: %s", event)
	case <-time.After(100 * time.Millisecond):
	}
	e.Listen = false
	if err := (Substrate{}).Receiver(ctx, e, receiver); err != nil {
		t.Fatal(err)
	}
	if event := <-sender; event != "acked m1" {
		t.Fatalf("the sender has: %s", event)
	}
	if event := <-receiver; event != "got m1" {
		t.Errorf("the receiver has: %s", event)
	}
}
