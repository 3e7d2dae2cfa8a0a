package sseproxy

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
	"github.com/assay/assay/model/llmmodel"
	"github.com/assay/assay/spec/testtier"
)

func onlyAnswers(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
	cfg.Selection.Only = []string{"**/llm/**", "**/intact/plain"}
	return s
}

// whole hands f the body once it is complete.
func whole(f func(body string) string) func() func(string, bool) string {
	return func() func(string, bool) string {
		var body string
		return func(read string, last bool) string {
			body += read
			if !last {
				return ""
			}
			return f(body)
		}
	}
}

// finishing closes every stream that lacks its last event.
func finishing(last, closing string) func() func(string, bool) string {
	return whole(func(body string) string {
		if strings.Contains(body, last) || strings.Contains(body, `"error":{`) {
			return body
		}
		return body + closing
	})
}

// translating is a gateway from one format to another, which alter may spoil.
func translating(from, to llmmodel.Format, alter func(*llmmodel.Answer)) relay {
	return relay{upstreamPath: from.Path(), pass: whole(func(body string) string {
		r := llmFormats[from].follow(ssestream.ParseStream([]byte(body)).Events)
		if !r.Closed() {
			return wire.OnTheWire(llmmodel.Fail(to, 0))
		}
		a := r.Answer()
		if alter != nil {
			alter(&a)
		}
		return wire.OnTheWire(llmmodel.Write(to, a, llmmodel.Style{}))
	})}
}

type gateway struct {
	relay
	path, want string
}

func faultyGateways() map[string]gateway {
	edit := func(pattern, with string) relay { return relay{pass: replacing(pattern, with)} }
	fromOne := relay{pass: eachBlock(false, strings.NewReplacer(
		`{"index":0,"id"`, `{"index":1,"id"`, `{"index":0,"function"`, `{"index":1,"function"`, `{"index":1,"delta"`, `{"index":1,"delta"`,
		`{"index":1,`, `{"index":2,`, `{"index":2,`, `{"index":3,`).Replace)}
	return map[string]gateway{
		"numbers calls from 1": {fromOne, chat, "fail Does not count choices[].delta.tool_calls[].index from 0 without gaps"},
		"merges calls":         {edit(`\{"index":[12],"(id|function)"`, `{"index":0,"$1"`), chat, "fail Gives two tool calls or items the same choices[].delta.tool_calls[].index"},
		"writes Choices":       {edit(`"choices"`, `"Choices"`), chat, `fail Writes "Choices" for choices, in other letter case`},
		"drops a call's id":    {edit(`"id":"call_\w+",`, ""), chat, "fail Omits choices[].delta.tool_calls[].id"},
		"drops the role":       {edit(`"role":"assistant",?`, ""), chat, "fail Omits choices[].delta.role"},
		"drops reasoning":      {edit(`(?s).*"reasoning_content".*`, ""), chat, "fail Drops reasoning_content"},
		"drops usage":          {edit(`(?s).*"choices":\[\].*`, ""), chat, "fail Drops usage"},
		"drops [DONE]":         {edit(`^data: \[DONE\]\n\n`, ""), chat, "lax Omits the event [DONE]"},
		"drops errors":         {edit(`(?s).*"error":\{.*`, ""), chat, "fail Drops an error that the upstream sends in mid-stream"},
		"repeats a name": {
			edit(`"function":\{"arguments"`, `"function":{"name":"get_time","arguments"`), chat,
			"fail Repeats choices[].delta.tool_calls[].function.name in later chunks, which OpenAI's Python SDK joins into one value",
		},
		"adds an ending": {
			relay{pass: finishing("[DONE]", openAI.speaker().closing())},
			chat,
			"fail Adds finish_reason, so that half an answer looks finished, although the upstream broke off or ended early",
		},
		"merges choices":         {edit(`"choices":\[\{"index":1`, `"choices":[{"index":0`), chat, "fail Passes on several choices as choice 0"},
		"drops logprobs":         {edit(`"logprobs":\{.*"refusal":null\},`, ""), chat, "fail Drops logprobs"},
		"drops reasoning tokens": {edit(`,"completion_tokens_details":\{[^}]*\}`, ""), chat, "lax Loses the reasoning tokens from usage"},
		"names an error without its member": {
			edit(`^data: \{"error":(.*)\}\n`, "event: error\ndata: $1\n"), chat, "fail Sends an error event whose data has no error member",
		},
		"drops cache writes":    {edit(`,"cache_write_tokens":\d+`, ""), responsesPath, "lax Loses cache_write_tokens from usage"},
		"drops thinking tokens": {edit(`,"output_tokens_details":\{[^}]*\}`, ""), messages, "lax Loses the reasoning tokens from usage"},
		"opens with a bare response": {
			edit(`(?s)^(event: response.created.*"id":"resp_assay").*`, "$1}}\n\n"), responsesPath,
			"fail Omits fields from response.created (created_at, model, object, output)",
		},
		"drops the stop sequence": {edit(`"THE END"`, "null"), messages, "lax Drops stop_sequence"},
		"stops at a ping": {
			relay{pass: whole(func(body string) string { return strings.Split(body, "event: ping")[0] })},
			messages, "fail Stops silently in the middle of an answer when a ping stands between the events",
		},
		"counts cached tokens twice": {
			translating(llmmodel.Chat, llmmodel.Messages, func(a *llmmodel.Answer) { a.Usage.Input += a.Usage.Cached }), messages, "fail Counts cached tokens twice in usage",
		},
		"leaves cached tokens out": {
			translating(llmmodel.Messages, llmmodel.Chat, func(a *llmmodel.Answer) { a.Usage.Input -= a.Usage.Cached }), chat,
			"fail Leaves cached tokens out of the input tokens in usage",
		},
		"starts two blocks with one index": {
			edit(`"index":[1-9]`, `"index":0`), messages, "fail Gives two tool calls or items the same index in content_block_start",
		},
		"drops two things":       {edit(`"role":"assistant",?|"id":"call_\w+",`, ""), chat, "fail Omits choices[].delta.role\nfail Omits choices[].delta.tool_calls[].id"},
		"drops the last usage":   {edit(`,"usage":\{"output_tokens":.*\}\}`, "}"), messages, "fail Omits usage from message_delta"},
		"drops delta.type":       {edit(`"type":"(text|thinking|signature|input_json)_delta",`, ""), messages, "fail Omits delta.type from content_block_delta"},
		"drops the signature":    {edit(`(?s).*signature_delta.*`, ""), messages, "fail Drops signature"},
		"changes stop_reason":    {edit("max_tokens", "end_turn"), messages, "fail Makes a cut answer look complete at the token limit"},
		"adds no part":           {edit(`(?s)^event: response.content_part.added.*`, ""), responsesPath, "fail Omits the event response.content_part.added"},
		"drops sequence numbers": {edit(`"sequence_number":\d+,`, ""), responsesPath, "lax Omits sequence_number from response.created"},
		"translates length to stop": {
			translating(llmmodel.Messages, llmmodel.Chat, func(a *llmmodel.Answer) {
				a.Ending = cmp.Or(map[llmmodel.Ending]llmmodel.Ending{llmmodel.Length: llmmodel.Stop}[a.Ending], a.Ending)
			}), chat, "fail Makes a cut answer look complete at the token limit",
		},
	}
}

