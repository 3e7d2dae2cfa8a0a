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
	"github.com/assay/assay/conformance/suitetest"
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
	t.Parallel()
	const (
		cut   = `{"burst":[8],"link":"sender","fault":{"at":6}}`
		later = `{"burst":[0],"link":"sender","fault":{}},` + cut
		// Two messages, since a kill of the receiver excuses the loss of one.
		kill = `{"burst":[8,0],"link":"sender","crash":{"process":"receiver","at":6}}`
	)
	type row struct {
		program, only, steps string
		exit                 int
	}
	check := func(t *testing.T, suite *conformance.Suite, target conformance.Target, want row) {
		cfg := config(target, "at-least-once")
		cfg.Selection.Only, cfg.Steps = []string{want.only}, []byte(`[{"steps":[`+want.steps+`]}]`)
		cfg.Profile.Deadlines.Reply = conformance.Duration(time.Second)
		res, _ := run(t, suite, cfg)
		missed := strings.Contains(told(res), "the fault tested nothing")
		if res.Footer.Exit != want.exit || missed != (want.exit == conformance.ExitInconclusive) {
			t.Errorf("exit %d\n%s", res.Footer.Exit, told(res))
		}
	}
	each(t, map[string]row{
		"later fault in time":  {"delays", "*/sender-link/cut", later, conformance.ExitBroken},
		"sound and in time":    {"sound, delays", "*/sender-link/cut", later, conformance.ExitHeld},
		"first fault too late": {"delays too long", "*/sender-link/cut", cut, conformance.ExitInconclusive},
		"later fault too late": {"delays too long", "*/sender-link/cut", later, conformance.ExitInconclusive},
	}, func(t *testing.T, want row) {
		check(t, deliverytest.SuiteFor(programs[want.program]), suitetest.InGo(), want)
	})
	atOnce(t, map[string]row{
		"crash in time":  {"loses, delays", "*/receiver-crash/*", kill, conformance.ExitBroken},
		"crash too late": {"delays too long", "*/receiver-crash/*", kill, conformance.ExitInconclusive},
	}, func(t *testing.T, want row) {
		testtier.Long(t)
		check(t, deliverytest.Suite(), program(want.program), want)
	})
}

// stallingAcks acknowledges in order, stands still at one message, and notes whether it got more than a paced sender should.
type stallingAcks struct {
	echoing
	at               string
	stall            time.Duration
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
				if strings.HasPrefix(text, y.at) {
					y.stalled.Store(true)
					time.Sleep(y.stall)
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

// backlogOf60 returns the replay of a backlog on the receiver's link.
func backlogOf60(t *testing.T) conformance.Config {
	cfg := configWith(suitetest.InGo(), deliverytest.Settings{Expect: []string{"at-least-once"}, Broker: startBroker(t).address})
	cfg.Selection.Only = []string{"*/receiver-link/backlog"}
	cfg.Steps = []byte(`[{"steps":[{"burst":[0],"link":"receiver","fault":{"during":[0` + strings.Repeat(",0", 59) + `]}}]}]`)
	return cfg
}

func TestSlowAckDoesNotTurnABacklogIntoABurst(t *testing.T) {
	t.Parallel()
	each(t, map[string]time.Duration{"slow": 3 * time.Duration(hasty.Reply), "beyond the patience": 2 * time.Duration(patience)}, func(t *testing.T, stall time.Duration) {
		library := stallingAcks{echoing{"guest", &sync.Map{}}, "m15-", stall, &atomic.Bool{}, &atomic.Bool{}}
		res, _ := run(t, deliverytest.SuiteFor(library), backlogOf60(t))
		undecided := strings.Contains(told(res), "the rest was not sent")
		if !library.stalled.Load() || library.overrun.Load() || undecided != (stall > time.Duration(patience)) {
			t.Errorf("stalled: %t, overrun: %t\n%s", library.stalled.Load(), library.overrun.Load(), told(res))
		}
	})
}

// A sender that is slow in the first window looks like one that answers only once the receiver has a message.
func TestLossInAnUnpacedBacklogIsConfirmed(t *testing.T) {
	t.Parallel()
	type row struct {
		stall time.Duration
		exit  int
	}
	each(t, map[string]row{
		"slow":                 {3 * time.Duration(hasty.Reply), conformance.ExitHeld},
		"waits for a receiver": {0, conformance.ExitBroken},
	}, func(t *testing.T, want row) {
		library := limited{echoing: echoing{"guest", &sync.Map{}}, stall: want.stall, endToEnd: want.stall == 0}
		if res, _ := run(t, deliverytest.SuiteFor(library), backlogOf60(t)); res.Footer.Exit != want.exit {
			t.Errorf("exit %d\n%s", res.Footer.Exit, told(res))
		}
	})
}

const limitOfABurst = 40

// limited acknowledges what its broker has got to. As some brokers do by design, it confirms and drops what exceeds a limit in flight.
type limited struct {
	echoing
	stall    time.Duration // before its second message
	endToEnd bool          // it takes a message only once the receiver has the one before
}

func (y limited) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	lines := make(chan string, 1000)
	if y.endToEnd {
		lines = make(chan string)
	}
	y.receivers.Store(e.Run, lines)
	y.open(ctx, e, lines, events.Got, true)
	return nil
}

func (y limited) Sender(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) (func(string), error) {
	lines := make(chan string, limitOfABurst)
	receiver, _ := y.receivers.Load(e.Run)
	y.open(ctx, e, lines, func(line string) {
		if strings.HasPrefix(line, "m2-") {
			time.Sleep(y.stall)
		}
		select {
		case receiver.(chan string) <- line:
			events.Acked(line)
		case <-ctx.Done():
		}
	}, false)
	return func(text string) {
		select {
		case lines <- text:
		default:
			events.Acked(text)
		}
	}, nil
}
