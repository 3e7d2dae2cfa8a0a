package sseproxy

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// watchesIdle is the option of the case that the profile has to ask for.
const watchesIdle = "idle"

func idleCase() conformance.Case {
	c := newCase("isolation/idle-stream", "how long an idle stream survives", lawEnding, idleStream, watchesIdle)
	c.Lasts = wire.MaxIdle
	return c
}

// idleStream records a figure. Any timeout is the operator's choice.
func idleStream(t *T) {
	limit := time.Duration(t.HTTP().Idle)
	x := t.flowing()
	began := time.Now()
	x.await(limit, x.ended)
	seen := fmt.Sprintf("is ended after %v (%s)", time.Since(began).Round(100*time.Millisecond), x.client.Resp.State())
	if !x.ended() {
		x.say("after the silence.")
		x.finish()
		x.drain()
		x.circumstance = when("after the stream has been idle")
		x.needIntact()
		seen = fmt.Sprintf("survives %v", limit)
	}
	t.Chose(lawEnding, "an idle stream "+seen, seen)
	t.Note("idle stream", "%s", seen)
}
