package scenario

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/result"
)

// A Feature is what a scenario has in addition if it describes one (docs/scenarios-reference.md).
type Feature struct {
	// Spellings has at least one, which has no name if the file states none.
	Spellings []Spelling
	// Uncontrolled says that the scenario is not played without the feature.
	Uncontrolled bool
	// Separate says that one spelling is no substitute for another, so that each counts as a feature.
	Separate bool
	// Cleanup removes what the steps have left on the broker.
	Cleanup []Step
	// Settings are its neutral forms, which other sessions get.
	Settings []Setting
	// Excluded are the kinds of setting that are not neutral in its steps, besides those of its own.
	Excluded []string
}

// A Spelling is one way to ask for a feature.
type Spelling struct {
	Label  string // as reports show it
	Name   string // the label as a part of an id
	Source string
	Uses   []string // nil: as its headers say
	// Slots has the headers for the frames with {spelling}, with {spelling2} and so on.
	Slots [][]Frame
}

// Headers returns those that a frame gets; none if s is nil.
func (s *Spelling) Headers(f Frame) []Header {
	if s == nil || f.Slot == 0 || f.Slot > len(s.Slots) {
		return nil
	}
	for _, spelled := range s.Slots[f.Slot-1] {
		if spelled.Command == f.Command || spelled.Command == "CONNECT" && f.Command == "STOMP" {
			return spelled.Headers
		}
	}
	return nil
}

// Spelled returns the steps as they are played with a spelling. With nil they are those of the control.
func Spelled(steps []Step, s *Spelling) (played []Step) {
	spell := func(f Frame) Frame {
		added := s.Headers(f)
		replaced := func(h Header) bool {
			return slices.ContainsFunc(added, func(a Header) bool { return a.Name.String() == h.Name.String() })
		}
		f.Headers = append(slices.DeleteFunc(slices.Clone(f.Headers), replaced), added...)
		return f
	}
	for _, st := range steps {
		if st.OfFeature && (s == nil || st.Frame.Slot > 0 && s.Headers(st.Frame) == nil) {
			continue
		}
		st.Frame, st.Outcomes = spell(st.Frame), slices.Clone(st.Outcomes)
		for i := range st.Outcomes {
			st.Outcomes[i].Frame = spell(st.Outcomes[i].Frame)
		}
		played = append(played, st)
	}
	return played
}

// Restarts reports whether the scenario restarts the broker.
func (sc *Scenario) Restarts() bool {
	return slices.ContainsFunc(sc.Steps, func(st Step) bool { return st.Do == Restart })
}

// Harms returns those of the outcomes that are marked with one, by their names.
func (sc *Scenario) Harms() map[string]result.Harm {
	harms := map[string]result.Harm{}
	for _, st := range sc.Steps {
		for _, o := range st.Outcomes {
			if o.Harm != "" {
				harms[o.Name] = o.Harm
			}
		}
	}
	return harms
}

// harm reads the mark that may follow the name of an outcome.
func (p *parser) harm(l *line) result.Harm {
	for _, harm := range []result.Harm{result.HarmLoses, result.HarmRemoves, result.HarmDuplicates, result.HarmReorders} {
		if p.takesOfFeature(l, string(harm)) {
			return harm
		}
	}
	return ""
}

const maxSpellings = 16

func (p *parser) requireFeatures(l *line, word string) {
	if !p.Features {
		l.fail("%s is for a feature; pass this file to assay features, or as --features", word)
	}
}

func (p *parser) takesOfFeature(l *line, word string) bool {
	taken := l.takes(word)
	if taken {
		p.requireFeatures(l, word)
	}
	return taken
}

func (p *parser) featureSetting(l *line, keyword string) {
	p.requireFeatures(l, keyword)
	if (keyword == "source" || keyword == "uses") && p.Spellings == nil {
		p.Spellings = []Spelling{{}}
	}
	switch keyword {
	case "spelling":
		p.spelling(l)
	case "source":
		source := l.word()
		if !strings.HasPrefix(source, "https://") && !strings.HasPrefix(source, "http://") {
			l.fail("source takes the address of a page, which begins with https://")
		}
		p.Spellings[len(p.Spellings)-1].Source = source
	case "uses":
		last := &p.Spellings[len(p.Spellings)-1]
		for last.Uses = []string{}; l.peek() != ""; {
			last.Uses = append(last.Uses, l.label("entry"))
		}
	case "neutral":
		p.Settings = append(p.Settings, p.neutral(l))
	case "excludes":
		for p.Excluded = append(p.Excluded, settingKind(l)); l.peek() != ""; {
			p.Excluded = append(p.Excluded, settingKind(l))
		}
	case "without-control":
		p.Uncontrolled = true
	case "separate":
		p.Separate = true
	case "finally":
		if p.beforeFinally != nil || p.Steps == nil {
			l.fail("finally stands once, behind the steps")
		}
		p.beforeFinally, p.Steps = p.Steps, nil
		p.conns, p.captures = map[string]connState{}, map[string]bool{}
	}
}

