package server

import (
	"bytes"
	"context"
	"io"
	"slices"
	"sync"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/spec/testtier"
)

// A stoppingBroker stops once, at its 60th connection: it goes on accepting, and reads no further on a connection that has sent one of
// the commands. No case brings that about again.
type stoppingBroker struct {
	commands []string // nil: any
	lasts    time.Duration
	threads  int64 // it has so many, and one of them stops

	connections, until syncatomic.Int64
}

func (b *stoppingBroker) holds(p []byte) bool {
	has := func(command string) bool { return bytes.Contains(p, []byte(command+"\n")) }
	return time.Now().UnixNano() < b.until.Load() && (b.commands == nil || slices.ContainsFunc(b.commands, has))
}

func (b *stoppingBroker) restart(context.Context) error {
	b.until.Store(0)
	return nil
}

func (b *stoppingBroker) target(t *testing.T) conformance.Target {
	return proxied(t, broker.Config{}, func(_ *broker.Broker, client, server network.Conn) {
		n := b.connections.Add(1)
		if n == 60 {
			b.until.Store(time.Now().Add(b.lasts).UnixNano())
		}
		var back sync.WaitGroup
		defer back.Wait()
		defer server.CloseWrite()
		back.Go(func() {
			_, _ = io.Copy(client, server)
			_ = client.CloseWrite()
		})
		for buf := make([]byte, 64<<10); ; {
			size, err := client.Read(buf)
			for n%b.threads == 0 && b.holds(buf[:size]) && t.Context().Err() == nil {
				time.Sleep(time.Second)
			}
			if _, failed := server.Write(buf[:size]); err != nil || failed != nil {
				return
			}
		}
	})
}

func TestABrokerThatHangsOnceHasADefect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const forGood = 24 * time.Hour
	for name, c := range map[string]struct {
		commands        []string
		lasts           time.Duration
		threads         int64
		restarts, hangs bool
		exit            int
	}{
		"deadlock":              {nil, forGood, 1, false, true, conformance.ExitBroken},
		"deadlock, restarted":   {nil, forGood, 1, true, true, conformance.ExitBroken},
		"deadlock in its store": {[]string{"SEND", "SUBSCRIBE"}, forGood, 1, false, true, conformance.ExitBroken},
		"deadlock of a thread":  {nil, forGood, 6, true, true, conformance.ExitBroken},
		"pause":                 {nil, 75 * time.Second, 1, false, false, conformance.ExitHeld},
		"pause, restarted":      {nil, 75 * time.Second, 1, true, false, conformance.ExitInconclusive},
		"memory alarm":          {[]string{"SEND"}, forGood, 1, false, false, conformance.ExitInconclusive},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			b := &stoppingBroker{commands: c.commands, lasts: c.lasts, threads: c.threads}
			cfg := conformance.Config{Target: b.target(t), Selection: conformance.Selection{Only: []string{"stomp/server/{send,subscribe}/*"}}}
			if c.restarts {
				cfg.Revive = b.restart
			}
			res := suitetest.Whole(t, Suite(), cfg, time.Hour)
			defects := report.Join(nil, res).Summary().Targets[0].Defects
			named := len(defects) == 1 && defects[0].Headline == "Hangs and leaves new connections unanswered"
			if f := res.Footer; f.Exit != c.exit || c.hangs && !named || !c.hangs && len(defects) > 0 || c.hangs && c.restarts && f.Stopped != "" {
				t.Errorf("exit %d, %v, stopped %q:%s", f.Exit, f.Counts, f.Stopped, headlines(defects))
			}
			if silence := time.Since(time.Unix(0, b.until.Load()).Add(-c.lasts)); c.lasts == forGood && c.commands == nil && !c.restarts && silence > 90*time.Second {
				t.Errorf("the run went on for %v after the broker fell silent", silence)
			}
		})
	}
}
