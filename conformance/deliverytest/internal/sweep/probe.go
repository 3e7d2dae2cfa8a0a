// Package sweep has the cases of the delivery suite. Each plays many schedules of one kind and reports what they show.
package sweep

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/model/deliverymodel"
)

// Section is the part of a profile that the delivery suite reads.
type Section struct {
	Delivery Settings `yaml:"delivery"`
}

// Settings say what is promised, and how sender and receiver reach each other.
type Settings struct {
	// Expect names the guarantees: at-least-once, at-most-once, exactly-once, ordered. It is required, except on the reference.
	Expect []string `yaml:"expect"`
	// Broker is tcp://HOST:PORT of a server that both sides dial. Without one, one side listens.
	Broker string `yaml:"broker"`
	// Listens is that side: receiver, the default, or sender.
	Listens string `yaml:"listens"`
	// ShowHandshake keeps in reports what a side writes on a connection before a message. Set it only where there is no login.
	ShowHandshake bool `yaml:"show-handshake"`
}

// Validate reports the first invalid field.
func (s Section) Validate() error {
	d := s.Delivery
	if err := deliverymodel.Guarantees(d.Expect).Validate(); err != nil {
		return fmt.Errorf("delivery.expect: %w", err)
	}
	switch {
	case d.Listens != "" && d.Listens != play.Sender && d.Listens != play.Receiver:
		return fmt.Errorf("delivery.listens: %q is neither sender nor receiver", d.Listens)
	case d.Listens != "" && d.Broker != "":
		return errors.New("delivery.listens: with a broker both sides dial, and neither listens")
	}
	_, err := d.BrokerAddress()
	return err
}

// BrokerAddress returns the broker's host:port; empty if there is none.
func (s Settings) BrokerAddress() (string, error) {
	if s.Broker == "" {
		return "", nil
	}
	// The proxy carries any protocol over TCP, so the scheme is only the user's habit.
	scheme, rest, ok := strings.Cut(s.Broker, "://")
	if !ok {
		rest = scheme
	}
	target, err := conformance.ParseTarget("tcp://" + rest)
	if err != nil {
		return "", fmt.Errorf("delivery.broker takes tcp://HOST:PORT; a path or a login belongs in the driver: %w", err)
	}
	return target.Address, nil
}

// Secrets returns the credentials in the environment. The driver inherits them, and may send them over a link.
func (s Section) Secrets() []string {
	if s.Delivery.Expect == nil {
		return nil
	}
	return mask.InEnvironment()
}

// Check reports settings that do not fit the target.
func Check(cfg conformance.Config) error {
	switch s := conformance.SectionOf[Section](cfg.Profile).Delivery; {
	case cfg.Target.Reference() && s.Broker != "":
		return fmt.Errorf("a broker needs a driver: assay test delivery %s --expect at-least-once -- COMMAND…", s.Broker)
	case !cfg.Target.Reference() && len(s.Expect) == 0:
		return errors.New("say what the library promises, as in --expect exactly-once,ordered or --expect at-least-once")
	}
	return nil
}

// state is what all cases of a run share.
type state struct {
	play.Setup
	sizes   map[string][2]int // of the exchange on each link: towards the receiver, and back
	healthy chan struct{}     // closed when the case without faults has ended
	once    sync.Once

	controlling sync.Mutex
	controlled  time.Time
	controlErr  error
}

var (
	oneMessage = play.Schedule{Steps: []play.Step{{Burst: make(play.Messages, 1)}}}
	exchange   = make(play.Messages, 3)
)