var (
	symbolsInName = strings.NewReplacer(">", "-gt", "#", "-hash", "*", "-star", "::", "-fqqn-")
	notInSpelling = regexp.MustCompile(`[^a-z0-9]+`)
)

func (p *parser) spelling(l *line) {
	if !l.atQuote() {
		l.fail(`a spelling begins with its label, as in: spelling "prefetch-count" SUBSCRIBE prefetch-count:1`)
	}
	s := Spelling{Label: l.label("label")}
	s.Name = strings.Trim(notInSpelling.ReplaceAllString(symbolsInName.Replace(strings.ToLower(s.Label)), "-"), "-")
	switch {
	case s.Name == "":
		l.fail("the label needs a letter or a digit")
	case len(p.Spellings) > 0 && p.Spellings[0].Name == "":
		l.fail("source and uses stand behind the spelling that they are about")
	case slices.ContainsFunc(p.Spellings, func(other Spelling) bool { return other.Name == s.Name }):
		l.fail("another spelling has this label")
	case len(p.Spellings) == maxSpellings:
		l.fail("a feature has at most %d spellings", maxSpellings)
	}
	for more := true; more; more = l.takes("|") {
		var slot []Frame
		for len(slot) == 0 || l.peek() != "" && l.peek() != "|" {
			slot = append(slot, p.spelledFrame(l))
		}
		s.Slots = append(s.Slots, slot)
	}
	p.Spellings = append(p.Spellings, s)
}

// spelledFrame reads a command and its headers.
func (p *parser) spelledFrame(l *line) Frame {
	f := Frame{Command: l.oneOf("command", commands...)}
	for f.Headers == nil || l.peek() != "" && l.peek() != "|" && l.peek() != "when" && !slices.Contains(commands, l.peek()) {
		word := l.peek()
		name := p.text(l, ":", false)
		rest, named := strings.CutPrefix(l.rest, ":")
		if !named {
			l.fail("%s is no header; write name:value", shown(word))
			break
		}
		l.rest = rest
		f.Headers = append(f.Headers, p.header(l, name, false))
	}
	return f
}

var slotWord = regexp.MustCompile(`^\{spelling([2-9]?)\}$`)

func (p *parser) slot(l *line) int {
	n, _ := strconv.Atoi(slotWord.FindStringSubmatch(l.word())[1]) // 0 without a digit
	p.requireFeatures(l, "{spelling}")
	return max(1, n)
}

func (p *parser) restart(l *line) {
	p.requireFeatures(l, "restart")
	if p.Restarts() || p.beforeFinally != nil {
		l.fail("a feature restarts the broker once, before finally")
	}
	for name := range p.conns {
		p.conns[name] = closed
	}
}

// finishFeature checks what only the whole scenario shows.
func (p *parser) finishFeature() error {
	if p.beforeFinally != nil {
		p.Steps, p.Cleanup, p.beforeFinally = p.beforeFinally, p.Steps, nil
	}
	if !p.Features {
		return nil
	}
	if p.Spellings == nil {
		p.Spellings = []Spelling{{}}
	}
	var slotted []Frame
	for _, st := range p.Steps {
		slotted = append(slotted, st.Frame)
		for _, o := range st.Outcomes {
			slotted = append(slotted, o.Frame)
		}
	}
	slotted = slices.DeleteFunc(slotted, func(f Frame) bool { return f.Slot == 0 })
	if p.Spellings[0].Name == "" {
		if len(slotted) > 0 {
			return errors.New("a frame has {spelling}, and the scenario has no spelling line")
		}
		p.Uncontrolled = p.Uncontrolled || !slices.ContainsFunc(p.Steps, func(st Step) bool { return st.OfFeature })
	}
	for _, s := range p.Spellings {
		if s.Name != "" && !slices.ContainsFunc(slotted, func(f Frame) bool { return s.Headers(f) != nil }) {
			return fmt.Errorf("no step takes the spelling %q; add {spelling} to its %s", s.Label, s.Slots[0][0].Command)
		}
		if err := usesOnlyWhatItHas(Spelled(p.Steps, &s)); err != nil {
			return err
		}
	}
	if p.Uncontrolled {
		return nil
	}
	return usesOnlyWhatItHas(Spelled(p.Steps, nil))
}

// usesOnlyWhatItHas refuses a step that needs the connection or the capture of one that was left out.
func usesOnlyWhatItHas(steps []Step) error {
	open := map[string]bool{"": true}
	for _, st := range steps {
		if st.OfFeature && st.Capture != "" {
			return fmt.Errorf("line %d begins with + and captures a frame, which the control would lack", st.Line)
		}
		if st.Do == Send || st.Do == Open {
			open[st.Of] = true
		}
		if !open[st.Of] && st.Do != Inspect && st.Do != Require && st.Do != Control {
			return fmt.Errorf("line %d uses the connection %s, which only a line with + opens; open it with: %[2]s > CONNECT", st.Line, st.Of)
		}
	}
	return nil
}