func TestEachFaultOfAGatewayIsOneDefect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	rows := faultyGateways()
	for _, from := range llmmodel.Formats() {
		rows["passes on "+from.String()] = gateway{relay{}, "/v1" + strings.TrimPrefix(from.Path(), "/v1"), ""}
		for _, to := range llmmodel.Formats() {
			if from != to {
				rows[from.String()+" to "+to.String()] = gateway{translating(from, to, nil), to.Path(), ""}
			}
		}
	}
	sideBySide(t, rows, func(t *testing.T, _ string, row gateway) {
		res, headlines := judge(t, row.relay, row.path, onlyAnswers)
		slices.Sort(headlines)
		if strings.Join(headlines, "\n") != row.want || row.want == "" && res.Footer.Exit != conformance.ExitHeld {
			t.Errorf("%v: defects %q, want %q", res.Footer.Counts, headlines, row.want)
		}
	})
}

// countedOnly is a gateway that asks its upstream for usage, and ends its own answer only once that has come.
func countedOnly(upstream *url.URL) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		asking := `{"stream_options":{"include_usage":true},` + string(body[1:])
		r.Body, r.ContentLength = io.NopCloser(strings.NewReader(asking)), int64(len(asking))
		recorder := httptest.NewRecorder()
		referenceProxy(upstream).ServeHTTP(recorder, r)
		answer := recorder.Body.String()
		if !strings.Contains(answer, "prompt_tokens") {
			answer = regexp.MustCompile(`"finish_reason":"\w+"`).ReplaceAllString(answer, `"finish_reason":null`)
		}
		w.Header().Set("Content-Type", "text/event-stream")
		_, _ = io.WriteString(w, answer)
	})
}

func TestUpstreamSendsTheUsageThatAGatewayAsksFor(t *testing.T) {
	t.Parallel()
	for id, want := range map[string]conformance.Verdict{"intact/plain": conformance.Pass, "llm/openai/text": conformance.Pass, "llm/openai/usage-ignored": conformance.Lax} {
		virtual.Run(t, id, func(t *testing.T) {
			proxy := serve(t, countedOnly)
			c := suitetest.One(t, Suite(proxy.Upstream), conformance.Config{Target: suitetest.Target(t, "http://"+proxy.Address+chat)}, "sse/proxy/"+id)
			if c.Verdict != want || want == conformance.Lax && !c.Findings[0].Conditional {
				t.Errorf("want %s: %s", want, suitetest.Told(c))
			}
		})
	}
}

// A field that is added to the model has to be drawn, or its loss would not show.
func TestEveryFieldOfAnAnswerIsDrawn(t *testing.T) {
	r, drawn := rand.New(rand.NewPCG(1, 2)), map[string]bool{}
	fields := func(v any, note func(name string, set bool)) {
		for field, value := range reflect.ValueOf(v).Fields() {
			note(fmt.Sprintf("%T.%s", v, field.Name), !value.IsZero())
		}
	}
	for range 500 {
		a := drawPlan(r).answer(openAI, openAI)
		for _, v := range []any{a, a.Usage} {
			fields(v, func(name string, set bool) { drawn[name] = drawn[name] || set })
		}
	}
	for name, set := range drawn {
		if !set {
			t.Errorf("no answer has %s", name)
		}
	}
}

