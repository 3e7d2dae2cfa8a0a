package record

import (
	"testing"
	"time"
)

func TestHeartBeatsAreCountedAndAreNoProgress(t *testing.T) {
	var reads Reads
	for second, data := range []string{"MESSAGE\n\nbo", "\ndy\x00", "\n", "\r\n\n"} {
		reads.Take(Event{Kind: Read, At: time.Unix(int64(second), 0), Data: []byte(data)})
	}
	if want := (Reads{Octets: 19, Latest: time.Unix(1, 0)}); reads != want {
		t.Errorf("got %+v, want %+v", reads, want)
	}
}
