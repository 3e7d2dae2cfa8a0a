package databusmodel

import (
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/internal/mutanttest"
	"github.com/assay/assay/model/machinetest"

	"github.com/assay/assay/spec/testtier"
)

// TestEveryLawCanFail: each fault is seen by an invariant, or where fair steps no longer lead to where all is well, and each invariant is
// broken by a fault.
func TestEveryLawCanFail(t *testing.T) {
	testtier.Slow(t)
	mutanttest.Run(t, model.Bounds{States: testtier.Pick(500, 4000)}, func(cfg Config) *Cluster { return mustCluster(t, cfg) }, faults(t))
}

func faults(t *testing.T) []mutanttest.Row[Config] {
	in := func(scope string) Config { return machinetest.Named(t, FencedScopes(), scope) }
	breaks, stuck := mutanttest.Breaks[Config], mutanttest.Stuck[Config]
	return []mutanttest.Row[Config]{
		breaks("generation-zero", in("users"), "DATABUS-INV-001", "", 1),
		breaks("load-wrong", in("users"), "DATABUS-INV-001", "", 0),
		breaks("load-stale", in("users"), "DATABUS-INV-001", "", 1),
		breaks("no-gate", in("freeze"), "DATABUS-INV-002", "", 13),
		breaks("dispatches-all", in("users"), "DATABUS-INV-002", "", 4),
		breaks("echo", in("freeze"), "DATABUS-INV-003", "", 2),
		breaks("keeps-foreign", in("freeze"), "DATABUS-INV-004", "", 9),
		breaks("transport-stays", in("users"), "DATABUS-INV-004", "", 8),
		breaks("early-death", in("handoff"), "DATABUS-INV-005", "", 2),
		breaks("no-heartbeat", in("handoff"), "DATABUS-INV-005", "", 14),
		breaks("late-unsubscribe", in("leave"), "DATABUS-INV-005", "", 2),
		breaks("intent-stays", in("users"), "DATABUS-INV-006", "only the application", 2),
		breaks("record-stays", in("return"), "DATABUS-INV-006", "a reconcile leaves", 2),
		breaks("keeps-foreign", in("freeze"), "DATABUS-INV-007", "", 11),
		breaks("late-unsubscribe", in("leave"), "DATABUS-HANDOFF-003", "", 2),
		breaks("no-death", in("crash"), "DATABUS-LIVE-001", "", 19),
		breaks("no-takeover", in("crash"), "DATABUS-LIVE-001", "", 19),
		breaks("no-retry", in("loss"), "DATABUS-LIVE-003", "", 9),
		breaks("no-confirm", in("loss"), "DATABUS-LIVE-003", "", 4),
		breaks("no-death", in("orphan"), "DATABUS-LIVE-004", "unsubscribed topics", 19),
		breaks("orphans-stay", in("orphan"), "DATABUS-LIVE-004", "a reconcile leaves", 17),
		breaks("routes-stay", in("orphan"), "DATABUS-LIVE-004", "unsubscribed topics", 23),
		// DATABUS-LIVE-002
		stuck("ignores-registry", in("leave"), 2),
		stuck("no-takeover", in("leave"), 2),
		// DATABUS-LIVE-005
		stuck("no-confirm", in("handoff"), 0),
		stuck("no-retry", in("users and loss"), 2),
		stuck("no-death", in("crash"), 1),
		stuck("routes-stay", in("orphan"), 1),
	}
}
