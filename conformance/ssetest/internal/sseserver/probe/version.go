package probe

import (
	"context"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// An attempt is the probe over one version of HTTP.
type attempt struct {
	conformance.CaseResult
	caps             conformance.Capabilities
	answered, served bool
}

func try(t *conformance.T, http2 bool) (a attempt) {
	res := t.Try(wire.Run(func(w *wire.T) {
		a = attempt{} // a stall may have voided an earlier call
		defer func() { a.answered, a.served = w.Answered, w.Served }()
		w.HTTP2 = http2
		a.caps = probeOver(w)
	}))
	a.CaseResult = res
	return a
}

// Run prefers HTTP/1.1, of which Assay sees every byte. A server that speaks only HTTP/2 may turn it away with any status, or with
// none: Node.js says 403.
func Run(_ context.Context, t *conformance.T) conformance.Capabilities {
	version := wire.NewT(t).HTTP().Version
	a := try(t, version == "2")
	if version == "" && !a.served {
		if second := try(t, true); second.answered {
			a = second
		}
	}
	t.Adopt(a.CaseResult, a.Findings...)
	if a.Verdict == conformance.Pass && a.Unanswered {
		casecontext.PaceOf(t.Context()).Unanswered()
	}
	if a.Verdict != conformance.Pass {
		if version == "2" && !a.answered {
			a.Reason += "; http.version is 2: does the server speak HTTP/2, by ALPN or by h2c with prior knowledge?"
		}
		t.Inconclusive("%s", a.Reason)
	}
	switch {
	case a.caps.State.(feed.Traits).HTTP2:
		a.caps.Behaviour = append(a.caps.Behaviour, conformance.Note{Key: "http", Value: "tested over HTTP/2"})
	case version == "" && t.Target().Scheme == "https":
		if _, err := t.TryDialHTTP2("alpn"); err == nil {
			a.caps.Behaviour = append(a.caps.Behaviour, conformance.Note{Key: "http", Value: "tested over HTTP/1.1; browsers will use HTTP/2, which http.version: 2 tests"})
		}
	}
	return a.caps
}
