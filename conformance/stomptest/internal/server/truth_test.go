package server

import (
	"context"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/spec/testtier"
)

// limitingMessages returns the reference behind a WebSocket endpoint that closes with a code at a larger message.
func limitingMessages(t *testing.T, limit int, code websocket.StatusCode) conformance.Target {
	return behindWebSocket(t, func(ws *websocket.Conn, message []byte, err error) bool {
		if len(message) > limit {
			_ = ws.Close(code, "")
		}
		return err == nil && len(message) <= limit
	})
}

// behindWebSocket returns the reference behind a WebSocket endpoint. goesOn sees each read, and the session ends when it returns false.
func behindWebSocket(t *testing.T, goesOn func(ws *websocket.Conn, message []byte, err error) bool) conformance.Target {
	b, err := broker.New(broker.Config{})
	if err != nil {
		t.Fatal(err)
	}
	inner := virtual.Serve(t, func(c network.Conn) { _ = b.ServeConn(context.Background(), c) })
	l, err := network.Listen(virtual.TargetContext(t), "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ws, err := websocket.Accept(w, r, &websocket.AcceptOptions{Subprotocols: traits.Subprotocols})
		if err != nil {
			return
		}
		defer ws.CloseNow()
		c, err := network.Dial(virtual.TargetContext(t), inner)
		if err != nil {
			return
		}
		defer c.Close()
		ws.SetReadLimit(-1)
		go func() {
			defer ws.CloseNow()
			for buf := make([]byte, 64<<10); ; {
				n, err := c.Read(buf)
				if err != nil || ws.Write(r.Context(), websocket.MessageBinary, buf[:n]) != nil {
					return
				}
			}
		}()
		for {
			_, message, err := ws.Read(r.Context())
			if !goesOn(ws, message, err) {
				return
			}
			_, _ = c.Write(message)
		}
	})}
	go func() { _ = server.Serve(l) }()
	t.Cleanup(func() {
		_ = server.Close()
		_ = b.Close()
	})
	return suitetest.Target(t, "ws://"+l.Addr().String())
}

// stallsAtFullQueue reads nothing more of a connection that sends to a queue with that many messages.
func stallsAtFullQueue(most int) effect {
	var mu sync.Mutex
	held := map[string]int{}
	return hangingAtFrame(func(f *passing) bool {
		mu.Lock()
		defer mu.Unlock()
		switch queue := f.Get("destination"); {
		case !strings.HasPrefix(queue, "/queue/"):
		case f.is("MESSAGE"):
			held[queue]--
		case f.is("SEND") && held[queue] >= most:
			return true
		case f.is("SEND"):
			held[queue]++
		}
		return false
	})
}

// hangingAtFrame is like hangingAt, and shows match the frames of the broker too.
func hangingAtFrame(match func(*passing) bool) effect {
	return perLink(func(hangs *bool, _ *link, f *passing) {
		if matches := match(f); !f.is("CONNECTED", "MESSAGE", "RECEIPT", "ERROR") {
			*hangs = *hangs || matches
			f.drop = f.drop || *hangs
		}
	})
}

func dropsSecondOfOtherCase(_ *link, f *passing) {
	seen := map[string]string{}
	f.user(func(h *wire.Header) {
		folded := strings.ToLower(h.Name)
		if first, has := seen[folded]; has && first != h.Name {
			h.Name = ""
		} else {
			seen[folded] = h.Name
		}
	})
}

func takesCRLFIn10(l *link, f *passing) {
	switch crlf := f.is("SEND") && strings.Contains(f.Head+"\n", "\r\n"); {
	case crlf && l.version == "1.0":
		f.user(func(h *wire.Header) { h.Value = strings.TrimSuffix(h.Value, "\r") })
	case crlf && l.version == "1.1":
		l.refuse(f)
	}
}

// sharesTransactionIDs refuses an id that any connection has open.
func sharesTransactionIDs() effect {
	var open sync.Map
	return func(l *link, f *passing) {
		switch id := f.Get("transaction"); {
		case f.is("BEGIN"):
			if owner, taken := open.LoadOrStore(id, l); taken && owner != l && !owner.(*link).gone.Load() {
				l.refuse(f)
			} else {
				open.Store(id, l)
			}
		case f.is("COMMIT", "ABORT"):
			open.CompareAndDelete(id, l)
		}
	}
}

// swapsPairs holds a message back until the next one of its connection, or for that long. It lets the message go before it confirms an
// UNSUBSCRIBE, since a message behind that RECEIPT would be a second fault.
func swapsPairs(patience time.Duration) effect {
	type holder struct {
		held          []byte
		unsubscribing string // the receipt of the latest UNSUBSCRIBE
	}
	return perLink(func(h *holder, l *link, f *passing) {
		switch releases := f.is("MESSAGE") || f.is("RECEIPT") && f.Get("receipt-id") == h.unsubscribing; {
		case f.is("UNSUBSCRIBE"):
			h.unsubscribing = f.Get("receipt")
		case !releases:
		case h.held != nil && f.is("RECEIPT"):
			f.out, h.held = []string{string(h.held), l.encode(f.Frame)}, nil
		case h.held != nil:
			f.out, h.held = []string{l.encode(f.Frame), string(h.held)}, nil
		case f.is("MESSAGE"):
			first := f.Encode(l.version)
			h.held, f.drop = first, true
			time.AfterFunc(patience, func() {
				l.mu.Lock()
				defer l.mu.Unlock()
				if h.held != nil && &h.held[0] == &first[0] {
					_, _ = l.client.Write(first)
					h.held = nil
				}
			})
		}
	})
}

