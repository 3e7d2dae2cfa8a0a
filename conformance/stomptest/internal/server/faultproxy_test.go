package server

import (
	"bytes"
	"errors"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/connection/neterr"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/impl/stomp/broker"
)

// A fault is one bug, put into the reference broker by a proxy that sees every frame in both directions.
type fault struct {
	name     string
	headline string // a regular expression
	apply    func(l *link, f *passing)
}

var example = regexp.MustCompile(": [\"`].* arrives as .*[\"`]$")

// isNamedBy reports whether a defect has the fault's headline, which need not say what the example is.
func (f fault) isNamedBy(d report.Defect) bool {
	want := regexp.MustCompile(f.headline)
	return want.MatchString(d.Headline) || want.MatchString(example.ReplaceAllString(d.Headline, ""))
}

// A link is one connection through the proxy.
type link struct {
	client, server  network.Conn
	version         string
	mu              longlock.Mutex  // a fault may wait
	overlooksResets bool            // the broker is not told of a client's reset
	gone            syncatomic.Bool // the client has ended the connection
	staged          []string        // receipts of frames in a transaction
}

// A passing frame may be changed by its fields, or replaced by setting out.
type passing struct {
	*wire.Frame
	eols   string // before it
	split  bool   // it came in several reads
	behind bool   // it came in the read that ended the frame before it
	out    []string
	drop   bool
}

func (f *passing) is(commands ...string) bool { return slices.Contains(commands, f.Command) }

func (f *passing) hasPaddedLength() bool {
	length := f.Get("content-length")
	return len(length) > 1 && length[0] == '0'
}

func (f *passing) set(name, value string) { f.Without(name).With(name, value) }

func (f *passing) setBody(body string) {
	if _, counted := f.Lookup("content-length"); counted && body != string(f.Body) {
		f.Without("content-length")
	}
	f.Carrying(body)
}

// user applies change to the headers that STOMP does not define.
func (f *passing) user(change func(*wire.Header)) {
	defined := " destination id ack transaction receipt receipt-id content-length content-type message-id subscription redelivered message version "
	for i, h := range f.Headers {
		if f.is("SEND", "MESSAGE") && !strings.Contains(defined, " "+h.Name+" ") {
			change(&f.Headers[i])
		}
	}
	f.Without("")
}

func (l *link) encode(f *wire.Frame) string { return string(f.Encode(l.version)) }

// refuse answers with ERROR and closes.
func (l *link) refuse(f *passing) {
	f.drop = true
	e := wire.NewFrame("ERROR", "message", "cannot process the frame")
	if id, ok := f.Lookup("receipt"); ok {
		e.With("receipt-id", id)
	}
	_, _ = l.client.Write(e.Encode(l.version))
	_ = l.client.CloseWrite()
	_ = l.server.CloseWrite()
}

// faulty returns the reference behind a proxy with those faults.
func faulty(t *testing.T, faults ...fault) conformance.Target {
	t.Helper()
	return faultyWith(t, broker.Config{}, faults...)
}

func faultyWith(t *testing.T, config broker.Config, faults ...fault) conformance.Target {
	t.Helper()
	return proxied(t, config, func(_ *broker.Broker, client, server network.Conn) {
		l := &link{client: client, server: server, version: "1.2"}
		var wg sync.WaitGroup
		wg.Go(func() { l.relay(server, client, faults) })
		l.relay(client, server, faults)
		wg.Wait()
	})
}

