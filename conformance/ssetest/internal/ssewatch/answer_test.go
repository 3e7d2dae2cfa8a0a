package ssewatch

import (
	"fmt"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/model/llmmodel"
)

func answerIn(f llmmodel.Format) (body string) {
	for _, e := range llmmodel.Write(f, llmmodel.Answer{Text: "private words"}, llmmodel.Style{}) {
		body += e.String()
	}
	return body
}

func TestAnswersAreJudgedByTheirPath(t *testing.T) {
	chat, messages := answerIn(llmmodel.Chat), answerIn(llmmodel.Messages)
	for _, c := range []struct {
		name, path, response, want string
		judged                     bool
	}{
		{"sound", "/v1/responses?key=1", chunk(answerIn(llmmodel.Responses)) + lastChunk, "", true},
		{"no role", "/v1/chat/completions", chunk(strings.Replace(chat, `"role":"assistant",`, "", 1)) + lastChunk, "Omits choices[].delta.role", true},
		{"no type", "/v1/messages", chunk(strings.Replace(messages, `"type":"text_delta",`, "", 1)), "Omits delta.type from content_block_delta", true},
		{"a list as text", "/v1/messages", chunk(strings.Replace(messages, `"private words"`, `["private words"]`, 1)), "Sends delta.text that is not a string in content_block_delta", true},
		{"the client leaves", "/v1/messages", chunk(messages[:strings.Index(messages, "event: message_delta")]), "", true},
		{"another application", "/surveys/responses", chunk("data: {\"vote\":1}\n\ndata: text\n\n") + lastChunk, "", false},
	} {
		x := newPlayback(false)
		x.ask("a", "POST "+c.path+" HTTP/1.1\r\nHost: h\r\nContent-Length: 2\r\n\r\n{}")
		x.answer("a", head+c.response)
		x.close("a", conformance.ClientSide, conformance.EOF)
		var headlines []string
		for _, s := range x.found {
			headlines = append(headlines, s.Symptom.Headline)
		}
		judged := x.monitor.Checked(conformance.ServerSide, monitor.LawReadable) > 0
		if strings.Join(headlines, "\n") != c.want || judged != c.judged || strings.Contains(fmt.Sprint(x.found), "private") {
			t.Errorf("%s: judged %t, %+v", c.name, judged, x.found)
		}
	}
}
