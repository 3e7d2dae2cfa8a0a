package transport

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"
)

// http2Window is how much of a response a target may send ahead of the reader, about as much as socket buffers hold.
const http2Window = 1 << 20

// An http2Stream is one HTTP/2 request on a connection of its own. It is written and read as text, so that a transcript stays readable.
type http2Stream struct {
	*io.PipeReader
	out    *io.PipeWriter
	scheme string
	socket Stream
	client *http.ClientConn
}

// DialHTTP2 opens a connection for one request: by ALPN over TLS, otherwise with prior knowledge (h2c). ctx bounds only the opening.
func (d *Dialer) DialHTTP2(ctx context.Context) (Stream, error) {
	s, offering := &http2Stream{scheme: "http"}, *d
	if d.tls != nil {
		s.scheme, offering.tls = "https", d.tls.Clone()
		offering.tls.NextProtos = []string{"h2"}
	}
	socket, err := offering.Dial(ctx)
	if err != nil {
		return nil, err
	}
	conn, ok := socket.(net.Conn)
	if secure, is := socket.(interface{ ConnectionState() tls.ConnectionState }); !ok || is && secure.ConnectionState().NegotiatedProtocol != "h2" {
		_ = socket.Close()
		return nil, errors.New("the target does not offer HTTP/2")
	}
	// TLS is already in place, so the library is told of none.
	t := &http.Transport{
		Protocols: new(http.Protocols), DisableCompression: true, HTTP2: &http.HTTP2Config{MaxReceiveBufferPerStream: http2Window},
		DialContext: func(context.Context, string, string) (net.Conn, error) { return conn, nil },
	}
	t.Protocols.SetUnencryptedHTTP2(true)
	if s.client, err = t.NewClientConn(ctx, "http", d.target.HostPort); err != nil {
		_ = socket.Close()
		return nil, err
	}
	s.socket = socket
	s.PipeReader, s.out = io.Pipe()
	return s, nil
}

// Write takes the whole request, in the syntax of HTTP/1.1.
func (s *http2Stream) Write(p []byte) (int, error) {
	r, err := http.ReadRequest(bufio.NewReader(bytes.NewReader(bytes.Clone(p))))
	if err != nil {
		s.out.CloseWithError(err)
		return 0, err
	}
	r.RequestURI, r.URL.Scheme, r.URL.Host, r.Close = "", s.scheme, r.Host, false
	r.Header.Del("Connection")
	if r.Header["User-Agent"] == nil {
		r.Header.Set("User-Agent", "") // or the library adds its own
	}
	go func() { s.out.CloseWithError(s.exchange(r)) }() // ends with the connection
	return len(p), nil
}

// exchange passes on the response: a head like that of HTTP/1.1, then the body without framing.
func (s *http2Stream) exchange(r *http.Request) error {
	response, err := s.client.RoundTrip(r)
	if err == nil {
		defer response.Body.Close()
		head := bytes.NewBufferString("HTTP/2 " + response.Status + "\r\n")
		_ = response.Header.Write(head) // a buffer takes all
		head.WriteString("\r\n")
		_, err = io.Copy(s.out, io.MultiReader(head, response.Body))
	}
	if err != nil {
		return fmt.Errorf("HTTP/2: %v", err) // not wrapped: only the end of the response may read as EOF
	}
	return nil
}

func (s *http2Stream) Close() error {
	return errors.Join(s.PipeReader.Close(), s.client.Close())
}

func (s *http2Stream) Reset() error {
	err := s.socket.Reset()
	_ = s.Close()
	return err
}

func (s *http2Stream) CloseWrite() error { return errors.ErrUnsupported }

// SetWriteDeadline has nothing to bound: Write does not wait.
func (s *http2Stream) SetWriteDeadline(time.Time) error { return nil }
