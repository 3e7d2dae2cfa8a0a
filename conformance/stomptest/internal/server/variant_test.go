package server

import (
	"bufio"
	"bytes"
	"context"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/server/stress"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/spec/testtier"
)

// A setup is the reference broker behind a proxy that changes how it behaves.
type setup struct {
	config  broker.Config
	section traits.Section
	profile conformance.Profile

	backpressure backpressure
	closesAfter  time.Duration // from an ERROR to the end of the connection

	forgets  bool                        // what was sent while nobody subscribed
	swaps    bool                        // neighbouring messages
	perFrame time.Duration               // before each frame of the broker
	rewrite  []func(frame string) string // the broker's frames
	heard    func(*wire.Frame)           // the suite's frames
	// edit makes, for each connection, what changes a well-formed frame of the client before the broker gets it.
	edit func() func(f *wire.Frame)
}

// proxied starts the reference broker, and returns the address of a proxy that has relay serve each connection to it.
func proxied(t *testing.T, config broker.Config, relay func(b *broker.Broker, client, server network.Conn)) conformance.Target {
	t.Helper()
	b, err := broker.New(config)
	if err != nil {
		t.Fatal(err)
	}
	inner := virtual.Serve(t, func(c network.Conn) { _ = b.ServeConn(context.Background(), c) })
	address := virtual.Serve(t, func(client network.Conn) {
		server, err := network.Dial(virtual.TargetContext(t), inner)
		if err != nil {
			return
		}
		defer server.Close()
		relay(b, client, server)
	})
	t.Cleanup(func() { _ = b.Close() })
	return suitetest.Target(t, "tcp://"+address)
}

func (s *setup) start(t *testing.T) conformance.Config {
	t.Helper()
	target := proxied(t, s.config, func(b *broker.Broker, client, server network.Conn) {
		th := &throttle{backpressure: s.backpressure, broker: b, ended: make(chan struct{})}
		var toBroker net.Conn = server
		if s.backpressure != (backpressure{}) {
			toBroker = &throttledConn{Conn: server, throttle: th, client: client, reader: wire.Reader{Version: "1.2"}, staged: map[string][]string{}}
		}
		var wg sync.WaitGroup
		wg.Go(func() {
			if s.edit != nil {
				editing(toBroker, client, s.edit())
			} else {
				s.upstream(b, toBroker, client)
			}
			_ = server.CloseWrite()
		})
		s.downstream(client, server, th)
		close(th.ended)
		_ = client.CloseWrite()
		wg.Wait()
	})
	s.profile.Sections = []conformance.Section{s.section}
	return conformance.Config{Target: target, Profile: s.profile}
}

func (s *setup) upstream(b *broker.Broker, server, client net.Conn) {
	reader, buf := wire.Reader{Version: "1.2"}, make([]byte, 8<<10)
	for total := 0; ; {
		n, err := client.Read(buf)
		total += n
		if total < 64<<10 {
			for _, f := range reader.Feed(buf[:n], time.Time{}) {
				if s.heard != nil {
					s.heard(f)
				}
				if s.forgets && f.Command == "SUBSCRIBE" {
					purge(b, f.Get("destination"))
				}
			}
		}
		_, _ = server.Write(buf[:n])
		if err != nil {
			return
		}
	}
}

// editing relays whole frames. One that edit leaves as it is, or that is malformed, keeps its bytes.
func editing(server, client net.Conn, edit func(*wire.Frame)) {
	reader, buf := wire.Reader{Version: "1.2"}, make([]byte, 64<<10)
	var held []byte
	for {
		n, err := client.Read(buf)
		for piece := range bytes.SplitAfterSeq(buf[:n], []byte{0}) {
			held = append(held, piece...)
			for _, f := range reader.Feed(piece, time.Time{}) {
				if offer := f.Get("accept-version"); offer != "" {
					reader.Version = offer[strings.LastIndex(offer, ",")+1:]
				}
				before := f.Encode(reader.Version)
				edit(f)
				if !bytes.Equal(before, f.Encode(reader.Version)) && (len(f.Faults) == 0 || f.Command == "REFUSED") {
					held = f.Encode(reader.Version)
				}
				_, _ = server.Write(held)
				held = nil
			}
		}
		if err != nil {
			return
		}
	}
}

// purge empties a queue that has no subscriber.
func purge(b *broker.Broker, queue string) {
	if d, ok := b.Destination(queue); !ok || d.Subscriptions > 0 {
		return
	}
	ours, theirs := net.Pipe()
	defer ours.Close()
	go func() { _ = b.ServeConn(context.Background(), theirs) }()
	_, _ = fmt.Fprintf(ours, "CONNECT\n\n\x00SUBSCRIBE\ndestination:%s\n\n\x00DISCONNECT\nreceipt:purged\n\n\x00", queue)
	for r, text, err := bufio.NewReader(ours), "", error(nil); err == nil && !strings.Contains(text, "purged"); {
		text, err = r.ReadString(0)
	}
}

