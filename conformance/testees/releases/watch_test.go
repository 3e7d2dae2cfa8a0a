package releases

import (
	"context"
	"encoding/json"
	"maps"
	"net"
	"net/http/httptest"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/corpus"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/broker/brokertest"
	"github.com/assay/assay/impl/stomp/client"
	"github.com/assay/assay/impl/stomp/heartbeat"
)

// Every release runs the same small application against the reference broker, and no case takes part.
func TestWatchFindsKnownBugs(t *testing.T) {
	if os.Getenv("ASSAY_KNOWN_BUGS") != "1" {
		t.Skip("runs old releases of client libraries: install them with install.sh and set ASSAY_KNOWN_BUGS=1")
	}
	for _, b := range knownBugs(t) {
		if b.Watched == "" {
			continue
		}
		t.Run(b.Name, func(t *testing.T) {
			t.Parallel()
			isBug := func(headline string) bool { return strings.Contains(headline, b.Watched) }
			affected, fixed := watch(t, b, b.Affected), watch(t, b, b.Fixed)
			t.Logf("%s: %q; %s: %q", b.Affected, affected, b.Fixed, fixed)
			if !slices.ContainsFunc(affected, isBug) || slices.ContainsFunc(fixed, isBug) {
				t.Errorf("want %q of %s only", b.Watched, b.Affected)
			}
		})
	}
}

// watch returns the headlines with which a watch blames a release.
func watch(t *testing.T, b corpus.KnownBug, release string) (headlines []string) {
	// The broker outwaits the watch, which then sees a silence to its end.
	server, address := brokertest.Start(t, broker.Config{HeartBeat: heartbeat.Pair{Want: beatMillis}, Tolerance: time.Minute})
	url := "tcp://" + address
	if b.Transport == "ws" {
		web := httptest.NewServer(server)
		defer web.Close()
		url = "ws://" + web.Listener.Addr().String() + "/"
	}
	target, err := conformance.ParseTarget(url)
	if err != nil {
		t.Fatal(err)
	}
	res, err := conformance.Watch(t.Context(), stomptest.Watcher(), conformance.Config{Target: target}, conformance.WatchOptions{
		During: func(_ context.Context, watched string) error {
			app := startApplication(t, b, release, address, watched)
			for _, version := range b.Versions {
				app.run(version)
			}
			return nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	if !slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.Pass }) {
		t.Fatalf("nothing of %s was judged", release)
	}
	for _, c := range res.Cases {
		for _, f := range c.Findings {
			switch {
			case !f.Verdict.Deviation():
			case strings.Contains(c.ID, "/watch/client/"):
				headlines = append(headlines, f.Headline)
			default:
				t.Errorf("with %s, the reference broker is blamed: %s: %s", release, f.Headline, f.Seen)
			}
		}
	}
	return headlines
}

const beatMillis = 300

// An application is a testee that gets its orders through the broker.
type application struct {
	t       *testing.T
	broker  *client.Client
	reports *client.Subscription
	ordered int
}

func startApplication(t *testing.T, b corpus.KnownBug, release, direct, watched string) *application {
	// The control connection comes first. It is written by hand, and so goes past the watch.
	front, stop, err := peer.Listen(peer.Nth(func(n int64) peer.Handler {
		if n == 1 {
			return peer.Relays(direct, nil)
		}
		return peer.Relays(watched, nil)
	}))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	folder, err := releasesFolder()
	if err != nil {
		t.Fatal(err)
	}
	argv, err := command(folder, b, release)
	if err != nil {
		t.Fatal(err)
	}
	host, port, _ := net.SplitHostPort(front)
	testee := exec.CommandContext(t.Context(), argv[0], argv[1:]...)
	testee.Env = append(os.Environ(), "ASSAY_HOST="+host, "ASSAY_PORT="+port, "ASSAY_URL=ws://"+watched+"/")
	if err := testee.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = testee.Wait() })
	a := &application{t: t}
	if a.broker, err = client.Dial(t.Context(), "tcp://"+direct, client.Config{}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = a.broker.Close() })
	if a.reports, err = a.broker.Subscribe(t.Context(), "/assay/reports", client.SubscribeOptions{}); err != nil {
		t.Fatal(err)
	}
	return a
}

type order map[string]any

// run has a session for each step, since the broker ends one at its first invalid frame.
func (a *application) run(version string) {
	connect := func(beat int) {
		r := a.do("connect", order{"version": version, "beats": []int{beat, 0}, "login": "user", "passcode": "secret"})
		// The heart-beats of early stomp.py do not run on today's Python.
		if r.Error != "" && beat == 0 {
			a.t.Fatalf("connect in %s: %s", version, r.Error)
		}
	}
	for _, value := range []string{"plain", "12:00:00", "a\rb"} {
		connect(0)
		a.do("send", order{"destination": "/queue/out", "headers": map[string]string{"x-value": value}, "body": []byte("größe"), "text": true})
		a.do("receive", order{"wait": 100})
	}

	connect(0)
	a.do("subscribe", order{"id": "s-1", "destination": "/queue/jobs-" + version, "ack": "client"})
	a.publish("/queue/jobs-"+version, "job")
	if r := a.do("receive", nil); r.Event == "message" {
		a.do("ack", order{"message": r.Message})
		a.do("receive", order{"wait": 100})
	}

	// A consumer that has nothing to say must send heart-beats.
	connect(beatMillis)
	a.do("subscribe", order{"id": "s-1", "destination": "/topic/news", "ack": "auto"})
	for range 20 {
		a.publish("/topic/news", "news")
		time.Sleep(100 * time.Millisecond)
	}
}

type report struct {
	Error   string `json:"error"`
	Event   string `json:"event"`
	Message int    `json:"message"`
}

// do returns the report of an order. A faulty library may well report an error.
func (a *application) do(what string, fields order) (r report) {
	a.ordered++
	all := order{"n": a.ordered, "do": what, "wait": 5000}
	maps.Copy(all, fields)
	body, err := json.Marshal(all)
	if err != nil {
		a.t.Fatal(err)
	}
	a.publish("/assay/orders", string(body))
	ctx, cancel := context.WithTimeout(a.t.Context(), time.Minute)
	defer cancel()
	got, err := a.reports.Next(ctx)
	if err == nil {
		err = json.Unmarshal(got.Body(), &r)
	}
	if err != nil {
		a.t.Fatalf("report on %s: %v", body, err)
	}
	return r
}

func (a *application) publish(destination, body string) {
	if err := a.broker.Send(a.t.Context(), client.Message{Destination: destination, Body: []byte(body)}); err != nil {
		a.t.Fatal(err)
	}
}
