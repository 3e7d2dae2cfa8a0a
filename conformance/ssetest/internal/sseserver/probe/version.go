package probe

import (
	"context"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/wire"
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

// Responds asks for a stream and publishes an event. It goes by what the server has answered in the probe, since some send the head of
// a stream only with its first events.
func Responds(w *wire.T) {
	f := feed.New(w)
	unanswered := func(s *wire.Stream) bool { return s.Resp.Status == 0 && s.Resp.End == wire.BodyOpen }
	s, deadline := f.Request("responds", "", "identity"), time.Now().Add(f.Timing().Reply)
	s.Until(f.Timing().Quiet, func() bool { return !unanswered(s.Stream) })
	if f.Has(feed.HasPublish) {
		if f.Offer("", "").Unanswered && !s.Reaches(f.Last, 0) {
			f.Inconclusive("a request to publish is not answered")
		}
	}
	if f.Known.HeadAtOnce && !s.Until(time.Until(deadline), func() bool { return !unanswered(s.Stream) }) {
		f.Inconclusive("a request for the stream is not answered")
	}
}
