package console

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"

	"golang.org/x/term"
)

// A Screen prints lines above rows that are updated in place. Without a terminal it prints only the lines.
type Screen struct {
	s Streams

	mu    sync.Mutex
	rows  []string // to show
	drawn int      // rows on the terminal now
}

// NewScreen returns a screen without rows.
func NewScreen(s Streams) *Screen { return &Screen{s: s} }

// Write writes lines above the rows.
func (c *Screen) Write(lines []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.erase()
	n, err := c.s.Out.Write(lines)
	c.draw()
	return n, err
}

// Show replaces the rows.
func (c *Screen) Show(rows []string) {
	if !c.s.Terminal {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if slices.Equal(rows, c.rows) {
		return
	}
	c.erase()
	c.rows = rows
	c.draw()
}

// Typed accounts for a typed line, which the terminal echoes below the rows.
func (c *Screen) Typed() {
	f, ok := c.s.In.(*os.File)
	if !ok || !term.IsTerminal(int(f.Fd())) {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.drawn > 0 {
		c.drawn++
	}
}

// Clear takes the rows away.
func (c *Screen) Clear() { c.Show(nil) }

func (c *Screen) erase() {
	if c.drawn > 0 {
		fmt.Fprintf(c.s.Err, "\r\x1b[%dA\x1b[J", c.drawn)
	}
	c.drawn = 0
}

// draw draws the rows, cut to the size of the terminal: one that wrapped would not be erased.
func (c *Screen) draw() {
	if len(c.rows) == 0 {
		return
	}
	width, height := size(c.s.Err)
	var text strings.Builder
	for _, row := range c.rows[:min(len(c.rows), height-1)] {
		runes := []rune(row)
		text.WriteString(string(runes[:min(len(runes), width-1)]))
		text.WriteByte('\n')
		c.drawn++
	}
	fmt.Fprint(c.s.Err, text.String())
}

// size returns the size of a terminal.
func size(w io.Writer) (width, height int) {
	if f, ok := w.(*os.File); ok {
		if width, height, err := term.GetSize(int(f.Fd())); err == nil && width > 1 && height > 1 {
			return width, height
		}
	}
	return 80, 24
}
