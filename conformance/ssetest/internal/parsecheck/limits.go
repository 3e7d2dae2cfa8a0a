package parsecheck

import (
	"strings"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
)

// Limits are the sizes beyond which a parser may refuse: those of parsertest.Options, and the bytes of an event's data.
type Limits struct{ Line, Event, Data int }

// Seeds returns bodies with a line or an event at or just beyond a limit, and a small event behind it.
func (l Limits) Seeds() (seeds [][]byte) {
	add := func(block string) { seeds = append(seeds, []byte(block+"\ndata: last\n\n")) }
	line := func(field string, n int) string { return field + parsefuzz.Filler(n-len(field)-1) + "\n" }
	for _, n := range parsefuzz.SizesAround(l.Line, parsefuzz.MostBytes) {
		add(line("data: ", n))
		add("data: a\n" + line("data: ", n) + "data: b\n")
		add(line("id: ", n) + "data: a\n")
	}
	for _, n := range parsefuzz.SizesAround(l.Event, parsefuzz.MostBytes) {
		add(line("data: ", n-1))
		short := strings.Repeat(line("data: ", 100), max(n/100-1, 0))
		add(short + line("data: ", n-1-len(short)))
	}
	return seeds
}
