package race

import (
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/process/crash"
)

// A Report describes one data race.
type Report struct {
	// Key names the functions outside the standard library that make the two accesses: "stomp.Conn.Ack and stomp.processLoop".
	Key string
	// InLibrary says that the program around the library makes neither access itself.
	InLibrary bool
	Output    []string // the stacks of both accesses
}

var (
	oneReport = regexp.MustCompile(`(?s)WARNING: DATA RACE\n(.*?)\n={18}\n`)
	call      = regexp.MustCompile(`(?m)^  (\S+)\(\)$`)
)

// parse leaves out a report that a kill has cut short, or for which the detector has lost the earlier stack.
func parse(log string) (reports []Report) {
	for _, match := range oneReport.FindAllStringSubmatch(log, -1) {
		stacks := strings.SplitN(match[1], "\n\n", 3)
		if len(stacks) < 2 {
			continue
		}
		functions := []string{innermost(stacks[0]), innermost(stacks[1])}
		if slices.Contains(functions, "") {
			continue
		}
		names := []string{crash.ShortGoName(functions[0]), crash.ShortGoName(functions[1])}
		slices.Sort(names)
		reports = append(reports, Report{
			Key:       strings.Join(slices.Compact(names), " and "),
			InLibrary: !slices.ContainsFunc(functions, crash.InGoProgram),
			Output:    slices.Concat(top(stacks[0]), top(stacks[1])),
		})
	}
	return reports
}

// innermost returns the first function of a stack that is outside the standard library; empty if there is none.
func innermost(stack string) string {
	for _, match := range call.FindAllStringSubmatch(stack, -1) {
		if !crash.InGoLibrary(match[1]) {
			return match[1]
		}
	}
	return ""
}

// top returns the heading of a stack and its first calls, of two lines each.
func top(stack string) []string {
	const calls = 5
	lines := strings.Split(stack, "\n")
	return lines[:min(len(lines), 1+2*calls)]
}
