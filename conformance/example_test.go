package conformance_test

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec"
)

// runOnEchoServer runs one case of a suite with two laws, and prints its verdict.
func runOnEchoServer(run func(context.Context, *conformance.T)) {
	address, stop, err := peer.Listen(func(c *net.TCPConn, _ <-chan struct{}) { _, _ = io.Copy(c, c) })
	if err != nil {
		log.Fatal(err)
	}
	defer stop()
	suite := &conformance.Suite{
		Name: "echo", Protocol: "echo", Schemes: []string{"tcp"},
		Laws: []spec.Law{
			{ID: "ECHO-DATA-001", Level: spec.Must, Title: "Every byte comes back"},
			{ID: "ECHO-DATA-002", Level: spec.Should, Title: "Bytes come back in one piece"},
		},
		Cases: []conformance.Case{{ID: "echo/server/example", Laws: []string{"ECHO-DATA-001", "ECHO-DATA-002"}, Run: run}},
	}
	target, _ := conformance.ParseTarget("tcp://" + address)
	res, err := conformance.Run(context.Background(), suite, conformance.Config{Target: target})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("%s %q\n", res.Cases[0].Verdict, res.Cases[0].Reason)
}

func ExampleT_Dial() {
	runOnEchoServer(func(ctx context.Context, t *conformance.T) {
		conn, name := t.Dial("client"), t.Unique("word")
		t.Cleanup(func() { _, _ = conn.Write([]byte("bye")) })
		_, _ = conn.Write([]byte(name))
		chunk, ok := conn.Next(ctx, time.Now().Add(t.Timing().Reply))
		if !ok {
			end, _ := conn.Ending()
			t.Missed(conformance.Break{Law: "ECHO-DATA-001", Reason: "what is sent comes back", Expected: name}, end)
		}
		t.Equal("ECHO-DATA-001", "what is sent comes back", name, string(chunk.Data))
	})
	// Output: pass ""
}

// The level of the law decides the verdict.
func ExampleT_Check() {
	runOnEchoServer(func(_ context.Context, t *conformance.T) {
		pieces := 2
		t.Check(pieces == 1, "ECHO-DATA-002", "a short write comes back whole", "1 piece", fmt.Sprint(pieces, " pieces"))
	})
	// Output: lax "a short write comes back whole"
}

// A headline is the title of the defect in reports.
func ExampleT_Expect() {
	runOnEchoServer(func(_ context.Context, t *conformance.T) {
		sent, got := " a", "a"
		t.Expect(got == sent, conformance.Break{
			Law: "ECHO-DATA-001", Reason: "spaces come back", Expected: sent, Seen: got, Symptom: conformance.Symptom{Headline: "Trims spaces"},
		})
	})
	// Output: fail "spaces come back"
}

func ExampleT_Chose() {
	runOnEchoServer(func(_ context.Context, t *conformance.T) {
		t.Note("largest write", "%d bytes", 4096)
		t.Chose("ECHO-DATA-002", "a long write comes back in pieces", "3 pieces")
	})
	// Output: info "a long write comes back in pieces"
}

func ExampleT_Unsupported() {
	runOnEchoServer(func(_ context.Context, t *conformance.T) { t.Unsupported("the server has no %s", "UDP port") })
	// Output: unsupported "the server has no UDP port"
}

func ExampleT_Inconclusive() {
	runOnEchoServer(func(_ context.Context, t *conformance.T) { t.Inconclusive("the server wants a login") })
	// Output: inconclusive "the server wants a login"
}
