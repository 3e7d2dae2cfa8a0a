package main

import (
	"bufio"
	"compress/gzip"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec/testtier"
)

func serveHTTP(t *testing.T, handler http.HandlerFunc) (address string) {
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

func (s *secretSource) query() string {
	return url.Values{"X-Amz-Signature": {s.next()}, "access_token": {s.next()}, "c": {s.next()}}.Encode()
}

func (s *secretSource) setHeaders(h http.Header) {
	for _, name := range []string{"authorization", "x-auth-token", "x-csrf-token", "X-Unheard-Of"} {
		h[name] = []string{s.next()}
	}
	h.Set("Cache-Control", "no-cache")
}

// greeting has tokens at each depth of quoting, and repeats one without its name. The depth of a quote within credentials cannot
// be known, so such a quote may hide the names that follow. The names that tests look for sort before it.
func (s *secretSource) greeting() string {
	token := s.next()
	return "data: " + asJSON(map[string]any{
		"reconnect_token": token, "said": token, "credentials": map[string]string{"id": s.next()}, "author": "Ada",
		"text": asJSON(map[string]string{"apiKey": s.next()}), "url": "/next?" + s.query(), "bearer_token": s.next(),
	}) + "\n\n"
}

// runScripts runs the scripts of a report, each of which must show its fault.
func (s *secretSource) runScripts(t *testing.T, dir string, args ...string) {
	t.Helper()
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip(err)
	}
	scripts, _ := filepath.Glob(filepath.Join(dir, "repro", "*.py"))
	if scripts == nil {
		t.Fatalf("no script:\n%.2000s", readAll(t, dir))
	}
	for _, file := range scripts {
		script := exec.CommandContext(t.Context(), "python3", append([]string{file}, args...)...)
		printed, err := script.CombinedOutput()
		if script.ProcessState.ExitCode() != 1 {
			t.Errorf("%v\n%s", err, printed)
		}
		s.requireHidden(t, "the script", string(printed))
	}
}

func TestGeneratedSecretsOfARedirect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, to := range map[string]string{"same origin": "/events?", "other origin": "http://127.0.0.1:1/events?", "malformed": "/%zz/events?", "fragment": "/events#"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			secrets := newSecretSource()
			address := serveHTTP(t, func(w http.ResponseWriter, r *http.Request) {
				secrets.setHeaders(w.Header())
				http.Redirect(w, r, to+secrets.query(), http.StatusFound)
			})
			for _, command := range []string{"test", "fuzz", "init"} {
				output, _ := secrets.run(t, command, "sse-server", "http://"+address+"/start")
				requireText(t, output, to+"X-Amz-Signature=******")
			}
			output, _ := secrets.run(t, "test", "eventbus", "http://"+address)
			requireText(t, output, "302 Found")
			for _, command := range []string{"test", "fuzz", "stress", "init"} {
				output, _ := secrets.run(t, command, "stomp", "ws://"+address+"/start")
				requireText(t, output, "X-Amz-Signature=******")
			}
		})
	}
}

func TestGeneratedSecretsOfAMalformedHandshake(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	secrets := newSecretSource()
	address := peer.Serve(t, func(c *net.TCPConn, _ <-chan struct{}) {
		http.ReadRequest(bufio.NewReader(c))
		fmt.Fprintf(c, "HTTP/1.1 101 Switching Protocols\r\nX-Any %s\r\n\r\n", alphanumeric(secrets.next()))
	})
	output, _ := secrets.run(t, "test", "stomp", "ws://"+address)
	requireText(t, output, "malformed header line")
}

