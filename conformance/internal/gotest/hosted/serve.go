// Package hosted runs a server of a Go test in a second process of the test binary, which the runner restarts when the server dies.
//
// The two processes talk over a Unix socket: the second says where it serves, and then answers questions until the first hangs up.
package hosted

import (
	"context"
	"encoding/json"
	"net"
	"os"
	"os/signal"
	"syscall"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/descriptors"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/process/gauge"
)

// A Greeting is what a second process says once it serves.
type Greeting struct {
	Address string // HOST:PORT
	// Setup is equal in all processes whose server takes the same profile.
	Setup string
	// DialsOut says that the process has a connection to another, such as a database.
	DialsOut bool
}

// The questions.
const (
	askGauges = "gauges"
	askStacks = "stacks"
)

// dialTime lets a server connect to what it needs, which it may do in the background.
const dialTime = 30 * time.Millisecond

// serve greets the first process at its socket, and returns when that has no more use for this one.
func serve(t testing.TB, socket, address, setup string) {
	// A process that ends in order writes its coverage.
	ctx, stop := signal.NotifyContext(t.Context(), syscall.SIGTERM, os.Interrupt)
	defer stop()
	first, err := net.Dial("unix", socket)
	if err != nil {
		testlog.Of(t).Fatal(err)
	}
	defer first.Close()
	defer context.AfterFunc(ctx, func() { _ = first.Close() })()
	time.Sleep(dialTime)
	questions, answers := json.NewDecoder(first), json.NewEncoder(first)
	var answer any = Greeting{Address: address, Setup: setup, DialsOut: descriptors.Connection() != ""}
	for question := ""; answers.Encode(answer) == nil && questions.Decode(&question) == nil; {
		if question == askStacks {
			answer = WhereItWaits()
		} else {
			answer, _ = gauge.OfRuntime(ctx) // it never fails
		}
	}
}
