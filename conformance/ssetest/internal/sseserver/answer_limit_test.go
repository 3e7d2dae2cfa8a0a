package sseserver

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/model/llmmodel"
	"github.com/assay/assay/spec/testtier"
)

// A model answers with a letter for each token.
type model struct {
	text     string
	least    int  // the smallest limit that it takes
	ignores  bool // the limit
	newKey   bool // it refuses max_tokens
	hidesCut bool
	silent   bool // about usage
	edit     *strings.Replacer
}

func (m model) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var asked struct {
		Chat      int `json:"max_tokens"`
		NewChat   int `json:"max_completion_tokens"`
		Responses int `json:"max_output_tokens"`
	}
	_ = json.NewDecoder(r.Body).Decode(&asked)
	limit := max(asked.Chat, asked.NewChat, asked.Responses)
	if limit > 0 && limit < m.least || m.newKey && asked.Chat > 0 {
		http.Error(w, "too small", http.StatusBadRequest)
		return
	}
	a := llmmodel.Answer{Text: m.text, Ending: llmmodel.Stop}
	if limit > 0 && limit < len(a.Text) && !m.ignores {
		if a.Text = a.Text[:limit]; !m.hidesCut {
			a.Ending = llmmodel.Length
		}
	}
	if !m.silent {
		a.Usage = llmmodel.Usage{Input: 1, Output: len(a.Text), Total: 1 + len(a.Text)}
	}
	format, _ := llmmodel.FormatAt(r.URL.Path)
	body := wire.OnTheWire(llmmodel.Write(format, a, llmmodel.Style{Piece: 1}))
	if m.edit != nil {
		body = m.edit.Replace(body)
	}
	w.Header().Set("Content-Type", "text/event-stream")
	_, _ = io.WriteString(w, body)
}

func (m model) config(t *testing.T, path string) conformance.Config {
	address, stop, err := Serve(virtual.TargetContext(t), m)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	cfg := conformance.Config{Target: suitetest.Target(t, "http://"+address+path)}
	cfg.Profile.Sections = []conformance.Section{wire.Section{HTTP: wire.HTTP{Stream: wire.Request{Method: "POST", Body: `{"stream":true}`}}}}
	return cfg
}

var longAnswer = strings.Repeat("word ", 12)

func TestAnAnswerThatIsCutHasToSaySo(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		model
		want conformance.Verdict
	}{
		"says so":                {model{text: longAnswer}, conformance.Pass},
		"takes no small limit":   {model{text: longAnswer, least: 16}, conformance.Pass},
		"refuses max_tokens":     {model{text: longAnswer, newKey: true, hidesCut: true}, conformance.Fail},
		"hides it":               {model{text: longAnswer, hidesCut: true}, conformance.Fail},
		"hides it without usage": {model{text: longAnswer, hidesCut: true, silent: true}, conformance.Fail},
		"ignores the limit":      {model{text: longAnswer, ignores: true}, conformance.Unsupported},
		"ends just at the limit": {model{text: "Yes"}, conformance.Unsupported},
	} {
		for _, path := range []string{"/v1/chat/completions", "/v1/responses"} {
			if c.silent && path == "/v1/responses" {
				continue // which always has usage
			}
			virtual.Run(t, name+path, func(t *testing.T) {
				if res := suitetest.One(t, Suite(), c.config(t, path), "sse/server/llm/limit"); res.Verdict != c.want {
					t.Errorf("want %s: %s", c.want, suitetest.Told(res))
				}
			})
		}
	}
}

func TestCasesAboutPublishingAreNotListedForAnLLM(t *testing.T) {
	t.Parallel()
	virtual.Run(t, "", func(t *testing.T) {
		cfg := model{text: longAnswer}.config(t, "/v1/chat/completions")
		cfg.Selection.Skip = []string{"sse/server/leak/*"} // which have no gauge here
		res := suitetest.Whole(t, Suite(), cfg, time.Hour)
		if n := res.Footer.Counts; res.Footer.Exit != conformance.ExitHeld || n[conformance.NotRun] < 40 || n[conformance.Unsupported] > 3 {
			t.Errorf("exit %d with %v", res.Footer.Exit, n)
		}
	})
}

func TestAScriptShowsTheFaultOfAnLLMServer(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for only, faulty := range map[string]model{
		"limit":      {text: longAnswer, hidesCut: true},
		"readable":   {text: "ab", edit: strings.NewReplacer(`"a"`, `"\ud83d"`, `"b"`, `"\ude00"`)},
		"documented": {text: "ab", edit: strings.NewReplacer(`"model":"assay",`, "")},
	} {
		t.Run(only, func(t *testing.T) {
			t.Parallel()
			cfg := faulty.config(t, "/v1/chat/completions")
			cfg.Selection.Only, cfg.Out = []string{"sse/server/llm/" + only}, t.TempDir()
			script := scripttest.Of(t, suitetest.Whole(t, Suite(), cfg, time.Minute))
			script.Exits(t, 1, cfg.Target.Spec)
			script.Exits(t, 0, model{text: longAnswer}.config(t, "/v1/chat/completions").Target.Spec)
		})
	}
}
