package wire

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/internal/variation"
)

// A setting that cannot matter in a session must not change its outcome. So a session gets the headers of its settings on the way out,
// and is judged as it is without them. Whether they can matter shows only as it goes on. A session that breaks a condition of one of
// its settings shows nothing.

// settings are those of one session, with what their conditions have to know of it.
type settings struct {
	s    *T
	all  []scenario.Setting
	used func(scenario.Setting) // may be nil
	// accepted is false in the session that finds out whether the target accepts a setting.
	accepted bool

	added         map[string][]Header // by command
	places        map[string]*settingPlace
	subscriptions []*settingSubscription
	connects      map[*Conn][]Header // what each CONNECT has got
	gone          map[*Conn]bool     // by DISCONNECT
	everywhere    []string           // the names of the settings in frames without a destination
	broken        string             // why the session shows nothing
}

// A settingPlace is a destination of such a session.
type settingPlace struct {
	settings             []string // the names of those that its frames have got
	senders, subscribers map[*Conn]bool
	sent, delivered      int
	needsAcks            bool
}

type settingSubscription struct {
	conn            *Conn
	id, destination string
	unsubscribed    bool
	receipt         string // of its UNSUBSCRIBE
	confirmed       bool   // that has come
	// names has the fresh names of each setting that it has got, by the setting's name. Its UNSUBSCRIBE repeats them.
	names map[string]map[string]string
}

// UseSettings gives the frames of the session these settings. Call it before the first connection is opened.
func (s *T) UseSettings(all []scenario.Setting) {
	s.useSettings(all)
	for _, setting := range all {
		if why := s.whyUnusable(s.Version(), setting); why != "" {
			s.settings.breaks(setting, why) // only a replay has such a one
		}
	}
}

func (s *T) useSettings(all []scenario.Setting) {
	if len(all) == 0 {
		return
	}
	s.settings = &settings{
		s: s, all: all, accepted: true, added: map[string][]Header{}, places: map[string]*settingPlace{}, connects: map[*Conn][]Header{},
		gone: map[*Conn]bool{},
	}
	for _, setting := range all {
		for _, h := range setting.Headers("SEND") {
			s.recorder.monitor.Interprets(h.Name.String())
		}
	}
}

// SettingsMatter says why the settings of the session may have changed its outcome; empty if they cannot have.
func (s *T) SettingsMatter() string {
	if s.settings == nil {
		return ""
	}
	return s.settings.broken
}

// An unfitKey names a case that has broken a condition of a setting.
type unfitKey struct{ id, version, setting string }

func (s *T) unfitKey(setting scenario.Setting) unfitKey {
	return unfitKey{casecontext.CaseOf(s.Context()).ID, s.Version(), setting.Text}
}

// useChosenSettings is for a varied case. It does not get a setting again whose condition it has broken.
func (s *T) useChosenSettings() {
	var all []scenario.Setting
	for _, text := range variation.Offered(s.Context(), settingFamily) {
		setting, err := scenario.ParseSetting(text)
		if err != nil || s.whyUnusable(s.Version(), setting) != "" {
			variation.Spoil(s.Context()) // only a replay offers such a one
			continue
		}
		if _, unfit := s.Known.unfit.Load(s.unfitKey(setting)); !unfit {
			all = append(all, setting)
		}
	}
	if s.useSettings(all); all != nil {
		s.settings.used = func(setting scenario.Setting) { variation.Choice(s.Context(), settingFamily+setting.Kind) }
	}
}

func (x *settings) breaks(setting scenario.Setting, why string) {
	x.broken = cmp.Or(x.broken, "it may matter that "+setting.Name()+": "+why)
	if x.used != nil {
		x.s.Known.unfit.LoadOrStore(x.s.unfitKey(setting), true)
		variation.Spoil(x.s.Context())
	}
}

// outgoing returns what is written in place of some bytes.
func (x *settings) outgoing(p *Conn, octets []byte) []byte {
	if x == nil || len(bytes.Trim(octets, "\r\n")) == 0 {
		return octets
	}
	frames := usualFrames(octets, p.Version)
	if frames == nil {
		for _, setting := range x.all {
			x.breaks(setting, "a frame is written by hand, and so lacks its headers")
		}
		return octets
	}
	var out []byte
	for _, f := range frames {
		if destination := f.Get("destination"); destination == "" || destination != x.s.sink {
			x.change(p, f)
		}
		out = f.Append(out, p.Version)
	}
	return out
}

