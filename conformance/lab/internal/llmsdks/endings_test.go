package llmsdks

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/lab"
	"github.com/assay/assay/model/llmmodel"
)

// endingsInPython returns, by format, the reasons for ending that those SDKs declare.
func endingsInPython(t *testing.T) (words [][]string) {
	cmd := python(t, "endings.py")
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil || json.Unmarshal(out, &words) != nil || len(words) != len(llmmodel.Formats()) {
		t.Fatalf("endings.py: %v: %s", err, out)
	}
	return words
}

// endingsInJavaScript reads the files of declarations, since a type of TypeScript does not exist at run time.
func endingsInJavaScript(t *testing.T) [][]string {
	words := make([][]string, len(llmmodel.Formats()))
	for _, d := range []struct {
		format      llmmodel.Format
		file, union string
	}{
		{llmmodel.Chat, "openai/resources/chat/completions/completions.d.ts", `finish_reason: ([^;]*\| null);`},
		{llmmodel.Messages, "@anthropic-ai/sdk/resources/messages/messages.d.ts", `type StopReason = ([^;]*);`},
		{llmmodel.Messages, "@anthropic-ai/sdk/resources/beta/messages/messages.d.ts", `type BetaStopReason = ([^;]*);`},
		{llmmodel.Responses, "openai/resources/responses/responses.d.ts", `interface IncompleteDetails \{[^}]*reason\?: ([^;]*);`},
	} {
		text, err := os.ReadFile(filepath.Join(lab.Home(), "llm-sdks-js", "node_modules", d.file))
		union := regexp.MustCompile(d.union).FindSubmatch(text)
		if err != nil || union == nil {
			t.Fatalf("%s has no %s (%v)", d.file, d.union, err)
		}
		for _, quoted := range regexp.MustCompile(`'(\w+)'`).FindAllSubmatch(union[1], -1) {
			words[d.format] = append(words[d.format], string(quoted[1]))
		}
	}
	return words
}

// endingWith returns a valid stream in which a word takes the place of the reason for a cut answer.
func endingWith(f llmmodel.Format, word string) mutant {
	events := llmmodel.Write(f, llmmodel.Answer{Text: "Cut sho", Ending: llmmodel.Length, Usage: usage}, llmmodel.Style{})
	for i, e := range events {
		events[i].Data = strings.ReplaceAll(e.Data, `reason":`+strconv.Quote(f.Word(llmmodel.Length)), `reason":`+strconv.Quote(word))
	}
	return mutant{format: f, events: events}
}

func hasFault(m mutant) bool {
	return slices.ContainsFunc(read(m).Faults(), func(f llmmodel.Fault) bool { return f.Level != llmmodel.Remark })
}

// A reason that the model lacks would make a correct server lax.
func TestModelHasTheReasonsForEndingThatTheSDKsHave(t *testing.T) {
	needLab(t)
	inPython, inJavaScript := endingsInPython(t), endingsInJavaScript(t)
	for _, f := range llmmodel.Formats() {
		declared := slices.Compact(slices.Sorted(slices.Values(slices.Concat(inPython[f], inJavaScript[f]))))
		for _, word := range declared {
			if hasFault(endingWith(f, word)) {
				t.Errorf("%s: the model lacks the reason %s", f, word)
			}
		}
		if !hasFault(endingWith(f, "no_such_reason")) {
			t.Errorf("%s: the model takes a reason that no SDK has", f)
		}
		for _, e := range f.Endings() {
			// A response that is complete has a status, and no reason.
			if word := f.Word(e); !slices.Contains(declared, word) && (f != llmmodel.Responses || e.Cut()) {
				t.Errorf("%s: no SDK has the reason %s", f, word)
			}
		}
	}
}
