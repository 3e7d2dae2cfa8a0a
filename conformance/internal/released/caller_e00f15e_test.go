package released

import (
	"context"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/model/eventbusmodel"
)

// apidiff does not look behind an alias of an internal type. These are the members of such types that this release added.

func _(v stomptest.Section) { is[**stomptest.Destinations](&v.Destinations) }

func _(v stomptest.Destinations) {
	is[*[]string](&v.Queues)
	is[*[]string](&v.Topics)
}

func _(v eventbustest.HTTP) {
	is[*string](&v.Version)
	is[*string](&v.Resume)
	is[*string](&v.ID)
	is[*string](&v.Base64)
	is[*int](&v.LargestEvent)
	is[*conformance.Duration](&v.KeepAlive)
	is[*conformance.Duration](&v.Idle)
	is[func() bool](v.PublishesBase64)
	is[func() bool](v.SendsBase64)
}

func _(v eventbustest.Request) { is[func(string) bool](v.Sets) }

func _(v eventbustest.ParserLimits) {
	is[*int](&v.Line)
	is[*int](&v.Event)
	is[func(*testing.F, eventbustest.ParserLimits, func(*testing.T, []byte) []eventbusmodel.StreamEvent)](eventbustest.FuzzParserWithin)
}

func _(v eventbustest.ClientSection) {
	is[*string](&v.Payload)
	is[func() error](v.Validate)
}

func _(v deliverytest.Section) {
	is[*deliverytest.Settings](&v.Delivery)
	is[func() error](v.Validate)
	is[func() []string](v.Secrets)
}

func _(v deliverytest.Settings) {
	is[*[]string](&v.Expect)
	is[*string](&v.Broker)
	is[*string](&v.Listens)
	is[func() (string, error)](v.BrokerAddress)
}

func _(v deliverytest.Endpoint) {
	is[*string](&v.Run)
	is[*string](&v.Host)
	is[*int](&v.Port)
	is[*bool](&v.Listen)
	is[func() string](v.Address)
}

// Users implement Library, and may implement Events to wrap one, so neither may gain a method.
type (
	deliveryLibrary interface {
		Sender(context.Context, deliverytest.Endpoint, deliverytest.Events) (func(string), error)
		Receiver(context.Context, deliverytest.Endpoint, deliverytest.Events) error
	}
	deliveryEvents interface {
		Got(string)
		Acked(string)
		Failed(string)
		Gap()
	}
)

func _(released deliveryLibrary, now deliverytest.Library) {
	is[deliverytest.Library](released)
	is[deliveryLibrary](now)
}

func _(released deliveryEvents, now deliverytest.Events) {
	is[deliverytest.Events](released)
	is[deliveryEvents](now)
}
