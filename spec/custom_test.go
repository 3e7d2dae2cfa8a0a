package spec_test

import (
	"strings"
	"testing"

	"github.com/assay/assay/spec"
)

const customLaw = "- id: RESP-PING-001\n  level: MUST\n  title: t\n  statement: s\n  source: x\n"

func TestParseCustom(t *testing.T) {
	laws, err := spec.ParseCustom("laws.yaml", "resp", []byte(customLaw+"  role: any\n  versions: [v3, v2]\n  notes: |\n    a\n    b\n"))
	if err != nil || laws[0].Protocol != "resp" || laws[0].Notes != "a b" || laws[0].Role != "any" || !laws[0].AppliesTo("v2") || laws[0].AppliesTo("v1") {
		t.Errorf("%+v, %v", laws, err)
	}
	for text, want := range map[string]string{
		customLaw + "  versions: [v2, v2]\n":           "repeated",
		customLaw + "  levle: MUST\n":                  `unknown key "levle"`,
		strings.Replace(customLaw, "RESP", "REDIS", 1): "want prefix RESP",
	} {
		if _, err := spec.ParseCustom("laws.yaml", "resp", []byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

func TestALevelMayBeInLowerCase(t *testing.T) {
	laws, err := spec.ParseCustom("laws.yaml", "resp", []byte(strings.Replace(customLaw, "MUST", "must", 1)))
	if err != nil || laws[0].Level != spec.Must {
		t.Errorf("%+v, %v", laws, err)
	}
}

func TestWith(t *testing.T) {
	builtIn, err := spec.Load()
	if err != nil {
		t.Fatal(err)
	}
	own := spec.Law{ID: "RESP-PING-001", Level: spec.Must, Title: "t"}
	more, err := builtIn.With(append(builtIn.All(), own)...)
	if err != nil {
		t.Fatal(err)
	}
	if law, _ := more.Law(own.ID); law.Protocol != "resp" || law.Group != "PING" || more.Len() != builtIn.Len()+1 {
		t.Errorf("%+v among %d laws", law, more.Len())
	}
	for want, laws := range map[string][]spec.Law{
		"form":               {{ID: "../x-PING-001", Level: spec.Must, Title: "t"}},
		"unknown level":      {{ID: own.ID, Level: "must", Title: "t"}},
		"no title":           {{ID: own.ID, Level: spec.Must}},
		"with another text":  {{ID: "STOMP-FRAME-001", Level: spec.May, Title: "t"}},
		"is already defined": {own, own},
	} {
		if _, err := builtIn.With(laws...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}
