package partstest

import (
	"errors"
	"fmt"
	"hash/crc32"
	"hash/fnv"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/dedupemodel"
	"github.com/assay/assay/model/partlaw"
)

func tableVariants() (all []variant) {
	add := func(trait string, c DedupeContract, fault partlaw.Fault, calls int) {
		c.Concurrent = true
		factory := func(t testing.TB) DedupeTable { return newTable(t, trait, c) }
		all = append(all, variant{trait, factory, c.tester(factory), fault, calls})
	}
	timed, bounded := DedupeContract{Retention: time.Hour}, DedupeContract{Capacity: 8, Retention: time.Hour}
	exact, durable := DedupeContract{Retention: time.Hour, ForgetsAfter: time.Hour}, DedupeContract{Retention: time.Hour, Durable: true}
	sliding := DedupeContract{Retention: time.Hour, ForgetsAfter: time.Hour, Sliding: true}
	add("plain", exact, legal, 0)
	add("own clock", exact, legal, 0)
	add("sleeps", exact, legal, 0)
	add("sweeps", DedupeContract{Retention: time.Hour, ForgetsAfter: 90 * time.Minute}, legal, 0)
	add("never expires", timed, legal, 0)
	add("repeat renews", timed, legal, 0)
	add("repeat renews", sliding, legal, 0)
	add("refuses odd keys", timed, legal, 0)
	add("FIFO", bounded, legal, 0)
	add("LRU", bounded, legal, 0)
	add("refuses when full", bounded, legal, 0)
	add("holds one", DedupeContract{Capacity: 1}, legal, 0)
	add("clears when full", DedupeContract{Capacity: 8, EvictsAny: true}, legal, 0)
	add("durable", durable, legal, 0)
	add("ignores the scope", DedupeContract{Unscoped: true}, legal, 0)
	add("takes only UUIDs", exact, legal, 0)
	add("takes only UUIDs, as scopes too", bounded, legal, 0)
	add("takes only numbers", timed, legal, 0)
	add("evicts every 50000 keys", bounded, legal, 0)
	releases := DedupeContract{Capacity: 8, Retention: time.Hour, Releases: true, Durable: true, SurvivesKill: true}
	add("releases", releases, legal, 0)
	add("sweeps", DedupeContract{Retention: time.Hour, ForgetsAfter: 90 * time.Minute, FreesAfter: 90 * time.Minute}, legal, 0)

	for _, trait := range []string{"ignores the scope", "joins", "joins with NUL", "joins id first", "folds case", "trims", "cuts at 255", "CRC-32"} {
		add(trait, timed, dedupemodel.Collides, 2)
	}
	add("FNV of the joined key", timed, dedupemodel.Collides, parts.MaxCount)
	add("clears at 10000", timed, dedupemodel.Forgets, 10_002)
	add("repeat deletes", timed, dedupemodel.Forgets, 3)
	add("whole seconds", timed, dedupemodel.Forgets, 5)
	add("sweep clears", timed, dedupemodel.Forgets, 4)
	add("expired key keeps its time", timed, dedupemodel.Forgets, 5)
	add("repeat does not renew", sliding, dedupemodel.Forgets, 5)
	add("holds one less", bounded, dedupemodel.Forgets, 9)
	add("clears when full", bounded, dedupemodel.Forgets, 12)
	add("expired key keeps its place", bounded, dedupemodel.Forgets, 24)
	add("never expires", exact, dedupemodel.NeverExpires, 3)
	add("waits for its neighbour", exact, dedupemodel.NeverExpires, 7)
	add("never deletes", DedupeContract{Retention: time.Hour, ForgetsAfter: time.Hour, FreesAfter: time.Hour}, parts.KeepsExpired, 1200)
	add("repeat renews", exact, dedupemodel.NeverExpires, 5)
	add("reopen loses the last", durable, dedupemodel.ForgetsOnReopen, 3)
	add("reopen splits lines", durable, dedupemodel.ForgetsOnReopen, 3)
	add("kill loses the last", releases, dedupemodel.ForgetsOnReopen, 3)
	add("release does nothing", releases, dedupemodel.NotReleased, 3)
	add("release takes a prefix", releases, dedupemodel.Forgets, 12)
	add("released key keeps its place", DedupeContract{Capacity: 8, Releases: true}, dedupemodel.Forgets, 14)
	add("takes only UUIDs, and cuts them", timed, dedupemodel.Collides, 2)
	add("never evicts", DedupeContract{Capacity: 8}, parts.Grows, 1200)
	add("applies only its expiry", bounded, parts.Grows, 1200)
	add("never deletes", exact, parts.Grows, 1200)
	add("keeps a goroutine for each key", bounded, parts.Grows, 1200)
	add("refuses everything", timed, parts.Errs, 1)
	add("panics on an empty id", timed, parts.Panics, 1)
	add("repeat waits on a channel", timed, parts.Hangs, 2)
	add("checks, then sets", timed, parts.NotLinearizable, 20)
	return all
}

