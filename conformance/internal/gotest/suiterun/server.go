package suiterun

import (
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
	cfg := r.cfg
	server, why := s.Host(r.ctx, r.starter, &cfg)
	if server == nil {
		r.remark("The target ran in the test's own process and on real time, where a crash ends the test: %s.", why)
		cfg = hosted.At(cfg, s.Start(r.ctx, r.t, s.Argument))
		cfg.InProcess = true
		return r.play(cfg)
	}
	defer func() {
		server.Close(r.t)
		if stack := hosted.FirstPanic(r.starter.Folder()); stack != "" {
			r.remark("The handler has panicked, and net/http has recovered:\n%s", stack)
		}
	}()
	if server.DialsOut {
		s.NeedsSockets = "the server has a connection to another process"
	}
	out, err := s.playOnBothClocks(r, cfg)
	if err == nil && out.Footer.Stopped != "" && out.Footer.Output == nil && r.ctx.Err() == nil {
		// A server that still accepts connections may be stuck in a deadlock.
		out.Footer.Output = strings.Split(r.masked(cfg.Output()), "\n")
	}
	return out, err
}

func (s Server) obey(r *run, o orders) {
	if o.Socket != "" {
		s.Serve(r.t, o.Orders, r.cfg)
		return
	}
	hosted.NotePanicsIn(o.Folder)
	s.playOnVirtualTime(r, o)
}
