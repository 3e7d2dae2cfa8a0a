package server

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/eventbus"
	"github.com/assay/assay/impl/eventbus/daemon"
	"github.com/assay/assay/spec/testtier"
)

// daemonProfile describes a daemon of one dialect, without the size of its ring.
func daemonProfile(dialect eventbus.Dialect, change func(*wire.HTTP)) conformance.Profile {
	profile := Profile()
	profile.Versions = []string{dialect.String()}
	section := conformance.SectionOf[wire.Section](profile)
	p := &section.HTTP
	for _, path := range []*string{&p.Events, &p.Open.Path, &p.Publish.Path, &p.Burst.Path, &p.Shut.Path, &p.Capabilities} {
		*path = strings.TrimPrefix(*path, "/{version}")
	}
	p.Ring = 0
	change(p)
	profile.Sections = []conformance.Section{section}
	return profile
}

// serve serves h on the network of the test.
func serve(t *testing.T, h http.Handler) conformance.Target {
	t.Helper()
	l, err := network.Listen(virtual.TargetContext(t), "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: h}
	go func() { _ = server.Serve(l) }() // ends with Close
	t.Cleanup(func() { _ = server.Close() })
	return suitetest.Target(t, "http://"+l.Addr().String())
}

// EVENTBUS-RING-005: a ring of any size obeys the laws, whether the profile tells the size or not, and with sessions or without.
func TestServerWithASmallRing(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, target := range []struct {
		ring    int
		dialect eventbus.Dialect
		change  func(*wire.HTTP)
	}{
		{1, eventbus.Later, func(*wire.HTTP) {}},
		{1, eventbus.Seed, func(p *wire.HTTP) { p.Ring = 1 }},
		{2, eventbus.Later, func(p *wire.HTTP) { p.Burst = wire.Request{} }},
		{5, eventbus.Later, func(p *wire.HTTP) { p.Ring = 5 }},
		{19, eventbus.Seed, func(*wire.HTTP) {}},
		{20, eventbus.Later, func(*wire.HTTP) {}},
		{255, eventbus.Later, func(p *wire.HTTP) { p.Ring = 255 }},
		{256, eventbus.Later, func(*wire.HTTP) {}},
	} {
		virtual.Run(t, fmt.Sprint("ring of ", target.ring, " ", target.dialect), func(t *testing.T) {
			d, err := daemon.New(daemon.Config{Dialect: target.dialect, RingSize: target.ring, MaxSessions: 10_000})
			if err != nil {
				t.Fatal(err)
			}
			at := serve(t, bursts(d))
			defer d.Close()
			profile := daemonProfile(target.dialect, target.change)
			res, err := conformance.Run(virtual.Context(t), Suite(), conformance.Config{Target: at, Profile: profile, Selection: conformance.Selection{
				Only: []string{"eventbus/server/{epoch,frame,query,replay,resume,resync,ring,stamp}/*"},
			}})
			if err != nil {
				t.Fatal(err)
			}
			keeps := 0
			for _, c := range res.Cases {
				switch c.Verdict {
				case conformance.Fail, conformance.Lax, conformance.Inconclusive, conformance.Blocked:
					t.Errorf("ring of %d, %v: %s", target.ring, target.dialect, strings.SplitN(suitetest.Told(c), "\n", 2)[0]+" "+c.ID)
				case conformance.Pass:
					if strings.HasPrefix(c.ID, "eventbus/server/resume/every-cursor") {
						keeps = max(keeps, wire.KeptFew)
					}
					if strings.HasPrefix(c.ID, "eventbus/server/replay/passes-the-live-cap") {
						keeps = wire.KeptMany
					}
				}
			}
			if want := map[bool]int{true: wire.KeptFew}[target.ring >= wire.KeptFew]; target.ring < wire.KeptMany && keeps != want || target.ring >= wire.KeptMany && keeps != wire.KeptMany {
				t.Errorf("ring of %d: judged as one that keeps %d", target.ring, keeps)
			}
		})
	}
}

func TestRingThatCouldNotBeMeasuredIsNotAccused(t *testing.T) {
	t.Parallel()
	for name, refuses := range map[string]func(*http.Request) bool{
		"burst": func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/burst") },
		"replay": func(r *http.Request) bool {
			return r.Header.Get("Last-Event-ID") == "0" && r.URL.Query().Has("maxQueued")
		},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			d, err := daemon.New(daemon.Config{Dialect: eventbus.Later, RingSize: 5})
			if err != nil {
				t.Fatal(err)
			}
			var refused atomic.Bool
			at := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if refuses(r) && !refused.Swap(true) {
					w.WriteHeader(http.StatusServiceUnavailable)
					return
				}
				bursts(d).ServeHTTP(w, r)
			}))
			defer d.Close()
			cfg := conformance.Config{Target: at, Profile: daemonProfile(eventbus.Later, func(*wire.HTTP) {})}
			cfg.Profile.Deadlines.Reply = conformance.Duration(time.Second)
			cfg.Selection.Only = []string{"eventbus/server/replay/passes-the-live-cap"}
			counts := suitetest.Whole(t, Suite(), cfg, time.Minute).Footer.Counts
			if !refused.Load() || counts[conformance.Blocked] != 1 {
				t.Errorf("refused once: %v; %v, want the case to be blocked", refused.Load(), counts)
			}
		})
	}
}
