package stress

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/stomptest/internal/server"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/spec/testtier"
)

func TestLedger(t *testing.T) {
	var l ledger
	var last [producers]int
	l.confirm(0, l.reserve(0, 5, 0), 5)
	l.reserve(1, 1, aborted)
	l.reserve(1, 1, 0)
	for _, d := range [][2]int{{0, 1}, {0, 0}, {0, 0}, {0, 3}, {1, 0}, {9, 9}} {
		l.deliver(d[0], d[1], 0, &last)
	}
	l.deliver(0, 3, 0, nil)
	if b := l.balance(); b != (balance{sent: 7, confirmed: 5, aborted: 1, arrived: 3, overdue: 1, unconfirmed: 1, trailing: 1, lost: 1}) || l.counts != [anomalies]int{1, 1, 1, 1, 1} || l.redelivered != 1 {
		t.Errorf("%+v, counts %v, %d redelivered", b, l.counts, l.redelivered)
	}
}

// What a consumer left with may come back late, and so may whatever else was in flight to it.
func TestLateRedeliveryIsNoLoss(t *testing.T) {
	var l ledger
	for _, producer := range []int{0, steadyProducers} {
		l.confirm(producer, l.reserve(producer, 3, 0), 3)
		l.deliver(producer, 2, 0, nil)
	}
	l.abandon(steadyProducers, 0)
	if b := l.balance(); b.lost != 2 || b.unreturned != 2 || b.sent != b.arrived+b.missing() {
		t.Errorf("before the redelivery: %+v", b)
	}
	l.deliver(steadyProducers, 0, 0, nil)
	if b := l.balance(); b.lost != 3 || b.unreturned != 0 || b.sent != b.arrived+b.missing() {
		t.Errorf("after it: %+v", b)
	}
}

func TestAtomicAndIntactNeedNoExpect(t *testing.T) {
	testtier.Slow(t)
	for law, edit := range map[string]func(int64, string) string{
		"STOMP-TX-003": func(_ int64, f string) string { return strings.Replace(f, "ABORT\n", "COMMIT\n", 1) },
		"STOMP-BODY-014": func(n int64, f string) string {
			if n == 100 {
				return f[:len(f)-2] + "z\x00"
			}
			return f
		},
	} {
		t.Run(law, func(t *testing.T) {
			t.Parallel()
			// A count ends the load, since a busy machine may abort nothing within a fixed time.
			enough := make(chan struct{})
			stop := sync.OnceFunc(func() { close(enough) })
			c := loadThrough(t, Options{For: time.Minute, Stop: enough}, func(p *conformance.Profile) {
				p.Deadlines.Reply, p.Deadlines.Close = conformance.Duration(time.Second), conformance.Duration(200*time.Millisecond)
			}, func(n int64, f string) string {
				if n >= 200*batch {
					stop()
				}
				return edit(n, f)
			})
			if c.Verdict != conformance.Fail || len(c.Findings) != 1 || c.Findings[0].Law != law {
				t.Error(suitetest.Told(c))
			}
			m := report.Join(nil, &conformance.Result{Cases: []conformance.CaseResult{c}})
			if n := m.LawCounts(0, ""); n[conformance.Fail] != 1 || n[conformance.Blocked] != 0 {
				t.Errorf("laws: %v", n)
			}
		})
	}
}

// loadThrough runs a load test on the reference, through a proxy that has edit replace the n-th message outside a transaction,
// and each ABORT as number 0.
func loadThrough(t *testing.T, o Options, profile func(*conformance.Profile), edit func(n int64, frame string) string) conformance.CaseResult {
	ref, err := reference.Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer ref.Stop()
	var sends atomic.Int64
	address := peer.Serve(t, func(in *net.TCPConn, _ <-chan struct{}) {
		out, err := net.Dial("tcp", ref.Address)
		if err != nil {
			return
		}
		defer out.Close()
		go io.Copy(in, out)
		for r := bufio.NewReader(in); ; {
			f, err := r.ReadString(0)
			if err != nil {
				return
			}
			if !strings.Contains(f, "\ntransaction:") && strings.Contains(f, "content-length:42") {
				f = edit(sends.Add(1), f)
			} else if strings.HasPrefix(f, "ABORT\n") {
				f = edit(0, f)
			}
			io.WriteString(out, f)
		}
	})
	cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+address), Profile: ref.Profile}
	profile(&cfg.Profile)
	return suitetest.One(t, server.Suite().WithCases(Case(o, nil)), cfg, ID)
}

