package stomptest

import (
	"context"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/stomptest/internal/client/limits"
	"github.com/assay/assay/conformance/stomptest/internal/server/features"
)

// FeatureOptions configures [Features].
type FeatureOptions struct {
	// Scenarios is a file or a folder with further features (docs/features-reference.md); empty: none.
	Scenarios string
	// Restart kills the broker and returns when it serves again. If it is nil, what survives a restart is not tested.
	Restart func(context.Context) error
	// Gentle keeps the search for limits to sizes that harm no broker, such as 64 KiB for a body.
	Gentle bool
	// TestInstance says that the broker has no other users, so that Assay may look for its messages in the shared dead-letter queues.
	TestInstance bool
}

// Features returns a suite that finds out what a broker supports and where its limits are. The answer of each case is its
// [conformance.CaseResult.Support]. Only a crash is a failure.
func Features(o FeatureOptions) (*conformance.Suite, error) {
	return features.Suite(features.Options(o))
}

// IsFeatureCase reports whether a case with that id belongs to [Features] or [ClientFeatures].
func IsFeatureCase(id string) bool {
	return strings.HasPrefix(id, features.FeaturePrefix) || strings.HasPrefix(id, features.LimitPrefix)
}

// ClientFeatures returns a suite that measures the limits of a client, through the same testee as [Client]. The answer of each case is
// its [conformance.CaseResult.Support].
func ClientFeatures() *conformance.Suite { return limit.ClientSuite(Client(), limits.Quantities()) }
