package parsecheck

import (
	"bufio"
	"io"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// A bounded parser reads data fields with LF as line ending.
type bounded struct {
	Enforced
	late  bool // it checks at the end of an event
	skips bool // it goes on after one that is too large
}

func (b bounded) read(r io.Reader) (events []ssestream.StreamEvent) {
	var data []string
	var line []byte
	size, joined, length, tooLarge := 0, -1, 0, false
	for in := bufio.NewReader(r); ; {
		c, err := in.ReadByte()
		if size++; err != nil {
			return events
		}
		switch {
		case c != '\n':
			if length++; !tooLarge || b.late {
				line = append(line, c)
			}
		case length > 0:
			value := strings.TrimPrefix(strings.TrimPrefix(string(line), "data:"), " ")
			if joined, line, length = joined+len(value)+1, nil, 0; !tooLarge || b.late {
				data = append(data, value)
			}
		default:
			if tooLarge = tooLarge || parsefuzz.Beyond(size, b.Event); tooLarge && !b.skips {
				return events
			}
			if !tooLarge && data != nil {
				events = append(events, ssestream.StreamEvent{Data: strings.Join(data, "\n")})
			}
			data, size, joined, tooLarge = nil, 0, -1, false
		}
		tooLarge = tooLarge || parsefuzz.Beyond(length, b.Line) || parsefuzz.Beyond(joined, b.Data) || parsefuzz.Beyond(size, b.Event)
		if tooLarge && !b.late && !b.skips {
			return events
		}
	}
}

func TestEachLimitMustBeExactAndEarly(t *testing.T) {
	for name, with := range map[string]func(int) Enforced{
		"Line":  func(n int) Enforced { return Enforced{Line: n} },
		"Data":  func(n int) Enforced { return Enforced{Data: n} },
		"Event": func(n int) Enforced { return Enforced{Event: n} },
	} {
		const n = 200
		for parser, want := range map[bounded]string{
			{Enforced: with(n)}:              "",
			{Enforced: with(n), skips: true}: "",
			{}:                               "over the limit " + name + " is accepted",
			{Enforced: with(n + 1)}:          "over the limit " + name + " is accepted",
			{Enforced: with(n - 1)}:          "within the limit " + name + " is refused",
			{Enforced: with(n), late: true}:  name + " is not refused before the rest has come",
			{Enforced: with(n), late: true, skips: true}: name + " is not refused before the rest has come",
		} {
			s, err := NewStream(with(n), Lacks{}, func(d *parsefuzz.Difference) { t.Error(d) })
			if err != nil {
				t.Fatal(err)
			}
			got := ""
			for _, seed := range s.Seeds() {
				if _, d := s.Check(seed, parsefuzz.Pieces{2, 130}, parser.read); d != nil && got == "" {
					got = d.Headline()
				}
			}
			if !strings.Contains(got, want) || (got == "") != (want == "") {
				t.Errorf("%s, %+v: %q, want %q", name, parser, got, want)
			}
		}
	}
}
