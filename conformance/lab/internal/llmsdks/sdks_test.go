package llmsdks

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/lab"
	"github.com/assay/assay/model/llmmodel"
)

var (
	usage = llmmodel.Usage{Input: 31, Cached: 4, Written: 2, Output: 17, Reasoning: 5, Total: 48}
	calls = []llmmodel.Call{{ID: "call_a", Name: "weather", Arguments: `{"c":"Oslo"}`}, {ID: "call_b", Name: "time", Arguments: `{"z":1}`}}
)

// valid are the streams that are mutated, in each format.
var valid = []struct {
	llmmodel.Answer
	llmmodel.Style
}{
	{llmmodel.Answer{Reasoning: "Let me see", Signature: "c2ln", Redacted: "cmVk", Text: "Grüße 世界", Ending: llmmodel.Stop, Usage: usage}, llmmodel.Style{Piece: 6}},
	{llmmodel.Answer{Calls: calls, Ending: llmmodel.ToolCalls, Usage: usage}, llmmodel.Style{Piece: 7, Interleaved: true}},
	{llmmodel.Answer{Text: "Look", Calls: calls, Ending: llmmodel.ToolCalls, Usage: usage}, llmmodel.Style{Compact: true}},
	{llmmodel.Answer{Refusal: "No", Ending: llmmodel.Filtered, Usage: usage}, llmmodel.Style{Pings: true}},
	{llmmodel.Answer{Text: "Cut sho", Ending: llmmodel.Length, Usage: usage}, llmmodel.Style{}},
}

// An outcome is what an SDK makes of a stream.
type outcome struct {
	Answer json.RawMessage
	Error  string
}

var sdks = []string{"Python", "JavaScript"}

func python(t *testing.T, script string) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), filepath.Join(lab.Home(), "venv", "bin", "python"), script)
	cmd.Env = []string{"PYTHONPATH=" + filepath.Join(lab.Home(), "llm-sdks-python")}
	return cmd
}

func command(t *testing.T, sdk string) *exec.Cmd {
	if sdk == "Python" {
		return python(t, "assemble.py")
	}
	folder := filepath.Join(lab.Home(), "llm-sdks-js")
	nodes, _ := filepath.Glob(filepath.Join(folder, "node_modules", "node-*", "bin", "node"))
	script, err := os.ReadFile("assemble.mjs")
	if err != nil || len(nodes) == 0 {
		t.Fatalf("run conformance/lab/install.sh llm-sdks (%v)", err)
	}
	// Imports are resolved from the working folder only for a script that is an argument.
	cmd := exec.CommandContext(t.Context(), nodes[0], "--input-type=module", "--eval", string(script))
	cmd.Dir, cmd.Env = folder, []string{}
	return cmd
}

// assemble returns the outcomes of the streams, by SDK.
func assemble(t *testing.T, streams []mutant) [][]outcome {
	var input bytes.Buffer
	for _, s := range streams {
		_ = json.NewEncoder(&input).Encode(map[string]any{"format": s.format, "body": s.body()})
	}
	all := make([][]outcome, len(sdks))
	var wg sync.WaitGroup
	for i, sdk := range sdks {
		cmd := command(t, sdk)
		cmd.Stdin, cmd.Stderr = bytes.NewReader(input.Bytes()), os.Stderr
		wg.Go(func() {
			out, err := cmd.Output()
			for line := range bytes.Lines(out) {
				var o outcome
				if json.Unmarshal(line, &o) == nil {
					all[i] = append(all[i], o)
				}
			}
			if err != nil || len(all[i]) != len(streams) {
				t.Errorf("%s: %d outcomes of %d: %v", sdk, len(all[i]), len(streams), err)
			}
		})
	}
	wg.Wait()
	if t.Failed() {
		t.FailNow()
	}
	return all
}

func read(m mutant) *llmmodel.Reader {
	r := llmmodel.NewReader(m.format)
	for _, e := range m.events {
		if e != (llmmodel.Event{}) {
			r.Read(e)
		}
	}
	r.End()
	return r
}

func sameAnswer(a, b llmmodel.Answer) bool {
	sameCalls := slices.EqualFunc(a.Calls, b.Calls, func(c, d llmmodel.Call) bool {
		return c.ID == d.ID && c.Name == d.Name && llmmodel.SameJSON(c.Arguments, d.Arguments)
	})
	a.Calls, b.Calls = nil, nil
	return sameCalls && fmt.Sprintf("%#v", a) == fmt.Sprintf("%#v", b)
}

func needLab(t *testing.T) {
	if os.Getenv("ASSAY_LAB") != "1" {
		t.Skip("runs the real SDKs: make llm-sdks")
	}
}

func TestSDKsAssembleWhatTheModelDoes(t *testing.T) {
	needLab(t)
	var streams []mutant
	for _, f := range llmmodel.Formats() {
		for _, v := range valid {
			for _, v.Habits = range []llmmodel.Habits{{}, {Nulls: true}, everyHabit} {
				streams = append(streams, mutant{format: f, events: llmmodel.Write(f, v.Answer, v.Style)})
			}
		}
	}
	for i, outcomes := range assemble(t, streams) {
		for j, o := range outcomes {
			f, want := streams[j].format, read(streams[j]).Answer()
			want.Ending = llmmodel.Ending(f.Word(want.Ending))
			if f == llmmodel.Messages {
				want.Usage.Total = 0
			}
			var got llmmodel.Answer
			if json.Unmarshal(o.Answer, &got) != nil || !sameAnswer(want, got) {
				t.Errorf("%s, %s: %s%s, and the model has %+v", sdks[i], f, o.Answer, o.Error, want)
			}
		}
	}
}

