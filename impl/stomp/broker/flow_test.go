package broker_test

import (
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/impl/stomp/heartbeat"
)

// subscriber returns a new connection that has subscribed to /topic/a.
func subscriber(t *testing.T, b *broker.Broker, version, mode string) *peer {
	t.Helper()
	p, _ := pipe(t, b)
	p.open(version)
	p.send("SUBSCRIBE\nid:s\nack:" + mode + "\ndestination:/topic/a\nreceipt:r\n\n")
	p.expect("subscribed", frame.RECEIPT)
	return p
}

func numbered(i, size int) string { return fmt.Sprintf("%08d", i) + strings.Repeat("x", size-8) }

// burst sends n messages to /topic/a in one transaction or without any, and waits until the broker has confirmed them.
func (p *peer) burst(n, size int, transacted bool) {
	p.t.Helper()
	header := ""
	if p.send("BEGIN\ntransaction:t\n\n"); transacted {
		header = "transaction:t\n"
	}
	for i := range n {
		p.send("SEND\ndestination:/topic/a\n" + header + "\n" + numbered(i, size))
	}
	p.send("COMMIT\ntransaction:t\nreceipt:r\n\n")
	if f, err := p.next(time.Hour); err != nil || f.Command != frame.RECEIPT {
		p.t.Fatalf("the burst is answered by %v, %v", f, err)
	}
}

// follow reads a burst, and takes some time for each message.
func (p *peer) follow(n, size int, each time.Duration) {
	for i := range n {
		f, err := p.next(patience)
		if err != nil || string(f.Body) != numbered(i, size) {
			p.t.Errorf("message %d of %d: %.100v, %v", i, n, fmt.Sprint(f), err)
			return
		}
		time.Sleep(each)
	}
}

func heap() int {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}

func TestSubscribersShareAMessage(t *testing.T) {
	for _, mode := range []string{"auto", "client"} {
		virtual(t, broker.Config{Limits: broker.Limits{Bytes: 8 << 20}}, func(t *testing.T, b *broker.Broker, p *peer, _ <-chan error) {
			p.open("1.2")
			var all []*peer
			for i := range 30 {
				all = append(all, subscriber(t, b, versions[i%3], mode))
			}
			before := heap()
			p.burst(4, 1<<20, false)
			if grown := heap() - before; grown > 30<<20 {
				t.Errorf("%s: 4 MiB for 30 subscribers take %d MiB", mode, grown>>20)
			}
			for _, s := range all[:3] {
				s.follow(4, 1<<20, 0)
			}
		})
	}
}

func TestABurstWaitsForASubscriberThatReads(t *testing.T) {
	cfg := broker.Config{Limits: broker.Limits{Outbound: 100_000}, HeartBeat: heartbeat.Pair{Want: 10}, Tolerance: time.Millisecond}
	for _, transacted := range []bool{false, true} {
		virtual(t, cfg, func(t *testing.T, b *broker.Broker, p *peer, _ <-chan error) {
			s := subscriber(t, b, "1.2", "auto")
			// The broker does not read the heart-beats of a paused sender, so it must not miss them.
			p.open("1.2", "heart-beat:10,0")
			var reading sync.WaitGroup
			defer reading.Wait()
			reading.Go(func() { s.follow(200, 5000, 50*time.Millisecond) })
			p.burst(200, 5000, transacted)
			if got := b.Stats().Published; got != 200 {
				t.Errorf("confirmed with %d of 200 messages published", got)
			}
		})
	}
}

// STOMP-LIMIT-019
func TestStalledSubscribersAreEndedAndTheOthersGoOn(t *testing.T) {
	const limit = 200_000
	for _, mode := range []string{"auto", "client"} {
		for _, transacted := range []bool{false, true} {
			cfg := broker.Config{StallTimeout: 2 * time.Second, Limits: broker.Limits{Backlog: limit, Credit: 2000}}
			virtual(t, cfg, func(t *testing.T, b *broker.Broker, p *peer, _ <-chan error) {
				p.open("1.2")
				for range 20 {
					subscriber(t, b, "1.2", mode)
				}
				healthy := subscriber(t, b, "1.2", "auto")
				var others sync.WaitGroup
				others.Go(func() { healthy.follow(3000, 100, 0) })
				others.Go(func() {
					synctest.Wait()
					if got := b.Stats().Backlog; got < limit/2 || got > limit+21*1000 {
						t.Errorf("%s: the sender is paused at a backlog of %d bytes", mode, got)
					}
				})
				start := time.Now()
				p.burst(3000, 100, transacted)
				others.Wait()
				if waited := time.Since(start); waited > 2100*time.Millisecond {
					t.Errorf("%s: the sender has waited for %v", mode, waited)
				}
				if got := b.Stats().Errors; got != 20 {
					t.Errorf("%s: %d connections got ERROR", mode, got)
				}
			})
		}
	}
}

