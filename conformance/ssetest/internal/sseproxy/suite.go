// Package sseproxy is the suite for proxies and gateways of event streams. Assay plays both their upstream and their client, so it
// knows what should arrive, and when.
//
// To match a relay's upstream requests to its own client requests, the suite puts a token into the query, a header and a JSON body. If the
// relay drops all three, it opens one stream at a time.
package sseproxy

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver"
)

const (
	lawIntact   = monitor.LawIntact
	lawPrompt   = monitor.LawPrompt
	lawHead     = "SSE-PROXY-003"
	lawComments = "SSE-PROXY-004"
	lawHalf     = monitor.LawHalf
	lawEnding   = "SSE-PROXY-006"
	lawLeave    = "SSE-PROXY-007"
	lawForward  = "SSE-PROXY-008"
	lawApart    = monitor.LawApart
	lawOthers   = "SSE-PROXY-010"
	lawAnswer   = "SSE-PROXY-011"
	lawLeak     = "SSE-PROXY-012"
)

// anyEvents is the option of cases that send more than text; spec/profile.md explains it.
const anyEvents = "any-events"

// ownStreams is the option of every case that needs its request to reach the upstream.
const ownStreams = "own-streams"

// Suite returns the suite sse-proxy. It plays the upstream at the listener or, with nil, where the run's settings say.
func Suite(upstream net.Listener) *conformance.Suite {
	played := new(upstreams)
	cases := slices.Concat(promptCases(), intactCases(), crossedCases(), endCases(), llmCases(), isolationCases(), forwardCases(), []conformance.Case{idleCase()})
	return &conformance.Suite{
		Name: "sse-proxy", Protocol: "eventbus", Title: "SSE proxy", Schemes: []string{"http", "https"}, Proxies: true, Parallel: 12,
		Laws:       suitedef.LawsOf("eventbus"),
		Section:    wire.Section{},
		Cases:      append(slices.Clip(cases), leakCase()),
		Generators: []conformance.Case{generator(), answerGenerator(), variedGenerator(cases)},
		Reference:  func(ctx context.Context) (*conformance.Reference, error) { return Serve(ctx, referenceProxy) },
		SelfTest:   []string{"sse/proxy/intact/*"},
		Probe:      func(_ context.Context, t *conformance.T) conformance.Capabilities { return probe(t, upstream, played) },
		Share:      share,
		Alive:      alive,
		Invariants: []string{lawIntact, lawPrompt, lawHalf, lawApart, lawAnswer}, // the monitor sees every case
		Death:      lawIntact,
		Check: func(cfg conformance.Config) error {
			if upstream == nil && !cfg.Target.Reference() && strings.HasSuffix(cfg.Listen, ":0") {
				return errors.New("sse-proxy plays the upstream too: pass --listen 127.0.0.1:PORT, and point the proxy at that address")
			}
			if upstream == nil && !cfg.Target.Reference() && cfg.Listen == cfg.Target.Address {
				return errors.New("the URL is the --listen address, so Assay would test itself: " + pointAtTheProxy)
			}
			return nil
		},
	}
}

// alive sends no request, which would reach the upstream. The kernel still accepts connections for a process that is exiting, and
// ends them a moment later; a relay that only turned this one away accepts another.
func alive(ctx context.Context, t *conformance.T) {
	c := t.Dial("alive")
	defer c.Close()
	c.Next(ctx, time.Now().Add(t.Timing().Quiet/3))
	if how, _ := c.Ending(); how != conformance.Open {
		t.Dial("alive").Close()
	}
}

