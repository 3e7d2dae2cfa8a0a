package fuzzer

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
)

func TestOnlyAnIdleClientGetsTheShorterWait(t *testing.T) {
	const enough, longest = 4 * time.Second, 20 * time.Second
	for name, c := range map[string]struct {
		readsAfter, pause, want time.Duration
		unknown                 bool
	}{
		"idle":                {want: enough},
		"reads late":          {readsAfter: 6 * time.Second, want: 6*time.Second + enough},
		"never reads":         {readsAfter: time.Hour, want: longest},
		"testee stands still": {pause: 7 * time.Second, want: 7*time.Second + enough},
		"reading is not seen": {unknown: true, want: longest},
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			next := func(wait time.Duration) driver.Event {
				time.Sleep(max(wait, c.pause-time.Since(began)))
				return driver.Event{Kind: "none"}
			}
			unread := func() (int, bool) {
				if time.Since(began) <= c.readsAfter {
					return 1, true
				}
				return 0, !c.unknown
			}
			nextUnlessIdle(next, unread, enough, longest)
			if waited := time.Since(began); waited != c.want {
				t.Errorf("%s: waited %v, want %v", name, waited, c.want)
			}
		})
	}
}
