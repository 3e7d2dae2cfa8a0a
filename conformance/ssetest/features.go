package ssetest

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/ssetest/internal/client"
)

// ClientFeatures returns a suite that measures the limits of a client, through the same adapter as [Client]. The answer of each case is
// its [conformance.CaseResult.Support].
func ClientFeatures() *conformance.Suite {
	return limit.ClientSuite(client.Suite(), client.Quantities())
}
