package client

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
)

// A script is a generated stream with the places where its reads end. The zero value of each field is its plainest, since
// shrinking removes fields.
type script struct {
	BOM    bool          `json:"bom,omitempty"`
	Blocks []scriptBlock `json:"blocks,omitempty"`
}

type scriptBlock struct {
	Lines []scriptLine `json:"lines,omitempty"`
	Blank lineEnd      `json:"blank,omitzero"`
}

type scriptLine struct {
	// Name is the field's name; empty: data, and ":" makes a comment.
	Name    string `json:"name,omitempty"`
	NoSpace bool   `json:"no_space,omitempty"`
	Bare    bool   `json:"bare,omitempty"` // neither colon nor value
	Pad     uint16 `json:"pad,omitempty"`  // letters before the text
	// Text is the value; nil: a plain one. Its parts are removed one by one.
	Text []string `json:"text,omitempty"`
	lineEnd
}

type lineEnd struct {
	End string `json:"end,omitempty"` // empty: LF
	// Cuts are where reads end, in bytes before the end of the line.
	Cuts []uint16 `json:"cuts,omitempty"`
}

func (l scriptLine) String() string {
	name, value := l.Name, strings.Join(l.Text, "")
	switch name {
	case "":
		name = "data"
	case ":":
		name = ""
	}
	if l.Text == nil {
		value = plainValues[name]
	}
	value = strings.Repeat(padding, int(l.Pad)/len(padding)+1)[:l.Pad] + value
	switch {
	case l.Bare && name != "":
		return name
	case l.NoSpace:
		return name + ":" + value
	}
	return name + ": " + value
}

// padding has a length that no buffer size is a multiple of, so that a piece which is lost or repeated shows.
const padding = "abcdefghijklmnopqrstuvw"

var plainValues = map[string]string{"data": "a", "event": "update", "id": "1", "retry": "3000"}

// reads returns the stream, which ends with a blank line.
func (s script) reads() (reads []string) {
	var body strings.Builder
	var cuts []int
	write := func(text string, e lineEnd) {
		if e.End != "\r" && e.End != "\r\n" {
			e.End = "\n"
		}
		// After a CR, a LF alone would not be a line.
		if text == "" && e.End == "\n" && strings.HasSuffix(body.String(), "\r") {
			e.End = "\r\n"
		}
		body.WriteString(text + e.End)
		for _, back := range e.Cuts {
			cuts = append(cuts, body.Len()-int(back))
		}
	}
	if s.BOM {
		body.WriteString(bom)
	}
	for _, b := range s.Blocks {
		for _, l := range b.Lines {
			write(l.String(), l.lineEnd)
		}
		write("", b.Blank)
	}
	slices.Sort(cuts)
	from := 0
	for _, to := range append(cuts, body.Len()) {
		if to > from {
			reads, from = append(reads, body.String()[from:to]), to
		}
	}
	return reads
}

// withDataLast returns the script with the fields of each block in the usual order, which shrinking cannot bring about.
func (s script) withDataLast() script {
	s.Blocks = slices.Clone(s.Blocks)
	for i, b := range s.Blocks {
		others := slices.DeleteFunc(slices.Clone(b.Lines), func(l scriptLine) bool { return l.Name == "" })
		s.Blocks[i].Lines = append(others, slices.DeleteFunc(slices.Clone(b.Lines), func(l scriptLine) bool { return l.Name != "" })...)
	}
	return s
}

