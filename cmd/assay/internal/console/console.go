// Package console prints for the interactive nodes of assay serve.
package console

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync"
	"unicode"
)

// Streams are the standard streams of a node.
type Streams struct {
	In       io.Reader // commands; nil: there are none
	Out, Err io.Writer
	Terminal bool // Err is a terminal
}

// A Printer writes whole lines.
type Printer struct {
	mu sync.Mutex
	W  io.Writer
}

// Line prints one line. It is safe for concurrent use.
func (p *Printer) Line(format string, a ...any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	fmt.Fprintf(p.W, format+"\n", a...)
}

// Error prints an error on one line: part of it may come from a peer.
func (p *Printer) Error(err error) {
	text := err.Error()
	if strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }) {
		text = strconv.Quote(text)
	}
	p.Line("error: %s", text)
}