// stallsUnderPrefetch gives a subscription with a prefetch only that many messages, whatever it acknowledges.
func stallsUnderPrefetch() effect {
	return perLink(func(left *map[string]int, _ *link, f *passing) {
		if n, err := strconv.Atoi(f.Get("prefetch-count")); f.is("SUBSCRIBE") && err == nil && n > 0 {
			if *left == nil {
				*left = map[string]int{}
			}
			(*left)[f.Get("id")] = n
		}
		if n, limited := (*left)[f.Get("subscription")]; f.is("MESSAGE") && limited {
			(*left)[f.Get("subscription")], f.drop = n-1, n <= 0
		}
	})
}

// A misleading is a fault whose failures look as if they needed something else.
type misleading struct {
	target     func(*testing.T) conformance.Target
	test, fuzz []string // cases and generators
	want       []string // patterns of the headlines, in the order of the report
	law        string   // of the first; empty: any
}

func misleadings() map[string]misleading {
	anew := func(e func() effect) func(*testing.T) conformance.Target {
		return func(t *testing.T) conformance.Target { return faulty(t, fault{apply: e()}) }
	}
	with := func(e effect) func(*testing.T) conformance.Target { return anew(func() effect { return e }) }
	limited := func(code websocket.StatusCode) func(*testing.T) conformance.Target {
		return func(t *testing.T) conformance.Target { return limitingMessages(t, 16<<10, code) }
	}
	return map[string]misleading{
		"closes with 1009 at a large message": {target: limited(websocket.StatusMessageTooBig), fuzz: []string{"fuzz/messages@1.2"}},
		"closes with 1000 at a large message": {target: limited(websocket.StatusNormalClosure), fuzz: []string{"fuzz/messages@1.2"}},
		"stalls at a full queue": {
			target: anew(func() effect { return stallsAtFullQueue(100) }), test: []string{"receipt/*@1.2"}, fuzz: []string{"fuzz/sessions@1.2"},
			want: []string{"^Sends no RECEIPT (for SEND )?when 101 messages are sent$"},
		},
		"drops the second of two names": {
			target: with(dropsSecondOfOtherCase), test: []string{"header/letter-case-is-relayed@1.2"},
			want: []string{"^Drops a user header when a header name differs only in letter case from another$"},
		},
		"takes CR LF in 1.0 only": {
			target: with(takesCRLFIn10), test: []string{"frame/cr-is-data-before-1.2@*"},
			want: []string{`^Answers a valid SEND with ERROR when a header value ends with "\\r"$`, "^Takes CR LF as a line end in STOMP 1.0$"},
		},
		"shares transaction ids": {
			target: anew(sharesTransactionIDs), test: []string{"transaction/*@1.2"}, fuzz: []string{"fuzz/{sessions,transactions}@1.2"},
			want: []string{"^Refuses a transaction id that another connection is using$"}, law: "STOMP-TX-003",
		},
		"delivers an escape": {
			target: with(changingValues(strings.NewReplacer(":", `\c`).Replace)), test: []string{"escape/*@1.2"},
			want: []string{regexp.QuoteMeta(`: "a:b" arrives as ` + "`a\\cb`")},
		},
		"stalls under a prefetch": {
			target: anew(stallsUnderPrefetch), test: []string{"settings/prefetch"}, fuzz: []string{"fuzz/settings"},
			want: []string{"^Does not deliver a message when SUBSCRIBE has prefetch-count:1"}, law: "STOMP-SEND-004",
		},
		"swaps every two messages": {
			target: anew(func() effect { return swapsPairs(time.Hour) }), test: []string{"*/*@1.2"},
			want: []string{"^Holds a message back until another one follows it$"},
		},
		"swaps two messages that come close together": {
			target: anew(func() effect { return swapsPairs(500 * time.Millisecond) }), test: []string{"{header,transaction}/*@1.2"},
		},
	}
}

func TestAHeadlineSaysOnlyWhatIsTrueOfTheTarget(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, c := range misleadings() {
		judgeRun := func(t *testing.T, res *conformance.Result) {
			defects := report.Join(nil, res).Summary().Targets[0].Defects
			fits := func(d report.Defect, pattern string) bool { return regexp.MustCompile(pattern).MatchString(d.Headline) }
			if !slices.EqualFunc(defects, c.want, fits) || c.law != "" && defects[0].Law != c.law {
				t.Errorf("want %q %s:%s", c.want, c.law, headlines(defects))
			}
		}
		if c.test != nil {
			virtual.Run(t, name+"/test", func(t *testing.T) {
				cfg := conformance.Config{Target: c.target(t), Selection: conformance.Selection{Only: c.test}}
				cfg.Profile.Deadlines = shortDeadlines
				judgeRun(t, suitetest.Whole(t, Suite(), cfg, time.Hour))
			})
		}
		if c.fuzz != nil {
			virtual.Run(t, name+"/fuzz", func(t *testing.T) {
				cfg := conformance.Config{Target: c.target(t), Seed: 1, For: 1, Sessions: 100, Selection: conformance.Selection{Only: c.fuzz}}
				judgeRun(t, suitetest.Whole(t, Suite().Campaign(), cfg, time.Hour))
			})
		}
	}
}
