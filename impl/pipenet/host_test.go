package pipenet

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

func connected(t *testing.T) (a, b *Socket) {
	h := NewHost()
	l, err := h.Listen("127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if a, err = h.Dial(t.Context(), l.Addr().String()); err != nil {
		t.Fatal(err)
	}
	accepted, _ := l.Accept()
	return a, accepted.(*Socket)
}

func TestSocketsEndAsThoseOfTCP(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(a, b *Socket)
		want error
	}{
		"close":                 {func(a, _ *Socket) { a.Close() }, nil},
		"half-close":            {func(a, _ *Socket) { a.CloseWrite() }, nil},
		"reset":                 {func(a, _ *Socket) { a.SetLinger(0); a.Close() }, syscall.ECONNRESET},
		"close with bytes left": {func(a, b *Socket) { fmt.Fprint(b, "x"); a.Close() }, syscall.ECONNRESET},
		"deadline":              {func(_, b *Socket) { b.SetReadDeadline(time.Now().Add(time.Hour)) }, os.ErrDeadlineExceeded},
	} {
		synctest.Test(t, func(t *testing.T) {
			a, b := connected(t)
			fmt.Fprint(a, "last words")
			c.end(a, b)
			if got, err := io.ReadAll(b); string(got) != "last words" || !errors.Is(err, c.want) {
				t.Errorf("%s: %q, %v", name, got, err)
			}
		})
	}
}

func TestAFullBufferHoldsTheWriter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b := connected(t)
		a.SetWriteDeadline(time.Now().Add(time.Hour))
		if n, err := a.Write(make([]byte, 2*socketBuffer)); n != socketBuffer || a.Unread() != n || !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Fatalf("%d, %v", n, err)
		}
		b.Close()
		a.SetWriteDeadline(time.Time{})
		if _, err := a.Write([]byte("x")); !errors.Is(err, syscall.EPIPE) {
			t.Error(err)
		}
	})
}

func TestAPausedEndNeitherReadsNorIsSeen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b := connected(t)
		resumes := time.Now().Add(time.Minute)
		a.Pause(func() time.Time { return resumes })
		for _, ends := range [][2]net.Conn{{a, b}, {b, a}} {
			fmt.Fprint(ends[0], "x")
			if n, _ := ends[1].Read(make([]byte, 1)); n != 1 || !time.Now().Equal(resumes) {
				t.Errorf("%d bytes, %v before the pause is over", n, time.Until(resumes))
			}
			resumes = resumes.Add(time.Minute)
		}
	})
}

func TestAPortIsRefusedOrInUse(t *testing.T) {
	h := NewHost()
	if _, err := h.Dial(t.Context(), "127.0.0.1:80"); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Error(err)
	}
	_, first := h.Listen("127.0.0.1:80")
	if _, err := h.Listen("127.0.0.1:80"); first != nil || !errors.Is(err, syscall.EADDRINUSE) {
		t.Error(first, err)
	}
}
