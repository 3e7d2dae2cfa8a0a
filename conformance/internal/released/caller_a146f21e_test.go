package released

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/stomptest"
)

// apidiff does not look behind an alias of an internal type. These are the members of such types that this release added.

func _(v stomptest.Section) { is[*bool](&v.Paced) }

func _(v deliverytest.Settings) {
	is[*bool](&v.ShowHandshake)
	is[*[]string](&v.Crash)
	is[*int](&v.Backlog)
	is[[]*conformance.Duration]([]*conformance.Duration{&v.Keepalive, &v.Patience, &v.Outage, &v.HalfOpen})
}

func _(v deliverytest.Endpoint) {
	is[*string](&v.State)
	is[*bool](&v.Resume)
}

// The types of ssetest are those that eventbustest had before.
func _(s ssetest.Section, c ssetest.ClientSection, h ssetest.HTTP, r ssetest.Request, l ssetest.ParserLimits) {
	is[eventbustest.Section](s)
	is[eventbustest.ClientSection](c)
	is[eventbustest.HTTP](h)
	is[eventbustest.Request](r)
	is[eventbustest.ParserLimits](l)
}

func _(v conformance.Repro) {
	is[[]*string]([]*string{&v.None, &v.Scheme, &v.Listen})
	is[[]string]([]string{string(v.Protocol), v.Upgrade.Raw(), v.Shown(""), v.Texts()[0].Raw()})
	is[[]string]([]string{v.Names[0].Token, v.Names[0].Text.Raw(), v.Names[0].Variable})
	is[[]string]([]string{v.Steps[0].Conn, string(v.Steps[0].Do), v.Steps[0].Text.Raw(), v.Steps[0].Token, v.Steps[0].Header})
	is[[]string]([]string{v.Expect.Conn, v.Expect.Match.Parts[0].Raw(), v.Expect.Match.Lacks.Raw()})
	is[[]bool]([]bool{v.Names[0].Unique, v.Steps[0].Chunk, v.Expect.Closes, v.Expect.Wanted})
	is[[]int64]([]int64{v.Steps[0].Millis, v.Expect.Millis, v.Delivery.WaitMS})
	is[[]string]([]string{v.Delivery.Anomaly, v.Delivery.Broker, v.Delivery.Start, v.Delivery.Listens, string(v.Delivery.Moves[0].Do)})
	is[func() []string](v.Delivery.Arguments)
}
