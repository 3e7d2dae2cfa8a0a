package deliverytest_test

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec/testtier"
)

// watched is a library that calls got after each delivery.
type watched struct {
	deliverytest.Library
	got func(run, text string)
}

type watchedEvents struct {
	deliverytest.Events
	got func(text string)
}

func (e watchedEvents) Got(text string) {
	e.Events.Got(text)
	e.got(text)
}

func (w watched) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	return w.Library.Receiver(ctx, e, watchedEvents{events, func(text string) { w.got(e.Run, text) }})
}

func TestInterruptKeepsWhatWasRecorded(t *testing.T) {
	t.Parallel()
	each(t, map[string]bool{"test": false, "fuzz": true}, func(t *testing.T, campaign bool) {
		ctx, interrupt := context.WithCancel(virtual.Context(t))
		defer interrupt()
		var seen sync.Map
		suite := deliverytest.SuiteFor(watched{toy{noDedupe: true}, func(run, text string) {
			if _, again := seen.LoadOrStore(run+text, nil); again {
				interrupt()
			}
		}})
		cfg := config(suitetest.InGo(), sound)
		if campaign {
			suite, cfg.Selection, cfg.For = suite.Campaign(), conformance.Selection{}, 1
		}
		res, err := conformance.Run(ctx, suite, cfg)
		if err != nil || res.Footer.Stopped != "interrupted" || res.Footer.Counts[conformance.Fail] == 0 || !strings.Contains(told(res), "arrived again") {
			t.Errorf("%v, %+v\n%s", err, res.Footer, told(res))
		}
	})
}

// echoing is a library around a broker that echoes lines. It logs in with a word, and hands a message to its receiver in memory.
type echoing struct {
	login     string
	receivers *sync.Map
}

func (y echoing) connect(ctx context.Context, e deliverytest.Endpoint, lines <-chan string, echoed func(string), asks bool, ready func()) {
	exchange := func(c net.Conn, line string) bool {
		fmt.Fprintln(c, line)
		_, err := bufio.NewReader(c).ReadString('\n')
		return err == nil
	}
	// Without the pause, a broker that is down gets thousands of connections a second, and other tests no ports.
	for line := ""; ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
		c, err := network.Dial(ctx, e.Address())
		if err != nil {
			continue
		}
		stop := context.AfterFunc(ctx, func() { c.Close() })
		for ok := exchange(c, "hello "+y.login); ok; {
			ready()
			if line == "" {
				select {
				case line = <-lines:
				case <-ctx.Done():
					return
				}
			}
			// A delivery that no byte has preceded would look as if it went around the proxy.
			if asks && !exchange(c, "next") {
				break
			}
			// What it hands on before the echo, it hands on again after a reconnect.
			echoed(line)
			if ok = exchange(c, line); ok {
				line = ""
			}
		}
		stop()
		c.Close()
	}
}

// open returns once the side has logged in, so that no fault meets the first login.
func (y echoing) open(ctx context.Context, e deliverytest.Endpoint, lines <-chan string, echoed func(string), asks bool) {
	connecting, ready := context.WithCancel(ctx)
	go y.connect(ctx, e, lines, echoed, asks, ready)
	<-connecting.Done()
}

func (y echoing) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	lines := make(chan string, 1000)
	y.receivers.Store(e.Run, lines)
	y.open(ctx, e, lines, events.Got, true)
	return nil
}

func (y echoing) Sender(ctx context.Context, e deliverytest.Endpoint, _ deliverytest.Events) (func(string), error) {
	lines := make(chan string, 1000)
	receiver, _ := y.receivers.Load(e.Run)
	y.open(ctx, e, lines, func(line string) { receiver.(chan string) <- line }, false)
	return func(text string) { lines <- text }, nil
}

func echoBroker(t *testing.T) (cfg conformance.Config, stop func()) {
	broker := startBroker(t)
	cfg = config(suitetest.InGo(), "")
	cfg.Profile.Sections[0] = deliverytest.Section{Delivery: deliverytest.Settings{Expect: []string{"at-most-once"}, Patience: patience, Broker: "tcp://" + broker.address}}
	return cfg, broker.stop
}

func TestBrokerThatIsGoneEndsTheRun(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg, stop := echoBroker(t)
		cfg.Sessions, cfg.Output = 0, func() string { return "logged in as <CANARY7q>" }
		var delivered atomic.Int64
		res, _ := run(t, deliverytest.SuiteFor(watched{echoing{"CANARY7q", new(sync.Map)}, func(string, string) {
			if delivered.Add(1) == 20 {
				go stop()
			}
		}}), cfg)
		if !strings.Contains(res.Footer.Stopped, "is gone") || strings.Contains(told(res)+res.Footer.Stopped, "deadlines.reply") ||
			!slices.Equal(res.Footer.Output, []string{"logged in as <********>"}) {
			t.Errorf("%+v\n%s", res.Footer, told(res))
		}
	})
}

