package transport

import (
	"errors"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/coder/websocket"
)

// upgradePatience is how long a WebSocket handshake may take.
const upgradePatience = 5 * time.Second

const subprotocolHeader = "Sec-WebSocket-Protocol"

// A Chooser returns the subprotocol that answers a client's offer; empty: none.
type Chooser func(offered []string) string

// FirstOffered chooses the first of names that the client offers.
func FirstOffered(names []string) Chooser {
	return func(offered []string) string {
		if i := slices.IndexFunc(names, func(name string) bool { return slices.Contains(offered, name) }); i >= 0 {
			return names[i]
		}
		return ""
	}
}

var errNoUpgrade = errors.New("the client did not complete a WebSocket handshake")

// upgrade does the server's half of a WebSocket handshake on one connection.
func upgrade(s peekedStream, choose Chooser) (Stream, error) {
	below := &peekedConn{peekedStream: s, out: &outlet{to: s}}
	done, gone := make(chan *WebSocket, 1), make(chan struct{})
	server := &http.Server{
		ReadHeaderTimeout: upgradePatience,
		ConnState: func(_ net.Conn, state http.ConnState) {
			if state == http.StateClosed {
				close(gone)
			}
		},
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			offered := strings.FieldsFunc(strings.Join(r.Header.Values(subprotocolHeader), ","), func(r rune) bool { return r == ',' || r == ' ' })
			if name := choose(offered); name != "" {
				w.Header().Set(subprotocolHeader, name)
			}
			c, err := websocket.Accept(w, r, &websocket.AcceptOptions{InsecureSkipVerify: true, CompressionMode: websocket.CompressionDisabled})
			if err != nil {
				return
			}
			c.SetReadLimit(maxMessage)
			done <- &WebSocket{conn: c, socket: s.Conn, out: below.out, accepted: true, offered: offered}
		}),
	}
	l := &oneConn{conn: below, closed: make(chan struct{}), addr: s.LocalAddr()}
	var wait sync.WaitGroup
	wait.Go(func() { _ = server.Serve(l) })
	timer := time.NewTimer(upgradePatience)
	defer timer.Stop()
	var conn *WebSocket
	select {
	case conn = <-done:
	case <-gone:
	case <-timer.C:
	}
	_ = l.Close()
	wait.Wait()
	if conn == nil {
		_ = server.Close()
		return nil, errNoUpgrade
	}
	return conn, nil
}

// peekedConn is a net.Conn that reads through what was peeked at.
type peekedConn struct {
	peekedStream
	out *outlet
}

func (c *peekedConn) Write(p []byte) (int, error) { return c.out.Write(p) }

// oneConn is a listener with one connection to give.
type oneConn struct {
	conn   net.Conn
	addr   net.Addr
	mu     sync.Mutex
	given  bool
	once   sync.Once
	closed chan struct{}
}

func (l *oneConn) Accept() (net.Conn, error) {
	l.mu.Lock()
	given := l.given
	l.given = true
	l.mu.Unlock()
	if !given {
		return l.conn, nil
	}
	<-l.closed
	return nil, net.ErrClosed
}

func (l *oneConn) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

func (l *oneConn) Addr() net.Addr { return l.addr }
