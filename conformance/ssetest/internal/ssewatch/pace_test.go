package ssewatch

import (
	"bytes"
	"compress/gzip"
	"compress/zlib"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/andybalholm/brotli"
	"github.com/klauspost/compress/zstd"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// wait lets time pass as a relay does.
func (x *playback) wait(d time.Duration) {
	for until := x.now.Add(d); x.now.Before(until); {
		x.now = x.now.Add(100 * time.Millisecond)
		for _, c := range x.conns {
			c.Tick(x.now)
		}
		x.monitor.Tick(x.now)
	}
}

// drip answers with pieces, and waits after each.
func (x *playback) drip(head string, pause time.Duration, pieces ...string) {
	x.respond(head)
	for _, piece := range pieces {
		x.answer("a", chunk(piece))
		x.wait(pause)
	}
}

type flusher interface {
	io.Writer
	Flush() error
}

var encoders = map[string]func(io.Writer) flusher{
	"gzip":    func(w io.Writer) flusher { return gzip.NewWriter(w) },
	"deflate": func(w io.Writer) flusher { return zlib.NewWriter(w) },
	"br":      func(w io.Writer) flusher { return brotli.NewWriter(w) },
	"zstd": func(w io.Writer) flusher {
		z, _ := zstd.NewWriter(w)
		return z
	},
}

// compressed answers with texts in a coding, a second apart.
func (x *playback) compressed(coding string, flushes bool, texts ...string) {
	x.respond(with("Content-Encoding: " + coding))
	var b bytes.Buffer
	z := encoders[coding](&b)
	for _, text := range texts {
		_, _ = io.WriteString(z, text)
		if flushes {
			_ = z.Flush()
		}
		if b.Len() > 0 {
			x.answer("a", chunk(b.String()))
		}
		b.Reset()
		x.wait(time.Second)
	}
	x.close("a", conformance.ClientSide, conformance.EOF)
}

// comesBack is a client that asks n times, and waits in between.
func (x *playback) comesBack(n int, ids bool, wait time.Duration) {
	last := ""
	for i := range n {
		body := fmt.Sprintf("retry: 2000\ndata: %d\n\n", i)
		if ids {
			body = fmt.Sprintf("id: %d\n%s", i, body)
		}
		x.stream("a", last, body)
		if ids {
			last = fmt.Sprint(i)
		}
		x.wait(wait)
	}
}

func (x *playback) dismissed(n int, id string, wait time.Duration) {
	for range n {
		x.ask("a", get(id))
		x.answer("a", "HTTP/1.1 204 No Content\r\n\r\n")
		x.wait(wait)
	}
}

func events(texts string) (all []string) {
	for _, text := range strings.Fields(texts) {
		all = append(all, "data: "+text+"\n\n")
	}
	return all
}

func TestWhatDoesNotComeOrComesTooOften(t *testing.T) {
	const (
		unfinished = noBlankLine + " (lax)"
		unflushed  = "server: Holds events back in its compression, which it does not flush (lax)"
		twice      = "server: Sends each event twice (lax)"
		hurries    = "client: Ignores the retry field, and reconnects sooner (lax)"
		persists   = "client: Reconnects after status 204 (lax)"
	)
	type row struct {
		play func(*playback)
		want string
	}
	rows := map[string]row{
		"lines without a blank one":    {func(x *playback) { x.drip(head, 200*time.Millisecond, slices.Repeat([]string{"data: a\n"}, 15)...) }, unfinished},
		"no line end at all":           {func(x *playback) { x.drip(head, time.Second, "data: a", "data: b", "data: c") }, unfinished},
		"a blank line before the next": {func(x *playback) { x.drip(head, 3*time.Second, "data: a\n", "\ndata: b\n") }, unfinished},
		"events that reads cut":        {func(x *playback) { x.drip(head, time.Second, slices.Repeat([]string{"\n\ndata: a"}, 5)...) }, ""},
		"comments and silence":         {func(x *playback) { x.drip(head, 5*time.Second, ": a\n", "retry: 5\n", "id: 1\n") }, ""},
		"a large event on a slow link": {func(x *playback) {
			x.drip(head, time.Second, slices.Repeat([]string{"data: " + strings.Repeat("x", 50<<10) + "\n"}, 6)...)
		}, ""},
		"an event while the relay does not read": {func(x *playback) {
			x.drip(head, time.Second, "data: a")
			for range 5 {
				_ = x.conns["a"].Wrote(conformance.ServerSide, nil, x.now)
				x.wait(time.Second)
			}
		}, ""},
		"gzip without a flush": {func(x *playback) { x.compressed("gzip", false, events("a b c")...) }, unflushed},
		"br without a flush":   {func(x *playback) { x.compressed("br", false, events("a b c")...) }, errNoBytes.Error()},
		"a partial flush": {func(x *playback) {
			x.drip(with("Content-Encoding: gzip"), 5*time.Second, strings.TrimSuffix(gzipped(strings.Repeat("data: a\n\n", 20)), wire.SyncFlush))
		}, ""},

		"each event twice":               {func(x *playback) { x.drip(head, 0, events("hello a a b b c c")...) }, twice},
		"a state that is polled":         {func(x *playback) { x.drip(head, 500*time.Millisecond, events("a a b b c c d d")...) }, ""},
		"heart-beats between the events": {func(x *playback) { x.drip(head, 0, events("p p a p p b p p c p p p p p p")...) }, ""},

		"early with ids":          {func(x *playback) { x.comesBack(4, true, 100*time.Millisecond) }, hurries},
		"early without ids":       {func(x *playback) { x.comesBack(11, false, 100*time.Millisecond) }, hurries},
		"a few new clients":       {func(x *playback) { x.comesBack(6, false, 0) }, ""},
		"on time":                 {func(x *playback) { x.comesBack(12, true, 2*time.Second) }, ""},
		"again after 204":         {func(x *playback) { x.dismissed(4, "7", 3*time.Second) }, persists},
		"a few clients get 204":   {func(x *playback) { x.dismissed(6, "", 0) }, ""},
		"204 for a poll a minute": {func(x *playback) { x.dismissed(12, "7", time.Minute) }, ""},
	}
	for coding := range encoders {
		rows["sound "+coding] = row{func(x *playback) { x.compressed(coding, true, events("a b c d")...) }, ""}
		rows["idle "+coding] = row{func(x *playback) { x.compressed(coding, true, ": hi\n", "", "", "") }, ""}
		rows["Latin-1 in "+coding] = row{func(x *playback) { x.compressed(coding, true, events("a \xe9")...) }, notUTF8}
		rows["no blank line in "+coding] = row{func(x *playback) { x.compressed(coding, true, "data: a\n", "data: b\n", "data: c\n") }, unfinished}
	}
	for name, c := range rows {
		x := newPlayback(false)
		c.play(x)
		if got := strings.Join(x.said, "\n"); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestLawsOfTimeAreCheckedOnlyByTrafficThatCouldBreakThem(t *testing.T) {
	for law, play := range map[string]func(*playback){
		monitor.LawFlushed:   func(x *playback) { x.compressed("zstd", true, events("a")...) },
		monitor.LawSent:      func(x *playback) { x.drip(head, time.Second, events("a")...) },
		monitor.LawRetry:     func(x *playback) { x.comesBack(2, true, 2*time.Second) },
		monitor.LawNoContent: func(x *playback) { x.dismissed(1, "7", time.Minute) },
	} {
		x := newPlayback(false)
		x.stream("b", "", threeIDs)
		before := x.monitor.Checked(conformance.ServerSide, law)
		play(x)
		if after := x.monitor.Checked(conformance.ServerSide, law); before != 0 || after != 1 {
			t.Errorf("%s is checked %d times, and then %d", law, before, after)
		}
	}
}
