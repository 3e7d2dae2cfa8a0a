package shell

import (
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// Bounds of what is quoted of a process's output.
const (
	searchedOutput = 32 << 10 // bytes
	shownLines     = 20
	shownLine      = 300 // bytes
)

var errorPattern = regexp.MustCompile(`^(panic:|fatal error:|thread .* panicked|Exception in thread|[\w.]*(Error|Exception)\b)`)

// lines returns the newest lines of a process's output that are not blank, and the index of the last one that begins an error.
func lines(p *child.Process) (all []string, message int) {
	message = -1
	for line := range strings.Lines(p.Tail(searchedOutput)) {
		line = strings.TrimRight(line, " \t\r\n")
		if line == "" {
			continue
		}
		if errorPattern.MatchString(line) {
			message = len(all)
		}
		all = append(all, Shorten(line))
	}
	return all, message
}

// Shorten returns the beginning of a long line, with a mark that lets a secret be masked at the cut.
func Shorten(line string) string {
	if len(line) <= shownLine {
		return line
	}
	return strings.ToValidUTF8(line[:shownLine], "") + mask.Cut
}

// ErrorLine picks the message out of a stack trace that a process has printed, or else returns its last line.
func ErrorLine(p *child.Process) string {
	all, message := lines(p)
	switch {
	case message >= 0:
		return all[message]
	case len(all) > 0:
		return strings.TrimSpace(all[len(all)-1])
	}
	return ""
}

// LastLines returns the end of what a process has printed. The message of a stack trace is kept, however long the trace is.
func LastLines(p *child.Process) string {
	all, message := lines(p)
	from := max(0, len(all)-shownLines)
	if message >= 0 && message < from {
		return strings.Join(slices.Concat(all[message:min(from, message+3)], []string{mask.Cut}, all[from:]), "\n")
	}
	return strings.Join(all[from:], "\n")
}
