package probe

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func leave(d traits.Departure, p *wire.Conn) {
	if d.Unsubscribes {
		p.Send(wire.NewFrame("UNSUBSCRIBE", "id", "1"))
	}
	if d.Disconnects {
		p.Send(wire.NewFrame("DISCONNECT"))
	}
	if d.Closes {
		p.Close()
	}
}

// An attempt is one new subscriber of a destination.
type attempt struct {
	Subscriber *wire.Conn // nil: the target opens no session
	Works      bool
	Refusal    string
}

// Attempt is quick on a target that works. Its SEND may overtake the SUBSCRIBE and be refused for that, so a failure is tried again slowly.
// former is the previous subscriber, if there is one: a target that still delivers to it has another fault.
func Attempt(s *wire.Client, name string, former *wire.Conn) attempt {
	a := attemptWithin(s, name, former, 0, s.Timing().Quiet)
	if a.Works || a.Subscriber == nil {
		return a
	}
	leave(traits.ByDisconnect, a.Subscriber)
	return attemptWithin(s, name, former, s.Timing().Quiet, s.Timing().Reply)
}

func attemptWithin(s *wire.Client, name string, former *wire.Conn, pause, within time.Duration) attempt {
	sender, subscriber := s.TrySession("sender"), s.TrySession("subscriber")
	if sender == nil || subscriber == nil {
		return attempt{}
	}
	defer sender.Close()
	a := attempt{Subscriber: subscriber}
	subscriber.Send(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", name, "ack", "auto"))
	subscriber.Ends(pause)
	body := s.Unique("m")
	ours := func(f *wire.Frame) bool { return f.Command == "MESSAGE" && strings.Contains(string(f.Body), body) }
	// One message would not do, since a queue may give some to a subscriber whose leaving it has not noticed.
	interval := max(within/30, 4*s.Timing().RTT) // more would pile up on a slow target
	for deadline := time.Now().Add(within); !a.Works && a.Refusal == "" && time.Now().Before(deadline) && s.Context().Err() == nil; {
		sender.Deliver(name, body)
		a.Works = subscriber.Watch(wire.Is("MESSAGE"), interval) != nil || former != nil && former.Drain(ours) != nil
		a.Refusal = cmp.Or(subscriber.Refusal(), sender.Refusal())
	}
	return a
}

// A StoppageSearch is what [FindStoppages] has seen.
type StoppageSearch struct {
	Found     []traits.Stoppage // the first of each kind of destination
	Outlasted bool              // some destination has delivered after a subscriber had left
	NoSession bool              // a subscriber could not connect, so its destination was not tried to the end
}

// FindStoppages has one subscriber after another come to each destination and leave it. earlier is how one has left them all after a
// delivery; nil: they are new.
func FindStoppages(s *wire.Client, names [2][]string, earlier *traits.Departure) (seen StoppageSearch) {
	left, formers := map[string]*traits.Departure{}, map[string]*wire.Conn{}
	for _, name := range slices.Concat(names[:]...) {
		left[name] = earlier
	}
	for round, way := range []traits.Departure{traits.ByUnsubscribe, traits.ByDisconnect, traits.ByClose, traits.ByDisconnect} {
		if round > 0 {
			time.Sleep(s.Timing().Quiet) // a target may remove a destination a moment later
		}
		for k := range names {
			way := way
			if way == traits.ByClose && traits.PlaceKind(k) == traits.QueueKind {
				way = traits.ByDisconnect // a queue that overlooks a close has a case of its own
			}
			for _, name := range names[k] {
				a := Attempt(s, name, formers[name])
				if former := formers[name]; former != nil {
					leave(traits.ByDisconnect, former)
				}
				if a.Subscriber != nil && !a.Works {
					leave(traits.ByDisconnect, a.Subscriber)
					if left[name] != nil {
						seen.Found = append(seen.Found, traits.Stoppage{Name: name, Kind: traits.PlaceKind(k), After: *left[name], Refusal: a.Refusal})
					}
				}
				if !a.Works {
					names[k], seen.NoSession = nil, seen.NoSession || a.Subscriber == nil
					break
				}
				seen.Outlasted = seen.Outlasted || left[name] != nil
				leave(way, a.Subscriber)
				left[name], formers[name] = &way, nil
				if !way.Closes {
					formers[name] = a.Subscriber
				}
			}
		}
	}
	return seen
}
