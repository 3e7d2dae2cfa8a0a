// Package deliverytest checks that a messaging library delivers each message once and in order while its connections break and
// its processes are killed. It needs no knowledge of the protocol: a TCP proxy on each link injects the faults, and package deliverymodel
// judges what the sender and the receiver saw.
//
// This package is for authors and users of messaging libraries, job queues and apps with an outbox or an inbox.
//
// Implement [Library] around your library and call [Test]. docs/delivery.md is the guide, and spec/driver.md describes drivers in other
// languages.
package deliverytest

import (
	"context"
	"io"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/sweep"
	"github.com/assay/assay/conformance/internal/gotest/suiterun"
	"github.com/assay/assay/conformance/internal/gotest/testcache"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/suitetest"
)

// A Library opens the sender and the receiver of a run. Both methods return when their side is ready, and close it when ctx ends.
// Many runs are open at once.
//
// Its definition:
//
//	type Library interface {
//		// Sender returns the function that sends a message. It is called from one goroutine, in order, and may block.
//		Sender(ctx context.Context, e Endpoint, events Events) (send func(text string), err error)
//		Receiver(ctx context.Context, e Endpoint, events Events) error
//	}
type Library = driver.Library

// An Endpoint says where one side of a run connects or listens. Its method Address joins Host and Port.
//
// Its definition:
//
//	type Endpoint struct {
//		Run    string // letters and digits, unique across invocations, so that it can name a topic or a client
//		Host   string
//		Port   int
//		Listen bool
//		State  string // a folder for the store of this side; empty unless processes are to be killed
//		Resume bool   // this side was open before, in a process that has been killed
//
//		Points bool          // this side is to stop at its points; see [Handler]
//		Worker int           // which of several competing receivers it is, from 1; 0: there is only one
//		Work   time.Duration // how long a worker's handler is to take
//
//		DatabasePort   int    // at Host, of the link to the database that Assay breaks; 0: the settings name no database
//		DatabaseDirect string // host:port of the database itself, for setting up and for reading the store
//	}
type Endpoint = driver.Endpoint

// Events takes what a library tells its user. It is safe for concurrent use.
//
// Its definition:
//
//	type Events interface {
//		Got(text string)    // the receiver's library handed over a message
//		Acked(text string)  // the sender's library confirmed a message
//		Failed(text string) // the sender's library reported that a message failed
//		Gap()               // the receiver's library announced a loss
//	}
type Events = driver.Events

// A Handler takes what the application behind a sender or a receiver does.
//
// Its definition:
//
//	type Handler interface {
//		// Store, called before the side is ready, says that a receiver's effects or a sender's committed sends can be read: all of the
//		// run, in order, with repeats.
//		Store(read func(context.Context) ([]string, error))
//		// Reach names a point in the handling of a message. It returns when the handler may go on, unless the process is killed there.
//		Reach(point, text string)
//		// A worker reports these in place of Got. A handler that gives up, as when its lease is gone, ends with Aborted.
//		Started(text string)
//		Finished(text string)
//		Aborted(text string)
//	}
type Handler = driver.Handler

