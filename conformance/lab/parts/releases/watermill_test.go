package releases

import (
	"context"
	"testing"

	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/ThreeDotsLabs/watermill/pubsub/gochannel"

	"github.com/assay/assay/conformance/partstest"
)

type goChannel struct{ bus *gochannel.GoChannel }

func (g goChannel) Publish(data string) error {
	return g.bus.Publish("t", message.NewMessage(data, nil))
}

func (g goChannel) Subscribe() (partstest.Subscriber, error) {
	ctx, cancel := context.WithCancel(context.Background())
	messages, err := g.bus.Subscribe(ctx, "t")
	return partstest.Channel(messages, func(m *message.Message) string {
		m.Ack()
		return m.UUID
	}, cancel), err
}

func TestWatermillWithoutACap(t *testing.T) {
	partstest.TestQueues(t, func(testing.TB) partstest.Queues { return goChannel{gochannel.NewGoChannel(gochannel.Config{}, nil)} },
		partstest.QueuesContract{Policy: partstest.Unbounded, Unordered: true})
}
