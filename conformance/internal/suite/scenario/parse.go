package scenario

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/files/input"
)

// Parse reads the scenarios of one file. An error names the file, the line and what may have been meant.
func Parse(file string, data []byte, known Vocabulary) ([]*Scenario, error) {
	return parse(file, data, known, new(input.Budget))
}

func parse(file string, data []byte, known Vocabulary, budget *input.Budget) ([]*Scenario, error) {
	p := &parser{
		Vocabulary: known, file: file, budget: budget,
		shared: map[string][]line{}, runs: map[Part]bool{}, byName: map[string][]*Scenario{},
	}
	p.note(1, budget.Spend(len(data)))
	lines := linesOf(data)
	for len(lines) > 0 && p.err == nil {
		end := 1 + slices.IndexFunc(lines[1:], beginsSection)
		if end == 0 {
			end = len(lines)
		}
		p.section(lines[:end], end == len(lines))
		lines = lines[end:]
	}
	if len(p.all) == 0 {
		p.note(1, errExpectsNothing)
	}
	if p.err != nil {
		return nil, p.err
	}
	if first, _, _ := strings.Cut(strings.TrimSpace(lineEnds.Replace(string(data))), "\n"); p.all[0].Name == "" && first[0] == '#' {
		p.all[0].Title = strings.Trim(first, "#. \t")
	}
	return p.all, nil
}

