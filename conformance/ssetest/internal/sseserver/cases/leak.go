package cases

import (
	"net/http"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/leak"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

func leakCase() conformance.Case {
	return leak.Case("sse/server/leak/departures", judge.LawLeak, wire.Needs(), leakServer)
}

// A visit is how the clients of one cycle come and leave.
type visit struct {
	id, each string
	round    int
	narrow   bool
	// before publishes what the clients are to find, and returns the id from which they resume.
	before func(*feed.Feed) (lastID string)
	// stay publishes while they are connected. It returns how many of them have got into the situation of the cycle.
	stay  func(f *feed.Feed, clients []*feed.Reader) int
	reset bool
	mark  *bookmark
}

const (
	clientsAtOnce = 25
	// backlog is how many small events follow a flood, to overflow a subscriber's queue. Queues mostly hold up to 256.
	backlog = 280
	// longestHead is how much a client reads of a replay, to see the status of its response.
	longestHead = 8 << 10
)

func leakServer(t *conformance.T) leak.Server {
	f := feed.New(wire.NewT(t))
	mark := new(bookmark)
	visits := []visit{
		{id: "closes", each: "client that has left", round: 100},
		{id: "resets", each: "client that leaves by a reset", round: 100, reset: true},
	}
	if f.Has(feed.HasPublish) {
		visits = append(visits,
			visit{id: "unread", each: "client that leaves with unread events", round: 50, narrow: true, stay: leaveUnread},
			visit{id: "evicted", each: "client that it has evicted", round: 25, narrow: true, stay: getEvicted},
		)
		if f.Has(feed.HasIDs) && f.Has(feed.HasReplay) {
			visits = append(visits, visit{id: "replaying", each: "client that leaves during a replay", round: 50, narrow: true, before: mark.missEvents})
		}
	}
	atOnce := clientsAtOnce
	for !f.HasRoom(atOnce) && atOnce > 1 {
		atOnce--
	}
	server := leakSettings(f)
	for _, v := range visits {
		v.mark = mark
		server.Cycles = append(server.Cycles, leak.Cycle{
			ID: v.id, Each: v.each, Plural: "clients", AtOnce: atOnce, Round: v.round,
			Play: func(n int, present func()) (int, error) {
				came := 0
				played, err := inBatch(f, n, func(b *feed.Feed) (played int) {
					came, played = v.play(b, n, present)
					return played
				})
				if err == nil && came > 0 && played == 0 {
					err = leak.NotReached("the server has evicted no client")
				}
				return played, err
			},
			Control: func(calls, n int) error {
				_, err := inBatch(f, calls+n, func(b *feed.Feed) int { v.control(b, calls, n); return 0 })
				return err
			},
		})
	}
	return server
}

// leakSettings returns a server without cycles.
func leakSettings(f *feed.Feed) leak.Server {
	server := leak.Server{
		Release: time.Duration(f.HTTP().LimitsOrDefaults().Release), Stated: f.HTTP().Limits.Release > 0,
		AssayGrows: f.HTTP().Subscribe.Given() || hasOwnSessions(f), // the masker learns a token of each stream
	}
	if f.Has(feed.HasPublish) {
		server.Stir = func() error {
			// A write to a client that has left succeeds once. A server that refuses events is stirred no more, and loses nothing by it.
			_, _ = inBatch(f, 2, func(b *feed.Feed) int { b.Publish(2); return 0 })
			return nil
		}
	}
	return server
}

// hasOwnSessions reports whether each client opens a session. Without a publisher the session may be a job, which is read once or ends.
func hasOwnSessions(f *feed.Feed) bool { return f.HTTP().Open.Given() && !f.Has(feed.HasPublish) }

// inBatch runs play in the session of f, with a feed that is thrown away afterwards.
func inBatch(f *feed.Feed, n int, play func(*feed.Feed) int) (int, error) {
	return leak.Batch(f.Case(), n, func(t *conformance.T) int {
		b := f.Within(t)
		b.Heavy = true
		return play(b)
	})
}

// play returns how many clients the server has served, and how many of those have got into the situation.
func (v visit) play(f *feed.Feed, n int, present func()) (came, played int) {
	var lastID string
	if v.before != nil {
		lastID = v.before(f)
	} else if v.stay != nil {
		lastID = v.mark.newest(f)
	}
	var clients []*feed.Reader
	open := func() {
		for range n {
			own := f
			if hasOwnSessions(f) {
				own = f.Another()
			}
			s := own.Request("client", lastID, "identity")
			if v.before != nil {
				s.Conn.HoldAfter(longestHead)
			} else if f.Known.HeadAtOnce {
				s.Until(f.Reply(), s.Answered) // or they would overflow a short listen queue
			}
			clients = append(clients, s)
		}
	}
	if v.narrow {
		leak.Narrowly(f.Case(), open)
	} else {
		open()
	}
	served := v.served(f, clients)
	if v.before == nil && len(served) > 0 {
		v.mark.note(served[0])
	}
	present()
	if played = len(served); v.stay != nil && played > 0 {
		played = v.stay(f, served)
	}
	for _, s := range clients {
		if v.reset {
			s.Conn.Reset()
		}
		s.Close()
	}
	return len(served), played
}

// served returns the clients that the server has taken in.
func (v visit) served(f *feed.Feed, clients []*feed.Reader) []*feed.Reader {
	if v.before == nil && f.Has(feed.HasPublish) {
		first := f.Last + 1
		clients[len(clients)-1].Sync()
		return slices.DeleteFunc(slices.Clone(clients), func(s *feed.Reader) bool {
			return s.Resp.Status >= 300 || !s.Reaches(first, f.Timing().Quiet/10) && !s.Sync()
		})
	}
	// A server that waits for one stalled client answers no other, so only the first gets the whole deadline.
	within := f.Reply() + f.Known.Delay
	return slices.DeleteFunc(slices.Clone(clients), func(s *feed.Reader) bool {
		answered := s.Until(within, s.Answered)
		if within = f.Timing().Quiet + f.Known.Delay; !answered {
			within = 0
		}
		return !answered || s.Resp.Status != http.StatusOK || isTurnedAway(s)
	})
}

// isTurnedAway reports whether a stream has begun with an error, as some servers send one under status 200.
func isTurnedAway(s *feed.Reader) bool {
	s.Pull(time.Now())
	return s.HasEvent() && judge.IsError(s.Events[0]) && !feed.IsPublished(s.Events[0])
}

// control has one reader that keeps up, since a server may store an event only if somebody listens.
func (v visit) control(f *feed.Feed, calls, n int) {
	for i := 0; i < calls*n && hasOwnSessions(f); i++ {
		f.Another()
	}
	if !f.Has(feed.HasPublish) {
		return
	}
	if v.before == nil {
		defer v.mark.join(f, "reader").Close()
	}
	for range calls {
		if v.before != nil {
			v.before(f)
		}
		if v.stay != nil {
			v.stay(f, nil)
		}
		f.Publish(n)
	}
}

// fillNarrow publishes enough to fill narrow connections, in at most so many events. A server that refuses large ones gets small ones.
// It returns false if the server has stopped answering, as one does that makes the publisher wait for its slowest reader.
func fillNarrow(f *feed.Feed, mostEvents int) (answers bool) {
	const small = 2000
	defer func() { f.AnswerWithin = 0 }()
	padding := f.Padding("s", leak.FloodMessage)
	for sent, events := 0, 0; sent < leak.Flood && events < mostEvents; events++ {
		began := time.Now()
		switch o := f.Offer("", padding); {
		case o.Accepted:
			sent += len(padding)
			f.AnswerWithin = max(f.AnswerWithin, f.Timing().Quiet, 5*time.Since(began))
		case o.Unanswered && sent > 0:
			return false
		case len(padding) > small:
			padding = padding[:small]
		default:
			f.Unsupported("events of %d octets are refused: %s", len(padding), o.Answer)
		}
	}
	return true
}

// stallAndFill stops the clients' reading, and returns what fillNarrow does.
func stallAndFill(f *feed.Feed, clients []*feed.Reader) (answers bool) {
	for _, s := range clients {
		s.Hold()
	}
	answers = fillNarrow(f, backlog)
	f.Sleep(f.Known.Delay + f.Timing().Quiet/20)
	return answers
}

func leaveUnread(f *feed.Feed, clients []*feed.Reader) int {
	stallAndFill(f, clients)
	return len(clients)
}

// getEvicted counts the clients whose stream the server ends once they have fallen far behind.
func getEvicted(f *feed.Feed, clients []*feed.Reader) (evicted int) {
	if !stallAndFill(f, clients) {
		return 0 // the server waits for them
	}
	spare, events := casecontext.LimitsOf(f.Context()).Spare, backlog
	if spare > 0 {
		events = f.HTTP().LimitsOrDefaults().Events
	}
	within := 3 * f.Timing().Quiet
	if spare > 0 || casecontext.CaseOf(f.Context()).Expected {
		within = f.TimeLeft()
	}
	for start := time.Now(); events > 0 && time.Since(start) < within; events-- {
		f.Publish(1)
	}
	for i, s := range clients {
		s.Release()
		if s.Until(f.Timing().Quiet/3, func() bool { return s.Ended() || s.Newest >= f.Last }); s.Ended() {
			evicted++
		} else if evicted == 0 && i > 0 {
			break // reading them all would take long
		}
	}
	return evicted
}

// missEvents leaves large events in the replay buffer, and returns the id before them.
func (b *bookmark) missEvents(f *feed.Feed) (lastID string) {
	s := b.join(f, "earlier")
	s.Close()
	fillNarrow(f, max(1, f.Known.Depth-1))
	return s.ByNumber[s.Newest].LastID
}
