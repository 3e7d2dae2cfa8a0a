package sweep

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/model/deliverymodel"
)

// Section is the part of a profile that the delivery suite reads.
type Section struct {
	Delivery Settings `yaml:"delivery"`
}

// Settings say what is promised, how sender and receiver reach each other, and how hard they are tried.
type Settings struct {
	// Expect names the guarantees: at-least-once, at-most-once, exactly-once, ordered, answered, accepted, exclusive. It is required,
	// except on the reference.
	Expect []string `yaml:"expect"`
	// Broker is tcp://HOST:PORT of a server that both sides dial. Without one, one side listens.
	Broker string `yaml:"broker"`
	// Listens is that side: receiver, the default, or sender.
	Listens string `yaml:"listens"`
	// ShowHandshake keeps in reports what a side writes on a connection before a message. Set it only where there is no login.
	ShowHandshake bool `yaml:"show-handshake"`
	// Crash names the processes to kill: broker, receiver, sender.
	Crash []string `yaml:"crash"`
	// Keepalive is the time within which the library gives up a silent connection; 0: that is not tested.
	Keepalive conformance.Duration `yaml:"keepalive"`
	// Patience is how long a stalled run waits, and a third of the wait before a fail; 0: 15 times the reply deadline.
	Patience conformance.Duration `yaml:"patience"`
	// Outage is the length of a long outage and of a broker's pause; 0: 1.5 times the reply deadline.
	Outage conformance.Duration `yaml:"outage"`
	// HalfOpen is how long a half-open connection lasts; 0: the reply deadline.
	HalfOpen conformance.Duration `yaml:"half-open"`
	// Backlog is the most messages that are sent during one outage; 0: 600. If it is set, bursts without a fault grow to that size too.
	Backlog int `yaml:"backlog"`
	// Redelivery is the time within which the system delivers again what a receiver has taken and not finished, such as a lease. A
	// message is lost once that and the patience have passed; 0: three times the patience.
	Redelivery conformance.Duration `yaml:"redelivery"`
	// Receivers is how many workers compete in the cases of workers, each in a process of its own; 0 or 1: those do not run.
	Receivers int `yaml:"receivers"`
	// Work is the longest that a worker's handler is told to take; 0: the reply deadline.
	Work conformance.Duration `yaml:"work"`
	// Database is tcp://HOST:PORT of the application's database. Each side gets a link to it, which is broken like the others.
	Database string `yaml:"database"`
}

// defaultBacklog passes the usual windows, and stays below the 1,000 messages at which brokers commonly drop by design.
const defaultBacklog = 600

// Bounds of the settings' times. Six times the longest patience still fits into a case.
const shortestTime, longestTime = 100 * time.Millisecond, 10 * time.Minute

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
	case d.Backlog != 0 && (d.Backlog < play.Backlog || d.Backlog > play.MaxBacklog):
		return fmt.Errorf("delivery.backlog: %d, allowed are %d to %d messages", d.Backlog, play.Backlog, play.MaxBacklog)
	case d.Receivers < 0 || d.Receivers > play.MaxWorkers:
		return fmt.Errorf("delivery.receivers: %d, allowed are 1 to %d", d.Receivers, play.MaxWorkers)
	}
	for _, process := range d.Crash {
		if !slices.Contains(processes, process) {
			return fmt.Errorf("delivery.crash: %q is no process, known: %s", process, strings.Join(processes, ", "))
		}
	}
	for i, value := range []conformance.Duration{d.Keepalive, d.Patience, d.Outage, d.HalfOpen, d.Redelivery, d.Work} {
		if v := time.Duration(value); v != 0 && (v < shortestTime || v > longestTime) {
			key := []string{"keepalive", "patience", "outage", "half-open", "redelivery", "work"}[i]
			return fmt.Errorf("delivery.%s: %v, allowed are %v to %v", key, v, shortestTime, longestTime)
		}
	}
	if _, err := d.DatabaseAddress(); err != nil {
		return err
	}
	_, err := d.BrokerAddress()
	return err
}

var processes = []string{play.Broker, play.Receiver, play.Sender}

// BrokerAddress returns the broker's host:port; empty if there is none.
func (s Settings) BrokerAddress() (string, error) { return hostAndPort("broker", s.Broker) }

