package transport

import (
	"context"
	"net"
	"runtime"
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

// On a busy machine a dial is resumed long after the kernel has finished its handshake.
func TestABusyProcessGivesUpNoConnection(t *testing.T) {
	l, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	d, err := NewDialer(Address{Scheme: "tcp", HostPort: l.Addr().String()}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	dial := func() {
		if s, err := d.Dial(t.Context()); err != nil {
			t.Error(err)
		} else {
			_ = s.Close()
		}
	}
	dial()

	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	busy, rest := context.WithCancel(t.Context())
	for range 8 {
		go func() {
			for busy.Err() == nil {
			}
		}()
	}
	const dials = 8
	var wg sync.WaitGroup
	for range dials - 1 {
		wg.Go(dial)
	}
	wg.Wait()
	rest()

	accepted := 0
	for ; ; accepted++ {
		_ = l.SetDeadline(time.Now().Add(500 * time.Millisecond))
		c, err := l.Accept()
		if err != nil {
			break
		}
		_ = c.Close()
	}
	if accepted != dials {
		t.Errorf("the server saw %d connections of %d dials", accepted, dials)
	}
}
