package main

import (
	"bufio"
	"context"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
)

// watchSSE runs use against a watch of an https server, interrupts the watch, and returns all that it has printed and written.
func watchSSE(t *testing.T, server http.Handler, use func(url string), flags ...string) (status int, text string) {
	upstream := httptest.NewTLSServer(server)
	defer upstream.Close()
	ca := writeFile(t, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: upstream.Certificate().Raw})))
	return watchUntil(t, append([]string{"sse", upstream.URL, "--ca", ca}, flags...), func(address string) { use("http://" + address) })
}

// watchUntil is watchSSE for any watch. A later -o overrides its folder.
func watchUntil(t *testing.T, words []string, use func(address string)) (status int, text string) {
	address, folder := freeAddress(t), t.TempDir()
	args := append([]string{"watch", "--listen", address, "-o", folder, "--format", everyFormat + ",comment"}, words...)
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var out syncBuffer
	done := make(chan int, 1)
	go func() { done <- execute(ctx, args, streams{out: &out, err: &out}) }()
	for !isOpen(address) {
		select {
		case status := <-done:
			t.Fatalf("exit %d: %s", status, &out)
		case <-time.After(5 * time.Millisecond):
		}
	}
	use(address)
	interrupt()
	status = <-done
	return status, out.String() + readAll(t, folder)
}

func openStream(t *testing.T, url string, header http.Header) io.ReadCloser {
	r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, url, strings.NewReader("a prompt"))
	r.Header = header
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { resp.Body.Close() })
	return resp.Body
}

// The server sends the rest of a line only once the client has its start.
func TestWatchSSEHoldsNothingBack(t *testing.T) {
	t.Parallel()
	arrived := make(chan struct{})
	status, text := watchSSE(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		fmt.Fprint(w, "data: half ")
		w.(http.Flusher).Flush()
		select {
		case <-arrived:
		case <-r.Context().Done():
		}
		fmt.Fprint(w, "and half\r\n\r\n")
	}), func(url string) {
		body := bufio.NewReader(openStream(t, url, http.Header{}))
		start, _ := body.Peek(len("data: half "))
		close(arrived)
		if all, err := io.ReadAll(body); len(start) == 0 || string(all) != "data: half and half\r\n\r\n" || err != nil {
			t.Errorf("%q, %v", all, err)
		}
	})
	if status != conformance.ExitHeld || !strings.Contains(text, "No defects. The traffic exercised 3 of 16 checks") {
		t.Errorf("exit %d: %.600s", status, text)
	}
}

func TestWatchSSEKeepsNoSecretAndDataOnlyOnRequest(t *testing.T) {
	t.Parallel()
	server := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		fmt.Fprintf(w, "data: Patient M\xfcller %s %s %s\n\n", r.Header.Get("Authorization"), r.Header.Get("Cookie"), r.URL.RawQuery)
	})
	for _, flags := range [][]string{nil, {"--bodies"}} {
		status, text := watchSSE(t, server, func(url string) {
			_, _ = io.ReadAll(openStream(t, url+"?k=CANARY-query-1", http.Header{"Authorization": {"Bearer CANARY-token-2"}, "Cookie": {"s=CANARY-cookie-3"}}))
		}, flags...)
		if status != conformance.ExitBroken || !strings.Contains(text, "assay: FAIL Server: Sends text that is not UTF-8") {
			t.Errorf("%v: exit %d: %.600s", flags, status, text)
		}
		if strings.Contains(text, "CANARY") || strings.Contains(text, "Patient") != (flags != nil) {
			t.Errorf("%v: a secret is shown, or the data is not as asked: %.2000s", flags, text)
		}
	}
}

func TestWatchSSEWithoutAStreamIsInconclusive(t *testing.T) {
	t.Parallel()
	status, text := watchSSE(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = io.Copy(w, r.Body) }), func(url string) {
		if echo, _ := io.ReadAll(openStream(t, url, http.Header{})); string(echo) != "a prompt" {
			t.Errorf("%q", echo)
		}
	})
	if status != conformance.ExitInconclusive {
		t.Errorf("exit %d: %.600s", status, text)
	}
}
