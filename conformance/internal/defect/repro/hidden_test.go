package repro

import (
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

func TestTheScriptOfAFeedTakesHiddenPartsFromTheEnvironment(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip(err)
	}
	const token = "T0x9%2FQk2"
	asked := make(chan string, 8)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked <- r.RequestURI
		http.NotFound(w, r)
	}))
	defer server.Close()
	request := TextOf("GET /hooks/" + token + " HTTP/1.1\r\nHost: {host}\r\n\r\n")
	whole := &Repro{Protocol: SSE, Feed: &Feed{
		Clients: []FeedClient{{Stream: request, Resume: request, Publish: request}}, Steps: []FeedStep{{Do: FeedSubscribe, Reader: "a"}},
	}}
	script, err := whole.Hiding(func(raw string) (spans [][2]int) {
		for _, m := range regexp.MustCompile(token).FindAllStringIndex(raw, -1) {
			spans = append(spans, [2]int(m))
		}
		return spans
	}).Python(Heading{})
	if err != nil || strings.Contains(script, token) || whole.Feed.Clients[0].Stream != request {
		t.Fatal(err, script)
	}
	run := func(variables ...string) string {
		cmd := exec.CommandContext(t.Context(), "python3", "-c", script, server.URL)
		cmd.Env = append(os.Environ(), variables...)
		out, _ := cmd.CombinedOutput() // the server has no stream, so the script cannot tell
		return string(out)
	}
	if out := run(); !strings.Contains(out, "set HTTP_AFTER_HOOKS") || len(asked) > 0 {
		t.Error(out)
	}
	if out := run("HTTP_AFTER_HOOKS=" + token); len(asked) == 0 || <-asked != "/hooks/"+token {
		t.Error(out)
	}
}