func (s *setup) downstream(client, server net.Conn, th *throttle) {
	reader, buf := wire.Reader{Version: "1.2"}, make([]byte, 8<<10)
	for {
		n, err := server.Read(buf)
		frames := reader.Feed(buf[:n], time.Time{})
		for i := 0; i+1 < len(frames) && s.swaps && !th.keepsOrder.Load(); i += 2 {
			if frames[i].Command == "MESSAGE" && frames[i+1].Command == "MESSAGE" {
				frames[i], frames[i+1] = frames[i+1], frames[i]
			}
		}
		for _, f := range frames {
			text := string(f.Encode(reader.Version))
			for _, rewrite := range s.rewrite {
				text = rewrite(text)
			}
			if th.withholds(f, text, client) {
				continue
			}
			time.Sleep(s.perFrame) // the behaviour under test
			if _, err := io.WriteString(client, text); err != nil {
				return
			}
			if f.Command == "ERROR" {
				time.Sleep(s.closesAfter)
			}
		}
		if err != nil {
			return
		}
	}
}

func (s *setup) drop(part string) {
	s.rewrite = append(s.rewrite, func(f string) string {
		if strings.Contains(f, part) {
			return ""
		}
		return f
	})
}

// legal are unusual ways to behave that STOMP allows, each with what the probe must say of it.
var legal = []struct {
	name, seen string
	apply      func(*setup)
}{
	{"no-retention", "one subscriber, and is dropped", func(s *setup) { s.forgets = true }},
	{"fan-out-only", "{queues a message goes to every", func(s *setup) { s.section.Queue = "/topic/{name}" }},
	{"queues-only", "{topics a message goes to one", func(s *setup) { s.section.Topic = "/queue/{name}" }},
	{"reordering", "not kept in a burst", func(s *setup) { s.swaps = true }},
	{"no-redelivery", "does not come back", func(s *setup) { s.drop("\nredelivered:true\n") }},
	{"small-limits", "4097 bytes is refused", func(s *setup) { s.config.Limits.Frame = frame.Limits{Line: 256, Headers: 16, Body: 1024, Events: 1024} }},
	{"extra-headers", "", func(s *setup) {
		s.rewrite = append(s.rewrite, func(f string) string { return strings.Replace(f, "\n", "\nvia:proxy\npriority:4\n", 1) })
	}},
	{"backpressure-receipts-by-bytes", "", func(s *setup) { s.backpressure = backpressure{bytes: 64 << 10} }},
	{"backpressure-receipts-by-count", "", func(s *setup) { s.backpressure = backpressure{messages: 4} }},
	{"backpressure-reads-by-bytes", "", func(s *setup) { s.backpressure = backpressure{bytes: 64 << 10, stopsReading: true} }},
	{"backpressure-reads-by-count", "", func(s *setup) { s.backpressure = backpressure{messages: 4, stopsReading: true} }},
	{"late-close", "", func(s *setup) { s.closesAfter = 5 * time.Second }},
	{"slow", "burst of 10 ", func(s *setup) { s.perFrame = 100 * time.Millisecond }},
}

// allows reports whether a legal setup may get a verdict. A close a little after the deadline cannot be decided, nor a RECEIPT
// that comes because the proxy purges a queue, so that the drain gets no message.
func (s *setup) allows(v conformance.Verdict) bool {
	undecidable := s.closesAfter > 0 || s.forgets && s.backpressure != backpressure{}
	return !v.Deviation() || v == conformance.Inconclusive && undecidable
}

// acquit runs cases, generated ones included, and fails on every accusation and on every case that is left undecided.
func acquit(t *testing.T, s *setup, skip ...string) *conformance.Result {
	t.Helper()
	cfg := s.start(t)
	cfg.Selection = conformance.Selection{Only: []string{"stomp/**"}, Skip: skip}
	if !testtier.Full() {
		cfg.Selection.Version, cfg.Selection.Skip = "1.2", append(skip, "stomp/server/{robustness,heart-beat,limit,property}/*", "**/rapid-connections")
	}
	res := suitetest.Whole(t, Suite(), cfg, time.Hour)
	for _, c := range res.Cases {
		if !s.allows(c.Verdict) {
			c.Transcript = nil
			t.Errorf("%s is %s", c.ID, suitetest.Told(c))
		}
	}
	if res.Footer.Counts[conformance.Pass] < 100 {
		t.Errorf("too little was judged: %v", res.Footer.Counts)
	}
	return res
}

