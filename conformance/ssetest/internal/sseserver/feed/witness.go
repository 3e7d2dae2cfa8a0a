package feed

import (
	"regexp"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// FewEvents come together on many a prompt stream, such as a last token, usage and [DONE].
const FewEvents = 4

// A Witness is a stream that stays open and numbers the events that it gets. Other streams are judged against its log.
type Witness struct {
	Witnessed
	Stream *Reader
	// Silenced says that the case has ended because the witness got no more events, while a new stream did.
	Silenced bool

	feed      *Feed
	published []string // the texts, if Assay publishes
	next      int      // the first event of its stream that it has not looked at
}

// MaxWitnessed is how many events of one stream are compared with a record.
const MaxWitnessed = 50_000

// OpenWitness opens a witness, which numbers the events of the feed from now on.
func (f *Feed) OpenWitness() *Witness {
	f.Witness = nil
	w := &Witness{feed: f, Witnessed: Witnessed{Log: f.LogOfFeed()}}
	if f.CanPublish() {
		w.Stream = f.Join("witness")
	} else {
		w.Stream = f.Request("witness", "", "identity")
		w.Stream.Until(f.Timing().Reply, w.Stream.Answered)
		w.Stream.SkipOpening()
	}
	w.First, w.next = len(w.Entries)+1, len(w.Stream.Events)
	w.LearnRoutine(w.Stream)
	f.Witness, f.Last = w, len(w.Entries)
	return w
}

// Identity is that of the events of a server to which Assay publishes.
func (f *Feed) Identity() Identity {
	return Identity{ByID: true, ByData: true, IDInData: f.HTTP().ID != ""}
}

// LogOfFeed returns the record that the cases of a run share, so that the later ones know old ids. A session has events of its own.
func (f *Feed) LogOfFeed() *Log {
	restarts, shared := casecontext.ServerOf(f.Context()).Restarts(), &f.Memory().Log
	if f.CanPublish() {
		return NewLog(f.Identity(), restarts)
	}
	// A campaign would otherwise keep all that the feed sends in hours.
	const mostOctets = 128 << 20
	most := min(MaxWitnessed, mostOctets/max(1, f.Known.Own.Size))
	if r := shared.Load(); r == nil || r.restarts != restarts || f.HTTP().Open.Given() || len(r.Entries) > most {
		shared.Store(NewLog(f.Known.Own.Identity, restarts))
	}
	return shared.Load()
}

// SkipOpening reads what a stream gets at its start, such as a history or a snapshot, until events come at the feed's own rate.
func (s *Reader) SkipOpening() {
	window := s.Feed.Profile().Timing().Quiet / 3
	for start := time.Now(); time.Since(start) < s.Feed.Timing().Reply; {
		before := len(s.Events)
		s.Read(window)
		if len(s.Events)-before <= 2+3*s.Feed.EventsWithin(window) {
			return
		}
	}
}

// LearnRoutine notes the other events of a stream that has had no gap.
func (w *Witness) LearnRoutine(s *Reader) {
	for _, e := range w.ForeignEvents(s) {
		w.addRoutine(e)
	}
}

// read records what arrives until the deadline, or until the record has that many entries.
func (w *Witness) read(entries int, deadline time.Time) {
	for more := true; more && len(w.Entries) < entries; {
		more = w.Stream.Pull(deadline)
		w.Stream.requireFewEvents()
		for ; w.next < len(w.Stream.Events); w.next++ {
			w.Add(w.Stream.Events[w.next], w.First)
		}
	}
	if len(w.Entries) > w.feed.Last {
		w.feed.Outage().End()
	}
	w.feed.Last = len(w.Entries)
}

// CatchUp records what has arrived.
func (w *Witness) CatchUp() { w.read(len(w.Entries)+MaxWitnessed, time.Now()) }

func (s *Reader) requireFewEvents() {
	if len(s.Events) > MaxWitnessed {
		s.Feed.CannotTest("stream %s has brought over %d events, which is more than Assay compares", s.Name, MaxWitnessed)
	}
}

// Await returns once so many further events have come. It causes them if the feed has a source.
func (w *Witness) Await(count int) {
	f := w.feed
	w.CatchUp()
	target := f.Last + count
	for i := 0; i < count && f.CanPublish(); i++ {
		word := f.Unique(Marker+"w") + "x"
		w.published = append(w.published, word)
		f.source.publish(f.Encode(word))
	}
	for f.Last < target {
		if !w.getsEvent(f.Timing().Reply + 3*f.Known.Own.Interval) {
			w.explainSilence()
		}
		if f.Last < target && time.Since(f.Began) > f.Allowance()*2 {
			f.CannotTest("the feed has slowed down; %s", RaiseCase(2*f.Allowance()))
		}
	}
}

func (w *Witness) getsEvent(within time.Duration) bool {
	before := w.feed.Last
	w.read(before+1, time.Now().Add(within))
	return w.feed.Last > before
}

// explainSilence ends the case, unless the feed has only paused.
func (w *Witness) explainSilence() {
	f := w.feed
	f.Outage().Begin(w.lastEventAt())
	if w.Stream.Ended() {
		f.RequireSurvival()
		f.CannotTest("the server has ended the stream of the witness, as it may: %s", w.Stream.Resp.State())
	}
	if f.CanPublish() {
		w.explainMissingPublication()
	}
	// The control: a feed that has paused keeps a new stream waiting too.
	control := f.Request("control", "", "identity")
	defer control.Close()
	if !control.Until(f.Timing().Reply, control.Answered) && f.Known.HeadAtOnce && !control.Ended() {
		if w.getsEvent(0) {
			return
		}
		f.OutOfTime("the witness gets no more events, and a request for a new stream is not answered")
	}
	control.SkipOpening()
	opening, heard := len(control.Events), len(w.Stream.Events)
	goesOn := func() bool {
		return len(slices.DeleteFunc(slices.Clone(control.Events[opening:]), w.IsForeign)) > FewEvents
	}
	for f.PauseLeft() > 0 && !w.Stream.Ended() && f.Context().Err() == nil {
		served := control.Until(0, goesOn) || control.Pull(time.Now()) && goesOn()
		if w.getsEvent(f.Timing().Quiet) {
			return
		}
		switch repeats := slices.ContainsFunc(w.Stream.Events[heard:], w.IsOfFeed); {
		case served && w.Notices(w.Stream).Sure != nil:
			f.CannotTest("the server has sent the witness a notice, and then no new event")
		case served && !repeats:
			w.Silenced = true
			w.Stream.missed(f.Last+1, false)
			f.Case().Inconclusive("the witness gets no more events, while a new stream does")
		case served && !w.ByID:
			f.Unsupported("the events have no ids, and their values repeat")
		}
	}
	f.RequireSurvival()
	if w.Stream.Ended() {
		f.CannotTest("the server has ended the stream of the witness, as it may: %s", w.Stream.Resp.State())
	}
	f.OutOfTime("the feed has brought no new event for %v", time.Since(w.lastEventAt()).Round(time.Second))
}

// lastEventAt is when the witness has got its newest entry, or else when it was opened.
func (w *Witness) lastEventAt() time.Time {
	if len(w.Entries) < w.First {
		return w.Stream.Asked
	}
	return w.Entry(len(w.Entries)).At
}

// explainMissingPublication ends a case whose witness has fewer entries than Assay has published events.
func (w *Witness) explainMissingPublication() {
	for _, word := range w.published {
		if !slices.ContainsFunc(w.Stream.Events, func(e *wire.Event) bool { return slices.Contains(WitnessWords(e), word) }) {
			w.feed.overdue.request, w.feed.overdue.word = w.Stream.Stream, word
			w.feed.Inconclusive("a published event has not reached the witness")
		}
	}
	w.feed.Unsupported("not every published event has an id of its own")
}

// WitnessWords returns the texts in an event that were published for a witness.
func WitnessWords(e *wire.Event) []string { return witnessWord.FindAllString(e.Data(), -1) }

var witnessWord = regexp.MustCompile(Marker + `w-[\w-]+-\d+x`)

func (w *Witness) numbers(e *wire.Event) []int {
	if n := w.Number(e); n > 0 {
		return []int{n}
	}
	return nil
}

// Behind returns the newest event of this witness that so many other ids have followed, and waits for them if need be.
func (w *Witness) Behind(ids int) int {
	for w.CatchUp(); ; w.Await(1) {
		followed := 0
		for n := w.feed.Last; n >= w.First; n-- {
			if e := w.Entry(n); followed >= ids && !e.Ambiguous {
				return n
			} else if !e.SharesID {
				followed++
			}
		}
	}
}

// Resume opens a stream after event n.
func (w *Witness) Resume(n int) *Reader {
	w.CatchUp()
	return w.feed.Resume(Cursor{n, w.Entry(n).Event})
}
