package recording

import (
	"hash/maphash"
	"math/bits"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// shapes tell which frames a broker would treat alike: those with the same headers, whose values differ only as ids and counters do.
type shapes struct {
	seed    maphash.Seed
	headers map[string]*header
}

// A header has had some values. One that has had too many is data, and only the punctuation of its values counts.
type header struct {
	hash         uint64
	values       []string
	most         int
	varies       bool
	namesAnother bool // its value is an id, or is covered by another shape
}

const (
	mostUserValues = 8
	mostSettings   = 48
	mostHeaders    = 400
)

var idHeaders = []string{"destination", "id", "message-id", "subscription", "receipt", "transaction", "content-length", "timestamp"}

func newShapes() shapes { return shapes{seed: maphash.MakeSeed(), headers: map[string]*header{}} }

func combine(hashes ...uint64) (sum uint64) {
	const odd = 0x9e3779b97f4a7c15
	for _, h := range hashes {
		sum = bits.RotateLeft64(sum, 23)*odd + h + 1
	}
	return sum
}

func flag(set bool) uint64 {
	if set {
		return 1
	}
	return 0
}

func (s shapes) of(f *codec.Frame) uint64 {
	sum := maphash.String(s.seed, f.Command)
	for _, h := range f.Headers {
		switch known := s.header(h.Name); {
		case known.namesAnother, f.Command == "MESSAGE" && h.Name == "ack":
			sum += known.hash
		default:
			sum += combine(known.hash, s.ofValue(known, h.Value))
		}
	}
	return sum
}

func (s shapes) ofDestination(name string) uint64 {
	return s.ofValue(s.header(""), withoutIDs(name, 1))
}

func (s shapes) header(name string) *header {
	known := s.headers[name]
	switch {
	case known != nil:
	case len(s.headers) >= mostHeaders:
		return &header{varies: true}
	default:
		known = &header{hash: maphash.String(s.seed, name), most: mostUserValues, namesAnother: slices.Contains(idHeaders, name)}
		if name == "" || name == "selector" {
			known.most = mostSettings
		}
		s.headers[strings.Clone(name)] = known
	}
	return known
}

// shortestID is the length from which a word with a digit is taken for an id in any header.
const shortestID = 8

func (s shapes) ofValue(h *header, value string) uint64 {
	if !h.varies && !slices.Contains(h.values, value) {
		if value = withoutIDs(value, shortestID); !slices.Contains(h.values, value) {
			h.values = append(h.values, strings.Clone(value))
			h.varies = len(h.values) > h.most
		}
	}
	if !h.varies {
		return maphash.String(s.seed, value)
	}
	var punctuation uint64
	for i := range len(value) {
		if c := value[i]; !isAlphanumeric(c) {
			punctuation |= 1 << (min(c, 128) % 64)
		}
	}
	return combine(punctuation, sizeClass(len(value)))
}

// sizeClass is the same for sizes that are small, or within a factor of four.
func sizeClass(n int) uint64 { return uint64(bits.Len(uint(n>>7))+1) / 2 }

func isAlphanumeric(c byte) bool {
	return c-'0' < 10 || (c|0x20)-'a' < 26
}

// withoutIDs replaces each word that has a digit and at least that length. Hyphens join words, as in a UUID.
func withoutIDs(text string, shortest int) string {
	const digits = "0123456789"
	if len(text) < shortest || !strings.ContainsAny(text, digits) {
		return text
	}
	var b strings.Builder
	for len(text) > 0 {
		end := 0
		for end < len(text) && (isAlphanumeric(text[end]) || text[end] == '-' || text[end] == '_') {
			end++
		}
		if word := text[:max(1, end)]; len(word) >= shortest && strings.ContainsAny(word, digits) {
			b.WriteString(lettersBefore(word) + "0")
		} else {
			b.WriteString(word)
		}
		text = text[max(1, end):]
	}
	return b.String()
}

// lettersBefore returns the words with which an id begins, as in order-created-7f3a.
func lettersBefore(id string) string {
	head := id[:strings.IndexAny(id, "0123456789")]
	if end := strings.LastIndexAny(head, "-_"); end >= 0 {
		return head[:end]
	}
	if strings.Trim(head, "abcdefABCDEF") == "" || len(id) >= 2*shortestID {
		return ""
	}
	return head
}

// isOption reports whether a header may tell a broker what to do, so that it need not reach the consumer.
func isOption(name string) bool {
	return name != "type" && name != "content-type" && (monitor.IsServerHeader(name) || name == "x-overflow" || name == "x-single-active-consumer")
}
