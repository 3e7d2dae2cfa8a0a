package released

import (
	"bytes"
	"context"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/partstest"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/ssetest/parsertest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
)

// These are the faulty targets on which 6701c7f1 wrote its files, and the Go tests that wrote some of them.

// serveAborting is a broker that takes each COMMIT for an ABORT, so a session shows its fault only with a transaction.
func serveAborting(ctx context.Context, l net.Listener) error {
	reference, err := broker.New(broker.Config{Server: "aborting/1"})
	if err != nil {
		return err
	}
	return reference.Serve(ctx, abortingListener{l})
}

type abortingListener struct{ net.Listener }

func (l abortingListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	return abortingConn{c}, err
}

type abortingConn struct{ net.Conn }

func (c abortingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	// The line ending in front keeps the length.
	copy(p, bytes.ReplaceAll(p[:n], []byte("COMMIT\n"), []byte("\nABORT\n")))
	return n, err
}

func abortingBroker(t testing.TB, l net.Listener) { _ = serveAborting(t.Context(), l) } // until the test ends

// skipOutsideUsersFolder is for a test that passes only by its baseline, and so runs only under inUsersFolder.
func skipOutsideUsersFolder(t testing.TB) {
	if _, err := os.Stat(filepath.Join("testdata", "assay")); err != nil {
		t.Skip("there is no baseline here")
	}
}

func TestAbortingBroker(t *testing.T) {
	skipOutsideUsersFolder(t)
	stomptest.TestListener(t, abortingBroker, suitetest.Options{Only: []string{"stomp/server/transaction/{commit-makes-visible,abort-drops}@1.2"}})
}

func FuzzAbortingBroker(f *testing.F) {
	skipWithoutSavedInput(f)
	stomptest.FuzzListener(f, abortingBroker, suitetest.Options{Only: []string{"property/one-connection@1.2"}})
}

// TestTickingFeed has a subtest, whose name is a part of its baseline's.
func TestTickingFeed(t *testing.T) {
	skipOutsideUsersFolder(t)
	t.Run("faulty", func(t *testing.T) {
		newFeed := func(testing.TB) http.Handler { return tickingFeed(true) }
		ssetest.TestHandler(t, newFeed, "/events", suitetest.Options{Only: []string{"sse/server/witness/missed-events"}})
	})
}

// FuzzTrimmingParser has a parser that drops the spaces around an event's data.
func FuzzTrimmingParser(f *testing.F) {
	skipOutsideUsersFolder(f)
	parsertest.Fuzz(f, parsertest.Options{NoIDs: true, NoTypes: true}, func(t *testing.T, stream []byte) []parsertest.Event {
		events := parseData(t, bytes.NewReader(stream))
		for i := range events {
			events[i].Data = strings.Trim(events[i].Data, " ")
		}
		return events
	})
}

// A foldingTable takes ids that differ only in their case for the same.
type foldingTable struct{ forgetfulTable }

func (t foldingTable) Claim(scope, id string) (bool, error) {
	return t.forgetfulTable.Claim(scope, strings.ToLower(id))
}

func TestFoldingTable(t *testing.T) {
	skipOutsideUsersFolder(t)
	partstest.TestDedupeTable(t, func(testing.TB) partstest.DedupeTable { return foldingTable{forgetfulTable{}} }, partstest.DedupeContract{})
}

// A racyTable may let two concurrent calls claim one key, unless it is mended.
type racyTable struct {
	mended bool
	keys   sync.Map
}

func (t *racyTable) Claim(scope, id string) (bool, error) {
	key := [2]string{scope, id}
	_, known := t.keys.Load(key)
	if !t.mended {
		runtime.Gosched()
	}
	_, taken := t.keys.LoadOrStore(key, true)
	return !known && !(taken && t.mended), nil
}

// TestRacyTable wrote its baseline before the table was mended. An entry for a race must not count as stale when it does not show.
func TestRacyTable(t *testing.T) {
	skipOutsideUsersFolder(t)
	newTable := func(testing.TB) partstest.DedupeTable { return &racyTable{mended: true} }
	partstest.TestDedupeTable(t, newTable, partstest.DedupeContract{Concurrent: true})
}
