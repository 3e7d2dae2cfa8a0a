package server

import (
	"bytes"
	"io"
	"maps"
	"slices"
	"sync"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/heartbeat"
)

// readingLate is a busy broker with a small buffer, which drops the connection after a fatal read. unfinished is all since the last NUL.
func readingLate(t *testing.T, fatal func(read, unfinished []byte) bool) conformance.Target {
	return proxied(t, broker.Config{HeartBeat: heartbeat.Pair{Want: 1}}, func(_ *broker.Broker, client, server network.Conn) {
		var wg sync.WaitGroup
		wg.Go(func() {
			_, _ = io.Copy(client, server)
			_ = client.CloseWrite()
		})
		buf := make([]byte, 4<<10)
		var unfinished []byte
		for {
			time.Sleep(2 * time.Millisecond) // the behaviour under test
			n, err := client.Read(buf)
			unfinished = append(unfinished, buf[:n]...)
			unfinished = unfinished[bytes.LastIndexByte(unfinished, 0)+1:]
			if err != nil || fatal(buf[:n], unfinished) {
				break
			}
			_, _ = server.Write(buf[:n])
		}
		_ = server.CloseWrite()
		wg.Wait()
	})
}

func TestSingleOctetsReachABusyBroker(t *testing.T) {
	t.Parallel()
	for fatal, want := range map[string]conformance.Verdict{"": conformance.Pass, "O": conformance.Fail} {
		virtual.Run(t, string(want), func(t *testing.T) {
			cfg := conformance.Config{Target: readingLate(t, func(read, _ []byte) bool { return string(read) == fatal })}
			if c := suitetest.One(t, Suite(), cfg, "stomp/server/frame/octet-by-octet@1.2"); c.Verdict != want {
				t.Errorf("want %s, got %s", want, suitetest.Told(c))
			}
		})
	}
}

func endsInHeaders(_, unfinished []byte) bool {
	return len(unfinished) > 0 && !bytes.Contains(unfinished, []byte("\n\n"))
}

func TestPacingLeavesASplitFrameToItsOwnCases(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		want := map[string]conformance.Verdict{
			"stomp/server/frame/every-two-way-split@1.2": conformance.Fail,
			"stomp/server/subscribe/message-headers@1.2": conformance.Pass,
			"stomp/server/limit/100000-headers@1.2":      conformance.Blocked,
		}
		cfg := conformance.Config{Target: readingLate(t, endsInHeaders)}
		cfg.Profile.Sections = []conformance.Section{traits.Section{Paced: true}}
		cfg.Selection.Only = slices.Collect(maps.Keys(want))
		for _, c := range suitetest.Whole(t, Suite(), cfg, 2*time.Minute).Cases {
			if verdict, chosen := want[c.ID]; chosen && c.Verdict != verdict {
				t.Errorf("%s: want %s, got %s: %s", c.ID, verdict, c.Verdict, c.Reason)
			}
		}
	})
}

func TestACloseAtASplitIsNoTimeout(t *testing.T) {
	t.Parallel()
	for _, delay := range []time.Duration{0, 700 * time.Millisecond} {
		virtual.Run(t, delay.String(), func(t *testing.T) {
			beforeTheNUL := func(_, unfinished []byte) bool {
				fatal := bytes.HasSuffix(unfinished, []byte("trickled"))
				if fatal {
					time.Sleep(delay) // the behaviour under test
				}
				return fatal
			}
			cfg := conformance.Config{Target: readingLate(t, beforeTheNUL)}
			cfg.Profile.Deadlines.Reply = conformance.Duration(3 * time.Second)
			c := suitetest.One(t, Suite(), cfg, "stomp/server/heart-beat/any-octet-is-a-sign-of-life@1.2")
			if len(c.Findings) > 0 || c.Verdict != conformance.Blocked {
				t.Errorf("want blocked, got %s", suitetest.Told(c))
			}
		})
	}
}

func TestAStalledBrokerPassesNoSplit(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		const reply = 2 * time.Second
		var stalled syncatomic.Bool
		stalls := func(read, _ []byte) bool {
			if string(read) == "BO" && !stalled.Swap(true) {
				time.Sleep(reply * 3 / 4) // the behaviour under test
			}
			return string(read) == "DY"
		}
		cfg := conformance.Config{Target: readingLate(t, stalls)}
		cfg.Profile.Deadlines.Reply = conformance.Duration(reply)
		if c := suitetest.One(t, Suite(), cfg, "stomp/server/frame/body-in-many-packets@1.2"); c.Verdict == conformance.Pass {
			t.Errorf("the piece that this broker cannot read alone was not tried: %s", suitetest.Told(c))
		}
	})
}

func TestASilenceAfterAnInvalidFrameLeavesOnlyTheCasesAboutItsAnswerUndecided(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		id, invalid string
		want        conformance.Verdict
	}{
		{"frame/crlf-command-before-1.2@1.0", "SEND\r\n", conformance.Pass},
		{"escape/undefined-escape-in-any-command@1.2", `x:\t`, conformance.Inconclusive},
	} {
		virtual.Run(t, c.id, func(t *testing.T) {
			stopsReading := func(read, _ []byte) (fatal bool) {
				if bytes.Contains(read, []byte(c.invalid)) {
					<-t.Context().Done()
					return true
				}
				return false
			}
			cfg := conformance.Config{Target: readingLate(t, stopsReading)}
			if got := suitetest.One(t, Suite(), cfg, "stomp/server/"+c.id); got.Verdict != c.want || got.BarsBaseline {
				t.Errorf("want %s, got %s", c.want, suitetest.Told(got))
			}
		})
	}
}
