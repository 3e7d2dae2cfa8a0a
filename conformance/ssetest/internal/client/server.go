package client

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// maxHead bounds the head of a request, in octets.
const maxHead = 64 << 10

// A clientRequest is one request of the client under judgement and the connection on which it is answered.
type clientRequest struct {
	client *client
	conn   *conformance.Conn
	method string
	target string
	header map[string][]string // by lower-case name
	at     time.Time           // when it was complete

	// Of the answer.
	patience            time.Duration // for a write
	stalled             bool          // a write has timed out
	unheeded            bool          // the client has stopped reading
	hasHistory          bool          // the stream began with what a seed has chosen
	coding              coding
	status, contentType string
	sent                []string // the pieces of a stream's body, before the coding
	closing             string   // what followed them to show how far the client has read

	response wire.Response
	watched  *monitor.Stream // nil: no monitor follows its client
}

// under reports whether the request is for a path or for one below it, as clients of the daemon make.
func (r *clientRequest) under(path string) bool {
	rest, ok := strings.CutPrefix(r.target, path)
	return ok && (rest == "" || rest[0] == '/' || rest[0] == '?')
}

// get returns the values of a header joined as HTTP joins them, and whether there is one.
func (r *clientRequest) get(name string) (string, bool) {
	values, ok := r.header[strings.ToLower(name)]
	return strings.Join(values, ", "), ok
}

// open reports whether neither side has ended the connection.
func (r *clientRequest) open() bool {
	ending, _ := r.conn.Ending()
	return ending == conformance.Open
}

// closesWithin waits for the end of the connection, and reports whether it came.
func (r *clientRequest) closesWithin(d time.Duration) bool {
	for deadline := time.Now().Add(d); ; {
		if _, ok := r.conn.Next(r.client.Context(), deadline); !ok {
			return !r.open()
		}
	}
}

// crossOrigin lets a page of another origin read the answer, which browsers ask for.
const crossOrigin = "Access-Control-Allow-Origin: *\r\nAccess-Control-Allow-Headers: *\r\n"

// chunkedOnce ends the head of a chunked body, after which the connection is closed. A client that sent its next request on it just
// before that would get an error that no case means. After Connection: close, Node 20 would take a cut for the end of the body.
const chunkedOnce = "Keep-Alive: timeout=0\r\nTransfer-Encoding: chunked\r\n\r\n"

// streamHead is the head of a stream whose body is chunked.
const streamHead = "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nCache-Control: no-cache\r\n" + crossOrigin + chunkedOnce

// next takes the next request for a path; nil if none comes within the time. Requests for other paths are those of clients that
// were closed, or a browser's own.
func (c *client) next(path string, within time.Duration) *clientRequest {
	return c.nextOf(within, path)
}

// nextOf is next for any of several paths.
func (c *client) nextOf(within time.Duration, paths ...string) *clientRequest {
	return c.accept(within, c.Timing().Reply, paths)
}

// nextWithin is next for a short wait, which next would round up to the reply deadline.
func (c *client) nextWithin(within time.Duration, path string) *clientRequest {
	return c.accept(within, within, []string{path})
}

// accept waits for a request in turns of the given length.
func (c *client) accept(within, turn time.Duration, paths []string) *clientRequest {
	for deadline := time.Now().Add(within); time.Now().Before(deadline) && c.Context().Err() == nil; {
		c.names++
		conn, err := c.listener.AcceptWithin(fmt.Sprintf("connection %d", c.names), turn)
		if err != nil {
			if _, ok := errors.AsType[*conformance.AcceptError](err); !ok {
				return nil
			}
			c.names--
			continue
		}
		r := c.head(conn)
		switch {
		case r == nil:
			conn.Close()
		case r.method == "OPTIONS":
			r.answer("200 OK", "Access-Control-Allow-Private-Network: true\r\n", "")
		case !slices.ContainsFunc(paths, r.under):
			r.answer("404 Not Found", "Content-Type: text/plain\r\n", "")
		default:
			return r
		}
	}
	return nil
}

// head reads the head of a request; nil if the connection ends or breaks off within it.
func (c *client) head(conn *conformance.Conn) *clientRequest {
	var head []byte
	for deadline := time.Now().Add(c.Timing().Reply); len(head) < maxHead; {
		chunk, ok := conn.Next(c.Context(), deadline)
		if !ok {
			return nil
		}
		head = append(head, chunk.Data...)
		text, _, whole := bytes.Cut(head, []byte("\r\n\r\n"))
		if !whole {
			continue
		}
		lines := strings.Split(string(text), "\r\n")
		words := strings.Split(lines[0], " ")
		if len(words) != 3 {
			return nil
		}
		r := &clientRequest{client: c, conn: conn, method: words[0], target: words[1], header: map[string][]string{}, at: chunk.At}
		r.patience = max(c.Timing().Reply, c.Timing().Case/4)
		for _, line := range lines[1:] {
			name, value, _ := strings.Cut(line, ":")
			name = strings.ToLower(name)
			r.header[name] = append(r.header[name], strings.Trim(value, " \t"))
		}
		return r
	}
	return nil
}

