package mask

import (
	"encoding/binary"
	"slices"
	"strings"
	"sync"
)

// These bound each index of encoded tokens, whose forms take twenty times the room of a token.
const maxEncodedBytes, maxNoticedBytes = 16 << 20, 4 << 20

// issued are the tokens that the target has given out during a run.
type issued struct {
	mu       sync.RWMutex
	loggedIn bool
	plain    index  // all, as they are
	encoded  recent // their other forms
	noticed  recent // all forms of those that came without a login, as each response may bring some
}

// Learn adds the tokens that a login has brought, if any. One that is short or a word of the vocabulary is left out, since it cannot be
// told from other text; [Configured] and [HTTPShape] hide it by its place.
func (m *Masker) Learn(tokens ...string) {
	if m == nil {
		return
	}
	known := m.issued
	known.mu.Lock()
	defer known.mu.Unlock()
	known.loggedIn = true
	for _, token := range tokens {
		counter := isNumber(token) && len(token) < shortPiece
		if known.plain.forms[token] || placed(token) != nil || !distinct(token) || counter || strings.Contains(m.vocabulary, token) {
			continue
		}
		known.plain.add(token, shortPiece)
		known.encoded.add(token, maxEncodedBytes)
	}
}

// notice adds tokens that came without a login.
func (m *Masker) notice(tokens []string) {
	known := m.issued
	known.mu.Lock()
	defer known.mu.Unlock()
	for _, token := range tokens {
		if known.noticed.latest.forms[token] || strings.Contains(m.vocabulary, token) {
			continue
		}
		token = strings.Clone(token) // or the index would keep its whole stream
		known.noticed.add(token, maxNoticedBytes)
		known.noticed.latest.add(token, shortPiece)
	}
}

// LoggedIn reports whether [Masker.Learn] was called.
func (m *Masker) LoggedIn() bool {
	if m == nil {
		return false
	}
	m.issued.mu.RLock()
	defer m.issued.mu.RUnlock()
	return m.issued.loggedIn
}

func (known *issued) hide(out []byte, text string) {
	known.mu.RLock()
	defer known.mu.RUnlock()
	for _, x := range []*index{&known.plain, &known.encoded.latest, &known.encoded.older, &known.noticed.latest, &known.noticed.older} {
		if x.bytes > 0 {
			x.hideWhole(out, text)
			x.hideParts(out, text)
		}
	}
}

// An index finds forms of tokens in a time that does not depend on their number: a run may have thousands of sessions.
type index struct {
	forms   map[string]bool
	lengths map[string][]int // of the forms, by their first bytes
	pieces  map[string]piece
	bytes   int
	// starts has a bit for the first bytes of each form and piece. It spares most offsets of a text the maps.
	starts []uint64
}

const startBits = 20

// startBit hashes the first minAtCut bytes of a text.
func startBit(text string) (word int, bit uint64) {
	const golden = 0x9e3779b1
	hash := binary.LittleEndian.Uint32([]byte(text[:minAtCut])) * golden >> (32 - startBits)
	return int(hash / 64), 1 << (hash % 64)
}

func (x *index) markStart(text string) {
	word, bit := startBit(text)
	x.starts[word] |= bit
}

func (x *index) mayStart(text string) bool {
	word, bit := startBit(text)
	return x.starts[word]&bit != 0
}

// A piece is shortPiece bytes of a form.
type piece struct {
	form   string
	offset int
}

// add adds a form, with its last piece and those that begin at a multiple of step.
func (x *index) add(form string, step int) {
	if x.forms == nil {
		x.forms, x.lengths, x.pieces = map[string]bool{}, map[string][]int{}, map[string]piece{}
		x.starts = make([]uint64, 1<<startBits/64)
	}
	x.markStart(form)
	x.forms[form] = true
	x.bytes += len(form)
	if start := form[:minAtCut]; !slices.Contains(x.lengths[start], len(form)) {
		x.lengths[start] = append(x.lengths[start], len(form))
	}
	last := len(form) - shortPiece
	if last < 0 {
		return
	}
	x.pieces[form[last:]] = piece{form, last}
	x.markStart(form[last:])
	for at := 0; at < last; at += step {
		x.pieces[form[at:at+shortPiece]] = piece{form, at}
		x.markStart(form[at:])
	}
}

// recent has the encodings of the latest tokens.
type recent struct{ latest, older index }

func (r *recent) add(token string, maxBytes int) {
	if r.latest.bytes > maxBytes {
		r.older, r.latest = r.latest, index{}
	}
	for _, form := range encodings(token) {
		if form != token && distinct(form) {
			r.latest.add(form, len(form))
		}
	}
}

func (x *index) hideWhole(out []byte, text string) {
	for at := 0; at+minAtCut <= len(text); at++ {
		if !x.mayStart(text[at:]) {
			continue
		}
		for _, length := range x.lengths[text[at:at+minAtCut]] {
			if end := at + length; end <= len(text) && x.forms[text[at:end]] {
				blank(out[at:end])
			}
		}
	}
}

// hideParts masks what is left of a form that was shortened or split. Words and numbers, which other text has too, must be longer.
func (x *index) hideParts(out []byte, text string) {
	for at := 0; at+shortPiece <= len(text); at++ {
		if !x.mayStart(text[at:]) {
			continue
		}
		p, found := x.pieces[text[at:at+shortPiece]]
		if !found {
			continue
		}
		start, end := p.extent(text, at)
		part := text[start:end]
		atCut := strings.HasPrefix(text[end:], Cut) || strings.HasSuffix(text[:start], Cut)
		if atCut || len(part) >= longPiece || !ordinaryPiece(part) && !Ordinary(part) && !isNumber(part) {
			blank(out[start:end])
			at = end - shortPiece
		}
	}
}

// extent returns how far text agrees with the form around the piece, which it has at that offset.
func (p piece) extent(text string, at int) (start, end int) {
	origin := at - p.offset
	start, end = at, at+shortPiece
	for start > max(0, origin) && text[start-1] == p.form[start-1-origin] {
		start--
	}
	for end < min(len(text), origin+len(p.form)) && text[end] == p.form[end-origin] {
		end++
	}
	return start, end
}
