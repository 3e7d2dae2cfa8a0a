package lab

import (
	"context"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/drivers"
)

// inDelivery is the folder where install.sh puts the npm packages of drivers, with a Node of their own. The drivers are written below
// it, since ES modules ignore NODE_PATH.
const inDelivery = "delivery"

// deliveryClients are the drivers of the delivery suite, each with the broker that it needs.
func deliveryClients() []Client {
	exactlyOnce := deliverytest.Settings{Expect: []string{"exactly-once", "ordered"}}
	pushed := deliverytest.Settings{Expect: exactlyOnce.Expect, Listens: "sender"}
	script := func(name, title, script string, find finder, s deliverytest.Settings, b *Broker) Client {
		return Client{
			Software: Software{Name: name, Title: title, find: find},
			scripts:  drivers.Sources, folder: inDelivery + "/drivers", script: script, delivery: s, broker: b,
		}
	}
	mqttJS := func(name string, b *Broker) Client {
		return script(name, "QoS 2 with MQTT.js", "mqtt.mjs", ownNode(inDelivery, "mqtt"), exactlyOnce, b)
	}
	jetStream := func(name, title, args string) Client {
		c := script(name, title, "jetstream.py", pip("nats-py", "nats_py"), exactlyOnce, natsServer())
		c.env, c.args = "PYTHONPATH="+inHome("nats-py"), args
		return c
	}
	atLeastOnce := func(more ...string) deliverytest.Settings {
		return deliverytest.Settings{Expect: append([]string{"at-least-once"}, more...)}
	}
	// crashing adds the crash of processes to a target, and onlyCrashing makes a target of those cases alone.
	crashing := func(c Client, processes ...string) Client {
		c.delivery.Crash = processes
		return c
	}
	onlyCrashing := func(c Client, processes ...string) Client {
		c.Skip = []string{"delivery/*-link/*"}
		return crashing(c, processes...)
	}
	bullMQ := func(name, title string, b *Broker) Client {
		return script(name, title, "bullmq.mjs", ownNode(inDelivery, "bullmq"), atLeastOnce(), b)
	}
	franz := func(name, title string, s deliverytest.Settings) Client {
		return Client{
			Software: Software{Name: name, Title: title, find: compiled("driver-franz", "github.com/twmb/franz-go")},
			binary:   "driver-franz", delivery: s, broker: kafka(),
		}
	}
	// competing adds three workers to a target whose system returns a message within that time.
	competing := func(c Client, redelivery time.Duration) Client {
		c.delivery.Receivers, c.delivery.Redelivery = 3, conformance.Duration(redelivery)
		return c
	}
	python := func(name, title, file, distribution string, s deliverytest.Settings) Client {
		c := script(name, title, file, pip("celery", distribution), s, redis("without a store", "--save", ""))
		c.env, c.Parallel = "PYTHONPATH="+inHome("celery"), 4
		return c
	}
	pgBoss := script("pg-boss", "pg-boss", "pg-boss.mjs", ownNode(inDelivery, "pg-boss"), atLeastOnce(), postgres())
	pgBoss.env, pgBoss.Parallel = "PGUSER=assay", 4
	once := deliverytest.Settings{Expect: []string{"exactly-once"}, Redelivery: conformance.Duration(15 * time.Second)}
	pgOutbox := script("pg-boss-outbox", "An outbox with pg-boss", "pg-boss-outbox.mjs", pgBoss.find, once, postgres())
	pgOutbox.env, pgOutbox.Parallel, pgOutbox.database = pgBoss.env, pgBoss.Parallel, true
	socketIO := ownNode(inDelivery, "socket.io")
	clients := []Client{
		mqttJS("mqttjs-mosquitto", mosquitto()),
		{
			Software: Software{Name: "paho-mosquitto", Title: "QoS 2 with paho.mqtt.golang", find: compiled("driver-paho", "github.com/eclipse/paho.mqtt.golang")},
			binary:   "driver-paho", delivery: exactlyOnce, broker: mosquitto(),
		},
		mqttJS("mqttjs-aedes-1.2.0", aedes("1.2.0")), mqttJS("mqttjs-aedes-0.51.3", aedes("0.51.3")),
		jetStream("nats-py", "JetStream with Nats-Msg-Id, nats-py", ""),
		jetStream("nats-py-no-id", "JetStream without Nats-Msg-Id, nats-py", "--no-id"),
		script("socketio-retries", "Retries of Socket.IO", "socketio-retries.mjs", socketIO, exactlyOnce, nil),
		script("socketio-recovery", "State recovery of Socket.IO", "socketio-recovery.mjs", socketIO, pushed, nil),
		script("eventsource-replay", "SSE replay with eventsource", "eventsource.mjs", ownNode(inDelivery, "eventsource"), pushed, nil),
		script("rx-stomp", "Assay's broker with @stomp/rx-stomp", "rx-stomp.mjs", ownNode(inDelivery, "@stomp/rx-stomp"),
			deliverytest.Settings{Expect: []string{"at-most-once", "ordered"}}, ownBroker()),
		script("kafkajs", "KafkaJS", "kafkajs.mjs", ownNode(inDelivery, "kafkajs"), atLeastOnce("ordered"), kafka()),
		franz("franz-go", "franz-go", exactlyOnce),
		// A restart of Kafka makes it write messages twice in some runs only, which no baseline can hold. They are info here.
		onlyCrashing(franz("franz-go-crash", "At least once: franz-go", atLeastOnce("ordered")), "broker"),
		crashing(script("amqp-connection-manager", "amqp-connection-manager", "amqp.mjs", ownNode(inDelivery, "amqp-connection-manager"),
			atLeastOnce("ordered", "answered"), rabbitAMQP()), "broker"),
		// By default Redis answers before it writes, while a sync of the file is under way.
		competing(crashing(bullMQ("bullmq", "BullMQ", redis("with its append-only file", "--appendonly", "yes", "--appendfsync", "always")), "broker"), 0),
		competing(crashing(pgBoss, "broker"), 15*time.Second),
		competing(python("celery", "Celery with acks_late", "celery_tasks.py", "celery", atLeastOnce()), 10*time.Second),
		crashing(python("redis-inbox", "An inbox in SQLite, with redis-py", "inbox.py", "redis", exactlyOnce), "receiver"),
		competing(crashing(python("redis-outbox", "An outbox and an inbox in SQLite, with redis-py", "orders.py", "redis", once), "receiver", "sender"), 15*time.Second),
		crashing(pgOutbox, "sender"),
		// Both products document that they lose what they have not yet saved.
		onlyCrashing(bullMQ("bullmq-snapshot-crash", "Documented loss: BullMQ", redis("saving on a timer")), "broker"),
		onlyCrashing(script("mqttjs-mosquitto-crash", "Documented loss, saved on a timer: MQTT.js", "mqtt.mjs", ownNode(inDelivery, "mqtt"), exactlyOnce,
			mosquitto("persistence true")), "broker"),
		onlyCrashing(jetStream("nats-py-crash", "JetStream in files, nats-py", ""), "broker", "receiver", "sender"),
	}
	for i := range clients {
		c := &clients[i]
		c.complete("delivery")
		if c.broker != nil {
			c.broker.Install, c.find = c.Install, withBroker(c.find, c.broker)
			c.broker.complete("delivery")
		}
	}
	return clients
}

// Start starts the broker that a driver of the delivery suite needs, and returns the section of the profile with which to judge the
// driver. The broker is nil if there is none; otherwise the caller must stop it. Errors are those of [Broker.Start].
func (c Client) Start(ctx context.Context, o Options) (section deliverytest.Section, broker *Running, err error) {
	section.Delivery = c.delivery
	if c.broker == nil {
		return section, nil, nil
	}
	if broker, err = c.broker.startWith(ctx, o, conformance.Profile{}); err == nil {
		section.Delivery.Broker = broker.Targets[0].URL
		if c.database {
			section.Delivery.Database = section.Delivery.Broker
		}
	}
	return section, broker, err
}

// withBroker finds a library and its broker. The version names both, since a baseline depends on both.
func withBroker(library finder, broker *Broker) finder {
	return func(ctx context.Context, home string) (found, error) {
		f, err := library(ctx, home)
		if err != nil {
			return f, err
		}
		b, err := broker.find(ctx, home)
		if b.version != "" {
			f.version += " on " + broker.Name + " " + b.version
		}
		return f, err
	}
}
