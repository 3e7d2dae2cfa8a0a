package main

import (
	"encoding/json"
	"fmt"
	"html"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec/testtier"
)

// A secretSource generates secrets of any printable characters, and looks for them in what commands print and write.
type secretSource struct {
	mu     sync.Mutex
	rand   *rand.Rand
	pieces map[string]string // the secret that each is from
}

// leakedPiece is how many letters and digits of a secret count as a leak. Other characters are ignored, so that no escaping hides one.
const leakedPiece = 6

func newSecretSource() *secretSource {
	return &secretSource{rand: rand.New(rand.NewPCG(testtier.Seed(), 0)), pieces: map[string]string{}}
}

func (s *secretSource) next() string {
	const letters, marks = "BDFGHJKQVWXZgjkqvwz", " !\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~/#?@'\" é0123456789"
	s.mu.Lock()
	defer s.mu.Unlock()
	pick := func(from []rune) string { return string(from[s.rand.IntN(len(from))]) }
	secret := pick([]rune(letters))
	for range 8 + s.rand.IntN(16) {
		if s.rand.IntN(2) == 0 {
			secret += pick([]rune(marks))
		}
		secret += pick([]rune(letters))
	}
	s.know(secret)
	return secret
}

func (s *secretSource) know(secret string) {
	for plain := alphanumeric(secret); len(plain) >= leakedPiece; plain = plain[1:] {
		s.pieces[plain[:leakedPiece]] = secret
	}
}

func alphanumeric(text string) string {
	return strings.Map(func(r rune) rune {
		if 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9' {
			return r
		}
		return -1
	}, text)
}

func (s *secretSource) requireHidden(t *testing.T, from any, output string) {
	t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	for line := range strings.Lines(output) {
		plain := alphanumeric(html.UnescapeString(line))
		for i := 0; i+leakedPiece <= len(plain); i++ {
			if secret, leaked := s.pieces[plain[i:i+leakedPiece]]; leaked {
				t.Errorf("%.300v\nshows %q behind %q in: %.300s", from, secret, plain[max(0, i-40):i], line)
				return
			}
		}
	}
}

// run runs a command with all the outputs that it has, and then those that read its files. It returns all text, and the folder.
func (s *secretSource) run(t *testing.T, args ...string) (output, dir string) {
	t.Helper()
	dir = t.TempDir()
	reports := []string{"--out", dir, "--format", everyFormat + ",comment"}
	baseline := []string{"--baseline", filepath.Join(dir, "known.yaml"), "--write-baseline"}
	flags := map[string][]string{
		"test":   slices.Concat(reports, baseline),
		"watch":  slices.Concat(reports, baseline),
		"fuzz":   slices.Concat(reports, baseline, []string{"--for", "1ms", "--corpus", filepath.Join(dir, "corpus")}),
		"stress": reports,
		"diff":   {"--out", dir},
		"init":   {"--out", filepath.Join(dir, "profile.yaml")},
	}
	_, output = said(t, slices.Concat(args[:1], flags[args[0]], args[1:])...)
	if replays, _ := filepath.Glob(filepath.Join(dir, "replays", "*.json")); replays != nil {
		_, replayed := said(t, "replay", replays[0])
		_, reported := said(t, "report", filepath.Join(dir, "result.jsonl"))
		output += replayed + reported
	}
	output += readAll(t, dir)
	s.requireHidden(t, args, output)
	return output, dir
}

func requireText(t *testing.T, output, want string) {
	t.Helper()
	if !strings.Contains(output, want) {
		t.Errorf("%q is not in:\n%.1500s", want, output)
	}
}

func asJSON(v any) string {
	text, _ := json.Marshal(v) // only strings and maps are given
	return string(text)
}

// loginServer issues tokens, and repeats them and the login in a stream of the wrong media type.
func loginServer(t *testing.T, secrets *secretSource, status int) string {
	var sessions sync.Map
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/login" {
			known, _ := sessions.Load(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "))
			w.Header().Set("Content-Type", "text/plain")
			fmt.Fprintf(w, "data: %s\n\ndata: %s\n\n", known, asJSON(known))
			return
		}
		login, _ := io.ReadAll(r.Body)
		token, refresh, nested, inHeader := secrets.next(), secrets.next(), secrets.next(), secrets.next()
		sessions.Store(token, []string{token, refresh, nested, inHeader, string(login), r.URL.Query().Get("q"), r.Header.Get("X-Tenant")})
		w.Header().Set("X-Issued", token)
		w.Header().Set("X-Other", inHeader)
		w.WriteHeader(status)
		fmt.Fprint(w, asJSON(map[string]any{"access_token": token, "refresh_token": refresh, "more": []string{nested}, "token_type": "Bearer"}))
	}))
	t.Cleanup(server.Close)
	return server.URL + "/events"
}

