package parsecheck

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
)

// Protocol is SSE.
var Protocol = parsefuzz.Protocol{Name: "sse", Triggers: triggers, Laws: lawsOfSyntax}

// lawsOfSyntax are about how a line is written. A misreading of any other trigger shows its law by the field that it spoils.
var lawsOfSyntax = map[string]parsefuzz.TriggerLaw{
	"a byte order mark":        {ID: "SSE-WHATWG-002", InPieces: true},
	"CRLF line endings":        {ID: "SSE-WHATWG-003", InPieces: true},
	"a lone CR as line ending": {ID: "SSE-WHATWG-003", InPieces: true},
	"a comment":                {ID: "SSE-WHATWG-005"},
	"no space behind a colon":  {ID: "SSE-WHATWG-006"},
	"a colon in a value":       {ID: "SSE-WHATWG-006"},
	"a field without a colon":  {ID: "SSE-WHATWG-007"},
	"an unknown field":         {ID: "SSE-WHATWG-008"},
}

func triggers(input []byte) []parsefuzz.Trigger {
	body := paragraphs(input)
	lines, longest := slices.Concat(body...), 0
	for _, l := range lines {
		longest = max(longest, len(l.name), len(l.value))
	}
	return slices.Concat(
		parsefuzz.Sizes("a line of over %d bytes", longest, func(most int) [][]byte {
			return write(eachLine(func(l *line) { l.name, l.value = parsefuzz.Cut(l.name, most), parsefuzz.Cut(l.value, most) })(body)...)
		}),
		parsefuzz.Sizes("over %d lines", len(lines), func(most int) [][]byte {
			start := append(lines[:most-2:most-2], plainData, line{ending: "\n"})
			return write([]paragraph{start}, []paragraph{lines[len(lines)-most:]})
		}),
		parsefuzz.Edited(body, edits, write),
	)
}

// The structure of a body is made plain before its lines are, since a line may be all that keeps a paragraph from being blank.
var edits = []parsefuzz.Edit[[]paragraph]{
	{Name: "several events", Without: eachAlone},
	{Name: "a byte order mark", Alone: byteOrderMark + "data: a\n\n", Without: eachLine(func(l *line) { l.mark = "" })},
	{Name: "CRLF line endings", Alone: "data: a\r\n\r\n", Without: withoutEnding("\r\n")},
	{Name: "a lone CR as line ending", Alone: "data: a\r\r", Without: withoutEnding("\r")},
	{Name: "no blank line at its end", Alone: "data: a\n", Without: eachParagraph(finished)},
	{Name: "a spare blank line", Alone: "\ndata: a\n\n", Without: eachParagraph(withoutSpareLines)},
	{Name: "a block without data", Alone: "id: a\n\n", Without: withoutDatalessBlocks},
	{Name: "a comment", Alone: ": a\ndata: a\n\n", Without: withoutLines(line.isComment)},
	{Name: "an id field", Alone: "id: a\ndata: a\n\n", Without: withoutLines(named("id"))},
	{Name: "an event field", Alone: "event: a\ndata: a\n\n", Without: withoutLines(named("event"))},
	{Name: "a retry field", Alone: "retry: 1\ndata: a\n\n", Without: withoutLines(named("retry"))},
	{Name: "an unknown field", Alone: "a: a\ndata: a\n\n", Without: withoutLines(isUnknown)},
	{Name: "several data lines", Alone: "data: a\ndata: b\n\n", Without: withoutRepeats("data")},
	{Name: "a repeated id or event field", Without: withoutRepeats("id", "event")},
	{Name: "a field without a colon", Without: eachField(func(l *line) { l.separator = cmp.Or(l.separator, ": ") })},
	{Name: "no space behind a colon", Alone: "data:a\n\n", Without: eachField(func(l *line) {
		if l.separator == ":" {
			l.separator = ": "
		}
	})},
	{Name: "an empty value", Alone: "data: \n\n", Without: eachField(func(l *line) {
		if l.value == "" {
			l.separator, l.value = cmp.Or(l.separator, ": "), "a"
		}
	})},
	{Name: "white space around a value", Alone: "data:  a \n\n", Without: eachField(func(l *line) { l.value = parsefuzz.Unpadded(l.value) })},
	{Name: "a colon in a value", Alone: "data: a:b\n\n", Without: withoutCharacters(func(r rune) bool { return r == ':' })},
	{Name: "a NUL", Alone: "data: a\x00b\n\n", Without: withoutCharacters(func(r rune) bool { return r == 0 })},
	{Name: "bytes that are not ASCII", Alone: "data: \u00e9\n\n", Without: withoutCharacters(parsefuzz.NotASCII)},
	{Name: "digits in a value", Without: eachField(func(l *line) {
		if l.name != "retry" {
			l.value = parsefuzz.Replaced(l.value, func(r rune) bool { return r >= '0' && r <= '9' })
		}
	})},
	{Name: "punctuation or control characters", Without: eachField(func(l *line) {
		// White space at the ends is a trigger of its own.
		core := strings.TrimSpace(l.value)
		l.value = strings.Replace(l.value, core, parsefuzz.Replaced(core, func(r rune) bool { return parsefuzz.Sign(r) && r != ':' && r != 0 }), 1)
	})},
}

