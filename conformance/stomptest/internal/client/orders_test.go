package client

import (
	"context"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/testee"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// rewriting is the suite with a reference whose orders and reports are changed on their way. It works on virtual time.
func rewriting(change func(frame string) string) *conformance.Suite {
	relay := func(to, from net.Conn) {
		defer to.Close()
		for buf := make([]byte, 64<<10); ; {
			n, err := from.Read(buf)
			text := string(buf[:n])
			if strings.Contains(text, "destination:/assay/") {
				text = change(contentLength.ReplaceAllString(text, ""))
			}
			if _, failed := io.WriteString(to, text); err != nil || failed != nil {
				return
			}
		}
	}
	run := func(ctx context.Context, address string) error {
		l, err := network.Listen(ctx, "127.0.0.1:0")
		if err != nil {
			return err
		}
		var relays sync.WaitGroup
		defer relays.Wait()
		defer l.Close()
		relays.Go(func() {
			for c, err := l.Accept(); err == nil; c, err = l.Accept() {
				up, err := network.DialContext(ctx, "tcp", address)
				if err != nil {
					_ = c.Close()
					continue
				}
				relays.Go(func() { relay(up, c) })
				relays.Go(func() { relay(c, up) })
			}
		})
		return testee.Run(ctx, l.Addr().String())
	}
	suite := Suite()
	suite.Reference = func(context.Context) (*conformance.Reference, error) {
		return &conformance.Reference{Testee: run, Profile: conformance.Profile{Name: "ref", Versions: traits.Only12}, Stop: func() {}}, nil
	}
	return suite
}

func TestACallThatHangsAfterTheEndDoesNotPass(t *testing.T) {
	t.Parallel()
	for id, headline := range map[string]string{
		"connect/close-is-told": "Hangs in connect when the connection ends",
		"connect/error-is-told": "Hangs in connect when the connection ends",
		"cut/connected":         "Hangs in connect when the connection ends",
		"cut/connected-stalls":  "", // the broker keeps the connection open, so a library may wait
	} {
		virtual.Run(t, id, func(t *testing.T) {
			suite := rewriting(swap(`{"error":`, `{"hangs":true,"error":`))
			got := suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "ref")}, "stomp/client/"+id+"@1.2")
			if headline == "" && got.Verdict != conformance.Pass || headline != "" && (got.Verdict != conformance.Lax || got.Findings[0].Headline != headline) {
				t.Errorf("want %q: %s", headline, suitetest.Told(got))
			}
		})
	}
}

// go-stomp's Send waits for the RECEIPT whenever the frame has a receipt header.
func TestWaitingForAWithheldReceiptIsNoHang(t *testing.T) {
	t.Parallel()
	for _, id := range []string{"receipt/id-with-escapes", "crossed/values-of-receipts"} {
		virtual.Run(t, id, func(t *testing.T) {
			var asked atomic.Bool
			suite := rewriting(func(frame string) string {
				if strings.Contains(frame, `{"receipt":"`) {
					asked.Store(true)
				} else if asked.Load() {
					return strings.Replace(frame, `{"n":`, `{"hangs":true,"error":"it does not return","n":`, 1)
				}
				return frame
			})
			got := suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "ref")}, "stomp/client/"+id+"@1.2")
			if got.Verdict != conformance.Unsupported || !asked.Load() {
				t.Error(suitetest.Told(got))
			}
		})
	}
}

func TestAReportedHangIsNoRefusal(t *testing.T) {
	t.Parallel()
	for id, headline := range map[string]string{
		"send/text":                    "Hangs while sending SEND",
		"subscribe/destination-and-id": "Hangs while sending SUBSCRIBE",
	} {
		virtual.Run(t, id, func(t *testing.T) {
			suite := rewriting(swap(`{"n":2}`, `{"n":2,"hangs":true,"error":"it does not return"}`))
			suite.Alive = nil // its dialogue has a second order too
			got := suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "ref")}, "stomp/client/"+id+"@1.2")
			if got.Verdict != conformance.Fail || got.Findings[0].Headline != headline {
				t.Errorf("want %q: %s", headline, suitetest.Told(got))
			}
		})
	}
}

func TestAnOrderThatTheTesteeLacksAccusesNobody(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	orders := []string{"disconnect", "send", "subscribe", "unsubscribe", "ack", "nack", "begin", "commit", "abort"}
	for _, order := range testtier.Sample(orders, 5) {
		virtual.Run(t, order, func(t *testing.T) {
			suite := rewriting(swap(`"do":"`+order+`"`, `"do":"unknown"`))
			// The group own calls the reference itself, and gives no orders.
			suite.Cases = slices.DeleteFunc(suite.Cases, func(c conformance.Case) bool { return c.Needs.Reference || c.Explores })
			cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Selection: conformance.Selection{Version: "1.2"}}
			lacked := 0
			for _, c := range suitetest.Whole(t, suite, cfg, time.Hour).Cases {
				ordered := slices.ContainsFunc(c.Transcript, func(r conformance.Record) bool { return strings.Contains(r.Text, `"do":"`+order+`"`) })
				switch {
				case c.Verdict == conformance.Unsupported && ordered:
					lacked++
				case c.Verdict.Deviation() || ordered:
					t.Errorf("%s is %s", c.ID, suitetest.Told(c))
				}
			}
			if lacked == 0 {
				t.Error("no case is unsupported")
			}
		})
	}
}

func TestATesteeThatDeclinesOrdersIsJudgedOnTheOthers(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		declined   string
		hang, exit int
	}{
		{"subscribe", 1, conformance.ExitHeld},
		{"receive", 1, conformance.ExitHeld},
		{"connect", 0, conformance.ExitInconclusive},
	} {
		virtual.Run(t, c.declined, func(t *testing.T) {
			changes := strings.NewReplacer(`"do":"`+c.declined+`"`, `"do":"unknown"`,
				`{"error":"not connected"`, `{"unsupported":"unknown order"`, `{"error":`, `{"hangs":true,"error":`)
			cfg := conformance.Config{Target: suitetest.Target(t, "ref")}
			cfg.Selection.Only = []string{"connect/close-is-told@1.2"} // a case that runs alone follows a health check
			res, err := conformance.Run(virtual.Context(t), rewriting(changes.Replace), cfg)
			if err != nil {
				t.Fatal(err)
			}
			if f := res.Footer; f.Stopped != "" || f.Exit != c.exit || f.Counts[conformance.Lax] != c.hang || f.Counts[conformance.Pass] != 0 {
				t.Errorf("exit %d, %v, stopped: %q", f.Exit, f.Counts, f.Stopped)
			}
		})
	}
}
