package scenario

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Format writes the title, the recording's lines and the steps, so that [Parse] reads them back. It leaves out rules and other settings.
func (sc *Scenario) Format() string {
	var lines []string
	if sc.Title != "" {
		lines = append(lines, "# "+sc.Title)
	}
	if r := sc.Recording; r != nil {
		lines = append(lines, strings.TrimSuffix("recorded "+Literal(r.Software).quoted(), ` ""`))
		if r.WebSocket {
			lines = append(lines, "over websocket")
		}
		if r.Added != nil {
			adds := "broker-adds"
			for _, name := range r.Added {
				adds += " " + Literal(name).quoted()
			}
			lines = append(lines, adds)
		}
		for _, o := range r.LeftOut {
			lines = append(lines, "left-out "+Literal(o.Text).quoted()+map[bool]string{true: " harmless"}[o.Harmless])
		}
		lines = append(lines, "")
	}
	if sc.Model {
		lines = append(lines, "model")
	}
	for _, st := range sc.Steps {
		lines = append(lines, st.String())
	}
	return strings.Join(lines, "\n") + "\n"
}

// String writes the step as a line, without its rule.
func (st Step) String() string {
	who := strings.Join(st.Conns(), ",")
	switch st.Do {
	case Send:
		if st.Unordered {
			return who + " >> " + st.Frame.String() + st.additions()
		}
		return who + " > " + st.Frame.String() + st.additions()
	case Expect:
		return who + " < " + st.expectation()
	case Inspect:
		return who + " has" + st.expectation()
	case Wait:
		if st.Time == (Duration{}) {
			return "watch"
		}
		return "wait " + st.Time.String()
	case Await, Churn, Leave, With, Without:
		return st.modelLine()
	case Open, Sync, Close, HangUp, Reset, Drop:
		return who + " " + map[Action]string{Open: "open", Sync: "sync", Close: "close", HangUp: "hangup", Reset: "reset", Drop: "drop"}[st.Do]
	}
	return st.Source
}

func (st Step) expectation() string {
	var outcomes []string
	for _, o := range st.Outcomes {
		text := string(o.Event)
		if o.Event == "" {
			text = o.Frame.words(o.Frame.Command)
		}
		if o.After > 0 {
			text += " after " + o.After.String()
		}
		outcomes = append(outcomes, text)
	}
	quantities := map[Quantity]string{Some: "some ", No: "no ", AtLeast: fmt.Sprintf("at least %d ", st.Count), AtMost: fmt.Sprintf("at most %d ", st.Count)}
	text := quantities[st.Quantity] + strings.Join(outcomes, " | ")
	if st.Time != (Duration{}) {
		text += " within " + st.Time.String()
	}
	if st.With != "" {
		text += " with " + st.With
	}
	if st.Capture != "" {
		text += " as " + st.Capture
	}
	return text
}

func (d Duration) String() string {
	if d.Deadline == "" {
		return d.Fixed.String()
	}
	return strings.TrimPrefix(fmt.Sprintf("%d*%s", d.Times, d.Deadline), "1*")
}

// String writes a frame that is sent.
func (f Frame) String() string {
	if f.Command == "" {
		return "raw " + f.Body.quoted()
	}
	if f.Pick > 0 {
		return f.words(fmt.Sprint(f.Command, " ", f.Pick+1))
	}
	return f.words(strings.TrimSpace(f.Command + " " + f.Settles))
}

func (f Frame) words(first string) string {
	words := []string{first}
	for _, h := range f.Headers {
		words = append(words, h.String())
	}
	if f.Body != nil {
		words = append(words, f.Body.body())
	}
	for _, text := range f.Contains {
		words = append(words, "contains", text.quoted())
	}
	for _, text := range f.Lacks {
		words = append(words, "lacks", text.quoted())
	}
	return strings.Join(words, " ")
}

var (
	bareName  = regexp.MustCompile(`^\w[\w.-]*$`)
	bareValue = regexp.MustCompile(`^[\w./,:@=+*#>-]*$`)
)

func (h Header) String() string {
	name := h.Name.String()
	if !bareName.MatchString(name) || strings.EqualFold(name, "body") {
		name = h.Name.quoted()
	}
	switch {
	case h.Absent:
		return "!" + name
	case h.Any:
		return name + ":*"
	}
	return name + ":" + h.Value.word()
}

// word writes the text without quotes if it needs none.
func (t Text) word() string {
	plain := t.String()
	if plain == "" || plain == "*" || slices.ContainsFunc(t, func(p Part) bool { return !bareValue.MatchString(p.Literal) }) {
		return t.quoted()
	}
	return plain
}

var quotedSpecial = strings.NewReplacer(`\\`, `\\`, `\x00`, `\0`, "{", `\{`)

func (t Text) quoted() string {
	plain := t.String()
	named := slices.ContainsFunc(t, func(p Part) bool { return p.Name != "" })
	unprintable := func(r rune) bool { return r == '\'' || r == utf8.RuneError || !strconv.IsPrint(r) }
	if !named && strings.Contains(plain, `"`) && !strings.ContainsFunc(plain, unprintable) {
		return "'" + plain + "'"
	}
	var b strings.Builder
	for _, p := range t {
		literal := strconv.Quote(p.Bytes())
		b.WriteString(quotedSpecial.Replace(literal[1 : len(literal)-1]))
		if p.Name != "" {
			b.WriteString("{" + p.Name + "}")
		}
	}
	return `"` + b.String() + `"`
}

// body writes a long run of one character at the end as a repetition.
func (t Text) body() string {
	const shortRun = 16
	if n := len(t) - 1; n >= 0 && t[n].Again > 0 {
		return strings.TrimPrefix(fmt.Sprintf("%s %s*%d", t[:n].quoted(), Literal(t[n].Literal).quoted(), t[n].Again+1), `"" `)
	}
	plain := t.String()
	if plain == "" || plain[len(plain)-1] >= utf8.RuneSelf || slices.ContainsFunc(t, func(p Part) bool { return p.Name != "" }) {
		return t.quoted()
	}
	last := plain[len(plain)-1:]
	head := strings.TrimRight(plain, last)
	if len(plain)-len(head) <= shortRun {
		return t.quoted()
	}
	return strings.TrimPrefix(fmt.Sprintf("%s %s*%d", Literal(head).quoted(), Literal(last).quoted(), len(plain)-len(head)), `"" `)
}
