package client

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/gotestee"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/suitetest"
	stomp "github.com/assay/assay/impl/stomp/client"
	"github.com/assay/assay/spec/testtier"
)

func TestApplicationsAreQuietOnTheReference(t *testing.T) {
	t.Parallel()
	virtual.Simulate(t, testtier.Seeds(1, 20), func(t *testing.T, r *rand.Rand) {
		if got := playRound(virtual.Context(t), t, Suite(), "fuzz/{callbacks,habits,heart-beats,ended}", r.Uint64(), 2); got.Verdict != conformance.Pass {
			t.Error(suitetest.Told(got))
		}
	})
}

// A callbackClient is a minimal library with callbacks and one fault, and its testee. It sends heart-beats only if its fault begins with "beats".
type callbackClient struct {
	fault, address string
	mu             sync.Mutex // for the timer and for a reconnect of its own
	subscribe      string
	messages       atomic.Int64
	conn           net.Conn
	sessions       int
	beats          []int64
	events         chan gotestee.Report
	reactions      chan string
	readers        sync.WaitGroup
}

func (c *callbackClient) read(ctx context.Context, conn net.Conn, session int) {
	jammed := false
	for r := bufio.NewReader(conn); ; {
		frame, err := r.ReadString(0)
		if err != nil {
			break
		}
		head, body, _ := strings.Cut(strings.Trim(frame, "\n\x00"), "\n\n")
		if jammed || !strings.HasPrefix(head, "MESSAGE") {
			continue
		}
		c.events <- gotestee.Report{"event": "message", "message": c.messages.Add(1), "body": []byte(body)}
		if len(c.reactions) == 0 {
			continue
		}
		<-c.reactions
		jammed = c.fault == "jams" || c.fault == "closes" || c.fault == "deadlocks"
		if c.fault != "deadlocks" {
			c.events <- gotestee.Report{"event": reacted}
		}
		if c.fault == "closes" {
			_ = conn.Close()
		}
	}
	if session == 1 || c.fault != "tells of one end" {
		c.events <- gotestee.Report{"event": "closed"}
	}
	if session == 1 && strings.HasPrefix(c.fault, "reconnects") {
		c.carryOut(ctx, gotestee.Order{Do: "reconnect"})
		c.write("")
	}
}

// write sends a frame, or without one the latest SUBSCRIBE again.
func (c *callbackClient) write(frame string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if strings.HasPrefix(frame, "SUBSCRIBE") {
		c.subscribe = frame
	}
	if frame == "" {
		frame = c.subscribe
	}
	if c.sessions == 1 || c.fault != "reconnects without ACKs" || !strings.HasPrefix(frame, "ACK") {
		fmt.Fprint(c.conn, frame)
	}
}

// startTimer ends the latest session after a time limit. With the fault "keeps a timer" it spares the first.
func (c *callbackClient) startTimer(ctx context.Context, limit time.Duration) {
	timer := time.AfterFunc(limit, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.sessions > 1 || c.fault == "limits its reads" {
			_ = c.conn.Close()
		}
	})
	context.AfterFunc(ctx, func() { timer.Stop() })
}

func sendBeats(conn net.Conn, interval time.Duration) {
	for err := error(nil); err == nil; _, err = conn.Write([]byte("\n")) {
		time.Sleep(interval)
	}
}

func (c *callbackClient) carryOut(ctx context.Context, o gotestee.Order) gotestee.Report {
	switch o.Do {
	case "hello":
		return gotestee.Report{"can": strings.Fields("1.2 react throw reconnect retry closed-event beats unread ack-mode")}
	case "connect", "reconnect":
		conn, err := network.DialContext(ctx, "tcp", c.address)
		if err != nil {
			return gotestee.Report{"error": err.Error()}
		}
		context.AfterFunc(ctx, func() { _ = conn.Close() })
		if o.Do == "connect" || c.fault == "beats, and forgets its settings" {
			c.beats = o.Beats
		}
		beats, session := append(c.beats, 0, 0), c.sessions+1
		c.mu.Lock()
		c.conn, c.sessions = conn, session
		c.mu.Unlock()
		fmt.Fprintf(conn, "CONNECT\naccept-version:1.2\nhost:assay\nheart-beat:%d,%d\n\n\x00", beats[0], beats[1])
		c.readers.Go(func() { c.read(ctx, conn, session) })
		if c.fault == "beats" || strings.HasPrefix(c.fault, "beats") && session == 1 {
			c.readers.Go(func() { sendBeats(conn, time.Duration(beats[0])*time.Millisecond) })
		}
		if o.Timeout > 0 && (c.fault == "keeps a timer" || c.fault == "limits its reads") {
			c.startTimer(ctx, time.Duration(o.Timeout)*time.Millisecond)
		}
		return gotestee.Report{"timeout": o.Timeout > 0}
	case "unsubscribe":
		return gotestee.Report{"error": "not connected", "panics": c.fault == "panics", "hangs": strings.HasSuffix(c.fault, "hangs")}
	case "subscribe":
		c.write(fmt.Sprintf("SUBSCRIBE\nid:%s\ndestination:%s\nack:%s\n\n\x00", o.ID, o.Destination, o.Ack))
	case "ack":
		c.write(fmt.Sprintf("ACK\nid:a-%d\n\n\x00", o.Message))
	case "react":
		c.reactions <- o.Then.Do
	case "receive":
		select {
		case e := <-c.events:
			return e
		case <-time.After(time.Duration(o.Wait) * time.Millisecond):
			return gotestee.Report{"event": "none"}
		}
	}
	return gotestee.Report{}
}

