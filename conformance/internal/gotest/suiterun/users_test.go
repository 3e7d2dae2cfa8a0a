package suiterun_test

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"log"
	"net"
	"net/http"
	"os"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/rerun"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/eventbus"
	"github.com/assay/assay/impl/eventbus/sse"
	"github.com/assay/assay/impl/stomp/broker"
)

// The tests in this file are those of a user. Each runs only in a test binary that another test has started with a quirk for its target.

// jobs has a worker that no test has started, and that therefore belongs to no bubble.
var jobs = func() chan func() {
	jobs := make(chan func())
	go func() {
		for job := range jobs {
			job()
		}
	}()
	return jobs
}()

func explode() { panic("a quirk") }

// newFeed returns a handler whose publisher is a goroutine of its own.
func newFeed(t testing.TB, quirk string) http.Handler {
	bus, err := eventbus.New(eventbus.Config{})
	if err != nil {
		t.Fatal(err)
	}
	var lock sync.Mutex
	texts := make(chan string)
	go func() {
		for text := range texts {
			switch hasCR := strings.Contains(text, "\r"); {
			case quirk == "panics" && hasCR:
				explode()
			case quirk == "exits" && hasCR:
				log.Fatal("last words")
			case quirk == "trims, then exits" && len(text) > 8192:
				os.Exit(3)
			case quirk == "has a short timeout" && len(text) > 8192 && timesOut(text):
				continue
			case quirk == "trims", quirk == "trims, then exits":
				text = strings.TrimLeft(text, " ")
			}
			bus.Publish(eventbus.Input{Type: "message", Value: text})
		}
	}()
	stream, mux := sse.TextHandler(bus), http.NewServeMux()
	mux.HandleFunc("/events", func(w http.ResponseWriter, r *http.Request) {
		lock.Lock()
		lock.Unlock() //lint:ignore SA2001 it waits for a publisher that holds the lock
		stream.ServeHTTP(w, r)
	})
	mux.HandleFunc("/publish", func(_ http.ResponseWriter, r *http.Request) {
		text := r.FormValue("text")
		lock.Lock()
		defer lock.Unlock()
		switch hasCR := strings.Contains(text, "\r"); {
		case quirk == "deadlocks" && hasCR:
			lock.Lock()
		case quirk == "complains" && hasCR:
			t.Error("a complaint of the handler")
		case quirk == "has a global worker":
			done := make(chan struct{})
			jobs <- func() { close(done) }
			<-done
		}
		texts <- text
		if quirk == "panics in a request" && strings.HasPrefix(text, " ") {
			explode()
		}
	})
	if quirk == "has a socket" {
		l := listen(t)
		go func() { _, _ = l.Accept() }()
	}
	return mux
}

// timesOut is true wherever work takes time.
func timesOut(text string) bool {
	began := time.Now()
	_ = sha256.Sum256([]byte(text))
	return time.Since(began) > 5*time.Nanosecond
}

func onVirtualTime() bool {
	stack := make([]byte, 100)
	return bytes.Contains(stack[:runtime.Stack(stack, false)], []byte("synctest bubble"))
}

func listen(t testing.TB) net.Listener {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	return l
}

func feedOptions(quirk string) suitetest.Options {
	path := "/publish?text={text}"
	if quirk == "has a new token" {
		path += "&token=" + rand.Text()
	}
	o, deadline := ssetest.PublishAt(path), conformance.Duration(500*time.Millisecond)
	o.Only = []string{"sse/server/data/{line-feed,carriage-return,leading-spaces,large}", "sse/server/departure/then-silence"}
	o.Profile.Deadlines = conformance.ProfileDeadlines{Reply: deadline, Close: deadline}
	switch quirk {
	case "has a pointer":
		o.Profile.Sections[0] = new(o.Profile.Sections[0].(ssetest.Section))
	case "cannot publish":
		o.Profile.Sections = nil
	}
	return o
}

func TestUsersServer(t *testing.T) {
	quirk, address, _ := strings.Cut(rerun.Setup(t), " at ")
	switch quirk {
	case "is parallel":
		t.Parallel()
	case "asks to stay", "trims, then exits":
		t.Setenv("ASSAY_IN_PROCESS", "1")
	case "has a client", "has a client and allows restarts":
		if quirk != "has a client" {
			suitetest.AllowRestarts(t)
		}
		c, err := net.Dial("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
	case "has a fixed port":
		l, err := net.Listen("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
	}
	ssetest.TestServer(t, newFeed(t, quirk), "/events", feedOptions(quirk))
}

func TestUsersHandlers(t *testing.T) {
	quirk := rerun.Setup(t)
	suitetest.AllowRestarts(t)
	t.Run("a table", func(t *testing.T) {
		t.Parallel()
		for _, quirk := range []string{"sound", quirk} {
			ssetest.TestHandler(t, func(t testing.TB) http.Handler { return newFeed(t, quirk) }, "/events", feedOptions(quirk))
		}
	})
}

// A touchyListener has connections that crash the process at a content-type.
type touchyListener struct {
	net.Listener
	mangles bool   // it only changes that header, and only on virtual time
	_       []byte // a broker must not need to compare it
}

type touchyConn struct {
	net.Conn
	mangles bool
}

func (l touchyListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	return touchyConn{c, l.mangles}, err
}

func (c touchyConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	switch at := bytes.Index(p[:n], []byte("content-type:")); {
	case at >= 0 && !c.mangles:
		go explode()
		select {}
	case at >= 0 && onVirtualTime():
		p[at] = 'x'
	}
	return n, err
}

func serveBroker(quirk string) func(testing.TB, net.Listener) {
	return func(t testing.TB, l net.Listener) {
		b, err := broker.New(broker.Config{})
		if err != nil {
			t.Error(err)
			return
		}
		for quirk == "hangs up" {
			c, err := l.Accept()
			if err != nil {
				return
			}
			_ = c.Close()
		}
		if quirk == "panics" || quirk == "mangles on virtual time" {
			l = touchyListener{Listener: l, mangles: quirk != "panics"}
		}
		_ = b.Serve(t.Context(), l)
	}
}

var brokerOptions = suitetest.Options{Only: []string{"stomp/server/**/{content-type-is-kept,commit-makes-visible}@1.2"}}

func TestUsersListener(t *testing.T) {
	stomptest.TestListener(t, serveBroker(rerun.Setup(t)), brokerOptions)
}

func TestUsersBroker(t *testing.T) {
	quirk, l := rerun.Setup(t), listen(t)
	go serveBroker(quirk)(t, l)
	stomptest.TestBroker(t, "tcp://"+l.Addr().String(), brokerOptions)
}

func FuzzUsersServer(f *testing.F) {
	o := ssetest.PublishAt("/publish?text={text}")
	o.Only = []string{"fuzz/{text,values}"}
	ssetest.FuzzServer(f, newFeed(f, rerun.Setup(f)), "/events", o)
}
