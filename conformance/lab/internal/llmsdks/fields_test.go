package llmsdks

import (
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/model/llmmodel"
)

var everyHabit = llmmodel.Habits{
	PromptFilter: true, Annotations: true, Nulls: true, EmptyDeltas: true, RunningUsage: true, UsageChoice: true, Extras: true,
}

// writtenFields returns the path of every field that the model writes, and whether it ever holds an object.
func writtenFields(f llmmodel.Format) map[string]bool {
	written := map[string]bool{}
	var walk func(v any, path string)
	walk = func(v any, path string) {
		members, isObject := v.(map[string]any)
		written[path] = written[path] || isObject
		for key, member := range members {
			walk(member, path+"."+key)
		}
		list, _ := v.([]any)
		for _, element := range list {
			walk(element, path+"[]")
		}
	}
	for _, v := range valid {
		v.Habits, v.Tokens = everyHabit, []llmmodel.Token{{Text: v.Text}}
		for _, e := range llmmodel.Write(f, v.Answer, v.Style) {
			var data any
			if json.Unmarshal([]byte(e.Data), &data) == nil {
				walk(data, "")
			}
		}
	}
	return written
}

// A gateway may drop a field that the model never writes without Assay noticing, and may refuse a stream that lacks a required one.
func TestModelWritesTheFieldsThatTheSDKsRequire(t *testing.T) {
	needLab(t)
	cmd := python(t, "fields.py")
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	var declared []map[string]bool // by format: whether each field is required
	if err != nil || json.Unmarshal(out, &declared) != nil || len(declared) != len(llmmodel.Formats()) {
		t.Fatalf("fields.py: %v: %s", err, out)
	}
	for _, f := range llmmodel.Formats() {
		written := writtenFields(f)
		var optional []string
		for _, path := range slices.Sorted(maps.Keys(declared[f])) {
			_, has := written[path]
			switch parent := path[:strings.LastIndex(path, ".")]; {
			case has || !written[parent]:
			case declared[f][path]:
				t.Errorf("%s: the model lacks the required field %s", f, path[1:])
			default:
				optional = append(optional, path[1:])
			}
		}
		t.Logf("%s: the model lacks %d optional fields:\n%s", f, len(optional), strings.Join(optional, "\n"))
	}
}
