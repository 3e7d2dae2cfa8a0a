package probe

import "github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"

// probeDepth finds how many events a case may miss without outrunning the buffer. One event too few still counts as replay, so
// that an off-by-one fault does not pass for a small buffer.
func probeDepth(f *feed.Feed) (depth int) {
	for _, missed := range []int{1, 2, 8, 64} {
		trial := f.Another()
		trial.Known.Delay, trial.Known.IDPlace = f.Known.Delay, f.Known.IDPlace
		n, _ := Replayed(trial.Join("first"), missed)
		if n < missed && trial.IDLengthsDiffer() {
			n, _ = Replayed(trial.Join("first"), missed) // a server that compares ids as text fails only there
		}
		if n >= max(1, missed-1) {
			depth = missed
		} else if missed > 1 {
			break
		}
	}
	return depth
}

// Replayed has a live stream leave, misses events, resumes, and counts those that come back. A server that sends its whole history to everyone
// has replayed none.
func Replayed(first *feed.Reader, missed int) (n int, s *feed.Reader) {
	f, at := first.Feed, first.Leave()
	f.Publish(missed)
	last := f.Last
	s = f.Resume(at)
	defer func() { s.Close() }()
	if !s.Reaches(last, f.Timing().Quiet) {
		s.Sync()
	}
	if s.ByNumber[at.N-1] != nil {
		s.Close()
		control := f.Join("control")
		control.Close()
		if control.ByNumber[at.N] != nil {
			return 0, s
		}
	}
	for i := last - missed + 1; i <= last; i++ {
		if s.ByNumber[i] != nil {
			n++
		}
	}
	return n, s
}
