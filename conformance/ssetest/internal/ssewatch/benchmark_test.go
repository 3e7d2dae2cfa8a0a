package ssewatch

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dustin/go-humanize"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// BenchmarkWatch reports the throughput of a watch as a share of that of a plain TCP relay, between the same server and client. It
// also reports the live heap after a tenth of the traffic and after all of it.
func BenchmarkWatch(b *testing.B) {
	for _, shape := range []struct {
		name           string
		size, perFlush int
	}{{"100B-flushed", 100, 1}, {"100B-in-bulk", 100, 1000}, {"16KB-flushed", 16 << 10, 1}} {
		b.Run(shape.name, func(b *testing.B) {
			text := strings.Repeat("x", shape.size)
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Content-Type", "text/event-stream")
				for i := range b.N {
					fmt.Fprintf(w, "id: %d\ndata: %s\n\n", i, text)
					if (i+1)%shape.perFlush == 0 {
						w.(http.Flusher).Flush()
					}
				}
			}))
			defer server.Close()
			compareRelays(b, server)
		})
	}
}

func compareRelays(b *testing.B, server *httptest.Server) {
	// They take turns, so that other load on the machine slows both.
	const rounds = 10
	var plain, watched time.Duration
	var heaps []uint64
	plainAddress := plainRelay(b, server.Listener.Addr().String())
	cfg := conformance.Config{Target: suitetest.Target(b, server.URL)}
	res, err := conformance.Watch(b.Context(), Watcher(), cfg, conformance.WatchOptions{During: func(_ context.Context, address string) error {
		for range rounds {
			plain += readAll(b, plainAddress)
			watched += readAll(b, address)
			var stats runtime.MemStats
			runtime.GC()
			runtime.ReadMemStats(&stats)
			heaps = append(heaps, stats.HeapAlloc)
		}
		return nil
	}})
	if err != nil {
		b.Fatal(err)
	}
	lines := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Laws[0] == monitor.LawLines })]
	if want := humanize.Comma(int64(2*rounds*b.N)) + " times"; lines.Verdict != conformance.Pass || lines.Notes[0].Value != want {
		b.Fatalf("not every line was judged: %s %v, want %s", lines.Verdict, lines.Notes, want)
	}
	b.ReportMetric(float64(watched.Nanoseconds())/float64(rounds*b.N), "ns/op")
	b.ReportMetric(plain.Seconds()/watched.Seconds(), "of-plain")
	b.ReportMetric(float64(heaps[0]>>10), "KiB-heap-1x")
	b.ReportMetric(float64(heaps[rounds-1]>>10), "KiB-heap-10x")
}

// readAll is a client that parses what it reads, as any does.
func readAll(b *testing.B, address string) time.Duration {
	start, events := time.Now(), 0
	client := http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	resp, err := client.Get("http://" + address)
	if err != nil {
		b.Fatal(err)
	}
	defer resp.Body.Close()
	parser, buffer := ssestream.NewStreamParser(""), make([]byte, 32<<10)
	for n := 0; err == nil; {
		n, err = resp.Body.Read(buffer)
		parser.Feed(buffer[:n], func(l ssestream.StreamLine) {
			if l.Kind == ssestream.LineDispatch {
				events++
			}
		})
	}
	if err != io.EOF || events != b.N {
		b.Fatalf("%d of %d events: %v", events, b.N, err)
	}
	return time.Since(start)
}

func plainRelay(b *testing.B, target string) (address string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = l.Close() })
	copyAndClose := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		_ = to.Close()
	}
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			server, err := net.Dial("tcp", target)
			if err != nil {
				b.Error(err)
				_ = client.Close()
				return
			}
			go copyAndClose(server, client)
			go copyAndClose(client, server)
		}
	}()
	return l.Addr().String()
}
