package transport

import (
	"context"
	"net"
	"sync"
	"syscall"
	"testing"
	"time"
)

// Without a second dial, the kernel's pauses of 1, 2 and 4 s would let only a few of these in before the deadline.
func TestAShortAcceptQueueRefusesNobody(t *testing.T) {
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	raw, _ := l.SyscallConn()
	if err := raw.Control(func(fd uintptr) { _ = syscall.Listen(int(fd), 1) }); err != nil {
		t.Fatal(err)
	}
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			time.Sleep(5 * time.Millisecond)
			_ = c.Close()
		}
	}()
	d, err := NewDialer(Address{Scheme: "tcp", HostPort: l.Addr().String()}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 6*time.Second)
	defer cancel()
	dial := func() {
		if s, err := d.Dial(ctx); err != nil {
			t.Error(err)
		} else {
			_ = s.Close()
		}
	}
	dial()
	var wg sync.WaitGroup
	for range 60 {
		wg.Go(dial)
	}
	wg.Wait()
}
