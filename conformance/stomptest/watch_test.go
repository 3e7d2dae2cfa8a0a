package stomptest

import (
	"bufio"
	"bytes"
	"context"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec/testtier"
)

const (
	connect   = "CONNECT\naccept-version:1.2\nhost:h\nlogin:user\npasscode:CANARY-7q2x\n\n\x00"
	connected = "CONNECTED\nversion:1.2\n\n\x00"
)

func target(tb testing.TB, spec string) conformance.Target {
	tb.Helper()
	parsed, err := conformance.ParseTarget(spec)
	if err != nil {
		tb.Fatal(err)
	}
	return parsed
}

func listen(tb testing.TB, serve func(*net.TCPConn)) string {
	tb.Helper()
	address, stop, err := peer.Listen(func(c *net.TCPConn, _ <-chan struct{}) { serve(c) })
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(stop)
	return address
}

// answering is a server that answers the n-th frame with the n-th text, and then closes.
func answering(t *testing.T, answers ...string) conformance.Config {
	return conformance.Config{Target: target(t, "tcp://"+listen(t, func(c *net.TCPConn) {
		frames := bufio.NewReader(c)
		for _, answer := range answers {
			if _, err := frames.ReadBytes(0); err != nil {
				return
			}
			_, _ = io.WriteString(c, answer)
		}
	}))}
}

// sending is a client that waits for an answer to each frame.
func sending(frames ...string) func(context.Context, string) error {
	return func(_ context.Context, address string) error {
		c, err := net.Dial("tcp", address)
		if err != nil {
			return err
		}
		defer c.Close()
		answers := bufio.NewReader(c)
		for _, f := range frames {
			_, _ = io.WriteString(c, f)
			_, _ = answers.ReadBytes(0)
		}
		return nil
	}
}

func watch(tb testing.TB, cfg conformance.Config, during func(context.Context, string) error) (res *conformance.Result, said []string) {
	tb.Helper()
	res, err := conformance.Watch(tb.Context(), Watcher(), cfg, conformance.WatchOptions{During: during, Say: func(line string) { said = append(said, line) }})
	if err != nil {
		tb.Fatal(err)
	}
	return res, said
}

func TestWatchListsAnErrorThatBreaksNoLaw(t *testing.T) {
	t.Parallel()
	cfg := answering(t, connected, "ERROR\nmessage:no such destination\n\n\x00")
	res, said := watch(t, cfg, sending(connect, "SUBSCRIBE\nid:1\ndestination:/topic/chat/room1\n\n\x00"))
	var out bytes.Buffer
	if err := report.Terminal(&out, report.Options{}, res); err != nil {
		t.Fatal(err)
	}
	const want = `ERROR "no such destination" after SUBSCRIBE`
	if len(said) != 1 || !strings.Contains(said[0], want) || !strings.Contains(out.String(), want) || res.Footer.Exit != conformance.ExitHeld {
		t.Errorf("exit %d after %q\n%s", res.Footer.Exit, said, &out)
	}
}

func TestWatchChargesEachSideAndKeepsNoData(t *testing.T) {
	t.Parallel()
	cfg := answering(t, connected, "ERROR\nmessage:denied: CANARY-7q2x\ncontent-length:7\n\nPRIVATE\x00")
	cfg.Out, cfg.Command = t.TempDir(), "assay watch -- client CANARY-7q2x"
	res, said := watch(t, cfg, sending(connect, "SEND\nx:1\n\nPRIVATE\x00"))
	for i := range said {
		said[i] = regexp.MustCompile(`at [\d:]{8} UTC with the client at 127.0.0.1:\d+`).ReplaceAllString(said[i], "ORIGIN")
		said[i] = regexp.MustCompile(`127.0.0.1:\d+`).ReplaceAllString(said[i], "ADDRESS")
	}
	want := []string{
		"FAIL Client: Sends SEND without the destination header (STOMP-SEND-007, ORIGIN)",
		"FAIL Server: Does not escape the headers that it sends (colon) (STOMP-ESC-005, ORIGIN)",
		`the server sent ERROR "denied: ***********" after SEND (to the client at ADDRESS)`,
	}
	if !slices.Equal(said, want) || res.Footer.Exit != conformance.ExitBroken {
		t.Fatalf("exit %d after %q", res.Footer.Exit, said)
	}
	files, err := report.WriteFiles(cfg.Out, []string{"terminal", "md", "html", "junit", "sarif", "json"}, report.Options{}, res)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range append(files, filepath.Join(cfg.Out, "result.jsonl")) {
		if data, _ := os.ReadFile(name); bytes.Contains(data, []byte("CANARY")) || bytes.Contains(data, []byte("PRIVATE")) || len(data) == 0 {
			t.Errorf("%s is empty, or has a passcode or a body", name)
		}
	}
	i := slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.ID == "stomp/watch/server/tx-003" })
	if res.Cases[i].Verdict != conformance.NotRun {
		t.Errorf("a law about transactions is %s without one", res.Cases[i].Verdict)
	}
	cfg.Baseline = (&conformance.Baseline{}).Update("", res.Cases)
	if res, _ := watch(t, cfg, sending(connect, "SEND\nx:1\n\n\x00")); res.Footer.Exit != conformance.ExitHeld {
		t.Errorf("exit %d with its own baseline: %+v", res.Footer.Exit, res.Footer.Baseline)
	}
}

