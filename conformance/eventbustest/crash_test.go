package eventbustest

import (
	"testing"

	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/internal/selftest/rerun"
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

func TestUsersFragileBus(t *testing.T) {
	rerun.Setup(t)
	suitetest.AllowRestarts(t)
	TestBus(t, func(s Settings) (Bus, error) {
		b, err := bridge.Reference(s)
		if err != nil {
			return nil, err
		}
		return fragileBus{b}, nil
	}, suitetest.Options{Only: []string{"eventbus/bus/id/{grows-by-one,twenty-thousand}@seed"}})
}

func TestABusThatCrashesTheProcess(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const selected = "-test.run=^TestUsersFragileBus$"
	user := rerun.NewPackage(t)
	user.Run("", selected, "-test.v").Fails(
		"FAIL Crashes with panic in eventbustest.fragileBus.LastEventID", "| panic: no last id", "<-- here",
		"PASS: TestUsersFragileBus/eventbus/bus/id/grows-by-one@seed",
	)
	user.Write("", selected).Passes()
	user.Run("", selected).Passes()
}
