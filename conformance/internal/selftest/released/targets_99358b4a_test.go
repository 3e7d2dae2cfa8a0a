package released

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/eventbustest"
)

// These are the faulty targets on which 99358b4a wrote its files.

// programs are what the test binary runs when its only argument names one.
var programs = map[string]func(){
	"bus":      func() { _ = eventbustest.ServeReference(context.Background(), os.Stdin, misnamesWarnings{os.Stdout}) },
	"shop":     func() { deliverytest.Serve(postsBeforeCommit{}, os.Stdin, os.Stdout) },
	"broker":   serveFragileBroker,
	"loud-bus": serveLoudBus,
}

type misnamesWarnings struct{ io.Writer }

func (w misnamesWarnings) Write(reply []byte) (int, error) {
	return w.Writer.Write(bytes.ReplaceAll(reply, []byte("slow_client_warning"), []byte("slow_reader_warning")))
}

// A forgetfulTable loses its keys only at one count, so an input that is decoded differently misses the fault.
type forgetfulTable map[[2]string]bool

func (known forgetfulTable) Claim(scope, id string) (bool, error) {
	key := [2]string{scope, id}
	first := !known[key]
	known[key] = true
	return first, nil
}

func (known forgetfulTable) Reopen() error {
	if len(known) == 59 {
		clear(known)
	}
	return nil
}

// A skippingFeed leaves the second event out of a replay of 13 to 40, so a session shows its fault only with a resume.
type skippingFeed struct {
	mu        sync.Mutex
	events    []string
	published chan struct{} // closed and replaced by each event
}

func newSkippingFeed() *skippingFeed { return &skippingFeed{published: make(chan struct{})} }

func (f *skippingFeed) publish(text string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.events = append(f.events, fmt.Sprintf("id: %d\ndata: %s\n\n", len(f.events)+1, strings.ReplaceAll(text, "\n", "\ndata: ")))
	close(f.published)
	f.published = make(chan struct{})
}

func (f *skippingFeed) state() ([]string, <-chan struct{}) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.events, f.published
}

func (f *skippingFeed) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodPost {
		text, _ := io.ReadAll(r.Body)
		f.publish(string(text))
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	events, published := f.state()
	sent, err := strconv.Atoi(r.Header.Get("Last-Event-ID"))
	if err != nil || sent < 0 || sent > len(events) {
		sent = len(events)
	}
	if missed := len(events) - sent; missed >= 13 && missed <= 40 {
		_, _ = io.WriteString(w, events[sent])
		sent += 2
	}
	for {
		_, _ = io.WriteString(w, strings.Join(events[sent:], ""))
		w.(http.Flusher).Flush()
		sent = len(events)
		select {
		case <-published:
			events, published = f.state()
		case <-r.Context().Done():
			return
		}
	}
}

// postsBeforeCommit sends a message before its store has it, so a rollback does not take the message back.
type postsBeforeCommit struct{}

func (postsBeforeCommit) Sender(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) (func(string), error) {
	conn, err := net.Dial("tcp", e.Address())
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { conn.Close() })
	var (
		mu        sync.Mutex
		committed []string
	)
	deliverytest.HandlerOf(events).Store(func(context.Context) ([]string, error) {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(committed), nil
	})
	return func(text string) {
		fmt.Fprintln(conn, text)
		if deliverytest.Failpoint(events, "before commit", text) != nil {
			events.Failed(text)
			return
		}
		mu.Lock()
		committed = append(committed, text)
		mu.Unlock()
		events.Acked(text)
	}, nil
}

func (postsBeforeCommit) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	l, err := net.Listen("tcp", e.Address())
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { l.Close() })
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			for lines := bufio.NewScanner(conn); lines.Scan(); {
				events.Got(lines.Text())
			}
			conn.Close()
		}
	}()
	return nil
}
