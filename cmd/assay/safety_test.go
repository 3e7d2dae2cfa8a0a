package main

import (
	"bufio"
	"bytes"
	"encoding/base64"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec/testtier"
)

const everyFormat = "terminal,md,html,junit,sarif,badge,json"

func writeFile(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "file.yaml")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// allOutput runs a command with every format, and returns what it printed and wrote.
func allOutput(t *testing.T, args ...string) string {
	t.Helper()
	var out syncBuffer
	dir := t.TempDir()
	if execute(t.Context(), append(args, "--out", dir, "--format", everyFormat), streams{out: &out, err: &out}) == conformance.ExitUsage {
		t.Fatal(out.String())
	}
	return out.String() + readAll(t, dir)
}

// readAll returns the content of all files below a folder.
func readAll(t *testing.T, dir string) string {
	t.Helper()
	var out syncBuffer
	err := filepath.WalkDir(dir, func(name string, _ fs.DirEntry, err error) error {
		data, _ := os.ReadFile(name) // a folder has none
		out.Write(data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestNoSecretReachesAnyOutput(t *testing.T) {
	testtier.Slow(t)
	t.Setenv("FROM_ENV", "CANARYenv")
	t.Setenv("MY_TOKEN", "CANARYtoken")
	t.Setenv("QUEUE_URL", "amqp://me:CANARYurl@127.0.0.1/")
	key := strings.Repeat("CANARYky", 4)
	profile := writeFile(t, fmt.Sprintf(`
login: me
passcode: 'p:\"é CANARYpass'
deadlines: {reply: 500ms, quiet: 20ms}
substrate: {key: "%x"}
http:
  header: {Authorization: {env: FROM_ENV, prefix: "Bearer "}, Cookie: id=CANARYcookie, X-Custom: CANARYcustom}
  open: {method: POST, path: "/s?api_key=CANARYpath", body: '{"password":"CANARYbody","auth":{"as":["CANARYnested"]}}', session: id, header: {X-Key: CANARYopen}}
`, key))
	echo := peer.Serve(t, func(c *net.TCPConn, _ <-chan struct{}) {
		got := make([]byte, 4096)
		n, _ := c.Read(got)
		got = bytes.TrimRight(got[:n], "\x00")
		head := "HTTP/1.1 401 %q\r\nConnection: close\r\n\r\n"
		if bytes.HasPrefix(got, []byte("CONNECT")) {
			head = "ERROR\nmessage:%q\n\n"
		}
		fmt.Fprintf(c, head+"%[1]s %[1]x %s %s\x00", got, base64.StdEncoding.EncodeToString(got), url.QueryEscape(string(got)))
	})
	const query = "/?access_token=CANARYquery"
	command := "exec:sh -c 'echo $FROM_ENV $MY_TOKEN $QUEUE_URL $0 >&2' --token=CANARYflag"
	runs := [][]string{
		{"stomp", misnaming(t), "--only", named, "--only", greeted},
		{"stomp", "tcp://" + echo},
		{"stomp", "ws://" + echo + query},
		{"eventbus", "http://" + echo + query},
		{"sse-proxy", "http://" + echo + query, "--listen", freeAddress(t)},
		{"substrate", "ws://" + echo + query},
	}
	for _, s := range suites.All() {
		if s.TakesCommands() {
			runs = append(runs, []string{s.Name, command})
		}
	}
	for _, args := range runs {
		if len(args) == 2 {
			args = append(args, "--shard", "1/500")
		}
		if args[0] == "delivery" {
			args = append(args, "--expect", "ordered")
		}
		out := allOutput(t, slices.Concat([]string{"test"}, args, []string{"--profile", profile})...)
		// As it is, in hex, and in base64 at each alignment.
		for _, form := range []string{"CANARY", "43414e415259", "Q0FOQVJZ", "NBTkFSW", "DQU5BUl"} {
			if i := strings.Index(out, form); i >= 0 {
				t.Errorf("%v: %s", args, out[max(0, i-60):i+len(form)])
			}
		}
		if !strings.Contains(out, "*********") {
			t.Errorf("%v: no secret was in play", args)
		}
	}
}

func TestStatusLineStaysText(t *testing.T) {
	address := peer.Serve(t, func(c *net.TCPConn, _ <-chan struct{}) {
		_, _ = http.ReadRequest(bufio.NewReader(c))
		fmt.Fprint(c, "HTTP/1.1 400 \x1b[2J\r::error::x ##[error]y\r\nContent-Length: 0\r\n\r\n")
	})
	_, out := judged(t, []string{"test", "stomp", "ws://" + address, "--out", t.TempDir()})
	if strings.ContainsAny(out, "\x1b\r") || strings.Contains(out, "##[") || !strings.Contains(out, "[error]y") {
		t.Errorf("%q", out)
	}
}

func TestRedirectToAnotherOriginStops(t *testing.T) {
	other := peer.Serve(t, func(*net.TCPConn, <-chan struct{}) { t.Error("the other origin was contacted") })
	first := httptest.NewServer(http.RedirectHandler("ws://"+other, http.StatusFound))
	defer first.Close()
	status, out := judged(t, []string{"test", "stomp", "ws://" + first.Listener.Addr().String(), "--out", t.TempDir()})
	if status != conformance.ExitInconclusive || !strings.Contains(out, "another origin, ws://"+other) {
		t.Errorf("exit %d: %s", status, out)
	}
}

var portTurn atomic.Int64

// freeAddress stays below the ports that the system hands out, since another test could get one of those before it is used.
func freeAddress(t *testing.T) string {
	const first, count = 7000, 3000
	for range count {
		l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", first+(os.Getpid()*100+int(portTurn.Add(1)))%count))
		if err != nil {
			continue
		}
		_ = l.Close()
		// A child that another test has just forked keeps the listener open until its exec.
		if address := l.Addr().String(); !isOpen(address) {
			return address
		}
	}
	t.Fatal("no free port on loopback")
	return ""
}

func TestNoSecretOfACommandReachesAnyOutput(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const key, token, bare = "Kq7zCANARY", "x7Kq2mPz9aCANARY", "sk-9fQ2CANARYx81LmZ0pQ"
	config := `{"api_key":"` + key + `"}`
	address := freeAddress(t)
	start := fmt.Sprintf("fragile-broker %s never-sent %q", address, config)
	for _, args := range [][]string{
		{"test", "stomp", "tcp://" + address, "--login", "me", "--passcode", "secret", "--only", "**/connect/connected", "--start", start},
		{"watch", "sse", ticking(t, func() string { return "" }) + "/hooks/" + token, "--", "go", "version", config, fmt.Sprintf("%q", config), bare},
	} {
		dir := t.TempDir()
		command(t, slices.Insert(args, 1, "-o", dir, "--format", everyFormat)...)
		if text := readAll(t, dir); strings.Contains(text, "CANARY") || !strings.Contains(text, "******") {
			t.Errorf("%s wrote a secret, or not its command: %s", args[0], regexp.MustCompile(`.{0,40}CANARY`).FindString(text))
		}
	}
}
