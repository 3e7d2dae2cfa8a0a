package wire

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/scenario"
)

// declare notes a header with which a setting has declared a destination. A broker may refuse a later frame that lacks it, such as the
// SUBSCRIBE of a cleanup.
func (b *Behaviour) declare(destination string, h Header) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.declared[destination] = appendNew(b.declared[destination], h)
}

// declaration returns the headers that a frame lacks of those with which its destination was declared.
func (s *T) declaration(f *Frame) []Header {
	if s.settings != nil || f.Command != "SEND" && f.Command != "SUBSCRIBE" {
		return nil
	}
	s.Known.mu.Lock()
	defer s.Known.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(s.Known.declared[f.Get("destination")]), func(h Header) bool { return f.Get(h.Name) != "" })
}

func (b *Behaviour) forgetDeclarations() {
	b.mu.Lock()
	defer b.mu.Unlock()
	clear(b.declared)
}

// A lasting subscription is one that may outlive its connection.
type lasting struct {
	id, destination                 string
	connect, subscribe, unsubscribe []Header // beyond the usual ones
}

// remove resumes the subscription and ends it. It uses the broker's highest version: in 1.0, ActiveMQ Classic removes a durable
// subscription only if that has the name of its client.
func (l lasting) remove(s *T) (removed bool) {
	with := func(f *Frame, headers []Header) *Frame {
		f.Headers = append(f.Headers, headers...)
		return f
	}
	s.Try(func(_ context.Context, t *conformance.T) {
		s := NewT(t)
		p := s.Open("cleanup")
		p.Version = slices.Max(s.Known.Versions)
		p.Send(with(s.ConnectFrame(p.Version), l.connect))
		removed = p.Await(Is("CONNECTED"), s.Timing().Reply).Frame != nil &&
			p.Ask(with(NewFrame("SUBSCRIBE", "id", l.id, "destination", l.destination), l.subscribe)).Frame != nil &&
			p.Ask(with(NewFrame("UNSUBSCRIBE", "id", l.id), l.unsubscribe)).Frame != nil
	})
	return removed
}

// removeAtCleanup is for a setting with headers for UNSUBSCRIBE. The session may end before that frame, or the broker refuse it.
func (x *settings) removeAtCleanup(setting scenario.Setting, sub *settingSubscription) {
	spelled := func(command string) (headers []Header) {
		value := func(name string) string { return sub.names[setting.Name()][name] }
		for _, h := range setting.Headers(command) {
			headers = append(headers, Header{Name: h.Name.Expand(value), Value: h.Value.Expand(value)})
		}
		return headers
	}
	l := lasting{cmp.Or(sub.id, "cleanup"), sub.destination, x.connects[sub.conn], spelled("SUBSCRIBE"), spelled("UNSUBSCRIBE")}
	accepted := x.accepted
	x.s.Known.AtCleanup(func(s *T) []string {
		// A broker that refuses the setting has nothing to remove.
		if !l.remove(s) && accepted {
			return []string{"subscriptions for which " + setting.Name()}
		}
		return nil
	})
}

// removeSubscriptionsOf is for a program that was made of a session with settings. Which of its subscriptions last is not known, so
// each one with further headers is ended with those.
func (s *T) removeSubscriptionsOf(r *repro.Repro, values map[string]string) {
	var pairs []string
	for token, value := range values {
		pairs = append(pairs, "{"+token+"}", value)
	}
	connects := map[string][]Header{}
	for _, step := range r.Steps {
		reader := Reader{Version: s.Best()}
		for _, f := range reader.Feed([]byte(strings.NewReplacer(pairs...).Replace(step.Text.Raw())), time.Time{}) {
			usual := s.WithProfile(NewFrame(f.Command, "id", "", "destination", "", "ack", "", "receipt", ""))
			if f.Command == "CONNECT" {
				usual = s.ConnectFrame("")
			}
			further := slices.DeleteFunc(slices.Clone(f.Headers), func(h Header) bool {
				_, has := usual.Lookup(h.Name)
				return has
			})
			if f.Command == "CONNECT" {
				connects[step.Conn] = further
			}
			if f.Command == "SUBSCRIBE" && len(further) > 0 {
				l := lasting{f.Get("id"), f.Get("destination"), connects[step.Conn], further, further}
				s.Known.AtCleanup(func(s *T) []string {
					if l.remove(s) {
						s.Known.Emptied(l.destination)
					}
					return nil
				})
			}
		}
	}
}
