package lab

import (
	"context"
	_ "embed"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"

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
	}
	for i := range clients {
		c := &clients[i]
		if c.complete("delivery"); c.broker != nil {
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

// deliveryBroker is a broker that only a driver uses. Its first port is the endpoint.
func deliveryBroker(name string, ports int, find finder, start func(*plan) error) *Broker {
	return &Broker{Software: Software{Name: name, find: find}, Transports: []string{"tcp"}, recipe: recipe{ports: ports, plan: func(p *plan) error {
		p.serve("tcp", 0, "")
		return start(p)
	}}}
}

var mosquittoVersion = regexp.MustCompile(`mosquitto version (\S+)`)

func mosquitto() *Broker {
	find := func(ctx context.Context, _ string) (found, error) {
		const path = "/usr/sbin/mosquitto"
		out, _ := exec.CommandContext(ctx, path, "-h").Output() // it exits with 3 after its help
		m := mosquittoVersion.FindSubmatch(out)
		if m == nil {
			return found{}, missingError(path)
		}
		return found{version: string(m[1]), program: path}, nil
	}
	return deliveryBroker("mosquitto", 1, find, func(p *plan) error {
		p.run(command{name: "mosquitto", path: p.program, args: []string{"-c", p.path("mosquitto.conf")}})
		// "user root" only keeps it from changing its user, after which it would outlive a lab that is killed.
		return p.write("mosquitto.conf", fmt.Sprintf("listener %d 127.0.0.1\nallow_anonymous true\nset_tcp_nodelay true\nuser root\n", p.ports[0]))
	})
}

//go:embed assets/aedes.mjs
var aedesLauncher string

func aedes(version string) *Broker {
	find := func(_ context.Context, home string) (found, error) {
		f, err := npmPackage(filepath.Join(home, "aedes-"+version), "aedes")
		if err == nil {
			f.program, err = nodeIn(filepath.Join(home, inDelivery))
		}
		return f, err
	}
	return deliveryBroker("aedes", 1, find, func(p *plan) error {
		if err := os.Symlink(filepath.Dir(p.root), p.path("node_modules")); err != nil {
			return err
		}
		p.run(command{name: "aedes", path: p.program, args: []string{p.path("aedes.mjs"), fmt.Sprint(p.ports[0])}})
		return p.write("aedes.mjs", aedesLauncher)
	})
}

func natsServer() *Broker {
	return deliveryBroker("nats-server", 1, compiled("nats-server", "github.com/nats-io/nats-server/v2"), func(p *plan) error {
		p.run(command{name: "nats-server", path: p.program, args: []string{"-a", "127.0.0.1", "-p", fmt.Sprint(p.ports[0]), "-js", "-sd", p.path("data")}})
		return nil
	})
}

// ownBroker is assay serve stomp. It has no version here, since that changes with every commit.
func ownBroker() *Broker {
	find := func(_ context.Context, home string) (found, error) {
		path := filepath.Join(home, "bin", "assay")
		return found{program: path}, files(path)
	}
	return deliveryBroker("assay", 2, find, func(p *plan) error {
		p.run(command{name: "assay", path: p.program, args: []string{"serve", "stomp", "--websocket", p.addr(0), "--listen", p.addr(1), "--heart-beat", "1s"}})
		return nil
	})
}
