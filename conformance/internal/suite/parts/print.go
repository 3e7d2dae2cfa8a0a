package parts

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/model/queuemodel"
)

// A Language is the syntax in which calls are printed. Its strings are formats.
type Language struct {
	table, loop, end, indent, comment string
	numbered, repeated                string
	sleep                             string            // for real time
	root                              string            // keeps the whole part, while "part" is one of its topics
	calls                             map[Method]string // with $scope, $text and $number
	quote                             func(string) string
	// Only Go needs these.
	loopWithoutIndex string
	duration         func(time.Duration) string
}

// Python and JavaScript call the objects that the adapters in conformance/adapters/parts serve.
var (
	Python = &Language{
		table: "%s = {}", loop: "for i in range(%d):", indent: "    ", comment: "# ",
		numbered: "%s+str(%s)", repeated: "%s*%d", quote: strconv.QuoteToASCII, calls: scriptCalls(""), root: "root = part",
		sleep: "time.sleep($number / 1000)",
	}
	JavaScript = &Language{
		table: "const %s = {}", loop: "for (let i = 0; i < %d; i++) {", end: "}", indent: "  ", comment: "// ",
		numbered: "%s+(%s)", repeated: "%s.repeat(%d)", quote: quoteJSON, calls: scriptCalls("await "), root: "const root = part",
		sleep: "await new Promise((done) => setTimeout(done, $number))",
	}
)

// scriptCalls puts await before each call. A read that blocks is not waited for.
func scriptCalls(await string) map[Method]string {
	calls := map[Method]string{
		Append: "ids[$number] = @part.append($text)", After: "@part.after($text)", Topic: "part = @root.topic($text)",
		Subscribe: "subs[$number] = @part.subscribe()", Publish: "@part.publish($text)", Poll: "@subs[$number].poll()", Close: "@subs[$number].close()",
		Wait: "reads[$number] = subs[$number].next()", Woken: "await reads[$number]", Push: "@part.push($number, $text)",
		Claim: "@part.claim($scope, $text)", Release: "@part.release($scope, $text)", Reopen: "@part.reopen()", Advance: "@part.advance($number)",
		Replace: "part = @factory()",
	}
	for method, format := range calls {
		calls[method] = strings.ReplaceAll(format, "@", await)
	}
	return calls
}

// under returns the language with the calls that a contract needs.
func (l *Language) under(c Contract) *Language {
	adapted := *l
	adapted.calls = maps.Clone(l.calls)
	if c.Clock == RealClock {
		adapted.calls[Advance] = l.sleep
	}
	if c.Queues.Policy == queuemodel.Block {
		adapted.calls[Publish] = strings.TrimPrefix(l.calls[Publish], "await ") // it may stay pending
	}
	adapted.calls[Kill] = l.comment + "the process is killed, and the part is made again in its namespace"
	adapted.calls[Overwrite] = l.comment + "the caller keeps that list, and overwrites the data in it"
	adapted.calls[Reread] = l.comment + "the caller reads the list that it has kept"
	return &adapted
}

func quoteJSON(s string) string {
	quoted, _ := json.Marshal(s) // any string can be encoded
	return string(quoted)
}

// Script returns the calls of a failure as lines of Python or JavaScript.
func (l *Language) Script(c Contract, f *Failure) (lines []string) {
	l = l.under(c)
	if f.uses(Topic) {
		lines = append(lines, l.root)
	}
	if f.uses(Wait) {
		lines = append(lines, fmt.Sprintf(l.table, "reads"))
	}
	if f.uses(Append) {
		lines = append(lines, fmt.Sprintf(l.table, "ids"))
	}
	if f.uses(Subscribe) {
		lines = append(lines, fmt.Sprintf(l.table, "subs"))
	}
	lines = append(lines, l.statements(f.Calls)...)
	for i, thread := range f.Threads {
		if len(thread) > 0 {
			lines = append(lines, fmt.Sprintf("%sconcurrently, in thread %d:", l.comment, i+1))
			lines = append(lines, l.statements(thread)...)
		}
	}
	return lines
}

func (f *Failure) uses(m Method) bool {
	return slices.ContainsFunc(f.Calls, func(c Call) bool { return c.Method == m })
}

