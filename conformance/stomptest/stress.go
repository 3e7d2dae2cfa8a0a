package stomptest

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/server/stress"
)

// StressOptions configures [Stress].
//
// Its definition:
//
//	type StressOptions struct {
//		For    time.Duration `json:"for"`
//		Expect []string      `json:"expect"` // guarantees to enforce besides intact and atomic: at-least-once, at-most-once, ordered
//		// Version is the STOMP version; empty: the highest that the broker supports.
//		Version string `json:"version,omitempty"`
//		// Restarts is how many times Restart is called during the load. If it is not 0, messages are sent with persistent:true.
//		Restarts int `json:"restarts,omitempty"`
//		// Restart kills the broker and returns once it is serving again. That time does not count towards For.
//		Restart func(context.Context) error `json:"-"`
//		// Stop ends the load early. The messages are still drained and accounted for, but the test cannot pass.
//		Stop <-chan struct{} `json:"-"`
//		// Progress, if not nil, is called after each interval.
//		Progress func(conformance.Sample) `json:"-"`
//	}
type StressOptions = stress.Options

// StressCase is the id of the one case of [Stress].
const StressCase = stress.ID

// Stress returns a suite that puts a broker under load and accounts for every
// message.
func Stress(o StressOptions) (*conformance.Suite, error) {
	for _, name := range o.Expect {
		if !slices.Contains(stress.Guarantees(), name) {
			return nil, fmt.Errorf("guarantee %q is none of %s", name, strings.Join(stress.Guarantees(), ", "))
		}
	}
	if o.Version != "" && !slices.Contains(traits.AllVersions, o.Version) {
		return nil, fmt.Errorf("version %q is none of %s", o.Version, strings.Join(traits.AllVersions, ", "))
	}
	if o.For <= 0 {
		return nil, fmt.Errorf("a load test cannot last %v", o.For)
	}
	if o.Restarts < 0 || o.Restarts > 1000 {
		return nil, fmt.Errorf("%d restarts; allowed are 0 to 1000", o.Restarts)
	}
	if o.Restarts > 0 && o.Restart == nil {
		return nil, errors.New("restarts need a broker that Assay starts itself: pass --start 'COMMAND', or test lab:NAME")
	}
	s := Server()
	return s.WithCases(stress.Case(o, s.Subprotocols)), nil
}
