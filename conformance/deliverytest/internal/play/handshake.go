package play

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// Bounds of what a run remembers of handshakes, to find it again elsewhere. What lies beyond is hidden all the same.
const (
	maxHandshake  = 8 << 10 // bytes of one connection
	maxHandshakes = 16
)

// handshakes finds what the dialling side of each connection writes before a message passes on it. Assay does not know the protocol,
// so any of that may be a login, and a reconnect's need not equal the first. It is safe for concurrent use.
type handshakes struct {
	run, tag string

	mu    sync.Mutex
	conns map[connID]*handshake
}

type connID struct {
	link string
	conn int
}

type handshake struct {
	early, late []byte    // before and after the run began to send
	recent      [2][]byte // by direction, since a message's text may be split over two reads
	over        bool
}

var messageText = regexp.MustCompile(`m[1-9]\d*(-\d{4})`)

// take returns how many of the record's first bytes belong to a handshake.
func (h *handshakes) take(link string, p proxy.Record) (hidden int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	id := connID{link, p.Conn}
	c := h.conns[id]
	if c == nil {
		c = &handshake{}
		h.conns[id] = c
	}
	if c.over {
		return 0
	}
	hidden = len(p.Data)
	text := slices.Concat(c.recent[p.Direction], p.Data)
	for _, m := range messageText.FindAllSubmatchIndex(text, -1) {
		if !p.Early && string(text[m[2]:m[3]]) == h.tag {
			hidden, c.over = max(0, m[0]-len(c.recent[p.Direction])), true
			break
		}
	}
	c.recent[p.Direction] = bytes.Clone(text[max(0, len(text)-len("m999-0000")):])
	if p.Direction != proxy.Up {
		return 0
	}
	kept := &c.late
	if p.Early {
		kept = &c.early
	}
	if p.Conn <= maxHandshakes {
		*kept = append(*kept, p.Data[:min(hidden, maxHandshake-len(*kept))]...)
	}
	return hidden
}

// masker returns m with the handshakes so far. The run's name is in them, and is no secret.
func (h *handshakes) masker(m *mask.Masker) *mask.Masker {
	h.mu.Lock()
	defer h.mu.Unlock()
	var early, late []string
	for _, c := range h.conns {
		early = append(early, strings.Split(string(c.early), h.run)...)
		late = append(late, strings.Split(string(c.late), h.run)...)
	}
	return m.WithHandshake(early, late, h.run)
}

var credentialHeader = regexp.MustCompile(`(?im)^(?:[\w-]*(?:authorization|cookie|token|secret|api-?key)|passcode) ?: *([^\r\n]+)`)

// hideHeaders masks credentials that travel with a message, or that a server hands out, as far as they have a telling name.
func hideHeaders(text string) string {
	out := []byte(text)
	for _, at := range credentialHeader.FindAllStringSubmatchIndex(text, -1) {
		copy(out[at[2]:], strings.Repeat("*", at[3]-at[2]))
	}
	return string(out)
}
