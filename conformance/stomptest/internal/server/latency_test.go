package server

import (
	"bytes"
	"io"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/network"
	"github.com/assay/assay/conformance/internal/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/reference"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// delay copies what one side sends, and how it ends, a fixed time later.
func delay(to, from network.Conn, by time.Duration) {
	type piece struct {
		data []byte
		err  error
		due  time.Time
	}
	pieces := make(chan piece, 1<<10)
	go func() {
		defer close(pieces)
		buffer := make([]byte, 64<<10)
		for {
			n, err := from.Read(buffer)
			pieces <- piece{bytes.Clone(buffer[:n]), err, time.Now().Add(by)}
			if err != nil {
				return
			}
		}
	}()
	for p := range pieces {
		time.Sleep(time.Until(p.due))
		_, _ = to.Write(p.data)
		if p.err == io.EOF {
			_ = to.CloseWrite()
		} else if p.err != nil {
			_ = network.Reset(to)
		}
	}
}

// A pause ends, and a repeat clears the target. A broker that is far away or busy is slow in every repeat.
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
			address := virtual.Serve(t, func(client network.Conn) {
				broker, err := network.Dial(virtual.TargetContext(t), ref.Address)
				if err != nil {
					return
				}
				defer broker.Close()
				var back sync.WaitGroup
				back.Go(func() { delay(client, broker, latency) })
				delay(broker, client, latency)
				back.Wait()
			})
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
