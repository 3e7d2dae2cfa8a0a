package sseproxy

import (
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
)

func TestPiecesThatAStallJoinedAreNoPass(t *testing.T) {
	t.Parallel()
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

func TestLastEventsThatAStallJoinedAreNoPass(t *testing.T) {
	t.Parallel()
	for _, stall := range []time.Duration{300 * time.Millisecond, 1500 * time.Millisecond} {
		stopsAtTheEnding := relay{pass: func() func(string, bool) string {
			var stalled, ended bool
			return func(read string, _ bool) string {
				if ended {
					return ""
				}
				if strings.Contains(read, "stall") {
					stalled = true
					time.Sleep(stall) // the behaviour under test
				}
				ended = stalled && strings.Contains(read, `"finish_reason":"stop"`)
				return read
			}
		}}
		usage := newCase("usage", "", lawAnswer, func(t *T) {
			t.checkAnswers(openAI, []plan{{Text: []string{"stall"}, Usage: true}})
		})
		res, _ := judge(t, stopsAtTheEnding, chat, func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
			cfg.Selection = conformance.Selection{}
			return s.WithCases(usage)
		})
		if got := res.Cases[0]; !got.Verdict.Deviation() && got.Verdict != conformance.Inconclusive {
			t.Errorf("a stall of %v: %s: %s", stall, got.Verdict, got.Reason)
		}
	}
}
