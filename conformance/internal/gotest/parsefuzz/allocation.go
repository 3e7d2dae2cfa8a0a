package parsefuzz

import (
	"runtime/metrics"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/testlog"
)

// A Meter finds the inputs for which a reader allocates out of all proportion.
type Meter struct {
	least    uint64 // that any input has cost: the reader's fixed buffers
	measured bool
}

// What an input may cost beyond the fixed buffers. A reader may well make several objects for a line of two bytes.
const (
	allowedAllocation = 16 << 20
	allowedPerByte    = 1024
)

// Excess calls read, and returns how many bytes that has allocated if they are too many for an input of that size; otherwise 0. The
// count is that of the whole process, so an excess has to show twice.
func (m *Meter) Excess(size int, read func()) (allocated uint64) {
	for range 2 {
		before := allocatedSoFar()
		read()
		allocated = allocatedSoFar() - before
		if !m.measured || allocated < m.least {
			m.least, m.measured = allocated, true
		}
		if allocated-m.least <= allowedAllocation+allowedPerByte*uint64(size) {
			return 0
		}
	}
	return allocated
}

func allocatedSoFar() uint64 {
	sample := [1]metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample[:])
	return sample[0].Value.Uint64()
}

// Lax returns a function that prints the first of each kind of difference that fails no test. The log of a test that passes would
// show only with -v. name is that of the reader, if the test has two.
func Lax(f *testing.F, name string) func(*Difference) {
	var printed sync.Map
	return func(d *Difference) {
		if _, again := printed.LoadOrStore(d.Law+d.Problem, true); !again {
			testlog.Printf("%s: lax: %s\n", strings.TrimSpace(f.Name()+" "+name), d)
		}
	}
}
