package corpus_test

import (
	"flag"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/assay/assay/corpus"
)

var updateSeeds = flag.Bool("update-seeds", false, "rewrite the streams of the vectors in fuzzseeds")

// maxSeed leaves out the vectors about the reference's size limits. Sizes are covered by seeds that are built for it.
const maxSeed = 4 << 10

func TestSeedsHaveTheVectors(t *testing.T) {
	stomp, err := corpus.StompVectors()
	if err != nil {
		t.Fatal(err)
	}
	sse, err := corpus.EventbusVectors()
	if err != nil {
		t.Fatal(err)
	}
	streams := map[string][][]byte{}
	for _, v := range stomp {
		streams["stomp"] = append(streams["stomp"], v.Stream())
	}
	for _, v := range sse {
		streams["sse"] = append(streams["sse"], v.Stream())
	}
	for protocol, all := range streams {
		var lines []string
		for _, stream := range all {
			if len(stream) > 0 && len(stream) <= maxSeed {
				lines = append(lines, strconv.QuoteToASCII(string(stream))+"\n")
			}
		}
		slices.Sort(lines)
		file, want := "fuzzseeds/vectors_"+protocol+".txt", strings.Join(slices.Compact(lines), "")
		if *updateSeeds {
			if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if got, err := os.ReadFile(file); err != nil {
			t.Error(err)
		} else if string(got) != want {
			t.Errorf("%s is outdated: go test ./corpus -run %s -update-seeds", file, t.Name())
		}
	}
}
