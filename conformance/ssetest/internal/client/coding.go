package client

import "strings"

// A coding rewrites the streams of cases for a client that does not hand out every event. The zero value changes nothing.
type coding struct {
	payload *payload // that carries the data
	untyped bool     // every type becomes message
}

// encode returns the reads of a stream as they are sent. Lines, line ends and the places where reads end stay as they are.
func (k coding) encode(reads ...string) []string {
	if k == (coding{}) {
		return reads
	}
	lines := linesOf(strings.Join(reads, ""))
	remaining := map[*block]int{} // data lines
	for _, l := range lines {
		if l.is("data") {
			remaining[l.block]++
		}
	}
	w := rewriter{in: append([]string{}, reads...), out: make([]string, len(reads))}
	same, dropped := func(s string) string { return s }, func(string) string { return "" }
	var earlier strings.Builder // the block's data so far
	for _, l := range lines {
		w.copy(len(l.text)-len(l.value), same)
		switch {
		case l.is("event") && k.untyped && l.value != "":
			w.copy(len(l.value), dropped)
			w.insert("message")
		case l.is("data") && k.payload != nil:
			if l.bare() {
				w.insert(":")
			}
			// JSON may have a line feed only between its tokens, so the first of several lines gets the opening bracket and
			// the last gets the rest.
			before := k.payload.before
			if !l.afterData {
				earlier.Reset()
				w.insert(before[:1])
			}
			remaining[l.block]--
			if remaining[l.block] > 0 {
				earlier.WriteString(l.value + "\n")
				w.copy(len(l.value), dropped)
				break
			}
			w.insert(before[1:] + inJSON(earlier.String()))
			w.copy(len(l.value), inJSON)
			w.insert(k.payload.after)
		default:
			w.copy(len(l.value), same)
		}
		w.copy(len(l.end), same)
	}
	return w.finish()
}

// A rewriter changes the content of reads and keeps their boundaries.
type rewriter struct {
	in, out []string
	at      int
	current strings.Builder // out[at]
}

func (w *rewriter) insert(text string) { w.current.WriteString(text) }

// copy moves the next n bytes through change.
func (w *rewriter) copy(n int, change func(string) string) {
	for n > 0 {
		if w.in[w.at] == "" {
			w.out[w.at] = w.current.String()
			w.current.Reset()
			w.at++
		}
		part := w.in[w.at][:min(n, len(w.in[w.at]))]
		w.insert(change(part))
		w.in[w.at], n = w.in[w.at][len(part):], n-len(part)
	}
}

func (w *rewriter) finish() []string {
	if len(w.out) > 0 {
		w.out[w.at] = w.current.String()
	}
	return w.out
}
