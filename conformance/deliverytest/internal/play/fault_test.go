package play

import (
	"context"
	"testing"

	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
)

// Else the schedule would go on behind a link that the second fault holds, and blame the library for the silence.
func TestAReconnectCountsThatTheNextFaultHasCutAlready(t *testing.T) {
	link, err := proxy.Listen(t.Context(), proxy.Config{Log: func(proxy.Record) {}})
	if err != nil {
		t.Fatal(err)
	}
	defer link.Close()
	link.Arm(proxy.Fault{At: 80})
	link.Break()
	ended, end := context.WithCancel(t.Context())
	end()
	if r := (&run{Setup: &Setup{}}); !r.awaitReconnect(ended, link) {
		t.Error("it is taken for no reconnect")
	}
}