func TestSDKsRaiseAnErrorInMidStream(t *testing.T) {
	needLab(t)
	var streams []mutant
	for _, f := range llmmodel.Formats() {
		w := llmmodel.NewWriter(f)
		events := append(w.Begin(), w.Text("The beginning"))
		streams = append(streams, mutant{format: f, events: append(events, llmmodel.Fail(f, len(events))...)})
	}
	for i, outcomes := range assemble(t, streams) {
		for j, o := range outcomes {
			if o.Error == "" || !read(streams[j]).Failed() {
				t.Errorf("%s, %s: %s", sdks[i], streams[j].format, o.Answer)
			}
		}
	}
}

func TestPythonPassesOverAnErrorEventWithoutAnErrorMember(t *testing.T) {
	needLab(t)
	w := llmmodel.NewWriter(llmmodel.Chat)
	m := mutant{format: llmmodel.Chat, events: append(w.Begin(), w.Text("The beginning"), llmmodel.Event{Type: "error", Data: `{"message":"no"}`})}
	if o := assemble(t, []mutant{m})[0][0]; o.Error != "" || judge(m, read(m).Answer()) != breaks {
		t.Errorf("%s%s, and the model has %+v", o.Answer, o.Error, read(m).Faults())
	}
}

func TestJavaScriptRaisesAtATextThatWasNeverOpened(t *testing.T) {
	needLab(t)
	closes := llmmodel.Event{Type: "response.output_text.done", Data: `{"type":"response.output_text.done","item_id":"","output_index":-1,"content_index":0,"text":""}`}
	m := mutant{format: llmmodel.Responses, events: slices.Insert(llmmodel.Write(llmmodel.Responses, llmmodel.Answer{Calls: calls}, llmmodel.Style{}), 3, closes)}
	if o := assemble(t, []mutant{m})[1][0]; o.Error == "" || judge(m, read(m).Answer()) != breaks {
		t.Errorf("%s, and the model has %+v", o.Answer, read(m).Faults())
	}
}

// A verdict is what the model says of a mutant.
type verdict string

const (
	breaks   verdict = "breaks" // by a fault, or by another answer
	deviates verdict = "deviates"
	quiet    verdict = "quiet"
)

func judge(m mutant, want llmmodel.Answer) verdict {
	r := read(m)
	has := func(level llmmodel.Level) bool {
		return slices.ContainsFunc(r.Faults(), func(f llmmodel.Fault) bool { return f.Level == level })
	}
	switch {
	case has(llmmodel.Breaks) || r.Failed() || !sameAnswer(want, r.Answer()):
		return breaks
	case has(llmmodel.Deviates):
		return deviates
	}
	return quiet
}

// The model must say that a mutant breaks a client if, and only if, an SDK raises an error or assembles another answer.
func TestModelAgreesWithTheSDKsOnEveryMutant(t *testing.T) {
	needLab(t)
	var streams []mutant
	var original []int // of each stream
	for _, f := range llmmodel.Formats() {
		for _, v := range valid {
			whole := mutant{format: f, events: llmmodel.Write(f, v.Answer, v.Style)}
			all := append([]mutant{whole}, mutants(f, whole.events)...)
			original = append(original, slices.Repeat([]int{len(streams)}, len(all))...)
			streams = append(streams, all...)
		}
	}
	outcomes := assemble(t, streams)
	counts, used, unexplained := map[verdict]int{}, make([]int, len(explanations)), map[string]string{}
	seen := effects{}
	defer seen.check(t)
	for i, m := range streams {
		var hurt []string
		for s, sdk := range sdks {
			seen.note(m, s, outcomes[s][i], outcomes[s][original[i]])
			if o := outcomes[s][i]; o.Error != "" || !llmmodel.SameJSON(string(o.Answer), string(outcomes[s][original[i]].Answer)) {
				hurt = append(hurt, fmt.Sprintf("%s: %s%s", sdk, o.Error, o.Answer))
			}
		}
		v := judge(m, read(streams[original[i]]).Answer())
		counts[v]++
		if (v == breaks) == (hurt != nil) {
			continue
		}
		explains := func(e explanation) bool {
			return e.format == m.format && e.verdict == v && regexp.MustCompile("^("+e.changes+")$").MatchString(m.change)
		}
		if n := slices.IndexFunc(explanations, explains); n >= 0 {
			used[n]++
		} else {
			unexplained[fmt.Sprintf("%s: %s: the model says %q", m.format, m.change, v)] = strings.Join(hurt, "; ")
		}
	}
	for _, what := range slices.Sorted(maps.Keys(unexplained)) {
		t.Errorf("%s; hurt are: %s", what, unexplained[what])
	}
	for n, e := range explanations {
		t.Logf("%d mutants of %s: %s", used[n], e.format, e.reason)
		if used[n] == 0 {
			t.Errorf("no disagreement needs %q", e.changes)
		}
	}
	t.Logf("%d streams: %v", len(streams), counts)
}
