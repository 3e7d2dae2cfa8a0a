package hosted

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/descriptors"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/testcache"
	"github.com/assay/assay/conformance/internal/gotest/testinfo"
	"github.com/assay/assay/conformance/internal/process/service"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// AnyAddress stands in a target's URL for the address that [Target.Start] is going to return.
const AnyAddress = "127.0.0.1:1"

// A Target is a server in the test binary.
type Target struct {
	// Start serves at a free loopback port of the network of ctx until t ends, and returns HOST:PORT. argument is the Argument of the
	// first process.
	Start    func(ctx context.Context, t testing.TB, argument string) (address string)
	Argument string
	// Made says that the test has made the server before it called the helper, so that the first process has one too.
	Made bool
	// Instead names the helper that makes the server itself; empty if there is none.
	Instead string
}

// AtAddress returns the server at HOST:PORT; nil if it is in another process.
func AtAddress(address, instead string) *Target {
	if !descriptors.ListensAt(address) {
		return nil
	}
	return &Target{Start: func(context.Context, testing.TB, string) string { return address }, Made: true, Instead: instead}
}

// UncacheIfElsewhere keeps go test from caching the result for a target in another process, whose changes it cannot see.
func UncacheIfElsewhere(target conformance.Target) {
	if target.Command != "" || target.Address != "" && !descriptors.ListensAt(target.Address) {
		testcache.Disable()
	}
}

// SecretsOf returns the secrets that the target of a test may print.
func SecretsOf(suite *conformance.Suite, cfg conformance.Config) *mask.Set {
	return mask.NewSet(slices.Concat(cfg.Profile.AllSecrets(), suite.Secrets, mask.Find(cfg.Target.Spec)))
}

// Advised adds the remedy to a reason that would not hold if the helper made the server itself.
func (t Target) Advised(reason string) string {
	if t.Instead == "" {
		return reason
	}
	return reason + "; try " + t.Instead
}

// Orders are those of a second process that is to serve.
type Orders struct {
	Folder   string // in which the processes exchange files
	Socket   string // at which the first process waits
	Argument string
}

// A Refusal says why a server in a second process would not be the one that the test means.
type Refusal string

func (r Refusal) Error() string { return string(r) }

// Host starts the server in a second process and points cfg at it. An error is a [Refusal].
func (t Target) Host(ctx context.Context, starter *second.Starter, cfg *conformance.Config) (*Server, error) {
	server, err := start(ctx, starter, t.Argument)
	if failed, ok := errors.AsType[*service.StartError](err); ok {
		return nil, Refusal(t.Advised(fmt.Sprintf("in a second process, %v, as it does with a fixed port or file", failed)))
	} else if err != nil {
		return nil, Refusal(err.Error())
	}
	var why string
	switch {
	case server.Setup != setupOf(*cfg):
		why = "its profile or path is different in each process"
	case t.Made && server.DialsOut:
		// They might compete for the messages of one queue, and each would seem to lose some.
		why = t.Advised("the test has connected it to another process, which a second copy of it would share")
	default:
		*cfg = At(*cfg, server.Address)
		server.supervise(cfg)
		return server, nil
	}
	server.stop()
	return nil, Refusal(why)
}

// StartHere starts the server in this process, and returns cfg for it.
func (t Target) StartHere(ctx context.Context, tb testing.TB, cfg conformance.Config) conformance.Config {
	cfg = At(cfg, t.Start(ctx, tb, t.Argument))
	// What a parallel test allocates would look like a leak of the server.
	cfg.InProcess = !testinfo.IsParallel(tb)
	return cfg
}

// Serve is the second process's side of [Target.Host]. It returns when the first has no more use for this one.
func (t Target) Serve(tb testing.TB, o Orders, cfg conformance.Config) {
	NotePanicsIn(o.Folder)
	serve(tb, o.Socket, t.Start(tb.Context(), tb, o.Argument), setupOf(cfg))
}

// At returns cfg with its target at another address.
func At(cfg conformance.Config, address string) conformance.Config {
	if moved, err := conformance.ParseTarget(strings.Replace(cfg.Target.Spec, cfg.Target.Address, address, 1)); err == nil {
		cfg.Target = moved
	}
	return cfg
}

// setupOf returns a hash of how the target is to be reached. The runner in the first process cannot use a password, a certificate or a
// second port that the test makes anew each time.
func setupOf(cfg conformance.Config) string {
	text, _ := json.Marshal([]any{At(cfg, AnyAddress).Target.Spec, cfg.Profile}) // what JSON cannot show is taken to be equal
	return fmt.Sprintf("%x", sha256.Sum256(text))
}
