// Package deliverytest checks that a messaging library delivers each message once and in order while its connections break and
// its processes are killed. It needs no knowledge of the protocol: a TCP proxy on each link injects the faults, and package deliverymodel
// judges what the sender and the receiver saw.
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
	"github.com/assay/assay/conformance/internal/suitedef"
	"github.com/assay/assay/conformance/suitetest"
)

type (
	// A Library opens the sender and the receiver of a run:
	//
	//	Sender(ctx context.Context, e Endpoint, events Events) (send func(text string), err error)
	//	Receiver(ctx context.Context, e Endpoint, events Events) error
	//
	// Both return when their side is ready, and close it when ctx ends. Many runs are open at once. send is called from one goroutine,
	// in order, and may block.
	Library = driver.Library
	// An Endpoint has the Run's unique name, and the Host and Port to dial or, with Listen, to listen at. Address joins the two.
	// If processes are to be killed it has a State folder, and Resume says that the side was open before.
	Endpoint = driver.Endpoint
	// Events takes what a library tells its user: Got(text), Acked(text), Failed(text) and Gap(). It is safe for concurrent use.
	Events = driver.Events
	// A Handler takes what the application behind a receiver does:
	//
	//	Store(read func(context.Context) ([]string, error))   before Receiver returns: its effects can be read, and are what is judged
	//	Reach(point, text string)                             a point of the handler at which a kill is to be tried
	//	Started(text), Finished(text), Aborted(text)          in place of Got, if the Endpoint names a Worker, who takes its Work time
	Handler = driver.Handler
	// Settings have the guarantees to Expect, and either a Broker's address or the side that Listens. The rest is optional.
	Settings = sweep.Settings
	// Section is the key delivery of a profile, with the Settings as its field Delivery.
	Section = sweep.Section
)

// HandlerOf returns the Handler that goes with the Events of a receiver.
func HandlerOf(events Events) Handler { return driver.HandlerOf(events) }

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
		Cases: sweep.Cases(), Generators: []conformance.Case{sweep.Generator()},
		SelfTest: []string{"delivery/*/{bursts,reset,half-open,held-handshake,long-outage,second-cut}"},
		Check:    sweep.Check, Probe: sweep.Probe(library), Alive: sweep.Alive,
		Reference: func(context.Context) (*conformance.Reference, error) {
			return &conformance.Reference{Stop: func() {}}, nil
		},
	}
}

// Test runs the suite on a library, with a subtest for each case.
func Test(t *testing.T, library Library, s Settings, o suitetest.Options) {
	t.Helper()
	o.Profile.Sections = append([]conformance.Section{Section{Delivery: s}}, o.Profile.Sections...)
	suitetest.Run(t, SuiteFor(library), o.Config(suitetest.InGo()))
}
