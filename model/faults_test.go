package model_test

import (
	"errors"
	"iter"
	"slices"
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/machinetest"
)

// A boundedCounter stops at its limit, or so many steps later as its bug says.
type boundedCounter struct{ limit, bug uint8 }

func (boundedCounter) Init() uint8                          { return 0 }
func (boundedCounter) Actions(uint8) iter.Seq[string]       { return slices.Values([]string{"add"}) }
func (boundedCounter) AppendKey(dst []byte, n uint8) []byte { return append(dst, n) }

func (c boundedCounter) Step(n uint8, _ string) iter.Seq2[uint8, bool] {
	return func(yield func(uint8, bool) bool) { yield(min(n+1, c.limit+c.bug), true) }
}

func (c boundedCounter) Invariants() []model.Invariant[uint8] {
	return []model.Invariant[uint8]{{Law: "LIMIT", Holds: func(n uint8) error {
		if n > c.limit {
			return errors.New("over the limit")
		}
		return nil
	}}}
}

func (boundedCounter) EdgeInvariants() []model.EdgeInvariant[uint8, string, bool] { return nil }

func TestFaultsFindsASeededBug(t *testing.T) {
	build := func(limit, bug uint8) boundedCounter { return boundedCounter{limit, bug} }
	machinetest.Faults(t, model.Bounds{}, 2, build, []machinetest.Fault[uint8, uint8]{machinetest.Seed[uint8, uint8](1, 3, "LIMIT", "", 4)})
}
