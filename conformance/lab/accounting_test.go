//go:build linux

package lab

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/broker/brokertest"
	"github.com/assay/assay/impl/stomp/client"
	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/spec/testtier"
)

// The accounting tests send numbered messages to a consumer with our client, end that consumer, and look for every
// message. It must have been handed over, or be at the broker still, or be reported as lost.

func TestAccountingOnOurBroker(t *testing.T) {
	_, addr := brokertest.Start(t, broker.Config{})
	v := venue{url: "tcp://" + addr, kinds: []destinationKind{queueKind, bareQueueKind, topicKind}}
	v.account(t, drawConsumers(t, v.kinds))
}

func TestLabAccounting(t *testing.T) {
	kinds := map[string][]destinationKind{
		"rabbitmq4": {queueKind, bareQueueKind, topicKind, durableKind("/topic/%s", "durable", "true", "auto-delete", "false")},
		"activemq-classic": {
			queueKind, bareQueueKind, topicKind, durableKind("/topic/%s", "activemq.subscriptionName", "ledger"),
		},
		"artemis": {
			queueKind, bareQueueKind, {name: "topic", format: "topic.%s"}, durableKind("topic.%s", "durable-subscription-name", "ledger"),
		},
	}
	forEachBroker(t, "stomp", func(t *testing.T, b Broker) {
		if kinds[b.Name] == nil {
			t.Skip("the accounting runs on the three main brokers")
		}
		r := startBroker(t, b, Options{Dir: t.TempDir()})
		s := conformance.SectionOf[stomptest.Section](r.Profile)
		v := venue{
			url: r.Targets[0].URL, config: client.Config{Login: s.Login, Passcode: s.Passcode},
			kinds: kinds[b.Name], repeatsAuto: b.Name == "artemis",
		}
		v.account(t, slices.Concat(drawConsumers(t, v.kinds), floodedConsumers(v.kinds)))
	})
}

// destinationKind is a kind of destination, as one broker spells it.
type destinationKind struct {
	name    string
	format  string         // makes the destination of a unique word
	headers []frame.Header // of SUBSCRIBE
	keeps   bool           // the broker keeps messages while nobody is subscribed
}

var (
	queueKind     = destinationKind{name: "queue", format: "/queue/%s", keeps: true}
	bareQueueKind = destinationKind{name: "bare-queue", format: "%s", keeps: true}
	topicKind     = destinationKind{name: "topic", format: "/topic/%s"}
)

func durableKind(format string, headers ...string) destinationKind {
	return destinationKind{name: "durable-topic", format: format, headers: frame.New(frame.SUBSCRIBE, headers...).Headers, keeps: true}
}

type speed string

const (
	eager  speed = "eager"  // takes each message as soon as it can
	steady speed = "steady" // works for a moment now and then
	late   speed = "late"   // starts when all has been sent
)

type ending string

const (
	finishes     ending = "finishes" // takes every message, and disconnects
	closes       ending = "closes"
	disconnects  ending = "disconnects"
	unsubscribes ending = "unsubscribes" // and stays connected
	isCut        ending = "is-cut"
)

// consumer says how an application reads, and how it ends.
type consumer struct {
	mode     client.AckMode
	kind     destinationKind
	speed    speed
	ending   ending
	version  frame.Version
	sent     int  // messages
	size     int  // of each
	takes    int  // messages before the ending
	settles  int  // of those, if it acknowledges them itself
	channel  bool // it reads with C
	readsOn  bool // it reads what the client still offers after the ending
	abrupt   bool // it ends without waiting until all has been sent
	neighbor bool // its connection has an earlier subscription, with unacknowledged messages
}

func (c consumer) String() string {
	return fmt.Sprintf("%s,%s,%s,%s", c.mode, c.kind.name, c.speed, c.ending)
}

func (c consumer) acknowledges() bool {
	return c.mode == client.AckClient || c.mode == client.AckIndividual
}

var ackModes = []client.AckMode{client.AckOnTake, client.AckClient, client.AckIndividual, client.AckAuto}

// drawConsumers returns a consumer for each mode, kind and ending, with its other habits drawn.
func drawConsumers(t *testing.T, kinds []destinationKind) (all []consumer) {
	seed := testtier.Seed()
	t.Logf("seed %d", seed)
	r := rand.New(rand.NewPCG(seed, 0))
	for _, mode := range ackModes {
		for _, kind := range kinds {
			for _, end := range []ending{finishes, closes, disconnects, unsubscribes, isCut} {
				c := consumer{
					mode: mode, kind: kind, ending: end, speed: drawOne(r, eager, steady, late),
					version: drawOne(r, frame.V11, frame.V12, frame.V12), sent: drawOne(r, 40, 400, 2500), size: drawOne(r, 10, 1000),
					channel: drawOne(r, true, false), readsOn: drawOne(r, true, false), neighbor: drawOne(r, true, false),
					abrupt: drawOne(r, true, false),
				}
				// STOMP 1.0 lacks the one mode, and the NACK with which RabbitMQ gets messages back.
				if r.IntN(4) == 0 && mode != client.AckIndividual && end != unsubscribes {
					c.version = frame.V10
				}
				c.takes = 1 + r.IntN(c.sent/2)
				c.settles = drawOne(r, c.takes, r.IntN(c.takes))
				if end == finishes {
					c.takes, c.settles = c.sent, c.sent
				}
				all = append(all, c)
			}
		}
	}
	return all
}

func drawOne[T any](r *rand.Rand, options ...T) T { return options[r.IntN(len(options))] }

// floodedConsumers returns consumers that fall further behind than the windows and buffers of a broker reach.
func floodedConsumers(kinds []destinationKind) (all []consumer) {
	const n = 60_000
	for _, mode := range ackModes {
		for _, kind := range kinds {
			if !kind.keeps {
				all = append(all, consumer{
					mode: mode, kind: kind, speed: late, ending: finishes, version: frame.V12, sent: n, size: 200, takes: n, settles: n,
				})
			}
		}
	}
	return all
}
