package monitor

import (
	_ "embed"
	"fmt"
	"strings"
	"sync"

	"github.com/assay/assay/model/llmmodel"
)

// effectTable has a line for each fault that make llm-sdks has shown to the real SDKs: its key, a tab, and what they did.
//
//go:embed effects.tsv
var effectTable string

var effects = sync.OnceValue(func() map[string]string {
	byKey := map[string]string{}
	for line := range strings.Lines(effectTable) {
		key, effect, _ := strings.Cut(strings.TrimSpace(line), "\t")
		byKey[key] = effect
	}
	return byKey
})

// EffectKey names a fault in the table of effects.
func EffectKey(format llmmodel.Format, f llmmodel.Fault) string {
	return strings.TrimSpace(fmt.Sprint(format.Path(), " ", f.Kind, " ", f.Event, " ", f.Field))
}

// effect says what the SDKs make of a fault; empty if that is not known. The table has only what a change of one field shows in the
// current releases.
func effect(format llmmodel.Format, f llmmodel.Fault) string {
	switch {
	case f.Kind == llmmodel.LoneSurrogate:
		return "Python keeps the halves apart, and raises UnicodeEncodeError when the text is printed or sent back"
	case f.Kind == llmmodel.Unopened:
		return "the JavaScript SDK raises an error"
	case f.Kind == llmmodel.Shared && f.Detail == "tool_use":
		return "the SDKs add its deltas to the earlier block, so the second tool call arrives with empty arguments"
	case f.Kind == llmmodel.Omitted && f.Event == "error":
		return "the Python SDK raises nothing, and returns half an answer"
	case f.Kind == llmmodel.Omitted && f.Field == "response.output":
		return "openai 6.49 for JavaScript, which Node 20 gets, raises TypeError"
	}
	return effects()[EffectKey(format, f)]
}
