// Package crash tells from the end of a process whether it has crashed, names the crash, and keeps the crashes of a run.
package crash

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/shell"
)

// A Report describes a crash.
type Report struct {
	// Key is the type of the error and the first frame outside the runtime: "KeyError in publish". It has nothing of the error's
	// message, which may hold numbers, input and secrets.
	Key    string
	Status string
	Output []string // the part of the trace that has the message and the innermost frames
}

// fatalSignals are those that a process brings on itself. Any other was sent to it.
var fatalSignals = map[syscall.Signal]string{
	syscall.SIGSEGV: "SIGSEGV", syscall.SIGBUS: "SIGBUS", syscall.SIGFPE: "SIGFPE", syscall.SIGILL: "SIGILL",
	syscall.SIGABRT: "SIGABRT", syscall.SIGTRAP: "SIGTRAP", syscall.SIGPIPE: "SIGPIPE",
}

// A launcher such as "go run" or make turns the signal that has ended its child into a line and a status of its own.
var (
	endedFromOutside = regexp.MustCompile(`^signal: (killed|terminated|interrupt|hangup)$|^(make.*\] )?(Killed|Terminated)$`)
	colour           = regexp.MustCompile(`\x1b\[[\d;]*m`)
)

const (
	shownLines = 20
	// trailingLines is how many lines a launcher or an exit handler may print behind a trace that still counts as the last output.
	trailingLines = 2
)

// Of returns the crash with which a process has ended; nil if it was killed, or has exited without a sign of a crash.
func Of(exit child.ExitError) *Report {
	signal, lines := signalOf(exit), linesOf(exit.Output)
	name, fatal := fatalSignals[signal]
	if signal != 0 && !fatal || slices.ContainsFunc(last(lines, trailingLines), endedFromOutside.MatchString) {
		return nil
	}
	t, words := lastTrace(lines), givingUp(lines)
	if t != nil && !t.uncaught && words != nil && words.end > t.end {
		t = nil
	}
	switch {
	case t != nil && t.explains(exit, fatal, len(lines)):
		return newReport(strings.TrimSuffix(t.kind+" in "+t.frame, " in "), exit, lines[t.shownFrom:])
	case words != nil && fatal:
		return newReport(words.kind+" ("+name+")", exit, lines[words.shownFrom:])
	case words != nil && words.explains(exit, fatal, len(lines)):
		return newReport(words.kind, exit, lines[words.shownFrom:])
	case fatal:
		return newReport(name, exit, last(lines, shownLines))
	case exit.Unlaunched:
		return newReport(exit.Status, exit, last(lines, shownLines))
	}
	return nil
}

// explains reports whether the trace is why the process has ended. Servers also log the errors that they handle, and may survive
// the death of a thread.
func (t *trace) explains(exit child.ExitError, bySignal bool, lines int) bool {
	isLast, failed := lines-t.end <= trailingLines, exit.Code != 0
	if t.uncaught {
		return isLast || failed
	}
	return isLast && failed && !bySignal
}

// signalOf also reads the status by which a shell reports a signal.
func signalOf(exit child.ExitError) syscall.Signal {
	const shellBase, signals = 128, 32
	if exit.Code > shellBase && exit.Code < shellBase+signals {
		return syscall.Signal(exit.Code - shellBase)
	}
	return exit.Signal
}

func linesOf(output string) (lines []string) {
	for line := range strings.Lines(colour.ReplaceAllString(output, "")) {
		if line = strings.TrimRight(line, " \t\r\n"); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

func last(lines []string, n int) []string { return lines[max(0, len(lines)-n):] }

func newReport(key string, exit child.ExitError, lines []string) *Report {
	r := &Report{Key: shell.Shorten(key), Status: exit.Status}
	for _, line := range lines[:min(len(lines), shownLines)] {
		r.Output = append(r.Output, shell.Shorten(line))
	}
	r.Output = append(r.Output, "(the process has ended: "+exit.Status+")")
	return r
}

// KeyOf returns the key of a report that may be nil.
func KeyOf(r *Report) string { return cmp.Or(r, &Report{}).Key }
