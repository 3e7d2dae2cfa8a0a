package suiterun

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/process/shell"
)

// A Library is Go code that the runner calls. Both run in a second process. When that crashes, each case that was under way is played
// alone, to see whether it is the trigger, and then another process goes on with the rest.
type Library struct{}

func (l Library) judge(r *run) (outcome, error) {
	if why := r.call.Unwanted(); why != "" {
		return l.judgeHere(r, why)
	}
	var settled []conformance.CaseResult
	for {
		a, err := l.resume(r, settled)
		switch {
		case err != nil:
			return outcome{}, err
		case !a.Reached && settled == nil && r.ctx.Err() == nil:
			return l.judgeHere(r, "in a second process, the test does not get to the helper; it may need a fixed port or file")
		case a.Outcome != nil && a.proc.ExitCode() > 0:
			r.starter.Fail(shell.LastLines(a.proc))
			return *a.Outcome, nil
		case a.Outcome != nil:
			return *a.Outcome, nil
		case a.Abandoned != "":
			return outcome{}, errors.New(a.Abandoned)
		case r.ctx.Err() != nil:
			return outcome{}, context.Cause(r.ctx)
		}
		more, err := l.trace(r, a, settled)
		if err != nil {
			return outcome{}, err
		}
		settled = append(settled, more...)
	}
}

func (Library) judgeHere(r *run, why string) (outcome, error) {
	note := r.stay(why)
	defer note.Close()
	return r.play(noting(r.cfg, note))
}

// resume has a second process play the cases that are not settled.
func (Library) resume(r *run, settled []conformance.CaseResult) (account, error) {
	o := orders{Selection: r.cfg.Selection, Settled: filepath.Join(r.starter.Folder(), "settled")}
	data, err := json.Marshal(settled)
	if err == nil {
		err = os.WriteFile(o.Settled, data, 0o600)
	}
	if err != nil {
		return account{}, err
	}
	return r.delegate(o, child.Config{})
}

// trace returns the results that are not settled yet of a run that has crashed: those that it had, and those of the suspects.
func (l Library) trace(r *run, crashed account, settled []conformance.CaseResult) (results []conformance.CaseResult, err error) {
	results = slices.DeleteFunc(crashed.ended, func(c conformance.CaseResult) bool { return find(settled, c.ID) != nil })
	report, err := r.crashOf(crashed)
	if err != nil {
		return nil, err
	}
	for _, in := range conformance.Instances(r.suite.Cases) {
		if !slices.Contains(crashed.Running, in.ID()) || find(results, in.ID()) != nil {
			continue
		}
		res, err := l.playAlone(r, in)
		if err != nil {
			return nil, err
		}
		results = append(results, res)
	}
	if !slices.ContainsFunc(results, func(c conformance.CaseResult) bool { return c.Attempts > 0 }) {
		return nil, fmt.Errorf("the target has ended its process before a case could be played:\n%s", strings.Join(report.Output, "\n"))
	}
	isReported := func(c conformance.CaseResult) bool { return c.Crash() == report.Key }
	if !slices.ContainsFunc(slices.Concat(settled, results), isReported) {
		slices.Reverse(crashed.Running)
		results = append(results, r.untracedCrash(report, crashed.Running))
	}
	return results, nil
}

func (Library) playAlone(r *run, in conformance.Instance) (conformance.CaseResult, error) {
	o := orders{Selection: conformance.Selection{Only: []string{in.ID()}}, Requests: filepath.Join(r.starter.Folder(), "requests")}
	defer os.Remove(o.Requests)
	a, err := r.delegate(o, child.Config{})
	switch {
	case err != nil:
		return conformance.CaseResult{}, err
	case r.ctx.Err() != nil:
		return conformance.CaseResult{}, context.Cause(r.ctx)
	case a.Abandoned != "":
		return conformance.CaseResult{}, errors.New(a.Abandoned)
	case a.Outcome != nil:
		return *find(a.Outcome.Cases, in.ID()), nil
	}
	report, err := r.crashOf(a)
	if err != nil {
		return conformance.CaseResult{}, err
	}
	requests, _ := os.ReadFile(o.Requests) // a suite without an adapter writes none
	return r.crashIn(in, report, string(requests)), nil
}

func (Library) obey(r *run, o orders) {
	j, cfg := r.openJournal(o), r.cfg
	if o.Settled != "" {
		data, err := os.ReadFile(o.Settled)
		if err == nil {
			err = json.Unmarshal(data, &cfg.Settled)
		}
		if err != nil {
			testlog.Of(r.t).Fatal(err)
		}
	}
	if o.Requests != "" && cfg.Adapter != nil {
		cfg.Adapter = keepingRequests(cfg.Adapter, o.Requests)
	}
	cfg.Running = func(ids []string) { j.write(event{Running: append([]string{}, ids...)}) }
	cfg.Progress = func(p conformance.Progress) { j.write(event{Ended: &p.Last}) }
	j.end(r.play(cfg))
}

// keepingRequests returns an adapter whose latest conversation leaves its requests in a file. A transcript would end with the process.
func keepingRequests(serve adapter.Adapter, file string) adapter.Adapter {
	return func(ctx context.Context, requests io.Reader, replies io.Writer) error {
		kept, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_TRUNC|os.O_APPEND, 0o600)
		if err != nil {
			return err
		}
		defer kept.Close()
		return serve(ctx, io.TeeReader(requests, kept), replies)
	}
}

// crashOf returns the report of a process that has ended before its run.
func (r *run) crashOf(a account) (*crash.Report, error) {
	exit := *a.proc.Exit()
	exit.Unlaunched = true
	report := crash.Of(exit)
	if report == nil {
		return nil, fmt.Errorf("the target's process was ended from outside (%s), so there is no verdict", exit.Status)
	}
	for i, line := range report.Output {
		report.Output[i] = r.secrets.Text(line)
	}
	return report, nil
}
