package parsecheck

import (
	"bufio"
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/corpus"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
	"github.com/assay/assay/spec"
	"github.com/assay/assay/spec/testtier"
)

// A parser is written apart from the model. Its zero value is correct, and each field changes one thing.
type parser struct {
	buffer      int // of its bufio.Scanner
	longestLine int // a longer line is dropped
	dropsEvent  bool
	split       bufio.SplitFunc
	before      func(body []byte) []byte
	field       func(name, value string) (string, string)
	keepsType   bool
	forgetsID   bool
}

func splitLines(data []byte, atEOF bool) (int, []byte, error) {
	i := bytes.IndexAny(data, "\r\n")
	switch {
	case i < 0 || data[i] == '\r' && i == len(data)-1 && !atEOF:
		return 0, nil, nil
	case bytes.HasPrefix(data[i:], []byte("\r\n")):
		return i + 2, data[:i], nil
	}
	return i + 1, data[:i], nil
}

func (p parser) parse(body []byte) (events []ssestream.StreamEvent) {
	if p.before != nil {
		body = p.before(body)
	}
	lines := bufio.NewScanner(bytes.NewReader(bytes.TrimPrefix(body, []byte("\ufeff"))))
	lines.Buffer(nil, cmp.Or(p.buffer, 1<<30))
	lines.Split(splitLines)
	if p.split != nil {
		lines.Split(p.split)
	}
	var e ssestream.StreamEvent
	var data []string
	refused := false
	for lines.Scan() {
		line := lines.Text()
		if p.longestLine > 0 && len(line) >= p.longestLine {
			refused = p.dropsEvent
			continue
		}
		name, value, _ := strings.Cut(line, ":")
		value = strings.TrimPrefix(value, " ")
		if p.field != nil {
			name, value = p.field(name, value)
		}
		switch {
		case line == "":
			e.Data = strings.Join(data, "\n")
			if data != nil && !refused {
				events = append(events, e)
			}
			data, refused = nil, false
			if !p.keepsType {
				e.Type = ""
			}
			if p.forgetsID {
				e.LastEventID = ""
			}
		case name == "data":
			data = append(data, value)
		case name == "event":
			e.Type = value
		case name == "id" && !strings.Contains(value, "\x00"):
			e.LastEventID = value
		}
	}
	return events
}

var corpusSeeds = sync.OnceValues(func() ([][]byte, error) { return corpus.Seeds("sse") })

// firstDifference does what go test does without -fuzz.
func firstDifference(t *testing.T, p parser, stated Limits) (compared int, d *parsefuzz.Difference) {
	t.Helper()
	seeds, err := corpusSeeds()
	if err != nil {
		t.Fatal(err)
	}
	for _, seed := range slices.Concat(seeds, stated.Seeds()) {
		n, d := Check(seed, stated, Lacks{}, p.parse)
		compared += n
		if d != nil {
			return compared, d
		}
	}
	return compared, nil
}

func changes(field string, change func(string) string) parser {
	return parser{field: func(name, value string) (string, string) {
		if name == field {
			value = change(value)
		}
		return name, value
	}}
}

func cuts(field string, n int) parser {
	return changes(field, func(value string) string { return value[:min(n, len(value))] })
}

// inPieces applies a change to each piece of a body alone, as a parser does that keeps nothing between two reads.
func inPieces(size int, change func([]byte) []byte) parser {
	return parser{before: func(body []byte) (changed []byte) {
		for piece := range slices.Chunk(body, size) {
			changed = append(changed, change(piece)...)
		}
		return changed
	}}
}

