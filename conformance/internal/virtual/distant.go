package virtual

import (
	"bytes"
	"io"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/network"
)

// Distant returns an address at which a server is reached with a fixed latency in each direction. A pause ends, so that a repeat clears
// the target; one that is far away or busy is slow in every repeat.
func Distant(t testing.TB, address string, latency time.Duration) string {
	return Serve(t, func(client network.Conn) {
		server, err := network.Dial(TargetContext(t), address)
		if err != nil {
			return
		}
		defer server.Close()
		var back sync.WaitGroup
		back.Go(func() { delay(client, server, latency) })
		delay(server, client, latency)
		back.Wait()
	})
}

// delay copies what one side sends, and how it ends, a fixed time later.
func delay(to, from network.Conn, by time.Duration) {
	type piece struct {
		data []byte
		err  error
		due  time.Time
	}
	pieces := make(chan piece, 1<<10)
	go func() {
		defer close(pieces)
		buffer := make([]byte, 64<<10)
		for {
			n, err := from.Read(buffer)
			pieces <- piece{bytes.Clone(buffer[:n]), err, time.Now().Add(by)}
			if err != nil {
				return
			}
		}
	}()
	for p := range pieces {
		time.Sleep(time.Until(p.due))
		_, _ = to.Write(p.data) // a broken connection shows in the other direction
		if p.err == io.EOF {
			_ = to.CloseWrite()
		} else if p.err != nil {
			_ = network.Reset(to)
		}
	}
}
