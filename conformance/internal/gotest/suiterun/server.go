package suiterun

import (
	"context"
	"errors"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
)

// A Server is a server in the test binary. It runs in a second process, which is restarted when it dies.
type Server struct {
	hosted.Target
	// NeedsSockets says why the server cannot run on a network in memory; empty if it can.
	NeedsSockets string
}

// AtURL returns the target of a helper that is given a URL. instead is as in [hosted.Target].
func AtURL(target conformance.Target, instead string) Target {
	if here := hosted.AtAddress(target.Address, instead); here != nil {
		return Server{*here, "the server listens on a socket"}
	}
	return AsConfigured{}
}

func (s Server) judge(r *run) (outcome, error) {
	if why := r.call.Unwanted(); why != "" {
		return s.judgeHere(r, why)
	}
	defer func() {
		if stack := hosted.FirstPanic(r.starter.Folder()); stack != "" {
			r.remark("The handler has panicked, and net/http has recovered:\n%s", stack)
		}
	}()
	out, err := s.playOnBothClocks(r)
	if why, stays := errors.AsType[hosted.Refusal](err); stays {
		if r.ctx.Err() != nil {
			return outcome{}, context.Cause(r.ctx)
		}
		return s.judgeHere(r, string(why))
	}
	return out, err
}

// playHosted plays the cases that are not settled on a new server, whose process has ended when it returns.
func (s Server) playHosted(r *run, settled []conformance.CaseResult) (outcome, error) {
	cfg := r.cfg
	server, err := s.Host(r.ctx, r.starter, &cfg)
	if err != nil {
		return outcome{}, err
	}
	defer server.Close()
	cfg.Settled = settled
	out, err := r.play(cfg)
	r.addStacks(out, cfg.Output)
	return out, err
}

func (s Server) judgeHere(r *run, why string) (outcome, error) {
	note := r.stay(why)
	defer note.Close()
	out, err := r.play(noting(s.StartHere(r.ctx, r.t, r.cfg), note))
	r.addStacks(out, hosted.WhereItWaits)
	return out, err
}

// addStacks is for a run that has ended early. A server that still accepts connections may be stuck in a deadlock.
func (r *run) addStacks(out outcome, stacks func() string) {
	if out.Result != nil && out.Footer.Stopped != "" && out.Footer.Output == nil && r.ctx.Err() == nil {
		out.Footer.Output = strings.Split(r.secrets.Text(stacks()), "\n")
	}
}

func (s Server) obey(r *run, o orders) {
	if o.Socket != "" {
		s.Serve(r.t, o.Orders, r.cfg)
		return
	}
	hosted.NotePanicsIn(o.Folder)
	s.playOnVirtualTime(r, o)
}
