package host

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"time"

	"github.com/assay/assay/impl/databus"
	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/impl/databus/record"
	"github.com/assay/assay/impl/databus/signal"
)

// StorageName is the name of the SQLite file in the host's directory.
const StorageName = "databus.db"

// maxPath is the longest Unix socket path that all operating systems accept, in bytes.
const maxPath = 103

// stale is the age at which a temporary file or socket counts as abandoned.
const stale = time.Minute

// A Host is one process's handle to the storage and channels that it shares with others on its machine. Use [Open] to create one. It is
// safe for concurrent use.
type Host struct {
	cfg     Config
	dir     string
	storage *storage
	count   counters
	running sync.WaitGroup // counts the goroutines of all the host's channels

	mu       sync.Mutex
	closed   bool
	buses    []*databus.Bus
	channels map[*channel]struct{} // channels whose goroutines may still be running
}

// Open opens the shared directory c.Dir and returns a host for it. It fails with a [*ConfigError], a [*StorageError] or a [*ChannelError].
func Open(c Config) (*Host, error) {
	if err := c.Validate(); err != nil {
		return nil, err
	}
	c = c.normal()
	dir, err := filepath.Abs(c.Dir)
	if err != nil {
		return nil, &ChannelError{"open", c.Dir, err}
	}
	if n := len(folder(dir, "")) + 1 + idLength; n > maxPath {
		return nil, &ConfigError{"Dir", fmt.Sprintf("is too long: socket paths in it would exceed %d octets (%d)", maxPath, n)}
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, &ChannelError{"open", dir, err}
	}
	info, err := os.Stat(dir)
	if err != nil {
		return nil, &ChannelError{"open", dir, err}
	}
	// Reject a world-writable directory: anyone who can write to it can forge frames and records (DATABUS-LIMIT-005). Windows is exempt,
	// because it uses access control lists and reports mode 0777 for every directory.
	if runtime.GOOS != "windows" && info.Mode().Perm()&0o002 != 0 {
		return nil, &ConfigError{"Dir", fmt.Sprintf("is world-writable (%v)", info.Mode().Perm())}
	}
	h := &Host{cfg: c, dir: dir, channels: map[*channel]struct{}{}}
	sweep(dir, ".new-*")
	if h.storage, err = openStorage(filepath.Join(dir, StorageName), &c); err != nil {
		return nil, err
	}
	return h, nil
}

// sweep removes stale temporary files that match pattern. A live process publishes such a file within moments, so an old one was left by
// a crash.
func sweep(dir, pattern string) {
	all, _ := names(dir)
	for _, name := range all {
		if match, _ := filepath.Match(pattern, name); !match {
			continue
		}
		path := filepath.Join(dir, name)
		if info, err := os.Lstat(path); err == nil && time.Since(info.ModTime()) > stale {
			_ = os.Remove(path)
		}
	}
}

// folder returns the directory of a channel's sockets. The channel's name is hashed, since it may be too long or invalid in a path.
func folder(dir, channel string) string {
	return filepath.Join(dir, record.Hash(channel)[:idLength])
}

// Environment returns the environment of one bus of this process. It uses the system clock.
func (h *Host) Environment() databus.Environment {
	return databus.Environment{Storage: &view{s: h.storage}, Open: h.open}
}

// New returns a bus that uses the host's environment instead of the one in c, and leaves its cluster when the host is closed. It fails as
// [databus.New] does, or with [ErrClosed].
func (h *Host) New(c databus.Config) (*databus.Bus, error) {
	c.Environment = h.Environment()
	h.mu.Lock()
	closed := h.closed
	h.mu.Unlock()
	if closed {
		return nil, ErrClosed
	}
	// With AutoStart, the bus opens its channel here, which takes h.mu.
	b, err := databus.New(c)
	if err != nil {
		return nil, err
	}
	h.mu.Lock()
	closed = h.closed
	if !closed {
		h.buses = append(h.buses, b)
	}
	h.mu.Unlock()
	if closed {
		b.StopThen(func(error) {})
		return nil, ErrClosed
	}
	return b, nil
}

// Close makes the buses created by [Host.New] leave, as when a page is unloaded. They hand over their topics (DATABUS-HANDOFF-001), and
// the handoff frames have been sent, or found undeliverable, when Close returns (DATABUS-RACE-007). Then it closes the storage. If ctx
// ends first, unsent frames are dropped and running handlers are not waited for; a handler that calls Close blocks until then. Buses
// created from [Host.Environment] must be stopped first. Further calls have no effect.
func (h *Host) Close(ctx context.Context) error {
	h.mu.Lock()
	buses := h.buses
	again := h.closed
	h.closed, h.buses = true, nil
	h.mu.Unlock()
	if again {
		return nil
	}
	var errs []error
	for _, b := range buses {
		errs = append(errs, b.Stop(ctx))
	}
	h.mu.Lock()
	for c := range h.channels {
		c.shut()
	}
	h.mu.Unlock()
	done := make(chan struct{})
	go func() {
		h.running.Wait()
		close(done)
	}()
	select {
	case <-done:
	case <-ctx.Done():
		h.mu.Lock()
		for c := range h.channels {
			c.cancel()
		}
		h.mu.Unlock()
		errs = append(errs, ctx.Err())
	}
	return errors.Join(append(errs, h.storage.close())...)
}

// open opens a channel. It fails with a [*ChannelError].
func (h *Host) open(name string, receive func(signal.Frame)) (cluster.Channel, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.closed {
		return nil, h.reportFault(&ChannelError{"open", name, ErrClosed})
	}
	c := &channel{
		host: h, name: name, dir: folder(h.dir, name), receive: receive,
		peers: map[string]*peer{}, inbound: map[string]*inbound{}, conns: map[net.Conn]struct{}{},
	}
	c.ctx, c.cancel = context.WithCancel(context.Background())
	if err := c.begin(); err != nil {
		c.cancel()
		return nil, h.reportFault(err)
	}
	for other := range h.channels {
		if other.isOver() {
			delete(h.channels, other)
		}
	}
	h.channels[c] = struct{}{}
	return c, nil
}

// reportFault reports err to Config.Fault and returns it. The cluster itself carries on without reporting the error.
func (h *Host) reportFault(err error) error {
	h.cfg.Fault(err)
	return err
}
