package client_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"testing"
	"testing/synctest"

	"github.com/assay/assay/impl/stomp/client"
	"github.com/assay/assay/impl/stomp/frame"
)

const rabbitMQ = "CONNECTED\nversion:1.2\nserver:RabbitMQ/4.2.5\n\n\x00"

func TestRabbitMQIsReadAhead(t *testing.T) {
	answering(t, small, rabbitMQ, func(t *testing.T, c *client.Client, p *peer) {
		open(t, c, p, "s", client.AckClient)
		p.flood("s", 300, 10_000)
		pausedAt(t, c, 750_000)
	})
}

func TestRabbitMQKeepsWhatHasNotArrived(t *testing.T) {
	answering(t, client.Config{}, rabbitMQ, func(t *testing.T, c *client.Client, p *peer) {
		s, err := c.Subscribe(ctx, "/queue/a", client.SubscribeOptions{ID: "s"})
		if err != nil {
			t.Fatal(err)
		}
		p.hear(frame.SUBSCRIBE, "ack", "client-individual", "prefetch-count", "1000")
		p.say(message("s", "0", ""))
		p.hear(frame.ACK, "id", "0")
		done := background(func() error { return s.Unsubscribe(ctx) })
		p.hear(frame.UNSUBSCRIBE)
		p.say(message("s", "1", ""), firstReceipt)
		if err := <-done; err != nil {
			t.Fatal(err)
		}
		consume(t, s, 0, 1)
		if _, err := s.Next(ctx); err != io.EOF {
			t.Errorf("after the message that was acknowledged: %v", err)
		}
		if _, err := c.Subscribe(ctx, "/topic/a", client.SubscribeOptions{}); err != nil {
			t.Fatal(err)
		}
		p.hear(frame.SUBSCRIBE, "ack", "auto", "prefetch-count", "")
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
