package bridge

import (
	"testing"

	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// Time does not go back: what a handler took beyond the end of an advance has passed.
func TestAdvanceBeyondItsEnd(t *testing.T) {
	b := &Bridge{}
	b.origin(driver.OriginRequest{Version: driver.V010, Now: driver.StartTime})
	p := &Page{Bridge: b}
	b.Pages = []*Page{p}
	fired := 0
	p.timer(10, false, func() { b.Now += 500 })
	p.timer(100, false, func() { fired++ })
	p.timer(101, false, func() { fired++ })
	for _, step := range []struct{ ms, now, fired int64 }{{100, 510, 1}, {0, 510, 2}, {90, 600, 2}} {
		if err := b.advance(driver.AdvanceRequest{MS: step.ms}); err != nil {
			t.Fatal(err)
		}
		if b.Now != driver.StartTime+step.now || int64(fired) != step.fired {
			t.Errorf("%d ms: it is %d, and %d timers have fired, want %+v", step.ms, b.Now-driver.StartTime, fired, step)
		}
	}
}
