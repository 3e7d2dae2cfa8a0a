package application

import (
	"slices"
	"testing"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
)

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
