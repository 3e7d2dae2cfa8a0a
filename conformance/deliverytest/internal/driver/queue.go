package driver

import (
	"context"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/client"
)

// queueFlag is referenceFlag for the [Queue].
const queueFlag = "--assay-delivery-queue"

// Queue is the reference for competing workers, which the substrate does not have: a queue of Assay's STOMP broker. It promises
// at-least-once and exclusive.
type Queue struct{}

// StartQueue starts its broker, and returns that address and the command line of its driver.
func StartQueue(ctx context.Context) (address, command string, stop func(), err error) {
	if command, err = ownCommand(queueFlag); err != nil {
		return "", "", nil, err
	}
	b, err := broker.New(broker.Config{})
	if err != nil {
		return "", "", nil, err
	}
	l, err := network.Listen(ctx, conformance.DefaultListen)
	if err != nil {
		return "", "", nil, err
	}
	go func() { _ = b.Serve(context.Background(), l) }()
	return l.Addr().String(), command, func() { _ = b.Close() }, nil
}

func dialQueue(ctx context.Context, e Endpoint) (*client.Client, error) {
	c, err := client.Dial(ctx, "tcp://"+e.Address(), client.Config{})
	if err == nil {
		context.AfterFunc(ctx, func() { _ = c.Close() })
	}
	return c, err
}

// Sender does not reconnect, since no case of workers breaks its link.
func (Queue) Sender(ctx context.Context, e Endpoint, events Events) (func(string), error) {
	c, err := dialQueue(ctx, e)
	return func(text string) {
		if c.SendReceipt(ctx, client.Message{Destination: "/queue/" + e.Run, Body: []byte(text)}) == nil {
			events.Acked(text)
		} else {
			events.Failed(text)
		}
	}, err
}

// Receiver takes one message at a time.
func (Queue) Receiver(ctx context.Context, e Endpoint, events Events) error {
	subscribe := func() (c *client.Client, sub *client.Subscription, err error) {
		if c, err = dialQueue(ctx, e); err == nil {
			sub, err = c.Subscribe(ctx, "/queue/"+e.Run, client.SubscribeOptions{Ack: client.AckIndividual, Confirm: true})
		}
		return c, sub, err
	}
	c, sub, err := subscribe()
	if err != nil {
		return err
	}
	go func() {
		for err := error(nil); ctx.Err() == nil; c, sub, err = subscribe() {
			if err == nil {
				work(ctx, c, sub, e, events)
			}
			time.Sleep(50 * time.Millisecond) // backoff: a link that is down refuses at once
		}
	}()
	return nil
}

// work returns when the connection has ended.
func work(ctx context.Context, c *client.Client, sub *client.Subscription, e Endpoint, events Events) {
	handler := HandlerOf(events)
	for m, err := sub.Next(ctx); err == nil && c.Err() == nil; m, err = sub.Next(ctx) {
		text := string(m.Body())
		handler.Started(text)
		select {
		case <-time.After(e.Work):
			handler.Finished(text)
			_ = m.Ack(ctx) // or else it comes again
		case <-c.Done(): // the broker gives the message to another worker now
			handler.Aborted(text)
		}
	}
}
