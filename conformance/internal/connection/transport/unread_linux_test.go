package transport

import (
	"io"
	"net"
	"testing"
	"time"
)

func TestUnreadCountsWhatThePeerHasNotRead(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	own, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer own.Close()
	peer, err := l.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer peer.Close()
	stream := tcpStream{own.(*net.TCPConn)}
	if _, known := Unread(stream); !known {
		t.Skip("this kernel does not answer sock_diag")
	}
	if _, err := io.WriteString(own, "hello"); err != nil {
		t.Fatal(err)
	}
	_ = peer.SetReadDeadline(time.Now().Add(time.Minute))
	for _, want := range []int{3, 1} {
		if _, err := io.ReadFull(peer, make([]byte, 2)); err != nil {
			t.Fatal(err)
		}
		if n, _ := Unread(stream); n != want {
			t.Errorf("%d bytes unread, want %d", n, want)
		}
	}
}
