package released

import (
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest"
)

// apidiff does not look behind an alias of an internal type. These are the members of such types that this release added.

func _(v conformance.Repro) { is[*string](&v.Address) }

func _(v eventbustest.Settings) {
	is[*int64](&v.MaxRingBytes)
	is[*int64](&v.OversizedFrameBytes)
	is[*int64](&v.MaxOversizedRingBytes)
	is[*time.Duration](&v.OversizedRetention)
}

func _(v eventbustest.SubscribeOptions) { is[*string](&v.Client) }

func _(v eventbustest.BoundedBus) {
	is[func(eventbustest.Event) (any, bool)](v.Retain)
	is[func(int64) bool](v.CanReplayFrom)
	is[func(string) int](v.CloseClient)
}