func TestATrickleIsAStall(t *testing.T) {
	cfg := broker.Config{StallTimeout: 2 * time.Second, Limits: broker.Limits{Unacked: 5}}
	virtual(t, cfg, func(t *testing.T, b *broker.Broker, p *peer, _ <-chan error) {
		p.open("1.2")
		s := subscriber(t, b, "1.2", "client-individual")
		var reading sync.WaitGroup
		defer reading.Wait()
		reading.Go(func() {
			for f, err := s.next(patience); err == nil && f.Command == frame.MESSAGE; f, err = s.next(patience) {
				time.Sleep(500 * time.Millisecond)
				_, _ = s.conn.Write([]byte("ACK\n" + ackHeaders("1.2", f) + "\n\x00"))
			}
		})
		start := time.Now()
		if p.burst(100, 10, false); time.Since(start) > 2100*time.Millisecond {
			t.Errorf("the sender has waited for %v", time.Since(start))
		}
	})
}

func TestCloseDoesNotWaitForAPausedSender(t *testing.T) {
	cfg := broker.Config{StallTimeout: time.Hour, Limits: broker.Limits{Backlog: 1, Credit: 1}}
	virtual(t, cfg, func(t *testing.T, b *broker.Broker, _ *peer, _ <-chan error) {
		p := subscriber(t, b, "1.2", "client")
		p.send("SEND\ndestination:/topic/a\n\nx")
		p.message("its own", "x")
		start := time.Now()
		if _ = b.Close(); time.Since(start) > time.Second {
			t.Errorf("Close took %v", time.Since(start))
		}
	})
}

// TCP shows a steady reader as one that takes a third of the socket's buffer now and then.
func TestSubscriberThatReadsInGulpsLosesNothing(t *testing.T) {
	virtual(t, broker.Config{Limits: broker.Limits{Outbound: 1 << 20}}, func(t *testing.T, b *broker.Broker, p *peer, _ <-chan error) {
		p.open("1.2")
		s := subscriber(t, b, "1.2", "auto")
		var reading sync.WaitGroup
		defer reading.Wait()
		reading.Go(func() { s.follow(6, 900_000, 14*time.Second) })
		p.burst(6, 900_000, true)
	})
}

func TestSubscriberThatIsTooSlowLearnsWhy(t *testing.T) {
	virtual(t, broker.Config{Limits: broker.Limits{Outbound: 100_000}}, func(t *testing.T, b *broker.Broker, p *peer, _ <-chan error) {
		p.open("1.2")
		s := subscriber(t, b, "1.2", "auto")
		p.burst(100, 5000, true)
		time.Sleep(30 * time.Second)
		for {
			f, err := s.next(patience)
			if err != nil {
				t.Fatalf("no ERROR: %v", err)
			}
			if f.Command == frame.ERROR {
				return
			}
		}
	})
}

func TestSendersDoNotWaitForEachOthersAcks(t *testing.T) {
	for _, senders := range []int{1, 2} {
		virtual(t, broker.Config{Limits: broker.Limits{Unacked: 5}}, func(t *testing.T, b *broker.Broker, _ *peer, _ <-chan error) {
			var peers []*peer
			for range senders {
				peers = append(peers, subscriber(t, b, "1.2", "client"))
			}
			var all sync.WaitGroup
			for _, p := range peers {
				all.Go(func() {
					for range 20 {
						p.send("SEND\ndestination:/topic/a\n\nx")
					}
					for range 20 * senders {
						p.send("ACK\n" + ackHeaders("1.2", p.message("from the topic", "x")) + "\n")
					}
				})
			}
			all.Wait()
		})
	}
}
