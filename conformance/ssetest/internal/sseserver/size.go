package sseserver

import (
	"sort"
	"strings"
	"unicode/utf8"
)

// fits reports whether a text is within the profile's largest event. A server may count the text, the request or the event that it
// makes, so this counts the text as it is sent, with the rest of the body, and leaves room for the server's own fields.
func (h *history) fits(text string) bool {
	p := h.HTTP()
	if p.LargestEvent == 0 {
		return true
	}
	r := p.Publish.WithDefaults(p.Header).Fill("text", h.encode(text))
	size := len(r.Body) + max(0, len(r.Path)-len(p.Publish.Path))
	if p.SendsBase64() {
		size = max(size, (len(text)+2)/3*4)
	}
	return size <= p.LargestEvent-min(128, p.LargestEvent/8)
}

// fit returns as much of a text as can be published behind a token, with a few characters to spare.
func (h *history) fit(text string) string {
	if h.HTTP().LargestEvent == 0 {
		return text
	}
	rest := h.token(h.last) + "0000--end"
	n := sort.Search(len(text), func(n int) bool { return !h.fits(rest + strings.ToValidUTF8(text[:n+1], "")) })
	for n < len(text) && n > 0 && !utf8.RuneStart(text[n]) {
		n--
	}
	return text[:n]
}

// padding returns size letters, or as many as fit.
func (h *history) padding(letter string, size int) string { return h.fit(strings.Repeat(letter, size)) }