func loginProfile(t *testing.T, open string) string {
	return writeFile(t, `
deadlines: {close: 100ms, quiet: 20ms}
http:
  header: {Authorization: "Bearer {session}"}
  open: {method: POST, `+open+`}`)
}

const mediaTypeLaw = "SSE-STREAM-002"

func TestGeneratedSecretsOfALogin(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, row := range map[string]struct {
		status         int
		session, shows string
	}{
		"member":       {http.StatusOK, "session: access_token", "Bearer ******"},
		"header":       {http.StatusOK, "session-header: X-Issued", "X-Issued: ******"},
		"other member": {http.StatusOK, "session: id", `"refresh_token":"******`},
		"refused":      {http.StatusForbidden, "session: access_token", "403 Forbidden"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			secrets := newSecretSource()
			path, body := "/login?q="+url.QueryEscape(secrets.next()), asJSON(map[string]string{"word": secrets.next()})
			args := []string{
				"sse-server", loginServer(t, secrets, row.status), "--header", "X-Tenant: " + secrets.next(),
				"--header", "Content-Proof: " + secrets.next(), "--data", asJSON(map[string]string{"key": secrets.next()}),
				"--profile", loginProfile(t, fmt.Sprintf("path: %q, body: %q, %s", path, body, row.session)),
			}
			output, _ := secrets.run(t, slices.Concat([]string{"test", "--only", mediaTypeLaw}, args)...)
			requireText(t, output, row.shows)
			secrets.run(t, append([]string{"fuzz", "--only", "**/fuzz/text"}, args...)...)
			output, _ = secrets.run(t, append([]string{"init"}, args...)...)
			if name == "member" {
				requireText(t, output, `"Bearer {session}"`)
			}
		})
	}
}

func TestAScriptHidesTheTokensOfItsLogin(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	secrets := newSecretSource()
	target, profile := loginServer(t, secrets, http.StatusOK), loginProfile(t, "path: /login, session-header: X-Issued")
	_, dir := secrets.run(t, "test", "sse-server", target, "--only", mediaTypeLaw, "--profile", profile)
	secrets.runScripts(t, dir, target)
}

// stompCommands are those that take a broker as their next argument.
var stompCommands = [][]string{{"test", "stomp"}, {"fuzz", "stomp"}, {"stress", "stomp"}, {"watch", "stomp"}, {"init", "stomp"}, {"diff", "stomp", "ref"}}

func TestGeneratedSecretsOfARefusedTarget(t *testing.T) {
	t.Parallel()
	secrets := newSecretSource()
	others := [][]string{{"test", "sse-server"}, {"test", "delivery", "--expect", "ordered"}}
	for _, command := range slices.Concat(stompCommands, others) {
		for _, target := range []string{"redis://:%s@127.0.0.1:1", "ws://me:%s@127.0.0.1:1/ws", "tcp://127.0.0.1:1/?q=%s"} {
			output, _ := secrets.run(t, append(slices.Clone(command), fmt.Sprintf(target, secrets.next()))...)
			requireText(t, output, "******")
		}
	}
	for _, command := range [][]string{{"test", "stomp-client"}, {"test", "stomp", "ref"}, {"version"}, {"report"}, {"replay"}} {
		output, _ := secrets.run(t, append(command, "tcp://me:"+secrets.next()+"@127.0.0.1:1")...)
		requireText(t, output, "******")
	}
}

func TestGeneratedSecretsOfARefusedProfile(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	secrets := newSecretSource()
	for range 100 {
		for _, text := range []string{
			"passcode: " + secrets.next()[1:] + "\nunknown: 1",
			`passcode: "` + secrets.next() + "\"\nunknown: 1",
			"{passcode: " + secrets.next() + ", deadlines: {reply: -1s}}",
			fmt.Sprintf("delivery: {broker: %q}", "redis://:"+secrets.next()+"@127.0.0.1:1"),
			fmt.Sprintf("http: {events: %q}", "http://me:"+secrets.next()+"@127.0.0.1:1/"),
		} {
			_, err := conformance.ParseProfile([]byte(text), suites.Sections()...)
			if err == nil {
				t.Fatalf("accepted: %s", text)
			}
			secrets.requireHidden(t, text, err.Error())
		}
	}
}

