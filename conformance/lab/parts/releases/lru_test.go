package releases

import (
	"testing"
	"time"

	"github.com/hashicorp/golang-lru/v2/expirable"

	"github.com/assay/assay/conformance/partstest"
)

type lruTable struct{ cache *expirable.LRU[string, bool] }

func (l lruTable) Claim(_, id string) (bool, error) {
	_, known := l.cache.Get(id)
	if !known {
		l.cache.Add(id, true)
	}
	return !known, nil
}

func newLRUTable(testing.TB) partstest.DedupeTable {
	return lruTable{expirable.NewLRU[string, bool](8, nil, time.Minute)}
}

// https://github.com/hashicorp/golang-lru/issues/150
func TestExpirableLRU(t *testing.T) {
	partstest.TestDedupeTable(t, newLRUTable,
		partstest.DedupeContract{Retention: time.Minute, ForgetsAfter: time.Minute, Capacity: 8, Unscoped: true})
}