// What values are made of, by kind.
var alphabets = [][]string{
	{" ", "\t", "  "},
	{":", ": ", "data: ", "id:", "retry", "[DONE]", "{", "}", `"`, `\`, `\n`, "%s", "null", "0"},
	{"é", "日", "😀", "\ufffd", latin1BOM, "\u00a0", "\U0010ffff"},
	{bom},
	{"\x00"},
	{"\u2028", "\u2029", "\u0085", "\v", "\f"},
	{"\x01", "\x1b", "\x1c", "\x7f"},
}

// bufferEdges are the sizes of the usual read buffers.
var bufferEdges = []int{128, 512, 1 << 10, 2 << 10, 4 << 10, 8 << 10, 16 << 10, 32 << 10, 64 << 10}

// drawScript gives each stream only some of the features, so that a defect which is known does not spoil all streams.
func drawScript(r *rand.Rand) script {
	some := func(oneIn int) bool { return r.IntN(oneIn) == 0 }
	letters, names, ends := []string{"a", "b", "word"}, []string{"", ""}, []string{""}
	for _, alphabet := range alphabets {
		if some(5) {
			letters = append(letters, alphabet...)
		}
	}
	for _, kind := range [][]string{{"event"}, {"id"}, {"retry"}, {":"}, {"foo", "Data", "datax", "dat", " data", "data ", "ids", bom + "data", latin1BOM + "data", "é"}} {
		if some(3) {
			names = append(names, generate.OneOf(r, kind...))
		}
	}
	if some(2) {
		ends = generate.OneOf(r, []string{"\r\n"}, []string{"\r\n"}, []string{"\r"}, []string{"", "\r\n"}, []string{"", "\r", "\r\n"})
	}
	noSpace, empty, dataless, cut, large := some(4), some(5), some(5), some(2), some(5)
	end := func(length int) lineEnd {
		e := lineEnd{End: generate.OneOf(r, ends...)}
		for cut && len(e.Cuts) < 2 && some(3) {
			e.Cuts = append(e.Cuts, uint16(r.IntN(generate.OneOf(r, 3, length+3))))
		}
		return e
	}
	s := script{BOM: some(10)}
	for range 1 + r.IntN(4) {
		var b scriptBlock
		for range r.IntN(4) {
			b.Lines = append(b.Lines, scriptLine{Name: generate.OneOf(r, names...)})
		}
		if !dataless || some(2) {
			b.Lines = slices.Insert(b.Lines, r.IntN(len(b.Lines)+1), scriptLine{})
		}
		for i := range b.Lines {
			l := &b.Lines[i]
			l.NoSpace, l.Bare, l.Text = noSpace && some(2), empty && some(6), drawValue(r, l.Name, letters)
			if empty && some(3) {
				l.Text = []string{""}
			}
			l.lineEnd = end(len(l.String()))
			if cut && some(2) {
				l.cutInsideCharacter()
			} else if cut {
				l.cutBeforeMark()
			}
		}
		b.Blank = end(0)
		s.Blocks = append(s.Blocks, b)
	}
	if large {
		s.padToEdge(r)
	}
	return s
}

// cutInsideCharacter ends a read inside the line's last character of several bytes, if it has one. Random cuts seldom fall there.
func (l *scriptLine) cutInsideCharacter() {
	text := l.String() + cmp.Or(l.End, "\n")
	for i := len(text) - 1; i > 0; i-- {
		if !utf8.RuneStart(text[i]) {
			l.Cuts = append(l.Cuts, uint16(len(text)-i))
			return
		}
	}
}

// cutBeforeMark starts a read with the line's last U+FEFF, if it has one. A decoder that is made anew for each read strips it there.
func (l *scriptLine) cutBeforeMark() {
	text := l.String() + cmp.Or(l.End, "\n")
	if i := strings.LastIndex(text, bom); i >= 0 {
		l.Cuts = append(l.Cuts, uint16(len(text)-i))
	}
}

func drawValue(r *rand.Rand, name string, letters []string) []string {
	if name != "retry" && r.IntN(8) == 0 {
		return []string{crossed.Draw(r)}
	}
	switch name {
	case "event": // some libraries hand out only the types that they were asked for
		return []string{generate.OneOf(r, clientTypes...)}
	case "id":
		if r.IntN(2) == 0 {
			return []string{generate.OneOf(r, "0", "1", "2", "9", "10", "007", "9007199254740993")}
		}
	case "retry":
		return []string{generate.OneOf(r, "0", "3000", "007", "1x")}
	}
	return append(generate.UpTo(r, 3, letters...), generate.OneOf(r, letters...))
}

// padToEdge lengthens one line, so that its last bytes lie around the edge of a buffer that begins with the line or the stream.
func (s *script) padToEdge(r *rand.Rand) {
	at := r.IntN(len(s.Blocks))
	lines := s.Blocks[at].Lines
	if len(lines) == 0 {
		return
	}
	i := r.IntN(len(lines))
	if lines[i].Name == "event" || lines[i].Name == "retry" {
		return
	}
	used := len(lines[i].String())
	if r.IntN(2) == 0 {
		before := script{s.BOM, append(slices.Clone(s.Blocks[:at]), scriptBlock{Lines: lines[:i+1]})}
		used = len(strings.TrimRight(strings.Join(before.reads(), ""), "\r\n"))
	}
	lines[i].Pad = uint16(min(max(0, generate.OneOf(r, bufferEdges...)-used+r.IntN(9)-4), 1<<16-1))
}
