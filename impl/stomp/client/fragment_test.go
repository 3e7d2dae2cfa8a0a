package client_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"net"
	"testing"

	"github.com/assay/assay/impl/stomp/client"
)

// recorded keeps what is written to a connection.
type recorded struct {
	net.Conn
	written bytes.Buffer
}

func (r *recorded) Write(p []byte) (int, error) {
	r.written.Write(p)
	return r.Conn.Write(p)
}

func TestLargeWebSocketMessageIsFragmented(t *testing.T) {
	var r recorded
	c := dial(t, overWebSocket(t), client.Config{Dialer: func(ctx context.Context, network, address string) (_ net.Conn, err error) {
		r.Conn, err = new(net.Dialer).DialContext(ctx, network, address)
		return &r, err
	}})
	if err := c.SendReceipt(t.Context(), client.Message{Destination: "/queue/a", Body: make([]byte, 200_000)}); err != nil {
		t.Fatal(err)
	}
	_ = c.Close()
	_, rest, _ := bytes.Cut(r.written.Bytes(), []byte("\r\n\r\n"))
	for len(rest) > 0 {
		// RFC 6455, section 5.2: two bytes, the extended length, and a mask of four bytes.
		head, n := 6, int(rest[1]&0x7f)
		switch n {
		case 126:
			head, n = 8, int(binary.BigEndian.Uint16(rest[2:]))
		case 127:
			head, n = 14, int(binary.BigEndian.Uint64(rest[2:]))
		}
		if n > 64<<10 {
			t.Errorf("a frame of %d bytes", n)
		}
		rest = rest[head+n:]
	}
}
