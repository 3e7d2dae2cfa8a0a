package partstest

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/replaymodel"
)

func bufferVariants() (all []variant) {
	add := func(trait string, c ReplayContract, fault partlaw.Fault, calls int) {
		c.Concurrent = true
		factory := func(testing.TB) ReplayBuffer {
			return &buffer{trait: trait, c: c, start: time.Now(), swept: time.Now()}
		}
		all = append(all, variant{trait, factory, c.tester(factory), fault, calls})
	}
	count, silent := ReplayContract{Count: 8, SignalsGaps: true}, ReplayContract{Count: 8}
	bytes, age := ReplayContract{Bytes: 200, SignalsGaps: true}, ReplayContract{Age: time.Minute, SignalsGaps: true}
	for _, trait := range []string{"plain", "trims in batches", "random ids", "hexadecimal ids", "ids with an epoch", "gap as an error"} {
		add(trait, count, legal, 0)
	}
	add("no signal", silent, legal, 0)
	add("nothing for an unknown id", silent, legal, 0)
	add("holds one", ReplayContract{Count: 1, SignalsGaps: true}, legal, 0)
	add("by bytes", bytes, legal, 0)
	add("refuses what cannot fit", bytes, legal, 0)
	add("by age", age, legal, 0)
	add("expires only on append", age, legal, 0)
	add("sleeps", age, legal, 0)
	add("all limits", ReplayContract{Count: 20, Bytes: 500, Overhead: 16, Age: time.Second, SignalsGaps: true}, legal, 0)

	add("future is up to date", ReplayContract{Count: 8, SignalsGaps: true, EvictedOnly: true}, legal, 0)
	add("id is the data", count, legal, 0)
	restarts := ReplayContract{Count: 8, Age: time.Minute, SignalsGaps: true, NoticesRestarts: true}
	add("ids with the time of its start", restarts, legal, 0)
	owned := ReplayContract{Count: 8, OwnedResults: true}
	add("gives its results away", owned, legal, 0)
	add("lends its events", count, legal, 0)
	frees := ReplayContract{Age: time.Minute, FreesAfter: time.Minute}
	add("frees in time", frees, legal, 0)

	add("lends its events", owned, sharedResult(partlaw.ReplayExact, "Hands out its own storage, so that a caller changes later results"), 5)
	add("keeps a note on each event", frees, parts.KeepsExpired, 1200)
	add("keeps one byte less", ReplayContract{Bytes: 203, Overhead: 3}, replaymodel.Lost, 40)
	add("expires with its neighbour", age, replaymodel.Lost, 6)
	add("never evicts", count, parts.Grows, 1200)
	add("never evicts", bytes, parts.Grows, 1200)
	for _, c := range []ReplayContract{{Count: 8, Age: time.Minute}, {Bytes: 200, Age: time.Hour}, {Count: 20, Bytes: 500, Age: time.Second}} {
		add("applies only its expiry", c, parts.Grows, 1200)
		add("applies its sizes once a minute", c, legal, 0)
	}
	add("hides what has expired", age, parts.Grows, 1200)
	add("keeps an index of all ids", count, parts.Grows, 1200)
	add("plain", restarts, replaymodel.StaleCursor, 5)
	add("id is a hash of the data", count, replaymodel.ReusedID, 2)
	add("skips empty data", count, replaymodel.Lost, 3)
	add("keeps one less", count, replaymodel.Lost, 9)
	add("halves when full", count, replaymodel.Lost, 10)
	add("includes the cursor", count, replaymodel.Old, 2)
	add("newest first", count, replaymodel.Disordered, 4)
	add("compares ids as text", count, replaymodel.Lost, 11)
	add("replay consumes", count, replaymodel.Lost, 4)
	add("no signal", count, replaymodel.SilentGap, 11)
	add("no service at the edge", ReplayContract{Count: 8, ResumesAtEdge: true}, replaymodel.Lost, 10)
	add("future is up to date", count, replaymodel.UnknownCursor, 3)
	add("no gap when empty", age, replaymodel.SilentGap, 4)
	add("expires early", age, replaymodel.Lost, 3)
	add("never frees bytes", bytes, replaymodel.Lost, 8)
	add("skips what cannot fit", bytes, replaymodel.SilentGap, 3)
	add("id is the length", count, replaymodel.ReusedID, 10)
	add("ids of 16 bits", count, replaymodel.ReusedID, 65_537)
	add("cuts long data", count, replaymodel.Changed, 3)
	add("replays 1000 at most", ReplayContract{Count: 5000}, replaymodel.Lost, 1003)
	add("panics on a foreign id", count, parts.Panics, 1)
	add("keeps its lock after a gap", count, parts.Hangs, 12)
	add("numbers outside the lock", count, parts.NotLinearizable, 20)
	return all
}

type buffer struct {
	trait string
	c     ReplayContract

	mu           sync.Mutex
	events       []Event
	times        []time.Time
	last, bytes  int
	start, swept time.Time
	index        []string
}

