package setting

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/place"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// A Session is the settings of one session, with what their conditions have to know of it. A nil one has none.
type Session struct {
	s   *place.Names
	all []scenario.Setting
	// chosen says that a varied case has drawn them, which counts as coverage, and is spoilt by a broken condition.
	chosen bool

	Added  map[string][]codec.Header // the names, by command
	Broken string                    // why the session shows nothing
	Unfit  []scenario.Setting        // those whose conditions it has broken

	places        map[string]*settingPlace
	subscriptions []*settingSubscription
	connects      map[*conformance.Conn][]codec.Header // what each CONNECT has got
	gone          map[*conformance.Conn]bool           // by DISCONNECT
	everywhere    []string                             // the names of the settings in frames without a destination
}

// New returns the session of some settings; nil if there are none. chosen says that a varied case has drawn them.
func New(names *place.Names, all []scenario.Setting, chosen bool) *Session {
	if len(all) == 0 {
		return nil
	}
	return &Session{
		s: names, all: all, chosen: chosen, Added: map[string][]codec.Header{}, places: map[string]*settingPlace{},
		connects: map[*conformance.Conn][]codec.Header{}, gone: map[*conformance.Conn]bool{},
	}
}

// A settingPlace is a destination of such a session.
type settingPlace struct {
	settings             []string // the names of those that its frames have got
	senders, subscribers map[*conformance.Conn]bool
	sent, delivered      int
	needsAcks            bool
}

type settingSubscription struct {
	conn            *conformance.Conn
	id, destination string
	unsubscribed    bool
	receipt         string // of its UNSUBSCRIBE
	confirmed       bool   // that has come
	// names has the fresh names of each setting that it has got, by the setting's name. Its UNSUBSCRIBE repeats them.
	names map[string]map[string]string
}

// Breaks says why a setting may matter in the session, which then shows nothing.
func (x *Session) Breaks(setting scenario.Setting, why string) {
	x.Broken, x.Unfit = cmp.Or(x.Broken, "it may matter that "+setting.Name()+": "+why), append(x.Unfit, setting)
	if x.chosen {
		variation.Spoil(x.s.Context())
	}
}

// Outgoing returns what is written in place of some bytes.
func (x *Session) Outgoing(p *conformance.Conn, version string, octets []byte) []byte {
	if x == nil || len(bytes.Trim(octets, "\r\n")) == 0 {
		return octets
	}
	frames := codec.UsualFrames(octets, version)
	if frames == nil {
		for _, setting := range x.all {
			x.Breaks(setting, "a frame is written by hand, and so lacks its headers")
		}
		return octets
	}
	var out []byte
	for _, f := range frames {
		if destination := f.Get("destination"); destination == "" || destination != x.s.ForSync {
			x.change(p, f)
		}
		out = f.Append(out, version)
	}
	return out
}

func (x *Session) change(p *conformance.Conn, f *codec.Frame) {
	own, destination := len(f.Headers), f.Get("destination")
	var sub *settingSubscription
	switch f.Command {
	case "SUBSCRIBE":
		sub = &settingSubscription{conn: p, id: f.Get("id"), destination: destination, names: map[string]map[string]string{}}
	case "UNSUBSCRIBE":
		if sub = x.subscription(p, f.Get("id"), destination); sub == nil {
			return
		}
		sub.unsubscribed, sub.receipt, destination = true, f.Get("receipt"), sub.destination
	case "DISCONNECT":
		x.gone[p] = true
	}
	for _, setting := range x.all {
		if destination != "" && !x.concerns(setting, destination) {
			continue
		}
		if why := x.objection(setting, p, f); why != "" {
			x.Breaks(setting, why)
			if !x.isKnown(destination) {
				continue // the session is not judged, and a setting for topics could declare a queue so that the cleanup cannot empty it
			}
		}
		names := map[string]string{}
		switch {
		case f.Command == "UNSUBSCRIBE" && setting.Needs(scenario.RemovedLater):
			names = nil
		case f.Command == "UNSUBSCRIBE":
			names = sub.names[setting.Name()]
		case f.Command == "SUBSCRIBE" && setting.Needs(scenario.AutoAck) && needsAcks(f):
			names = nil
		case f.Command == "SUBSCRIBE":
			sub.names[setting.Name()] = names
		}
		if names != nil {
			x.add(f, setting, destination, names)
		}
	}
	x.follow(p, f, sub, f.Headers[own:])
}