type tableKey struct{ scope, id string }

type table struct {
	trait string
	c     DedupeContract
	now   func() time.Time

	mu    sync.Mutex
	times map[tableKey]time.Time
	order []tableKey
	last  tableKey

	claims int
	done   <-chan struct{}
}

type clockedTable struct {
	*table
	clock time.Time
}

func (c *clockedTable) Advance(d time.Duration) { c.clock = c.clock.Add(d) }

func newTable(t testing.TB, trait string, c DedupeContract) DedupeTable {
	d := &table{trait: trait, c: c, now: time.Now, times: map[tableKey]time.Time{}, done: t.Context().Done()}
	switch trait {
	case "own clock":
		clocked := &clockedTable{table: d}
		d.now = func() time.Time { return clocked.clock }
		return clocked
	case "sweeps", "sweep clears":
		go d.sweep(t.Context().Done())
	case "applies only its expiry":
		d.c.Capacity, d.c.ForgetsAfter = 0, c.Retention
	case "holds one less":
		d.c.Capacity--
	}
	return d
}

func (d *table) sweep(done <-chan struct{}) {
	for {
		select {
		case <-done:
			return
		case now := <-time.After(d.c.Retention / 2):
			d.mu.Lock()
			maps.DeleteFunc(d.times, func(_ tableKey, at time.Time) bool { return now.Sub(at) >= d.c.Retention || d.trait == "sweep clears" })
			d.mu.Unlock()
		}
	}
}

func (d *table) key(scope, id string) tableKey {
	switch d.trait {
	case "ignores the scope":
		scope = ""
	case "joins":
		return tableKey{id: scope + id}
	case "joins with NUL":
		return tableKey{id: scope + "\x00" + id}
	case "joins id first":
		return tableKey{id: id + "@" + scope}
	case "folds case":
		scope = strings.ToLower(scope)
	case "trims":
		id = strings.TrimSpace(id)
	case "cuts at 255":
		id = id[:min(len(id), 255)]
	case "takes only UUIDs, and cuts them":
		id = id[4:]
	case "CRC-32":
		id = fmt.Sprint(crc32.ChecksumIEEE([]byte(id)))
	case "FNV of the joined key":
		h := fnv.New32a()
		fmt.Fprintf(h, "%q%q", scope, id)
		return tableKey{id: string(h.Sum(nil))}
	case "panics on an empty id":
		_ = id[0]
	}
	return tableKey{scope, id}
}

func (d *table) refuses(scope, id string) bool {
	isUUID := func(s string) bool { return len(s) == 36 && strings.Count(s, "-") == 4 }
	switch d.trait {
	case "refuses odd keys":
		return id == "" || len(id) > 64 || strings.Contains(id, "\x00")
	case "takes only UUIDs", "takes only UUIDs, and cuts them":
		return !isUUID(id)
	case "takes only UUIDs, as scopes too":
		return !isUUID(id) || !isUUID(scope)
	case "takes only numbers":
		_, err := strconv.ParseInt(id, 10, 32)
		return err != nil
	}
	return d.trait == "refuses everything"
}

