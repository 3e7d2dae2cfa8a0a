// Command assay is the testee for Assay's own client, as a process like every other: spec/testee.md says what it
// does. The suite runs package testee inside its own process when no command is named.
package main

import (
	"context"
	"flag"
	"fmt"
	"net"
	"os"

	"github.com/assay/assay/conformance/internal/suite/testee"
)

func main() {
	ws := flag.Bool("ws", false, "connect over WebSocket")
	flag.Parse()
	address := net.JoinHostPort(os.Getenv("ASSAY_HOST"), os.Getenv("ASSAY_PORT"))
	if *ws {
		address = os.Getenv("ASSAY_URL")
	}
	if err := testee.Run(context.Background(), address); err != nil {
		fmt.Fprintln(os.Stderr, "testee-assay:", err)
		os.Exit(1)
	}
}
