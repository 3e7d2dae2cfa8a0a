package server

import (
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// limited relays to a broker, and leaves without a word after 200 KiB. It resets the connection if they came at once, or always.
func limited(t *testing.T, broker string, always bool) func(network.Conn) {
	return func(c network.Conn) {
		start := time.Now()
		up, err := network.Dial(virtual.TargetContext(t), broker)
		if err != nil {
			return
		}
		defer up.Close()
		go func() {
			if _, err := io.Copy(c, up); err == nil {
				_ = c.CloseWrite()
			}
		}()
		if _, err := io.CopyN(up, c, 200<<10); err != nil {
			return
		}
		// A slow sender has paused three times by now, so a busy machine cannot make it look fast.
		if always || time.Since(start) < 80*time.Millisecond {
			_ = c.SetLinger(0)
			return
		}
		_ = c.CloseWrite()
		_, _ = io.Copy(io.Discard, c)
	}
}

func TestResetAtASizeLimitIsJudgedByASlowerFrame(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		ref, err := reference.Start(virtual.TargetContext(t))
		if err != nil {
			t.Fatal(err)
		}
		defer ref.Stop()
		only := []string{"stomp/server/limit/1-mib-body@1.2", "stomp/server/limit/20-mib-counted-body@1.2"}
		only = testtier.Pick(only[:1], only)
		for always, want := range map[bool]conformance.Verdict{false: conformance.Lax, true: conformance.Info} {
			cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+virtual.Serve(t, limited(t, ref.Address, always))), Profile: reference.Profile()}
			cfg.Selection.Only = only
			// Whole writes a report, whose script takes seconds to make of so large a frame.
			var res *conformance.Result
			if testtier.Full() {
				res = suitetest.Whole(t, Suite(), cfg, hostileTime)
			} else if res, err = conformance.Run(virtual.Context(t), Suite(), cfg); err != nil {
				t.Fatal(err)
			}
			if got := res.Footer.Counts; got[want] != len(only) {
				t.Errorf("always reset: %v: verdicts %v, want only %s", always, got, want)
			}
		}
	})
}

// How large a frame gets depends on the machine, so a limit that was not reached is neither kept nor mended.
func TestLimitThatWasNotReachedIsNotTested(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const id, law = "stomp/server/limit/20-mib-body@1.2", "STOMP-LIMIT-019"
		s := setup{edit: func() func(*wire.Frame) {
			return func(f *wire.Frame) {
				if strings.HasPrefix(string(f.Body), "bbbb") {
					time.Sleep(2 * time.Second) // the behaviour under test
				}
			}
		}}
		cfg := s.start(t)
		cfg.Selection.Only = []string{id}
		cfg.Baseline = &conformance.Baseline{Entries: []conformance.BaselineEntry{
			{Case: id, Verdict: conformance.Lax, Checks: law + "#6", Reason: "seen on a faster machine"},
		}}
		res := suitetest.Whole(t, Suite(), cfg, time.Minute)
		c := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.ID == id })]
		if c.Verdict != conformance.Pass || slices.Contains(c.Laws, law) {
			t.Errorf("laws %v: %s", c.Laws, c.Verdict)
		}
		if fixed := res.Footer.Baseline.Fixed; len(fixed) > 0 {
			t.Errorf("said to be fixed: %v", fixed)
		}
		if kept := cfg.Baseline.Update("", res.Cases).Entries; len(kept) != 1 {
			t.Errorf("a new baseline has %v", kept)
		}
	})
}
