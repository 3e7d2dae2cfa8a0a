package child

import (
	"os"
	"testing"
	"time"
)

// Node writes a bundle's line of source and then its error, and exits without waiting for a reader.
func TestAnEnlargedPipeTakesABundleWithoutAReader(t *testing.T) {
	for large, wait := range map[bool]time.Duration{false: time.Millisecond, true: time.Minute} {
		r, w, err := os.Pipe()
		if err != nil {
			t.Fatal(err)
		}
		if large {
			enlarge(r)
		}
		_ = w.SetWriteDeadline(time.Now().Add(wait))
		if _, err := w.Write(make([]byte, 512<<10)); (err == nil) != large {
			t.Errorf("enlarged %v: %v", large, err)
		}
		r.Close()
		w.Close()
	}
}
