package check

import (
	"slices"

	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// noteUnexplained tells of the first frame that neither the monitor nor the case has accounted for. A finding accounts for all.
func noteUnexplained(s *T) {
	if s.Provoked || s.Verdict().Deviation() {
		return
	}
	if i := slices.IndexFunc(s.watch.Unexplained, func(u judge.Unexplained) bool { return isUnread(s, u) }); i >= 0 {
		s.Note(result.NoteUnexplained, "%s", s.watch.Unexplained[i].What)
	}
}

// isUnread reports whether the case has left a frame in its inbox. What it has taken from there, it has judged itself.
func isUnread(s *T, u judge.Unexplained) bool {
	return slices.ContainsFunc(s.Conns(), func(p *wire.Conn) bool {
		return p.ID == u.Conn && slices.ContainsFunc(p.Inbox, func(f *wire.Frame) bool { return f.Number == u.Frame.Number })
	})
}
