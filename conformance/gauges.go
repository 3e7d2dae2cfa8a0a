package conformance

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"runtime"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/connection/dial"
	"github.com/assay/assay/conformance/internal/process/gauge"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// readingPatience is how many reply deadlines a page or a command may take, since it may have to collect a large heap.
const readingPatience = 10

// readsGauges reports whether a selected case reads the gauges.
func (e *environment) readsGauges() bool {
	for i, in := range e.cases.all {
		if in.Case.Final && e.cases.selected[i] {
			return true
		}
	}
	return false
}

// newMeter returns what reads the gauges of the run. It contacts nothing.
func (e *environment) newMeter() (*gauge.Meter, error) {
	leak, pids := e.cfg.Profile.Leak, e.cfg.Processes
	m := &gauge.Meter{Named: leak.Gauges, InProcess: e.cfg.InProcess || e.cfg.Target.Reference()}
	if runtime.GOOS != "linux" {
		pids = nil
	}
	if pids != nil {
		m.Sources = append(m.Sources, gauge.OfProcesses(pids))
	}
	if e.cfg.Gauges != nil {
		m.Sources = append(m.Sources, e.cfg.Gauges)
	}
	within := readingPatience * e.timing.Reply
	if page, _ := leak.Page(); page != nil { // the profile is valid
		source, err := e.pageSource(page, within)
		if err != nil {
			return nil, err
		}
		m.Sources = append(m.Sources, source)
	}
	if leak.Command != "" {
		m.Sources = append(m.Sources, gauge.OfCommand(leak.Command, pids, within))
	}
	return m, nil
}

func (e *environment) pageSource(page *url.URL, within time.Duration) (gauge.Source, error) {
	host := page.Hostname()
	own, _, _ := net.SplitHostPort(e.cfg.Target.Address)
	if host != own && host != "localhost" && !net.ParseIP(host).IsLoopback() && !e.cfg.AllowRemote {
		return nil, fmt.Errorf("the metrics page is at %s, which is neither the target's host nor this machine: pass --allow-remote if it is yours", host)
	}
	origin, err := ParseTarget(page.Scheme + "://" + page.Host)
	if err != nil {
		return nil, fmt.Errorf("metrics: %w", err)
	}
	header, tls := http.Header{}, e.cfg.Profile.TLS
	// The target's credentials go to no other origin.
	if origin.Scheme == e.cfg.Target.Scheme && origin.Address == e.cfg.Target.Address {
		for _, section := range e.cfg.Profile.Sections {
			if web, ok := section.(interface{ RequestHeader() http.Header }); ok {
				header = web.RequestHeader()
			}
		}
	} else if host != own {
		tls.ServerName = ""
	}
	dialer, err := dial.New(origin, Profile{TLS: tls, File: e.cfg.Profile.File}, nil)
	return gauge.OfPage(page, header, dialer, within), err
}

// readInitialGauges reads them before the first case, so that a wrong URL or command does not show only after the last.
func (e *environment) readInitialGauges(ctx context.Context) (err error) {
	if e.meter, err = e.newMeter(); err != nil || !e.readsGauges() {
		return err
	}
	e.meter.Initial, err = e.meter.Read(ctx)
	if err != nil && e.cfg.Processes != nil {
		time.Sleep(e.timing.Reply) // a server that has just been started may open its page a moment after its port
		e.meter.Initial, err = e.meter.Read(ctx)
	}
	switch {
	case errors.Is(err, gauge.ErrEnded), ctx.Err() != nil:
		return nil // the probe reports both
	case err != nil:
		return errors.New(e.masker.With(mask.Found, err.Error()))
	}
	onlyOwn := e.cfg.Profile.Leak.Metrics == "" && !e.meter.InProcess && e.cfg.Gauges == nil
	isOwn := func(name string) bool { _, is := e.meter.Initial[name]; return is }
	// A page may list a metric only once it has a value, so its names are checked when clients are connected.
	if i := slices.IndexFunc(e.meter.Named, func(name string) bool { return !isOwn(name) }); i >= 0 && onlyOwn {
		return fmt.Errorf("no gauge is named %s: --start gives descriptors, threads and memory, and any other needs --metrics URL", e.meter.Named[i])
	}
	return nil
}

// spare returns the time that a campaign has for the first rounds of the group leak; 0 in any other run.
func (e *environment) spare() time.Duration {
	if e.cfg.For == 0 {
		return 0
	}
	spare := max(e.cfg.For/20, (e.cfg.For-time.Since(e.started))/2)
	if end := e.bound().Shrinking; !end.IsZero() {
		return max(time.Millisecond, min(spare, time.Until(end)/2)) // growth that shows there has to be confirmed
	}
	return spare
}
