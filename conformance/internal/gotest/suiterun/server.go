package suiterun

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/service"
)

// AnyAddress stands in the target's URL for the address that [Server.Start] is going to return.
const AnyAddress = "127.0.0.1:1"

// A Server is a server in the test binary. It runs in a second process, which is restarted when it dies.
type Server struct {
	// Start serves at a free loopback port of the network of ctx until t ends, and returns HOST:PORT. argument is the Argument of the
	// first process.
	Start    func(ctx context.Context, t testing.TB, argument string) (address string)
	Argument string
	// Made says that the test has made the server before it called the helper, so that the first process has one too.
	Made bool
	// NeedsSockets says why the server cannot run on a network in memory; empty if it can.
	NeedsSockets string
	// Instead names the helper that makes the server itself, for a Made one that gets no virtual time; empty if there is none.
	Instead string
}

// AtURL returns the target of a helper that is given a URL. instead is as in [Server].
func AtURL(target conformance.Target, instead string) Target {
	if !hosted.ListensHere(target.Address) {
		return AsConfigured{}
	}
	return Server{
		Start: func(context.Context, testing.TB, string) string { return target.Address },
		Made:  true, NeedsSockets: "the server listens on a socket", Instead: instead,
	}
}

// advised adds the remedy to a reason that would not hold if the helper made the server itself.
func (s Server) advised(reason string) string {
	if s.Instead == "" {
		return reason
	}
	return reason + "; try " + s.Instead
}

// startTime is how long a second process may take to get to the helper, beyond twice what the first has taken.
const startTime = 10 * time.Second

var processBegan = time.Now()

func (s Server) judge(r *run) (outcome, error) {
	server, why := s.host(r)
	if server == nil {
		r.remark("The target ran in the test's own process and on real time, where a crash ends the test: %s.", why)
		cfg := at(r.cfg, s.Start(r.ctx, r.t, s.Argument))
		cfg.InProcess = true
		return r.play(cfg)
	}
	defer func() {
		if failure := server.Stop(); failure != "" {
			second.Fail(r.t, "The test has failed in the target's process:\n"+failure)
		}
		if stack := hosted.FirstPanic(r.folder()); stack != "" {
			r.remark("The handler has panicked, and net/http has recovered:\n%s", stack)
		}
	}()
	cfg := at(r.cfg, server.Address)
	cfg.InProcess = false
	server.Supervise(&cfg)
	if server.DialsOut {
		s.NeedsSockets = "the server has a connection to another process"
	}
	return s.playOnBothClocks(r, cfg)
}

// host starts the server in a second process, or returns why that would not be the server which the test means.
func (s Server) host(r *run) (server *hosted.Server, whyNot string) {
	if why := second.Unwanted(); why != "" {
		return nil, why
	}
	server, err := hosted.Start(r.ctx, r.folder(), startTime+2*time.Since(processBegan), func(socket, variable string) (*child.Process, error) {
		return r.start(orders{Socket: socket, Argument: s.Argument}, variable)
	})
	if failed, ok := errors.AsType[*service.StartError](err); ok {
		return nil, s.advised(fmt.Sprintf("in a second process, %v, as it does with a fixed port or file", failed))
	} else if err != nil {
		return nil, err.Error()
	}
	switch {
	case server.Setup != setupOf(r.cfg):
		whyNot = "its profile or path is different in each process"
	case s.Made && server.DialsOut:
		// They might compete for the messages of one queue, and each would seem to lose some.
		whyNot = s.advised("the test has connected it to another process, which a second copy of it would share")
	default:
		return server, ""
	}
	server.Stop()
	return nil, whyNot
}

func (s Server) obey(r *run, o orders) {
	hosted.NotePanicsIn(o.Folder)
	if o.Socket == "" {
		s.playOnVirtualTime(r, o)
		return
	}
	hosted.Serve(r.t, o.Socket, s.Start(r.ctx, r.t, o.Argument), setupOf(r.cfg))
}

// at returns cfg with its target at another address.
func at(cfg conformance.Config, address string) conformance.Config {
	if moved, err := conformance.ParseTarget(strings.Replace(cfg.Target.Spec, cfg.Target.Address, address, 1)); err == nil {
		cfg.Target = moved
	}
	return cfg
}

// setupOf returns a hash of how the target is to be reached. The runner in the first process cannot use a password, a certificate or a
// second port that the test makes anew each time.
func setupOf(cfg conformance.Config) string {
	text, _ := json.Marshal([]any{at(cfg, AnyAddress).Target.Spec, cfg.Profile}) // what JSON cannot show is taken to be equal
	return fmt.Sprintf("%x", sha256.Sum256(text))
}
