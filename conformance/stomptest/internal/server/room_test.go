package server

import (
	"strings"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// fillingUp refuses the frames that match once it has had more messages than the probe sends.
func fillingUp(needsRoom wire.Match) *setup {
	var sent syncatomic.Int64
	return &setup{edit: each(func(f *wire.Frame) {
		if f.Command == "SEND" {
			sent.Add(1)
		}
		if sent.Load() > 1500 && needsRoom(f) {
			refuse(f)
		}
	})}
}

func TestAFullBrokerIsNotBlamedForWhatItRefuses(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	ofQueue := func(f *wire.Frame) bool { return strings.HasPrefix(f.Get("destination"), "/queue/") }
	needsMemory := func(f *wire.Frame) bool { return ofQueue(f) || f.Command == "SUBSCRIBE" || f.Command == "BEGIN" }
	for name, c := range map[string]struct {
		needsRoom wire.Match
		suite     *conformance.Suite
		fuzzFor   time.Duration
	}{
		"memory":         {needsMemory, Suite(), 0},
		"memory, fuzzed": {needsMemory, Suite().Campaign(), 1},
		"disk":           {func(f *wire.Frame) bool { return ofQueue(f) && f.Command == "SEND" }, Suite(), 0},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			cfg := fillingUp(c.needsRoom).start(t)
			cfg.For = c.fuzzFor
			res := suitetest.Whole(t, c.suite, cfg, time.Hour)
			defects := report.Join(nil, res).Summary().Targets[0].Defects
			if len(defects) > 0 || res.Footer.Exit != 2 || !strings.Contains(res.Footer.Stopped, "If it is full") {
				t.Errorf("exit %d, stopped for %q%s", res.Footer.Exit, res.Footer.Stopped, headlines(defects))
			}
		})
	}
}

func TestABrokerWithRoomIsBlamedForARefusedBegin(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		res := suitetest.Whole(t, Suite(), fillingUp(wire.Is("BEGIN")).start(t), time.Hour)
		if got := headlines(report.Join(nil, res).Summary().Targets[0].Defects); res.Footer.Stopped != "" || !strings.Contains(got, "fail Answers a valid BEGIN with ERROR") {
			t.Errorf("stopped for %q%s", res.Footer.Stopped, got)
		}
	})
}
