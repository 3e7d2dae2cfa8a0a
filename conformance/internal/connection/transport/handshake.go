package transport

import (
	"crypto/tls"
	"io"
	"net/http"
	"net/http/httptrace"

	"github.com/assay/assay/conformance/internal/connection/network"
)

// A handshake carries the requests of one WebSocket dial, and keeps hold of the connection, which the library does not hand out.
type handshake struct {
	transport http.RoundTripper
	socket    network.Conn
	out       *outlet
}

func (h *handshake) RoundTrip(r *http.Request) (*http.Response, error) {
	trace := &httptrace.ClientTrace{GotConn: func(got httptrace.GotConnInfo) {
		c := got.Conn
		// Behind an HTTPS proxy there are two layers of TLS.
		for secure, ok := c.(*tls.Conn); ok; secure, ok = c.(*tls.Conn) {
			c = secure.NetConn()
		}
		h.socket = c.(network.Conn)
	}}
	resp, err := h.transport.RoundTrip(r.WithContext(httptrace.WithClientTrace(r.Context(), trace)))
	if err != nil {
		return nil, err
	}
	if upgraded, ok := resp.Body.(io.ReadWriteCloser); ok {
		h.out = &outlet{to: upgraded}
		resp.Body = struct {
			io.ReadCloser
			io.Writer
		}{upgraded, h.out}
	}
	return resp, nil
}
