package evidence

import (
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/result"
	_ "github.com/assay/assay/spec/testtier" // fixes rapid's seed
)

func serverMasker() *mask.Masker {
	m := mask.New(nil, "")
	m.Server = &mask.Server{Nonce: "n0nce"}
	return m
}

// records takes lines that begin with their direction.
func records(lines ...string) (all []result.Record) {
	for _, line := range lines {
		all = append(all, result.Record{Conn: "a", Dir: line[:1], Text: result.Escape([]byte(line[1:]))})
	}
	return all
}

func TestWhatIsMaskedOfAServer(t *testing.T) {
	marked, unmark := regexp.MustCompile(`«.*?»`), strings.NewReplacer("«", "", "»", "")
	const ok = "<HTTP/1.1 200 OK\r\n"
	for name, lines := range map[string][]string{
		"headers":            {ok + "Retry-After: 5\r\nX-Any: «one»\r\n« folded»\r\n\r\ndata: one\n\n"},
		"a split header":     {"<HTTP/2 200\r\nX-A", "<ny: «o»", "<«ne»\r\n\r\n"},
		"a second response":  {ok + "\r\nok", ok + "SET-COOKIE: a=«b»; Path=/\r\n\r\n"},
		"location":           {ok + "Location: /s/«T0x9Qk2aB7»/events?a=«1»&«bare»#b=«2»\r\n\r\n"},
		"a repeated header":  {ok + "X-Any: «a8Kq2Lx9Pz4Wm»\r\n\r\ndata: hello «a8Kq2Lx9Pz4Wm»\n\n"},
		"a repeated bearer":  {ok + "Authorization: «Bearer a8Kq2Lx9»\r\n\r\ndata: hello «a8Kq2Lx9»\n\n"},
		"chunks":             {ok + "\r\n5\r\n{\"tok\r\n6\r\nen\":\"«a»\r\n3\r\n«b»\"}\r\n0\r\n\r\n"},
		"members":            {`<{"accessToken":"«abc»","otp":«123456»,"auth":{"id":"«x»"},"sid":"«a8Kq2Lx9»"} {'api_key': '«abc»'}`},
		"other members":      {`<{"author":"a8Kq2Lx9","max_tokens":4096,"token_type":"Bearer","key":"price","design":"x","token":null}`},
		"a sentence":         {"<ERROR\nmessage:bad token: expired\n\nuse token=«a8Kq2Lx9»\x00"},
		"an event":           {"<event: token\ndata: «a8Kq2Lx9Pz4Wm»\n\nevent: token\ndata: Hello\n\n"},
		"an endpoint":        {"<event: endpoint\ndata: /messages?s=«1»&t=«2»\n\n"},
		"connected":          {"<CONNECTED\nsession:a8Kq2Lx9Pz4Wm\nuser-name:guest\nresume:«b7Jp1Kw8»\n\n\x00"},
		"sent by Assay":      {`>{"signature":"a8Kq/2Lx9"} /a?q=1`, `<{"signature": "a8Kq\/2Lx9"} /a?q=1`},
		"sent back by Assay": {`<{"token":"«a8Kq2Lx9»"}`, ">Last-Event-ID: «a8Kq2Lx9»"},
		"of another case":    {`<{"key":"«m-n0nce-a8Kq2Lx9»"}`, ">m-n0nce-a8Kq2Lx9"},
		"wrongly labelled":   {ok + "Content-Encoding: gzip\r\n\r\ndata: plain\n\n"},
	} {
		var given, want []string
		for _, line := range lines {
			given = append(given, unmark.Replace(line))
			want = append(want, marked.ReplaceAllStringFunc(line, func(s string) string { return strings.Repeat("*", len(unmark.Replace(s))) }))
		}
		m := serverMasker()
		// The result of a trial is masked again as that of its case.
		got := Masked(Masked(result.CaseResult{Transcript: records(given...)}, m), m)
		for i, r := range records(want...) {
			if got.Transcript[i].Text != r.Text {
				t.Errorf("%s:\n got %s\nwant %s", name, got.Transcript[i].Text, r.Text)
			}
		}
	}
}

func TestAFindingQuotesNoValueThatItsTranscriptHides(t *testing.T) {
	c := result.CaseResult{Findings: []result.Finding{{Seen: `"reconnect_token: word", a word`}}, Transcript: records("<\nreconnect_token: word\n")}
	if got := Masked(c, serverMasker()).Findings[0].Seen; got != `"reconnect_token: ****", a word` {
		t.Error(got)
	}
}

func TestAServerCannotChangeTheWordingOfACheck(t *testing.T) {
	const wording = "an authenticated keep-alive-stream with ?since=1 has no token: expired"
	f := result.Finding{Reason: wording, Check: wording, Symptom: result.Symptom{Headline: wording}}
	answer := records("<HTTP/1.1 200 OK\r\nX-Mode: keep-alive-stream\r\nX-Auth: authenticated\r\nLocation: /?since=1\r\n\r\n")
	if got := Masked(result.CaseResult{Findings: []result.Finding{f}, Transcript: answer}, serverMasker()).Findings[0]; got != f {
		t.Errorf("%+v", got)
	}
}

func TestMaskingKeepsTheLengthOfAnyAnswer(t *testing.T) {
	pieces := []string{
		"HTTP/1.1 200 OK\r\n", "CONNECTED\n", "Location: ", "Set-Cookie:", "Content-Encoding: br\r\n", "\r\n", "\n", "a", "token", `"auth":{`, "event:",
		"data:", ":", "=", "?", "&", "@", "/", "://", `"`, `\`, "'", " ", "[", "}", "%22", "%3A", "a8Kq2Lx9Pz4Wm", "\xff", mask.Cut,
	}
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(pieces), 12, 60).Draw(t, "pieces"), "")
		got := Masked(result.CaseResult{Reason: text, Transcript: records("<" + text)}, serverMasker())
		if len(got.Reason) != len(text) || len(mask.Location(text)) != len(text) {
			t.Errorf("%q", got.Reason)
		}
	})
}

func BenchmarkMasked(b *testing.B) {
	const head, event = "<HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nX-Request-Id: a8Kq2Lx9Pz4Wm\r\n\r\n", "id: 1\nevent: a\ndata: {\"text\":\"hello\"}\n\n"
	for name, m := range map[string]*mask.Masker{"server": serverMasker(), "adapter": mask.New(nil, "")} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				Masked(result.CaseResult{Transcript: records(head + strings.Repeat(event, 100))}, m)
			}
		})
	}
}
