package parts

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/queuemodel"
)

// goSyntax returns plain calls of the interfaces of package partstest.
func goSyntax() *Language {
	return &Language{
		loop: "for i := range uint64(%d) {", loopWithoutIndex: "for range %d {", end: "}", indent: "\t",
		numbered: "fmt.Sprint(%s, %s)", repeated: "strings.Repeat(%s, %d)", quote: strconv.QuoteToASCII, duration: goDuration,
		calls: map[Method]string{
			Append: "part.Append($text)", After: "part.After($text)",
			Subscribe: "part.Subscribe()", Publish: "part.Publish($text)", Poll: "subs[$number].Poll()", Close: "subs[$number].Close()",
			Push: "part.Push($number, $text)", Claim: "part.Claim($scope, $text)",
			Reopen: "part.(partstest.Reopener).Reopen()", Advance: "part.(partstest.Clock).Advance($number)",
			Release: "part.(partstest.Releaser).Release($scope, $text)", Kill: "part.(partstest.Killer).Kill()",
			Wait:  "go func(s partstest.Subscriber) { t.Log(s.(partstest.Waiter).Next()) }(subs[$number])",
			Woken: "// Has the read of subs[$number] returned?",
		},
	}
}

// goResults are the names that [Failure.Wrong] uses.
var goResults = map[Method]string{
	Append: "id, err", After: "events, gap, err", Subscribe: "sub, err", Publish: "err", Poll: "data, ended",
	Push: "released, err", Claim: "first, err", Reopen: "err", Release: "err", Kill: "err",
}

func goDuration(d time.Duration) string {
	switch {
	case d%time.Hour == 0:
		return fmt.Sprintf("%d * time.Hour", d/time.Hour)
	case d%time.Second == 0:
		return fmt.Sprintf("%d * time.Second", d/time.Second)
	}
	return fmt.Sprintf("%d * time.Millisecond", d.Milliseconds())
}

// Code returns the calls of a failure as the body of a Go test. factory is the name of the function that makes the part.
func (l *Local) Code(f *Failure, factory string) string {
	lines := []string{fmt.Sprintf("part := %s(t)", factory)}
	if f.uses(Topic) {
		lines = append(lines, "root := part")
	}
	calls, last := f.Calls, []string(nil)
	if f.Threads != nil {
		last = goThreads(f.Threads)
	} else if n := len(calls) - 1; n >= 0 && goResults[calls[n].Method] != "" && f.ID != Grows.ID {
		calls, last = calls[:n], goAssertion(f, calls[n])
	}
	if slices.ContainsFunc(calls, func(c Call) bool { return c.Method == Append }) {
		lines = append(lines, "ids := map[uint64]string{}")
	}
	if slices.ContainsFunc(calls, func(c Call) bool { return c.Method == Subscribe }) {
		lines = append(lines, "subs := map[uint64]partstest.Subscriber{}")
	}
	syntax, waits := l.syntax()
	if f.uses(Overwrite) {
		lines = append(lines, l.keepResults(syntax))
	}
	syntax.calls[Replace] = "time.Sleep(time.Second)\npart = " + factory + "(t)"
	if f.uses(Topic) {
		syntax.calls[Replace] = "time.Sleep(time.Second)\nroot = " + factory + "(t)"
	}
	lines = slices.Concat(lines, syntax.statements(calls), last)
	if waits || l.bubble && f.uses(Advance) || f.Fault == queuemodel.Blocks {
		lines = slices.Concat([]string{"synctest.Test(t, func(t *testing.T) {"}, syntax.indented(lines), []string{"})"})
	}
	return strings.Join(lines, "\n")
}

// syntax returns calls that keep their results and wait as the engine does. waits says that all of them need a bubble.
func (l *Local) syntax() (syntax *Language, waits bool) {
	syntax = goSyntax()
	syntax.calls[Append] = "ids[$number], _ = part.Append($text)"
	syntax.calls[Subscribe] = "subs[$number], _ = part.Subscribe()"
	syntax.calls[Topic] = "part = root.(partstest.ReplayTopics).Topic($text)"
	if l.Role == Queues {
		syntax.calls[Topic] = "part = root.(partstest.QueueTopics).Topic($text)"
	}
	if l.bubble {
		syntax.calls[Advance] = "time.Sleep($number)\nsynctest.Wait()"
	} else if l.Clock == RealClock {
		syntax.calls[Advance] = "time.Sleep($number)"
	}
	blocks := l.Queues.Policy == queuemodel.Block
	if blocks {
		syntax.calls[Publish] = "go part.Publish($text)"
	}
	if !blocks && l.Goroutines == 0 && l.Delay == 0 && !l.BlockingReader && !l.onMutexes {
		return syntax, false
	}
	wait := "\nsynctest.Wait()"
	if l.onMutexes {
		wait = "\ntime.Sleep(10 * time.Millisecond)"
	}
	if l.Delay > 0 {
		wait = "\ntime.Sleep(" + goDuration(l.Delay) + ")" + wait
	}
	for _, m := range []Method{Subscribe, Publish, Poll, Close, Wait} {
		syntax.calls[m] += wait
	}
	return syntax, !l.onMutexes
}

// keepResults makes the calls keep and overwrite their lists, and returns the declaration that they need.
func (l *Local) keepResults(syntax *Language) (declaration string) {
	item, data := "string", "kept[i]"
	if l.Role == ReplayBuffer {
		item, data = "partstest.Event", "kept[i].Data"
	}
	syntax.calls[After] = "got, _, _ = " + syntax.calls[After]
	syntax.calls[Push] = "got, _ = " + syntax.calls[Push]
	syntax.calls[Overwrite] = fmt.Sprintf("kept = got[:cap(got)]\nfor i := range kept {\n\t%s = %q\n}", data, Overwritten)
	syntax.calls[Reread] = "t.Log(kept) // expected: all of it is still overwritten"
	return "var got, kept []" + item
}

func goAssertion(f *Failure, call Call) []string {
	text, results := goSyntax().statement(call, call)[0], goResults[call.Method]
	wrong := cmp.Or(f.Wrong, map[partlaw.Fault]string{queuemodel.Refused: "err != nil", queuemodel.OverLimit: "err == nil"}[f.Fault])
	switch {
	case f.Fault == Panics || f.Fault == Hangs || f.Fault == Exits:
		return []string{text}
	case wrong == "":
		return []string{"t.Log(" + text + ") // expected: " + f.Expected}
	}
	return []string{fmt.Sprintf("if %s := %s; %s {", results, text, wrong), "\tt.Errorf(\"got" + strings.Repeat(" %#v", 1+strings.Count(results, ",")) + "\", " + results + ")", "}"}
}

func goThreads(threads [][]Call) []string {
	syntax := goSyntax()
	for m := range goResults {
		syntax.calls[m] = "t.Log(" + syntax.calls[m] + ")"
	}
	syntax.calls[Subscribe] = "subs[$number], _ = part.Subscribe()"
	lines := []string{"var wg sync.WaitGroup // a race: run with -race or -count 1000"}
	for _, thread := range threads {
		if len(thread) == 0 {
			continue
		}
		lines = append(lines, "wg.Go(func() {")
		if thread[0].Method == Subscribe {
			lines = append(lines, "\tsubs := map[uint64]partstest.Subscriber{}")
		}
		lines = append(append(lines, syntax.indented(syntax.statements(thread))...), "})")
	}
	return append(lines, "wg.Wait()")
}