// deleteExpired is lazy, as many tables are.
func (d *table) deleteExpired(now time.Time) {
	d.claims++
	if d.claims%8192 == 0 && d.c.ForgetsAfter > 0 && d.trait != "never deletes" && d.trait != "never expires" {
		maps.DeleteFunc(d.times, func(_ tableKey, at time.Time) bool { return now.Sub(at) >= d.c.ForgetsAfter })
	}
}

func (d *table) Claim(scope, id string) (bool, error) {
	if d.refuses(scope, id) {
		return false, errors.New("invalid key")
	}
	if d.trait == "sleeps" {
		time.Sleep(2 * time.Millisecond)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	key, now := d.key(scope, id), d.now()
	d.deleteExpired(now)
	at, known := d.times[key]
	if known && (d.c.Retention == 0 || now.Sub(at) < d.c.Retention || d.trait == "never expires" || d.trait == "sweeps") {
		d.repeat(key)
		return false, nil
	}
	switch full := !known && len(d.times) == d.c.Capacity; {
	case d.trait == "checks, then sets":
		yieldUnlocked(&d.mu)
	case d.trait == "keeps a goroutine for each key":
		go func() { <-d.done }()
	case d.trait == "whole seconds":
		now = now.Truncate(time.Second)
	case d.trait == "expired key keeps its time" && known:
		now = at
	case d.trait == "refuses when full" && full:
		return false, errors.New("full")
	case d.trait == "clears when full" && full, d.trait == "clears at 10000" && len(d.times) == 10_000:
		clear(d.times)
		d.order = nil
	}
	if since := now.Sub(d.times[d.last]); d.trait == "waits for its neighbour" && since > time.Millisecond && since < 10*time.Millisecond {
		d.times[d.last] = now
	}
	d.times[key], d.last = now, key
	switch {
	case d.c.Capacity == 0, d.trait == "never evicts", known && d.trait == "expired key keeps its place":
	case d.trait == "evicts every 50000 keys":
		if d.order = append(d.order, key); len(d.order) == 50_000 {
			d.order = slices.Clone(d.order[len(d.order)-100:])
			kept := map[tableKey]time.Time{}
			for _, key := range d.order {
				kept[key] = d.times[key]
			}
			d.times = kept
		}
	case d.trait == "released key keeps its place" && slices.Contains(d.order, key):
	default:
		d.makeNewest(key)
	}
	return true, nil
}

func (d *table) repeat(key tableKey) {
	switch d.trait {
	case "repeat renews":
		d.times[key] = d.now()
	case "LRU":
		d.makeNewest(key)
	case "repeat deletes":
		delete(d.times, key)
	case "repeat waits on a channel":
		<-make(chan int)
	}
}

func (d *table) makeNewest(key tableKey) {
	d.order = append(slices.DeleteFunc(d.order, func(other tableKey) bool { return other == key }), key)
	if len(d.order) > d.c.Capacity {
		delete(d.times, d.order[0])
		d.order = d.order[1:]
	}
}

func (d *table) Reopen() error {
	switch d.trait {
	case "reopen loses the last":
		delete(d.times, d.last)
	case "reopen splits lines":
		maps.DeleteFunc(d.times, func(key tableKey, _ time.Time) bool { return strings.Contains(key.id, "\n") })
	}
	return nil
}

func (d *table) Kill() error {
	if d.trait == "kill loses the last" {
		delete(d.times, d.last)
	}
	return nil
}

func (d *table) Release(scope, id string) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	switch d.trait {
	case "release does nothing":
	case "release takes a prefix":
		maps.DeleteFunc(d.times, func(key tableKey, _ time.Time) bool { return key.scope == scope && strings.HasPrefix(key.id, id) })
	default:
		delete(d.times, d.key(scope, id))
	}
	return nil
}
