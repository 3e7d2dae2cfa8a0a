package client_test

import (
	"errors"
	"fmt"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/impl/stomp/client"
	"github.com/assay/assay/impl/stomp/frame"
)

// openWith makes the subscription "s", whichever mode that asks the server for.
func openWith(t *testing.T, c *client.Client, p *peer, destination string, ack client.AckMode) *client.Subscription {
	t.Helper()
	s, err := c.Subscribe(ctx, destination, client.SubscribeOptions{ID: "s", Ack: ack})
	if err != nil {
		t.Fatal(err)
	}
	p.hear(frame.SUBSCRIBE, "id", "s")
	return s
}

// hearNothing checks that the client sends no frame, however long it is given.
func (p *peer) hearNothing() {
	p.t.Helper()
	select {
	case f := <-p.frames:
		if f != nil {
			p.t.Errorf("heard %+v", f)
		}
	case <-time.After(time.Second):
	}
}

func TestTakenMessagesAreAcknowledgedTogether(t *testing.T) {
	virtual(t, client.Config{}, func(t *testing.T, c *client.Client, p *peer) {
		s := openWith(t, c, p, "/queue/a", client.AckOnTake)
		p.flood("s", 400, 1)
		p.hearNothing()
		start := time.Now()
		consume(t, s, 0, 300)
		p.hear(frame.ACK, "id", "249")
		p.hear(frame.ACK, "id", "299")
		if waited := time.Since(start); waited != 10*time.Millisecond {
			t.Errorf("the last ACK came after %v", waited)
		}
		start = time.Now()
		consume(t, s, 300, 400)
		background(func() error { _, err := s.Next(ctx); return err })
		if p.hear(frame.ACK, "id", "399"); time.Since(start) > 0 {
			t.Errorf("a consumer that waits has delayed its ACK by %v", time.Since(start))
		}
	})
}

func TestOrderlyEndLeavesUntakenMessagesToTheServer(t *testing.T) {
	for name, end := range map[string]struct {
		call func(*client.Client, *client.Subscription) error
		last frame.Command
	}{
		"close":       {func(c *client.Client, _ *client.Subscription) error { return c.Close() }, frame.ACK},
		"disconnect":  {func(c *client.Client, _ *client.Subscription) error { return c.Disconnect(ctx) }, frame.DISCONNECT},
		"unsubscribe": {func(_ *client.Client, s *client.Subscription) error { return s.Unsubscribe(ctx) }, frame.UNSUBSCRIBE},
	} {
		for _, channel := range []bool{false, true} {
			for _, settled := range []bool{false, true} {
				virtual(t, client.Config{}, func(t *testing.T, c *client.Client, p *peer) {
					s := openWith(t, c, p, "/queue/a", client.AckOnTake)
					p.flood("s", 5, 1)
					if channel {
						<-s.C()
					} else {
						consume(t, s, 0, 1)
					}
					if settled {
						synctest.Wait()
					}
					done := background(func() error { return end.call(c, s) })
					p.hear(frame.ACK, "id", "0")
					if end.last != frame.ACK {
						id, _ := p.hear(end.last).Get("receipt")
						p.say(message("s", "5", ""), receipt(id))
					}
					if err := <-done; err != nil {
						t.Errorf("%s: %v", name, err)
					}
					p.hearNothing()
					if d, err := s.Next(ctx); err == nil {
						t.Errorf("%s: message %s is handed over, and the server has it too", name, d.ID())
					}
				})
			}
		}
	}
}

func TestMessagesOfATopicStayReadableAfterUnsubscribe(t *testing.T) {
	virtual(t, client.Config{}, func(t *testing.T, c *client.Client, p *peer) {
		s := openWith(t, c, p, "/topic/a", client.AckOnTake)
		p.flood("s", 2, 1)
		done := background(func() error { return s.Unsubscribe(ctx) })
		p.hear(frame.UNSUBSCRIBE)
		p.say(message("s", "2", ""), firstReceipt)
		if err := <-done; err != nil {
			t.Fatal(err)
		}
		consume(t, s, 0, 3)
		if _, err := s.Next(ctx); err != io.EOF {
			t.Errorf("after the last message: %v", err)
		}
		p.hearNothing()
	})
}

func TestAckCoversNoMessageThatWasPassedOver(t *testing.T) {
	for _, channel := range []bool{false, true} {
		virtual(t, client.Config{}, func(t *testing.T, c *client.Client, p *peer) {
			s := openWith(t, c, p, "/queue/a", client.AckOnTake)
			if channel {
				s.C()
			}
			p.flood("s", 3, 1)
			second := func(e client.Event) bool { id, _ := e.Frame.Get("message-id"); return id == "1" }
			if _, err := c.Wait(ctx, time.Second, second); err != nil {
				t.Fatal(err)
			}
			p.hearNothing()
			if channel {
				<-s.C()
			} else {
				consume(t, s, 0, 1)
			}
			p.hear(frame.ACK, "id", "1")
			p.hearNothing()
		})
	}
}

func TestDiscardedMessagesCountAsTaken(t *testing.T) {
	virtual(t, client.Config{}, func(t *testing.T, c *client.Client, p *peer) {
		s := openWith(t, c, p, "/queue/a", client.AckOnTake)
		p.flood("s", 3, 1)
		s.Discard()
		p.hear(frame.ACK, "id", "2")
	})
}

func TestServerThatIgnoresTheModeIsTakenForAuto(t *testing.T) {
	virtual(t, client.Config{}, func(t *testing.T, c *client.Client, p *peer) {
		s := openWith(t, c, p, "/queue/a", client.AckOnTake)
		for i := range 3 {
			p.say(fmt.Sprintf("MESSAGE\ndestination:/queue/a\nmessage-id:%d\nsubscription:s\n\n\x00", i))
		}
		consume(t, s, 0, 1)
		done := background(func() error { return c.Disconnect(ctx) })
		p.answer(frame.DISCONNECT)
		if err := <-done; err != nil {
			t.Fatal(err)
		}
		consume(t, s, 1, 2)
		if err := c.Close(); !errors.Is(err, client.ErrLost) {
			t.Errorf("Close with one message left: %v", err)
		}
	})
}
