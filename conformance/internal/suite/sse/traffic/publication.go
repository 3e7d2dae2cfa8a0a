package traffic

import (
	"fmt"
	"strconv"
	"strings"
)

// A Publication is what a server has accepted for delivery. They are numbered from 1, in their order.
type Publication struct {
	Text string
	// Suffix follows Text. It is kept apart, since hundreds of large publications may share one.
	Suffix string
	// Type and ID are empty unless the server is known to deliver them as these fields.
	Type, ID string
	// Unmarked says that nothing in the text tells its number. It is then known by its place between its neighbours.
	Unmarked bool
}

// Normalise makes every line end a LF, as an event stream does.
func Normalise(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
}

// Spans writes numbers as ranges: "events 1-3, 5".
func Spans(numbers []int) string {
	if len(numbers) == 0 {
		return "no event"
	}
	var parts []string
	for i := 0; i < len(numbers); i++ {
		first := i
		for i+1 < len(numbers) && numbers[i+1] == numbers[i]+1 {
			i++
		}
		part := strconv.Itoa(numbers[first])
		if i > first {
			part += fmt.Sprint("-", numbers[i])
		}
		parts = append(parts, part)
	}
	return "events " + strings.Join(parts, ", ")
}
