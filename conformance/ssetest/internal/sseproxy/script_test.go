package sseproxy

import (
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
)

func TestPiecesThatAStallJoinedAreNoPass(t *testing.T) {
	t.Parallel()
	if runtime.GOOS != "linux" {
		t.Skip("only Linux tells whether a peer has read")
	}
	decodesEachRead := relay{pass: eachRead(func(read string) string {
		if strings.Contains(read, "stall") {
			time.Sleep(750 * time.Millisecond) // the behaviour under test
		}
		return string([]rune(read))
	})}
	split := newCase("split", "", lawIntact, func(t *T) {
		t.play(script{Events: []event{{Text: []string{"stall"}}, {Text: []string{"é"}, Cuts: []uint16{3}}}})
	})
	res, _ := judge(t, decodesEachRead, "/", func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
		cfg.Selection = conformance.Selection{}
		return s.WithCases(split)
	})
	if got := res.Cases[0]; !got.Verdict.Deviation() {
		t.Errorf("%s: %s", got.Verdict, got.Reason)
	}
}
