package scripted

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/cleanup"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// leftovers are what a play of a recording may have left on the broker.
type leftovers struct {
	clients  map[*conn]string // their client-ids
	places   []place
	balance  map[string]int // by destination: what was sent, less what was consumed
	complete bool           // every step has held
}

// A place is a destination, with the headers that reach the same queue or the same durable subscription again.
type place struct {
	client  string
	frame   *wire.Frame
	durable bool
}

var (
	outlasting = regexp.MustCompile(`(?i)durable|persistent|(subscription|subscriber)[-_.]?name`)
	// declaring matches the headers that RabbitMQ wants to be the same in every frame about a queue.
	declaring = regexp.MustCompile(`^(destination|x-.*|durable|auto-delete|exclusive)$`)
	// withholding matches the headers with which a subscription may not get or not consume everything.
	withholding = regexp.MustCompile(`(?i)^(ack|receipt|browser)$|prefetch|window-size`)
)

// connects takes the session of a CONNECTED, or "". That is the name which ActiveMQ Classic gives a client without a client-id, and the
// only way to reach its durable subscriptions again.
func (l *leftovers) connects(p *conn, f *wire.Frame, session string) {
	if l.clients == nil {
		l.clients = map[*conn]string{}
	}
	l.clients[p] = cmp.Or(f.Get("client-id"), session)
}

func (l *leftovers) subscribes(p *conn, f *wire.Frame) {
	durable := !strings.HasPrefix(f.Get("destination"), "/queue/") &&
		slices.ContainsFunc(f.Headers, func(h wire.Header) bool { return outlasting.MatchString(h.Name) && h.Value != "false" })
	again := wire.NewFrame("SUBSCRIBE")
	again.Headers = slices.DeleteFunc(slices.Clone(f.Headers), func(h wire.Header) bool {
		return withholding.MatchString(h.Name) || h.Name == "selector" && !durable
	})
	if !durable {
		l.add(place{frame: again.Without("id").With("id", "1")})
		return
	}
	l.add(place{client: l.clients[p], frame: again, durable: true})
}

func (l *leftovers) sends(f *wire.Frame, st *scenario.Step) {
	// A list or a pattern may reach the queues of others, and the address for replies is another step's.
	if st.Uses() != nil || strings.ContainsAny(f.Get("destination"), ",*>#") {
		return
	}
	l.balance[f.Get("destination")]++
	subscribe := wire.NewFrame("SUBSCRIBE", "id", "1")
	for _, h := range f.Headers {
		if declaring.MatchString(h.Name) {
			subscribe.With(h.Name, h.Value)
		}
	}
	l.add(place{frame: subscribe})
}

func (l *leftovers) add(p place) {
	if !slices.ContainsFunc(l.places, func(other place) bool {
		same := func(name string) bool { return other.frame.Get(name) == p.frame.Get(name) }
		return other.durable == p.durable && same("destination") && same("x-queue-name") && (!p.durable || other.client == p.client && same("id"))
	}) {
		l.places = append(l.places, p)
	}
}

// planned returns all that a whole play could leave.
func (r *replay) planned() *leftovers {
	l, conns := &leftovers{balance: map[string]int{}}, map[string]*conn{}
	for i, st := range r.scenario.Steps {
		if st.Do != scenario.Send || st.Uses() != nil {
			continue
		}
		conns[st.Of] = cmp.Or(conns[st.Of], &conn{})
		switch f := r.frame(nil, st.Frame); f.Command {
		case "CONNECT", "STOMP":
			l.connects(conns[st.Of], f, "")
		case "SUBSCRIBE":
			l.subscribes(conns[st.Of], f)
		case "SEND":
			l.sends(f, &r.scenario.Steps[i])
		}
	}
	return l
}

// leave closes the connections, and has the rest removed at the end of the run.
func (r *replay) leave() {
	for _, p := range r.conns {
		if !p.closed {
			p.TakeRefusal()
			p.Close()
		}
	}
	l := r.left
	holdsMessages := !l.complete
	for _, n := range l.balance {
		holdsMessages = holdsMessages || n > 0
	}
	l.places = slices.DeleteFunc(l.places, func(p place) bool { return !p.durable && !holdsMessages })
	l.clients = nil
	cleanup.Later(r.Context(), func(s *wire.Client) []string {
		if s.Section().RealNames {
			realNames(s.Context()).Lock()
			defer realNames(s.Context()).Unlock()
		}
		return l.remove(check.NewT(s.T))
	})
}

// remove empties the queues and removes the durable subscriptions. It returns those of the latter that the broker has kept.
func (l *leftovers) remove(s *check.T) (remains []string) {
	for _, p := range l.places {
		exists, removed := p.visit(s, true)
		// ActiveMQ Classic removes a durable subscription only while it is not active.
		if exists && !removed {
			if _, removed = p.visit(s, false); !removed {
				remains = append(remains, "the durable subscription to "+p.frame.Get("destination"))
			}
		}
	}
	return remains
}

// visit takes the messages of a place if subscribes is set, and then ends a durable subscription for good. A broker that refuses the
// SUBSCRIBE has refused it in the play too.
func (p place) visit(s *check.T, subscribes bool) (exists, removed bool) {
	s.Try(func(_ context.Context, t *conformance.T) {
		x := &player{T: check.NewT(t), undoes: true}
		c := x.open("cleanup")
		connect := x.ConnectFrame(x.version())
		if p.client != "" {
			connect.Without("client-id").With("client-id", p.client)
		}
		// The broker may not have noticed yet that the client with this id has left.
		exists = p.durable
		if c.Send(connect); c.Await(wire.Is("CONNECTED"), x.Timing().Reply).Frame == nil {
			return
		}
		ask := func(f *wire.Frame) bool { return c.Behind(string(x.encode(c, f))).Frame != nil }
		if subscribes {
			if exists = ask(p.frame); !exists {
				return
			}
			for c.Await(wire.Is("MESSAGE"), x.Timing().Quiet/6).Frame != nil {
				continue
			}
		}
		unsubscribe := wire.NewFrame("UNSUBSCRIBE")
		unsubscribe.Headers = p.frame.Headers
		removed = !p.durable || ask(unsubscribe)
		c.Ask(wire.NewFrame("DISCONNECT"))
	})
	return exists, removed
}

type realNamesKey struct{}

// realNames is held by the one play that uses an application's own destinations.
func realNames(ctx context.Context) *longlock.Mutex {
	return casecontext.Shared[longlock.Mutex](ctx, realNamesKey{})
}
