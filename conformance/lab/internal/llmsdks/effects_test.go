package llmsdks

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/model/llmmodel"
)

var update = flag.Bool("update", false, "write the table of effects")

const effectsFile = "../../../internal/suite/sse/monitor/effects.tsv"

// effects has, for each fault, what each SDK did on the mutants in which that fault alone breaks a client.
type effects map[string][]map[string]bool

var errorType = regexp.MustCompile(`^\w+(Error|Exception)\b`)

func (e effects) note(m mutant, sdk int, got, original outcome) {
	breaking := slices.DeleteFunc(monitor.Causes(read(m).Faults(), 0), func(f llmmodel.Fault) bool { return f.Level != llmmodel.Breaks })
	if len(breaking) == 0 || len(monitor.Distinct(breaking)) > 1 {
		return
	}
	var what string
	switch name := errorType.FindString(got.Error); {
	case name != "":
		what = "raise " + name
	case got.Error != "":
		what = "raise an error"
	case !llmmodel.SameJSON(string(got.Answer), string(original.Answer)):
		what = "return a wrong answer"
	}
	key := monitor.EffectKey(m.format, breaking[0])
	if e[key] == nil {
		e[key] = []map[string]bool{{}, {}}
	}
	e[key][sdk][what] = true
}

func (e effects) table() string {
	var b strings.Builder
	for _, key := range slices.Sorted(maps.Keys(e)) {
		var clauses []string
		for sdk, seen := range e[key] {
			harms := slices.DeleteFunc(slices.Sorted(maps.Keys(seen)), func(what string) bool { return what == "" })
			if len(harms) == 0 {
				continue
			}
			clause := "can " + strings.Join(harms, " or ")
			if len(seen) == 1 {
				clause = strings.Replace(harms[0], " ", "s ", 1)
			}
			clauses = append(clauses, fmt.Sprintf("the %s SDK %s", sdks[sdk], clause))
		}
		if clauses != nil {
			fmt.Fprintf(&b, "%s\t%s\n", key, strings.Join(clauses, "; "))
		}
	}
	return b.String()
}

// check sees that reports quote what the SDKs have just done.
func (e effects) check(t *testing.T) {
	if *update {
		if err := os.WriteFile(effectsFile, []byte(e.table()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if kept, err := os.ReadFile(effectsFile); err != nil || string(kept) != e.table() {
		t.Errorf("%s is not what the SDKs do (%v); run this test with -update", effectsFile, err)
	}
}
