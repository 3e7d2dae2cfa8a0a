package parsefuzz

import (
	"bytes"
	"io"
	"runtime"
	"strings"
	"sync"
)

// Allowance returns how far a reader may go past a limit before it notices. It may check once for each buffer, and double its buffers.
func Allowance(limit int) int { return limit + 1<<20 }

// OverrunPiece returns the size of the reads with which an item goes on past a limit. It grows with the limit, since many readers search
// their whole buffer again after each read.
func OverrunPiece(limit int) int { return max(4<<10, limit/256) }

// An Overrun is an input with an item that has outgrown a limit, and goes on for far longer than any reader may wait.
type Overrun struct {
	Start  []byte // up to the first byte over the limit
	Pieces Pieces // of Start
	// The item goes on with Length bytes of Filler, in reads of at most Piece bytes.
	Filler        string
	Length, Piece int
	End           []byte // finishes the item, and adds a small one
}

// Play gives the input to a reader, and returns how many bytes of the filler that has read.
func (o Overrun) Play(read func(io.Reader)) int {
	rest := o.play(read, func() {})
	rest.mu.Lock()
	defer rest.mu.Unlock()
	return rest.at
}

// Held reports whether a reader that reads all the filler also keeps it in memory.
func (o Overrun) Held(read func(io.Reader)) bool {
	var heaps []int64
	rest := o.play(read, func() {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		heaps = append(heaps, int64(stats.HeapAlloc))
	})
	rest.mu.Lock()
	defer rest.mu.Unlock()
	return len(heaps) == 2 && heaps[1]-heaps[0] > int64(o.Length/2)
}

func (o Overrun) play(read func(io.Reader), atEachEnd func()) *filler {
	rest := &filler{overrun: o, atEachEnd: atEachEnd}
	read(io.MultiReader(o.Pieces.Stream(o.Start), rest, bytes.NewReader(o.End)))
	return rest
}

// A filler makes its bytes as they are read, since most readers stop at once.
type filler struct {
	overrun   Overrun
	atEachEnd func() // before the first byte, and after the last

	mu sync.Mutex
	at int
}

func (f *filler) Read(buffer []byte) (int, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	o := f.overrun
	if f.at == 0 || f.at == o.Length {
		f.atEachEnd()
	}
	if f.at == o.Length {
		return 0, io.EOF
	}
	size := min(len(buffer), o.Piece, o.Length-f.at)
	text := strings.Repeat(o.Filler, size/len(o.Filler)+2)[f.at%len(o.Filler):]
	f.at += copy(buffer, text[:size])
	return size, nil
}
