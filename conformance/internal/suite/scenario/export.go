package scenario

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// Of writes the program of a finding as a scenario that fails while the broker has that defect. It takes its login and its destinations
// from the profile. ok is false for a program that no scenario expresses.
func Of(program *repro.Repro, headline, law string) (text string, ok bool) {
	if program == nil || program.None != "" || program.Protocol != repro.STOMP {
		return "", false
	}
	w := &writer{Repro: program, names: map[string]string{}, midFrame: map[string]bool{}, unopened: map[string]bool{}}
	w.add("# Regression test for " + oneline.Clean(law, 100))
	w.add("headline " + w.quote(headline))
	for _, n := range program.Names {
		kind := map[string]string{"q": "queue", "t": "topic", "tx": "tx", "once": "unique"}[KindOf(n.Token)]
		w.names[n.Token] = kind + strings.TrimPrefix(n.Token, KindOf(n.Token))
		if n.Variable != "" {
			w.names[n.Token] = "login"
		}
	}
	for _, step := range program.Steps {
		w.step(step)
	}
	w.expectation(program.Expect)
	text = strings.Join(w.lines, "\n") + "\n"
	_, err := Parse("", []byte(text), Vocabulary{})
	return text, err == nil && !w.inexpressible
}

type writer struct {
	*repro.Repro
	lines              []string
	names              map[string]string // by token
	midFrame, unopened map[string]bool   // by connection
	inexpressible      bool
}

// add refuses a line end, which only an edited result file could bring.
func (w *writer) add(line string) {
	w.inexpressible = w.inexpressible || strings.ContainsAny(line, "\r\n")
	w.lines = append(w.lines, line)
}

func (w *writer) step(s repro.Step) {
	switch s.Do {
	case repro.Open, repro.Reopen:
		w.unopened[s.Conn] = true
		return
	case repro.Send:
		if w.send(s) {
			return
		}
	case repro.Control:
		w.control(s.Conn)
	case repro.Close, repro.Reset:
		if s.Do == repro.Close && w.OverWebSocket() && !s.CloseFrame {
			w.add(s.Conn + " hangup")
			break
		}
		w.add(s.Conn + " " + string(s.Do))
	}
	switch {
	case s.Token != "":
		w.add(fmt.Sprintf("given %s < %s as %s", s.Conn, w.atLeast(s.Match), s.Token))
		w.names[s.Token] = s.Token + "." + s.Header
	case s.Match.Parts != nil:
		w.add(fmt.Sprintf("given %s < %s", s.Conn, w.atLeast(s.Match)))
	case s.Millis > 0:
		w.add(fmt.Sprintf("wait %dms", s.Millis))
	}
}

func (w *writer) control(conn string) { w.add("given " + conn + " < no ERROR | close within 1ms") }

var (
	token = regexp.MustCompile(`\{(\w+)\}`)
	// A destination's prefix, such as /queue/, is the profile's to give.
	destination = regexp.MustCompile(`(?i)(destination *: *)[^\s{]*(\{[qt]\d+\})`)
	placeToken  = regexp.MustCompile(`\{[qt]\d+\}`)
	plainFrame  = regexp.MustCompile(`^([A-Z]+)\n((?:[\w.-]+:[^\\:\r\n\x00]*\n)*)\n([^\x00]*)\x00$`)
	hostLine    = regexp.MustCompile(`\nhost:[^\r\n]*(\r?\n)`)
	logins      = regexp.MustCompile(`(\{login\})+`)
)