func (b *buffer) Append(data string) (string, error) {
	if b.trait == "sleeps" {
		defer time.Sleep(5 * time.Millisecond)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	n := b.last + 1
	if b.trait == "numbers outside the lock" {
		yieldUnlocked(&b.mu)
	}
	b.last = n
	id := b.id(n)
	switch {
	case b.trait == "id is the data":
		id = strings.TrimRight(data, ".")
	case b.trait == "id is a hash of the data":
		id = fmt.Sprintf("%x", sha256.Sum256([]byte(data)))
	case b.trait == "skips empty data" && data == "":
		return id, nil
	case b.trait == "keeps an index of all ids":
		b.index = append(b.index, id)
	case b.trait == "keeps a note on each event":
		b.index = append(b.index, strings.Repeat(id, 50))
	case b.trait == "refuses what cannot fit" && len(data) > b.c.Bytes:
		return "", errors.New("too large")
	case b.trait == "skips what cannot fit" && len(data) > b.c.Bytes:
		return id, nil
	case b.trait == "cuts long data":
		data = data[:min(len(data), 4096)]
	}
	b.events, b.times, b.bytes = append(b.events, Event{id, data}), append(b.times, time.Now()), b.bytes+len(data)+b.c.Overhead
	b.trim()
	return id, nil
}

func yieldUnlocked(mu *sync.Mutex) {
	mu.Unlock()
	runtime.Gosched()
	mu.Lock()
}

func (b *buffer) id(n int) string {
	switch b.trait {
	case "random ids":
		return rand.Text()
	case "hexadecimal ids":
		return fmt.Sprintf("%04x", n)
	case "ids with an epoch":
		return fmt.Sprint(n, "@boot7")
	case "ids with the time of its start":
		return fmt.Sprint(b.start.Unix(), "-", n)
	case "id is the length":
		n = len(b.events)
	case "ids of 16 bits":
		n = int(uint16(n))
	}
	return strconv.Itoa(n)
}

func (b *buffer) trim() {
	c := b.c
	switch {
	case b.trait == "never evicts", b.trait == "trims in batches" && len(b.events) < 2*c.Count:
		return
	case b.trait == "applies its sizes once a minute" && time.Since(b.swept) >= time.Minute:
		b.swept = time.Now()
	case b.trait == "applies only its expiry", b.trait == "applies its sizes once a minute":
		c.Count, c.Bytes = 0, 0
	case b.trait == "keeps one less":
		c.Count--
	case b.trait == "halves when full" && len(b.events) > c.Count:
		c.Count /= 2
	case b.trait == "keeps one byte less":
		c.Bytes--
	case b.trait == "expires with its neighbour" && len(b.times) > 1 && b.times[1].After(b.times[0]) && b.times[1].Sub(b.times[0]) < 10*time.Millisecond:
		b.times[1] = b.times[0]
	case b.trait == "expires early":
		c.Age -= time.Second
	}
	for len(b.events) > 0 && (c.Count > 0 && len(b.events) > c.Count || c.Bytes > 0 && b.bytes > c.Bytes || c.Age > 0 && time.Since(b.times[0]) >= c.Age) {
		if b.trait != "never frees bytes" {
			b.bytes -= len(b.events[0].Data) + c.Overhead
		}
		if b.trait == "hides what has expired" {
			b.index = append(b.index, b.events[0].Data)
		}
		b.events, b.times = b.events[1:], b.times[1:]
	}
}

func (b *buffer) After(id string) (events []Event, gap bool, err error) {
	b.mu.Lock()
	defer func() {
		if !gap || b.trait != "keeps its lock after a gap" {
			b.mu.Unlock()
		}
	}()
	if b.trait != "expires only on append" {
		b.trim()
	}
	at := slices.IndexFunc(b.events, func(e Event) bool { return e.ID == id })
	if at < 0 {
		return b.unknown(id)
	}
	events = slices.Clone(b.events[at+1:])
	switch b.trait {
	case "lends its events":
		events = b.events[at+1:]
	case "includes the cursor":
		events = b.events[at:]
	case "newest first":
		slices.Reverse(events)
	case "compares ids as text":
		events = slices.DeleteFunc(events, func(e Event) bool { return e.ID < id })
	case "replay consumes":
		b.events, b.times = b.events[at:], b.times[at:]
	case "replays 1000 at most":
		events = events[:min(len(events), 1000)]
	}
	return events, false, nil
}

func (b *buffer) unknown(id string) ([]Event, bool, error) {
	n, err := strconv.Atoi(id)
	switch {
	case b.trait == "gap as an error":
		return nil, false, errors.New("unknown id")
	case b.trait == "panics on a foreign id" && err != nil:
		panic(err)
	case b.trait == "nothing for an unknown id", b.trait == "future is up to date" && n > b.last,
		b.trait == "no gap when empty" && len(b.events) == 0 && err == nil && n <= b.last:
		return nil, false, nil
	}
	return slices.Clone(b.events), b.trait != "no signal", nil
}