func TestGeneratedSecretsOfProcesses(t *testing.T) {
	testtier.Slow(t)
	secrets := newSecretSource()
	t.Setenv("BROKER_URL", "redis://:"+secrets.next()+"@127.0.0.1")
	t.Setenv("MY_TOKEN", secrets.next())
	words := func() []string {
		return []string{
			"sh", "-c", `printf '%s\n' "$BROKER_URL" "$MY_TOKEN" "$@" >&2; exit 1`, "sh",
			"amqp://me:" + secrets.next() + "@127.0.0.1/", "--password", secrets.next(), "--api-key=" + secrets.next(),
		}
	}
	for _, command := range stompCommands {
		start := "DB_PASS=" + conformance.Quote(secrets.next()) + " " + conformance.ExecTarget(words()).Command
		output, _ := secrets.run(t, slices.Concat(command, []string{"tcp://" + freeAddress(t), "--start", start})...)
		requireText(t, output, "redis://:******")
	}
	for _, command := range [][]string{{"test", "delivery", "--expect", "ordered"}, {"test", "sse-client"}, {"fuzz", "eventbus"}} {
		output, _ := secrets.run(t, slices.Concat(command, []string{"--"}, words())...)
		requireText(t, output, "amqp://me:******")
	}
	// A watched command prints by itself, so only its words are Assay's output.
	output, _ := secrets.run(t, slices.Concat([]string{"watch", "sse", ticking(t, func() string { return "" }), "--", "true"}, words())...)
	requireText(t, output, "amqp://me:******")
}

func TestGeneratedSecretsOfAStompLogin(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	secrets := newSecretSource()
	echo := peer.Serve(t, func(c *net.TCPConn, _ <-chan struct{}) {
		got := make([]byte, 4096)
		n, _ := c.Read(got)
		request := strings.TrimRight(string(got[:n]), "\x00")
		if strings.HasPrefix(request, "GET") {
			fmt.Fprintf(c, "HTTP/1.1 401 Unauthorized\r\nConnection: close\r\n\r\n%s", request)
		} else {
			fmt.Fprintf(c, "ERROR\nmessage:%q\n\n%[1]s\x00", request)
		}
	})
	for _, command := range []string{"test", "fuzz", "stress", "init"} {
		for target, shows := range map[string]string{"tcp://" + echo: "ERROR", "ws://" + echo + "/?token=" + url.QueryEscape(secrets.next()): "401"} {
			output, _ := secrets.run(t, command, "stomp", target, "--login", "me", "--passcode", secrets.next(),
				"--connect-header", "tenant:"+secrets.next(), "--header", "X-Version: "+secrets.next())
			requireText(t, output, shows)
		}
	}
}

func TestTokensWithoutANameAreHiddenAndAScriptAsksForThem(t *testing.T) {
	testtier.Slow(t)
	const inPath, inQuery, inPublish, inCommand = "T0x9Qk2", "shrtQ7x2Lm9", "aB3x-Zq9k-7Lm2", "dashKQ7x2Lm9"
	secrets := newSecretSource()
	for _, token := range []string{inPath, inQuery, inPublish, inCommand} {
		secrets.know(token)
	}
	const path = "/hooks/" + inPath + "/events?t=" + inQuery
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.RequestURI != path && r.Method == http.MethodGet {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Type", "text/plain")
		fmt.Fprintf(w, "data: %s %s\n\n", inPath, inQuery)
	}))
	t.Cleanup(server.Close)
	profile := writeFile(t, briefDeadlines+"http: {publish: {method: POST, path: /hook/"+inPublish+", body: '{text}'}}")
	output, dir := secrets.run(t, "test", "sse-server", server.URL+path, "--only", mediaTypeLaw, "--profile", profile)
	requireText(t, output, "/hooks/*******/events?t=***********")
	requireText(t, output, `.py "${ASSAY_TARGET:?}"`)
	t.Setenv("HTTP_AFTER_HOOK", inPublish)
	secrets.runScripts(t, dir, server.URL+path)
	t.Setenv("HTTP_AFTER_HOOKS", inPath)
	t.Setenv("HTTP_AFTER_T", inQuery)
	secrets.runScripts(t, dir, server.URL)

	output, _ = secrets.run(t, "test", "stomp", "tcp://"+freeAddress(t), "--start", `sh -c 'echo "no such key $2"' sh -k `+inCommand)
	requireText(t, output, "no such key ************")
	output, _ = secrets.run(t, "test", "sse-server", server.URL+"/hooks/*******")
	requireText(t, output, "type the value in their place")
}