type edit = func([]paragraph) [][]paragraph

func eachParagraph(change func(paragraph) paragraph) edit {
	return func(body []paragraph) [][]paragraph {
		changed := parsefuzz.Changed(body, func(p paragraph) (paragraph, bool) {
			other := change(slices.Clone(p))
			return other, !slices.Equal(p, other)
		})
		if changed == nil {
			return nil
		}
		return [][]paragraph{changed}
	}
}

func eachLine(change func(*line)) edit {
	return eachParagraph(func(p paragraph) paragraph {
		for i := range p {
			change(&p[i])
		}
		return p
	})
}

func eachField(change func(*line)) edit {
	return eachLine(func(l *line) {
		if l.name != "" {
			change(l)
		}
	})
}

func eachAlone(body []paragraph) (bodies [][]paragraph) {
	if len(body) > 1 {
		for _, p := range parsefuzz.Ends(body) {
			bodies = append(bodies, []paragraph{p})
		}
	}
	return bodies
}

func withoutEnding(ending string) edit {
	return eachLine(func(l *line) {
		if l.ending == ending {
			l.ending = "\n"
		}
	})
}

func withoutCharacters(unusual func(rune) bool) edit {
	return eachLine(func(l *line) {
		l.name, l.value = parsefuzz.Replaced(l.name, unusual), parsefuzz.Replaced(l.value, unusual)
	})
}

func finished(p paragraph) paragraph {
	last := &p[len(p)-1]
	if last.ending = cmp.Or(last.ending, "\n"); last.isBlank() {
		return p
	}
	return append(p, line{ending: last.ending})
}

func withoutSpareLines(p paragraph) (kept paragraph) {
	for i, l := range p {
		if !l.isBlank() || i > 0 && !p[i-1].isBlank() {
			kept = append(kept, l)
		}
	}
	return kept
}

// withoutDatalessBlocks gives them data, besides their other fields or else in the place of those.
func withoutDatalessBlocks(body []paragraph) [][]paragraph {
	withData := func(keeps bool) edit {
		return eachParagraph(func(p paragraph) paragraph {
			first := slices.IndexFunc(p, line.isWritten)
			if first < 0 || p.hasData() {
				return p
			}
			data := plainData
			data.mark, data.ending, p[first].mark = p[first].mark, cmp.Or(p[first].ending, "\n"), ""
			if !keeps {
				p = slices.DeleteFunc(p, line.isWritten)
			}
			return slices.Insert(p, first, data)
		})
	}
	return append(withData(true)(body), withData(false)(body)...)
}

// withoutLines leaves a body without data as it is. A parser that dispatches such blocks has one defect, whichever field they have.
func withoutLines(unwanted func(line) bool) edit {
	without := eachParagraph(func(p paragraph) paragraph {
		if !slices.ContainsFunc(p, unwanted) {
			return p
		}
		mark := p[0].mark
		if p = slices.DeleteFunc(p, unwanted); !slices.ContainsFunc(p, line.isWritten) {
			return nil
		}
		p[0].mark = cmp.Or(mark, p[0].mark)
		return p
	})
	return func(body []paragraph) [][]paragraph {
		if !slices.ContainsFunc(body, paragraph.hasData) {
			return nil
		}
		return without(body)
	}
}

func named(name string) func(line) bool { return func(l line) bool { return l.name == name } }

func isUnknown(l line) bool {
	return !slices.Contains([]string{"", "data", "id", "event", "retry"}, l.name)
}

// withoutRepeats keeps the first field of each name in a paragraph, or else the last.
func withoutRepeats(names ...string) edit {
	first := func(p paragraph) paragraph {
		var seen []string
		return slices.DeleteFunc(p, func(l line) bool {
			repeated := slices.Contains(seen, l.name)
			if !repeated && slices.Contains(names, l.name) {
				seen = append(seen, l.name)
			}
			return repeated
		})
	}
	last := func(p paragraph) paragraph {
		slices.Reverse(p)
		p = first(p)
		slices.Reverse(p)
		return p
	}
	return func(body []paragraph) [][]paragraph {
		return append(eachParagraph(first)(body), eachParagraph(last)(body)...)
	}
}
