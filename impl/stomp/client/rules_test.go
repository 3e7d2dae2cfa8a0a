package client_test

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/impl/stomp/client"
	"github.com/assay/assay/impl/stomp/frame"
)

func TestZeroFieldMeansItsDefault(t *testing.T) {
	cfg := client.Config{Limits: client.Limits{Events: 5}, Timing: client.Timing{Connect: time.Second}}
	virtual(t, cfg, func(t *testing.T, c *client.Client, p *peer) {
		open(t, c, p, "s", client.AckAuto)
		p.flood("s", 10, 0)
		if s := c.Stats(); s.Events != 5 {
			t.Errorf("%+v", s)
		}
		start := time.Now()
		if err := c.SendReceipt(ctx, client.Message{Destination: "d"}); !errors.Is(err, client.ErrTimeout) || errors.Is(err, client.ErrBacklog) || time.Since(start) != client.DefaultTiming().Receipt {
			t.Errorf("after %v: %v", time.Since(start), err)
		}
	})
}

func TestManySubscriptionsAndUnacknowledgedMessages(t *testing.T) {
	virtual(t, client.Config{}, func(t *testing.T, c *client.Client, p *peer) {
		for i := range 500 {
			open(t, c, p, fmt.Sprint(i), client.AckAuto).C()
		}
		s := open(t, c, p, "s", client.AckClient)
		p.flood("s", 3000, 0)
		consume(t, s, 0, 3000)
		if s := c.Stats(); s.Deliveries != 3000 || s.Waiters != 500 {
			t.Errorf("%+v", s)
		}
	})
}

func TestManyAndLongHeaders(t *testing.T) {
	virtual(t, client.Config{}, func(t *testing.T, c *client.Client, p *peer) {
		s := open(t, c, p, "s", client.AckAuto)
		long := strings.Repeat("x", 5000)
		if err := c.Send(ctx, client.Message{Destination: "d", Headers: []frame.Header{{Name: "k", Value: long}}}); err != nil {
			t.Fatal(err)
		}
		p.hear(frame.SEND, "k", long)
		p.say(strings.Replace(message("s", "0", ""), "\n", "\n"+strings.Repeat("a:b\n", 1000)+"k:"+long+long+"\n", 1))
		consume(t, s, 0, 1)
	})
}

func TestIdleClientKeepsArtemisFromClosing(t *testing.T) {
	answering(t, client.Config{}, "CONNECTED\nversion:1.2\nserver:ActiveMQ-Artemis/2.57.0\n\n\x00", func(t *testing.T, c *client.Client, p *peer) {
		time.Sleep(time.Minute)
		quiet(t, c)
		p.mu.Lock()
		defer p.mu.Unlock()
		if len(p.beats) != 3 {
			t.Errorf("%d EOLs", len(p.beats))
		}
	})
}

func TestHeartBeatsComeInTimeAfterAMonth(t *testing.T) {
	const day = 24 * time.Hour
	cfg := client.Config{HeartBeat: beats(day.Milliseconds()), Tolerance: 20 * day, Timing: client.Timing{Tick: 10 * day}}
	answering(t, cfg, beating(day.Milliseconds()), func(t *testing.T, c *client.Client, p *peer) {
		for range 2 {
			time.Sleep(15 * day)
			p.say("\n")
		}
		synctest.Wait()
		p.mu.Lock()
		defer p.mu.Unlock()
		if len(p.beats) != 60 {
			t.Errorf("%d beats", len(p.beats))
		}
	})
}

func TestRefusedFrameLeavesTheClientOpen(t *testing.T) {
	virtual(t, client.Config{}, func(t *testing.T, c *client.Client, _ *peer) {
		if err := c.SendFrame(frame.New(frame.SEND)); code(err) != client.Argument {
			t.Error(err)
		}
		quiet(t, c)
	})
}

func TestMessagesOutliveTheConnection(t *testing.T) {
	for name, end := range map[string]func(*client.Client, *peer){
		"end of stream": func(_ *client.Client, p *peer) { _ = p.conn.Close() },
		"ERROR":         func(_ *client.Client, p *peer) { p.say("ERROR\n\n\x00") },
		"Disconnect": func(c *client.Client, p *peer) {
			done := background(func() error { return c.Disconnect(ctx) })
			p.answer(frame.DISCONNECT)
			<-done
		},
	} {
		t.Run(name, func(t *testing.T) {
			virtual(t, client.Config{}, func(t *testing.T, c *client.Client, p *peer) {
				auto, acked := open(t, c, p, "s", client.AckAuto), open(t, c, p, "a", client.AckClient)
				channel := auto.C()
				p.flood("s", 10, 0, message("a", "x", ""))
				end(c, p)
				<-c.Done()
				n := 0
				for range channel {
					n++
				}
				if n < 10 && name != "Disconnect" {
					t.Errorf("%d messages from the channel", n)
				}
				consume(t, auto, n, 10)
				// What needs an acknowledgement comes again on the next connection.
				for _, s := range []*client.Subscription{auto, acked} {
					if _, err := s.Next(ctx); err != c.Err() {
						t.Errorf("%s: %v", s.ID(), err)
					}
				}
			})
		})
	}
}

func TestDisconnectBehindABacklog(t *testing.T) {
	virtual(t, small, func(t *testing.T, c *client.Client, p *peer) {
		open(t, c, p, "a", client.AckClient)
		// More than fits comes before the receipt, and a straggler in one write with it.
		p.flood("a", 300, 10_000, firstReceipt+message("a", "late", ""))
		if err := c.Disconnect(ctx); err != nil {
			t.Error(err)
		}
	})
}

func TestCloseWritesWhatWasSent(t *testing.T) {
	virtual(t, client.Config{}, func(t *testing.T, c *client.Client, p *peer) {
		for range 100 {
			if err := c.Send(ctx, client.Message{Destination: "d", Body: make([]byte, 1000)}); err != nil {
				t.Fatal(err)
			}
		}
		if err := c.Close(); err != nil {
			t.Error(err)
		}
		for range 100 {
			p.hear(frame.SEND)
		}
		gone(t, c, p)
	})
}

func TestCloseReportsWhatItCouldNotWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ours, theirs := pair(t)
		go func() {
			_, _ = theirs.Read(make([]byte, 1024))
			_, _ = io.WriteString(theirs, connected)
		}()
		c, err := client.New(ctx, ours, client.Config{Host: "h"})
		if err != nil {
			t.Fatal(err)
		}
		if err := c.Send(ctx, client.Message{Destination: "d"}); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		start := time.Now()
		if err := c.Close(); !errors.Is(err, io.ErrShortWrite) || time.Since(start) != time.Second {
			t.Errorf("after %v: %v", time.Since(start), err)
		}
	})
}

func TestUnconfirmedSubscriptionIsWithdrawn(t *testing.T) {
	virtual(t, client.Config{}, func(t *testing.T, c *client.Client, p *peer) {
		if _, err := c.Subscribe(ctx, "/queue/a", client.SubscribeOptions{ID: "s", Ack: client.AckClient, Confirm: true}); !errors.Is(err, client.ErrTimeout) {
			t.Fatal(err)
		}
		p.answer(frame.SUBSCRIBE)
		p.say(message("s", "1", ""))
		p.answer(frame.UNSUBSCRIBE)
		quiet(t, c)
		if s := c.Stats(); s.Subscriptions != 0 || s.Deliveries != 0 {
			t.Errorf("%+v", s)
		}
	})
}
