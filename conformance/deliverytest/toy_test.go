package deliverytest_test

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance/deliverytest"
)

// A toy is a library that sends numbered lines and resends them until they are acknowledged. Each field is a deviation.
type toy struct {
	noDedupe, alwaysTwice bool
	ackOnWrite            bool // and never resend
	announce              bool // a gap in the numbers
	dropThirdSilently     bool
	newestFirst           bool // after a reconnect, and without numbers being checked
	halfLines             bool
	deafAfterReconnect    bool
	giveUpOnHalfAck       bool
	noAcks                bool
	pause                 time.Duration // before a reconnect
	direct                *sync.Map     // by run: the receiver's own address
}

func (y toy) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	l, err := net.Listen("tcp", e.Address())
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { l.Close() })
	if y.direct != nil {
		y.direct.Store(e.Run, e.Address())
	}
	var mu sync.Mutex
	seen, newest := map[int]bool{}, 0
	serve := func(c net.Conn, deaf bool) {
		defer c.Close()
		for r := bufio.NewReader(c); ; {
			line, err := r.ReadString('\n')
			var n int
			var text string
			if fields, _ := fmt.Sscan(line, &n, &text); fields < 2 || err != nil && !y.halfLines {
				return
			}
			mu.Lock()
			if y.announce && n > newest+1 {
				events.Gap()
			}
			if fresh := !seen[n] && (n > newest || y.newestFirst); (fresh || y.noDedupe) && !deaf && !(y.dropThirdSilently && n == 3) {
				if events.Got(text); y.alwaysTwice {
					events.Got(text)
				}
			}
			seen[n], newest = true, max(newest, n)
			mu.Unlock()
			fmt.Fprintln(c, n)
		}
	}
	go func() {
		for again := false; ; again = true {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go serve(c, again && y.deafAfterReconnect)
		}
	}()
	return nil
}

type toySender struct {
	toy
	events  deliverytest.Events
	mu      sync.Mutex
	conn    net.Conn
	texts   []string
	unacked []int
}

func (y toy) Sender(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) (func(string), error) {
	s, address := &toySender{toy: y, events: events}, e.Address()
	if y.direct != nil {
		own, _ := y.direct.Load(e.Run)
		address = own.(string)
	}
	c, err := net.Dial("tcp", address)
	if err != nil {
		return nil, err
	}
	s.conn = c
	go func() {
		for c == nil || s.readAcks(ctx, c) {
			select {
			case <-ctx.Done():
				return
			case <-time.After(y.pause + 5*time.Millisecond):
			}
			if c, err = net.Dial("tcp", address); err == nil {
				s.resend(c)
			}
		}
	}()
	return s.send, nil
}

func (s *toySender) send(text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.texts = append(s.texts, text)
	if fmt.Fprintln(s.conn, len(s.texts), text); !s.ackOnWrite {
		s.unacked = append(s.unacked, len(s.texts))
	} else if !s.noAcks {
		s.events.Acked(text)
	}
}

func (s *toySender) resend(c net.Conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.conn = c; s.newestFirst {
		slices.Reverse(s.unacked)
	}
	for _, n := range s.unacked {
		fmt.Fprintln(c, n, s.texts[n-1])
	}
}

// readAcks reports whether to reconnect.
func (s *toySender) readAcks(ctx context.Context, c net.Conn) bool {
	defer context.AfterFunc(ctx, func() { c.Close() })()
	defer c.Close()
	for r := bufio.NewReader(c); ; {
		line, err := r.ReadString('\n')
		if err != nil {
			return line == "" || !s.giveUpOnHalfAck
		}
		n, _ := strconv.Atoi(strings.TrimSpace(line))
		s.mu.Lock()
		if i := slices.Index(s.unacked, n); i >= 0 {
			s.unacked = slices.Delete(s.unacked, i, i+1)
			s.events.Acked(s.texts[n-1])
		}
		s.mu.Unlock()
	}
}