func needsAcks(subscribe *codec.Frame) bool { return cmp.Or(subscribe.Get("ack"), "auto") != "auto" }

// concerns reports whether the frames for a destination get a setting.
func (x *Session) concerns(setting scenario.Setting, destination string) bool {
	switch {
	case !x.isKnown(destination):
		return true // see objection
	case setting.Needs(scenario.Queues):
		return x.s.IsQueue(destination) && x.s.Has(traits.Queues)
	case setting.Needs(scenario.Topics):
		return !x.s.IsQueue(destination) && x.s.Has(traits.Topics)
	}
	return true
}

// isKnown reports whether a destination is a queue or a topic as the profile spells them.
func (x *Session) isKnown(destination string) bool {
	name := traits.GeneratedName.FindString(destination)
	if traits.GeneratedKind(destination) == "t" {
		return destination == x.s.Section().TopicName(name)
	}
	return name != "" && destination == x.s.Section().QueueName(name)
}

// objection says which condition of a setting the next frame breaks; empty if none.
func (x *Session) objection(setting scenario.Setting, p *conformance.Conn, f *codec.Frame) string {
	if f.Command != "SEND" && f.Command != "SUBSCRIBE" {
		return ""
	}
	destination := f.Get("destination")
	place, sends := x.place(destination), f.Command == "SEND"
	subscribed := slices.ContainsFunc(x.subscriptions, func(sub *settingSubscription) bool { return sub.destination == destination && x.lives(sub) })
	deserted := !subscribed && len(place.subscribers) > 0
	sameID := func(sub *settingSubscription) bool {
		return sub.destination == destination && sub.id == f.Get("id") && !sub.unsubscribed
	}
	switch {
	case !x.isKnown(destination) && slices.ContainsFunc(setting.Conditions, func(c scenario.Condition) bool { return c != scenario.AutoAck }):
		return "the meaning of a destination is not known"
	case !sends && (f.Get("id") == "" || x.subscription(p, f.Get("id"), "") != nil):
		return "a subscription has no id of its own"
	case setting.Needs(scenario.OneSubscriber) && !sends && subscribed:
		return "a destination has two subscribers"
	case setting.Needs(scenario.OthersSend) && (sends && place.subscribers[p] || !sends && place.senders[p]):
		return "a connection sends to a destination that it subscribes to"
	case setting.Needs(scenario.Emptied) && deserted && (sends || place.needsAcks || place.sent > place.delivered):
		return "a destination that has lost its subscriber may hold a message"
	case setting.Needs(scenario.DistinctIDs) && !sends && slices.ContainsFunc(x.subscriptions, sameID):
		return "two subscriptions to a destination have the same id"
	}
	return ""
}

func (x *Session) place(destination string) *settingPlace {
	if x.places[destination] == nil {
		x.places[destination] = &settingPlace{senders: map[*conformance.Conn]bool{}, subscribers: map[*conformance.Conn]bool{}}
	}
	return x.places[destination]
}

func (x *Session) lives(sub *settingSubscription) bool {
	how, _ := sub.conn.Ending()
	return !sub.unsubscribed && !x.gone[sub.conn] && how == conformance.Open
}

// subscription returns the open one with an id, or without an id that to a destination; nil if there is none.
func (x *Session) subscription(p *conformance.Conn, id, destination string) *settingSubscription {
	for _, sub := range x.subscriptions {
		if sub.conn == p && !sub.unsubscribed && (id != "" && sub.id == id || id == "" && sub.destination == destination) {
			return sub
		}
	}
	return nil
}

