package parsertest

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// changed returns the model as a parser that changes each event.
func changed(change func(*Event)) func(*testing.T, []byte) []Event {
	return func(_ *testing.T, body []byte) []Event {
		events := ssestream.ParseStream(body).Events
		for i := range events {
			change(&events[i])
		}
		return events
	}
}

func streaming(parse func(*testing.T, []byte) []Event) func(*testing.T, io.Reader) []Event {
	return func(t *testing.T, r io.Reader) []Event {
		var body bytes.Buffer
		_, _ = body.ReadFrom(r) // it ends only with io.EOF
		return parse(t, body.Bytes())
	}
}

var (
	whole    = changed(func(*Event) {})
	noIDs    = changed(func(e *Event) { e.LastEventID = "" })
	noTypes  = changed(func(e *Event) { e.Type = "" })
	onlyData = changed(func(e *Event) { *e = Event{Data: e.Data} })
	cutsData = changed(func(e *Event) { *e = Event{Data: e.Data[:min(len(e.Data), 1<<20)]} })
	skips    = func(t *testing.T, _ []byte) []Event { t.Skip(); return nil }
	neither  = Options{NoIDs: true, NoTypes: true}
)

// setups are fuzz tests, each with a part of its output if it has to fail.
var setups = map[string]struct {
	run     func(*testing.F)
	failure string
}{
	"no ids, stated":       {run: func(f *testing.F) { Fuzz(f, Options{NoIDs: true}, noIDs) }},
	"only data, as stream": {run: func(f *testing.F) { FuzzStream(f, StreamOptions{NoIDs: true, NoTypes: true}, streaming(onlyData)) }},
	"no ids on one side": {run: func(f *testing.F) {
		FuzzDiff(f, Diff{A: Parser{Parse: streaming(whole)}, B: Parser{Parse: streaming(noIDs), Options: StreamOptions{NoIDs: true}}})
	}},
	"no ids, not stated":     {func(f *testing.F) { Fuzz(f, Options{NoTypes: true}, onlyData) }, "state NoIDs"},
	"no types, not stated":   {func(f *testing.F) { Fuzz(f, Options{}, noTypes) }, "state NoTypes"},
	"ids despite NoIDs":      {func(f *testing.F) { Fuzz(f, neither, noTypes) }, "although the options state NoIDs"},
	"types despite NoTypes":  {func(f *testing.F) { Fuzz(f, neither, noIDs) }, "although the options state NoTypes"},
	"data is still compared": {func(f *testing.F) { Fuzz(f, neither, cutsData) }, "Data is cut short"},
	"all is skipped":         {func(f *testing.F) { Fuzz(f, neither, skips) }, "nothing was compared"},
	"all is beyond a limit":  {func(f *testing.F) { Fuzz(f, Options{Line: 1}, whole) }, "nothing was compared"},
	"a limit of 32 MiB is tried": {
		func(f *testing.F) { FuzzStream(f, StreamOptions{Line: 32 << 20}, streaming(whole)) }, "over the limit Line is accepted",
	},
	"a limit that cannot be tried": {func(f *testing.F) { FuzzStream(f, StreamOptions{Line: 1 << 30}, streaming(whole)) }, "to 64 MiB"},
}

const setupVariable = "PARSERTEST_SETUP"

func FuzzSetup(f *testing.F) {
	setup, picked := setups[os.Getenv(setupVariable)]
	if !picked {
		f.Skip("TestSetups runs it")
	}
	setup.run(f)
}

// The fuzzer gets one input, so each verdict is that of the seeds.
func TestSetups(t *testing.T) {
	for name, setup := range setups {
		t.Run(name, func(t *testing.T) {
			cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^$", "-test.fuzz=FuzzSetup", "-test.fuzztime=1x", "-test.fuzzcachedir="+t.TempDir())
			cmd.Env = append(os.Environ(), setupVariable+"="+name)
			if out, err := cmd.CombinedOutput(); (err == nil) != (setup.failure == "") || !strings.Contains(string(out), setup.failure) {
				t.Errorf("want the failure %q, got %v:\n%s", setup.failure, err, out)
			}
		})
	}
}