// Probe returns the suite's probe. It starts the driver, unless there is a library, and measures an exchange.
func Probe(library driver.Library) func(context.Context, *conformance.T) conformance.Capabilities {
	return func(ctx context.Context, t *conformance.T) conformance.Capabilities {
		s := start(t, library)
		defer s.attachOutput(t)
		o := s.Play(ctx, oneMessage, play.Options{Timing: t.Timing(), Linger: t.Timing().Quiet, Wait: func(play.Stall) time.Duration { return 5 * t.Timing().Reply }})
		if s.Acks = o.Counts.Acked > 0; o.Err != nil && o.Counts.Arrived == 0 || s.Err() != nil {
			t.Inconclusive("%v", cmp.Or(s.Err(), o.Err))
		} else if o.Counts.Arrived == 0 {
			t.Inconclusive("no message arrives as it was sent, even without faults, so check the driver (%s)%s", o.Story(), s.Printed())
		}
		o = s.Play(ctx, play.Schedule{Steps: []play.Step{{Burst: exchange}}}, play.Options{Timing: t.Timing(), Linger: t.Timing().Quiet})
		if o.Err != nil && o.Counts.Arrived == 0 || s.Err() != nil {
			t.Inconclusive("%v", cmp.Or(s.Err(), o.Err))
		}
		caps := conformance.Capabilities{State: s, Absent: map[string]string{}}
		caps.Behaviour = []conformance.Note{{Key: "expected", Value: strings.Join(s.Expect, ", ")}}
		s.sizes = o.Passed
		for _, link := range []string{play.Sender, play.Receiver} {
			switch size, there := s.sizes[link]; {
			case !there:
				caps.Absent[link+"-link"] = "the " + link + " listens, so there is only the other side's link"
			case size[0] == 0:
				t.Inconclusive("messages arrive without passing the %s's link: the driver must use the host and port that it is given", link)
			}
		}
		return caps
	}
}

func start(t *conformance.T, library driver.Library) *state {
	settings := conformance.SectionOf[Section](t.Profile()).Delivery
	s := &state{healthy: make(chan struct{})}
	s.Listens, s.Expect, s.ShowHandshake = settings.Listens, settings.Expect, settings.ShowHandshake
	s.Masker = casecontext.From(t.Context()).Masker
	if s.Broker, _ = settings.BrokerAddress(); s.Broker != "" {
		if err := s.DialBroker(); err != nil {
			t.Inconclusive("the broker at %s cannot be reached; does it run? (%v)", s.Broker, err)
		}
	}
	switch {
	case t.Target().Reference():
		if library = (driver.Substrate{}); len(s.Expect) == 0 {
			s.Expect = []string{"exactly-once", "ordered"}
		}
	case library == nil:
		p, err := driver.Start(t.Target().Command)
		if err != nil {
			t.Inconclusive("the driver cannot be started: %v", err)
		}
		library = p
	}
	// A run mostly waits, so several fit where one case of another suite does.
	s.Init(library, t.Parallel()*min(t.Parallel(), 4))
	t.CleanupRun(s.Close)
	casecontext.From(t.Context()).MaskOutput(s.Hide)
	return s
}

// attachOutput shows the driver's log with a case that decides nothing.
func (s *state) attachOutput(t *conformance.T) {
	if !t.Verdict().Decided() {
		casecontext.From(t.Context()).SetOutput(s.Output())
	}
}

// Alive is the suite's health check: the driver has not ended, and the broker accepts connections.
func Alive(_ context.Context, t *conformance.T) {
	s := t.Capabilities().State.(*state)
	defer s.attachOutput(t)
	if err := s.Recheck(); err != nil {
		t.Inconclusive("%v", err)
	}
}

// control shows that driver, broker and machine work, so that a stall is its own run's. Runs that ask at once share one.
func (s *state) control(ctx context.Context, timing conformance.Timing) error {
	asked := time.Now()
	s.controlling.Lock()
	defer s.controlling.Unlock()
	if s.controlled.Before(asked) {
		if s.controlErr = nil; s.Play(ctx, oneMessage, play.Options{Timing: timing}).Counts.Arrived == 0 || time.Since(asked) > play.Patience(timing)/3 {
			s.controlErr = fmt.Errorf("the driver or the broker has stalled: a new run without faults does not work promptly either%s", s.Printed())
		}
		s.controlled = time.Now()
	}
	return s.controlErr
}