// Settings have the guarantees to Expect, and either a Broker's address or the side that Listens. The rest is optional.
//
// Its definition:
//
//	type Settings struct {
//		// Expect names the guarantees: at-least-once, at-most-once, exactly-once, ordered, answered, accepted, exclusive. It is required,
//		// except on the reference.
//		Expect []string `yaml:"expect"`
//		// Broker is tcp://HOST:PORT of a server that both sides dial. Without one, one side listens.
//		Broker string `yaml:"broker"`
//		// Listens is that side: receiver, the default, or sender.
//		Listens string `yaml:"listens"`
//		// ShowHandshake keeps in reports what a side writes on a connection before a message. Set it only where there is no login.
//		ShowHandshake bool `yaml:"show-handshake"`
//		// Crash names the processes to kill: broker, receiver, sender.
//		Crash []string `yaml:"crash"`
//		// Keepalive is the time within which the library gives up a silent connection; 0: that is not tested.
//		Keepalive conformance.Duration `yaml:"keepalive"`
//		// Patience is how long a stalled run waits, and a third of the wait before a fail; 0: 15 times the reply deadline.
//		Patience conformance.Duration `yaml:"patience"`
//		// Outage is the length of a long outage and of a broker's pause; 0: 1.5 times the reply deadline.
//		Outage conformance.Duration `yaml:"outage"`
//		// HalfOpen is how long a half-open connection lasts; 0: the reply deadline.
//		HalfOpen conformance.Duration `yaml:"half-open"`
//		// Backlog is the most messages that are sent during one outage; 0: 600. If it is set, bursts without a fault grow to that size too.
//		Backlog int `yaml:"backlog"`
//		// Redelivery is the time within which the system delivers again what a receiver has taken and not finished, such as a lease. A
//		// message is lost once that and the patience have passed; 0: three times the patience.
//		Redelivery conformance.Duration `yaml:"redelivery"`
//		// Receivers is how many workers compete in the cases of workers, each in a process of its own; 0 or 1: those do not run.
//		Receivers int `yaml:"receivers"`
//		// Work is the longest that a worker's handler is told to take; 0: the reply deadline.
//		Work conformance.Duration `yaml:"work"`
//		// Database is tcp://HOST:PORT of the application's database. Each side gets a link to it, which is broken like the others.
//		Database string `yaml:"database"`
//	}
type Settings = sweep.Settings

// Section is the delivery part of a profile.
//
// Its definition:
//
//	type Section struct {
//		Delivery Settings `yaml:"delivery"`
//	}
type Section = sweep.Section

// HandlerOf returns the Handler that goes with the Events of a sender or a receiver.
func HandlerOf(events Events) Handler { return driver.HandlerOf(events) }

// Failpoint is Handler.Reach for a point at which the application can also fail. It returns an error where Assay asks for that. Treat
// it like an error of the step before: a sender rolls its transaction back, and a receiver leaves the message to be handled again.
func Failpoint(events Events, point, text string) error { return driver.Failpoint(events, point, text) }

// Serve makes a driver program of a library, and returns when in ends. Only such a program can be killed, or be one of several workers.
func Serve(library Library, in io.Reader, out io.Writer) { driver.Serve(library, in, out) }

// Suite returns the suite for a driver program, or for the reference.
func Suite() *conformance.Suite { return SuiteFor(nil) }

// SuiteFor returns the suite for a library in this process. Its target is [suitetest.InGo].
func SuiteFor(library Library) *conformance.Suite {
	schemes := []string{"exec"}
	if library != nil {
		schemes = []string{suitetest.InGo().Scheme}
	}
	return &conformance.Suite{
		Name: "delivery", Protocol: "delivery", Title: "Delivery", Schemes: schemes, Section: Section{}, Parallel: 32,
		Laws:  suitedef.LawsOf("delivery"),
		Cases: sweep.Cases(), Generators: sweep.Generators(),
		SelfTest: []string{"delivery/*/{bursts,reset,half-open,held-handshake,long-outage,second-cut,backlog,keepalive,no-fault,rollback}"},
		Check:    sweep.Check, Probe: sweep.Probe(library), Alive: sweep.Alive, Crash: "DELIVERY-CRASH-001",
		Reference: func(context.Context) (*conformance.Reference, error) {
			return &conformance.Reference{Stop: func() {}}, nil
		},
	}
}

// Test runs the suite on a library, with a subtest for each case.
func Test(t *testing.T, library Library, s Settings, o suitetest.Options) {
	t.Helper()
	if s.Broker != "" || s.Database != "" {
		testcache.Disable()
	}
	o.Profile.Sections = append([]conformance.Section{Section{Delivery: s}}, o.Profile.Sections...)
	suiterun.Run(t, SuiteFor(library), o.Config(suitetest.InGo()), suiterun.Library{})
}
