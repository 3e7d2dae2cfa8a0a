package transport

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"github.com/coder/websocket"

	"github.com/assay/assay/conformance/internal/connection/network"
)

// maxMessage bounds one WebSocket message from a target, in bytes.
const maxMessage = 32 << 20

func (d *Dialer) dialWebSocket(ctx context.Context) (Stream, error) {
	h, client := &handshake{transport: d.client.Transport}, *d.client
	client.Transport = h
	c, resp, err := websocket.Dial(ctx, d.target.URL.String(), &websocket.DialOptions{
		Subprotocols: d.subprotocols, HTTPClient: &client, HTTPHeader: d.header, Host: d.header.Get("Host"),
		CompressionMode: websocket.CompressionDisabled,
	})
	if err != nil && resp != nil && resp.StatusCode != http.StatusSwitchingProtocols {
		return nil, fmt.Errorf("WebSocket handshake refused with %s. %s", resp.Status, d.remedy(ctx, resp.StatusCode))
	}
	if err != nil && d.maskError != nil {
		err = d.maskError(err)
	}
	if err != nil {
		return nil, err
	}
	c.SetReadLimit(maxMessage)
	return &WebSocket{conn: c, socket: h.socket, out: h.out}, nil
}

func (d *Dialer) remedy(ctx context.Context, status int) string {
	const login = "credentials with --header 'Authorization: Bearer ...' or --header 'Cookie: ...' (in a profile: websocket.header)"
	switch {
	case status == http.StatusUnauthorized:
		return "Pass " + login
	case status == http.StatusForbidden:
		return "Pass an allowed origin with --origin https://HOST, or " + login
	case d.isSockJS(ctx):
		return "This is a SockJS base URL; its raw endpoint is " + d.target.URL.JoinPath("websocket").String()
	default:
		return "Check the path, and whether the server wants a --subprotocol or a login"
	}
}

// isSockJS asks for the document that every SockJS base URL has.
func (d *Dialer) isSockJS(ctx context.Context) bool {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http"+strings.TrimPrefix(d.target.URL.JoinPath("info").String(), "ws"), nil)
	if err != nil {
		return false
	}
	request.Header = d.header.Clone()
	resp, err := d.client.Do(request)
	if err != nil {
		return false
	}
	defer resp.Body.Close()
	var info struct{ Entropy json.Number }
	return json.NewDecoder(io.LimitReader(resp.Body, 4096)).Decode(&info) == nil && info.Entropy != ""
}

// sameOrigin stops a redirect to another server, which would get the credentials and be judged under the target's name.
func sameOrigin(next *http.Request, via []*http.Request) error {
	if from, to := via[0].URL, next.URL; from.Scheme != to.Scheme || !strings.EqualFold(from.Host, to.Host) {
		return fmt.Errorf("redirected to another origin, %s://%s: if you trust it, give it as the target", strings.Replace(to.Scheme, "http", "ws", 1), to.Host)
	}
	if len(via) >= 10 {
		return errors.New("redirected ten times")
	}
	return nil
}

// A WebSocket carries bytes in WebSocket messages. Each Write is one message: text when the bytes
// are UTF-8, since some peers take nothing else, and binary otherwise.
type WebSocket struct {
	conn   *websocket.Conn
	socket network.Conn // beneath TLS, if there is any
	out    *outlet
	rest   []byte
	until  time.Time

	accepted bool
	offered  []string // the subprotocols of an accepted handshake

	writing atomic.Bool // a message is partly written
	ended   atomic.Bool // a read has failed
	code    atomic.Int32
	invalid atomic.Pointer[[]byte]
}

func (s *WebSocket) SetWriteDeadline(t time.Time) error {
	s.until = t
	return nil
}

func (s *WebSocket) Read(p []byte) (int, error) {
	for len(s.rest) == 0 {
		kind, message, err := s.conn.Read(context.Background())
		s.ended.Store(err != nil)
		if code := websocket.CloseStatus(err); code != -1 {
			s.code.Store(int32(code))
			return 0, io.EOF
		} else if err != nil {
			return 0, err
		}
		if kind == websocket.MessageText && !utf8.Valid(message) {
			s.invalid.CompareAndSwap(nil, &message)
		}
		s.rest = message
	}
	n := copy(p, s.rest)
	s.rest = s.rest[n:]
	return n, nil
}

func (s *WebSocket) Write(p []byte) (int, error) { return s.WriteMessage(p, !utf8.Valid(p)) }

// WriteMessage sends one text or binary message.
func (s *WebSocket) WriteMessage(p []byte, binary bool) (int, error) {
	kind := websocket.MessageText
	if binary {
		kind = websocket.MessageBinary
	}
	s.writing.Store(true)
	defer s.writing.Store(false)
	inTime := func() bool { return true }
	if !s.until.IsZero() {
		// Nothing can follow half a frame. The library's own deadline would close the socket in order, and leave nothing to reset.
		inTime = time.AfterFunc(time.Until(s.until), func() { _ = s.Reset() }).Stop
	}
	err := s.conn.Write(context.Background(), kind, p)
	if !inTime() {
		return 0, fmt.Errorf("WebSocket reset in the middle of a write: %w", context.DeadlineExceeded)
	}
	if err != nil {
		return 0, err
	}
	return len(p), nil
}

func (s *WebSocket) CloseWrite() error { return errors.ErrUnsupported }

// Offered returns the subprotocols that the client of an accepted WebSocket offered.
func (s *WebSocket) Offered() []string { return s.offered }

// Ping sends a ping and waits for the pong with the same data.
func (s *WebSocket) Ping(ctx context.Context) error { return s.conn.Ping(ctx) }

// CloseCode returns the status with which the peer closed; 0 if it did not.
func (s *WebSocket) CloseCode() int { return int(s.code.Load()) }

// InvalidText returns the peer's first text message that was not UTF-8; nil if there was none.
func (s *WebSocket) InvalidText() []byte {
	if message := s.invalid.Load(); message != nil {
		return *message
	}
	return nil
}

// WriteFragments sends one text message with a fragment for each part. With ping, a ping follows the first fragment and its pong is
// awaited.
func (s *WebSocket) WriteFragments(ctx context.Context, log Log, ping bool, parts [][]byte) error {
	log.Event(fmt.Sprintf("one WebSocket message in %d fragments and an empty final one", len(parts)))
	w, err := s.conn.Writer(ctx, websocket.MessageText)
	for i := 0; i < len(parts) && err == nil; i++ {
		log.Bytes(">", parts[i])
		if _, err = w.Write(parts[i]); err == nil && ping && i == 0 {
			log.Event("ping")
			err = s.conn.Ping(ctx)
		}
	}
	if err != nil {
		return err
	}
	return w.Close()
}