func TestAScriptShowsTheFaultOfAGateway(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, only := range map[string]string{"numbers calls from 1": "tool-calls", "drops a call's id": "tool-calls", "adds no part": "text"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			row := faultyGateways()[name]
			res, _ := judge(t, row.relay, row.path, func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
				cfg.Selection.Only, cfg.Out = []string{"**/llm/*/" + only}, t.TempDir()
				return s
			})
			checkScript(t, scripttest.Of(t, res), row.relay)
		})
	}
}

func TestFuzzingFindsAndShrinksAFaultyAnswer(t *testing.T) {
	t.Parallel()
	// No fixed case has four calls.
	res, headlines := judge(t, relay{pass: replacing(`"id":"call_assay3",`, "")}, chat, func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
		cfg.Selection, cfg.For = conformance.Selection{Only: []string{"**/fuzz/answers*"}}, 1
		cfg.Profile.Deadlines.Reply *= 10 // a round draws answers for that long
		return s.Campaign()
	})
	if !slices.Equal(headlines, []string{"fail Omits choices[].delta.tool_calls[].id"}) {
		t.Errorf("%v: %q", res.Footer.Counts, headlines)
	}
}

// caching stores whole responses by their request, and with heeds only those that may be stored.
func caching(heeds bool) func(*url.URL) http.Handler {
	return func(upstream *url.URL) http.Handler {
		var stored sync.Map
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			key := r.URL.String() + string(body)
			r.Body = io.NopCloser(bytes.NewReader(body))
			response, hit := stored.Load(key)
			if !hit {
				recorder := httptest.NewRecorder()
				referenceProxy(upstream).ServeHTTP(recorder, r)
				response = recorder.Body.String()
				if !heeds || !strings.Contains(recorder.Header().Get("Cache-Control"), "no-store") {
					stored.Store(key, response)
				}
			}
			w.Header().Set("Content-Type", "text/event-stream")
			_, _ = io.WriteString(w, response.(string))
		})
	}
}

func TestCacheMayNotShareAPrivateStream(t *testing.T) {
	t.Parallel()
	for heeds, want := range map[bool]conformance.Verdict{true: conformance.Pass, false: conformance.Fail} {
		virtual.Run(t, string(want), func(t *testing.T) {
			proxy := serve(t, caching(heeds))
			cfg := conformance.Config{Target: suitetest.Target(t, "http://"+proxy.Address)}
			if c := suitetest.One(t, Suite(proxy.Upstream), cfg, "sse/proxy/isolation/same-request"); c.Verdict != want {
				t.Errorf("want %s: %s", want, suitetest.Told(c))
			}
		})
	}
}

func TestCacheThatIgnoresTheRequestIsOneDefectAndBlocksTheRest(t *testing.T) {
	t.Parallel()
	virtual.Run(t, "", func(t *testing.T) {
		proxy := serve(t, func(upstream *url.URL) http.Handler {
			var first sync.Once
			stored := httptest.NewRecorder()
			return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				first.Do(func() { referenceProxy(upstream).ServeHTTP(stored, r) })
				w.Header().Set("Content-Type", "text/event-stream")
				_, _ = w.Write(stored.Body.Bytes())
			})
		})
		res := suitetest.Whole(t, Suite(proxy.Upstream), conformance.Config{Target: suitetest.Target(t, "http://"+proxy.Address)}, time.Hour)
		if n := res.Footer.Counts; n[conformance.Fail] != 1 || n[conformance.Blocked] < 100 || n[conformance.Inconclusive]+n[conformance.Pass] > 0 {
			t.Errorf("%v", n)
		}
	})
}

func TestFuzzingNamesTheHabitThatAGatewayFailsAt(t *testing.T) {
	t.Parallel()
	losesRole := whole(func(body string) string {
		if first, _, _ := strings.Cut(body, "\n"); strings.Contains(first, `"choices":[]`) {
			return strings.Replace(body, `"role":"assistant",`, "", 1)
		}
		return body
	})
	rows := map[string]gateway{
		"passes on":      {relay{}, chat, ""},
		"translates":     {translating(llmmodel.Chat, llmmodel.Messages, nil), messages, ""},
		"loses the role": {relay{pass: losesRole}, chat, "fail Omits choices[].delta.role when the first chunk has no choices"},
	}
	sideBySide(t, rows, func(t *testing.T, _ string, row gateway) {
		_, headlines := judge(t, row.relay, row.path, func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
			cfg.Selection.Only, cfg.For, cfg.Sessions = []string{"**/fuzz/answers"}, time.Nanosecond, len(providers)
			cfg.Selection.Skip = nil
			return s.Campaign()
		})
		if got := strings.Join(headlines, "\n"); got != row.want {
			t.Errorf("defects %q, want %q", got, row.want)
		}
	})
}
