package virtual

import (
	"bytes"
	"io"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
)

// Distant returns an address at which a server is reached with a fixed latency in each direction. A pause ends, so that a repeat clears
// the target; one that is far away or busy is slow in every repeat.
func Distant(t testing.TB, address string, latency time.Duration) string {
	return delayed(t, address, func(bool) time.Time { return time.Now().Add(latency) })
}

// Busy returns an address at which a server seems to run on a machine that is slow throughout. Each read and write takes about cost of
// one processor that all connections share, so that the server falls behind as more is asked of it. The seed draws the times.
func Busy(t testing.TB, address string, cost time.Duration, seed uint64) string {
	var (
		mu   sync.Mutex
		free time.Time
		r    = rand.New(rand.NewPCG(seed, 0))
	)
	return delayed(t, address, func(first bool) time.Time {
		mu.Lock()
		defer mu.Unlock()
		free = time.Now().Add(max(0, time.Until(free)))
		// As on real servers a greeting is cheap, so that its round trip says little about the rest.
		if !first {
			free = free.Add(time.Duration(r.ExpFloat64() * float64(cost)))
		}
		return free
	})
}

// delayed relays to a server. due says when bytes that have just been read go on; first marks the first read of each direction.
func delayed(t testing.TB, address string, due func(first bool) time.Time) string {
	return Serve(t, func(client network.Conn) {
		server, err := network.Dial(TargetContext(t), address)
		if err != nil {
			return
		}
		defer server.Close()
		var back sync.WaitGroup
		back.Go(func() { delay(client, server, due) })
		delay(server, client, due)
		back.Wait()
	})
}

// delay copies what one side sends, and how it ends, when that is due.
func delay(to, from network.Conn, due func(first bool) time.Time) {
	type piece struct {
		data []byte
		err  error
		due  time.Time
	}
	pieces := make(chan piece, 1<<10)
	go func() {
		defer close(pieces)
		buffer := make([]byte, 64<<10)
		for first := true; ; first = false {
			n, err := from.Read(buffer)
			pieces <- piece{bytes.Clone(buffer[:n]), err, due(first)}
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