func TestUnknownLoginIsInNoFile(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const login = "CANARY7q"
		cfg, _ := echoBroker(t)
		cfg.Out, cfg.Selection.Only, cfg.Sessions = t.TempDir(), []string{"*/sender-link/cut"}, 4
		res, headlines := run(t, deliverytest.SuiteFor(echoing{login, new(sync.Map)}), cfg)
		replays, _ := filepath.Glob(filepath.Join(cfg.Out, "replays", "*"))
		if headlines == nil || replays == nil {
			t.Fatal(told(res))
		}
		for _, name := range append(replays, filepath.Join(cfg.Out, "result.jsonl")) {
			if data, _ := os.ReadFile(name); strings.Contains(string(data), login[:6]) || !strings.Contains(string(data), "may hold a login") {
				t.Errorf("%s: %s", name, data)
			}
		}
	})
}

// With "toy" the test binary is the driver of one of the programs.
//
// With "driver" as its first argument the test binary is a driver around the toy. It shows the port of one run to a thief first.
func TestMain(m *testing.M) {
	if len(os.Args) == 3 && os.Args[1] == "toy" {
		deliverytest.Serve(programs[os.Args[2]], os.Stdin, os.Stdout)
		return
	}
	if len(os.Args) != 4 || os.Args[1] != "driver" {
		os.Exit(m.Run())
	}
	fmt.Print("\ufeff")
	sends, closes := map[string]func(string){}, map[string][]context.CancelFunc{}
	for in := json.NewDecoder(os.Stdin); ; {
		var q struct {
			Op, Role, Text string
			deliverytest.Endpoint
		}
		if in.Decode(&q) != nil {
			return
		}
		var err error
		switch events := printedEvents(q.Run); q.Op {
		case "open":
			if q.Listen && strings.HasSuffix(q.Run, os.Args[3]) {
				thief, _ := net.Dial("tcp", os.Args[2])
				fmt.Fprintln(thief, q.Address())
				_, _ = io.ReadAll(thief)
			}
			ctx, cancel := context.WithCancel(context.Background())
			closes[q.Run] = append(closes[q.Run], cancel)
			if q.Listen {
				err = toy{}.Receiver(ctx, q.Endpoint, events)
			} else {
				sends[q.Run], err = toy{}.Sender(ctx, q.Endpoint, events)
			}
			if err != nil {
				panic(err)
			}
			events.print("ready", "")
		case "send":
			sends[q.Run](q.Text)
		case "close":
			for _, cancel := range closes[q.Run] {
				cancel()
			}
		}
	}
}

type printedEvents string

func (run printedEvents) print(event, text string) {
	fmt.Printf("{\"run\":%q,\"event\":%q,\"text\":%q}\n", run, event, text)
}
func (run printedEvents) Got(text string)    { run.print("got", text) }
func (run printedEvents) Acked(text string)  { run.print("acked", text) }
func (run printedEvents) Failed(text string) { run.print("failed", text) }
func (run printedEvents) Gap()               { run.print("gap", "") }

func TestTakenPortCostsNoVerdict(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	thief := peer.Serve(t, func(c *net.TCPConn, _ <-chan struct{}) {
		var address string
		_, _ = fmt.Fscanln(c, &address)
		l, err := net.Listen("tcp", address)
		if err != nil {
			t.Error(err)
			return
		}
		t.Cleanup(func() { l.Close() })
	})
	atOnce(t, map[string]string{"in the probe": "0000001", "in a case": "0000006"}, func(t *testing.T, serial string) {
		cfg := config(conformance.ExecTarget([]string{os.Args[0], "driver", thief, serial}), sound)
		cfg.Selection.Only, cfg.Profile.Deadlines = []string{"*/no-fault/*"}, conformance.ProfileDeadlines{}
		if res, _ := run(t, deliverytest.Suite(), cfg); res.Footer.Exit != conformance.ExitHeld {
			t.Errorf("%+v\n%s", res.Footer, told(res))
		}
	})
}

// findsAPortTaken fails to listen once, at a port that is free again at once.
type findsAPortTaken struct {
	toy
	failed *atomic.Bool
}

func (y findsAPortTaken) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	if !y.failed.Swap(true) {
		return syscall.EADDRINUSE
	}
	return y.toy.Receiver(ctx, e, events)
}

// hangsOnce never gets the receiver of its second run ready.
type hangsOnce struct {
	toy
	runs *atomic.Int64
}

func (y hangsOnce) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	if y.runs.Add(1) == 2 {
		<-ctx.Done()
		return ctx.Err()
	}
	return y.toy.Receiver(ctx, e, events)
}

func TestOneMishapInTheProbeCostsNoVerdict(t *testing.T) {
	t.Parallel()
	each(t, map[string]deliverytest.Library{
		"a port that is taken for a moment": findsAPortTaken{failed: new(atomic.Bool)},
		"a receiver that hangs":             hangsOnce{runs: new(atomic.Int64)},
	}, func(t *testing.T, library deliverytest.Library) {
		cfg := config(suitetest.InGo(), sound)
		cfg.Selection.Only = []string{"*/no-fault/*"}
		if res, _ := run(t, deliverytest.SuiteFor(library), cfg); res.Footer.Exit != conformance.ExitHeld {
			t.Errorf("%+v\n%s", res.Footer, told(res))
		}
	})
}
