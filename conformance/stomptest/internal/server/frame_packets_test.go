package server

import (
	"io"
	"net"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
)

// readingLate is a busy broker, which drops the connection if one read brings exactly the text fatal.
func readingLate(t *testing.T, fatal string) conformance.Target {
	return proxied(t, broker.Config{}, func(_ *broker.Broker, client, server *net.TCPConn) {
		var wg sync.WaitGroup
		wg.Go(func() {
			_, _ = io.Copy(client, server)
			_ = client.CloseWrite()
		})
		buf := make([]byte, 1<<20)
		for {
			time.Sleep(2 * time.Millisecond) // the behaviour under test
			n, err := client.Read(buf)
			if err != nil || string(buf[:n]) == fatal {
				break
			}
			_, _ = server.Write(buf[:n])
		}
		_ = server.CloseWrite()
		wg.Wait()
	})
}

func TestSingleOctetsReachABusyBroker(t *testing.T) {
	t.Parallel()
	if runtime.GOOS != "linux" {
		t.Skip("only Linux tells whether a peer has read")
	}
	for fatal, want := range map[string]conformance.Verdict{"": conformance.Pass, "O": conformance.Fail} {
		t.Run(string(want), func(t *testing.T) {
			t.Parallel()
			cfg := conformance.Config{Target: readingLate(t, fatal)}
			if c := suitetest.One(t, Suite(), cfg, "stomp/server/frame/octet-by-octet@1.2"); c.Verdict != want {
				t.Errorf("want %s, got %s", want, suitetest.Told(c))
			}
		})
	}
}
