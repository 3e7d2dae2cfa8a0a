package main

import (
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
)

// deliveryFlags override the key delivery of a profile.
type deliveryFlags struct {
	Expect   []string `suites:"delivery" key:"delivery.expect" help:"What the library promises: at-least-once, at-most-once, exactly-once, ordered, answered, accepted, exclusive. Required with a driver." placeholder:"G"`
	Listens  string   `suites:"delivery" key:"delivery.listens" help:"Without a broker, the side that listens: receiver (default) or sender." placeholder:"SIDE"`
	Broker   string   `suites:"delivery" key:"delivery.broker" help:"Broker that both sides dial; the same as an address before the driver's command." placeholder:"tcp://HOST:PORT"`
	Database string   `suites:"delivery" key:"delivery.database" help:"The app's database. Each side gets a link to it, which is broken too." placeholder:"tcp://HOST:PORT" json:",omitempty"`

	Patience time.Duration `suites:"delivery" key:"delivery.patience" help:"How long a stalled run waits; a fail needs three times that (default 30s)." placeholder:"D" json:",omitempty"`
	Outage   time.Duration `suites:"delivery" key:"delivery.outage" help:"Length of a long outage, and of a broker's pause (default 3s)." placeholder:"D" json:",omitempty"`
	HalfOpen time.Duration `suites:"delivery" key:"delivery.half-open" help:"How long a half-open connection lasts (default 2s)." placeholder:"D" json:",omitempty"`

	Redelivery time.Duration `suites:"delivery" key:"delivery.redelivery" help:"Time within which the system delivers again what a receiver had taken, such as its lease; a loss needs that and --patience." placeholder:"D" json:",omitempty"`

	ShowHandshake bool `suites:"delivery" key:"delivery.show-handshake" help:"Show in reports what a side writes on a connection before a message. Only for a broker without logins."`

	// Cases is set by test and fuzz, as no other command has them.
	Cases deliveryCases `kong:"-" json:",omitzero"`
}

// deliveryCases are the flags that add cases and generators.
type deliveryCases struct {
	Crash     []string      `suites:"delivery" key:"delivery.crash" help:"Also kill and restart these processes: broker (needs --start), receiver, sender." placeholder:"WHO"`
	Keepalive time.Duration `in:"test" suites:"delivery" key:"delivery.keepalive" help:"Also silence a link; the library must give it up within this time." placeholder:"D"`
	Backlog   int           `suites:"delivery" key:"delivery.backlog" help:"The most messages sent during one outage (default 600), and if given also in one burst." placeholder:"N"`
	Receivers int           `suites:"delivery" key:"delivery.receivers" help:"Also let so many workers compete, each in a process, and kill, stop, pause and cut off one of them." placeholder:"N" json:",omitempty"`
	Work      time.Duration `suites:"delivery" key:"delivery.work" help:"The longest that a worker's handler is told to take (default 2s)." placeholder:"D" json:",omitempty"`
}

// takeBroker moves an address before a driver's command into --broker. The driver is the target.
func (c *runFlags) takeBroker(suite *conformance.Suite) {
	if _, ok := suite.Section.(deliverytest.Section); ok && names(c.Target) && !slices.Contains([]string{"", "ref"}, c.Target) && !strings.HasPrefix(c.Target, "exec:") {
		c.Delivery.Broker, c.Target = c.Target, ""
		if len(c.Command) > 0 {
			c.Target, c.Command = c.Command[0], c.Command[1:]
		}
	}
	c.Access.Delivery = c.Delivery
	c.Access.Delivery.Cases = c.DeliveryCases
}
