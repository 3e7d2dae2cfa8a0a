package main

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestProgressWithoutATerminalIsALineNowAndThen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		p := newProgress(streams{err: &log}, "stomp")
		p.line("1/3")
		p.line("2/3")
		time.Sleep(2*logEvery + time.Second)
		p.done()
		time.Sleep(2 * logEvery)
		if want := "stomp 2/3\nstomp 2/3 (as of 1m0s ago; still running)\n"; log.String() != want {
			t.Errorf("printed %q, want %q", log.String(), want)
		}
	})
}
