package main

import (
	"fmt"
	"os"
	"strings"

	"golang.org/x/term"

	"github.com/assay/assay/cmd/assay/internal/console"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
)

// terminalStreams returns the streams of a process; colour needs a terminal and no NO_COLOR.
func terminalStreams(out, err *os.File) streams {
	_, quiet := os.LookupEnv("NO_COLOR")
	return streams{
		in: os.Stdin, out: out, err: err,
		terminal: term.IsTerminal(int(err.Fd())),
		onScreen: term.IsTerminal(int(out.Fd())),
		color:    !quiet && term.IsTerminal(int(out.Fd())),
	}
}

// complain prints an error, which may quote a target, a file or the command line.
func (s streams) complain(err error) {
	for line := range strings.SplitSeq("assay: "+conformance.Redact(err.Error()), "\n") {
		fmt.Fprintln(s.err, report.Line(line))
	}
}

// console is for a node, which shows its user's own messages on the terminal.
func (s streams) console() console.Streams {
	return console.Streams{In: s.in, Out: s.rawOut, Err: s.rawErr, Terminal: s.terminal}
}
