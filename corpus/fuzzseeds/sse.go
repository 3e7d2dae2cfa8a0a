package fuzzseeds

import (
	"fmt"
	"strings"
)

// sseSpellings are event streams that few servers write. Each ends in an event, which shows what the lines before it left behind.
var sseSpellings = []string{
	// No spelling of retry ends the stream or touches an event.
	"retry: 010\ndata: a\n\nretry:0\ndata: b\n\n",
	"retry: 99999999999999999999999\ndata: a\n\n",
	"data: a\nretry: -1\nretry: +1\nretry: 1.5\nretry: 1e3\nretry: 0x10\nretry: 1s\nretry:  1\nretry: ١\ndata: b\n\n",
	"retry\nretry:\ndata: a\n\n",
	"retry: 1000\n\ndata: a\n\n",
	// An id is text.
	"id: 007\ndata: a\n\nid: -0\ndata: b\n\nid: 1.50\ndata: c\n\nid: 18446744073709551616\ndata: d\n\n",
	"id:  a b \ndata: a\n\nid: a:b\ndata: b\n\nid: €😀\ndata: c\n\n",
	"id: 9\ndata: a\n\nid: 1\ndata: b\n\nid: 1\ndata: b\n\ndata: c\n\n",
	"id: 1\ndata: a\n\nid\ndata: b\n\nid: 2\ndata: c\n\nid: \ndata: d\n\n",
	"id: 1\ndata: a\n\nid: 2\x003\ndata: b\n\n",
	"id: 1\ndata: a\nid: 2\n\n",
	"id: 1\n\ndata: a\n\n",
	// Types.
	"data: a\nevent: one\nevent: two\n\ndata: b\n\n",
	"event: one\nevent\ndata: a\n\nevent:  a b \ndata: b\n\nevent: Message\ndata: c\n\nevent: error\ndata: d\n\n",
	"event: one\n\ndata: a\n\n",
	// Names that are no field.
	"Data: x\nDATA: x\ndata : x\n data: x\ndata\t: x\ndatax: x\ndat: x\ndata x\ndata: a\n\n",
	"ID: 1\nid : 1\nidx: 1\nEvent: x\nevents: x\ndata: a\n\n",
	"data: a\n \n\t\ndata: b\n\n",
	"data: a\n:\n::\n:data: x\ndata: b\n\n: c\n\ndata: d\n\n",
	// Values.
	"data:a\n\ndata:  b \n\ndata:\tc\t\n\ndata::d\n\ndata: data: e\n\ndata:\u00a0f\n\n",
	"data\n\ndata:\n\ndata: \n\ndata\ndata\n\n",
	"data:\ndata: a\ndata\ndata: b\ndata:\ndata:\n\n",
	"data: [DONE]\n\ndata: null\n\ndata: \"a\\nb\"\n\ndata: 007\n\ndata: %20\n\n",
	"data: a\x00b\v\f\x1c\x7f\u0085\u2028\u2029\ufffde\u0301\n\n",
	// Byte order marks.
	"\ufeffdata: a\n\n",
	"\ufeff: c\r\n\r\ndata: a\n\n",
	"\ufeff\ufeffdata: x\n\ndata: a\n\n",
	"data: \ufeffa\n\n\ufeffdata: x\n\ndata: b\n\n",
	// Line endings.
	"data: a\rdata: b\r\rdata: c\r\r",
	"data: a\rdata: b\r\rdata: c\n\n",
	"event: e\r\nid: 1\r\ndata: a\r\ndata: b\r\n\r\ndata: c\n\n",
	"data: a\n\rdata: b\r\r\ndata: c\r\n\ndata: d\n\r\ndata: e\n\n",
	"\n\r\n\rdata: a\n\n\n\n\ndata: b\n\n",
}

// sseSizes returns event streams with each kind of line, and whole events, at each of the seedSizes.
func sseSizes() (seeds []string) {
	line := func(field, rest string) func(int) string {
		return func(n int) string { return field + offsetText(n-len(field)) + rest }
	}
	manyLines := func(n int) string {
		var b strings.Builder
		for n-b.Len() > 150 {
			fmt.Fprintf(&b, "data: %d %s\n", b.Len(), offsetText(80))
		}
		return b.String() + line("data: ", "\n\n")(n-b.Len()-2)
	}
	const last = "data: last\n\n"
	for i, sizes := range seedSizes {
		units := []func(int) string{
			line("data: ", "\n\n"), line("data: ", "\r\ndata: b\r\n\r\n"), manyLines,
			func(n int) string { return "data: " + fillWith("€😀", n-6) + "\n\n" },
		}
		// What cuts or refuses these lines does so at any larger size too, so they need not be tried at every one.
		if i%2 == 0 {
			units = append(units, line("id: ", "\ndata: a\n\n"), line("event: ", "\ndata: a\n\n"), line(": ", "\ndata: a\n\n"), line("other: ", "\ndata: a\n\n"),
				// The rest of a line that was split must not be read as a field.
				func(n int) string { return ":" + fillWith("data:", n-1) + "\ndata: a\n\n" })
		}
		for _, unit := range units {
			seeds = append(seeds, sized(sizes, unit)+last)
		}
	}
	return append(seeds,
		line("data: ", "\n\n")(largestSeed)+last,
		manyLines(largestSeed)+last,
		strings.Repeat("data:a\n", 10001)+"\n"+last,
		strings.Repeat("data:a\n\n", 1100),
		strings.Repeat(":\n\n", 1400)+last,
		acrossEdges("data: ", "\n\n", "\r", "\ndata: b\r\n\r\n"),
		acrossEdges("data: ", "\n\n", "\r", "data: b\r\r")+last,
		acrossEdges("data: ", "\n\n", "\r\n\r", "\n")+last,
		acrossEdges("data: ", "\n\n", "\n", "\n"),
		acrossEdges("data: ", "\n\n", "\xf0\x9f", "\x98\x80\n\n"),
		acrossEdges("data: ", "\n\n", "\nda", "ta: b\n\n"),
		acrossEdges("data: ", "\n\n", "\ndata:", " b\n\n"),
		acrossEdges("data: ", "\n\n", "", "\ufeff\n\n"),
	)
}
