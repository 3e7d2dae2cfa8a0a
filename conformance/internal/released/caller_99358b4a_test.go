package released

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/ssetest"
)

// apidiff does not look behind an alias of an internal type. These are the members of such types that this release added.

func _(v deliverytest.Settings) {
	is[*string](&v.Database)
	is[func() (string, error)](v.DatabaseAddress)
}

func _(v deliverytest.Endpoint) {
	is[*int](&v.DatabasePort)
	is[*string](&v.DatabaseDirect)
}

func _(v ssetest.HTTP) {
	is[*ssetest.Gap](&v.Gap)
	is[*bool](&v.Lossy)
	is[*ssetest.Limits](&v.Limits)
	is[*ssetest.Identity](&v.Other)
	is[*[]string](&v.Replicas)
	is[func() ssetest.Limits](v.LimitsOrDefaults)
	is[func() ssetest.HTTP](v.AsOther)
}

func _(v ssetest.Request) { is[[]string]([]string{v.URL, v.URLHeader}) }

func _(v ssetest.Gap) {
	is[*string](&v.Event)
	is[*int](&v.Status)
}

func _(v ssetest.Limits) {
	is[[]int]([]int{v.Events, v.Streams})
	is[*conformance.Duration](&v.Release)
}

func _(v ssetest.Identity) {
	is[*map[string]string](&v.Header)
	is[*string](&v.Events)
	is[[]ssetest.Request]([]ssetest.Request{v.Open, v.Publish})
}

func _(v conformance.Repro) {
	delivery, race := v.Delivery, v.Delivery.Workers.Race
	is[[]bool]([]bool{delivery.Outbox, delivery.NoExcuse, delivery.Workers.CutsDatabase, race.Retry, race.SecondFirst, race.Raise})
	is[[]string]([]string{delivery.Database, race.Point})
	is[func() bool](delivery.Reads)

	client, step := v.Feed.Clients[0], v.Feed.Steps[0]
	is[*[]string](&v.Feed.Routine)
	is[[]string]([]string{v.Feed.ID, client.Session, client.SessionHeader, string(step.Do), step.Reader, step.Text})
	is[[]any]([]any{client.Open, client.Init, client.Stream, client.Resume, client.Publish})
	is[[]int]([]int{step.N, step.Size})
}
