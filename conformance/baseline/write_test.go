package baseline

import (
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/result"
)

func TestShardsThatWriteAtOnceKeepEachOthersEntries(t *testing.T) {
	const shards = 8
	dir := t.TempDir()
	file := filepath.Join(dir, "known.yaml")
	var all sync.WaitGroup
	for own := range shards {
		cases := make([]result.CaseResult, shards)
		for i := range cases {
			cases[i] = result.CaseResult{ID: fmt.Sprint("a/", i), Verdict: result.NotRun}
		}
		cases[own].Verdict = result.Fail
		all.Go(func() {
			if _, err := UpdateFile(file, func(b *Baseline) *Baseline { return b.Update("t", cases) }); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	if b, err := LoadBaseline(file); err != nil || len(b.Entries) != shards {
		t.Errorf("%+v, %v", b, err)
	}
	if left, _ := os.ReadDir(dir); len(left) != 1 {
		t.Errorf("the folder holds %v", left)
	}
}