// relay passes frames on. Bytes that do not become a frame in time go on as they are.
func (l *link) relay(to, from network.Conn, faults []fault) {
	reset := false
	defer func() {
		l.gone.Store(true)
		l.mu.Lock()
		defer l.mu.Unlock()
		if !reset || !l.overlooksResets {
			_ = to.CloseWrite()
		}
	}()
	reader, buf := wire.Reader{}, make([]byte, 8<<10)
	var held, eols []byte
	split, leaked := false, false
	for {
		_ = from.SetReadDeadline(time.Time{})
		if len(held) > 0 {
			_ = from.SetReadDeadline(time.Now().Add(100 * time.Millisecond))
		}
		n, err := from.Read(buf)
		reset = from == l.client && neterr.Reset(err)
		if from == l.client && errors.Is(err, io.EOF) {
			// A reset is reported once, and a write may have got that report.
			_, writeErr := from.Write(nil)
			reset = writeErr != nil
		}
		var out []byte
		behind := false
		for piece := range bytes.SplitAfterSeq(buf[:n], []byte{0}) {
			if !reader.Partial() {
				rest := bytes.TrimLeft(piece, "\r\n")
				out, eols, piece = append(out, piece[:len(piece)-len(rest)]...), append(eols, piece[:len(piece)-len(rest)]...), rest
			}
			l.mu.Lock()
			if len(held)+len(piece) > cap(held) {
				held = slices.Grow(held, len(held)+len(piece)) // append would copy a large frame many times
			}
			held, reader.Version = append(held, piece...), l.version
			for _, f := range reader.Feed(piece, time.Time{}) {
				if !leaked {
					held = l.edit(&passing{Frame: f, eols: string(eols), split: split, behind: behind}, held, faults)
				}
				out, held, eols, split, leaked, behind = append(out, held...), nil, nil, false, false, true
			}
			l.mu.Unlock()
		}
		split = reader.Partial() && n < 4096
		if len(held) > 0 && (err != nil || leaked || len(held) > 2<<20) {
			out, held, leaked = append(out, held...), nil, true
		}
		_, _ = to.Write(out)
		if err != nil && !errors.Is(err, os.ErrDeadlineExceeded) {
			return
		}
	}
}

func (l *link) edit(f *passing, raw []byte, faults []fault) []byte {
	if f.is("CONNECT", "STOMP") {
		l.version = "1.0"
		for _, v := range traits.Since11 {
			if strings.Contains(f.Get("accept-version"), v) {
				l.version = v
			}
		}
	}
	// Encoding a malformed frame anew would be a second fault.
	head := strings.ReplaceAll(string(raw[:len(raw)-len(f.Body)-1]), "\r\n", "\n")
	if malformed := len(f.Faults) > 0 || strings.Contains(head, "\x00") || l.version == "1.2" && strings.Contains(head, "\r"); malformed && !f.split && f.eols == "" {
		return raw
	}
	before := f.Encode(l.version)
	for _, fault := range faults {
		fault.apply(l, f)
	}
	switch after := f.Encode(l.version); {
	case f.drop:
		return nil
	case f.out != nil:
		return []byte(strings.Join(f.out, ""))
	case !bytes.Equal(after, before):
		return after
	}
	return raw
}

// on returns a fault that concerns the frames of one command.
func on(command string, apply func(l *link, f *passing)) func(*link, *passing) {
	return func(l *link, f *passing) {
		if f.is(command) {
			apply(l, f)
		}
	}
}

// refusingIf returns a fault that answers the client's frames that match with ERROR.
func refusingIf(match func(l *link, f *passing) bool) func(*link, *passing) {
	return func(l *link, f *passing) {
		if !f.is("CONNECTED", "MESSAGE", "RECEIPT", "ERROR") && match(l, f) {
			l.refuse(f)
		}
	}
}

// ignoring returns a fault that confirms a command and does not carry it out.
func ignoring(command string) func(*link, *passing) {
	return on(command, func(l *link, f *passing) {
		f.drop = true
		if f.Get("receipt") != "" {
			_, _ = l.client.Write(wire.NewFrame("RECEIPT", "receipt-id", f.Get("receipt")).Encode(l.version))
		}
	})
}

// anyUser reports whether a user header matches.
func (f *passing) anyUser(match func(wire.Header) bool) (found bool) {
	f.user(func(h *wire.Header) { found = found || match(*h) })
	return found
}