func TestWatchThatProvesNothingIsInconclusive(t *testing.T) {
	t.Parallel()
	for says, during := range map[string]func(context.Context, string) error{
		"no client connected": func(context.Context, string) error { return nil },
		"nothing that passed": sending("\x10\x0c\x00\x04MQTT"),
		"the tests failed": func(ctx context.Context, address string) error {
			return errors.Join(sending(connect)(ctx, address), errors.New("the tests failed"))
		},
	} {
		if res, _ := watch(t, answering(t, connected), during); res.Footer.Exit != conformance.ExitInconclusive || !strings.Contains(res.Footer.Stopped, says) {
			t.Errorf("exit %d, %q; want 2, %q", res.Footer.Exit, res.Footer.Stopped, says)
		}
	}
}

// The server echoes, and ends only when the client's half-close has reached it.
func TestWatchGoesOnRelayingWhatItCannotJudge(t *testing.T) {
	t.Parallel()
	cfg := conformance.Config{Target: target(t, "tcp://"+listen(t, func(c *net.TCPConn) { _, _ = io.Copy(c, c) }))}
	sent := make([]byte, 20<<20)
	_, _ = rand.NewChaCha8([32]byte{}).Read(sent)
	copy(sent, "CONNECT\ncontent-length:99999999\n\n")
	_, said := watch(t, cfg, func(_ context.Context, address string) error {
		c, err := net.Dial("tcp", address)
		if err != nil {
			return err
		}
		defer c.Close()
		go func() {
			_, _ = c.Write(sent)
			_ = c.(*net.TCPConn).CloseWrite()
		}()
		if got, err := io.ReadAll(c); err != nil || !bytes.Equal(got, sent) {
			t.Errorf("%d of %d bytes came back, or changed: %v", len(got), len(sent), err)
		}
		return nil
	})
	if len(said) != 1 || !strings.Contains(said[0], "is not judged from here on") {
		t.Errorf("it said %q", said)
	}
}

func TestWatchReadsWebSocketsOverTLS(t *testing.T) {
	t.Parallel()
	padding := "\nx:" + strings.Repeat("compressible ", 100)
	for _, mode := range []websocket.CompressionMode{websocket.CompressionDisabled, websocket.CompressionContextTakeover} {
		server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			c, err := websocket.Accept(w, r, &websocket.AcceptOptions{CompressionMode: mode})
			for _, answer := range []string{connected, "RECEIPT\nreceipt-id:1" + padding + "\n\n\x00", "ERROR\nmessage:m" + padding + "\ncontent-length:1\n\n\xff\x00"} {
				if err == nil {
					_, _, _ = c.Read(r.Context())
					err = c.Write(r.Context(), websocket.MessageText, []byte(answer))
				}
			}
			_ = c.CloseNow()
		}))
		defer server.Close()
		cfg := conformance.Config{Target: target(t, strings.Replace(server.URL, "https", "wss", 1))}
		cfg.Profile.TLS.CA = filepath.Join(t.TempDir(), "ca.pem")
		if err := os.WriteFile(cfg.Profile.TLS.CA, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600); err != nil {
			t.Fatal(err)
		}
		_, said := watch(t, cfg, func(ctx context.Context, address string) error {
			c, _, err := websocket.Dial(ctx, "ws://"+address, &websocket.DialOptions{CompressionMode: mode})
			if err != nil {
				return err
			}
			defer c.CloseNow()
			for _, frame := range []string{connect, "SEND\ndestination:q\nreceipt:1" + padding + "\n\n\x00", "SEND\ndestination:q" + padding + "\ncontent-length:1\n\n\xff\x00"} {
				w, _ := c.Writer(ctx, websocket.MessageText)
				_, _ = io.WriteString(w, frame[:len(frame)-3])
				_, _ = io.WriteString(w, frame[len(frame)-3:])
				_ = w.Close()
				_, _, _ = c.Read(ctx)
			}
			return nil
		})
		if len(said) != 3 || !strings.Contains(said[0], "Client: Sends a binary body") || !strings.Contains(said[2], "Server: Sends a binary body") {
			t.Errorf("compression %d: %q", mode, said)
		}
	}
}

func startReference(tb testing.TB) *conformance.Reference {
	tb.Helper()
	ref, err := reference.Start(tb.Context())
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(ref.Stop)
	return ref
}

func TestWatchIsQuietOnLoadAgainstTheReference(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	ref := startReference(t)
	res, said := watch(t, conformance.Config{Target: target(t, "tcp://"+ref.Address)}, func(ctx context.Context, address string) error {
		suite, err := Stress(StressOptions{For: 500 * time.Millisecond})
		if err == nil {
			_, err = conformance.Run(ctx, suite, conformance.Config{Target: target(t, "tcp://"+address), Profile: ref.Profile})
		}
		return err
	})
	said = slices.DeleteFunc(said, func(line string) bool { return strings.Contains(line, "held its bytes back") }) // on a starved machine
	if len(said) > 0 || res.Footer.Exit != conformance.ExitHeld || res.Footer.Counts[conformance.Pass] < 20 {
		t.Errorf("exit %d, %v, after %q", res.Footer.Exit, res.Footer.Counts, said)
	}
}

