// Package natstest runs nats-server as a process on loopback. The server is a tool of the module in conformance/lab/thirdparty, so that
// Assay's go.mod does not decide which release a user tests.
//
// This package serves Assay's own tests, in a clone of its repository. Users do not need it.
package natstest

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/gofrs/flock"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const (
	toolModule = "conformance/lab/thirdparty"
	tool       = "github.com/nats-io/nats-server/v2"
	timeout    = time.Minute
)

// JetStream starts a server with an empty store, and connects to it. Both end with the test.
func JetStream(t testing.TB) jetstream.JetStream {
	t.Helper()
	conn, err := nats.Connect(Start(t, t.TempDir()).URL, nats.Timeout(timeout))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(conn.Close)
	js, err := jetstream.New(conn, jetstream.WithDefaultTimeout(timeout))
	if err != nil {
		t.Fatal(err)
	}
	return js
}

// A Server is a process of nats-server with JetStream.
type Server struct {
	// URL is where clients connect.
	URL string

	process *os.Process
	exited  chan struct{}
}

var ready = regexp.MustCompile(`(?s)Listening for client connections on (\S+).*Server is ready`)

// Start starts a server on the files in store, and waits until it accepts clients. It takes a free port unless flags name one.
// The server ends with the test at the latest.
func Start(t testing.TB, store string, flags ...string) *Server {
	t.Helper()
	path, err := executable()
	if err != nil {
		t.Fatalf("build nats-server: %v", err)
	}
	log, err := os.Create(filepath.Join(t.TempDir(), "nats-server.log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	cmd := exec.Command(path, append([]string{"--addr", "127.0.0.1", "--port", "-1", "--jetstream", "--store_dir", store}, flags...)...)
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	s := &Server{process: cmd.Process, exited: make(chan struct{})}
	go func() {
		_ = cmd.Wait()
		close(s.exited)
	}()
	t.Cleanup(s.kill)

	for late, ended := time.After(timeout), false; ; {
		text, err := os.ReadFile(log.Name())
		if err != nil {
			t.Fatal(err)
		}
		if ended {
			t.Fatalf("nats-server did not become ready:\n%s", text)
		}
		if m := ready.FindSubmatch(text); m != nil {
			s.URL = "nats://" + string(m[1])
			return s
		}
		select {
		case <-time.After(5 * time.Millisecond):
		case <-s.exited:
			ended = true
		case <-late:
			ended = true
		}
	}
}

// Stop shuts the server down in order, and waits for its end. Windows cannot interrupt a process, so there it is killed.
func (s *Server) Stop() {
	if s.process.Signal(os.Interrupt) == nil {
		select {
		case <-s.exited:
		case <-time.After(timeout):
		}
	}
	s.kill()
}

func (s *Server) kill() {
	_ = s.process.Kill()
	<-s.exited
}

// executable builds the server into Go's build cache, and returns its path there.
var executable = sync.OnceValues(func() (string, error) {
	root, err := repository()
	if err != nil {
		return "", err
	}
	// The tests of several packages run at once, and each would compile the server.
	if err := os.MkdirAll(filepath.Join(root, ".cache"), 0o755); err != nil {
		return "", err
	}
	lock := flock.New(filepath.Join(root, ".cache", "nats-server.lock"))
	if err := lock.Lock(); err != nil {
		return "", err
	}
	defer lock.Close()

	// go tool takes no compiler flags, not even from GOFLAGS. Optimising the server takes longer than the tests spend in it.
	run := []string{"-C", filepath.Join(root, toolModule), "run", "-gcflags=github.com/nats-io/nats-server/...=-N -l -dwarf=false"}
	// The first command fills the cache, and the second then has nothing to print but the path.
	var out []byte
	for _, arguments := range [][]string{{tool, "--version"}, {"-n", tool}} {
		if out, err = exec.Command("go", slices.Concat(run, arguments)...).CombinedOutput(); err != nil {
			return "", fmt.Errorf("%w\n%s", err, out)
		}
	}
	out = bytes.TrimSpace(out)
	return string(out[bytes.LastIndexByte(out, '\n')+1:]), nil
})

// repository returns the root of the clone that holds the test. Since it looks at the tool's go.mod, go test drops its cached results
// when that file changes.
func repository() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, toolModule, "go.mod")); err == nil {
			return dir, nil
		}
	}
	return "", errors.New(toolModule + " is missing: run this test in a clone of Assay's repository")
}
