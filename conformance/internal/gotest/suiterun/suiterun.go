// Package suiterun runs a suite in a Go test. It decides in which process and on which clock the target runs, leaves the judging to
// [conformance.Run], and reports each case as a subtest.
package suiterun

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/descriptors"
	"github.com/assay/assay/conformance/internal/gotest/goadvice"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
	"github.com/assay/assay/conformance/internal/gotest/known"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// A Target says where the software under test is: a [Server], a [Library], or [AsConfigured].
type Target interface {
	// judge returns the result of the run, in the first process.
	judge(r *run) (outcome, error)
	// obey does what the first process has started this one for.
	obey(r *run, o orders)
}

// orders are those of a second process. It either serves the target for the first process, or plays a run by itself.
type orders struct {
	hosted.Orders

	Journal   string // the file that gets the events of the run
	Selection conformance.Selection
	Settled   string // a file of results for [conformance.Config.Settled]; empty: none
	Requests  string // the file that gets what an adapter is asked; empty: none
}

// An outcome is the result of a run, and why it must not become a baseline. The result shows that only in the process that has made it.
type outcome struct {
	*conformance.Result
	Unfit string
}

// A run is one call of a helper.
type run struct {
	t     *testing.T
	ctx   context.Context
	call  second.Call
	suite *conformance.Suite
	cfg   conformance.Config

	starter *second.Starter // nil in a second process
	secrets *mask.Set       // likewise
	remarks []string        // on where and how the target has run
}

// Run tests a target, and reports each case that has run as a subtest. Only the cases that -run and -skip select are played.
func Run(t *testing.T, suite *conformance.Suite, cfg conformance.Config, target Target) {
	t.Helper()
	r := &run{t: t, ctx: t.Context(), call: second.Enter(t), suite: suite, cfg: cfg}
	if r.call.Role() == second.Bystander {
		return
	}
	r.cfg.Baseline, r.cfg.Accept = known.Load(t, r.call, cfg.Baseline), defects.Writing()
	if r.call.Role() == second.Second {
		var o orders
		r.call.Orders(&o)
		r.cfg.Selection = o.Selection
		target.obey(r, o)
		r.call.End()
	}

	descriptors.NoteTarget(cfg.Target.Address)
	waiting := subtests{}
	defer waiting.skipRest(t)
	if filtersSubtests() {
		if r.cfg.Selection = (conformance.Selection{Only: waiting.start(t, suite, cfg)}); r.cfg.Selection.Only == nil {
			return
		}
	}
	r.secrets = hosted.SecretsOf(suite, cfg)
	r.ctx, r.starter = r.secrets.Collecting(r.ctx), r.call.NewStarter(r.secrets.Text)
	defer r.endBeforeTimeout()()
	var out outcome
	err := r.cfg.Validate(suite)
	if err == nil {
		out, err = target.judge(r)
	}
	if err != nil {
		testlog.Of(t).Fatal(goadvice.Of(suite).Text(err.Error()))
	}
	r.report(out, waiting)
}

var errTimeout = errors.New("go test's -timeout was about to end the test: raise it, as in -timeout 30m")

// endBeforeTimeout leaves the run some time to report what it has found. go test would only panic.
func (r *run) endBeforeTimeout() (cancel func()) {
	deadline, limited := r.t.Deadline()
	if !limited {
		return func() {}
	}
	ctx, end := context.WithCancelCause(r.ctx)
	timer := time.AfterFunc(time.Until(deadline)-min(15*time.Second, time.Until(deadline)/4), func() { end(errTimeout) })
	r.ctx = ctx
	return func() {
		timer.Stop()
		end(nil)
	}
}

func (r *run) remark(format string, args ...any) {
	r.remarks = append(r.remarks, fmt.Sprintf(format, args...))
}

// play runs the suite in this process.
func (r *run) play(cfg conformance.Config) (outcome, error) {
	res, err := conformance.Run(r.ctx, r.suite, cfg)
	if err != nil {
		return outcome{}, err
	}
	return outcome{res, res.UnfitForBaseline()}, nil
}

// AsConfigured is a target that stays where the configuration has it: in this process, or in one that Assay has not started.
type AsConfigured struct{}

func (AsConfigured) judge(r *run) (outcome, error) {
	hosted.UncacheIfElsewhere(r.cfg.Target)
	return r.play(r.cfg)
}

// obey is called if only the first process has a server at the URL. The test then ends without a greeting.
func (AsConfigured) obey(*run, orders) {}
