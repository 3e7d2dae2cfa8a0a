package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestInitWritesAProfileForAStreamThatNeedsAToken(t *testing.T) {
	const token = "tok-3f9a7c1e55"
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer "+token {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		w.Header().Set("Content-Type", "text/event-stream")
		_, _ = io.WriteString(w, "data: a\n\n")
	}))
	defer server.Close()
	dir := t.TempDir()
	file := filepath.Join(dir, "p.yaml")
	status, text := said(t, "init", "sse-server", server.URL, "--header", "Authorization: Bearer "+token, "--header", "Accept-Language: en", "--data", `{"a":1}`, "-o", file)
	written, _ := os.ReadFile(file)
	if status != 0 || !strings.Contains(text, "ASSAY_TOKEN") || strings.Contains(text+string(written), token) || !strings.Contains(string(written), "# publish:") {
		t.Fatalf("exit %d: %s\n%s", status, text, written)
	}
	t.Setenv("ASSAY_TOKEN", token)
	if status, again := said(t, "init", "sse-server", server.URL, "--profile", file, "-o", "-"); status != 0 || again != string(written) {
		t.Errorf("exit %d, and from its own profile it writes:\n%s", status, again)
	}
	for profile, want := range map[string]string{
		"http: {header: {Authorization: 'Bearer ${API_TOKEN}'}}": "{env: NAME",
		"http: {headers: {A: b}}":                                `did you mean "header"?`,
		"http: {stream: {method: post}}":                         "401",
	} {
		if err := os.WriteFile(file, []byte(profile), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, text := said(t, "init", "sse-server", server.URL, "--profile", file, "-o", "-"); !strings.Contains(text, want) {
			t.Errorf("%s: %s", profile, text)
		}
	}
	if _, text := said(t, "init", "sse-server", "localhost:8000/events"); !strings.Contains(text, "http://localhost:8000/events") {
		t.Error(text)
	}
}
