package evidence

import (
	"slices"
	"sync"

	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/result"
)

// backlogSize is how many transcripts a [Backlog] keeps.
const backlogSize = 100

// A Backlog holds the latest transcripts that nobody will see. They need no masking, but a later one may repeat a token that a server has
// issued in them. It is safe for concurrent use.
type Backlog struct {
	mu          sync.Mutex
	transcripts [][]result.Record
}

// Add keeps a transcript, and forgets the oldest if there are too many.
func (b *Backlog) Add(records []result.Record) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.transcripts = append(b.transcripts[max(0, len(b.transcripts)+1-backlogSize):], records)
}

// Teach tells m the tokens of the transcripts, and forgets them.
func (b *Backlog) Teach(m *mask.Masker) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, records := range b.transcripts {
		maskRecords(m, slices.Clone(records)) // their case may still read them
	}
	b.transcripts = nil
}
