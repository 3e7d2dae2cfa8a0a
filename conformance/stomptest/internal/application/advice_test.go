package application

import (
	"slices"
	"testing"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
)

func TestARespellingLeavesTheValuesThatItCannotSay(t *testing.T) {
	known, err := Load(nil, "")
	if err != nil {
		t.Fatal(err)
	}
	const send, subscribe = "a > SEND destination:/queue/a ", "a > SUBSCRIBE destination:/queue/a id:1 "
	for lines, want := range map[string][]string{
		send + "expires:4102444800000":        nil,
		send + "x-max-length:500":             nil,
		send + "expiration:0":                 {"expires:{now+0s} in SEND, in place of expiration"},
		subscribe + "prefetch-count:0":        nil,
		subscribe + "activemq.prefetchSize:0": nil,
		subscribe + "consumer-window-size:-1": nil,
		subscribe + "prefetch-count:50":       {"activemq.prefetchSize:50 in SUBSCRIBE, in place of prefetch-count"},
		subscribe + "consumer-window-size:0\n" + subscribe + "consumer-window-size:4096": {
			"activemq.prefetchSize:1 in SUBSCRIBE, in place of consumer-window-size, but not for consumer-window-size:4096",
			"prefetch-count:1 in SUBSCRIBE, in place of consumer-window-size, but not for consumer-window-size:4096",
		},
	} {
		sc, err := experiment(lines + "\na < MESSAGE")
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, e := range (&examiner{table: known.table}).respellings(sc) {
			got = append(got, e.words)
		}
		if got = slices.Compact(got); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", lines, got, want)
		}
	}
}

func TestARespellingDeclaresAQueueAlikeInEveryFrame(t *testing.T) {
	const text = `recorded
a > SEND destination:/queue/a priority:1 "low"
a > SEND destination:/queue/a priority:4 "high"
a > SUBSCRIBE destination:/queue/a id:1
a < MESSAGE "high"
`
	recordings, err := scenario.Parse("", []byte(text), scripted.Library{}.Vocabulary())
	if err != nil {
		t.Fatal(err)
	}
	known, err := Load(nil, "")
	if err != nil {
		t.Fatal(err)
	}
	edits := (&examiner{table: known.table}).respellings(recordings[0])
	i := slices.IndexFunc(edits, func(e *edit) bool { return e != nil && e.words == "x-max-priority:9 in SEND and SUBSCRIBE" })
	if i < 0 || len(edits[i].lines) != 3 {
		t.Fatal("no edit gives all frames the highest priority of the table")
	}
	for line, f := range edits[i].lines {
		if f.Get("x-max-priority") != "9" {
			t.Errorf("line %d has x-max-priority:%s", line, f.Get("x-max-priority"))
		}
	}
}
