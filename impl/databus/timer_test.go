package databus

import (
	"testing"
	"time"
)

// On a slow storage a tick takes longer than its period. Ticks that queued up would keep the application from the bus for ever.
func TestTicksDoNotQueueBehindABusyBus(t *testing.T) {
	const ticks = 10
	r := rigged(t, nil)
	var tick func()
	start := func(_ int64, f func()) func() {
		tick = f
		return func() {}
	}
	ran := 0
	r.timed(start, 1, func() { ran++ })

	returned := make(chan struct{}, ticks)
	r.Bus.do(func() {
		for range ticks {
			go func() {
				tick()
				returned <- struct{}{}
			}()
		}
		for range ticks - 1 {
			select {
			case <-returned:
			case <-time.After(20 * time.Second):
				t.Fatal("more than one tick waits for the bus")
			}
		}
	})
	<-returned
	tick()
	if ran != 2 {
		t.Errorf("%d ticks ran, want the one that waited and the next", ran)
	}
}
