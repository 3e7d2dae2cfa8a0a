package report

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/report/sample"
	"github.com/assay/assay/spec/testtier"
)

// serving starts the script of a client's defect, and returns its address and a function that waits for all that it prints.
func serving(t *testing.T, suite string, records ...[3]string) (address string, output func() string) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	c := sample.FailingWith("a", "Loses a message", nil)
	c.Version, c.Findings[0].Expected, c.Transcript = "1.2", "the message", nil
	for _, r := range records {
		c.Transcript = append(c.Transcript, conformance.Record{Conn: r[0], Dir: r[1], Text: conformance.Escape([]byte(r[2]))})
	}
	res, dir := sample.ResultWith(c), t.TempDir()
	res.Header.Suite = suite
	if _, err := WriteFiles(dir, nil, Options{}, res); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), "python3", filepath.Join(dir, "repro", "loses-message.py"), "127.0.0.1:0")
	pipe, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	printed := bufio.NewReader(pipe)
	first, err := printed.ReadString('\n')
	if err != nil {
		t.Fatalf("%v after %q", err, first)
	}
	return strings.Fields(first)[2], func() string {
		rest, _ := io.ReadAll(printed)
		_ = cmd.Wait()
		if cmd.ProcessState.ExitCode() != 2 {
			t.Errorf("%v, want exit status 2", cmd.ProcessState)
		}
		return string(rest)
	}
}

func TestAScriptServesAStompClientWithItsOwnNames(t *testing.T) {
	testtier.Slow(t)
	for _, transport := range []string{"tcp", "ws"} {
		t.Run(transport, func(t *testing.T) {
			t.Parallel()
			address, output := serving(t, "stomp-client",
				[3]string{"orders", "-", `{"do":"send","body":"aGk=","n":2}`},
				[3]string{"subject-1", "<", "SUBSCRIBE\nid:s1\ndestination:/q\n\n\x00"},
				[3]string{"subject-1", ">", "MESSAGE\nsubscription:s1\ndestination:/q\n\n\xff\x00"},
			)
			var conn net.Conn
			if transport == "ws" {
				ws, _, err := websocket.Dial(t.Context(), "ws://"+address, &websocket.DialOptions{Subprotocols: []string{"v12.stomp"}})
				if err != nil {
					t.Fatal(err)
				}
				conn = messages{websocket.NetConn(t.Context(), ws, websocket.MessageText), t, ws}
			} else {
				var err error
				if conn, err = net.Dial("tcp", address); err != nil {
					t.Fatal(err)
				}
				_ = conn.SetDeadline(time.Now().Add(time.Minute))
			}
			defer conn.Close()
			frames := bufio.NewReader(conn)
			for _, step := range [][2]string{
				{"CONNECT\n\n\x00", "CONNECTED\nversion:1.2\n\n\x00"},
				{"SUBSCRIBE\ndestination:/mine\nid:" + strings.Repeat("x", 200) + "\n\n\x00", "MESSAGE\nsubscription:" + strings.Repeat("x", 200) + "\ndestination:/mine\n\n\xff\x00"},
			} {
				_, _ = io.WriteString(conn, step[0])
				if got, err := frames.ReadString(0); got != step[1] {
					t.Fatalf("%q, %v; want %q", got, err, step[1])
				}
			}
			if got := output(); !strings.Contains(got, `Your program: send body="hi"`) || !strings.Contains(got, "Played to the end. \nexpected: the message") {
				t.Error(got)
			}
		})
	}
}

// messages reads text and binary messages alike.
type messages struct {
	net.Conn
	t  *testing.T
	ws *websocket.Conn
}

func (m messages) Read(p []byte) (int, error) {
	_, data, err := m.ws.Read(m.t.Context())
	return copy(p, data), err
}

func TestAScriptServesAnEventStream(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	address, output := serving(t, "sse-client",
		[3]string{"adapter", ">", `{"n":1,"op":"open","url":"http://x"}`},
		[3]string{"connection 1", "-", "connected"},
		[3]string{"connection 1", "<", "GET /stream/1 HTTP/1.1\r\n\r\n"},
		[3]string{"connection 1", ">", "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"},
		[3]string{"connection 1", ">", "b\r\ndata: one\r\r\r\n"},
		[3]string{"connection 1", ">", "0\r\n\r\n"},
	)
	resp, err := http.Get(address)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if body, err := io.ReadAll(resp.Body); string(body) != "data: one\r\r" || err != nil {
		t.Errorf("%q, %v", body, err)
	}
	if got := output(); !strings.Contains(got, "Played to the end.") {
		t.Error(got)
	}
}

func TestAScriptSendsACloseFrameOnlyWhereItsCaseDid(t *testing.T) {
	testtier.Slow(t)
	for event, want := range map[string]websocket.StatusCode{transport.EventCloseFrame(1000): 1000, transport.EventHangUp: -1} {
		t.Run(event, func(t *testing.T) {
			t.Parallel()
			address, output := serving(t, "stomp-client",
				[3]string{"subject-1", "-", transport.EventConnected},
				[3]string{"subject-1", "-", event},
				[3]string{"subject-1", "-", transport.Ours.String()},
				[3]string{"orders", "-", `{"do":"disconnect","n":2}`},
			)
			ws, _, err := websocket.Dial(t.Context(), "ws://"+address, nil)
			if err != nil {
				t.Fatal(err)
			}
			defer ws.CloseNow()
			_, _, err = ws.Read(t.Context())
			if printed := output(); err == nil || websocket.CloseStatus(err) != want {
				t.Errorf("%v, want status %d:\n%s", err, want, printed)
			}
		})
	}
}
