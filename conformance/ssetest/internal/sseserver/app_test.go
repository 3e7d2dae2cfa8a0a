package sseserver

import (
	"cmp"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
)

// An app is a feed as applications write it: a ring of 100, and a queue for each stream. Without traits it obeys every law.
type app struct {
	traits []string
	queue  int
	crash  func()

	mu                sync.Mutex
	epoch             int
	count             int
	ring              []appEvent
	clients           []*appClient
	served, evictions int
	slots             int
	window            time.Time
	asked             int // in that window
}

type appEvent struct {
	n          int
	user, text string
}

type appClient struct {
	user     string
	pending  []string
	evicted  bool
	number   int
	backlogs int // that it has had
	behind   bool
	wake     chan struct{}
}

const appNotice = "event: reset\ndata: {}\n\n"

func (h *app) is(trait string) bool { return slices.Contains(h.traits, trait) }

func (h *app) restart() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.slots = len(h.clients)
	switch {
	case h.is("stores its events"):
	case h.is("ids start again"):
		h.count, h.ring = 0, nil
	default:
		h.count, h.ring, h.epoch = 0, nil, h.epoch+1
	}
}

func (h *app) id(n int) string {
	if h.is("opaque ids") {
		return strconv.FormatUint(uint64(uint32(n+h.epoch<<20)*2654435761), 36)
	}
	if h.is("has had a million events") {
		n += 1 << 20
	}
	return fmt.Sprintf("%d-%d", h.epoch, n)
}

func (h *app) block(e appEvent) string {
	return "id: " + h.id(e.n) + "\ndata: " + strings.ReplaceAll(traffic.Normalise(e.text), "\n", "\ndata: ") + "\n\n"
}

func (h *app) publish(user, text string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for h.is("blocks") && h.anyFull() {
		h.mu.Unlock()
		time.Sleep(50 * time.Millisecond)
		h.mu.Lock()
	}
	h.count++
	e := appEvent{h.count, user, text}
	if !h.is("loses the end of a segment") || h.count%8192 != 0 {
		h.ring = append(h.ring[max(0, len(h.ring)-99):], e)
	}
	block, skip := h.block(e), false
	for i, c := range slices.Clone(h.clients) {
		if skip || h.is("serves one reader when old") && h.count > 3000 && i > 0 {
			skip = false
			continue
		}
		if c.user == user || h.is("broadcasts") {
			h.enqueue(c, block)
		}
		if c.evicted {
			h.evictions++
			h.remove(c)
			skip = h.is("skips the reader after an evicted one") || h.is("skips a reader from the second eviction on") && h.evictions > 1
			if h.is("forgets the reader before an evicted one") && i > 0 {
				h.remove(h.clients[0])
			}
		}
	}
}

func (h *app) remove(c *appClient) {
	h.clients = slices.DeleteFunc(h.clients, func(other *appClient) bool {
		return other == c || h.is("numbers readers in a byte") && uint8(other.number) == uint8(c.number)
	})
}

func (h *app) full(c *appClient) bool {
	return !h.is("no limit") && len(c.pending) >= cmp.Or(h.queue, 200)
}

func (h *app) anyFull() bool {
	for _, c := range h.clients {
		if h.full(c) {
			return true
		}
	}
	return false
}

