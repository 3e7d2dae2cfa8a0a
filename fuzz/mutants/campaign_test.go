package mutants

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
)

var sampleSize = flag.Int("sample", 40, "how many broker mutants are fuzzed")

// fuzzTime is that of the search. A find counts only if it is also shrunk and confirmed within it.
const fuzzTime = 30 * time.Second

// framesSent counts a counterexample's client frames, CONNECT and synchronisation included.
func framesSent(c conformance.CaseResult) (n int) {
	for _, r := range c.Transcript {
		if r.Dir == ">" {
			n += max(1, strings.Count(r.Text, `\0`))
		}
	}
	return n
}

func TestFuzzingFindsMutants(t *testing.T) {
	if *results == "" {
		t.Skip("fuzzes a sample of broker mutants: run make fuzz-mutants")
	}
	list := brokerMutants(t)
	rand.New(rand.NewPCG(1, 0)).Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	list = list[:min(len(list), *sampleSize)]
	var mu sync.Mutex
	var frames []int
	late := 0
	t.Run("each", func(t *testing.T) {
		for _, m := range list {
			t.Run(m.Name, func(t *testing.T) {
				t.Parallel()
				res := resultOf(t, m, "-fuzz", fuzzTime.String(), fmt.Sprint("-ws=", strings.Contains(m.Breaks[0], "-WS-")))
				i := slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool {
					return c.Verdict == conformance.Fail || c.Verdict == conformance.Lax
				})
				if i < 0 {
					t.Logf("missed %s", m.Name)
					return
				}
				c := res.Cases[i]
				t.Logf("found %s in %.0f s, %d frames: %s by %s", m.Name, res.Footer.Millis/1000, framesSent(c), c.Findings[0].Law, c.ID)
				mu.Lock()
				defer mu.Unlock()
				if res.Footer.Millis > float64(fuzzTime.Milliseconds()) {
					late++
					return
				}
				frames = append(frames, framesSent(c))
			})
		}
	})
	slices.Sort(frames)
	if 10*len(frames) < 8*len(list) || frames[len(frames)/2] > 6 {
		t.Error("want 80 % found in time, with a median of at most 6 frames")
	}
	t.Logf("%d of %d found within %v, and %d confirmed later; frames: %v", len(frames), len(list), fuzzTime, late, frames)
}
