package parts

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestTheVolumeFollowsTheCallsAndNotTheSetUp(t *testing.T) {
	const ms = time.Millisecond
	for _, tt := range []struct {
		name        string
		setUp, call time.Duration
		least, most int
	}{
		{"fast", 0, time.Microsecond, MaxCount, MaxCount},
		{"slow set-up", 45 * ms, time.Microsecond, MaxCount, MaxCount},
		{"slower set-up", 300 * ms, time.Microsecond, MaxCount / 2, MaxCount},
		{"slow calls", 0, ms, 5000, 5000},
		{"both slow", 100 * ms, ms, 2500, 5000},
		{"slowest calls", 0, 100 * ms, leastVolume, leastVolume},
	} {
		t.Run(tt.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, began := Contract{Role: ReplayBuffer}, time.Now()
				c.Calibrate(Surroundings{
					Play: func(_ Contract, steps []Step) Outcome {
						time.Sleep(tt.setUp + time.Duration(steps[0].N)*tt.call)
						return Outcome{Calls: steps[0].N}
					},
					Networked: func(Contract) bool { return false },
				})
				if c.Volume() < tt.least || c.Volume() > tt.most {
					t.Errorf("the volume is %d, want %d to %d", c.Volume(), tt.least, tt.most)
				}
				if took := time.Since(began); took > 2*time.Second {
					t.Errorf("calibrating took %v", took)
				}
			})
		})
	}
}

func TestOnlyAScriptThatRanOutOfTimeGetsASmallerVolume(t *testing.T) {
	c := Contract{Role: DedupeTable, Traits: Traits{volume: 8000}}
	late := Outcome{Undecided: ErrTooSlow, Calls: 6000}
	for name, tt := range map[string]struct {
		check Check
		out   Outcome
		want  int
	}{
		"out of time":     {Check{}, late, 1500},
		"hardly any call": {Check{}, Outcome{Undecided: ErrTooSlow, Calls: 3}, leastVolume},
		"many calls":      {Check{}, Outcome{Undecided: ErrTooSlow, Calls: 50_000}, 8000},
		"finished":        {Check{}, Outcome{Calls: 6000}, 8000},
		"random":          {c.Role.Generated(), late, 8000},
		"waits":           {Check{Timed: true}, late, 8000},
	} {
		if got, helps := c.AtTheSpeedOf(tt.check, tt.out); got.Volume() != tt.want || helps != (tt.want < c.Volume()) {
			t.Errorf("%s: the volume is %d (%v), want %d", name, got.Volume(), helps, tt.want)
		}
	}
}
