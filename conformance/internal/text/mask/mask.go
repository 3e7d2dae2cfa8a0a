// Package mask hides secrets in evidence. Each byte becomes an asterisk, so that lengths and offsets stay true.
package mask

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/text/redact"
)

// Cut marks the place where a text was shortened. The beginning of a secret is masked before it, and the end of one behind it.
const Cut = "…"

const (
	minDistinct = 6 // a shorter text turns up by chance
	minToken    = 8 // a shorter value is not taken for a token unless it must be
	minAtCut    = 4 // bytes of a secret that are recognised next to a cut
	// So many bytes of a secret are recognised anywhere. Ordinary words need the longer piece, since other text has them too.
	shortPiece, longPiece = 8, 16

	// separator stands between a name and its value, in any notation.
	separator = `(?: ?(?:\\+c|\\*["']|[:=(\[]|%3A|%3D))+ ?`

	commonWords = "guest admin hello password secret localhost 127.0.0.1"
)

var (
	// label ends the text before a value that is given as a credential: passcode: or "token":" or Bearer.
	label     = regexp.MustCompile(`(?i)((` + sensitive + `)[\w-]*` + separator + `|bearer )$`)
	setCookie = regexp.MustCompile(`(?i)set-cookie: *[^=\s]+=([^;\s\\]+)`)
)

// A Masker knows the secrets of one run. It is safe for concurrent use.
type Masker struct {
	// Server is nil if the target issues no tokens. Set it before the first use.
	Server *Server

	forms      map[string]bool // true: masked only behind a label
	pieces     map[string]bool
	inPlace    []*regexp.Regexp // their groups are masked
	vocabulary string
	issued     *issued
}

// New returns a masker. A secret that is short, or occurs in vocabulary, is masked only where it is given as a credential. Masking it
// everywhere would garble the evidence, and the gaps would give the word away.
func New(secrets []string, vocabulary string) *Masker {
	return (&Masker{vocabulary: commonWords, issued: &issued{}}).with(secrets, nil, vocabulary)
}

// with returns a masker that also knows these secrets, the pieces of raw, and more words.
func (m *Masker) with(secrets, raw []string, vocabulary string) *Masker {
	more := &Masker{forms: map[string]bool{}, pieces: map[string]bool{}, vocabulary: m.vocabulary + "\n" + vocabulary}
	more.inPlace, more.issued, more.Server = slices.Clone(m.inPlace), m.issued, m.Server
	for _, secret := range slices.Compact(slices.Sorted(slices.Values(secrets))) {
		if pattern := placed(secret); pattern != nil {
			more.inPlace = append(more.inPlace, pattern)
			continue
		}
		common := strings.Contains(more.vocabulary, secret)
		forms := encodings(secret)
		if !common && isUnmistakable(secret) {
			redact.Add(forms...)
		}
		for _, form := range forms {
			more.forms[form] = len(form) < minDistinct
			if form == secret {
				more.forms[form] = common || !distinct(secret)
			}
			if !common {
				more.addPieces(form)
			}
		}
	}
	for _, text := range raw {
		more.addPieces(text)
	}
	for _, size := range []int{shortPiece, longPiece} {
		for i := 0; i+size <= len(more.vocabulary) && len(more.pieces) > 0; i++ {
			delete(more.pieces, more.vocabulary[i:i+size])
		}
	}
	delete(more.forms, "")
	maps.Copy(more.forms, m.forms)
	maps.Copy(more.pieces, m.pieces)
	return more
}

func (m *Masker) addPieces(text string) {
	for i := 0; i+shortPiece <= len(text); i++ {
		if piece := text[i : i+shortPiece]; !ordinaryPiece(piece) {
			m.pieces[piece] = true
		} else if i+longPiece <= len(text) {
			m.pieces[text[i:i+longPiece]] = true
		}
	}
}

