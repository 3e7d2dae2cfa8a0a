package released

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/model/stompmodel"
)

// apidiff does not look behind an alias of an internal type. These are the members of such types that this release added.

func _(v stomptest.Limits) {
	is[[]int]([]int{v.Line, v.Headers, v.Body, v.Frame, v.Events, v.SendLine, v.SendHeaders, v.SendBody})
	is[[]int]([]int{v.Subscriptions, v.Transactions, v.Receipts, v.Unacknowledged, v.Queue, v.QueueBytes, v.Waiters, v.WriteBuffer})
	is[*bool](&v.MoonSTOMP)
	is[func() error](v.Validate)
	is[func() stompmodel.CodecConfig](v.Codec)
	is[func() stompmodel.SessionConfig](v.Session)
	is[func() stompmodel.TransportLimits](v.Transport)
	is[int](v.Of("line"))
	taken, refused := v.Around("line", v.Forms("line")[0])
	is[[]any]([]any{taken, refused})
}

func _(v stomptest.ClientSection) {
	is[*stomptest.Limits](&v.Limits)
	is[func() error](v.Validate)
}

func _(v conformance.Repro) {
	is[[]bool]([]bool{v.Delivery.Unready, v.Delivery.Moves[0].Again})
	is[[]func() bool]([]func() bool{v.Delivery.Marks, v.Delivery.KillsReceiverAgain})
}
