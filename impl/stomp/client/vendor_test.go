package client_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"testing"
	"testing/synctest"

	"github.com/assay/assay/impl/stomp/client"
	"github.com/assay/assay/impl/stomp/frame"
)

const rabbitMQ = "CONNECTED\nversion:1.2\nserver:RabbitMQ/4.2.5\n\n\x00"

func TestRabbitMQIsReadAhead(t *testing.T) {
	answering(t, small, rabbitMQ, func(t *testing.T, c *client.Client, p *peer) {
		openWith(t, c, p, "/queue/a", client.AckClient)
		p.flood("s", 300, 10_000)
		pausedAt(t, c, 750_000)
	})
}

func TestSubscribeAllowsForTheBroker(t *testing.T) {
	const classic, artemis = "ActiveMQ/6.3.1", "ActiveMQ-Artemis/2.57.0 ActiveMQ Artemis Messaging Engine"
	own := []frame.Header{{Name: "prefetch-count", Value: "7"}}
	durable := []frame.Header{{Name: "activemq.subscriptionName", Value: "n"}}
	for _, try := range []struct {
		server, destination string
		options             client.SubscribeOptions
		want                string
	}{
		{"other/1", "/queue/a", client.SubscribeOptions{}, "[{ack client}]"},
		{"stompd/x.y.z", "/queue/a", client.SubscribeOptions{}, "[{ack auto}]"},
		{"RabbitMQ/4", "a", client.SubscribeOptions{}, "[{ack client-individual} {prefetch-count 1000}]"},
		{"RabbitMQ/4", "a", client.SubscribeOptions{Headers: own}, "[{ack client-individual} {prefetch-count 7}]"},
		{"RabbitMQ/4", "a", client.SubscribeOptions{Ack: client.AckClient}, "[{ack client-individual} {prefetch-count 0}]"},
		{"RabbitMQ/4", "/queue/a", client.SubscribeOptions{Ack: client.AckAuto}, "[{ack auto}]"},
		{classic, "/queue/a", client.SubscribeOptions{}, "[{ack client}]"},
		{classic, "/topic/a", client.SubscribeOptions{}, "[{ack client} {activemq.prefetchSize 1000000000}]"},
		{classic, "/topic/a", client.SubscribeOptions{Headers: durable}, "[{ack client} {activemq.subscriptionName n}]"},
		{artemis, "a", client.SubscribeOptions{}, "[{ack client} {consumer-window-size 1048576}]"},
	} {
		for _, version := range []frame.Version{frame.V10, frame.V12} {
			answer := fmt.Sprintf("CONNECTED\nversion:%s\nserver:%s\n\n\x00", version, try.server)
			answering(t, client.Config{Versions: []frame.Version{version}}, answer, func(t *testing.T, c *client.Client, p *peer) {
				if _, err := c.Subscribe(ctx, try.destination, try.options); err != nil {
					t.Fatal(err)
				}
				if got := fmt.Sprint(p.hear(frame.SUBSCRIBE).Headers[2:]); got != try.want {
					t.Errorf("%s, %s, %s: %s, want %s", try.server, version, try.options.Ack, got, try.want)
				}
			})
		}
	}
}

func TestCumulativeAckIsSpelledOutForRabbitMQ(t *testing.T) {
	answering(t, client.Config{}, rabbitMQ, func(t *testing.T, c *client.Client, p *peer) {
		s := openWith(t, c, p, "/queue/a", client.AckClient)
		p.flood("s", 3, 1)
		first, _ := s.Next(ctx)
		second, _ := s.Next(ctx)
		if err := second.Ack(ctx); err != nil {
			t.Fatal(err)
		}
		p.hear(frame.ACK, "id", "0")
		p.hear(frame.ACK, "id", "1")
		if err := first.Ack(ctx); code(err) != client.Handle {
			t.Errorf("a message that was covered: %v", err)
		}
		p.hearNothing()
	})
}

func TestRabbitMQGetsMessagesBackAtUnsubscribe(t *testing.T) {
	for _, mode := range []client.AckMode{client.AckOnTake, client.AckIndividual} {
		answering(t, client.Config{}, rabbitMQ, func(t *testing.T, c *client.Client, p *peer) {
			s := openWith(t, c, p, "/queue/a", mode)
			p.flood("s", 1, 1)
			done := background(func() error { return s.Unsubscribe(ctx) })
			for round := range 3 {
				p.hear(frame.BEGIN)
				if round == 1 {
					p.say(message("s", "1", ""))
				}
				p.answer(frame.ABORT)
			}
			tx, _ := p.hear(frame.BEGIN).Get("transaction")
			p.hear(frame.NACK, "id", "0", "transaction", tx, "requeue", "true")
			p.hear(frame.NACK, "id", "1", "transaction", tx, "requeue", "true")
			p.answer(frame.UNSUBSCRIBE)
			p.answer(frame.COMMIT)
			if err := <-done; err != nil {
				t.Error(err)
			}
		})
	}
}

func TestWhatRabbitMQDropsIsReported(t *testing.T) {
	answering(t, client.Config{}, rabbitMQ, func(t *testing.T, c *client.Client, p *peer) {
		openWith(t, c, p, "/queue/a", client.AckAuto)
		done := background(func() error { return c.Disconnect(ctx) })
		p.answer(frame.UNSUBSCRIBE)
		p.say("ERROR\n\nThere is no current subscription with tag 'T_s'.\x00")
		p.hear(frame.BEGIN)
		p.answer(frame.ABORT)
		p.answer(frame.DISCONNECT)
		if err := <-done; !errors.Is(err, client.ErrLost) {
			t.Errorf("Disconnect: %v", err)
		}
	})
}

func TestRefusedDefaultHostIsFollowedByTheRoot(t *testing.T) {
	const noHost = "Virtual host '127.0.0.1' access denied"
	for _, try := range []struct {
		cfg           client.Config
		refusal, want string
	}{
		{client.Config{}, noHost, "[127.0.0.1 /] true"},
		{client.Config{}, "Access refused for user 'guest'", "[127.0.0.1] false"},
		{client.Config{Host: "h"}, noHost, "[h] false"},
		{moon, noHost, "[127.0.0.1] false"},
	} {
		synctest.Test(t, func(t *testing.T) {
			var hosts []string
			try.cfg.Dialer = func(context.Context, string, string) (net.Conn, error) {
				ours, theirs := pair(t)
				p := newPeer(t, theirs)
				go func() {
					host, _ := (<-p.frames).Get("host")
					hosts = append(hosts, host)
					if host == "/" {
						p.say(connected)
					} else {
						p.say("ERROR\nmessage:Bad CONNECT\n\n", try.refusal, "\x00")
					}
				}()
				return ours, nil
			}
			c, err := client.Dial(ctx, here, try.cfg)
			if err == nil {
				defer c.Close()
			}
			if got := fmt.Sprint(hosts, err == nil); got != try.want {
				t.Errorf("%s, want %s: %v", got, try.want, err)
			}
		})
	}
}

func TestArtemisIsUnsubscribedFromBeforeDisconnect(t *testing.T) {
	answering(t, client.Config{}, "CONNECTED\nversion:1.2\nserver:ActiveMQ-Artemis/2.57.0\n\n\x00", func(t *testing.T, c *client.Client, p *peer) {
		openWith(t, c, p, "/queue/a", client.AckAuto)
		done := background(func() error { return c.Disconnect(ctx) })
		p.answer(frame.UNSUBSCRIBE)
		p.answer(frame.DISCONNECT)
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}
