package stress

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/impl/stomp/broker"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/reference"
	"github.com/assay/assay/conformance/stomptest/internal/server"
	"github.com/assay/assay/conformance/suitetest"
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
	if b := l.balance(); b != (balance{sent: 7, confirmed: 5, overdue: 1, unconfirmed: 1, lost: 1}) || l.counts != [anomalies]int{1, 1, 1, 1, 1} || l.redelivered != 1 {
		t.Errorf("%+v, counts %v, %d redelivered", b, l.counts, l.redelivered)
	}
}

// lossy forwards to a broker, but sends the n-th confirmed message to a topic that nobody reads.
func lossy(t *testing.T, address string, n int64, enough chan struct{}) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	var sends atomic.Int64
	forward := func(in net.Conn) {
		defer in.Close()
		out, err := net.Dial("tcp", address)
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
			if strings.Contains(f, "\nreceipt:") && strings.Contains(f, "content-length:42") {
				switch sends.Add(1) {
				case n:
					f = strings.Replace(f, "/queue/", "/topic/", 1)
				case 2 * n:
					close(enough)
				}
			}
			io.WriteString(out, f)
		}
	}
	go func() {
		for in, err := l.Accept(); err == nil; in, err = l.Accept() {
			go forward(in)
		}
	}()
	return l.Addr().String()
}

func TestOneLossInAHundredThousand(t *testing.T) {
	testtier.Long(t)
	ref, err := reference.Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer ref.Stop()
	enough := make(chan struct{})
	suite := server.Suite().WithCases(Case(Options{For: time.Minute, Stop: enough, Expect: Guarantees()}, nil))
	c := suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "tcp://"+lossy(t, ref.Address, 50_000, enough)), Profile: ref.Profile}, ID)
	if c.Verdict != conformance.Fail || len(c.Findings) != 1 || !strings.HasPrefix(c.Findings[0].Seen, "1 of ") || c.Findings[0].Expected != "none lost" {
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
