package deliverytest_test

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/virtual"
	"github.com/assay/assay/spec/testtier"
)

// delaying is slow to write a padded message, so that a schedule can choose which fault has to wait.
type delaying struct {
	toy
	delay time.Duration
}

func (y delaying) Sender(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) (func(string), error) {
	send, err := y.toy.Sender(ctx, e, events)
	return func(text string) {
		if strings.HasSuffix(text, "x") {
			time.Sleep(y.delay)
		}
		send(text)
	}, err
}

func TestFaultWaitsForItsByteOrDecidesNothing(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	const (
		cut   = `{"burst":[8],"link":"sender","fault":{"at":6}}`
		later = `{"burst":[0],"link":"sender","fault":{}},` + cut
		kill  = `{"burst":[8],"link":"sender","crash":{"process":"receiver","at":6}}`
	)
	type row struct {
		program, only, steps string
		exit                 int
	}
	atOnce(t, map[string]row{
		"later fault in time":  {"delays", "*/sender-link/cut", later, conformance.ExitBroken},
		"crash in time":        {"loses, delays", "*/receiver-crash/*", kill, conformance.ExitBroken},
		"sound and in time":    {"sound, delays", "*/sender-link/cut", later, conformance.ExitHeld},
		"first fault too late": {"delays too long", "*/sender-link/cut", cut, conformance.ExitInconclusive},
		"later fault too late": {"delays too long", "*/sender-link/cut", later, conformance.ExitInconclusive},
		"crash too late":       {"delays too long", "*/receiver-crash/*", kill, conformance.ExitInconclusive},
	}, func(t *testing.T, want row) {
		cfg := config(program(want.program), "at-least-once")
		cfg.Selection.Only, cfg.Steps = []string{want.only}, []byte(`[{"steps":[`+want.steps+`]}]`)
		cfg.Profile.Deadlines.Reply = conformance.Duration(time.Second)
		res, _ := run(t, deliverytest.Suite(), cfg)
		missed := strings.Contains(told(res), "the fault tested nothing")
		if res.Footer.Exit != want.exit || missed != (want.exit == conformance.ExitInconclusive) {
			t.Errorf("exit %d\n%s", res.Footer.Exit, told(res))
		}
	})
}

// stallingAcks acknowledges in order, stands still once, and notes whether it got more than a paced sender should.
type stallingAcks struct {
	echoing
	stalled, overrun *atomic.Bool
}

func (y stallingAcks) Sender(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) (func(string), error) {
	send, err := y.echoing.Sender(ctx, e, events)
	unacked := make(chan string, 1000)
	go func() {
		for {
			select {
			case <-ctx.Done():
				return
			case text := <-unacked:
				if strings.HasPrefix(text, "m15-") {
					y.stalled.Store(true)
					time.Sleep(3 * time.Duration(hasty.Reply))
				}
				events.Acked(text)
			}
		}
	}()
	return func(text string) {
		unacked <- text
		if len(unacked) > 20 {
			y.overrun.Store(true)
		}
		send(text)
	}, err
}

func TestSlowAckDoesNotTurnABacklogIntoABurst(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg, _ := echoBroker(t)
		cfg.Selection.Only = []string{"*/receiver-link/backlog"}
		cfg.Steps = []byte(`[{"steps":[{"burst":[0],"link":"receiver","fault":{"during":[0` + strings.Repeat(",0", 59) + `]}}]}]`)
		library := stallingAcks{echoing{"guest", &sync.Map{}}, &atomic.Bool{}, &atomic.Bool{}}
		res, _ := run(t, deliverytest.SuiteFor(library), cfg)
		if !library.stalled.Load() || library.overrun.Load() {
			t.Errorf("stalled: %t, overrun: %t\n%s", library.stalled.Load(), library.overrun.Load(), told(res))
		}
	})
}
