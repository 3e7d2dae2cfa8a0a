package transport

import (
	"bufio"
	"bytes"
	"crypto/sha1"
	"crypto/tls"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/connection/neterr"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A rawPeer has done a WebSocket handshake, and answers nothing.
type rawPeer struct {
	conn net.Conn
	in   *bufio.Reader
}

// rest returns what arrives until the connection ends, and whether a reset has ended it.
func (p rawPeer) rest(t *testing.T) (data []byte, reset bool) {
	t.Helper()
	must(t, p.conn.SetReadDeadline(time.Now().Add(30*time.Second)))
	data, err := io.ReadAll(p.in)
	if !neterr.Reset(err) {
		must(t, err)
	}
	return data, err != nil
}

func dialled(t *testing.T, secure bool) (Stream, rawPeer) {
	peers := make(chan rawPeer, 1)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c, rw, err := http.NewResponseController(w).Hijack()
		if err != nil {
			t.Error(err)
			return
		}
		sum := sha1.Sum([]byte(r.Header.Get("Sec-WebSocket-Key") + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"))
		fmt.Fprintf(c, "HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: %s\r\n\r\n", base64.StdEncoding.EncodeToString(sum[:]))
		peers <- rawPeer{c, rw.Reader}
	}))
	t.Cleanup(server.Close)
	var o Options
	if secure {
		server.TLS = &tls.Config{}
		server.StartTLS()
		o.CA = filepath.Join(t.TempDir(), "ca.pem")
		must(t, os.WriteFile(o.CA, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600))
	} else {
		server.Start()
	}
	address, err := ParseAddress("ws"+strings.TrimPrefix(server.URL, "http"), "the target")
	must(t, err)
	d, err := NewDialer(address, o)
	must(t, err)
	s, err := d.Dial(t.Context())
	must(t, err)
	p := <-peers
	t.Cleanup(func() { _ = p.conn.Close() })
	return s, p
}

func accepted(t *testing.T) (Stream, rawPeer) {
	l, err := Listen(t.Context(), "127.0.0.1:0", true, nil)
	must(t, err)
	t.Cleanup(l.Close)
	c, err := net.Dial("tcp", l.Address())
	must(t, err)
	t.Cleanup(func() { _ = c.Close() })
	fmt.Fprint(c, "GET / HTTP/1.1\r\nHost: a\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"+
		"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n")
	in := bufio.NewReader(c)
	_, err = http.ReadResponse(in, nil)
	must(t, err)
	<-l.Ready()
	return l.Take(), rawPeer{c, in}
}

func onEachWebSocket(t *testing.T, test func(t *testing.T, s Stream, peer rawPeer, isClient bool)) {
	t.Run("ws", func(t *testing.T) { s, p := dialled(t, false); test(t, s, p, true) })
	t.Run("wss", func(t *testing.T) { s, p := dialled(t, true); test(t, s, p, true) })
	t.Run("accepted", func(t *testing.T) { s, p := accepted(t); test(t, s, p, false) })
}

// isNormalClose reports whether data is one Close frame with status 1000, and nothing else.
func isNormalClose(data []byte, masked bool) bool {
	if !masked {
		return bytes.Equal(data, []byte{0x88, 2, 0x03, 0xe8})
	}
	return len(data) == 8 && data[0] == 0x88 && data[1] == 0x82 && data[2]^data[6] == 0x03 && data[3]^data[7] == 0xe8
}

type eventLog chan string

func (eventLog) Bytes(string, []byte) {}
func (l eventLog) Event(text string)  { l <- text }

func TestCloseSendsOneCloseFrameToAPeerThatDoesNotAnswer(t *testing.T) {
	for _, held := range []bool{false, true} {
		onEachWebSocket(t, func(t *testing.T, s Stream, peer rawPeer, isClient bool) {
			log := make(eventLog, 1)
			r := NewReader(s, log)
			r.Hold(held)
			r.End(s.Close)
			_ = s.Close()
			if data, reset := peer.rest(t); reset || !isNormalClose(data, isClient) {
				t.Errorf("the peer got % x; reset: %t", data, reset)
			}
			if event := <-log; event != Ours.String() {
				t.Errorf("the transcript ends with %q", event)
			}
		})
	}
}

func TestCloseSendsNoSecondCloseFrame(t *testing.T) {
	onEachWebSocket(t, func(t *testing.T, s Stream, peer rawPeer, isClient bool) {
		must(t, s.(*WebSocket).WriteClose(NormalClosure))
		must(t, s.Close())
		if data, _ := peer.rest(t); !isNormalClose(data, isClient) {
			t.Errorf("the peer got % x", data)
		}
	})
}

func TestResetAndHangUpSendNothing(t *testing.T) {
	for wantReset, end := range map[bool]func(Stream) error{true: Stream.Reset, false: HangUp} {
		onEachWebSocket(t, func(t *testing.T, s Stream, peer rawPeer, _ bool) {
			NewReader(s, make(eventLog, 1)).End(func() error { return end(s) })
			if data, reset := peer.rest(t); len(data) > 0 || reset != wantReset {
				t.Errorf("the peer got % x; reset: %t, want %t", data, reset, wantReset)
			}
		})
	}
}

func TestAWriteThatTimesOutEndsInAReset(t *testing.T) {
	onEachWebSocket(t, func(t *testing.T, s Stream, peer rawPeer, _ bool) {
		must(t, s.SetWriteDeadline(time.Now().Add(50*time.Millisecond)))
		var err error
		for message := make([]byte, 1<<20); err == nil; {
			_, err = s.Write(message)
		}
		if !neterr.Timeout(err) {
			t.Errorf("the write fails with %v", err)
		}
		_ = s.Reset()
		if _, reset := peer.rest(t); !reset {
			t.Error("the connection has ended in order")
		}
	})
}

func TestCloseDoesNotWaitForAPeerThatDoesNotRead(t *testing.T) {
	onEachWebSocket(t, func(t *testing.T, s Stream, _ rawPeer, _ bool) {
		// Only the socket itself can be filled to the last byte without a write that is still waiting.
		socket := s.(*WebSocket).socket
		for _, size := range []int{1 << 20, 1} {
			must(t, socket.SetWriteDeadline(time.Now().Add(50*time.Millisecond)))
			var err error
			for filler := make([]byte, size); err == nil; {
				_, err = socket.Write(filler)
			}
			if !errors.Is(err, os.ErrDeadlineExceeded) {
				t.Fatal(err)
			}
		}
		must(t, socket.SetWriteDeadline(time.Time{}))
		began := time.Now()
		_ = s.Close()
		// The library and TLS would each wait five seconds.
		if took := time.Since(began); took > 4*time.Second {
			t.Errorf("Close took %v", took)
		}
	})
}