func (h *app) enqueue(c *appClient, block string) {
	switch {
	case h.is("coalesces"):
		c.pending = []string{block}
	case !h.full(c):
		c.pending = append(c.pending, block)
	case h.is("drops the oldest"):
		c.pending = append(c.pending[1:], block)
	case h.is("drops the newest"):
	case h.is("drops with a notice"):
		c.pending = []string{appNotice, block}
	case h.is("forgets a slow reader"):
		h.remove(c)
	default:
		c.evicted = true
	}
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

func (h *app) replay(user, id string) (blocks []string, gap bool) {
	at := slices.IndexFunc(h.ring, func(e appEvent) bool { return h.id(e.n) == id })
	number, ofThisEpoch := strings.CutPrefix(id, fmt.Sprint(h.epoch, "-"))
	n, _ := strconv.Atoi(number)
	gap = at < 0
	if ofThisEpoch && (h.is("no notice") || h.is("notice off by one") && n == h.count-101) {
		gap = false
	}
	for i, e := range h.ring {
		later := i > at
		if h.is("ids as text") {
			later = h.id(e.n) > id
		}
		if later && (e.user == user || h.is("one ring for all") || gap && h.is("falls back on all")) {
			blocks = append(blocks, h.block(e))
		}
	}
	if h.is("stops replaying when old") && h.count > 3000 {
		blocks = nil
	}
	if h.is("replays one page") {
		blocks = blocks[:min(len(blocks), 80)]
	}
	return blocks, gap
}

// admit returns a client and what it gets first, or else a status.
func (h *app) admit(r *http.Request) (c *appClient, first []string, status int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if time.Since(h.window) > time.Minute {
		h.window, h.asked = time.Now(), 0
	}
	h.asked++
	if h.slots >= 1000 || h.is("two streams") && h.slots >= 2 || h.is("rate limit") && h.asked > 500 {
		return nil, nil, http.StatusServiceUnavailable
	}
	c = &appClient{user: r.Header.Get("Authorization"), wake: make(chan struct{}, 1)}
	var gap bool
	if id := r.Header.Get("Last-Event-ID"); id != "" {
		first, gap = h.replay(c.user, id)
	}
	switch {
	case gap && h.is("gap by status"):
		return nil, nil, http.StatusGone
	case gap && h.is("gap by close"):
		return nil, nil, http.StatusOK
	case gap:
		first = slices.Insert(first, 0, appNotice)
	}
	if h.is("greets") {
		first = slices.Insert(first, 0, "event: hello\ndata: hi\n\n")
	}
	switch {
	case h.is("greets with the newest id"):
		first = slices.Insert(first, 0, "event: hello\nid: "+h.id(h.count)+"\ndata: hi\n\n")
	case h.is("opens with a bare newest id"):
		first = slices.Insert(first, 0, "id: "+h.id(h.count)+"\n\n")
	case h.is("ends a replay with the newest id") && !gap:
		first = append(first, "event: ping\nid: "+h.id(h.count)+"\ndata: live\n\n")
	case h.is("replays in pages") && len(first) > 30:
		first, c.evicted = first[:30], true
	}
	h.served++
	c.number = h.served
	h.clients = append(h.clients, c)
	h.slots++
	return c, first, http.StatusOK
}

func (h *app) release(c *appClient) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.remove(c)
	if h.is("forgets a reader when many leave") && len(h.clients) > 15 {
		h.remove(h.clients[0])
	}
	later := func(d time.Duration, do func()) {
		time.AfterFunc(d, func() {
			h.mu.Lock()
			defer h.mu.Unlock()
			do()
		})
	}
	switch {
	case h.is("frees slots lazily"):
		later(30*time.Second, func() { h.slots-- })
	case !h.is("leaks slots"):
		h.slots--
	}
	if count, epoch := h.count, h.epoch; h.is("dies of a timer") {
		later(5*time.Second, func() {
			if h.count == count && h.epoch == epoch {
				go h.crash()
			}
		})
	}
}

func (h *app) next(c *appClient) (block string, open bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(c.pending) > 100 && !c.behind {
		c.backlogs++
	}
	c.behind = len(c.pending) > 100 || c.behind && len(c.pending) > 0
	if len(c.pending) > 0 && !(h.is("stands still at the second backlog") && c.backlogs > 1) {
		block, c.pending = c.pending[0], c.pending[1:]
	}
	return block, !c.evicted
}

func (h *app) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodPost {
		text, _ := io.ReadAll(r.Body)
		h.publish(r.Header.Get("Authorization"), string(text))
		return
	}
	w.Header().Set("Content-Type", "text/event-stream")
	c, first, status := h.admit(r)
	w.WriteHeader(status)
	if c == nil {
		return
	}
	defer h.release(c)
	for block, open := strings.Join(first, ""), true; open; block, open = h.next(c) {
		io.WriteString(w, block)
		w.(http.Flusher).Flush()
		if h.is("coalesces") {
			time.Sleep(5 * time.Millisecond)
		}
		if block == "" {
			select {
			case <-c.wake:
			case <-r.Context().Done():
				return
			}
		}
	}
}
