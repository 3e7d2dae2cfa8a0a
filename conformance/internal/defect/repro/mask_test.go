package repro

import (
	"bufio"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec/testtier"
)

// No two of its capitals stand together in anything else that a script prints.
const passcode = `QZ:XJ\K&é"VW QXZJ`

func command(t *testing.T, script string, err error, args ...string) *exec.Cmd {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	file := filepath.Join(t.TempDir(), "script.py")
	if err := os.WriteFile(file, []byte(script), 0o644); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "python3", append([]string{file}, args...)...)
	cmd.Env = append(os.Environ(), "STOMP_PASSCODE="+passcode, "HTTP_AUTHORIZATION=Bearer "+passcode)
	return cmd
}

func checkMasked(t *testing.T, out []byte, want string) {
	t.Helper()
	if !strings.Contains(string(out), want) || !strings.Contains(string(out), "*") {
		t.Errorf("want %q and a mask in:\n%s", want, out)
	}
	for _, part := range []string{"QZ", "XJ", "VW", "QX", "ZJ", "b'Q'", "b'Z'", base64.StdEncoding.EncodeToString([]byte(passcode))[:8]} {
		if strings.Contains(string(out), part) {
			t.Errorf("%q is printed:\n%s", part, out)
		}
	}
}

// writeApart writes each piece for a read of its own.
func writeApart(c net.Conn, pieces ...string) {
	for _, piece := range pieces {
		_, _ = io.WriteString(c, piece)
		time.Sleep(20 * time.Millisecond)
	}
}

func TestAScriptMasksWhatTheTargetEchoes(t *testing.T) {
	testtier.Slow(t)
	inJSON, _ := json.Marshal(passcode)
	escaped := strings.NewReplacer(":", `\c`, `\`, `\\`).Replace(passcode)
	frame := func(text string) string { return "ERROR\n\nbad " + text + " given\x00" }
	message := func(text string) string { return "\x82" + string(rune(len(text))) + text }
	chunk := func(text string) string { return fmt.Sprintf("%x\r\n%s\r\n", len(text), text) }
	for name, c := range map[string]struct {
		scheme string
		writes []string
	}{
		"plain":   {"tcp", []string{frame(passcode)}},
		"escaped": {"tcp", []string{frame(escaped), frame(string(inJSON)), frame(url.QueryEscape(passcode)), frame(html.EscapeString(passcode))}},
		"encoded": {"tcp", []string{frame(base64.StdEncoding.EncodeToString([]byte(passcode)))}},
		"cut":     {"tcp", []string{frame(passcode[:13]), frame(strings.Repeat("-", 385) + passcode)}},
		"split":   {"tcp", append(append([]string{"ERROR\n\nbad "}, strings.Split(escaped, "")...), " given\x00")},
		"messages": {"ws", []string{
			"HTTP/1.1 101 OK\r\n\r\n", message("ERROR\n\nbad "+passcode[:4]) + message(passcode[4:]+" given\x00"),
		}},
		"chunks": {"http", []string{
			"HTTP/1.1 401 No\r\nTransfer-Encoding: chunked\r\n\r\n", chunk("bad " + passcode[:2]), chunk(passcode[2:5]) + chunk(passcode[5:]+" given"),
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			address := peer.Serve(t, func(conn *net.TCPConn, _ <-chan struct{}) {
				_, _ = conn.Read(make([]byte, 4096))
				writeApart(conn, c.writes[0])
				if c.scheme == "ws" {
					_, _ = conn.Read(make([]byte, 4096))
				}
				writeApart(conn, c.writes[1:]...)
			})
			r := &Repro{
				Protocol: STOMP, Scheme: c.scheme, Names: []Name{FromEnvironment("STOMP", "passcode")},
				Steps:  []Step{{Conn: "a", Do: Open}, {Conn: "a", Do: Send, Text: "{passcode}"}},
				Expect: Expectation{Conn: "a", Closes: true, Wanted: true, Millis: 5000},
			}
			if c.scheme == "http" {
				r.Protocol, r.Names = SSE, []Name{FromEnvironment("HTTP", "Authorization")}
			}
			script, err := r.Python(Heading{})
			out, _ := command(t, script, err, c.scheme+"://"+address).CombinedOutput()
			checkMasked(t, out, "given")
		})
	}
}

func TestAServingScriptMasksTheLibrarysLogin(t *testing.T) {
	t.Parallel()
	script, err := Served{Protocol: STOMP, Moves: []Move{{Kind: Connected}, {Kind: Asked, Raw: "CONNECT\n\n\x00"}, {Kind: Asked, Raw: "SEND\n\n\x00"}}}.Python(Heading{})
	cmd := command(t, script, err, "127.0.0.1:0")
	stdout, err := cmd.StdoutPipe()
	if err != nil || cmd.Start() != nil {
		t.Fatal("the script does not start", err)
	}
	reader := bufio.NewReader(stdout)
	var address string
	if _, err := fmt.Fscanf(reader, "Listening on %s", &address); err != nil {
		t.Fatal(err)
	}
	conn, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	writeApart(conn, "CONNECT\npass", "code:from-a-file-", "QZ\nx:"+passcode[:3], passcode[3:]+"\n\n\x00", "SEND\n\n\x00")
	out, _ := io.ReadAll(reader)
	_ = cmd.Wait() // it always exits 2
	checkMasked(t, out, "Played to the end")
}

func TestADeliveryScriptMasksWhatItsDriverPrints(t *testing.T) {
	t.Parallel()
	const driver = `
import json, os, sys
run, secret = json.loads(input())["run"], os.environ["STOMP_PASSCODE"]
print("cannot log in with", secret, file=sys.stderr, flush=True)
print(json.dumps({"run": run, "event": "failed", "text": secret}), flush=True)
`
	script, err := (&Repro{Delivery: &Delivery{Anomaly: "stuck", Listens: "sender"}}).Python(Heading{})
	out, _ := command(t, script, err, "--", "python3", "-c", driver).CombinedOutput()
	checkMasked(t, out, "cannot log in with")
}
