package stomptest

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/property"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// A SessionDifference is a shrunk session on which two brokers behave differently, with the behaviour of each.
//
// Its definition:
//
//	type SessionDifference struct {
//		Steps []string
//		A, B  string
//		Moves json.RawMessage // the steps in the format of a replay
//
//		features map[string]bool
//	}
type SessionDifference = property.Difference

// DiffOptions configures [DiffSessions].
type DiffOptions struct {
	Version string        // a STOMP version that both brokers support
	For     time.Duration // time limit, after which no new session starts
	// Repeat, if not nil, is the Moves of an earlier difference. Only that session is run, and none is generated.
	Repeat json.RawMessage
	// Progress, if not nil, is called with the totals after each session.
	Progress func(compared, found int)
}

// DiffSessions runs the same generated sessions on two brokers. It returns their differences, whether legal or not, and
// the number of sessions compared. Both results are valid even if err is not nil.
func DiffSessions(ctx context.Context, a, b conformance.Config, o DiffOptions) (found []SessionDifference, compared int, err error) {
	if o.Progress == nil {
		o.Progress = func(int, int) {}
	}
	var inner, repeating error
	err = o.within(ctx, a, func(left *conformance.T) {
		inner = o.within(ctx, b, func(right *conformance.T) {
			if o.Repeat == nil {
				found, compared = property.Compare(left, right, time.Now().Add(o.For), o.Progress)
				return
			}
			found, repeating = property.Repeat(left, right, o.Repeat)
			if repeating == nil {
				compared = 1
			}
		})
	})
	return found, compared, cmp.Or(inner, err, repeating)
}

// within calls use inside a run, which probes the broker before and cleans up after.
func (o DiffOptions) within(ctx context.Context, cfg conformance.Config, use func(*conformance.T)) error {
	cfg.Out, cfg.Selection, cfg.Progress, cfg.Revive = "", conformance.Selection{}, nil, nil
	res, err := conformance.Run(ctx, Server().WithCases(conformance.Case{
		ID: "stomp/server/diff/sessions", Laws: []string{"STOMP-SEND-009"}, Versions: []string{o.Version}, Lasts: o.For + time.Hour,
		Alone: true, Needs: conformance.Needs{Options: []string{traits.Delivery}},
		Run: func(ctx context.Context, t *conformance.T) {
			use(t)
			check.Alive(ctx, t)
		},
	}), cfg)
	if err == nil && res.Cases[0].Verdict != conformance.Pass {
		err = fmt.Errorf("%s: generated sessions: %s", res.Header.Name, res.Cases[0].Reason)
	}
	return err
}