func serveCallbackClient(ctx context.Context, address, fault string) error {
	c := &callbackClient{fault: fault, address: address, events: make(chan gotestee.Report, 100), reactions: make(chan string, 1)}
	defer c.readers.Wait()
	control, err := stomp.Dial(ctx, "tcp://"+address, stomp.Config{Host: "assay", Dialer: network.DialContext})
	if err != nil {
		return err
	}
	defer control.Close()
	orders, err := control.Subscribe(ctx, "/assay/orders", stomp.SubscribeOptions{})
	if err != nil {
		return err
	}
	for m, err := range orders.Messages(ctx) {
		var o gotestee.Order
		if err != nil || json.Unmarshal(m.Body(), &o) != nil {
			return err
		}
		report := c.carryOut(ctx, o)
		report["n"] = o.N
		body, _ := json.Marshal(report)
		if err := control.Send(ctx, stomp.Message{Destination: "/assay/reports", Body: body}); err != nil {
			return err
		}
	}
	return nil
}

func TestApplicationsFindTheFaultsThatTheyProvoke(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		fault, generator, scenario string
		want                       conformance.Verdict
		headline                   string
	}{
		{"none", "callbacks", `{"do":"throw","behind":2}`, conformance.Pass, ""},
		{"closes", "callbacks", `{"do":"throw","behind":2}`, conformance.Pass, ""},
		{"jams", "callbacks", `{"do":"throw"}`, conformance.Fail, "Silently loses later messages when a callback throws"},
		{"closes", "callbacks", `{"do":"block"}`, conformance.Lax, "Ends the session when a callback blocks"},
		{"deadlocks", "callbacks", `{"do":"send"}`, conformance.Lax, "Hangs when a callback sends"},
		{"ignores the call", "callbacks", `{"do":"send"}`, conformance.Lax, "Sends no SEND when a callback sends"},
		{"none", "reuse", `{"repeats":2,"end":"half a frame"}`, conformance.Pass, ""},
		{"tells of one end", "reuse", `{"repeats":1}`, conformance.Lax, "Does not report the end of the connection"},
		{"beats", "reuse-with-heart-beats", `{"repeats":1}`, conformance.Pass, ""},
		{"beats in one session", "reuse-with-heart-beats", `{}`, conformance.Fail, "when the same client object is connected again"},
		{"beats, and forgets its settings", "reuse-with-heart-beats", `{}`, conformance.Unsupported, ""},
		{"never beats", "reuse-with-heart-beats", `{}`, conformance.Unsupported, ""},
		{"none", "retry", `{"end":"error"}`, conformance.Pass, ""},
		{"keeps a timer", "retry", `{}`, conformance.Lax, "Loses its session when an earlier attempt to connect has failed"},
		{"limits its reads", "retry", `{}`, conformance.Unsupported, ""},
		{"none", "restored", `{}`, conformance.Unsupported, ""},
		{"reconnects", "restored", `{"end":"reset"}`, conformance.Pass, ""},
		{"reconnects without ACKs", "restored", `{}`, conformance.Lax, "Sends no ACK when the library has reconnected by itself"},
		{"reconnects and hangs", "ended", `{"calls":["unsubscribe"]}`, conformance.Unsupported, ""},
		{"none", "ended", `{"unread":16,"calls":["unsubscribe"]}`, conformance.Pass, ""},
		{"panics", "ended", `{"unread":16,"calls":["unsubscribe"]}`, conformance.Lax, "Crashes in unsubscribe after the connection has ended"},
		{"hangs", "ended", `{"calls":["unsubscribe"]}`, conformance.Lax, "Hangs in unsubscribe after the connection has ended"},
		{"hangs", "ended", `{"unread":16,"calls":["unsubscribe"]}`, conformance.Pass, ""},
		{"never beats", "heart-beats", `{}`, conformance.Fail, "heart-beats"},
	} {
		virtual.Run(t, c.fault, func(t *testing.T) {
			suite := Suite()
			suite.Reference = func(context.Context) (*conformance.Reference, error) {
				run := func(ctx context.Context, address string) error { return serveCallbackClient(ctx, address, c.fault) }
				return &conformance.Reference{Testee: run, Profile: conformance.Profile{Versions: traits.Only12}, Stop: func() {}}, nil
			}
			cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Steps: []byte("[[" + c.scenario + "]]")}
			got := suitetest.One(t, suite.Campaign(), cfg, "stomp/client/fuzz/"+c.generator)
			if got.Verdict != c.want || c.headline != "" && !strings.Contains(got.Findings[0].Headline, c.headline) {
				t.Errorf("%s: want %s: %s", c.scenario, c.want, suitetest.Told(got))
			}
		})
	}
}