func (x *settings) change(p *Conn, f *Frame) {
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
			x.breaks(setting, why)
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

func needsAcks(subscribe *Frame) bool { return cmp.Or(subscribe.Get("ack"), "auto") != "auto" }

// concerns reports whether the frames for a destination get a setting.
func (x *settings) concerns(setting scenario.Setting, destination string) bool {
	switch {
	case !x.isKnown(destination):
		return true // see objection
	case setting.Needs(scenario.Queues):
		return x.s.isQueue(destination) && x.s.Has(Queues)
	case setting.Needs(scenario.Topics):
		return !x.s.isQueue(destination) && x.s.Has(Topics)
	}
	return true
}

// isKnown reports whether a destination is a queue or a topic as the profile spells them.
func (x *settings) isKnown(destination string) bool {
	name := generatedName.FindString(destination)
	if generatedKind(destination) == "t" {
		return destination == x.s.Section().TopicName(name)
	}
	return name != "" && destination == x.s.Section().QueueName(name)
}

// objection says which condition of a setting the next frame breaks; empty if none.
func (x *settings) objection(setting scenario.Setting, p *Conn, f *Frame) string {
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

func (x *settings) place(destination string) *settingPlace {
	if x.places[destination] == nil {
		x.places[destination] = &settingPlace{senders: map[*Conn]bool{}, subscribers: map[*Conn]bool{}}
	}
	return x.places[destination]
}

func (x *settings) lives(sub *settingSubscription) bool {
	how, _ := sub.conn.Socket.Ending()
	return !sub.unsubscribed && !x.gone[sub.conn] && how == conformance.Open
}

// subscription returns the open one with an id, or without an id that to a destination; nil if there is none.
func (x *settings) subscription(p *Conn, id, destination string) *settingSubscription {
	for _, sub := range x.subscriptions {
		if sub.conn == p && !sub.unsubscribed && (id != "" && sub.id == id || id == "" && sub.destination == destination) {
			return sub
		}
	}
	return nil
}

// add gives a frame the headers of a setting. It makes up the names that names lacks.
func (x *settings) add(f *Frame, setting scenario.Setting, destination string, names map[string]string) {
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
		h := Header{Name: written.Name.Expand(value), Value: written.Value.Expand(value)}
		if own, has := f.Lookup(h.Name); has && own != h.Value {
			x.breaks(setting, "a frame has another value for "+h.Name)
		} else if !has {
			f.With(h.Name, h.Value)
			x.added[f.Command] = appendNew(x.added[f.Command], Header{Name: h.Name})
		}
	}
	if headers == nil {
		return
	}
	if limit := x.s.Known.MaxHeaders; limit > 0 && len(f.Headers) > limit {
		x.breaks(setting, "a frame has more headers than the target is known to take")
	}
	if x.used != nil {
		x.used(setting)
	}
	if destination == "" {
		x.everywhere = appendNew(x.everywhere, setting.Name())
		return
	}
	x.place(destination).settings = appendNew(x.place(destination).settings, setting.Name())
	// What both SEND and SUBSCRIBE have declares the destination.
	for _, h := range setting.Headers("SUBSCRIBE") {
		if name := h.Name.String(); (&scenario.Frame{Headers: setting.Headers("SEND")}).Value(name) != nil && f.Get(name) != "" {
			x.s.Known.declare(destination, Header{Name: name, Value: f.Get(name)})
		}
	}
}

func appendNew[E comparable](list []E, e E) []E {
	if slices.Contains(list, e) {
		return list
	}
	return append(list, e)
}

// follow takes in a frame that has got its headers. sub is the subscription that it makes or ends.
func (x *settings) follow(p *Conn, f *Frame, sub *settingSubscription, added []Header) {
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

// received takes in a frame of the target.
func (x *settings) received(p *Conn, f *Frame) {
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

// isAdded reports whether the frames of a command get a header of that name from a setting.
func (x *settings) isAdded(command, name string) bool {
	return x != nil && slices.Contains(x.added[command], Header{Name: name})
}

// ownHeaders returns those of a written frame that no setting has added.
func (x *settings) ownHeaders(f *Frame) []Header {
	if x == nil {
		return f.Headers
	}
	return slices.DeleteFunc(slices.Clone(f.Headers), func(h Header) bool { return x.isAdded(f.Command, h.Name) })
}

// withoutSettings returns written bytes without the lines that settings have added.
func (x *settings) withoutSettings(written string) string {
	var out strings.Builder
	command := ""
	for line := range strings.Lines(written) {
		switch name, _, isHeader := strings.Cut(line, ":"); {
		case strings.Contains(line, "\x00"):
			command = strings.TrimSpace(line[strings.LastIndexByte(line, 0)+1:])
		case !isHeader && command == "":
			command = strings.TrimSpace(line)
		case x.isAdded(command, name):
			continue
		}
		out.WriteString(line)
	}
	return out.String()
}

// finish sees to what the session leaves on the target, and adds the settings that have met to the coverage of the run.
func (x *settings) finish() {
	if x == nil {
		return
	}
	if x.removeLater(); x.broken != "" || x.s.Context().Err() != nil {
		return
	}
	var together [][]string
	for _, destination := range slices.Sorted(maps.Keys(x.places)) {
		together = append(together, slices.Concat(x.places[destination].settings, x.everywhere))
	}
	casecontext.SearchOf(x.s.Context()).Coverage.Combined(together...)
}