// DatabaseAddress returns the database's host:port; empty if there is none.
func (s Settings) DatabaseAddress() (string, error) { return hostAndPort("database", s.Database) }

func hostAndPort(key, address string) (string, error) {
	if address == "" {
		return "", nil
	}
	// The proxy carries any protocol over TCP, so the scheme is only the user's habit.
	scheme, rest, ok := strings.Cut(address, "://")
	if !ok {
		rest = scheme
	}
	if strings.Contains(rest, "@") {
		return "", fmt.Errorf("delivery.%s: %q holds a login. Give only tcp://HOST:PORT, and pass the login to the driver in its environment",
			key, mask.AddressShape("tcp://"+rest))
	}
	target, err := conformance.ParseTarget("tcp://" + rest)
	if err != nil {
		return "", fmt.Errorf("delivery.%s takes tcp://HOST:PORT; a path belongs in the driver: %w", key, err)
	}
	return target.Address, nil
}

// Secrets returns the credentials in the environment. The driver inherits them, and may send them over a link.
func (s Section) Secrets() []string {
	if s.Delivery.Expect == nil && s.Delivery.Broker == "" && s.Delivery.Database == "" {
		return nil
	}
	return mask.InEnvironment()
}

// withDefaults fills in what is left open. Unless something is expected of it, the reference is held to all that it promises.
func (s Settings) withDefaults(reference bool, timing conformance.Timing) Settings {
	reply := conformance.Duration(timing.Reply)
	if reference && len(s.Expect) == 0 {
		s.Expect, s.Keepalive = []string{"exactly-once", "ordered", "answered", "accepted"}, cmp.Or(s.Keepalive, conformance.Duration(3*time.Second))
		s.Receivers, s.Work = cmp.Or(s.Receivers, 3), cmp.Or(s.Work, reply/2)
		if s.Crash == nil {
			s.Crash = []string{play.Receiver, play.Sender}
		}
	}
	s.Patience, s.Outage, s.HalfOpen = cmp.Or(s.Patience, 15*reply), cmp.Or(s.Outage, 3*reply/2), cmp.Or(s.HalfOpen, reply)
	s.Backlog, s.Work = cmp.Or(s.Backlog, defaultBacklog), cmp.Or(s.Work, reply)
	return s
}

// Check reports settings that do not fit the target.
func Check(cfg conformance.Config) error {
	s, err := settingsOf(cfg.Profile, cfg.Steps)
	switch {
	case err != nil:
		return err
	case cfg.Target.Reference() && s.Broker != "":
		return fmt.Errorf("a broker needs a driver: assay test delivery %s --expect at-least-once -- COMMAND…", s.Broker)
	case cfg.Target.Reference() && s.Database != "":
		return errors.New("--database needs a driver: assay test delivery --database tcp://HOST:PORT --expect exactly-once -- COMMAND…")
	case !cfg.Target.Reference() && len(s.Expect) == 0:
		return errors.New("say what the library promises, as in --expect exactly-once,ordered or --expect at-least-once")
	case s.Broker == "" && slices.Contains(s.Crash, play.Broker):
		return errors.New("--crash broker needs a broker: assay test delivery tcp://HOST:PORT --start 'COMMAND' --crash broker …")
	case cfg.Target.Scheme != "exec" && !cfg.Target.Reference() && (slices.Contains(s.Crash, play.Sender) || slices.Contains(s.Crash, play.Receiver)):
		return errors.New("delivery.crash: only a driver program can be killed, and not a library in this process")
	case cfg.Target.Reference():
	case s.Receivers > 1 && cfg.Target.Scheme != "exec":
		return errors.New("delivery.receivers: each worker is a process, so make a driver program of the library with deliverytest.Serve")
	case s.Receivers < 2 && deliverymodel.Guarantees(s.Expect).Forbid(deliverymodel.Overlapped) && cfg.Steps == nil:
		return errors.New("--expect exclusive is about competing workers, so it needs assay test delivery with --receivers 2 or more")
	case s.Receivers < 2 && s.Work > 0:
		return errors.New("--work is how long the handlers of competing workers take, so it needs --receivers 2 or more")
	}
	return nil
}