// pump sends messages to a consumer, both through address, with a bounded number in flight, and returns how long that took.
func pump(b *testing.B, address string, messages int) time.Duration {
	const batch, batchesInFlight = 100, 5
	section := conformance.SectionOf[Section](reference.Profile())
	open := func(then string) (net.Conn, *bufio.Reader) {
		c, err := net.Dial("tcp", address)
		if err != nil {
			b.Fatal(err)
		}
		frames := bufio.NewReaderSize(c, 64<<10)
		for _, f := range []string{fmt.Sprintf("CONNECT\naccept-version:1.2\nhost:h\nlogin:%s\npasscode:%s\n\n\x00", section.Login, section.Passcode), then} {
			_, _ = io.WriteString(c, f)
			_, _ = frames.ReadSlice(0)
		}
		return c, frames
	}
	// The broker may not have noticed yet that the consumer of an earlier call has left.
	queue := fmt.Sprint("/queue/q", time.Now().UnixNano())
	consumer, frames := open("SUBSCRIBE\nid:s\ndestination:" + queue + "\nreceipt:r\n\n\x00")
	defer consumer.Close()
	producer, _ := open("BEGIN\ntransaction:t\nreceipt:r\n\n\x00")
	defer producer.Close()
	began, inFlight := time.Now(), make(chan struct{}, batchesInFlight)
	go func() {
		var out []byte
		for i := range messages {
			out = fmt.Appendf(out, "SEND\ndestination:%s\ncontent-type:text/plain\nx-n:%d\ncontent-length:128\n\n%0128d\x00", queue, i, i)
			if (i+1)%batch == 0 {
				inFlight <- struct{}{}
				_, _ = producer.Write(out)
				out = out[:0]
			}
		}
	}()
	for i := range messages {
		if _, err := frames.ReadSlice(0); err != nil {
			b.Fatal(err)
		}
		if (i+1)%batch == 0 {
			<-inFlight
		}
	}
	return time.Since(began)
}

func liveHeap() float64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return float64(stats.HeapAlloc)
}

// BenchmarkWatchRecording reports the rate of messages through a watch that records as a share of that through one that does not, and
// the heap after ten times the traffic as a multiple of that before.
func BenchmarkWatchRecording(b *testing.B) {
	const messages = 100_000
	cfg := conformance.Config{Target: target(b, "tcp://"+startReference(b).Address)}
	var ratios []float64
	watch(b, cfg, func(ctx context.Context, watching string) error {
		_, err := conformance.Watch(ctx, Watcher(), cfg, conformance.WatchOptions{Record: b.TempDir(), During: func(_ context.Context, recording string) error {
			var first float64
			for round := range 20 * b.N {
				if ratios = append(ratios, pump(b, watching, messages).Seconds()/pump(b, recording, messages).Seconds()); round == 1 {
					first = liveHeap()
				}
			}
			b.ReportMetric(liveHeap()/first, "heap-growth")
			return nil
		}})
		return err
	})
	slices.Sort(ratios)
	b.ReportMetric(ratios[len(ratios)/2], "of-watch")
}

// BenchmarkWatch reports the rate of messages through a watch as a share of that through a plain TCP relay, and the heap of a watch
// after ten times the traffic as a multiple of that before.
func BenchmarkWatch(b *testing.B) {
	const messages = 100_000
	ref := startReference(b)
	plain := listen(b, func(client *net.TCPConn) {
		server, err := net.Dial("tcp", ref.Address)
		if err != nil {
			return
		}
		var back sync.WaitGroup
		back.Go(func() { _, _ = io.Copy(client, server) })
		_, _ = io.Copy(server, client)
		_ = server.Close()
		back.Wait()
	})
	var relayed, watched time.Duration
	rounds := 0
	res, said := watch(b, conformance.Config{Target: target(b, "tcp://"+ref.Address)}, func(_ context.Context, address string) error {
		var first float64
		for ; rounds < 10*b.N; rounds++ {
			relayed += pump(b, plain, messages)
			watched += pump(b, address, messages)
			if rounds == 0 {
				first = liveHeap()
			}
		}
		b.ReportMetric(liveHeap()/first, "heap-growth")
		return nil
	})
	i := slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.ID == "stomp/watch/server/send-003" })
	if want := english.Plural(rounds*messages, "time", ""); len(said) > 0 || res.Cases[i].Notes[0].Value != want {
		b.Errorf("it said %q and compared headers %v, want %s", said, res.Cases[i].Notes, want)
	}
	b.ReportMetric(float64(rounds*messages)/watched.Seconds(), "messages/s")
	b.ReportMetric(relayed.Seconds()/watched.Seconds(), "of-plain-relay")
}
