package sseproxy

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/connection/network"
)

// A relay is written as people write them: it reads the upstream, and writes what pass makes of each read. Its zero value is sound.
type relay struct {
	pass         func() func(read string, last bool) string // makes the state of one stream
	upstreamPath string                                     // empty: the client's
	// Deviations:
	noHeaders, noStatus, noFlush, noCancel, noAbort, lossy bool
	evicts                                                 bool // with lossy: it ends the stream in order where it would drop an event
	buffersForGzip                                         bool // it does not flush if the client accepts gzip
	lock                                                   *longlock.Mutex
	perEvent                                               time.Duration // that it takes for each piece of a tool call
	firstWords                                             string
	lastWords                                              string // written when the upstream breaks
}

func upstreamClient() *http.Client {
	return &http.Client{Transport: &http.Transport{DialContext: network.DialContext, DisableKeepAlives: true}}
}

func (y relay) build(upstream *url.URL) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if y.lock != nil {
			y.lock.Lock()
			defer y.lock.Unlock()
		}
		ctx := r.Context()
		if y.noCancel {
			ctx = context.WithoutCancel(ctx)
		}
		body, _ := io.ReadAll(r.Body)
		request, _ := http.NewRequestWithContext(ctx, r.Method, upstream.String()+cmp.Or(y.upstreamPath, r.URL.Path), bytes.NewReader(body))
		if !y.noHeaders {
			request.Header = r.Header.Clone()
			request.Header.Del("Accept-Encoding")
		}
		resp, err := upstreamClient().Do(request)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		defer resp.Body.Close()
		w.Header().Set("Content-Type", resp.Header.Get("Content-Type"))
		if !y.noStatus {
			w.Header()[retryAfter] = resp.Header[retryAfter]
			w.WriteHeader(resp.StatusCode)
		}
		write := func(text string) {
			_, _ = io.WriteString(w, text)
			if !y.noFlush && !(y.buffersForGzip && strings.Contains(r.Header.Get("Accept-Encoding"), "gzip")) {
				w.(http.Flusher).Flush()
			}
		}
		write(y.firstWords)
		if direct := write; y.perEvent > 0 {
			write = func(text string) {
				for event := range strings.SplitAfterSeq(text, "\n\n") {
					direct(event)
					if strings.Contains(event, "arguments") {
						time.Sleep(y.perEvent)
					}
				}
			}
		}
		if y.lossy {
			queue, done, direct := make(chan string, 400), make(chan struct{}), write
			go func() {
				for text := range queue {
					direct(text)
				}
				close(done)
			}()
			defer func() { close(queue); <-done }()
			write = func(text string) {
				// On a busy machine the timer below may have fired before the select, which would then drop although there is room.
				if len(queue) < cap(queue) {
					queue <- text
					return
				}
				select {
				case queue <- text:
				case <-time.After(100 * time.Microsecond):
					if y.evicts {
						err = io.EOF
					}
				}
			}
		}
		pass := func(read string, _ bool) string { return read }
		if y.pass != nil {
			pass = y.pass()
		}
		for buf := make([]byte, 4096); err == nil; {
			var n int
			n, err = resp.Body.Read(buf)
			write(pass(string(buf[:n]), err != nil))
		}
		if err != io.EOF {
			write(y.lastWords)
		}
		if err != io.EOF && !y.noAbort {
			panic(http.ErrAbortHandler)
		}
	})
}

func eachRead(f func(string) string) func() func(string, bool) string {
	return func() func(string, bool) string { return func(read string, _ bool) string { return f(read) } }
}

var toLF = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// eachBlock hands f the complete blocks, with LF for every line end. With flush it also gets what is left at the end.
func eachBlock(flush bool, f func(block string) string) func() func(string, bool) string {
	return func() func(string, bool) string {
		var rest string
		var afterCR bool
		return func(read string, last bool) (out string) {
			if read != "" {
				endsWithCR := strings.HasSuffix(read, "\r")
				if afterCR {
					read = strings.TrimPrefix(read, "\n")
				}
				rest, afterCR = rest+toLF.Replace(read), endsWithCR
			}
			if flush && last && rest != "" {
				rest = strings.TrimSuffix(rest, "\n") + "\n\n"
			}
			for strings.Contains(rest, "\n\n") {
				var block string
				block, rest, _ = strings.Cut(rest, "\n\n")
				out += f(strings.TrimPrefix(block, "\ufeff") + "\n\n")
			}
			return out
		}
	}
}

// appending passes on whole blocks, each with a text behind it.
func appending(text string) func() func(string, bool) string {
	return eachBlock(false, func(block string) string { return block + text })
}

func replacing(pattern, with string) func() func(string, bool) string {
	re := regexp.MustCompile(pattern)
	return eachBlock(false, func(block string) string { return re.ReplaceAllString(block, with) })
}
