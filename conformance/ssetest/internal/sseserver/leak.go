package sseserver

import (
	"net/http"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/leak"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

func leakCase() conformance.Case {
	return leak.Case("eventbus/sse/leak/departures", lawLeak, wire.Needs(), leakServer)
}

// A visit is how the clients of one cycle come and leave.
type visit struct {
	id, each string
	round    int
	narrow   bool
	// before publishes what the clients are to find, and returns the id from which they resume.
	before func(*history) (lastID string)
	// stay publishes while they are connected. It returns how many of them have got into the situation of the cycle.
	stay  func(h *history, clients []*subscriber) int
	reset bool
}

const (
	clientsAtOnce = 25
	// backlog is how many small events follow a flood, to overflow a subscriber's queue. Queues mostly hold up to 256.
	backlog = 280
	// longestHead is how much a client reads of a replay, to see the status of its response.
	longestHead = 8 << 10
)

func leakServer(t *conformance.T) leak.Server {
	h := newHistory(wire.NewT(t))
	visits := []visit{
		{id: "closes", each: "client that has left", round: 100},
		{id: "resets", each: "client that leaves by a reset", round: 100, reset: true},
	}
	if h.has(hasPublish) {
		visits = append(visits,
			visit{id: "unread", each: "client that leaves with unread events", round: 50, narrow: true, stay: leaveUnread},
			visit{id: "evicted", each: "client that it has evicted", round: 25, narrow: true, stay: getEvicted},
		)
		if h.has(hasIDs) && h.has(hasReplay) {
			visits = append(visits, visit{id: "replaying", each: "client that leaves during a replay", round: 50, narrow: true, before: missEvents})
		}
	}
	atOnce := clientsAtOnce
	for !h.hasRoom(atOnce) && atOnce > 1 {
		atOnce--
	}
	server := leak.Server{
		Release: time.Duration(h.HTTP().LimitsOrDefaults().Release), Stated: h.HTTP().Limits.Release > 0,
		AssayGrows: h.HTTP().Subscribe.Given(), // the masker learns a token of each stream
	}
	for _, v := range visits {
		server.Cycles = append(server.Cycles, leak.Cycle{
			ID: v.id, Each: v.each, Plural: "clients", AtOnce: atOnce, Round: v.round,
			Play: func(n int, present func()) (int, error) {
				came := 0
				played, err := h.inBatch(n, func(b *history) (played int) {
					came, played = v.play(b, n, present)
					return played
				})
				if err == nil && came > 0 && played == 0 {
					err = leak.NotReached("the server has evicted no client")
				}
				return played, err
			},
			Control: func(calls, n int) error {
				_, err := h.inBatch(calls+n, func(b *history) int { v.control(b, calls, n); return 0 })
				return err
			},
		})
	}
	if h.has(hasPublish) {
		server.Stir = func() error {
			// A write to a client that has left succeeds once. A server that refuses events is stirred no more, and loses nothing by it.
			_, _ = h.inBatch(2, func(b *history) int { b.publish(2); return 0 })
			return nil
		}
	}
	return server
}

// inBatch runs play in the session of h, with a history that is thrown away afterwards.
func (h *history) inBatch(n int, play func(*history) int) (int, error) {
	return leak.Batch(h.T.T, n, func(t *conformance.T) int {
		w, session := wire.NewT(t), *h.session
		session.T = w
		b := newHistoryIn(w, &session)
		b.unmonitored, b.Heavy = true, true
		return play(b)
	})
}

// play returns how many clients the server has served, and how many of those have got into the situation.
func (v visit) play(h *history, n int, present func()) (came, played int) {
	var lastID string
	if v.before != nil {
		lastID = v.before(h)
	}
	var clients []*subscriber
	open := func() {
		for range n {
			s := h.open("client", lastID, "identity")
			if lastID != "" {
				s.Conn.HoldAfter(longestHead)
			} else if h.known.headAtOnce {
				s.until(h.Reply(), s.answered) // or they would overflow a short listen queue
			}
			clients = append(clients, s)
		}
	}
	if v.narrow {
		leak.Narrowly(h.T.T, open)
	} else {
		open()
	}
	served := h.served(clients)
	present()
	if played = len(served); v.stay != nil && played > 0 {
		played = v.stay(h, served)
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
func (h *history) served(clients []*subscriber) []*subscriber {
	if clients[0].request.After == "" && h.has(hasPublish) {
		first := h.last + 1
		clients[len(clients)-1].sync()
		return slices.DeleteFunc(slices.Clone(clients), func(s *subscriber) bool {
			return s.Resp.Status >= 300 || !s.reaches(first, h.Timing().Quiet/10) && !s.sync()
		})
	}
	// A server that waits for one stalled client answers no other, so only the first gets the whole deadline.
	within := h.Reply() + h.known.delay
	return slices.DeleteFunc(slices.Clone(clients), func(s *subscriber) bool {
		answered := s.until(within, s.answered)
		if within = h.Timing().Quiet + h.known.delay; !answered {
			within = 0
		}
		return !answered || s.Resp.Status != http.StatusOK
	})
}

// control has one reader that keeps up, since a server may store an event only if somebody listens.
func (v visit) control(h *history, calls, n int) {
	if !h.has(hasPublish) {
		return
	}
	if v.before == nil {
		defer h.subscribePlain("reader").Close()
	}
	for range calls {
		if v.before != nil {
			v.before(h)
		}
		if v.stay != nil {
			v.stay(h, nil)
		}
		h.publish(n)
	}
}

// fillNarrow publishes enough to fill narrow connections, in at most so many events. A server that refuses large ones gets small ones.
// It returns false if the server has stopped answering, as one does that makes the publisher wait for its slowest reader.
func (h *history) fillNarrow(mostEvents int) (answers bool) {
	const small = 2000
	defer func() { h.AnswerWithin = 0 }()
	padding := h.padding("s", leak.FloodMessage)
	for sent, events := 0, 0; sent < leak.Flood && events < mostEvents; events++ {
		began := time.Now()
		switch o := h.offer("", padding); {
		case o.accepted:
			sent += len(padding)
			h.AnswerWithin = max(h.AnswerWithin, h.Timing().Quiet, 5*time.Since(began))
		case o.unanswered && sent > 0:
			return false
		case len(padding) > small:
			padding = padding[:small]
		default:
			h.Unsupported("events of %d octets are refused: %s", len(padding), o.answer)
		}
	}
	return true
}

// stallAndFill stops the clients' reading, and returns what fillNarrow does.
func (h *history) stallAndFill(clients []*subscriber) (answers bool) {
	for _, s := range clients {
		s.hold()
	}
	answers = h.fillNarrow(backlog)
	h.Sleep(h.known.delay + h.Timing().Quiet/20)
	return answers
}

func leaveUnread(h *history, clients []*subscriber) int {
	h.stallAndFill(clients)
	return len(clients)
}

// getEvicted counts the clients whose stream the server ends once they have fallen far behind.
func getEvicted(h *history, clients []*subscriber) (evicted int) {
	if !h.stallAndFill(clients) {
		return 0 // the server waits for them
	}
	spare, events := casecontext.LimitsOf(h.Context()).Spare, backlog
	if spare > 0 {
		events = h.HTTP().LimitsOrDefaults().Events
	}
	within := 3 * h.Timing().Quiet
	if spare > 0 || casecontext.CaseOf(h.Context()).Expected {
		within = h.timeLeft()
	}
	for start := time.Now(); events > 0 && time.Since(start) < within; events-- {
		h.publish(1)
	}
	for i, s := range clients {
		s.release()
		if s.until(h.Timing().Quiet/3, func() bool { return s.ended() || s.newest >= h.last }); s.ended() {
			evicted++
		} else if evicted == 0 && i > 0 {
			break // reading them all would take long
		}
	}
	return evicted
}

// missEvents leaves large events in the replay buffer, and returns the id before them.
func missEvents(h *history) (lastID string) {
	s := h.subscribePlain("earlier")
	s.Close()
	h.fillNarrow(max(1, h.known.depth-1))
	return s.events[s.newest].LastID
}
