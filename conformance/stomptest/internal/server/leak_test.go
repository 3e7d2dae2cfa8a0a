package server

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"sync"
	syncatomic "sync/atomic"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/cases"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

const leakID = "stomp/server/leak/departures"

type tapWriter func([]byte)

func (tap tapWriter) Write(p []byte) (int, error) {
	tap(p)
	return len(p), nil
}

// keepingBroker keeps something of each frame with that command.
func keepingBroker(t *testing.T, command string) conformance.Config {
	return tappedBroker(t, func(sent []byte, kept *syncatomic.Int64) { kept.Add(int64(bytes.Count(sent, []byte(command+"\n")))) })
}

// tappedBroker shows each write of a client to tap. Its metrics page has the sum of what the open connections keep.
func tappedBroker(t *testing.T, tap func(sent []byte, kept *syncatomic.Int64)) conformance.Config {
	ctx := virtual.TargetContext(t)
	ref, err := reference.Start(ctx)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(ref.Stop)
	var open sync.Map
	address := virtual.Serve(t, func(client network.Conn) {
		broker, err := network.Dial(ctx, ref.Address)
		if err != nil {
			return
		}
		defer broker.Close()
		kept := new(syncatomic.Int64)
		kept.Store(1)
		open.Store(kept, true)
		defer open.Delete(kept)
		go func() {
			_, _ = io.Copy(client, broker)
			_ = client.Close()
		}()
		_, _ = io.Copy(io.MultiWriter(tapWriter(func(p []byte) { tap(p, kept) }), broker), client)
	})
	page := virtual.Serve(t, func(c network.Conn) {
		if _, err := http.ReadRequest(bufio.NewReader(c)); err == nil {
			var sum int64
			for kept := range open.Range {
				sum += kept.(*syncatomic.Int64).Load()
			}
			fmt.Fprintf(c, "HTTP/1.0 200 OK\r\n\r\n{\"kept\": %d}", sum)
		}
	})
	cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+address), Profile: ref.Profile}
	cfg.Profile.Leak.Metrics = "http://" + page
	return cfg
}

func TestWhatAConnectionKeepsIsFound(t *testing.T) {
	testtier.Slow(t)
	for command, cycle := range map[string]string{"NEVER": "", "UNSUBSCRIBE": "unsubscribes", "ABORT": "aborts"} {
		virtual.Run(t, command, func(t *testing.T) {
			res := suitetest.One(t, Suite(), keepingBroker(t, command), leakID)
			if cycle == "" && res.Verdict != conformance.Pass || cycle != "" && (res.Verdict != conformance.Lax || res.Findings[0].Check != cycle) {
				t.Error(suitetest.Told(res))
			}
		})
	}
}

// A broker keeps each destination, so that cycles which made their own would look like a leak.
func TestLeakCyclesReuseTheirDestinations(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		var names sync.Map
		cfg := tappedBroker(t, func(sent []byte, _ *syncatomic.Int64) {
			for _, name := range destinationLine.FindAll(sent, -1) {
				names.Store(string(name), true)
			}
		})
		c := cases.LeakCase()
		run, count := c.Run, 0
		c.Run = func(ctx context.Context, t *conformance.T) {
			names.Clear() // of the probe
			run(ctx, t)
			for range names.Range {
				count++
			}
		}
		if res := suitetest.One(t, Suite().WithCases(c), cfg, leakID); res.Verdict != conformance.Pass || count == 0 || count > 5 {
			t.Errorf("%d destinations; %s", count, suitetest.Told(res))
		}
	})
}

var destinationLine = regexp.MustCompile(`destination:.*\n`)

func TestLeaksNeedAGauge(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		cfg := keepingBroker(t, "UNSUBSCRIBE")
		cfg.Profile.Leak.Metrics = ""
		if res := suitetest.One(t, Suite(), cfg, leakID); res.Verdict != conformance.Unsupported {
			t.Error(suitetest.Told(res))
		}
	})
}
