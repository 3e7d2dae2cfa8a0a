// Package basic holds the exchanges that several groups of cases share, and that the diagnosis plays as controls.
package basic

import (
	"context"
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// A Memory is how the basic exchanges have fared in one run.
type Memory struct {
	// FailedAt is the age at which the running case has met a failure of age.
	FailedAt atomic.Int64

	ages        ages
	plainResume atomic.Pointer[conformance.CaseResult]
}

// Remembered returns that of a run.
func Remembered(ctx context.Context) *Memory { return feed.Kept[Memory](ctx) }

// HasHeld reports whether an exchange has held in the run.
func HasHeld(t *check.T, b Exchange) bool { return Remembered(t.Context()).ages.get(b).firstHeld > 0 }

// HasFailed reports whether an exchange has failed of age.
func HasFailed(t *check.T, b Exchange) bool { return Remembered(t.Context()).ages.get(b).failed > 0 }
