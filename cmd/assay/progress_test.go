package main

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/conformance"
)

func TestProgressWithoutATerminalIsALineNowAndThen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		p := newProgress(streams{err: &log}, "stomp")
		p.line("1/3")
		p.line("2/3")
		time.Sleep(2*logEvery + time.Second)
		p.done()
		time.Sleep(2 * logEvery)
		if want := "stomp 2/3\nstomp 2/3 (as of 1m0s ago; still running)\n"; log.String() != want {
			t.Errorf("printed %q, want %q", log.String(), want)
		}
	})
}

func TestProgressNamesARunningCaseAndEachNewDefectOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		var cfg conformance.Config
		p := newProgress(streams{err: &log}, "stomp")
		p.follow(&cfg)
		p.found.announce(&conformance.Baseline{Entries: []conformance.BaselineEntry{{Case: "g/listed", Verdict: conformance.Fail, Reason: "Is known"}}})
		for i, headline := range []string{"Loses \x1b[2Jmessages", "Loses \x1b[2Jmessages", "Is known", "Closes early"} {
			id := fmt.Sprint("g/case-", i)
			cfg.Running([]string{id})
			cfg.Running(nil)
			finding := conformance.Finding{Law: "STOMP-SEND-004", Verdict: conformance.Fail, Symptom: conformance.Symptom{Headline: headline}}
			cfg.Progress(conformance.Progress{Done: i + 1, Total: 5, Last: conformance.CaseResult{ID: id, Verdict: conformance.Fail, Findings: []conformance.Finding{finding}}})
		}
		cfg.Running([]string{"g/slow"})
		time.Sleep(logEvery + time.Second)
		p.done()
		lines := strings.Split(strings.TrimSpace(log.String()), "\n")
		if len(lines) != 3 || !strings.HasPrefix(lines[0], "stomp found: FAIL Loses ") || lines[1] != "stomp found: FAIL Closes early" ||
			!strings.HasSuffix(lines[2], "running g/slow") || strings.Contains(log.String(), "\x1b") {
			t.Errorf("printed %q", lines)
		}
	})
}
