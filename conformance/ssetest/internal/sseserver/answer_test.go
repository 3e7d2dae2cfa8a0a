package sseserver

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/model/llmmodel"
)

func TestAnswerOfAServerIsJudged(t *testing.T) {
	t.Parallel()
	var sound string
	for _, e := range llmmodel.Write(llmmodel.Chat, llmmodel.Answer{Text: "Hello"}, llmmodel.Style{}) {
		sound += e.String()
	}
	first, _, _ := strings.Cut(sound, "\n\n")
	const readable, documented, chat = "readable", "documented", "/v1/chat/completions"
	for name, c := range map[string]struct {
		path, data, body, id string
		want                 conformance.Verdict
		headline             string
	}{
		"sound":        {chat, "{}", sound, readable, conformance.Pass, ""},
		"no role":      {chat, "{}", strings.Replace(sound, `"role":"assistant",`, "", 1), readable, conformance.Fail, "Omits choices[].delta.role"},
		"no model":     {chat, "{}", strings.ReplaceAll(sound, `"model":"assay",`, ""), documented, conformance.Lax, "Omits model"},
		"no usage":     {chat, `{"stream_options":{"include_usage":true}}`, sound, documented, conformance.Lax, "Omits usage although stream_options.include_usage asks for it"},
		"an error":     {chat, "{}", first + "\n\n" + llmmodel.Fail(llmmodel.Chat, 1)[0].String(), readable, conformance.Inconclusive, ""},
		"other format": {"/v1/messages", "{}", sound, readable, conformance.Inconclusive, ""},
		"other path":   {"/chat", "{}", sound, readable, conformance.Unsupported, ""},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			address, stop, err := Serve(virtual.TargetContext(t), script{writes: []write{{text: c.body}}})
			if err != nil {
				t.Fatal(err)
			}
			defer stop()
			cfg := conformance.Config{Target: suitetest.Target(t, "http://"+address+c.path)}
			cfg.Profile.Sections = []conformance.Section{wire.Section{HTTP: wire.HTTP{Stream: wire.Request{Method: "POST", Body: c.data}}}}
			res := suitetest.One(t, Suite(), cfg, "sse/server/llm/"+c.id)
			if res.Verdict != c.want || c.headline != "" && (len(res.Findings) != 1 || res.Findings[0].Headline != c.headline) {
				t.Error(suitetest.Told(res))
			}
		})
	}
}