func TestLegalVariants(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	for _, v := range legal {
		virtual.Run(t, v.name, func(t *testing.T) {
			var s setup
			v.apply(&s)
			if seen := fmt.Sprint(acquit(t, &s).Header.Behaviour); !strings.Contains(seen, v.seen) {
				t.Errorf("the probe does not say %q: %s", v.seen, seen)
			}
		})
	}
}

func TestLegalCombinations(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	r := rand.New(rand.NewPCG(testtier.Seed(), 0))
	for range testtier.Pick(1, 3) {
		var s setup
		var names []string
		for _, i := range r.Perm(len(legal) - 1)[:4] { // not the slow one
			legal[i].apply(&s)
			names = append(names, legal[i].name)
		}
		virtual.Run(t, strings.Join(names, "+"), func(t *testing.T) {
			acquit(t, &s)
		})
	}
}

func TestReorderingThatTheProbeCannotSee(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		acquit(t, &setup{swaps: true, backpressure: backpressure{messages: 4, stopsReading: true}})
	})
}

// The cases that are skipped send junk on purpose, and expect nothing of it.
func TestNoCaseUsesWhatIsDeclaredUnsupported(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	signs := map[string]string{
		traits.Receipts: `\nreceipt:`, traits.Transactions: `^(BEGIN|COMMIT|ABORT)\n|\ntransaction:`, traits.Acks: `^ACK\n|\nack:client`,
		traits.Nack: `^NACK\n`, traits.ClientIndividual: `\nack:client-individual`, traits.HeartBeats: `\nheart-beat:(0,)?[1-9]`,
		traits.Queues: `:/queue/`, traits.Topics: `:/topic/`,
	}
	for _, options := range testtier.Sample([][]string{
		{traits.Receipts, traits.Transactions},
		{traits.Receipts, traits.HeartBeats},
		{traits.Transactions, traits.Topics},
		{traits.Acks, traits.Queues},
		{traits.Nack},
		{traits.ClientIndividual},
	}, 6) {
		virtual.Run(t, strings.Join(options, "+"), func(t *testing.T) {
			s := setup{profile: conformance.Profile{Unsupported: map[string]string{}}}
			var patterns []string
			for _, option := range options {
				s.profile.Unsupported[option], patterns = "on purpose", append(patterns, signs[option])
			}
			used := regexp.MustCompile(strings.Join(patterns, "|"))
			s.heard = func(f *wire.Frame) {
				if used.Match(f.Raw) {
					t.Errorf("sent: %.150q", f.Raw)
				}
			}
			acquit(t, &s, "stomp/server/robustness/{mangled-frames,every-client-frame-bare,error-of-one-*}")
		})
	}
}

var fuzzFor = flag.Duration("fuzz-for", 0, "how long each legal variant is fuzzed, on real time; 0: one round")

func TestFuzzingAcquitsLegalVariants(t *testing.T) {
	testtier.Long(t)
	run := virtual.Run
	if *fuzzFor > 0 {
		// Virtual time stands still while no session waits, so a campaign with a time limit would not end.
		run = func(t *testing.T, name string, f func(*testing.T)) { t.Run(name, f) }
	}
	for _, v := range legal {
		run(t, v.name, func(t *testing.T) {
			var s setup
			v.apply(&s)
			cfg := s.start(t)
			cfg.For, cfg.Seed = max(1, *fuzzFor), testtier.Seed()
			res := suitetest.Whole(t, Suite().Campaign(), cfg, cfg.For+time.Hour)
			for _, c := range res.Cases {
				if !s.allows(c.Verdict) {
					t.Errorf("%s is %s", c.ID, suitetest.Told(c))
				}
			}
			t.Log("seed", cfg.Seed, res.Footer.Counts)
			if res.Footer.Counts[conformance.Pass] < 10 {
				t.Error("too little was judged")
			}
		})
	}
}

func TestStressAcquitsLegalVariants(t *testing.T) {
	testtier.Long(t)
	for _, v := range legal[:len(legal)-1] { // the slow one would drain for minutes
		// On real time: the load never waits, so the virtual clock would never reach its end.
		t.Run(v.name, func(t *testing.T) {
			var s setup
			v.apply(&s)
			expect := slices.DeleteFunc(stress.Guarantees(), func(g string) bool { return g == "ordered" && s.swaps })
			c := suitetest.One(t, Suite().WithCases(stress.Case(stress.Options{For: 3 * time.Second, Expect: expect}, nil)), s.start(t), stress.ID)
			if c.Verdict.Deviation() {
				t.Error(suitetest.Told(c))
			}
		})
	}
}
