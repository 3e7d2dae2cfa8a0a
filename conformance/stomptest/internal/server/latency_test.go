package server

import (
	"bytes"
	"io"
	"strings"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

func TestASlowBrokerIsNotAccused(t *testing.T) {
	t.Parallel()
	const ms = time.Millisecond
	for _, latency := range testtier.Pick([]time.Duration{60 * ms}, []time.Duration{20 * ms, 60 * ms, 150 * ms, 400 * ms}) {
		virtual.Run(t, latency.String(), func(t *testing.T) {
			ref, err := reference.Start(virtual.TargetContext(t))
			if err != nil {
				t.Fatal(err)
			}
			defer ref.Stop()
			address := virtual.Distant(t, ref.Address, latency)
			ref.Profile.Deadlines.Case = conformance.Duration(5 * time.Minute) // the probe takes hundreds of round trips
			only := testtier.Pick([]string{"heart-beat/*", "crossed/signs-of-life"}, nil)
			res, err := conformance.Run(virtual.Context(t), Suite(), conformance.Config{
				Target: suitetest.Target(t, "tcp://"+address), Profile: ref.Profile, Selection: conformance.Selection{Only: only},
			})
			if err != nil {
				t.Fatal(err)
			}
			for _, c := range res.Cases {
				if c.Verdict == conformance.Fail || c.Verdict == conformance.Lax || c.Verdict.Deviation() && latency <= 60*ms {
					t.Errorf("%s is %.300s", c.ID, suitetest.Told(c))
				}
			}
			if res.Footer.Counts[conformance.Pass] == 0 {
				t.Errorf("nothing was tested: %v", res.Footer.Counts)
			}
		})
	}
}

// ignoringBegin relays to a broker, and closes a client that has promised heart-beats and then sends nothing but BEGIN for a second.
func ignoringBegin(t *testing.T, address string) string {
	return virtual.Serve(t, func(client network.Conn) {
		broker, err := network.Dial(virtual.TargetContext(t), address)
		if err != nil {
			return
		}
		defer broker.Close()
		go func() {
			_, _ = io.Copy(client, broker)
			_ = client.CloseWrite()
		}()
		buffer, promised := make([]byte, 64<<10), false
		for {
			n, err := client.Read(buffer)
			data := buffer[:n]
			_, _ = broker.Write(data)
			if err != nil {
				return
			}
			promised = promised || bytes.Contains(data, []byte("heart-beat:500,500"))
			if promised && !(bytes.HasPrefix(data, []byte("BEGIN")) && bytes.HasSuffix(data, []byte{0})) {
				_ = client.SetReadDeadline(time.Now().Add(time.Second))
			}
		}
	})
}

func TestAFrameThatIsNoSignOfLifeShowsOnASlowBrokerToo(t *testing.T) {
	t.Parallel()
	for _, latency := range []time.Duration{0, 60 * time.Millisecond} {
		virtual.Run(t, latency.String(), func(t *testing.T) {
			cfg := onReference(t)
			cfg.Target = suitetest.Target(t, "tcp://"+virtual.Distant(t, ignoringBegin(t, cfg.Target.Address), latency))
			c := suitetest.One(t, Suite(), cfg, "stomp/server/crossed/signs-of-life@1.2")
			if c.Verdict != conformance.Fail || len(c.Findings) != 1 || !strings.HasSuffix(c.Findings[0].Headline, "that sends only BEGIN") {
				t.Errorf("%.600s", suitetest.Told(c))
			}
		})
	}
}

// Assay must not hang up on a sender whose answer is overdue, and then report that the answer never came.
func TestOneLateAnswerToAVariantIsAPause(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var delayed syncatomic.Bool
		cfg := onReference(t)
		address := cfg.Target.Address
		cfg.Target = suitetest.Target(t, "tcp://"+virtual.Serve(t, func(client network.Conn) {
			broker, err := network.Dial(virtual.TargetContext(t), address)
			if err != nil {
				return
			}
			defer broker.Close()
			go func() {
				_, _ = io.Copy(client, broker)
				client.Close()
			}()
			for buffer := make([]byte, 4096); err == nil; {
				var n int
				n, err = client.Read(buffer)
				if bytes.Contains(buffer[:n], []byte("\nabc\n")) && !delayed.Swap(true) {
					time.Sleep(3 * time.Second) // the behaviour under test
				}
				_, _ = broker.Write(buffer[:n])
			}
		}))
		c := suitetest.One(t, Suite(), cfg, "stomp/server/header/missing-colon@1.2")
		if !delayed.Load() || c.Verdict != conformance.Pass {
			t.Errorf("delayed %v: %.400s", delayed.Load(), suitetest.Told(c))
		}
	})
}
