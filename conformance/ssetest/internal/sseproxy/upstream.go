package sseproxy

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"regexp"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/connection/transport"
)

const tokenPrefix = "assaytoken"

var tokenPattern = regexp.MustCompile(tokenPrefix + `[a-z2-7]{12}`)

// An upstream is the server behind the relay. It hands each request to the case whose token is somewhere in it.
type upstream struct {
	address string

	mu        sync.Mutex
	expected  map[string]*expectation // by token; under the empty one, whoever takes the next request without any
	tokenless int                     // requests without a token that nobody expected
	conns     map[connID]bool         // accepted so far; nil: nobody asks
}

// An expectation is a client's request, which the relay may pass on more than once.
type expectation struct {
	first   chan *call
	calls   int
	refusal int // the status for repeats
}

// A call is one request of the relay. Its handler waits while the case writes the response.
type call struct {
	*http.Request
	w    http.ResponseWriter
	done chan struct{}
	asks options

	unheeded bool // the relay has stopped reading
}

// options are the members of a request for chat completions that change what the answer has.
type options struct {
	N        int  `json:"n"`
	Logprobs bool `json:"logprobs"`
	Stream   struct {
		Usage bool `json:"include_usage"`
	} `json:"stream_options"`
}

type connKey struct{}

// unread returns how many bytes wait for the relay to read them; 0 if that is not known.
func (c *call) unread() int {
	conn, _ := c.Context().Value(connKey{}).(net.Conn)
	n, _ := transport.Unread(conn)
	return n
}

// awaitRead waits until the relay has read what was written, as far as that can be known, and then for a pause.
func (c *call) awaitRead(limit time.Duration) {
	for deadline := time.Now().Add(limit); !c.unheeded; c.unheeded = time.Now().After(deadline) {
		if c.unread() == 0 {
			break
		}
		time.Sleep(pause / 6) // the kernel announces no read
	}
	time.Sleep(pause)
}

// upstreams keeps the *upstream at each listener. One ends with its listener and not with the probe, which may be played again at the
// same one.
type upstreams struct{ sync.Map }

func (all *upstreams) at(l net.Listener) *upstream {
	u := &upstream{address: l.Addr().String(), expected: map[string]*expectation{}}
	if running, ok := all.LoadOrStore(l, u); ok {
		return running.(*upstream)
	}
	server := &http.Server{Handler: u, ReadHeaderTimeout: 10 * time.Second, ErrorLog: log.New(io.Discard, "", 0)}
	server.ConnContext = func(ctx context.Context, c net.Conn) context.Context {
		u.accepted(c)
		return context.WithValue(ctx, connKey{}, c)
	}
	go func() {
		defer all.Delete(l)
		_ = server.Serve(l)
		_ = server.Close()
	}()
	return u
}

func (u *upstream) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(io.LimitReader(r.Body, 1<<20))
	token := tokenPattern.FindString(fmt.Sprint(r.URL, r.Header, string(body)))
	c := &call{Request: r, w: w, done: make(chan struct{})}
	_ = json.Unmarshal(body, &c.asks) // any other body asks for nothing
	switch status := u.hand(token, c); status {
	case 0:
		<-c.done
	case http.StatusOK: // perhaps a health check
	default:
		refuse(w, status)
	}
}

// hand gives a call to its case, or returns the status with which to answer it.
func (u *upstream) hand(token string, c *call) (status int) {
	u.mu.Lock()
	defer u.mu.Unlock()
	e := u.expected[token]
	switch {
	case e == nil && token == "":
		u.tokenless++
		return http.StatusOK
	case e == nil:
		return http.StatusServiceUnavailable
	}
	e.calls++
	if e.calls > 1 {
		return e.refusal
	}
	e.first <- c
	return 0
}

// A gateway may wait for so long before each of its own retries.
const retryAfter, retryAfterSeconds = "Retry-After", "1"

// refuse answers with an error that the clients of both LLM formats can read.
func refuse(w http.ResponseWriter, status int) {
	w.Header().Set("Content-Type", "application/json")
	if status == http.StatusTooManyRequests {
		w.Header().Set(retryAfter, retryAfterSeconds)
	}
	w.WriteHeader(status)
	fmt.Fprintf(w, `{"type":"error","error":{"type":"api_error","message":%q}}`, http.StatusText(status))
}

func (u *upstream) expect(token string, refusal int) *expectation {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.expected[token] = &expectation{first: make(chan *call, 1), refusal: refusal}
	return u.expected[token]
}

// forget ends an expectation, and the call that came too late for its case.
func (u *upstream) forget(token string, e *expectation) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.expected[token] == e {
		delete(u.expected, token)
	}
	select {
	case c := <-e.first:
		refuse(c.w, http.StatusServiceUnavailable)
		close(c.done)
	default:
	}
}

// counts returns how often an expected request has come, and how many came without a token.
func (u *upstream) counts(e *expectation) (calls, tokenless int) {
	u.mu.Lock()
	defer u.mu.Unlock()
	return e.calls, u.tokenless
}
