package report_test

import (
	"context"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec"
)

func TestResultOfACustomSuiteIsReportedFromItsFile(t *testing.T) {
	const hostile = "<img src=x>\x1b[2J\n# [a](javascript:b)"
	law := spec.Law{ID: "OWN-DATA-001", Level: spec.Must, Title: "Own title " + hostile, Statement: "Own statement " + hostile, Source: hostile}
	suite := &conformance.Suite{Name: "own", Schemes: []string{"tcp"}, Laws: []spec.Law{law}, Cases: []conformance.Case{{
		ID: "own/server/one", Laws: []string{law.ID}, Run: func(_ context.Context, t *conformance.T) { t.Equal(law.ID, "it is one", 1, 2) },
	}}}
	cfg := conformance.Config{Target: suitetest.Target(t, "tcp://127.0.0.1:1"), Out: t.TempDir()}
	if _, err := conformance.Run(t.Context(), suite, cfg); err != nil {
		t.Fatal(err)
	}
	res, err := conformance.ReadResultFile(filepath.Join(cfg.Out, "result.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	for _, format := range report.Formats() {
		files, err := format.Files(report.Options{}, res)
		if err != nil {
			t.Fatal(err)
		}
		text := string(files[0].Data)
		if format.Name != "badge" && !strings.Contains(text, "Own title") && !strings.Contains(text, "Own statement") {
			t.Errorf("%s lacks the law:\n%s", format.Name, text)
		}
		unwanted := []string{"\x1b", "\n# [a]", "assay test own", "assay replay"}
		if format.Name == "html" || format.Name == "md" || format.Name == "comment" {
			unwanted = append(unwanted, "<img src=x>")
		}
		for _, part := range unwanted {
			if at := strings.Index(text, part); at >= 0 {
				t.Errorf("%s has %q: %q", format.Name, part, text[max(0, at-80):at+len(part)])
			}
		}
	}
}
