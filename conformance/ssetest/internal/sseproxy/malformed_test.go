package sseproxy

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

func TestMalformedResponseIsNamedByItsBrokenLayer(t *testing.T) {
	const (
		undecodable = "Sends a body that cannot be decompressed as its Content-Encoding says"
		unframed    = "Sends a response with broken HTTP framing"
	)
	chunk := func(body []byte) string { return fmt.Sprintf("%x\r\n%s\r\n0\r\n\r\n", len(body), body) }
	gzipped := func(body []byte) []byte {
		var out bytes.Buffer
		z := gzip.NewWriter(&out)
		_, _ = z.Write(body)
		_ = z.Close()
		return out.Bytes()
	}
	for name, row := range map[string]struct {
		coding string
		write  func(body []byte) string
		want   string
	}{
		"plain text as gzip":     {"gzip", chunk, undecodable},
		"plain text as zstd":     {"zstd", chunk, undecodable},
		"gzip decoded as text":   {"gzip", func(b []byte) string { return chunk([]byte(string([]rune(string(gzipped(b)))))) }, undecodable},
		"gzip without its chunk": {"gzip", func(b []byte) string { return "none\r\n" + string(gzipped(b)) }, unframed},
	} {
		t.Run(name, func(t *testing.T) {
			virtual.Test(t, func(t *testing.T) {
				proxy := serve(t, malformingRelay(row.coding, row.write))
				cfg := conformance.Config{Target: suitetest.Target(t, "http://"+proxy.Address+"/")}
				cfg.Selection.Only = []string{"**/intact/no-space"}
				res, err := conformance.Run(virtual.Context(t), Suite(proxy.Upstream), cfg)
				if err != nil {
					t.Fatal(err)
				}
				var headlines []string
				for _, c := range res.Cases {
					for _, f := range c.Findings {
						headlines = append(headlines, f.Symptom.Headline)
					}
				}
				if len(headlines) != 1 || headlines[0] != row.want {
					t.Errorf("%v: headlines %q, want %q", res.Footer.Counts, headlines, row.want)
				}
			})
		})
	}
}

// malformingRelay waits for the whole stream. It passes the stream of a probe on as it is, and answers any other with the bytes of write.
func malformingRelay(coding string, write func(body []byte) string) func(*url.URL) http.Handler {
	return func(upstream *url.URL) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			request, _ := http.NewRequestWithContext(r.Context(), r.Method, upstream.String()+r.URL.RequestURI(), nil)
			resp, err := upstreamClient().Do(request)
			if err != nil {
				http.Error(w, err.Error(), http.StatusBadGateway)
				return
			}
			defer resp.Body.Close()
			body, _ := io.ReadAll(resp.Body)
			if bytes.Contains(body, []byte(probeText)) {
				w.Header().Set("Content-Type", "text/event-stream")
				_, _ = w.Write(body)
				return
			}
			conn, _, err := http.NewResponseController(w).Hijack()
			if err != nil {
				http.Error(w, err.Error(), http.StatusInternalServerError)
				return
			}
			defer conn.Close()
			const head = "HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nTransfer-Encoding: chunked\r\nContent-Encoding: %s\r\n\r\n"
			_, _ = fmt.Fprintf(conn, head+"%s", coding, write(body))
		})
	}
}
