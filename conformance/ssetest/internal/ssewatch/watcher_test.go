package ssewatch

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/spec/testtier"
	_ "github.com/assay/assay/spec/testtier" // fixes rapid's seed
)

// A playback is traffic that is played to a monitor, on a clock of its own.
type playback struct {
	monitor conformance.Monitor
	conns   map[string]conformance.ConnMonitor
	now     time.Time
	piece   func(left int) int // how many bytes a read takes

	found   []conformance.Sighting
	said    []string // findings and errors, in words
	secrets []string
}

func newPlayback(bodies bool) *playback {
	x := &playback{conns: map[string]conformance.ConnMonitor{}, now: time.Unix(1, 0), piece: func(left int) int { return left }}
	x.monitor = Watcher().NewMonitor(conformance.MonitorConfig{
		Bodies: bodies,
		Unread: func(_, reason string) { x.said = append(x.said, reason) },
		Secret: func(s string) { x.secrets = append(x.secrets, s) },
		Found: func(s conformance.Sighting) {
			doubt := map[bool]string{true: " (lax)"}[s.Loose || s.Timed]
			x.found, x.said = append(x.found, s), append(x.said, fmt.Sprintf("%s: %s%s", s.Side, s.Symptom.Headline, doubt))
		},
	})
	return x
}

func (x *playback) write(conn string, side conformance.Side, text string) {
	c, known := x.conns[conn]
	if !known {
		c = x.monitor.Open(conn)
		x.conns[conn] = c
	}
	for data := []byte(text); len(data) > 0 && c != nil; {
		n := x.piece(len(data))
		if err := c.Wrote(side, data[:n], x.now); err != nil {
			x.said, x.conns[conn] = append(x.said, err.Error()), nil
			c.Close(false)
			return
		}
		clear(data[:n]) // the relay uses its buffer again
		data = data[n:]
	}
}

func (x *playback) ask(conn, request string)     { x.write(conn, conformance.ClientSide, request) }
func (x *playback) answer(conn, response string) { x.write(conn, conformance.ServerSide, response) }

func (x *playback) close(conn string, side conformance.Side, how conformance.Ending) {
	x.conns[conn].Ended(side, how, x.now)
}

const (
	head      = "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\n\r\n"
	lastChunk = "0\r\n\r\n"
	threeIDs  = "id: 1\ndata: a\n\nid: 2\ndata: b\n\nid: 3\ndata: c\n\n"
)

func get(id string) string {
	if id != "" {
		id = "Last-Event-ID: " + id + "\r\n"
	}
	return "GET /events HTTP/1.1\r\nHost: h\r\nAccept: text/event-stream\r\n" + id + "\r\n"
}

func chunk(text string) string { return fmt.Sprintf("%x\r\n%s\r\n", len(text), text) }

// stream is a whole exchange.
func (x *playback) stream(conn, id, body string) {
	x.ask(conn, get(id))
	x.answer(conn, head+chunk(body)+lastChunk)
}

// cut is an exchange whose connection breaks.
func (x *playback) cut(conn, body string) {
	x.ask(conn, get(""))
	x.answer(conn, head+chunk(body))
	x.close(conn, conformance.ServerSide, conformance.Reset)
}

func (x *playback) respond(response string) {
	x.ask("a", get(""))
	x.answer("a", response)
}

// forgets is a client that never sends an id, and comes back after a wait.
func (x *playback) forgets(wait time.Duration) {
	for i := range 5 {
		x.stream(fmt.Sprint(i), "", fmt.Sprintf("retry: 500\nid: %d\ndata: a\n\n", i))
		x.now = x.now.Add(wait)
	}
}

func with(header string) string { return strings.Replace(head, "\r\n", "\r\n"+header+"\r\n", 1) }

func retyped(kind string) string { return strings.Replace(head, "text/event-stream", kind, 1) }

func gzipped(text string) string {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	_, _ = z.Write([]byte(text))
	_ = z.Flush()
	return b.String()
}

const (
	notUTF8     = "server: Sends text that is not UTF-8"
	noBlankLine = "server: Does not end an event with a blank line, so that clients drop it"
	replaysIt   = "server: Replays the event that Last-Event-ID names"
	startsAnew  = "server: Ignores Last-Event-ID, and replays the stream from its start (lax)"
	forgetsIt   = "client: Reconnects without Last-Event-ID (lax)"
)

