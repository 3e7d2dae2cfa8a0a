// Package panics describes a panic or a stack of the code under test in a few lines.
package panics

import (
	"fmt"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// A Panic is one of the code under test.
type Panic struct {
	// Key names the innermost function outside the standard library, as in "panic in frame.Reader.Read". It has nothing of the value,
	// which may hold numbers and input.
	Key   string
	Value string
	Stack []string // the innermost frames, each a function with its file and line
}

const shownFrames = 6

// standardFolder is empty in a binary that is built with -trimpath.
var standardFolder = func() string {
	known := runtime.FuncForPC(reflect.ValueOf(strings.Cut).Pointer())
	file, _ := known.FileLine(known.Entry())
	return file[:strings.LastIndex(file, path.Base(path.Dir(file))+"/")]
}()

// generated matches the parts of a function's name that change when code is edited or inlined, or a module gets a new major version.
var generated = regexp.MustCompile(`/v\d+\b|\.(func|gowrap|deferwrap)?\d+\b|-range\d+|-fm$|\[\.\.\.\]|[(*)]`)

// ownPrefix begins the names of Assay's functions, which have called the code under test.
var ownPrefix = strings.TrimSuffix(reflect.TypeFor[Panic]().PkgPath(), "internal/process/panics")

// Recovered describes the panic with that value. The deferred function that has recovered it calls Recovered itself.
func Recovered(value any) *Panic {
	var callers [64]uintptr
	var all []runtime.Frame
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers[:])])
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		all = append(all, frame)
	}
	p := &Panic{Key: "panic", Value: fmt.Sprintf("%.200q", fmt.Sprint(value)), Stack: shown(all)}
	if i := slices.IndexFunc(all, func(frame runtime.Frame) bool { return !isRuntime(frame) && !isStandard(frame) }); i >= 0 {
		p.Key += " in " + nameOf(all[i])
	}
	return p
}

// printedFrame matches a call in a stack as Go prints it.
var printedFrame = regexp.MustCompile(`(?m)^(?:created by (\S+).*|(\S+)\([^()]*\))\n\t(.+\.\w+):(\d+)`)

// Stack returns the innermost frames of the stack of one goroutine, as Go prints it, in the form of [Panic.Stack].
func Stack(printed string) []string {
	var all []runtime.Frame
	for _, m := range printedFrame.FindAllStringSubmatch(printed, -1) {
		line, _ := strconv.Atoi(m[4]) // it has only digits
		all = append(all, runtime.Frame{Function: m[1] + m[2], File: m[3], Line: line})
	}
	return shown(all)
}

// shown leaves out the runtime, and the frames of Assay that have led to the code under test.
func shown(frames []runtime.Frame) (lines []string) {
	for _, frame := range slices.DeleteFunc(slices.Clone(frames), isRuntime) {
		if len(lines) == shownFrames || lines != nil && strings.HasPrefix(frame.Function, ownPrefix) && !strings.HasSuffix(frame.File, "_test.go") {
			break
		}
		lines = append(lines, fmt.Sprintf("%s at %s:%d", nameOf(frame), frame.File, frame.Line))
	}
	return slices.Compact(lines)
}

func nameOf(frame runtime.Frame) string {
	return path.Base(generated.ReplaceAllString(frame.Function, ""))
}

func isRuntime(frame runtime.Frame) bool {
	return frame.Function == "panic" || strings.HasPrefix(frame.Function, "runtime.") || strings.HasPrefix(frame.Function, "internal/")
}

func isStandard(frame runtime.Frame) bool {
	if standardFolder != "" {
		return strings.HasPrefix(frame.File, standardFolder)
	}
	first, _, _ := strings.Cut(frame.File, "/")
	return first != "" && !strings.Contains(first, ".") // the path of a module mostly begins with a domain
}

// String returns the value and the stack, on several lines.
func (p *Panic) String() string {
	return "panic: " + p.Value + "\n  " + strings.Join(p.Stack, "\n  ")
}
