package feed

import (
	"sort"
	"strings"
	"unicode/utf8"
)

// Large is the size from which a text is suspected for it, in octets.
const Large = 1000

// Fit returns as much of a text as can be published behind a token, with a few characters to spare.
func (f *Feed) Fit(text string) string {
	if f.HTTP().LargestEvent == 0 {
		return text
	}
	rest := f.Token(f.Last) + "0000--end"
	n := sort.Search(len(text), func(n int) bool { return !f.fits(rest + strings.ToValidUTF8(text[:n+1], "")) })
	for n < len(text) && n > 0 && !utf8.RuneStart(text[n]) {
		n--
	}
	return text[:n]
}

// Padding returns size letters, or as many as fit.
func (f *Feed) Padding(letter string, size int) string { return f.Fit(strings.Repeat(letter, size)) }

// What a stall publishes, in octets and events. Each event is a request, so very small ones cannot fill socket buffers in time.
const (
	StallEvent     = 32_000
	FillsBuffers   = 200 * StallEvent
	StallTotal     = 500 * StallEvent
	MaxStallEvents = 10_000
)

// fits reports whether a text is within the profile's largest event. A server may count the text, the request or the event that it
// makes, so this counts the text as it is sent, with the rest of the body, and leaves room for the server's own fields.
func (f *Feed) fits(text string) bool {
	p := f.HTTP()
	if p.LargestEvent == 0 {
		return true
	}
	r := p.Publish.WithDefaults(p.Header).Fill("text", f.Encode(text))
	size := len(r.Body) + max(0, len(r.Path)-len(p.Publish.Path))
	if p.SendsBase64() {
		size = max(size, (len(text)+2)/3*4)
	}
	return size <= p.LargestEvent-min(128, p.LargestEvent/8)
}
