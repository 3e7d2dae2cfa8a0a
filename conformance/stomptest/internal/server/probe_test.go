package server

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"regexp"
	"strings"
	"sync"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// The round trip is the least of those that the probe sees: the first session of a target can be slow for reasons that never
// come again.
func TestTheRoundTripIsNotTheFirstOne(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		const slow = time.Second
		var once sync.Once
		address := virtual.Serve(t, func(c network.Conn) {
			first := false
			once.Do(func() { first = true })
			if _, err := bufio.NewReader(c).ReadString(0); err != nil {
				return
			}
			if first {
				time.Sleep(slow)
			}
			time.Sleep(time.Millisecond)
			_, _ = c.Write([]byte(connected))
			_, _ = io.Copy(io.Discard, c)
		})
		target, err := conformance.ParseTarget("tcp://" + address)
		if err != nil {
			t.Fatal(err)
		}
		// This target answers nothing after CONNECT: only the first half of the probe is looked at.
		suite := Suite()
		suite.Alive = nil
		suite.Probe = func(_ context.Context, t *conformance.T) conformance.Capabilities {
			caps := conformance.Capabilities{Settings: map[string]string{}}
			probe.Versions(wire.NewClient(t), &caps)
			return caps
		}
		res, err := conformance.Run(virtual.Context(t), suite, conformance.Config{
			Target: target, Selection: conformance.Selection{Only: []string{"stomp/server/connect/connected@1.2"}},
		})
		if err != nil {
			t.Fatal(err)
		}
		if got := res.Header.Timing.RTT; got <= 0 || got >= slow {
			t.Errorf("round trip %v, and all but the first were answered at once", got)
		}
	})
}

// One connection may be served later than the others. A topic that is taken for a queue loses its cases, and a destination that is
// thought to keep messages is accused of losing them.
func TestOneSlowConnectionDoesNotMisleadTheProbe(t *testing.T) {
	t.Parallel()
	const (
		quiet = 50 * time.Millisecond
		want  = "{topics a message goes to every subscriber, and is dropped"
	)
	for _, command := range []string{"SEND", "SUBSCRIBE"} {
		virtual.Run(t, command, func(t *testing.T) {
			var delayed syncatomic.Bool
			s := setup{edit: func() func(*wire.Frame) {
				return func(f *wire.Frame) {
					toTopic := strings.HasPrefix(f.Get("destination"), "/topic/")
					inTrial := string(f.Body) == "early" || f.Get("id") == "1"
					if f.Command == command && toTopic && inTrial && !delayed.Swap(true) {
						time.Sleep(5 * quiet) // the behaviour under test
					}
				}
			}}
			s.profile.Deadlines.Quiet = conformance.Duration(quiet)
			cfg := s.start(t)
			cfg.Selection = conformance.Selection{Only: []string{"connect/connected@1.2"}}
			res := suitetest.Whole(t, Suite(), cfg, time.Minute)
			if seen := fmt.Sprint(res.Header.Behaviour); !delayed.Load() || !strings.Contains(seen, want) {
				t.Errorf("delayed %v; the probe does not say %q: %s", delayed.Load(), want, seen)
			}
		})
	}
}

// A broker that has no queues refuses them, or the profile says so. One that confirms their messages and delivers none is not green.
func TestDestinationsThatDeliverNothingAreNotGreen(t *testing.T) {
	t.Parallel()
	for option, prefix := range map[string]string{traits.Queues: "/queue/", traits.Topics: "/topic/"} {
		under := func(f *passing) bool { return strings.HasPrefix(f.Get("destination"), prefix) }
		loses := fault{apply: on("MESSAGE", func(_ *link, f *passing) { f.drop = under(f) })}
		refuses := fault{apply: refusingIf(func(_ *link, f *passing) bool { return f.is("SEND", "SUBSCRIBE") && under(f) })}
		for name, c := range map[string]struct {
			fault       fault
			unsupported map[string]string
			want        conformance.Verdict
		}{
			"lost":     {loses, nil, conformance.Inconclusive},
			"declared": {loses, map[string]string{option: "it has none"}, conformance.Pass},
			"refused":  {refuses, nil, conformance.Pass},
		} {
			virtual.Run(t, option+" "+name, func(t *testing.T) {
				cfg := conformance.Config{Target: faulty(t, c.fault), Selection: conformance.Selection{Only: []string{"send/is-delivered@1.2"}}}
				cfg.Profile.Unsupported = c.unsupported
				res := suitetest.Whole(t, Suite(), cfg, time.Hour)
				if res.Footer.Counts[c.want] != 1 {
					t.Errorf("%v, want %s", res.Footer.Counts, c.want)
				}
			})
		}
	}
}

// The broker keeps opening sessions during the pause, so that it does not look slow as a whole.
func TestAPauseInRoutingDoesNotMisleadTheProbe(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	probe := func(atRead int64, pause time.Duration) (seen string, reads int64) {
		virtual.Test(t, func(t *testing.T) {
			var count, end syncatomic.Int64
			target := readingLate(t, func(read, _ []byte) (fatal bool) {
				if !strings.HasPrefix(string(read), "CONNECT") {
					if count.Add(1) == atRead {
						end.Store(time.Now().Add(pause).UnixNano())
					}
					time.Sleep(time.Until(time.Unix(0, end.Load())))
				}
				return false
			})
			cfg := conformance.Config{Target: target, Selection: conformance.Selection{Only: []string{"connect/connected@1.2"}}}
			seen, reads = fmt.Sprint(suitetest.Whole(t, Suite(), cfg, time.Hour).Header.Behaviour), count.Load()
			seen = regexp.MustCompile(`burst of \d+`).ReplaceAllString(seen, "burst")
		})
		return seen, reads
	}
	want, reads := probe(0, 0)
	for at := int64(1); at < reads; at += testtier.Pick[int64](7, 1) {
		for _, pause := range []time.Duration{3500 * time.Millisecond, 7 * time.Second, 11 * time.Second} {
			if got, _ := probe(at, pause); got != want {
				t.Errorf("a pause of %v at read %d: %s", pause, at, got)
			}
		}
	}
}
