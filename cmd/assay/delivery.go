package main

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
)

// deliveryFlags override the key delivery of a profile.
type deliveryFlags struct {
	Expect   []string `help:"What the library promises: at-least-once, at-most-once, exactly-once, ordered, answered, accepted, exclusive. Required with a driver." placeholder:"G"`
	Listens  string   `help:"Without a broker, the side that listens: receiver (default) or sender." placeholder:"SIDE"`
	Broker   string   `help:"Broker that both sides dial; the same as an address before the driver's command." placeholder:"tcp://HOST:PORT"`
	Database string   `help:"The app's database. Each side gets a link to it, which is broken too." placeholder:"tcp://HOST:PORT" json:",omitempty"`

	Patience time.Duration `help:"How long a stalled run waits; a fail needs three times that (default 30s)." placeholder:"D" json:",omitempty"`
	Outage   time.Duration `help:"Length of a long outage, and of a broker's pause (default 3s)." placeholder:"D" json:",omitempty"`
	HalfOpen time.Duration `help:"How long a half-open connection lasts (default 2s)." placeholder:"D" json:",omitempty"`

	Redelivery time.Duration `help:"Time within which the system delivers again what a receiver had taken, such as its lease; a loss needs that and --patience." placeholder:"D" json:",omitempty"`

	ShowHandshake bool `help:"Show in reports what a side writes on a connection before a message. Only for a broker without logins."`

	// Cases is set by test and fuzz, as no other command has them.
	Cases deliveryCases `kong:"-" json:",omitzero"`
}

// deliveryCases are the flags that add cases and generators.
type deliveryCases struct {
	Crash     []string      `help:"Also kill and restart these processes: broker (needs --start), receiver, sender." placeholder:"WHO"`
	Keepalive time.Duration `help:"In test, also silence a link; the library must give it up within this time." placeholder:"D"`
	Backlog   int           `help:"The most messages sent during one outage (default 600), and if given also in one burst." placeholder:"N"`
	Receivers int           `help:"Also let so many workers compete, each in a process, and kill, stop, pause and cut off one of them." placeholder:"N" json:",omitempty"`
	Work      time.Duration `help:"The longest that a worker's handler is told to take (default 2s)." placeholder:"D" json:",omitempty"`
}

// over returns d with what it leaves open taken from earlier.
func (d deliveryFlags) over(earlier deliveryFlags) deliveryFlags {
	if d.Expect == nil {
		d.Expect = earlier.Expect
	}
	if d.Cases.Crash == nil {
		d.Cases.Crash = earlier.Cases.Crash
	}
	d.Listens, d.Broker = cmp.Or(d.Listens, earlier.Listens), cmp.Or(d.Broker, earlier.Broker)
	d.Patience, d.Outage, d.HalfOpen = cmp.Or(d.Patience, earlier.Patience), cmp.Or(d.Outage, earlier.Outage), cmp.Or(d.HalfOpen, earlier.HalfOpen)
	d.Cases.Keepalive, d.Cases.Backlog = cmp.Or(d.Cases.Keepalive, earlier.Cases.Keepalive), cmp.Or(d.Cases.Backlog, earlier.Cases.Backlog)
	d.Cases.Receivers, d.Cases.Work = cmp.Or(d.Cases.Receivers, earlier.Cases.Receivers), cmp.Or(d.Cases.Work, earlier.Cases.Work)
	d.Redelivery, d.Database = cmp.Or(d.Redelivery, earlier.Redelivery), cmp.Or(d.Database, earlier.Database)
	d.ShowHandshake = d.ShowHandshake || earlier.ShowHandshake
	return d
}

func (d deliveryFlags) apply(section deliverytest.Section) deliverytest.Section {
	s := &section.Delivery
	if d.Expect != nil {
		s.Expect = d.Expect
	}
	if d.Cases.Crash != nil {
		s.Crash = d.Cases.Crash
	}
	s.Listens, s.Broker, s.Backlog = cmp.Or(d.Listens, s.Listens), cmp.Or(d.Broker, s.Broker), cmp.Or(d.Cases.Backlog, s.Backlog)
	s.ShowHandshake, s.Receivers = s.ShowHandshake || d.ShowHandshake, cmp.Or(d.Cases.Receivers, s.Receivers)
	s.Database = cmp.Or(d.Database, s.Database)
	for key, flag := range map[*conformance.Duration]time.Duration{
		&s.Patience: d.Patience, &s.Outage: d.Outage, &s.HalfOpen: d.HalfOpen, &s.Keepalive: d.Cases.Keepalive,
		&s.Redelivery: d.Redelivery, &s.Work: d.Cases.Work,
	} {
		*key = cmp.Or(conformance.Duration(flag), *key)
	}
	return section
}

// words returns the flags as they are typed again.
func (d deliveryFlags) words() (words []string) {
	for _, flag := range []struct {
		name  string
		value any
	}{
		{"--broker", d.Broker},
		{"--database", d.Database},
		{"--listens", d.Listens},
		{"--expect", strings.Join(d.Expect, ",")},
		{"--crash", strings.Join(d.Cases.Crash, ",")},
		{"--keepalive", d.Cases.Keepalive},
		{"--backlog", d.Cases.Backlog},
		{"--receivers", d.Cases.Receivers},
		{"--work", d.Cases.Work},
		{"--redelivery", d.Redelivery},
		{"--patience", d.Patience},
		{"--outage", d.Outage},
		{"--half-open", d.HalfOpen},
	} {
		if !reflect.ValueOf(flag.value).IsZero() {
			words = append(words, flag.name, conformance.Quote(fmt.Sprint(flag.value)))
		}
	}
	if d.ShowHandshake {
		words = append(words, "--show-handshake")
	}
	return words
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
