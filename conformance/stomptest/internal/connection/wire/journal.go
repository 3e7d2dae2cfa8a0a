package wire

import (
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
)

// Bounds of a journal. At either it forgets the connection that reaches it.
const (
	maxEntries      = 20_000
	maxJournalBytes = 4 << 20
)

// A journal is the entries of a record while they grow.
type journal struct {
	entries []record.Entry
	size    int
	aside   bool // what is written now only synchronises an experiment
}

func (j *journal) add(p *Conn, e record.Entry) {
	if p.traffic.forgotten || j.aside && (e.Got == nil || strings.HasPrefix(e.Got.Get("receipt-id"), "sync") && e.Got.Command == "RECEIPT") {
		return
	}
	if len(j.entries) >= maxEntries || j.size+sizeOf(e) > maxJournalBytes {
		j.entries = slices.DeleteFunc(j.entries, func(old record.Entry) bool {
			if old.Conn == p.ID {
				j.size -= sizeOf(old)
			}
			return old.Conn == p.ID
		})
		p.traffic.forgotten = true
		return
	}
	e.Conn, e.At, e.Version = p.ID, time.Now(), p.Version
	j.entries, j.size = append(j.entries, e), j.size+sizeOf(e)
}

func sizeOf(e record.Entry) int {
	if e.Got != nil {
		return len(e.Got.Body)
	}
	return len(e.Wrote)
}
