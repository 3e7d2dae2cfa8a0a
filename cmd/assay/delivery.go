package main

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
)

// deliveryFlags override the key delivery of a profile.
type deliveryFlags struct {
	Expect  []string `help:"What the library promises: at-least-once, at-most-once, exactly-once, ordered. Required with a driver." placeholder:"G"`
	Listens string   `help:"Without a broker, the side that listens: receiver (default) or sender." placeholder:"SIDE"`
	Broker  string   `help:"Broker that both sides dial; the same as an address before the driver's command." placeholder:"tcp://HOST:PORT"`

	ShowHandshake bool `help:"Show in reports what a side writes on a connection before a message. Only for a broker without logins."`
}

// over returns d with what it leaves open taken from earlier.
func (d deliveryFlags) over(earlier deliveryFlags) deliveryFlags {
	if d.Expect == nil {
		d.Expect = earlier.Expect
	}
	d.Listens, d.Broker = cmp.Or(d.Listens, earlier.Listens), cmp.Or(d.Broker, earlier.Broker)
	d.ShowHandshake = d.ShowHandshake || earlier.ShowHandshake
	return d
}

func (d deliveryFlags) apply(s deliverytest.Section) deliverytest.Section {
	d = d.over(deliveryFlags{Expect: s.Delivery.Expect, Listens: s.Delivery.Listens, Broker: s.Delivery.Broker})
	s.Delivery.Expect, s.Delivery.Listens, s.Delivery.Broker = d.Expect, d.Listens, d.Broker
	s.Delivery.ShowHandshake = s.Delivery.ShowHandshake || d.ShowHandshake
	return s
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
}
