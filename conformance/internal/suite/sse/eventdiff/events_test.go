package eventdiff

import (
	"strings"
	"testing"
)

// events reads "a b|type" as events with the data a and b, of which the second has a type.
func events(text string) (all []Event) {
	for word := range strings.FieldsSeq(text) {
		data, kind, _ := strings.Cut(word, "|")
		all = append(all, Event{Data: data, Type: kind})
	}
	return all
}

func TestCompare(t *testing.T) {
	for _, c := range [][3]string{
		{"a b", "a b", ""},
		{"a b", "b a", "Delivers events out of order"},
		{"a b", "a a b b", "Delivers events more than once"},
		{"a b", "a a", "Delivers events more than once"},
		{"a a b", "a b", "Loses events"},
		{"a", "x a", "Delivers an event that was not sent"},
		{"a", "| a", "Delivers an extra event with empty data"},
		{"a b", "ab", "Merges several events into one"},
		{"ab", "a b", "Splits one event into several"},
		{"a|x", "a|message", "Drops the event type"},
		{"a|X", "a|x", "Changes the letter case of the event type"},
	} {
		if got := Compare(events(c[0]), events(c[1])).Headline; got != c[2] {
			t.Errorf("%q as %q: %q, want %q", c[0], c[1], got, c[2])
		}
	}
}

func TestLostLineFeedsAreNoMerge(t *testing.T) {
	got := Compare([]Event{{Data: "\n"}, {Data: "\n1"}, {Data: "1\n"}}, []Event{{Data: "1"}, {Data: "1"}})
	if got.Subject != Data {
		t.Errorf("got %+v", got)
	}
}

func TestResumed(t *testing.T) {
	for got, want := range map[string]string{
		"3 4 5 6":     "",
		"2 3 4 5 6":   "Replays the event that Last-Event-ID names",
		"1 2 3 4 5 6": "Replays events older than Last-Event-ID",
		"6":           "Does not replay the events after Last-Event-ID",
		"4 5 6":       "Leaves the first missed event out of the replay",
		"3 4 6":       "Leaves the newest missed event out of the replay",
		"5 6":         "Replays only some of the missed events",
		"3 4 5":       "Loses new events on a resumed stream",
		"5 4 3 6":     "Delivers events out of order on a resumed stream",
	} {
		if s := Resumed(events("1 2"), events("3 4 5"), events("6"), events(got)); s.Headline != want {
			t.Errorf("%s: %q, want %q", got, s.Headline, want)
		}
	}
}

func TestValue(t *testing.T) {
	for _, c := range [][3]string{
		{"a", "", "Drops the data"},
		{"a\x00b", "a", "Cuts the data at a NUL"},
		{"a", " a", "Leaves an extra space at the start of the data"},
		{"  a ", "a", "Trims white space from both ends of the data"},
		{"  ", "", "Trims white space from the data"},
		{"  a", " a", "Loses one leading space of the data"},
		{"a\n", "a", "Trims line feeds from the end of the data"},
		{"a\nb", "a", "Keeps only the first line of the data"},
		{"a\nb", "b", "Keeps only the last line of the data"},
		{"a\n\nb", "a\nb", "Drops empty lines from the data"},
		{"a\nb", "a\r\nb", "Changes the line ends of the data"},
		{"abc", "ab", "Truncates the data"},
		{"aïb", "a\u00c3\u00afb", "Decodes the data as Latin-1 instead of UTF-8"},
		{"a日b", "a\ufffd\ufffdb", "Destroys multi-byte characters in the data"},
		{"a\u2028b", "a\nb", "Takes characters other than CR and LF for line ends in the data"},
		{"a", "b", "Changes the data"},
	} {
		if s := Value(Data, c[0], c[1]); s.Headline != c[2] || s.Subject != Data {
			t.Errorf("%q as %q: %+v, want %q", c[0], c[1], s, c[2])
		}
	}
}

func TestTrimmingIsOneDefectWhicheverEndShowsIt(t *testing.T) {
	for sent, got := range map[string]string{" a": "a", "a ": "a", " a ": "a", "  a": " a", "a \nb": "a\nb", " ": ""} {
		if s := Value(Data, sent, got); s.Cause != "Trims white space from the data" {
			t.Errorf("%q as %q: %+v", sent, got, s)
		}
	}
	for sent, got := range map[string]string{"a  b": "a b", "a": " a", "a\n": "a", "ab": "a"} {
		if s := Value(Data, sent, got); s.Cause != "" {
			t.Errorf("%q as %q: %+v", sent, got, s)
		}
	}
}
