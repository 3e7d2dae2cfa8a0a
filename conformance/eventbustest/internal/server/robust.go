package server

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func serverRobustCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/server/robust/reader-that-stalls",
			Title:    "one reader stops reading while megabytes are published; another gets every event at once",
			Laws:     []string{DeathLaw},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebBurst),
			Alone:    true,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				stalled, active := x.Opened("stalled", wire.StreamRequest{Query: "maxQueued=2048"}), x.Opened("active", wire.StreamRequest{Query: "maxQueued=2048"})
				x.Settle(stalled, active)
				stalled.Conn.Hold()
				for range heavyEnough / heavyBurst {
					heavy(x, DeathLaw, active, heavyBurst)
					word := x.Publish()
					active.Expect(DeathLaw, "a reader that stalls delays neither publishing nor other readers", "an event that holds the word just published", wire.Containing(word))
				}
				all := active.Numbered()
				w.Check(wire.IDGaps(all) == "", DeathLaw, "the other reader misses nothing", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
				serves(w, DeathLaw, "a reader stalled")
			}),
		},
		{
			ID:       "eventbus/server/robust/readers-that-vanish",
			Title:    "connections are reset in the middle of a burst",
			Laws:     []string{DeathLaw},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebBurst),
			Alone:    true,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				active := x.Opened("active", wire.StreamRequest{Query: "maxQueued=2048"})
				x.Settle(active)
				var doomed []*wire.Stream
				for i := range 20 {
					doomed = append(doomed, x.Opened(fmt.Sprintf("doomed-%d", i), wire.StreamRequest{}))
				}
				burst := x.Burst(300)
				x.Came(active, 1, burst)
				for _, st := range doomed {
					st.Conn.Reset()
				}
				x.CameUnder(DeathLaw, active, 299, burst)
				word := x.Publish()
				active.Expect(DeathLaw, "readers that vanish delay nobody", "an event that holds the word just published", wire.Containing(word))
				all := active.Numbered()
				w.Check(wire.IDGaps(all) == "", DeathLaw, "the reader that stays misses nothing", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
				serves(w, DeathLaw, "readers vanished in a burst")
			}),
		},
		{
			ID:    "eventbus/server/robust/half-a-request",
			Title: "connections with half a request",
			Laws:  []string{DeathLaw},
			Needs: wire.Needs(wire.WebPublish),
			Alone: true,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				octets := "GET " + x.Path("") + " HTTP/1.1\r\nHost: " + w.Target().Address + "\r\nAccept: text/event-stream\r\n\r\n"
				for i := range 30 {
					if _, err := w.SendRaw("half", octets[:len(octets)*(i+1)/31]); err != nil {
						w.Note("half a request", "connection %d: %v", i+1, err)
						break
					}
				}
				serves(w, DeathLaw, "30 connections sent half a request")
			}),
		},
		{
			ID:    "eventbus/server/robust/no-http",
			Title: "octets that are no HTTP",
			Laws:  []string{DeathLaw},
			Needs: wire.Needs(wire.WebPublish),
			Alone: true,
			Run: wire.Run(func(w *wire.T) {
				for range 10 {
					garbage := make([]byte, 1+w.Rand().IntN(2000))
					for i := range garbage {
						garbage[i] = byte(w.Rand().UintN(256))
					}
					st, err := w.SendRaw("garbage", string(garbage)+"\r\n\r\n")
					if err != nil {
						break
					}
					st.Read(w.Timing().Quiet / 3)
					st.Close()
				}
				serves(w, DeathLaw, "octets that are no HTTP")
			}),
		},
		{
			ID:    "eventbus/server/robust/long-headers",
			Title: "cursors, epochs and queries of many kilobytes",
			Laws:  []string{DeathLaw},
			Needs: wire.Needs(wire.WebPublish),
			Alone: true,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				for n := 1 << 10; n <= 1<<20; n <<= 2 {
					long := strings.Repeat("7", n)
					for _, a := range []wire.StreamRequest{{After: long}, {After: "1", Fields: []wire.Field{{Name: epochHeader, Value: long}}}, {Query: "maxQueued=" + long}} {
						st := x.Stream("long", a)
						w.Note("answer", "%d octets: %d", n, st.Resp.Status)
						st.Close()
					}
				}
				serves(w, DeathLaw, "headers and queries of up to a mebibyte")
			}),
		},
		{
			ID:    "eventbus/server/robust/second-request-on-a-stream",
			Title: "a client that sends a second request while its stream is open",
			Laws:  []string{DeathLaw},
			Needs: wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				st := x.Live("pipelined")
				_, _ = st.Conn.Write([]byte("GET " + x.Path("") + " HTTP/1.1\r\nHost: " + w.Target().Address + "\r\n\r\n"))
				word := x.Publish()
				if st.Await(wire.Containing(word), w.Timing().Reply) == nil {
					w.Note("stream", "did not outlive the second request: %s", st.Resp.State())
				}
				serves(w, DeathLaw, "a client sent a second request behind that of a stream")
			}),
		},
		{
			ID:       "eventbus/server/robust/streams-that-come-and-go",
			Title:    "streams are opened and closed over and over while events are published",
			Laws:     []string{DeathLaw},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish),
			Alone:    true,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				active := x.Live("active")
				x.Settle(active)
				for i := range 60 {
					st := x.Stream("passing", wire.StreamRequest{After: fmt.Sprint(i % 5)})
					if i%3 == 0 {
						x.Publish()
					}
					if i%2 == 0 {
						st.Conn.Reset()
					} else {
						st.Close()
					}
				}
				word := x.Publish()
				active.Expect(DeathLaw, "a stream that stays is not affected by those that come and go", "an event that holds the word just published", wire.Containing(word))
				all := active.Numbered()
				w.Check(wire.IDGaps(all) == "", DeathLaw, "the stream that stays misses nothing", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
			}),
		},
	}
}

// serves breaks law unless the target opens a session and streams an event from end to end.
func serves(w *wire.T, law, after string) {
	const reason = "the server goes on serving others"
	w.Note("before", "%s", after)
	x := w.Open()
	st := x.Stream("after", wire.StreamRequest{})
	if !st.Answers(st.Streams(), law, reason, "200, text/event-stream") {
		return
	}
	word := x.Publish()
	st.Expect(law, reason, "an event that holds the word just published", wire.Containing(word))
}