var errExpectsNothing = errors.New(`the scenario expects nothing, so it could not fail; add a line such as: a < MESSAGE "hello"`)

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// linesOf joins a line that ends with a backslash to the next, and leaves out those that are blank or a comment.
func linesOf(data []byte) (lines []line) {
	var joined strings.Builder
	first := 1
	for i, text := range strings.Split(lineEnds.Replace(string(bytes.TrimSuffix(data, []byte("\x1a"))))+"\n", "\n") {
		text, continued := strings.CutSuffix(strings.TrimSpace(text), ` \`)
		if strings.HasPrefix(text, "#") {
			text, continued = "", joined.Len() > 0
		}
		joined.WriteString(text + " ")
		if continued {
			continue
		}
		if l := (line{number: first, rest: joined.String()}); l.peek() != "" {
			lines = append(lines, l)
		}
		joined.Reset()
		first = i + 2
	}
	return lines
}

func beginsSection(l line) bool { return l.peek() == "scenario" || l.peek() == "steps" }

// A parser reads one file.
type parser struct {
	Vocabulary
	file   string
	shared map[string][]line // by the name behind steps
	runs   map[Part]bool     // the repetitions so far
	budget *input.Budget
	byName map[string][]*Scenario
	bytes  int
	read   int // lines, those of each use included
	all    []*Scenario
	err    error

	// Of the present scenario:
	*Scenario
	rule     Rule
	conns    map[string]connState
	captures map[string]bool
	names    map[string]bool
	// beforeFinally holds the steps of a feature while those of its cleanup are read.
	beforeFinally []Step
}

func (p *parser) note(number int, err error) {
	if err != nil && p.err == nil {
		p.err = fmt.Errorf("%s:%d: %w", p.file, number, err)
	}
}

// What a line and a part of a text take in memory beyond their bytes, about.
const (
	lineCost = 1024
	partCost = 64
)

func (p *parser) spend(l *line, bytes int) {
	if err := p.budget.Spend(bytes); err != nil {
		l.fail("%w", err)
	}
}

var sectionName = regexp.MustCompile(`^[a-z0-9][a-z0-9._/-]{0,99}$`)

func (p *parser) section(lines []line, isLast bool) {
	head := lines[0]
	s := &Scenario{File: p.file, Line: head.number}
	if beginsSection(head) {
		keyword := head.word()
		s.Name, s.Title, lines = strings.TrimSuffix(head.word(), ":"), head.prose(), lines[1:]
		if !sectionName.MatchString(s.Name) {
			p.note(s.Line, fmt.Errorf("%s needs a name of lower-case letters, digits and hyphens, as in: %[1]s abort-drops", keyword))
		}
		if keyword == "steps" {
			p.shared[s.Name] = lines
			return
		}
	} else if !isLast {
		p.note(s.Line, errors.New("this line belongs to no scenario; put it behind a line such as: scenario first"))
	}
	p.Scenario, p.rule = s, Rule{Level: Binding}
	p.conns, p.captures, p.names = map[string]connState{}, map[string]bool{}, map[string]bool{}
	p.statements(lines, true)
	p.note(s.Line, p.finishFeature())
	if !s.Model && !slices.ContainsFunc(s.Steps, Step.judges) && (s.Laws == nil || !slices.ContainsFunc(s.Steps, func(st Step) bool { return st.Do == Expect || st.Do == Require })) {
		p.note(s.Line, errExpectsNothing)
	}
	for _, other := range p.byName[s.Name] {
		overlap := s.Versions == nil || other.Versions == nil || slices.ContainsFunc(s.Versions, func(v string) bool { return slices.Contains(other.Versions, v) })
		if overlap {
			p.note(s.Line, fmt.Errorf("line %d has a scenario of this name; two may share one only if their versions differ", other.Line))
		}
	}
	p.all, p.byName[s.Name] = append(p.all, s), append(p.byName[s.Name], s)
}

// judges reports whether the step can fail, or records something.
func (st Step) judges() bool {
	named := slices.ContainsFunc(st.Outcomes, func(o Outcome) bool { return o.Name != "" })
	always := slices.ContainsFunc(st.Outcomes, func(o Outcome) bool { return o.Event == Anything })
	return named || st.Outcomes != nil && st.Rule.Level != Given && (!always || st.Rule.Level == Choice)
}

func (p *parser) statements(lines []line, mayUse bool) {
	const mostLines = 20 * maxSteps
	for _, l := range lines {
		p.read++
		p.spend(&l, lineCost+len(l.rest))
		switch {
		case p.err != nil:
			return
		case l.err != nil:
		case p.read > mostLines:
			l.fail("the file has more than %d lines, counting each use", mostLines)
		case !utf8.ValidString(l.rest) || strings.Contains(l.rest, "\x00"):
			l.fail(`the line is not UTF-8 text; save the file as UTF-8, and write other bytes as "\xNN"`)
		case l.peek() == "use" && !mayUse:
			l.fail("shared steps cannot use others")
		case l.takes("use"):
			name := l.word()
			steps, known := p.shared[name]
			if !known {
				l.unknown(name, "name of earlier steps", slices.Sorted(maps.Keys(p.shared)))
			}
			p.statements(steps, false)
		case p.setting(&l):
		case p.Model:
			p.modelStep(&l)
		default:
			p.step(&l)
		}
		if l.peek() != "" {
			l.fail("%s is left over; a text with spaces needs quotes", shown(l.peek()))
		}
		p.note(l.number, l.err)
	}
}

var keywords = strings.Fields("scenario steps use versions needs transports laws alone as-written rule lax info choice means headline given wait require control " +
	"spelling source uses neutral excludes without-control separate finally restart model recorded over broker-adds left-out")

// setting reads a line that is no step, and reports whether it was one.
func (p *parser) setting(l *line) bool {
	whole := *l
	keyword := l.word()
	if slices.Contains(operators, l.peek()) && (strings.ContainsAny(l.peek(), "<>") || keyword == "over" || keyword == "model") {
		keyword = "" // a connection may have any name
	}
	switch keyword {
	case "versions":
		p.Versions = l.several("version", "1.0", "1.1", "1.2")
	case "needs":
		p.Needs = l.several("feature", p.Options...)
	case "transports":
		p.Transports = l.several("transport", "tcp", "tls", "ws", "wss")
	case "laws":
		for _, law := range l.several("law", p.Vocabulary.Laws...) {
			p.cite(law)
		}
	case "alone":
		p.Alone = true
	case "recorded":
		p.recorded(l)
	case "model":
		p.model(l)
	case "left-out":
		if p.requireRecording(l, keyword) {
			p.Recording.LeftOut = append(p.Recording.LeftOut, omission(l))
		}
	case "over":
		if p.requireRecording(l, keyword) {
			p.Recording.WebSocket = l.oneOf("transport", "tcp", "websocket") == "websocket"
		}
	case "broker-adds":
		for p.requireRecording(l, keyword) && l.peek() != "" && l.err == nil {
			p.Recording.Added = append(p.Recording.Added, l.label("name of a header"))
		}
	case "as-written":
		p.AsWritten = true
	case string(Binding), string(Lax), string(Info), string(Choice):
		p.rule = Rule{Level: Level(keyword), Law: p.law(l), Reason: l.prose()}
	case "means", "headline":
		p.rule.Symptom, p.rule.Detail, p.rule.Certain = "", "", keyword == "headline"
		if !l.atQuote() {
			p.rule.Symptom = l.oneOf("symptom; a headline of your own needs quotes", p.Symptoms...)
		}
		if l.peek() != "" {
			p.rule.Detail = l.label("headline")
		}
	case "spelling", "source", "uses", "neutral", "excludes", "without-control", "separate", "finally":
		p.featureSetting(l, keyword)
	default:
		*l = whole
		return false
	}
	return true
}

func (p *parser) recorded(l *line) {
	if p.Features || p.Model || p.Steps != nil {
		l.fail("recorded stands before the steps of a recording, which assay features takes as --app")
	}
	p.Recording = &Recording{}
	if l.peek() != "" {
		p.Recording.Software = l.label("name of the broker")
	}
}

// releasedRepeats matches the harmless omissions of recordings that were written before a line could say so.
var releasedRepeats = regexp.MustCompile(`^[\d,]+ \w+ like (those that are|one that is) kept$`)

func omission(l *line) Omission {
	o := Omission{Text: l.label("text")}
	o.Harmless = l.takes("harmless") || releasedRepeats.MatchString(o.Text)
	return o
}

func (p *parser) requireRecording(l *line, what string) bool {
	if p.Recording == nil {
		l.fail("%s is for a recording, which begins with the line: recorded", what)
	}
	return p.Recording != nil
}

var lawShape = regexp.MustCompile(`^[A-Za-z]+-[A-Za-z]+-\d+$`)

// law consumes the next word if it looks like the id of a law.
func (p *parser) law(l *line) string {
	if !lawShape.MatchString(l.peek()) {
		return ""
	}
	return l.oneOf("law that assay laws stomp lists", p.Vocabulary.Laws...)
}

func (p *parser) cite(law string) {
	if law != "" && !slices.Contains(p.Scenario.Laws, law) {
		p.Scenario.Laws = append(p.Scenario.Laws, law)
	}
}
