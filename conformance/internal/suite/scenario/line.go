package scenario

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/agnivade/levenshtein"

	"github.com/assay/assay/conformance/internal/files/input"
)

// A line is read from left to right. After its first error it is empty, so that callers check only once.
type line struct {
	number int
	rest   string
	bytes  int // of the texts so far, with their repetitions
	err    error
}

func (l *line) fail(format string, args ...any) {
	if l.err == nil {
		l.err = fmt.Errorf(format, args...)
	}
	l.rest = ""
}

// peek returns the next word; empty at the end of the line or at a comment.
func (l *line) peek() string {
	l.rest = strings.TrimLeftFunc(l.rest, unicode.IsSpace)
	if strings.HasPrefix(l.rest, "#") {
		return ""
	}
	if end := strings.IndexFunc(l.rest, unicode.IsSpace); end >= 0 {
		return l.rest[:end]
	}
	return l.rest
}

func (l *line) word() string {
	word := l.peek()
	l.rest = l.rest[len(word):]
	return word
}

// takes consumes the next word if it is that one.
func (l *line) takes(word string) bool { return l.peek() == word && l.word() == word }

// prose returns the rest of the line, up to a comment.
func (l *line) prose() string {
	text, _, _ := strings.Cut(" "+l.rest, " # ")
	l.rest = ""
	return strings.TrimSpace(text)
}

func (l *line) atQuote() bool { return l.peek() != "" && strings.ContainsRune(`"'`, rune(l.rest[0])) }

// oneOf consumes a word that has to be among the known ones.
func (l *line) oneOf(what string, known ...string) string {
	word := l.word()
	if !slices.Contains(known, word) {
		l.unknown(word, what, known)
	}
	return word
}

func (l *line) several(what string, known ...string) (words []string) {
	l.rest = strings.ReplaceAll(l.rest, ",", " ")
	for len(words) == 0 || l.peek() != "" {
		if word := l.oneOf(what, known...); !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	return words
}

// shownWord is how much of a wrong word an error repeats.
const shownWord = 40

// shown leaves out what follows a colon or an equals sign, which may be a password.
func shown(word string) string {
	if at := strings.IndexAny(word, ":="); at >= 0 && at < len(word)-1 {
		word = word[:at+1] + "…"
	}
	return fmt.Sprintf("%.*q", shownWord, word)
}

func (l *line) unknown(word, what string, known []string) {
	const listed = 16
	problem := shown(word) + " is no " + what
	if word == "" {
		problem = "the " + what + " is missing"
	}
	switch meant := closest(word, known); {
	case meant != "":
		l.fail("%s; did you mean %s?", problem, meant)
	case len(known) > 0 && len(known) <= listed:
		l.fail("%s; write one of: %s", problem, strings.Join(known, ", "))
	default:
		l.fail("%s", problem)
	}
}

func closest(word string, known []string) (best string) {
	least := min(3, len(word)-1)
	for _, k := range known {
		if d := levenshtein.ComputeDistance(strings.ToLower(word[:min(len(word), shownWord)]), strings.ToLower(k)); d < least {
			best, least = k, d
		}
	}
	return best
}

var (
	nameInText = regexp.MustCompile(`^\{(now[+-][\w.]*|[a-zA-Z][\w-]*(?:\.[\w.-]+)?)\}`)
	repetition = regexp.MustCompile(`^\*(\d+)`)
)

// text reads a quoted text, or a bare one up to a space or one of the stops. times is the count behind a quoted one.
func (l *line) text(stops string) (text Text, times int) {
	var quote rune
	switch first, _ := utf8.DecodeRuneInString(l.rest); first {
	case '"', '\'':
		quote, l.rest = first, l.rest[1:]
	case '“', '”', '„', '‘', '’':
		l.fail("%c is a typographic quote; write \" or '", first)
	}
	var literal strings.Builder
	for {
		r, size := utf8.DecodeRuneInString(l.rest)
		if quote == 0 && (size == 0 || unicode.IsSpace(r) || strings.ContainsRune(stops, r)) {
			return append(text, Part{Literal: literal.String()}), 1
		}
		switch {
		case size == 0:
			l.fail("the closing %c is missing; write a line feed as \\n", quote)
			return nil, 1
		case quote != 0 && r == quote:
			l.rest = l.rest[1:]
			return append(text, Part{Literal: literal.String()}), l.repetition()
		case r == '\\' && quote == '"':
			literal.WriteString(l.escape())
		case r == '\\' && quote == 0:
			l.fail(`a backslash needs quotes: "a\nb" has a line feed, and 'a\nb' a backslash`)
		case r == '{' && quote != '\'' && nameInText.MatchString(l.rest):
			name := nameInText.FindStringSubmatch(l.rest)
			text, l.rest = append(text, Part{Literal: literal.String()}, Part{Name: name[1]}), l.rest[len(name[0]):]
			literal.Reset()
		default:
			literal.WriteString(l.rest[:size])
			l.rest = l.rest[size:]
		}
	}
}

func (l *line) repetition() int {
	count := repetition.FindStringSubmatch(l.rest)
	if count == nil {
		return 1
	}
	l.rest = l.rest[len(count[0]):]
	times, _ := strconv.Atoi(count[1]) // the largest int if it is out of range
	return min(times, input.MaxExpanded+1)
}

func (l *line) escape() string {
	for written, meant := range map[string]string{`\0`: "\x00", `\{`: "{"} {
		if rest, ok := strings.CutPrefix(l.rest, written); ok {
			l.rest = rest
			return meant
		}
	}
	r, multibyte, rest, err := strconv.UnquoteChar(l.rest, '"')
	if err != nil {
		l.fail(`%.2s is no escape; there are \n \r \t \0 \xNN \uNNNN \" \{ and \\. Assay adds the escapes of STOMP itself`, l.rest)
		return ""
	}
	l.rest = rest
	if multibyte {
		return string(r)
	}
	return string([]byte{byte(r)})
}

// label reads a word or a quoted text that no broker gets.
func (l *line) label(what string) string {
	l.peek()
	text, _ := l.text("#")
	if text.String() == "" {
		l.fail("the %s is missing", what)
	}
	return text.String()
}

var ofDeadline = regexp.MustCompile(`^(?:([1-9])\*)?(quiet|reply|close|heartbeat)$`)

func (l *line) duration() Duration {
	word := l.word()
	if match := ofDeadline.FindStringSubmatch(word); match != nil {
		times, _ := strconv.Atoi(match[1]) // 0 without a factor
		return Duration{Deadline: match[2], Times: max(1, times)}
	}
	d, err := time.ParseDuration(word)
	if err != nil || d <= 0 || d > maxWaiting {
		l.fail("%s is no time of up to %v; write it like 500ms or 2s", shown(word), maxWaiting)
	}
	return Duration{Fixed: d}
}