// Text returns text with its secrets masked. A nil Masker masks nothing.
func (m *Masker) Text(text string) string {
	if m == nil {
		return text
	}
	out := []byte(text)
	for form, needsLabel := range m.forms {
		hideForm(out, text, form, needsLabel)
	}
	m.hideEnds(out, text)
	m.issued.hide(out, text)
	for _, pattern := range m.inPlace {
		copyStars(out, hidden(text, everyGroup(pattern, text)))
	}
	for _, size := range []int{shortPiece, longPiece} {
		for i := 0; i+size <= len(text) && len(m.pieces) > 0; i++ {
			if m.pieces[text[i:i+size]] {
				blank(out[i : i+size])
			}
		}
	}
	if strings.Contains(text, "ookie:") {
		copyStars(out, hidden(text, groups(setCookie, text)))
	}
	return string(out)
}

// Given reports whether a masked text is one that the user has given, and not one that the target has issued, which is never short.
func (m *Masker) Given(text string) bool {
	_, known := m.forms[text]
	return known || !distinct(text)
}

// With is [Masker.Text] that also masks what hide does. Both see the unmasked text, so that neither removes what the other looks for.
func (m *Masker) With(hide func(string) string, text string) string {
	out := []byte(m.Text(text))
	copyStars(out, hide(text))
	return string(out)
}

// hideForm masks in out where text has the whole form, or its beginning before a cut.
func hideForm(out []byte, text, form string, needsLabel bool) {
	for at := 0; ; at++ {
		i := strings.Index(text[at:], form[:min(len(form), minAtCut)])
		if i < 0 {
			return
		}
		at += i
		end := at
		for end < len(text) && end-at < len(form) && text[end] == form[end-at] {
			end++
		}
		// A quotation that was shortened has the cut behind its closing quote.
		if end-at < len(form) && !strings.HasPrefix(strings.TrimPrefix(text[end:], `"`), Cut) {
			continue
		}
		inURL := strings.HasSuffix(text[:at], ":") && strings.HasPrefix(text[end:], "@")
		if !needsLabel || inURL || endsWithLabel(text[max(0, at-64):at]) {
			blank(out[at:end])
		}
	}
}

// endsWithLabel spares most texts the pattern, which is slow since it may begin anywhere.
func endsWithLabel(text string) bool { return hasHint(text) && label.MatchString(text) }

// hideEnds masks in out where text has the end of a secret behind a cut. A longer end consists of pieces.
func (m *Masker) hideEnds(out []byte, text string) {
	for at := 0; len(m.forms) > 0; {
		i := strings.Index(text[at:], Cut)
		if i < 0 {
			return
		}
		at += i + len(Cut)
		for form, needsLabel := range m.forms {
			for n := minAtCut; n <= min(len(form), 2*longPiece) && !needsLabel; n++ {
				if strings.HasPrefix(text[at:], form[len(form)-n:]) {
					blank(out[at : at+n])
				}
			}
		}
	}
}

// groups returns where the first group of a pattern matches.
func groups(pattern *regexp.Regexp, text string) (spans [][2]int) {
	for _, m := range pattern.FindAllStringSubmatchIndex(text, -1) {
		spans = append(spans, [2]int{m[2], m[3]})
	}
	return spans
}

// everyGroup is [groups] for a pattern whose groups all take part in a match.
func everyGroup(pattern *regexp.Regexp, text string) (spans [][2]int) {
	for _, m := range pattern.FindAllStringSubmatchIndex(text, -1) {
		for span := range slices.Chunk(m[2:], 2) {
			spans = append(spans, [2]int(span))
		}
	}
	return spans
}

func hidden(text string, spans [][2]int) string {
	out := []byte(text)
	for _, span := range spans {
		blank(out[span[0]:span[1]])
	}
	return string(out)
}

func blank(b []byte) {
	for i := range b {
		b[i] = '*'
	}
}

// copyStars masks in out what is masked in another copy of the same text.
func copyStars(out []byte, masked string) {
	for i := range out {
		if masked[i] == '*' {
			out[i] = '*'
		}
	}
}

func stars(text string) string { return strings.Repeat("*", len(text)) }
