package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec/testtier"
)

func TestReportAndProcessAgreeWhenABaselineIsAskedFor(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	feed := &memoryFeed{published: make(chan struct{})}
	mislabelled := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/plain")
		w.WriteHeader(http.StatusOK)
		feed.ServeHTTP(w, r)
	}))
	t.Cleanup(mislabelled.Close)
	profile := writeFile(t, "deadlines: {quiet: 200ms}\nhttp: {publish: {method: POST, path: /publish, body: '{text}'}}\n")
	for name, args := range map[string][]string{
		"a defect, then the time limit": {"test", "sse-server", mislabelled.URL, "--profile", profile, "--for", "4s"},
		"nothing is tested":             {"test", "stomp", "ref", "--profile", writeFile(t, "versions: ['1.2']"), "--only", "**/connect/connected@1.1"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			status, text := command(t, append(args, "-o", dir, "--baseline", filepath.Join(dir, "known.yaml"), "--write-baseline")...)
			if status != conformance.ExitInconclusive || result(t, dir).Footer.Exit != status ||
				strings.Count(text, "; exit ") != strings.Count(text, fmt.Sprint("; exit ", status)) {
				t.Errorf("exit %d: %s", status, text)
			}
		})
	}
}
