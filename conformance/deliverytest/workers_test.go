package deliverytest_test

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/spec/testtier"
)

// faultyQueue is the reference's queue with another application behind it.
type faultyQueue struct {
	driver.Queue
	goesOn      bool // a handler does its work although its connection has ended
	marksStarts bool // no worker touches a message that another has started
	silent      bool // it reports only hand-overs
}

func (q faultyQueue) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	return q.Queue.Receiver(ctx, e, &faultyHandler{Events: events, Handler: deliverytest.HandlerOf(events), faults: q, endpoint: e})
}

type faultyHandler struct {
	deliverytest.Events
	deliverytest.Handler
	faults   faultyQueue
	endpoint deliverytest.Endpoint
	skips    bool
}

func (h *faultyHandler) Started(text string) {
	if h.faults.marksStarts && h.endpoint.Worker > 0 {
		h.skips = os.Mkdir(filepath.Join(h.endpoint.State, text), 0o700) != nil
	}
	if !h.skips && !h.faults.silent {
		h.Handler.Started(text)
	}
}

func (h *faultyHandler) Finished(text string) {
	if h.faults.silent {
		h.Got(text)
	} else if !h.skips {
		h.Handler.Finished(text)
	}
}

func (h *faultyHandler) Aborted(text string) {
	if h.faults.goesOn {
		time.AfterFunc(3*time.Second, func() { h.Handler.Finished(text) })
	} else {
		h.Handler.Aborted(text)
	}
}

func TestWorkersCompete(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	address, _, stop, err := driver.StartQueue(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	type row struct {
		program, expect, only string
		exit                  int
		says                  string
	}
	const promise, broken = "at-least-once,exclusive", conformance.ExitBroken
	atOnce(t, map[string]row{
		"sound":        {"queue", promise, "{stop,pause}", conformance.ExitHeld, "No defects"},
		"second start": {"queue", "at-most-once", "kill", broken, "Starts a message twice after a worker is killed"},
		"overlap":      {"queue that goes on", promise, "cut", broken, "Runs two handlers on one message at a time after a worker's link is cut"},
		"loss":         {"queue that marks starts", promise, "stop", broken, "Loses acknowledged messages after a worker is stopped with SIGTERM"},
		"no handlers":  {"queue without handlers", promise, "no-fault", conformance.ExitInconclusive, "needs a driver that reports its handlers"},
	}, func(t *testing.T, want row) {
		second := conformance.Duration(time.Second)
		cfg := configWith(program(want.program), deliverytest.Settings{
			Expect: strings.Split(want.expect, ","), Broker: address, Receivers: 2, Work: second, Redelivery: second,
		})
		cfg.Selection.Only, cfg.Out, cfg.Sessions, cfg.Profile.Deadlines.Reply = []string{"delivery/workers/" + want.only}, t.TempDir(), 2, second
		res, _ := run(t, deliverytest.Suite(), cfg)
		if text := written(t, res); res.Footer.Exit != want.exit || !strings.Contains(text, want.says) {
			t.Fatalf("exit %d\n%s", res.Footer.Exit, text)
		}
		if want.exit == broken {
			scripttest.Of(t, res).Exits(t, 1, "tcp://"+address, "--", os.Args[0], "toy", want.program)
		}
	})
}
