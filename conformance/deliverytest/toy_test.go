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
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/connection/network"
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
	panicOnHalfAck        bool
	noAcks                bool
	failsUnacked          bool          // at a reconnect, instead of resending
	muteAfterReconnect    bool          // the sender dials, and writes nothing
	spare                 bool          // it dials again and again, like a pool
	replaces              bool          // and then goes on with that connection, without closing the old one
	forgetsAnswers        bool          // of what it has resent
	oldTakesTurns         bool          // while two connections live, the old one holds every other message, once the new one has carried some
	padding               int           // spaces behind each message on the wire
	window                int           // from so many unacknowledged messages on, it sends nothing after a reconnect
	late                  time.Duration // the first message of a later connection is handed over so much later
	pause                 time.Duration // before a reconnect
	slowStart             time.Duration // before the first message is written
	repeatsAfter          time.Duration // so long after a reconnect, the newest message is written again
	resendsAfter          time.Duration // a message that is not acknowledged by then is written again
	expires               time.Duration // at a reconnect so long after the last send, what is queued is acknowledged and dropped
	direct                *sync.Map     // by run: the receiver's own address
	onceTwice             *atomic.Bool  // of all runs, one hands a message of a later connection over twice; set once it has
}

func (y toy) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	l, err := network.Listen(ctx, e.Address())
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { l.Close() })
	if y.direct != nil {
		y.direct.Store(e.Run, e.Address())
	}
	var mu sync.Mutex
	seen, newest := map[int]bool{}, 0
	var live int
	var held []string
	serve := func(c net.Conn, again bool) {
		defer c.Close()
		mu.Lock()
		live++
		mu.Unlock()
		defer func() {
			mu.Lock()
			defer mu.Unlock()
			for _, text := range held {
				events.Got(text)
			}
			live, held = live-1, nil
		}()
		deaf, late := again && y.deafAfterReconnect, again && y.late > 0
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
			switch fresh := !seen[n] && (n > newest || y.newestFirst); {
			case fresh && late:
				late = false
				time.AfterFunc(y.late, func() { events.Got(text) })
			case fresh && y.oldTakesTurns && live > 1 && n > 6 && n%2 == 1:
				held = append(held, text)
			case (fresh || y.noDedupe) && !deaf && !(y.dropThirdSilently && n == 3):
				events.Got(text)
				if y.alwaysTwice || again && y.onceTwice != nil && !y.onceTwice.Swap(true) {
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
			go serve(c, again)
		}
	}()
	return nil
}

type toySender struct {
	toy
	events   deliverytest.Events
	mu       longlock.Mutex
	conn     net.Conn
	texts    []string
	unacked  []int
	resent   []int
	lastSend time.Time
}

func (y toy) Sender(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) (func(string), error) {
	s, address := &toySender{toy: y, events: events}, e.Address()
	if y.direct != nil {
		own, _ := y.direct.Load(e.Run)
		address = own.(string)
	}
	c, err := network.Dial(ctx, address)
	if err != nil {
		return nil, err
	}
	s.conn = c
	if y.spare {
		go s.dialSpares(ctx, address)
	}
	go func() {
		for c == nil || s.readAcks(ctx, c) {
			select {
			case <-ctx.Done():
				return
			case <-time.After(y.pause + 5*time.Millisecond):
			}
			if c, err = network.Dial(ctx, address); err == nil {
				s.resend(c)
			}
		}
	}()
	return s.send, nil
}

func (s *toySender) dialSpares(ctx context.Context, address string) {
	for ; ctx.Err() == nil; time.Sleep(400 * time.Millisecond) {
		c, err := network.Dial(ctx, address)
		if err != nil {
			continue
		}
		if s.replaces {
			s.resend(c)
		}
		go s.readAcks(ctx, c)
	}
}

func (s *toySender) send(text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.texts == nil {
		time.Sleep(s.slowStart)
	}
	s.texts, s.lastSend = append(s.texts, text), time.Now()
	fmt.Fprintln(s.conn, len(s.texts), text+strings.Repeat(" ", s.padding))
	if n := len(s.texts); s.resendsAfter > 0 {
		time.AfterFunc(s.resendsAfter, func() { s.resendUnacked(n) })
	}
	if !s.ackOnWrite {
		s.unacked = append(s.unacked, len(s.texts))
	} else if !s.noAcks {
		s.events.Acked(text)
	}
}

func (s *toySender) resend(c net.Conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.window > 0 && len(s.unacked) >= s.window {
		fmt.Fprintln(c, 1, s.texts[0]) // only so that the connection is seen to work
		return
	}
	if s.muteAfterReconnect {
		return
	}
	for ; s.failsUnacked && len(s.unacked) > 0; s.unacked = s.unacked[1:] {
		s.events.Failed(s.texts[s.unacked[0]-1])
	}
	for ; s.expires > 0 && time.Since(s.lastSend) > s.expires && len(s.unacked) > 0; s.unacked = s.unacked[1:] {
		s.events.Acked(s.texts[s.unacked[0]-1])
	}
	s.resent = append(s.resent, s.unacked...)
	s.conn = c
	if s.repeatsAfter > 0 {
		time.AfterFunc(s.repeatsAfter, func() { s.repeatNewest(c) })
	}
	if s.newestFirst {
		slices.SortFunc(s.unacked, func(a, b int) int { return b - a })
	}
	for _, n := range s.unacked {
		fmt.Fprintln(c, n, s.texts[n-1])
	}
}

func (s *toySender) resendUnacked(n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if slices.Contains(s.unacked, n) {
		fmt.Fprintln(s.conn, n, s.texts[n-1])
	}
}

func (s *toySender) repeatNewest(c net.Conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if n := len(s.texts); n > 0 {
		fmt.Fprintln(c, n, s.texts[n-1])
	}
}

// readAcks reports whether to reconnect.
func (s *toySender) readAcks(ctx context.Context, c net.Conn) bool {
	defer context.AfterFunc(ctx, func() { c.Close() })()
	defer c.Close()
	for r := bufio.NewReader(c); ; {
		line, err := r.ReadString('\n')
		if err != nil && line != "" && s.panicOnHalfAck {
			panic("half an ack")
		}
		if err != nil {
			return line == "" || !s.giveUpOnHalfAck
		}
		n, _ := strconv.Atoi(strings.TrimSpace(line))
		s.mu.Lock()
		if i := slices.Index(s.unacked, n); i >= 0 {
			s.unacked = slices.Delete(s.unacked, i, i+1)
			if !s.forgetsAnswers || !slices.Contains(s.resent, n) {
				s.events.Acked(s.texts[n-1])
			}
		}
		s.mu.Unlock()
	}
}
