package cases

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

func idleCases() []conformance.Case {
	c := check.NewCase("stream/keep-alive", "an idle stream gets keep-alives", judge.LawKeepAlive, keepsAlive, feed.HasKeepAlive)
	// The runner does not repeat such a case, so the case itself leaves a keep-alive that is only late undecided.
	c.Lasts, c.Waits = 3*wire.MaxKeepAlive, 2*wire.MaxKeepAlive
	return []conformance.Case{c}
}

// keepsAlive watches for two keep-alives: one may be a greeting, or a timer that is not set again.
func keepsAlive(t *check.T) {
	interval := time.Duration(t.HTTP().KeepAlive)
	onTime, limit := interval*5/4+t.Timing().Quiet, interval*3/2+t.Timing().Reply
	s := head(t)
	s.Read(t.Timing().Quiet)
	began, before, longest := time.Now(), len(s.Events), time.Duration(0)
	for last, heard := began, 0; heard < 2 || last.Sub(began) < interval*3/2; heard++ {
		if !s.Until(limit, func() bool { return s.Heard.After(last) }) {
			fellSilent(t, s, interval, time.Since(last), heard)
			return
		}
		longest, last = max(longest, s.Heard.Sub(last)), s.Heard
	}
	longest = longest.Round(10 * time.Millisecond)
	switch i := slices.IndexFunc(s.Events[before:], func(e *wire.Event) bool { return !feed.IsKeepAlive(e) }); {
	case longest > onTime:
		t.OutOfTime("the stream was silent for %v, and http.keep-alive says %v; the server may be slow", longest, interval)
	case i >= 0:
		t.Chose(judge.LawKeepAlive, "the stream was never silent, but what it brought may be ordinary events", fmt.Sprintf("%.200q", s.Events[before+i].Raw))
	default:
		t.Note("longest silence", "%v", longest)
	}
}

// fellSilent judges a stream that has brought nothing for much longer than the interval.
func fellSilent(t *check.T, s *feed.Reader, interval, silence time.Duration, heard int) {
	silence = silence.Round(100 * time.Millisecond)
	if s.Ended() {
		t.Unsupported("the stream ended after a silence of %v, before two keep-alives: %s", silence, s.Resp.State())
	}
	// The control: a server that has stopped altogether has not left out a keep-alive.
	if t.CanPublish() && !s.Sync() {
		t.Inconclusive("the idle stream brought neither a keep-alive nor a published event: %s", s)
	} else if !t.CanPublish() {
		s.Close()
		head(t)
	}
	headline := "Sends no keep-alive on an idle stream within the promised interval"
	if heard > 0 {
		headline = "Stops sending keep-alives on an idle stream"
	}
	t.Broken(conformance.Break{
		Law: judge.LawKeepAlive, Reason: "proxies close a stream that stays silent", Expected: fmt.Sprint("a comment or an event every ", interval),
		Seen: fmt.Sprint("nothing for ", silence), Timed: true, Symptom: judge.Misbehaves(conformance.SymptomMissing, "keep-alive", headline),
	})
}