func TestOneLossInAHundredThousand(t *testing.T) {
	testtier.Long(t)
	enough := make(chan struct{})
	c := loadThrough(t, Options{For: time.Minute, Stop: enough, Expect: Guarantees()}, func(*conformance.Profile) {}, func(n int64, f string) string {
		switch n {
		case 50_000:
			return strings.Replace(f, "/queue/", "/topic/", 1) // which nobody reads
		case 100_000:
			close(enough)
		}
		return f
	})
	if c.Verdict != conformance.Fail || len(c.Findings) != 1 || !strings.HasPrefix(c.Findings[0].Seen, "1 of ") || c.Findings[0].Expected != "none lost" {
		t.Error(suitetest.Told(c))
	}
}

// Nothing that was confirmed is missing, and yet most of the time nothing was tested.
func TestBrokerThatStallsIsNotGreen(t *testing.T) {
	testtier.Long(t)
	for want, unsupported := range map[string]map[string]string{"stopped answering": nil, "deliveries stopped": {traits.Receipts: "on purpose"}} {
		t.Run(want, func(t *testing.T) {
			t.Parallel()
			c := loadThrough(t, Options{For: time.Second, Expect: []string{"ordered"}}, func(p *conformance.Profile) {
				p.Unsupported, p.Deadlines.Reply = unsupported, conformance.Duration(500*time.Millisecond)
			}, func(n int64, f string) string {
				if n > 1000 {
					return ""
				}
				return f
			})
			if c.Verdict != conformance.Inconclusive || !strings.Contains(c.Reason, want) {
				t.Error(suitetest.Told(c))
			}
		})
	}
}

func TestInterruptedLoadIsNotGreen(t *testing.T) {
	testtier.Slow(t)
	stop := make(chan struct{})
	c := loadThrough(t, Options{For: time.Minute, Stop: stop}, func(*conformance.Profile) {}, func(n int64, f string) string {
		if n == 1000 {
			close(stop)
		}
		return f
	})
	if c.Verdict != conformance.Inconclusive || c.Reason != "the load was interrupted" {
		t.Error(suitetest.Told(c))
	}
}

func BenchmarkLedger(b *testing.B) {
	for _, n := range []int{1e6, 1e7} {
		b.Run(strconv.Itoa(n), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				var l ledger
				var last [producers]int
				for i := range n {
					l.confirm(0, l.reserve(0, 1, 0), 1)
					l.deliver(0, i, 0, &last)
				}
				if l.balance().confirmed != n {
					b.Fatal("miscounted")
				}
			}
		})
	}
}

// The reference keeps messages in memory, so a restart must lose confirmed ones.
func TestRestartWithoutAStoreLosesMessages(t *testing.T) {
	testtier.Long(t)
	address, kill := "127.0.0.1:0", func() error { return nil }
	restart := func(ctx context.Context) error {
		_ = kill()
		b, err := broker.New(broker.Config{})
		if err != nil {
			return err
		}
		l, err := net.Listen("tcp", address)
		if err != nil {
			return err
		}
		address, kill = l.Addr().String(), func() error { return errors.Join(l.Close(), b.Close()) }
		go b.Serve(t.Context(), l)
		return nil
	}
	if err := restart(t.Context()); err != nil {
		t.Fatal(err)
	}
	defer func() { _ = kill() }()
	suite := server.Suite().WithCases(Case(Options{For: 2 * time.Second, Restarts: 1, Restart: restart, Expect: Guarantees()}, nil))
	c := suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "tcp://"+address)}, ID)
	var shown, restarts int
	for _, s := range c.Timeline {
		shown, restarts = shown+s.Anomalies, restarts+s.Restarts
	}
	if len(c.Findings) != 1 || c.Findings[0].Expected != "none lost" || !strings.HasPrefix(c.Findings[0].Seen, strconv.Itoa(shown)+" of ") || restarts != 1 {
		t.Errorf("%d anomalies and %d restarts on the timeline: %s", shown, restarts, suitetest.Told(c))
	}
}