var plays = map[string]struct {
	play func(*playback)
	want []string
}{
	"all that is legal": {func(x *playback) {
		x.stream("a", "", "\ufeff: hi\r\rretry: 10\r\nid\ndata\ndata:é\nevent: x\r\n\r\nid: 1\n\n: no end")
	}, nil},
	"status 201": {func(x *playback) { x.respond(strings.Replace(head, "200 OK", "201 Created", 1)) }, []string{"server: Answers a stream request with status 201 instead of 200"}},
	"a refusal with the type of a stream": {func(x *playback) {
		x.respond(strings.Replace(head, "200 OK", "401 No", 1) + chunk("who?\n") + lastChunk)
	}, nil},
	"events as plain text":        {func(x *playback) { x.respond(retyped("text/plain") + chunk("data: a\n\n")) }, []string{"server: Sends a stream with a Content-Type other than text/event-stream"}},
	"plain text":                  {func(x *playback) { x.respond(retyped("text/plain") + chunk("hello\n\xff\n\n") + lastChunk) }, nil},
	"a page that quotes an event": {func(x *playback) { x.respond(retyped("text/html") + chunk("<pre>\ndata: a\n\n</pre>") + lastChunk) }, nil},
	"a file of events that nobody asked for as a stream": {func(x *playback) {
		x.ask("a", "GET /sample.txt HTTP/1.1\r\nHost: h\r\n\r\n")
		x.answer("a", retyped("text/plain")+chunk("data: a\n\n")+lastChunk)
	}, nil},
	"Latin-1, twice":      {func(x *playback) { x.stream("a", "", "data: \xe9\n\ndata: \xe9\n\n") }, []string{notUTF8}},
	"Latin-1 under gzip":  {func(x *playback) { x.respond(with("Content-Encoding: gzip") + chunk(gzipped("data: \xe9\n\n"))) }, []string{notUTF8}},
	"a line of its own":   {func(x *playback) { x.stream("a", "", "data: a\nb\n\n") }, []string{"server: Sends a line that is neither a known field nor a comment"}},
	"no last blank line":  {func(x *playback) { x.stream("a", "", "data: a\n") }, []string{noBlankLine}},
	"a broken connection": {func(x *playback) { x.cut("a", "data: \xc3") }, nil},
	"an end without framing": {func(x *playback) {
		x.respond("HTTP/1.0 200 OK\r\nContent-Type: text/event-stream\r\n\r\ndata: a\n")
		x.close("a", conformance.ServerSide, conformance.EOF)
	}, []string{noBlankLine + " (lax)"}},
	"an end after the client has left": {func(x *playback) {
		x.respond(head + chunk("data: a\n"))
		x.close("a", conformance.ClientSide, conformance.EOF)
		x.answer("a", lastChunk)
	}, nil},
	"a stream behind other exchanges": {func(x *playback) {
		x.ask("a", "POST /p HTTP/1.1\r\nHost: h\r\nExpect: 100-continue\r\nContent-Length: 4\r\n\r\n")
		x.answer("a", "HTTP/1.1 100 Continue\r\n\r\n")
		x.ask("a", "GET \r\nPOST /p HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n"+chunk(get(""))+"0\r\nSum: 1\r\n\r\nHEAD /events HTTP/1.1\r\nHost: h\r\n\r\n")
		x.answer("a", "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\nHTTP/1.1 204 No Content\r\n\r\n"+head)
		x.stream("a", "", "data: \xe9\n\n")
	}, []string{notUTF8}},
	"a WebSocket": {func(x *playback) {
		x.ask("a", "GET /ws HTTP/1.1\r\nHost: h\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\r\n")
		x.answer("a", "HTTP/1.1 101 Switching Protocols\r\n\r\n\x81\x02hi")
		x.ask("a", "\x16\x00\r\n\r\n")
	}, nil},

	"TLS":            {func(x *playback) { x.ask("a", "\x16\x03\x01") }, []string{errTLS.Error()}},
	"HTTP/2":         {func(x *playback) { x.ask("a", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n") }, []string{errHTTP2.Error()}},
	"no HTTP":        {func(x *playback) { x.ask("a", "hello\r\n\r\n") }, []string{errRequest.Error()}},
	"a broken chunk": {func(x *playback) { x.respond(head + "zz\r\n") }, []string{errResponse.Error()}},
	"another coding": {func(x *playback) { x.respond(with("Content-Encoding: compress") + chunk("\xff\n")) }, []string{errCoding.Error()}},
	"a stream behind another coding": {func(x *playback) {
		x.respond(with("Content-Encoding: compress") + chunk("\xff\n") + lastChunk)
		x.respond(head + chunk("data: \xe9\n\n"))
	}, []string{errCoding.Error(), notUTF8}},
	"a comma in a parameter": {func(x *playback) {
		x.respond(strings.Replace(head, "event-stream", `event-stream; x="a,b"`, 1) + chunk(threeIDs))
	}, nil},
	"false gzip": {func(x *playback) { x.respond(with("Content-Encoding: gzip") + chunk("data: not compressed\n\n")) }, []string{errDecoding.Error()}},

	"a replay of the named event": {func(x *playback) {
		x.stream("a", "", threeIDs)
		x.stream("b", "2", "id: 2\ndata: b\n\n")
	}, []string{replaysIt}},
	"the newest event again, which may be the current state": {func(x *playback) {
		x.stream("a", "", threeIDs)
		x.stream("b", "3", "id: 3\ndata: c\n\n")
	}, []string{replaysIt + " (lax)"}},
	"a server that always starts anew": {func(x *playback) {
		for _, id := range []string{"", "1", "2", "3"} {
			x.stream("a", id, threeIDs)
		}
	}, []string{startsAnew, startsAnew}},
	"a greeting with an id of its own": {func(x *playback) {
		x.stream("a", "", threeIDs)
		x.stream("a", "2", "id: 1\ndata: a\n\nid: 3\ndata: c\n\n")
	}, nil},
	"a greeting with the client's id": {func(x *playback) {
		x.stream("a", "", threeIDs)
		x.stream("a", "3", "id: 3\ndata: hello\n\n")
		x.stream("a", "3", "id: 3\ndata: hello\n\n")
	}, nil},

	"the id of a cut event": {func(x *playback) {
		x.cut("a", threeIDs+"id: 4\ndata: d")
		x.ask("b", get("4"))
	}, []string{"client: " + monitor.TakesCutID}},
	"that id, which another client got whole": {func(x *playback) {
		x.cut("a", threeIDs+"id: 4\ndata: d")
		x.stream("b", "", "id: 4\ndata: d\n\nid: 5\ndata: e\n\n")
		x.ask("c", get("4"))
	}, nil},
	"that id, after traffic that was not judged": {func(x *playback) {
		x.ask("b", "\x16")
		x.cut("a", threeIDs+"id: 4\ndata: d")
		x.ask("c", get("4"))
	}, []string{errTLS.Error()}},
	"an id as a number": {func(x *playback) {
		x.stream("a", "", "id: 007\ndata: a\n\n")
		x.ask("b", get("7"))
	}, []string{"client: " + monitor.NumericIDs}},
	"an id in Latin-1": {func(x *playback) {
		x.stream("a", "", "id: é\ndata: a\n\n")
		x.ask("b", get("\xe9"))
	}, []string{"client: " + monitor.IDNotUTF8}},
	"new clients, with any id or none": {func(x *playback) {
		for _, id := range []string{"", "", "1", "99", "x", ""} {
			x.stream("a", id, "id: 5\ndata: a\n\nid: 6\ndata: b\n\n")
		}
	}, nil},
	"no id whenever a reconnection is due": {func(x *playback) { x.forgets(505 * time.Millisecond) }, []string{forgetsIt, forgetsIt}},
	"no id sooner":                         {func(x *playback) { x.forgets(100 * time.Millisecond) }, nil},
	"no id later":                          {func(x *playback) { x.forgets(time.Second) }, nil},
}

func TestTrafficIsJudgedAlikeInAnyPieces(t *testing.T) {
	testtier.Slow(t)
	for name, c := range plays {
		t.Run(name, func(t *testing.T) {
			rapid.Check(t, func(t *rapid.T) {
				x := newPlayback(false)
				x.piece = func(left int) int { return rapid.IntRange(1, left).Draw(t, "piece") }
				c.play(x)
				if !slices.Equal(x.said, c.want) {
					t.Fatalf("%q, want %q", x.said, c.want)
				}
			})
		})
	}
}

func TestOnlyWhatCouldFailIsChecked(t *testing.T) {
	x := newPlayback(false)
	exercised := func(want ...string) {
		t.Helper()
		var got []string
		for _, side := range []conformance.Side{conformance.ServerSide, conformance.ClientSide} {
			for _, law := range Watcher().Laws[side] {
				if x.monitor.Checked(side, law) > 0 {
					got = append(got, strings.TrimPrefix(law, "SSE-"))
				}
			}
		}
		if !slices.Equal(got, want) || x.said != nil {
			t.Errorf("exercised %q, want %q; %q", got, want, x.said)
		}
	}
	x.respond(retyped("text/plain") + chunk("né\n") + lastChunk)
	exercised()
	x.cut("b", threeIDs)
	exercised("STREAM-001", "STREAM-002", "STREAM-004", "DELIVERY-003")
	x.stream("c", "3", "id: 04\ndata: é\n\nid: 5\n")
	exercised("STREAM-001", "STREAM-002", "STREAM-003", "STREAM-004", "STREAM-005", "DELIVERY-003", "WHATWG-027")
	x.stream("c", "04", ": nothing\n")
	x.stream("d", "2", "id: 3\ndata: c\n\n")
	exercised("STREAM-001", "STREAM-002", "STREAM-003", "STREAM-004", "STREAM-005", "DELIVERY-004", "DELIVERY-003", "WHATWG-020", "WHATWG-022", "WHATWG-027")
}

func TestLimitsEndTheJudging(t *testing.T) {
	for want, response := range map[error]string{
		monitor.ErrLargeBlock: head + chunk(strings.Repeat("data: a line\n", monitor.MaxBlock/4)),
		errInflated:           with("Content-Encoding: gzip") + chunk(gzipped(strings.Repeat(": "+strings.Repeat("x", 1<<10)+"\n", maxInflated>>10))),
	} {
		x := newPlayback(false)
		x.respond(response)
		if !slices.Equal(x.said, []string{want.Error()}) {
			t.Errorf("%q, want %q", x.said, want)
		}
	}
}

func TestFindingsKeepNoSecretAndDataOnlyOnRequest(t *testing.T) {
	secrets := []string{"tok-3f9a7c1e", "cookie-8b2d4f", "query-5e6a1c", "Path7d3e9b"}
	for _, bodies := range []bool{false, true} {
		x := newPlayback(bodies)
		x.ask("a", fmt.Sprintf("GET /u/%[4]s/events?k=%[3]s HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer %[1]s\r\nCookie: s=%[2]s\r\n\r\n", secrets[0], secrets[1], secrets[2], secrets[3]))
		echo := "private " + strings.Join(secrets[:3], " ")
		x.answer("a", head+chunk("data: innocent\n\ndata: "+echo+"\xff\n"+echo+"\nprivate: 1\nData: "+echo+"\n: "+echo+"\xff\ndata: "+echo)+lastChunk)
		kept := mask.New(x.secrets, "").Text(fmt.Sprintf("%+v", x.found))
		if len(x.found) != 4 || strings.Contains(kept, "private") != bodies || strings.Contains(kept, "innocent") {
			t.Errorf("bodies %v: %s", bodies, kept)
		}
		for _, secret := range secrets {
			if strings.Contains(kept, secret) {
				t.Errorf("bodies %v: %s is in %s", bodies, secret, kept)
			}
		}
	}
}

func TestMemoryIsFlat(t *testing.T) {
	testtier.Slow(t)
	x, id := newPlayback(false), 0
	x.ask("endless", get(""))
	x.answer("endless", head)
	heapAfter := func(streams int) uint64 {
		for range streams {
			var body strings.Builder
			last := fmt.Sprint(id)
			for range 10 {
				id++
				fmt.Fprintf(&body, "id: %d\ndata: some text\n\n", id)
			}
			x.stream("kept", last, body.String())
			x.answer("endless", chunk(body.String()))
			x.secrets = nil
		}
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return stats.HeapAlloc
	}
	first, tenfold := heapAfter(600), heapAfter(5400)
	t.Logf("heap %d bytes, and %d after ten times the traffic", first, tenfold)
	if lines := x.monitor.Checked(conformance.ServerSide, monitor.LawLines); tenfold > first+256<<10 || lines != 4*id || x.said != nil {
		t.Errorf("%d lines of %d were judged; %q", lines, 4*id, x.said)
	}
}

// Whatever two sides write, the monitor neither panics nor hangs.
func FuzzTraffic(f *testing.F) {
	f.Add(get("1"), head+chunk(threeIDs)+lastChunk)
	f.Add(get("")+get("3"), with("Content-Encoding: gzip")+chunk(gzipped(threeIDs))+lastChunk+head+chunk("id: 3\ndata: c\xff\n"))
	f.Fuzz(func(_ *testing.T, requests, responses string) {
		x := newPlayback(true)
		x.ask("a", requests)
		x.answer("a", responses)
		if c := x.conns["a"]; c != nil {
			c.Ended(conformance.ServerSide, conformance.EOF, x.now)
			c.Close(true)
		}
	})
}