// statements prints calls, and folds those that repeat with evenly changing numbers into loops.
func (l *Language) statements(calls []Call) (lines []string) {
	const longestBody, fewestRounds = 8, 4
	for len(calls) > 0 {
		body, rounds := 1, 1
		for size := 1; size <= longestBody && rounds == 1; size++ {
			if n := countRounds(calls, size); n >= fewestRounds {
				body, rounds = size, n
			}
		}
		if rounds == 1 {
			lines = append(lines, l.statement(calls[0], calls[0])...)
		} else {
			lines = append(lines, l.loopOver(calls[:body], calls[body:2*body], rounds)...)
		}
		calls = calls[body*rounds:]
	}
	return lines
}

func (l *Language) loopOver(first, second []Call, rounds int) []string {
	lines := []string{fmt.Sprintf(l.loop, rounds)}
	if l.loopWithoutIndex != "" && slices.Equal(first, second) {
		lines[0] = fmt.Sprintf(l.loopWithoutIndex, rounds)
	}
	for i := range first {
		lines = append(lines, l.indented(l.statement(first[i], second[i]))...)
	}
	if l.end != "" {
		lines = append(lines, l.end)
	}
	return lines
}

func (l *Language) indented(lines []string) []string {
	for i := range lines {
		lines[i] = l.indent + lines[i]
	}
	return lines
}

// countRounds returns how often the first size calls repeat, each time with the same change to their numbers.
func countRounds(calls []Call, size int) int {
	change := func(i int) [3]uint64 {
		a, b := calls[i], calls[i+size]
		return [3]uint64{b.Number - a.Number, b.Text.number - a.Text.number, b.Scope.number - a.Scope.number}
	}
	i := 0
	for i+size < len(calls) && sameShape(calls[i], calls[i+size]) && change(i) == change(i%size) {
		i++
	}
	return 1 + i/size
}

func sameShape(a, b Call) bool {
	sameText := func(a, b Text) bool {
		return a == b || a.counted && b.counted && a.padding == b.padding && a.Value[:a.prefix] == b.Value[:b.prefix]
	}
	switch {
	case a.Method != b.Method:
		return false
	case a.Method == Advance:
		return a == b
	case a.Method == After && a.Number > 0:
		return b.Number > 0
	}
	return sameText(a.Text, b.Text) && sameText(a.Scope, b.Scope)
}

// statement prints a call of a loop's first round, given that of the second. Outside a loop the two are the same.
func (l *Language) statement(first, second Call) []string {
	text, number := l.text(first.Text, second.Text), progression(first.Number, second.Number)
	switch {
	case first.Method == After && first.Number > 0:
		text = "ids[" + number + "]"
	case first.Method == Advance && l.duration != nil:
		number = l.duration(time.Duration(first.Number) * time.Millisecond)
	}
	arguments := map[string]string{"scope": l.text(first.Scope, second.Scope), "text": text, "number": number}
	return strings.Split(os.Expand(l.calls[first.Method], func(name string) string { return arguments[name] }), "\n")
}

func (l *Language) text(first, second Text) string {
	if first.number == second.number {
		return l.literal(first.Value)
	}
	text := fmt.Sprintf(l.numbered, l.quote(first.Value[:first.prefix]), progression(first.number, second.number))
	if first.padding > 0 {
		text += "+" + l.literal(strings.Repeat(".", int(first.padding)))
	}
	return text
}

// literal quotes a string, and writes long runs of one character as repetitions.
func (l *Language) literal(s string) string {
	const longRun = 24
	for i := range len(s) {
		rest := strings.TrimLeft(s[i:], s[i:i+1])
		if run := len(s) - i - len(rest); run >= longRun {
			text := fmt.Sprintf(l.repeated, l.quote(s[i:i+1]), run)
			if i > 0 {
				text = l.quote(s[:i]) + "+" + text
			}
			if rest != "" {
				text += "+" + l.literal(rest)
			}
			return text
		}
	}
	return l.quote(s)
}

func progression(first, second uint64) string {
	switch change := int64(second - first); {
	case change == 0:
		return fmt.Sprint(first)
	case change == 1 && first == 0:
		return "i"
	case change == 1:
		return fmt.Sprint(first, "+i")
	case change == -1:
		return fmt.Sprint(first, "-i")
	default:
		return fmt.Sprintf("%d%+d*i", first, change)
	}
}
