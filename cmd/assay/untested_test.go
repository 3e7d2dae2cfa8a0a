package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/coder/websocket"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec/testtier"
)

// ticking is a stream that has one event, with the fields that head returns, and stays open.
func ticking(t *testing.T, head func() string) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		_, _ = io.WriteString(w, head())
		w.(http.Flusher).Flush()
		if r.Method == http.MethodGet {
			<-r.Context().Done()
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}

const briefDeadlines = "deadlines: {reply: 300ms, close: 100ms, quiet: 50ms}\n"

func TestFeatureThatDisappearsIsRed(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	var silent atomic.Bool
	url := ticking(t, func() string { return map[bool]string{false: "data: 1\n\n", true: ""}[silent.Load()] })
	dir := t.TempDir()
	args := []string{
		"test", "sse-server", url, "--profile", writeFile(t, briefDeadlines), "--only", "**/stream/{status,no-ignored-lines}", "-o", dir,
		"--baseline", filepath.Join(dir, "known.yaml"), "--format", "terminal,junit",
	}
	if status, text := command(t, append(args, "--write-baseline")...); status != conformance.ExitHeld {
		t.Fatal(text)
	}
	silent.Store(true)
	status, text := command(t, args...)
	if status != conformance.ExitBroken || !strings.Contains(text, "of the baseline can no longer be tested") || junit(t, dir).Failures == 0 {
		t.Errorf("exit %d: %s", status, text)
	}
}

func TestSilentStreamGetsNoBaseline(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	dir := t.TempDir()
	known := filepath.Join(dir, "known.yaml")
	args := []string{"test", "sse-server", ticking(t, func() string { return "" }), "--profile", writeFile(t, briefDeadlines), "-o", dir, "--baseline", known}
	status, text := command(t, append(args, "--write-baseline")...)
	if _, err := os.Stat(known); status != conformance.ExitInconclusive || err == nil || !strings.Contains(text, "is not written: no event arrived; say in a --profile how") {
		t.Fatalf("exit %d: %s", status, text)
	}
	if err := (&conformance.Baseline{}).Update("", result(t, dir).Cases).Write(known); err != nil {
		t.Fatal(err)
	}
	if status, text := command(t, args...); status != conformance.ExitInconclusive {
		t.Errorf("with a baseline that excuses the silence, exit %d: %s", status, text)
	}
}

func TestWatchOfAnotherProtocolOnAWebSocketIsInconclusive(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if c, err := websocket.Accept(w, r, nil); err == nil {
			_ = c.Write(r.Context(), websocket.MessageText, []byte(`0{"sid":"a"}`))
			_, _, _ = c.Read(r.Context())
			_ = c.Close(websocket.StatusNormalClosure, "")
		}
	}))
	defer server.Close()
	status, text := watchUntil(t, []string{"stomp", strings.Replace(server.URL, "http", "ws", 1)}, func(address string) {
		c, _, err := websocket.Dial(t.Context(), "ws://"+address+"/socket.io/", nil)
		if err != nil {
			t.Fatal(err)
		}
		defer c.CloseNow()
		_, _, _ = c.Read(t.Context())
		_ = c.Write(t.Context(), websocket.MessageText, []byte("40"))
		_, _, _ = c.Read(t.Context())
	})
	if status != conformance.ExitInconclusive || strings.Contains(text, "No defects") || !strings.Contains(text, "does not begin as STOMP does") {
		t.Errorf("exit %d: %.2000s", status, text)
	}
}

func TestUnreadTrafficStandsInEveryFormat(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		w.Header().Set("Content-Encoding", r.URL.Query().Get("coding"))
		_, _ = io.WriteString(w, "data: 1\n\n")
	}))
	defer server.Close()
	dir := t.TempDir()
	status, text := watchUntil(t, []string{"sse", server.URL, "-o", dir}, func(address string) {
		for _, coding := range []string{"br", "identity"} {
			_, _ = io.ReadAll(openStream(t, fmt.Sprintf("http://%s/?coding=%s", address, coding), http.Header{}))
		}
	})
	if status != conformance.ExitHeld {
		t.Fatalf("exit %d: %.2000s", status, text)
	}
	for _, name := range []string{"result.txt", "result.md", "comment.md", "result.html", "junit.xml", "result.sarif", "summary.json", "badge.json"} {
		data, _ := os.ReadFile(filepath.Join(dir, name))
		top := string(data)
		if ext := filepath.Ext(name); ext == ".txt" || ext == ".md" {
			top, _, _ = strings.Cut(top, "\n")
		}
		if !strings.Contains(top, "not read") {
			t.Errorf("%s says nothing of unread traffic: %.300s", name, top)
		}
	}
}
