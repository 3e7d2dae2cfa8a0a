package session

import (
	"maps"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// join opens a live stream. It returns nil if the server refuses one beside those that are open, as it may.
func (t *session) join(name string) *feed.Reader {
	s := t.Request(name, "", "identity")
	s.Until(t.Timing().Quiet/10, s.Answered)
	crowded := len(t.readers) > 0
	if crowded && s.Resp.Status >= 400 || !s.Sync() {
		s.Close()
		switch {
		case crowded:
			return nil
		case s.Busy() || t.Memory().RefusesStreams.Load():
			t.Unsupported("the server takes no further stream for now: %s", s)
		}
		t.Inconclusive("no published event arrived on the new stream %s: %s", name, s)
	}
	t.getsHistory = t.getsHistory || len(s.Events) > 100
	for _, e := range s.Events {
		if !feed.IsPublished(e) && !t.IsNamedNotice(e) && !slices.Contains(t.Routine, e.Kind()) {
			t.Routine = append(t.Routine, e.Kind())
		}
	}
	t.AddStep(repro.FeedSubscribe, name, 0)
	t.keep(s)
	return s
}

// keep notes the ids that a reader has seen. It is owed the events from now on, unless its stream has ended.
func (t *session) keep(s *feed.Reader) {
	s.Settle()
	for n, e := range s.ResumePoints() {
		if t.seen[n] == nil && e.LastID != "" && !t.Refused[n] && n > t.unordered {
			t.seen[n] = e
		}
	}
	t.readers[s.Name] = s
	if s.Ended() {
		t.part(s.Name, false)
	}
}

// burst publishes small events, and reports whether there was time for all.
func (t *session) burst(count int) bool {
	n := 0
	for ; n < count && (n < 16 || t.TimeLeft() > 0); n++ {
		t.Publish(1)
	}
	t.AddStep(repro.FeedPublish, "", n)
	return n >= count
}

// catchUp has a reader read all that it is owed. The server may have ended its stream.
func (t *session) catchUp(name string) {
	s := t.readers[name]
	if s == nil {
		return
	}
	s.Release()
	t.AddStep(repro.FeedRead, name, 0)
	t.Claim(repro.FeedExact, name, 0)
	s.Reaches(t.Last, t.Timing().Quiet)
	live := s.Sync()
	if want, got := s.Compare(); !slices.Equal(want, got) || !live && !s.Ended() {
		if _, violation := judge.Queued(s.Record(), t.Last); violation != nil || t.AwaitNotice(s) == nil {
			t.Verify(s, judge.LawDelivery, judge.InOrder)
		}
	}
	t.keep(s)
}

// part ends a reader's stream.
func (t *session) part(name string, reset bool) {
	switch {
	case t.readers[name] == nil:
		return
	case reset:
		t.AddStep(repro.FeedReset, name, 0)
	default:
		t.AddStep(repro.FeedLeave, name, 0)
	}
	t.drop(name, reset)
}

// drop is part without a step in the script. It frees the reader's events: a long session replays many times more than it publishes.
func (t *session) drop(name string, reset bool) {
	s := t.readers[name]
	if reset {
		s.Conn.Reset()
	}
	s.Close()
	if t.Unmonitored {
		s.Events, s.Next, s.ByNumber, s.CutAfter = nil, 0, nil, nil
	}
	delete(t.readers, name)
}

func (t *session) partAll() {
	for _, name := range t.names() {
		t.part(name, false)
	}
}

func (t *session) names() []string { return slices.Sorted(maps.Keys(t.readers)) }

// publishSeen publishes events to one reader, so that their ids are known. It reports whether there was time for all.
func (t *session) publishSeen(count int) (all bool) {
	t.join("a")
	t.TimeEvents(func() {
		all = t.burst(count)
		t.catchUp("a")
	})
	t.part("a", false)
	return all
}

func (t *session) idle(d time.Duration) {
	t.AddStep(repro.FeedIdle, "", int(d.Milliseconds()))
	t.Sleep(d)
}

func (t *session) restart() {
	t.partAll()
	t.RestartTarget()
	t.restarted, t.unpromised = t.Last, t.Last
	t.AddStep(repro.FeedRestart, "", 0)
	if t.HTTP().Open.Given() {
		if o := t.Offer("", ""); !o.Accepted {
			t.Unsupported("a session does not outlast a restart: %s", o.Answer)
		}
		t.AddStep(repro.FeedPublish, "", 1)
	}
}