func TestGeneratedSecretsOfAStream(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, write := range map[string]func(w http.ResponseWriter, greeting string){
		"whole": func(w http.ResponseWriter, greeting string) { io.WriteString(w, greeting) },
		"in chunks": func(w http.ResponseWriter, greeting string) {
			for piece := range slices.Chunk([]byte(greeting), 13) {
				w.Write(piece)
				w.(http.Flusher).Flush()
			}
		},
		"compressed": func(w http.ResponseWriter, greeting string) {
			w.Header().Set("Content-Encoding", "gzip")
			z, _ := gzip.NewWriterLevel(w, gzip.NoCompression) // the level is valid
			io.WriteString(z, greeting)
			z.Close()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			secrets := newSecretSource()
			target := "http://" + serveHTTP(t, func(w http.ResponseWriter, _ *http.Request) {
				secrets.setHeaders(w.Header())
				w.Header().Set("Content-Type", "text/plain")
				write(w, secrets.greeting())
			})
			args := []string{"sse-server", target, "--profile", writeFile(t, briefDeadlines)}
			output, dir := secrets.run(t, slices.Concat([]string{"test", "--only", mediaTypeLaw}, args)...)
			for _, shown := range []string{"x-csrf-token: ******", "Cache-Control: no-cache", `"bearer_token":"******`, `"author":"Ada"`} {
				requireText(t, output, shown)
			}
			secrets.run(t, append([]string{"init"}, args...)...)
			secrets.runScripts(t, dir, target)
		})
	}
}

func TestGeneratedSecretsOfAWatchedStream(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	if _, err := exec.LookPath("curl"); err != nil {
		t.Skip(err)
	}
	secrets := newSecretSource()
	target, listen := serveHTTP(t, func(w http.ResponseWriter, _ *http.Request) {
		secrets.setHeaders(w.Header())
		w.Header().Set("Content-Type", "text/event-stream")
		asWritten := map[string][]string(w.Header())
		fmt.Fprintf(w, "%s\n%s\n\n", asWritten["x-auth-token"], strings.TrimPrefix(secrets.greeting(), "data: "))
		io.WriteString(w, strings.TrimSpace(secrets.greeting()))
	}), freeAddress(t)
	output, _ := secrets.run(t, "watch", "sse", "http://"+target, "--bodies", "--listen", listen, "--",
		"curl", "--silent", "--noproxy", "*", "--output", filepath.Join(t.TempDir(), "body"), "http://"+listen)
	requireText(t, output, "******")
}

func TestGeneratedSecretsOfAGateway(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	secrets, upstream := newSecretSource(), freeAddress(t)
	gateway := &httputil.ReverseProxy{
		FlushInterval: -1,
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(&url.URL{Scheme: "http", Host: upstream, RawQuery: secrets.query()})
			secrets.setHeaders(r.Out.Header)
		},
		ModifyResponse: func(r *http.Response) error {
			secrets.setHeaders(r.Header)
			r.Header.Set("Content-Type", "text/plain")
			return nil
		},
	}
	target := "http://" + serveHTTP(t, gateway.ServeHTTP)
	output, _ := secrets.run(t, "test", "sse-proxy", target, "--listen", upstream, "--only", "**/*type*")
	requireText(t, output, "X-Unheard-Of: ******")
}

func TestGeneratedSecretsOfAConnectedFrame(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	secrets := newSecretSource()
	target := "tcp://" + peer.Serve(t, func(c *net.TCPConn, _ <-chan struct{}) {
		frames, token := bufio.NewReader(c), secrets.next()
		frames.ReadString(0)
		fmt.Fprintf(c, "CONNECTED\nversion:1.2\nserver:toy/1.0\nauth-token:%s\nresume:%s\n\n\x00", token, secrets.next())
		frames.ReadString(0)
		fmt.Fprintf(c, "ERROR\nmessage:expired\nrefresh-token:%s\n\n%s has expired\x00", secrets.next(), token)
	})
	output, _ := secrets.run(t, "test", "stomp", target, "--profile", writeFile(t, briefDeadlines), "--only", "**/connect/*")
	for _, shown := range []string{"auth-token:******", "server:toy/1.0"} {
		requireText(t, output, shown)
	}
	secrets.run(t, "init", "stomp", target)
}