// send reports whether the line that it has written waits for the answer by itself.
func (w *writer) send(s repro.Step) (answered bool) {
	raw := s.Text.Raw()
	w.inexpressible = w.inexpressible || len(destination.FindAllString(raw, -1)) != len(placeToken.FindAllString(raw, -1))
	raw = destination.ReplaceAllString(raw, "$1$2")
	withoutLogin := token.ReplaceAllStringFunc(raw, func(t string) string {
		if w.names[t[1:len(t)-1]] == "login" {
			return ""
		}
		return t
	})
	frame := plainFrame.FindStringSubmatch(withoutLogin)
	isFrame := frame != nil && slices.Contains(clientCommands, frame[1]) && !w.midFrame[s.Conn]
	connects := isFrame && (frame[1] == "CONNECT" || frame[1] == "STOMP")
	if w.unopened[s.Conn] && !connects {
		w.add(s.Conn + " open")
	}
	w.unopened[s.Conn], w.midFrame[s.Conn] = false, !strings.HasSuffix(strings.TrimRight(raw, "\r\n"), "\x00")
	switch answered = connects && s.Match.Parts != nil; {
	case answered:
		w.add(s.Conn + " > " + w.frame(frame[1], frame[2], frame[3], true))
	case isFrame:
		w.add(s.Conn + " >> " + w.frame(frame[1], frame[2], frame[3], connects))
	case withoutLogin != raw:
		w.names["host"] = "host"
		w.inexpressible = w.inexpressible || strings.Contains(raw, "passcode:") // the profile's would come first
		w.add(s.Conn + " >> raw " + logins.ReplaceAllString(w.quote(hostLine.ReplaceAllString(raw, "\nhost:{host}$1")), "{login}"))
	default:
		w.add(s.Conn + " >> raw " + w.quote(raw))
	}
	return answered
}

func (w *writer) frame(command, head, body string, connects bool) string {
	words := []string{command}
	for line := range strings.Lines(head) {
		name, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), ":")
		counts := name == "content-length" && body != "" && value == strconv.Itoa(len(body)) && strings.Count(head, "content-length:") == 1
		if !counts && (name != "host" || !connects) {
			words = append(words, name+":"+w.value(value))
		}
	}
	usual := map[bool][]string{true: {"accept-version", "host"}}[connects]
	if body != "" {
		usual = append(usual, "content-length")
	}
	for _, name := range usual {
		if !strings.Contains("\n"+head, "\n"+name+":") {
			words = append(words, "!"+name)
		}
	}
	if body != "" {
		words = append(words, w.quote(body))
	}
	return strings.Join(words, " ")
}

func (w *writer) value(raw string) string { return w.text(raw).word() }

func (w *writer) quote(raw string) string { return w.text(raw).quoted() }

// text gives the tokens of a program their names in a scenario.
func (w *writer) text(raw string) (text Text) {
	from := 0
	for _, at := range token.FindAllStringIndex(raw, -1) {
		if name := w.names[raw[at[0]+1:at[1]-1]]; name != "" {
			text, from = append(text, Part{Literal: raw[from:at[0]]}, Part{Name: name}), at[1]
		}
	}
	return append(text, Part{Literal: raw[from:]})
}

var (
	wholeBody = regexp.MustCompile(`(?s)^\n\n?([^\n].*)\x00$`)
	wholeLine = regexp.MustCompile(`^\n(receipt-id|subscription):([\w-]+)\n$`)
)

func (w *writer) pattern(m repro.Match) string {
	if m.Parts == nil {
		return ""
	}
	words := []string{strings.TrimSpace(m.Parts[0].Raw())}
	for _, part := range m.Parts[1:] {
		raw := part.Raw()
		if words[0] == "RECEIPT" && strings.HasPrefix(raw, ":") {
			raw = "\nreceipt-id" + raw
		}
		switch body, line := wholeBody.FindStringSubmatch(raw), wholeLine.FindStringSubmatch(raw); {
		case raw == "\x00":
		case body != nil && !strings.Contains(body[1], "\n"):
			words = append(words, w.quote(body[1]))
		case line != nil:
			words = append(words, line[1]+":"+line[2])
		default:
			words = append(words, "contains", w.quote(raw))
		}
	}
	if m.Lacks != "" {
		words = append(words, "lacks", w.quote(m.Lacks.Raw()))
	}
	return strings.Join(words, " ")
}

func (w *writer) atLeast(m repro.Match) string {
	return fmt.Sprintf("at least %d %s", cmp.Or(m.Count, 1), w.pattern(m))
}

func (w *writer) expectation(e repro.Expectation) {
	var what string
	switch orClose := strings.TrimPrefix(w.pattern(e.Match)+" | close", " | "); {
	case e.Wanted && e.Closes:
		what = orClose
	case e.Wanted:
		what = w.atLeast(e.Match)
	case e.Closes:
		what = fmt.Sprintf("no %s within %dms", orClose, e.Millis)
	default:
		what = fmt.Sprintf("at most %d %s within %dms", cmp.Or(e.Match.Count, 1)-1, w.pattern(e.Match), e.Millis)
	}
	w.add(e.Conn + " < " + what)
	for _, conn := range e.Controls {
		w.control(conn)
	}
}
