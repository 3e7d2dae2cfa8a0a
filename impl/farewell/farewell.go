// Package farewell closes WebSocket connections within a bounded time, even if the peer is hostile. [Say] performs the close. It needs
// the underlying connection, which [Taking] captures on a server and [Dialing] on a client.
//
// This package serves Assay's own WebSocket code. Users do not need it.
package farewell

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/coder/websocket"
)

// Say performs the close handshake on ws. If that takes longer than within, or ctx is done first, it closes below, the underlying
// connection. This is necessary because the WebSocket library reads a partly received frame to its end, however long the frame is and
// however slowly it arrives; only closing the connection interrupts that read.
func Say(ctx context.Context, ws *websocket.Conn, below io.Closer, within time.Duration, code websocket.StatusCode, reason string) {
	cut := func() { _ = below.Close() }
	late := time.AfterFunc(within, cut)
	defer late.Stop()
	defer context.AfterFunc(ctx, cut)()
	_ = ws.Close(code, reason)
}

// A Taking is an http.ResponseWriter that records its connection when it is hijacked.
type Taking struct {
	http.ResponseWriter
	Conn net.Conn // nil until hijacked
}

// Hijack implements http.Hijacker and sets t.Conn.
func (t *Taking) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, buffered, err := http.NewResponseController(t.ResponseWriter).Hijack()
	t.Conn = conn
	return conn, buffered, err
}

// A Dialing is an http.RoundTripper that records the response body. If the server has switched protocols, that is the connection.
type Dialing struct {
	http.RoundTripper
	Stream io.Closer // nil until there is a response
}

// Dialer returns a copy of c whose transport is wrapped in a [Dialing], and that Dialing. A nil c means http.DefaultClient.
func Dialer(c *http.Client) (*http.Client, *Dialing) {
	if c == nil {
		c = http.DefaultClient
	}
	d := &Dialing{RoundTripper: c.Transport}
	if d.RoundTripper == nil {
		d.RoundTripper = http.DefaultTransport
	}
	noting := *c
	noting.Transport = d
	return &noting, d
}

// RoundTrip sends the request and sets d.Stream.
func (d *Dialing) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := d.RoundTripper.RoundTrip(r)
	if err == nil {
		d.Stream = response.Body
	}
	return response, err
}
