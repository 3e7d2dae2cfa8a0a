//go:build unix

package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec/testtier"
)

// tail serves what is appended to a file as events. A NUL ends each text.
func tail(file string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		all, _ := os.ReadFile(file)
		for sent := strings.Count(string(all), "\x00"); r.Context().Err() == nil; time.Sleep(2 * time.Millisecond) {
			all, _ = os.ReadFile(file)
			for texts := strings.Split(string(all), "\x00"); sent < len(texts)-1; sent++ {
				_, _ = io.WriteString(w, "data: "+strings.ReplaceAll(texts[sent], "\n", "\ndata: ")+"\n\n")
			}
			w.(http.Flusher).Flush()
		}
	}
}

func TestACommandPublishesTheTextAsData(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	dir := t.TempDir()
	file := filepath.Join(dir, "texts")
	server := httptest.NewServer(tail(file))
	defer server.Close()
	for _, command := range []string{`printf '%s\0' "$ASSAY_TEXT"`, `{ cat; printf '\0'; }`} {
		status, text := said(t, "test", "sse-server", server.URL, "--publish", command+" >>"+conformance.Quote(file), "-o", dir,
			"--only", "**/data/{punctuation,final-line-feed}", "--only", "**/crossed/templates")
		if status != 0 || !strings.Contains(text, "3 pass") {
			t.Errorf("%s: exit %d: %s", command, status, text)
		}
	}
	const secret = "k3Zq9vLx27Tb"
	status, text := said(t, "test", "sse-server", server.URL, "--publish", "PASSWORD="+secret+`; echo "no access with $PASSWORD" >&2; exit 3`, "-o", dir)
	if status != 2 || !strings.Contains(text, "no access with") || strings.Contains(text, secret) {
		t.Errorf("a command that fails: exit %d: %s", status, text)
	}
	command := `true -a ` + secret + `; printf '%s\0' "$ASSAY_TEXT" >>` + conformance.Quote(file)
	status, text = said(t, "init", "sse-server", server.URL, "--publish", command, "-o", filepath.Join(dir, "profile.yaml"))
	if status != 0 || !strings.Contains(text, "--publish") || strings.Contains(text, secret) {
		t.Errorf("the next command of init: exit %d: %s", status, text)
	}
}

func TestACommandThatWouldDamageTheTextIsRefused(t *testing.T) {
	for command, want := range map[string]string{
		"redis-cli publish news {text}":              "standard input",
		"redis-cli publish news $ASSAY_TEXT":         "double quotes",
		`echo "a" ${ASSAY_TEXT}`:                     "double quotes",
		`redis-cli publish news "$ASSAY_TEXT"`:       "",
		`sh -c 'psql -v t="$ASSAY_TEXT"'`:            "",
		`send "$(printf %s "$ASSAY_TEXT" | base64)"`: "",
	} {
		err := checkPublishCommand(command)
		if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %q", command, err, want)
		}
	}
}

func TestInitProposesTheSourceThatFits(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for want, event := range map[string]func(now time.Time, first bool) string{
		"The feed makes its own events": func(now time.Time, _ bool) string { return fmt.Sprintf("id: %d\ndata: %[1]d\n\n", now.UnixMilli()) },
		`"clientId":"{first.clientId}"`: func(_ time.Time, first bool) string {
			return map[bool]string{true: "data: {\"clientId\":\"c1\"}\n\n"}[first]
		},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			const interval = 50 * time.Millisecond
			w.Header().Set("Content-Type", "text/event-stream")
			for now, first := time.Now().Truncate(interval), true; r.Context().Err() == nil; now, first = now.Add(interval), false {
				time.Sleep(time.Until(now))
				_, _ = io.WriteString(w, event(now, first))
				w.(http.Flusher).Flush()
			}
		}))
		if status, text := said(t, "init", "sse-server", server.URL, "-o", "-"); status != 0 || !strings.Contains(text, want) {
			t.Errorf("exit %d, and no %q in:\n%s", status, want, text)
		}
		server.Close()
	}
}
