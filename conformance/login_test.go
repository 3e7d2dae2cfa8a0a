package conformance

import (
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/connection/transcript"
	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/corpus"
)

func TestALoginIsRecordedWithoutValues(t *testing.T) {
	m := mask.New(nil, "")
	m.Learn()
	const head = "HTTP/1.1 200 OK\r\nContent-Type: a/b\r\n"
	for answer, want := range map[string]string{
		"X-Id: 1\r\n\r\n" + `{"a":"\"b","n":[12,{"x7Kq2mPz9a":true}]}`: "X-Id: *\r\n\r\n" + `{"a":"***","n":[**,{"**********":****}]}`,
		"\r\n7\r\n{\"a\":\"b\r\n3\r\nc\"}\r\n":                         "\r\n*\r\n{\"a\":\"*******\"}\r\n",
		"\r\n" + `{"cut":"ab`:                                          "\r\n" + `{"cut":"**`,
		"\r\nid=1&t=ab":                                                "\r\nid=*&t=**",
		"\r\nabcd==":                                                   "\r\n******",
	} {
		record := transcript.New()
		for range 2 {
			record.Octets(mask.LoginConn, ">", []byte("GET /in?as=me HTTP/1.1\r\n\r\n"))
			for _, b := range []byte(head + answer) {
				record.Octets(mask.LoginConn, "<", []byte{b})
			}
		}
		got := ""
		// A result is masked again after it is explained.
		for _, r := range evidence.Masked(evidence.Masked(CaseResult{Transcript: record.Records()}, m), m).Transcript {
			data, _ := corpus.Unquote(r.Text)
			got += string(data)
		}
		if want = strings.Repeat("GET /in?as=** HTTP/1.1\r\n\r\n"+head+want, 2); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestALoginLeavesOtherEvidenceAlone(t *testing.T) {
	m := mask.New(mask.Configured(map[string]string{"Session": "{session}", "X-User": "bob"}), "message")
	m.Learn("1", "100000", "message", "session-17")
	m.Learn(mask.IssuedInBody(`{"token_type":"Bearer","exp":1767225600,"at":"2026-01-01T00:00:00Z","state":"active",
		"url":"http://127.0.0.1:8000/events/x7Kq2mPz9a","error":"the stream is closed"}`)...)
	const same = "HTTP/1.1 id: 1 key: 1 #missing:1 100000 message session-id Bearer 1767225600 2026-01-01T00:00:00Z active bob " +
		"opening a session: the stream is closed\nSession: {session} http://127.0.0.1:8000/events/"
	if got := m.Text(same + "x7Kq2mPz9a session-17\nSession: 1 X-User: bob"); got != same+"********** **********\nSession: * X-User: ***" {
		t.Error(got)
	}
}

func TestTokensOfThousandsOfSessionsAreMasked(t *testing.T) {
	m, r := mask.New(nil, ""), rand.New(rand.NewPCG(1, 1))
	var tokens []string
	for i := range 3000 {
		tokens = append(tokens, fmt.Sprintf("eyJhbGciOiJIUzI1NiJ9.%016x%016x", r.Uint64(), r.Uint64()))
		m.Learn(tokens[i])
		token := tokens[i/2]
		for _, text := range []string{token, token[:35], token[30:], base64.RawURLEncoding.EncodeToString([]byte(token))} {
			if got := m.Text("a " + text + " z"); got != "a "+strings.Repeat("*", len(text))+" z" {
				t.Fatalf("%s of %s", got, token)
			}
		}
	}
}
