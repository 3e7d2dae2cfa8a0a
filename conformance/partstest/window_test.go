package partstest

import (
	"errors"
	"strconv"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/dedupemodel"
	"github.com/assay/assay/model/partlaw"
)

func windowVariants() (all []variant) {
	add := func(trait string, c DedupeContract, fault partlaw.Fault, calls int) {
		c.Keys, c.Unscoped, c.Concurrent = Numbers, true, true
		factory := func(testing.TB) DedupeTable { return &detector{trait: trait, c: c, seen: map[int64]bool{}} }
		all = append(all, variant{"window/" + trait, factory, c.tester(factory), fault, calls})
	}
	plain, wraps := DedupeContract{Window: 64}, DedupeContract{Window: 16, WrapAfter: 65535}
	add("plain", plain, legal, 0)
	add("16 bits", wraps, legal, 0)
	add("3 bits", DedupeContract{Window: 3, WrapAfter: 7}, legal, 0)
	add("refuses old numbers with an error", wraps, legal, 0)
	add("one short", plain, dedupemodel.Collides, 6)
	add("takes old numbers for new", plain, dedupemodel.Forgets, 6)
	add("does not record late numbers", plain, dedupemodel.Forgets, 4)
	add("does not record across the wrap-around", wraps, dedupemodel.Forgets, 10)
	add("does not wrap around", wraps, dedupemodel.Collides, 10)
	add("never slides", plain, parts.Grows, 1200)
	return all
}

// A detector counts numbers on beyond their wrap-around.
type detector struct {
	trait string
	c     DedupeContract

	mu      sync.Mutex
	highest int64
	seen    map[int64]bool
}

func (d *detector) Claim(_, id string) (bool, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	n, err := strconv.ParseInt(id, 10, 64)
	if err != nil {
		panic(err)
	}
	count, window := int64(d.c.WrapAfter+1), int64(d.c.Window)
	if d.c.WrapAfter > 0 && d.trait != "does not wrap around" {
		n = d.highest + ((n-d.highest)%count+count+count/2)%count - count/2
	}
	switch old := d.highest-n >= window; {
	case old && d.trait == "refuses old numbers with an error":
		return false, errors.New("too old")
	case old:
		return d.trait == "takes old numbers for new", nil
	case d.seen[n], d.trait == "one short" && d.highest-n == window-1:
		return false, nil
	case n < d.highest && d.trait == "does not record late numbers",
		n/count < d.highest/count && d.trait == "does not record across the wrap-around":
		return true, nil
	}
	for gone := d.highest - window + 1; gone <= min(n-window, d.highest) && d.trait != "never slides"; gone++ {
		delete(d.seen, gone)
	}
	d.seen[n], d.highest = true, max(d.highest, n)
	return true, nil
}
