package probe

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// health is what the health checks of a run share.
type health struct {
	ending atomic.Bool  // no case is to come
	quiet  atomic.Int64 // nanoseconds for which the latest looks in a row have found the server quiet
}

// Alive is the health check of the suite: the server takes a connection. During an outage it also looks for an event, so that no case
// begins before the server works again, and ends the run if the outage lasts.
func Alive(w *wire.T) {
	feed.RequireAlive(w)
	server, h := feed.ServerOf(w), feed.Kept[health](w.Context())
	if _, ongoing := server.Outage().Lasted(); !ongoing || server.Known.Sign == feed.NoSign {
		h.quiet.Store(0)
		return
	}
	began := time.Now()
	c, seen := look(w, min(max(server.PatienceLeft(), server.NextEventWait()), w.Timing().Case/2))
	// The cases say what a refusal means. At the end of the run none is left to do so.
	isLimit := server.MayBeALimit(c) && (!h.ending.Load() || c == feed.Throttles || server.Memory().RefusesStreams.Load())
	if c == feed.Works || isLimit {
		server.Outage().End()
		return
	}
	if h.quiet.Add(int64(time.Since(began))); c != feed.Quiet {
		h.quiet.Store(0)
	}
	runner := casecontext.ServerOf(w.Context())
	if server.PatienceLeft() > 0 {
		w.Sleep(w.Timing().Reply/2 - time.Since(began))
		runner.AskAgain()
		return
	}
	lasted, _ := server.Outage().Lasted()
	reason := fmt.Sprintf("the server has sent no new event for %v: %s", lasted.Round(time.Second), seen)
	// A feed that makes its own events may have nothing to say. What was published is owed.
	var defect conformance.Symptom
	switch {
	case server.Known.Sign != feed.PublishedEvent:
		reason += ". If the feed is only quiet, test it while it is busy, or raise deadlines.reply in a profile"
	case time.Duration(h.quiet.Load()) >= wire.LongReply(w.T):
		defect = judge.StopsDelivering
	}
	runner.Abandon(reason, defect)
}

// look is [feed.Feed.Look] in a trial, since a login that fails must not make the server count as dead.
func look(w *wire.T, within time.Duration) (c feed.Condition, seen string) {
	trial := w.T.Try(wire.Run(func(w *wire.T) { c, seen = feed.New(w).Look(within) }))
	if trial.Verdict != conformance.Pass {
		return feed.Refuses, trial.Reason
	}
	return c, seen
}

// Conclude has the last health check of a run look for an event, since the server may have stopped where no case has waited for one.
func Conclude(_ context.Context, t *conformance.T) (remains string) {
	server := feed.ServerOf(wire.NewT(t))
	// Where events are rare or costly, as the answers of an LLM are, one since the probe is enough.
	if server.Known.Sign != feed.AnyEvent || !server.Outage().HasSeenEvent() {
		feed.Kept[health](t.Context()).ending.Store(true)
		server.Outage().Begin(time.Now())
	}
	return ""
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
