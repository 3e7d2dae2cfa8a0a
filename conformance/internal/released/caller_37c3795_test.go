package released

import (
	"context"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/substratetest"
)

// apidiff does not look behind an alias of an internal type. These are the members of such types that this release added.

func _(v stomptest.Section) {
	is[**stomptest.Headers](&v.Headers)
	is[func() []string](v.Secrets)
}

func _(v stomptest.Headers) {
	is[*map[string]string](&v.Connect)
	is[*map[string]string](&v.Send)
	is[*map[string]string](&v.Subscribe)
}

func _(v stomptest.StressOptions) {
	is[*time.Duration](&v.For)
	is[*[]string](&v.Expect)
	is[*string](&v.Version)
	is[*int](&v.Restarts)
	is[*func(context.Context) error](&v.Restart)
	is[*<-chan struct{}](&v.Stop)
	is[*func(conformance.Sample)](&v.Progress)
}

func _(v stomptest.SessionDifference) {
	is[*[]string](&v.Steps)
	is[*string](&v.A)
	is[*string](&v.B)
}

func _(v eventbustest.Section) { is[func() []string](v.Secrets) }

func _(v eventbustest.HTTP) {
	is[*eventbustest.Request](&v.Stream)
	is[*eventbustest.Request](&v.Init)
}

func _(v eventbustest.Request) { is[*string](&v.SessionHeader) }

func _(v substratetest.Section) { is[func() []string](v.Secrets) }
