package scenario

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/files/input"
)

// A Setting is a neutral form of a feature: headers that cannot change the outcome of a session which meets its conditions.
type Setting struct {
	// Text is its line behind the keyword, from which [ParseSetting] makes it again.
	Text string
	// Kind is shared by the settings that are about the same thing. No session has two of one kind.
	Kind       string
	Label      string
	Frames     []Frame // the headers, by command
	Conditions []Condition
}

// A Condition says when a setting is neutral.
type Condition string

// These say which frames get a setting.
const (
	Queues  Condition = "queue"
	Topics  Condition = "topic"
	AutoAck Condition = "auto-ack" // only the subscriptions that need no ACK
)

// RemovedLater keeps the headers for UNSUBSCRIBE to the cleanup, for a broker that removes no subscription which is in use.
const RemovedLater Condition = "removed-later"

// These have to hold for each destination that gets a setting.
const (
	OneSubscriber Condition = "one-subscriber" // at a time
	OthersSend    Condition = "others-send"    // no connection both subscribes and sends
	// Emptied holds if all that was sent has been delivered without the need for an ACK whenever the last subscriber leaves, and
	// nothing is sent until the next one has come.
	Emptied Condition = "emptied"
	// DistinctIDs holds if the id of a subscription is used again only after its UNSUBSCRIBE, on whichever connection.
	DistinctIDs Condition = "distinct-ids"
)

var conditions = []string{
	string(Queues), string(Topics), string(AutoAck), string(OneSubscriber), string(OthersSend), string(Emptied), string(DistinctIDs),
	string(RemovedLater),
}

// Name completes "when" in a headline.
func (s Setting) Name() string { return s.Frames[0].Command + " has " + s.Label }

// Needs reports whether the setting has that condition.
func (s Setting) Needs(c Condition) bool { return slices.Contains(s.Conditions, c) }

// Headers returns those that it adds to the frames of a command.
func (s Setting) Headers(command string) []Header {
	return (&Spelling{Slots: [][]Frame{s.Frames}}).Headers(Frame{Command: command, Slot: 1})
}

// Meets reports whether one destination can have both settings.
func (s Setting) Meets(other Setting) bool {
	for _, f := range s.Frames {
		for _, h := range f.Headers {
			if (&Frame{Headers: other.Headers(f.Command)}).Value(h.Name.String()) != nil {
				return false
			}
		}
	}
	return s.Kind != other.Kind && !(s.Needs(Queues) && other.Needs(Topics)) && !(s.Needs(Topics) && other.Needs(Queues))
}

// Takes reports whether the settings of a kind are neutral in the steps of the feature.
func (f Feature) Takes(kind string) bool {
	return !slices.Contains(f.Excluded, kind) && !slices.ContainsFunc(f.Settings, func(s Setting) bool { return s.Kind == kind })
}

// ParseSetting reads the Text of a setting.
func ParseSetting(text string) (Setting, error) {
	p := &parser{Scenario: &Scenario{}, runs: map[Part]bool{}, budget: new(input.Budget), names: map[string]bool{}}
	l := &line{rest: text}
	s := p.neutral(l)
	return s, l.err
}

// SettingsOf returns the settings of some features, each once.
func SettingsOf(features []*Scenario) (all []Setting, err error) {
	for _, sc := range features {
		for _, s := range sc.Settings {
			switch i := slices.IndexFunc(all, func(other Setting) bool { return other.Name() == s.Name() }); {
			case i < 0:
				all = append(all, s)
			case all[i].Text != s.Text:
				return nil, fmt.Errorf("%s:%d: another neutral line has the label %q", sc.File, sc.Line, s.Label)
			}
		}
	}
	return all, nil
}

// ofSTOMP are the headers whose meaning the checks rely on.
var ofSTOMP = strings.Fields("accept-version host login passcode heart-beat destination id ack receipt transaction message-id subscription content-length")

func (p *parser) neutral(l *line) (s Setting) {
	whole := l.rest
	if s.Kind = settingKind(l); !l.atQuote() {
		l.fail(`a kind and a label come first, as in: neutral prefetch "prefetch-count:1" SUBSCRIBE prefetch-count:1 when auto-ack`)
	}
	s.Label = l.label("label")
	for s.Frames == nil || l.peek() != "" && l.peek() != "when" {
		f := p.spelledFrame(l)
		if !slices.Contains(clientCommands, f.Command) || s.Headers(f.Command) != nil {
			l.fail("a setting names each of its commands once, and only those of a client")
		}
		for _, h := range f.Headers {
			if slices.Contains(ofSTOMP, h.Name.String()) {
				l.fail("STOMP gives %s a meaning, so it cannot be neutral", h.Name)
			}
			for _, part := range slices.Concat(h.Name, h.Value) {
				if kind := KindOf(part.Name); part.Name != "" && kind != "unique" && kind != "name" {
					l.fail("a setting can have {unique} and {name}, and not {%s}", part.Name)
				}
			}
		}
		s.Frames = append(s.Frames, f)
	}
	if l.takes("when") {
		for s.Conditions == nil || l.peek() != "" {
			s.Conditions = append(s.Conditions, Condition(l.oneOf("condition", conditions...)))
		}
	}
	if s.Needs(Queues) && s.Needs(Topics) {
		l.fail("no destination is both a queue and a topic; leave both out for a setting that suits either")
	}
	s.Text = strings.TrimSpace(strings.TrimSuffix(whole, l.rest))
	return s
}

func settingKind(l *line) string {
	kind := l.peek()
	if !sectionName.MatchString(kind) || strings.Contains(kind, "/") {
		l.fail("the kind of setting is missing: a word of lower-case letters, digits and hyphens, such as prefetch")
	}
	return l.word()
}
