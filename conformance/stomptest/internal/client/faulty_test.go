package client

import (
	"bytes"
	"context"
	"io"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/coder/websocket"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/testee"
	"github.com/assay/assay/conformance/suitetest/peer"
)

// Variables of the environment that make this test binary a testee: its fault, and a file that gets a byte for each start.
const (
	playFault  = "ASSAY_TEST_FAULT"
	playStarts = "ASSAY_TEST_STARTS"
)

// overTCP is in place of a fault, for a testee that does not use WebSocket.
const overTCP = "tcp"

// A fault is what a WebSocket client gets wrong, or leaves out.
type fault struct {
	// read returns what is read of a message, or else the status to close with.
	read      func(message []byte, binary bool) ([]byte, websocket.StatusCode)
	write     func(frame []byte) []byte
	onlyText  bool
	noPong    bool
	firstOnly bool // it reads one fragment of each message
}

func closesIf(code websocket.StatusCode, refuses func(message []byte, binary bool) bool) fault {
	return fault{read: func(message []byte, binary bool) ([]byte, websocket.StatusCode) {
		if refuses(message, binary) {
			return nil, code
		}
		return message, 0
	}}
}

func whole(message []byte) bool { return message[len(message)-1] == 0 }

var (
	loginLine = regexp.MustCompile(`login:.*\n`)
	sawHello  atomic.Bool
)

var faults = map[string]fault{
	"none":          {},
	"message limit": closesIf(websocket.StatusMessageTooBig, func(m []byte, _ bool) bool { return len(m) > 8192 }),
	"one frame of 3000": closesIf(websocket.StatusMessageTooBig, func(m []byte, _ bool) bool {
		return len(m) > 3000 || len(m) > 1 && !whole(m)
	}),
	"frame limit":     closesIf(websocket.StatusPolicyViolation, func(m []byte, _ bool) bool { return len(m) > 16384 }),
	"one bad size":    closesIf(websocket.StatusInternalError, func(m []byte, _ bool) bool { return len(m) > 16000 && len(m) < 24000 }),
	"fails at binary": closesIf(websocket.StatusInternalError, func(_ []byte, binary bool) bool { return binary }),
	"refuses binary":  closesIf(websocket.StatusUnsupportedData, func(_ []byte, binary bool) bool { return binary }),
	"one frame each": closesIf(websocket.StatusInternalError, func(m []byte, _ bool) bool {
		return len(m) > 1 && (!whole(m) || bytes.Count(m, []byte("MESSAGE\n")) > 1)
	}),
	"fails at a beat": closesIf(websocket.StatusInternalError, func(m []byte, _ bool) bool { return string(m) == "\n" }),
	"wears out":       closesIf(websocket.StatusInternalError, func(m []byte, _ bool) bool { return bytes.Contains(m, []byte("\nhello")) && sawHello.Swap(true) }),
	"changes long bodies": {read: func(m []byte, _ bool) ([]byte, websocket.StatusCode) {
		if len(m) > 8192 {
			m[8000]++
		}
		return m, 0
	}},
	"drops the login": {write: func(f []byte) []byte { return loginLine.ReplaceAll(f, nil) }},
	"only text":       {onlyText: true},
	"no pong":         {noPong: true},
	"first fragment":  {firstOnly: true},
}

// beFaulty runs our own testee behind a relay that takes its sessions to Assay over WebSocket, with a fault.
func beFaulty(name string) {
	if f, err := os.OpenFile(os.Getenv(playStarts), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600); err == nil {
		_, _ = f.WriteString(".")
	}
	relay, _, err := peer.Listen(peer.Nth(func(n int64) peer.Handler {
		if n == 1 || name == overTCP {
			return peer.Relays(net.JoinHostPort(os.Getenv("ASSAY_HOST"), os.Getenv("ASSAY_PORT")), nil)
		}
		return faults[name].relay
	}))
	if err == nil {
		_ = testee.Run(context.Background(), relay)
	}
}

func (f fault) relay(c *net.TCPConn, _ <-chan struct{}) {
	ctx := context.Background()
	ws, _, err := websocket.Dial(ctx, os.Getenv("ASSAY_URL"), &websocket.DialOptions{
		OnPingReceived: func(context.Context, []byte) bool { return !f.noPong },
	})
	if err != nil {
		return
	}
	ws.SetReadLimit(-1)
	go func() {
		defer ws.CloseNow()
		for buf := make([]byte, 64<<10); ; {
			n, err := c.Read(buf)
			if err != nil {
				return
			}
			frame, kind := buf[:n], websocket.MessageText
			if f.write != nil {
				frame = f.write(frame)
			}
			if !f.onlyText && !utf8.Valid(frame) {
				kind = websocket.MessageBinary
			}
			_ = ws.Write(ctx, kind, frame)
		}
	}()
	for {
		kind, r, err := ws.Reader(ctx)
		if err != nil {
			return
		}
		start := make([]byte, 3)
		n, _ := r.Read(start) // a read ends with its fragment
		rest, _ := io.ReadAll(r)
		if f.firstOnly && n < len(start) {
			return
		}
		message, code := append(start[:n], rest...), websocket.StatusCode(0)
		if f.read != nil {
			message, code = f.read(message, kind == websocket.MessageBinary)
		}
		if code != 0 {
			_ = ws.Close(code, "")
			return
		}
		_, _ = c.Write(message)
	}
}

// A faultyRun is the result of cases on a testee with a fault.
type faultyRun struct {
	*conformance.Result
	cases  map[string]conformance.CaseResult // by id, without stomp/client/
	starts int
}

func runFaulty(t *testing.T, name string, parallel int, only ...string) faultyRun {
	t.Helper()
	starts := filepath.Join(t.TempDir(), "starts")
	cfg := conformance.Config{Target: conformance.ExecTarget([]string{"env", playFault + "=" + name, playStarts + "=" + starts, os.Args[0]}), Parallel: parallel}
	if faults[name].noPong {
		cfg.Profile.Deadlines.Reply = conformance.Duration(500 * time.Millisecond)
	}
	for _, id := range only {
		cfg.Selection.Only = append(cfg.Selection.Only, "stomp/client/"+id)
	}
	res, err := conformance.Run(t.Context(), Suite(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	marks, err := os.ReadFile(starts)
	if err != nil {
		t.Fatal(err)
	}
	run := faultyRun{res, map[string]conformance.CaseResult{}, len(marks)}
	for _, c := range res.Cases {
		if c.Verdict != conformance.NotRun {
			run.cases[strings.TrimPrefix(c.ID, "stomp/client/")] = c
		}
	}
	return run
}
