package peer

import "testing"

func TestAWordMayBeFreedTwice(t *testing.T) {
	a := &app{held: map[[2]string]chan struct{}{}}
	a.free("peer", "word")
	a.free("peer", "word")
	if err := a.wait(t.Context(), "peer", "word"); err != nil {
		t.Error(err)
	}
}
