package sseserver

import (
	"strings"

	"github.com/assay/assay/conformance"
)

// generators are the cases of a campaign. They are short, so a finding is replayed from its seed and not shrunk.
func generators() []conformance.Case {
	return []conformance.Case{
		newCase("fuzz/text", "generated text survives", lawData, func(h *history) {
			pieces := []string{"a", " ", ":", "\n", "\r", "\r\n", "data: ", "\ufeff", "\u2028", "\U0001F600", `\`, `"`, "%", "\t"}
			text := ""
			for range 1 + h.Rand().IntN(5) {
				text += pieces[h.Rand().IntN(len(pieces))]
			}
			what := "unusual characters"
			if strings.ContainsAny(text, "\r\n") {
				what = "line ends"
			}
			survives(h, what, "", text+"end")
		}, hasPublish),
		newCase("fuzz/resumes", "generated disconnects lose and repeat nothing", lawResume, func(h *history) {
			h.needDepth(8)
			some := func() int { return h.Rand().IntN(min(10, h.known.depth/3)) }
			at := h.leave()
			for range 4 {
				h.publish(some())
				s := h.resume(at)
				h.publish(some())
				s.verify(lawResume, exactly)
				if h.Rand().IntN(2) == 0 {
					s.Conn.Reset()
				}
				s.Close()
				at = s.cursor(max(s.after, s.newest-h.Rand().IntN(2)))
			}
		}, hasPublish, hasIDs, hasReplay),
	}
}