func TestSeedsFindFaults(t *testing.T) {
	testtier.Slow(t)
	laws, err := spec.Load()
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		parser parser
		stated Limits
		want   string
	}{
		"stops at the 64 KiB of a Scanner": {parser{buffer: bufio.MaxScanTokenSize}, Limits{}, "parsertest.Options"},
		"stops at 1 MiB":                   {parser{buffer: 1 << 20}, Limits{}, "was not returned"},
		"refuses the line of its limit":    {parser{buffer: 4999}, Limits{Line: 5000}, "Line: 5000"},
		"cuts data":                        {cuts("data", 4096), Limits{}, "Data is cut short (SSE-WHATWG-011)"},
		"cuts data at its limit":           {cuts("data", 4096), Limits{Line: 4096}, "(SSE-WHATWG-038)"},
		"cuts at a limit past seeds":       {cuts("data", 2<<20), Limits{Event: 2 << 20}, "Data is cut short (SSE-WHATWG-038)"},
		"cuts ids":                         {cuts("id", 64<<10), Limits{}, "LastEventID is cut short (SSE-WHATWG-017)"},
		"cuts types":                       {cuts("event", 255), Limits{}, "Type is cut short (SSE-WHATWG-014)"},
		"drops a long line of an event":    {parser{longestLine: 5000}, Limits{Line: 5000}, "(SSE-WHATWG-038)"},
		"knows no lone CR":                 {parser{split: bufio.ScanLines}, Limits{}, `\r`},
		"trims values":                     {changes("data", strings.TrimSpace), Limits{}, "(SSE-WHATWG-006)"},
		"keeps the type":                   {parser{keepsType: true}, Limits{}, "Type differs (SSE-WHATWG-01"},
		"forgets the id":                   {parser{forgetsID: true}, Limits{}, "LastEventID differs (SSE-WHATWG-017)"},
		"dispatches at the end":            {parser{before: func(b []byte) []byte { return append(b, "\n\n"...) }}, Limits{}, "(SSE-WHATWG-016)"},
		"reads an id as a number": {changes("id", func(id string) string {
			if n, err := strconv.Atoi(id); err == nil {
				return strconv.Itoa(n)
			}
			return id
		}), Limits{}, "LastEventID differs"},
		"parts CRLF between reads": {inPieces(32<<10, func(b []byte) []byte {
			return bytes.ReplaceAll(bytes.ReplaceAll(b, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
		}), Limits{}, "Data is cut short"},
		"parts characters between reads": {inPieces(64<<10, func(b []byte) []byte { return bytes.ToValidUTF8(b, []byte("\ufffd")) }), Limits{}, "(SSE-WHATWG-004)"},
	} {
		t.Run(name, func(t *testing.T) {
			_, d := firstDifference(t, c.parser, c.stated)
			if d == nil {
				t.Fatal("it passes")
			}
			if _, known := laws.Law(d.Law); !known || !strings.Contains(d.String(), c.want) || len(d.String()) > 1000 {
				t.Errorf("want a known law and %q in at most 1000 bytes, got:\n%.2000s", c.want, d)
			}
		})
	}
}

func TestLegalParsersPass(t *testing.T) {
	for name, c := range map[string]struct {
		parser parser
		stated Limits
	}{
		"correct":                {},
		"stops at a limit":       {parser{buffer: bufio.MaxScanTokenSize}, Limits{Line: bufio.MaxScanTokenSize}},
		"goes on behind a limit": {parser{longestLine: 4096, dropsEvent: true}, Limits{Line: 4096}},
		"reads beyond its limit": {parser{}, Limits{Line: 100, Event: 1000}},
	} {
		t.Run(name, func(t *testing.T) {
			if compared, d := firstDifference(t, c.parser, c.stated); d != nil || compared < 1000 {
				t.Errorf("%d events were compared; difference: %v", compared, d)
			}
		})
	}
}

func FuzzLegalParserIsNeverAccused(f *testing.F) {
	f.Add([]byte("\ufeffid: 1\ndata: a\r\n\r\nid: 2\n: a long comment\rid: 3\n\n\ndata\n\ndata: b"), uint8(10), true)
	f.Fuzz(func(t *testing.T, input []byte, line uint8, goesOn bool) {
		p := parser{buffer: int(line)}
		if goesOn {
			p = parser{longestLine: int(line), dropsEvent: true}
		}
		if _, d := Check(input, Limits{Line: int(line)}, Lacks{}, p.parse); d != nil {
			t.Fatal(d)
		}
	})
}
