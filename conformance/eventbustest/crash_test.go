package eventbustest

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A fragileBus crashes the process once it has had thousands of events.
type fragileBus struct{ Bus }

func (b fragileBus) LastEventID() int64 {
	if id := b.Bus.LastEventID(); id < 4000 {
		return id
	}
	go func() { panic("no last id") }()
	select {}
}

func TestABusThatCrashesTheProcess(t *testing.T) {
	const asUser = "EVENTBUSTEST_AS_USER"
	if os.Getenv(asUser) != "" {
		TestBus(t, func(s Settings) (Bus, error) {
			b, err := bridge.Reference(s)
			if err != nil {
				return nil, err
			}
			return fragileBus{b}, nil
		}, suitetest.Options{Only: []string{"eventbus/bus/id/*@seed"}})
		return
	}
	testtier.Slow(t)
	t.Parallel()
	folder := t.TempDir()
	run := func(env ...string) (string, error) {
		binary, _ := os.Executable()
		cmd := exec.CommandContext(t.Context(), binary, "-test.v", "-test.run=^"+t.Name()+"$")
		cmd.Dir, cmd.Env = folder, append(os.Environ(), append(env, asUser+"=1")...)
		output, err := cmd.CombinedOutput()
		return string(output), err
	}
	output, err := run()
	for _, want := range []string{"FAIL Crashes with panic in eventbustest.fragileBus.LastEventID", "| panic: no last id", "<-- here"} {
		if err == nil || strings.Count(output, want) != 1 || !strings.Contains(output, "--- PASS") {
			t.Fatalf("want %q once, and a case that passes: %v\n%s", want, err, output)
		}
	}
	for _, write := range []string{"1", "0"} {
		if output, err := run("ASSAY_WRITE_BASELINE=" + write); err != nil {
			t.Fatalf("with a baseline: %v\n%s", err, output)
		}
	}
}