// octets writes text without any framing. It ignores errors: a client that has gone away shows in the next step.
func (r *clientRequest) octets(text string) {
	// Writing on behind a partial write would break the chunked coding, and the client would be blamed for that.
	if !r.stalled {
		_, err := r.conn.WriteWithin([]byte(text), r.patience)
		r.stalled = errors.Is(err, os.ErrDeadlineExceeded)
		r.show([]byte(text))
	}
}

// show gives the monitor what was written.
func (r *clientRequest) show(octets []byte) {
	if r.watched == nil {
		return
	}
	extra := r.response.Feed(octets, func(body []byte) {
		r.watched.Head(r.response.Head())
		_ = r.watched.Body(body) // only a monitor of endless traffic has a limit
	})
	r.watched.Head(r.response.Head())
	if len(extra) > 0 || r.stalled {
		r.watched.End(traffic.Unseen, time.Now(), "")
	}
	r.watched.End(r.response.End.Ending(), time.Now(), "")
}

// stream sends the head of a chunked stream.
func (r *clientRequest) stream() { r.octets(streamHead) }

// streamAs is stream with another content type line; empty: none.
func (r *clientRequest) streamAs(status, contentType string) {
	r.status, r.contentType = status[:3], contentType
	if contentType != "" {
		contentType = "Content-Type: " + contentType + "\r\n"
	}
	r.octets("HTTP/1.1 " + status + "\r\n" + contentType + crossOrigin + chunkedOnce)
}

// noContent answers with status 204, which has neither length nor body.
func (r *clientRequest) noContent() {
	r.status = "204"
	r.octets("HTTP/1.1 204 No Content\r\n" + crossOrigin + "Connection: close\r\n\r\n")
	r.conn.Close()
}

// chunked is one chunk of the transfer coding.
func chunked(text string) string { return fmt.Sprintf("%x\r\n%s\r\n", len(text), text) }

// send sends a piece of the body as one chunk.
func (r *clientRequest) send(text string) { r.sendAll([]string{text}, func() {}) }

// sendAll sends each read as a chunk and calls after. A line may go over several reads, but not over several calls.
func (r *clientRequest) sendAll(reads []string, after func()) {
	r.requireFit(reads)
	for i, text := range r.coding.encode(reads...) {
		if reads[i] != "" {
			r.sent = append(r.sent, reads[i])
		}
		if text != "" {
			r.writeChunks(text)
			after()
		}
	}
}

// sendClosing sends blocks that are no part of what a case is about.
func (r *clientRequest) sendClosing(blocks string) {
	r.closing = blocks
	r.octets(chunked(r.encoded(blocks)))
}

// encoded returns whole lines of a body as this client is sent them.
func (r *clientRequest) encoded(body string) string { return r.coding.encode(body)[0] }

// pieces sends a piece of the body in chunks of n octets, each written by itself.
func (r *clientRequest) pieces(text string, n int) { r.sendAll(inPieces(text, n), func() {}) }

func inPieces(text string, n int) (reads []string) {
	for ; len(text) > n; text = text[n:] {
		reads = append(reads, text[:n])
	}
	return append(reads, text)
}

// end ends the body in an orderly way and returns when it began to, which no reaction of the client can precede.
func (r *clientRequest) end() time.Time {
	now := time.Now()
	r.octets("0\r\n\r\n")
	r.conn.Close()
	return now
}

// reset breaks the connection off and returns when it began to.
func (r *clientRequest) reset() time.Time {
	now := time.Now()
	r.conn.Reset()
	if r.watched != nil {
		r.watched.End(traffic.Cut, now, "")
	}
	return now
}

// answer sends a whole response and closes.
func (r *clientRequest) answer(status, headers, body string) {
	r.status, body = status[:3], r.encoded(body)
	if contentType, ok := strings.CutPrefix(headers, "Content-Type: "); ok {
		r.contentType = strings.TrimSpace(contentType)
	}
	r.octets(fmt.Sprintf("HTTP/1.1 %s\r\n%s%sConnection: close\r\nContent-Length: %d\r\n\r\n%s", status, headers, crossOrigin, len(body), body))
	r.conn.Close()
}
