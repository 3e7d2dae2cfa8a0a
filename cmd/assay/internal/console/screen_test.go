package console

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// On a terminal the rows stay below the lines, and are gone at the end.
func TestScreen(t *testing.T) {
	var both bytes.Buffer
	c := NewScreen(Streams{Out: &both, Err: &both, Terminal: true})
	p := &Printer{W: c}
	p.Line("one")
	c.Show([]string{"row 1", strings.Repeat("é", 200)})
	p.Line("two")
	c.Show([]string{"row 2"})
	p.Line("three")
	c.Clear()
	if got, want := played(both.String()), []string{"one", "two", "three", ""}; !slices.Equal(got, want) {
		t.Errorf("seen are %q, want %q", got, want)
	}
	both.Reset()
	c.Show([]string{"row", strings.Repeat("é", 200)})
	p.Line("four")
	if got, want := played(both.String()), []string{"four", "row", strings.Repeat("é", 79), ""}; !slices.Equal(got, want) {
		t.Errorf("seen are %q, want %q", got, want)
	}
	both.Reset()
	many := make([]string, 100)
	c.Show(many)
	p.Line("five")
	if got := played(both.String()); len(got) != 25 {
		t.Errorf("%d rows", len(got))
	}

	both.Reset()
	plain := NewScreen(Streams{Out: &both, Err: &both})
	plain.Show([]string{"row"})
	fmt.Fprintln(plain, "line")
	plain.Clear()
	if both.String() != "line\n" {
		t.Errorf("not on a terminal: %q", both.String())
	}
}

// played returns what a terminal shows that begins empty.
func played(text string) []string {
	rows := []string{""}
	for text != "" {
		if m := regexp.MustCompile(`^\r\x1b\[(\d+)A\x1b\[J`).FindStringSubmatch(text); m != nil {
			var n int
			fmt.Sscan(m[1], &n)
			rows = append(rows[:max(0, len(rows)-1-n)], "")
			text = text[len(m[0]):]
			continue
		}
		r := []rune(text)[0]
		text = text[len(string(r)):]
		if r == '\n' {
			rows = append(rows, "")
		} else {
			rows[len(rows)-1] += string(r)
		}
	}
	return rows
}
