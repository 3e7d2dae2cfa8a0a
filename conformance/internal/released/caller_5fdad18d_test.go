package released

import (
	"net/http"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/stomptest"
)

// apidiff does not look behind an alias of an internal type. These are the members of such types that this release added.

func _(v stomptest.Section) { is[*bool](&v.RealNames) }

func _(v ssetest.HTTP) {
	is[*ssetest.Request](&v.Subscribe)
	is[*bool](&v.Unordered)
	is[*string](&v.Command)
}

func _(v ssetest.Request) { is[func() string](v.Origin) }

func _(v ssetest.Section) { is[func() http.Header](v.RequestHeader) }

func _(v conformance.Repro) {
	is[**conformance.Repro](&v.CopyOf)
	is[func(func(string) [][2]int) *conformance.Repro](v.Hiding)
	is[*string](&v.Feed.Witness)
	is[func() bool](v.Names[0].IsHidden)
}
