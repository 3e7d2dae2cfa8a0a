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

// A lastingClient is a connection whose subscriptions may outlive it.
type lastingClient struct {
	connect       []Header // beyond the usual ones
	subscriptions []lasting
}

type lasting struct {
	id, destination        string
	subscribe, unsubscribe []Header // beyond the usual ones
}

// remove uses the broker's highest version: in 1.0, ActiveMQ Classic removes a durable subscription only if that has the name of its client.
func (c lastingClient) remove(s *T) (removed bool) {
	with := func(f *Frame, headers []Header) *Frame {
		f.Headers = append(f.Headers, headers...)
		return f
	}
	s.Try(func(_ context.Context, t *conformance.T) {
		s := NewT(t)
		var p *Conn
		failures := 0
		for _, l := range c.subscriptions {
			// Where a client has a name, the UNSUBSCRIBE of any subscription can name the lasting one, which must then not be in use.
			if len(c.connect) > 0 {
				l.subscribe = nil
			}
			if p == nil {
				p = s.Open("cleanup")
				p.Version = slices.Max(s.Known.Versions)
				p.Send(with(s.ConnectFrame(p.Version), c.connect))
				if p.Await(Is("CONNECTED"), s.Timing().Reply).Frame == nil {
					return
				}
			}
			if p.Ask(with(NewFrame("SUBSCRIBE", "id", l.id, "destination", l.destination), l.subscribe)).Frame == nil ||
				p.Ask(with(NewFrame("UNSUBSCRIBE", "id", l.id), l.unsubscribe)).Frame == nil {
				p.Close()
				p, failures = nil, failures+1
			}
		}
		removed = failures == 0
	})
	return removed
}

// removeLater has the subscriptions removed that a setting has made to last, unless the session was seen to do so itself.
func (x *settings) removeLater() {
	for _, setting := range x.all {
		clients := map[*Conn]*lastingClient{}
		for _, sub := range x.subscriptions {
			names := sub.names[setting.Name()]
			if names == nil || setting.Headers("UNSUBSCRIBE") == nil || sub.destination == "" || sub.confirmed && !setting.Needs(scenario.RemovedLater) {
				continue
			}
			spelled := func(command string) (headers []Header) {
				value := func(name string) string { return names[name] }
				for _, h := range setting.Headers(command) {
					headers = append(headers, Header{Name: h.Name.Expand(value), Value: h.Value.Expand(value)})
				}
				return headers
			}
			c := cmp.Or(clients[sub.conn], &lastingClient{connect: x.connects[sub.conn]})
			c.subscriptions = append(c.subscriptions, lasting{cmp.Or(sub.id, "cleanup"), sub.destination, spelled("SUBSCRIBE"), spelled("UNSUBSCRIBE")})
			clients[sub.conn] = c
		}
		accepted := x.accepted
		for _, c := range clients {
			x.s.Known.AtCleanup(func(s *T) []string {
				// A broker that refuses the setting has nothing to remove.
				if !c.remove(s) && accepted {
					return []string{"subscriptions for which " + setting.Name()}
				}
				return nil
			})
		}
	}
}

// removeSubscriptionsOf is for a program that was made of a session with settings. Which of its subscriptions last is not known, so
// each one with further headers is ended with those.
func (s *T) removeSubscriptionsOf(r *repro.Repro, values map[string]string) {
	var pairs []string
	for token, value := range values {
		pairs = append(pairs, "{"+token+"}", value)
	}
	clients := map[string]*lastingClient{}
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
				clients[step.Conn] = &lastingClient{connect: further}
			}
			if c := clients[step.Conn]; c != nil && f.Command == "SUBSCRIBE" && len(further) > 0 {
				c.subscriptions = append(c.subscriptions, lasting{f.Get("id"), f.Get("destination"), further, further})
			}
		}
	}
	for _, c := range clients {
		s.Known.AtCleanup(func(s *T) []string {
			c.remove(s)
			for _, l := range c.subscriptions {
				s.Known.Emptied(l.destination)
			}
			return nil
		})
	}
}