// Serve starts the relay that build makes, with a listener for its upstream.
func Serve(ctx context.Context, build func(upstream *url.URL) http.Handler) (*conformance.Reference, error) {
	upstream, err := network.Listen(ctx, "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	address, stop, err := sseserver.Serve(network.ForTarget(ctx), build(&url.URL{Scheme: "http", Host: upstream.Addr().String()}))
	if err != nil {
		return nil, errors.Join(err, upstream.Close())
	}
	return &conformance.Reference{
		Address: address, Upstream: upstream, Transports: []string{"http"}, Profile: conformance.Profile{Name: "ref", Title: "Go's httputil.ReverseProxy"},
		Stop: func() {
			stop()
			_ = upstream.Close()
		},
	}, nil
}

// T is what a case works with.
type T struct {
	*wire.T
	*known
	monitor   *monitor.Monitor
	policy    monitor.Policy
	exchanges []*exchange
	planned   *plan    // the answer that the case has played last
	told      []string // the headlines of its answers
	sent      *featureSet
	crash     *crashTrial // that explains a crash
	explains  bool        // a crash, so that nothing is judged
	asker     crossing    // of a crossed case; see tryHold
	joined    bool        // the relay stalled, and may have read several pieces as one
}

func newT(t *conformance.T) *T {
	c := newTWith(t, t.Capabilities().State.(*known))
	if !variation.Active(t.Context()) { // a program shows one stream, without those before it
		t.Explain(func(run *conformance.T, f conformance.Finding) conformance.Explanation {
			f.Symptom = c.explainCrash(run, f)
			return c.WithProgram(c.program)(run, f)
		})
	}
	return c
}

func newTWith(t *conformance.T, k *known) *T {
	return &T{T: wire.NewT(t), known: k, sent: &featureSet{}, monitor: monitor.New(monitor.Config{}), policy: monitor.Policy{Known: k.shown}}
}

func asCase(run func(*T)) func(context.Context, *conformance.T) {
	return monitor.With(newT, func(t *T) {
		t.reportMonitored()
		if t.joined && !t.explains {
			monitor.DoubtSplit(t.T.T)
		}
	})(run)
}

// trial runs a part of the case whose findings are not the case's own.
func (t *T) trial(run func(*T)) conformance.CaseResult {
	return t.T.T.Try(asCase(func(trial *T) {
		trial.sent = t.sent
		run(trial)
	}))
}

func newCase(id, title, law string, run func(*T), needs ...string) conformance.Case {
	return conformance.Case{ID: "sse/proxy/" + id, Title: title, Laws: []string{law}, Needs: wire.Needs(append(needs, ownStreams)...), Run: asCase(run)}
}

// reportMonitored adds what the monitor has found and the case has not, under the headline that a case about it would give.
func (t *T) reportMonitored() {
	if t.explains {
		return
	}
	for _, f := range t.policy.Select(t.T.T, t.monitor.Findings()) {
		x := t.exchanges[slices.IndexFunc(t.exchanges, func(x *exchange) bool { return x.relay == f.Relay })]
		switch f.Law {
		case lawIntact:
			if t.planned != nil && t.format.llm() {
				continue // the monitor knows only texts, and the case has compared the whole answers
			}
			x.blame(f.Break, x.circumstance, append(x.features, packed, split, large), samples)
		case lawPrompt:
			t.blameHold(f.Break, x)
		default:
			t.Broken(f.Break)
		}
	}
	for _, x := range t.exchanges {
		for _, b := range x.unreadable() {
			if t.Verdict() != conformance.Fail && !slices.Contains(t.shown, b.Symptom.Headline) && !slices.Contains(t.following, b.Symptom.Headline) {
				t.blameUnreadable(b, append(x.features, packed))
			}
		}
	}
}

type holdsTurn struct{}

// share runs one case at a time on a relay whose streams disturb each other, which would otherwise be blamed on every case.
func share(ctx context.Context, caps conformance.Capabilities, c *conformance.Case, start conformance.Start) conformance.CaseResult {
	if k, ok := caps.State.(*known); ok && k.oneAtATime && ctx.Value(holdsTurn{}) == nil {
		k.turn.Lock()
		defer k.turn.Unlock()
		ctx = context.WithValue(ctx, holdsTurn{}, true)
	}
	return start(ctx, c.Run)
}

func misbehaves(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.Misbehaves, Headline: headline}
}

func loses(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.LosesData, Headline: headline}
}