// add gives a frame the headers of a setting. It makes up the names that names lacks.
func (x *Session) add(f *codec.Frame, setting scenario.Setting, destination string, names map[string]string) {
	value := func(name string) string {
		if names[name] == "" && scenario.KindOf(name) == "name" {
			names[name] = x.s.Name()
		} else if names[name] == "" {
			names[name] = x.s.Unique("once")
		}
		return names[name]
	}
	headers := setting.Headers(f.Command)
	for _, written := range headers {
		h := codec.Header{Name: written.Name.Expand(value), Value: written.Value.Expand(value)}
		if own, has := f.Lookup(h.Name); has && own != h.Value {
			x.Breaks(setting, "a frame has another value for "+h.Name)
		} else if !has {
			f.With(h.Name, h.Value)
			x.Added[f.Command] = AppendNew(x.Added[f.Command], codec.Header{Name: h.Name})
		}
	}
	if headers == nil {
		return
	}
	if limit := x.s.Known.MaxHeaders; limit > 0 && len(f.Headers) > limit {
		x.Breaks(setting, "a frame has more headers than the target is known to take")
	}
	if x.chosen {
		variation.Choice(x.s.Context(), Family+setting.Kind)
	}
	if destination == "" {
		x.everywhere = AppendNew(x.everywhere, setting.Name())
		return
	}
	x.place(destination).settings = AppendNew(x.place(destination).settings, setting.Name())
	// What both SEND and SUBSCRIBE have declares the destination.
	for _, h := range setting.Headers("SUBSCRIBE") {
		if name := h.Name.String(); (&scenario.Frame{Headers: setting.Headers("SEND")}).Value(name) != nil && f.Get(name) != "" {
			x.s.Declare(destination, codec.Header{Name: name, Value: f.Get(name)})
		}
	}
}

func AppendNew[E comparable](list []E, e E) []E {
	if slices.Contains(list, e) {
		return list
	}
	return append(list, e)
}

// follow takes in a frame that has got its headers. sub is the subscription that it makes or ends.
func (x *Session) follow(p *conformance.Conn, f *codec.Frame, sub *settingSubscription, added []codec.Header) {
	switch f.Command {
	case "CONNECT", "STOMP":
		x.connects[p] = added
	case "SEND":
		place := x.place(f.Get("destination"))
		place.senders[p] = true
		place.sent++
	case "SUBSCRIBE":
		place := x.place(sub.destination)
		place.subscribers[p], place.needsAcks = true, place.needsAcks || needsAcks(f)
		x.subscriptions = append(x.subscriptions, sub)
	}
}

// Received takes in a frame of the target.
func (x *Session) Received(p *conformance.Conn, f *codec.Frame) {
	if x == nil {
		return
	}
	for _, sub := range slices.Backward(x.subscriptions) {
		switch {
		case sub.conn != p:
		case f.Command == "RECEIPT" && sub.receipt != "" && sub.receipt == f.Get("receipt-id"):
			sub.confirmed = true
		case f.Command == "MESSAGE" && sub.id == f.Get("subscription"):
			x.place(sub.destination).delivered++
			return
		}
	}
}

// Combined returns, for each destination, the names of the settings that have met there.
func (x *Session) Combined() (together [][]string) {
	for _, destination := range slices.Sorted(maps.Keys(x.places)) {
		together = append(together, slices.Concat(x.places[destination].settings, x.everywhere))
	}
	return together
}

// Family and the kind of a setting make the family of a need for it, and the name of its dimension.
const Family = "the setting "

// ByKind groups settings, in the order in which their kinds first appear.
func ByKind(all []scenario.Setting) (kinds [][]scenario.Setting) {
	for _, setting := range all {
		at := slices.IndexFunc(kinds, func(kind []scenario.Setting) bool { return kind[0].Kind == setting.Kind })
		if at < 0 {
			at, kinds = len(kinds), append(kinds, nil)
		}
		kinds[at] = append(kinds[at], setting)
	}
	return kinds
}
