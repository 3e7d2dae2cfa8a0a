// Package mask hides secrets in evidence. Each byte becomes an asterisk, so that lengths and offsets stay true.
package mask

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/corpus"
)

// Cut marks the place where a text was shortened. The beginning of a secret is masked before it.
const Cut = "…"

const (
	minDistinct = 6  // a shorter text turns up by chance
	minPrefix   = 4  // bytes of a secret that are recognised before a cut
	window      = 16 // bytes of a long secret that are recognised anywhere
	commonWords = "guest admin hello password secret"
)

var (
	// label ends the text before a value that is given as a credential: passcode: or "token":" or Bearer.
	label     = regexp.MustCompile(`(?i)((` + sensitive + `)[\w-]*( ?(\\+c|\\*["']|[:=(\[]|%3A|%3D))+ ?|bearer )$`)
	setCookie = regexp.MustCompile(`(?i)set-cookie: *[^=\s]+=([^;\s\\]+)`)
)

// A Masker knows the secrets of one run. It is safe for concurrent use.
type Masker struct {
	forms   map[string]bool // true: masked only behind a label
	windows map[string]bool
}

// New returns a masker. A secret that is short, or occurs in vocabulary, is masked only where it is given as a credential. Masking it
// everywhere would garble the evidence, and the gaps would give the word away.
func New(secrets []string, vocabulary string) *Masker {
	m := &Masker{forms: map[string]bool{}, windows: map[string]bool{}}
	for _, secret := range secrets {
		common := strings.Contains(vocabulary, secret) || strings.Contains(commonWords, secret)
		for _, form := range encodings(secret) {
			m.forms[form] = len(form) < minDistinct || common && form == secret
			for i := 0; i+window <= len(form) && !common; i++ {
				m.windows[form[i:i+window]] = true
			}
		}
	}
	delete(m.forms, "")
	return m
}

// encodings returns how a secret may be spelled by a target, and by Assay quoting the target.
func encodings(s string) []string {
	all := []string{
		s, strings.NewReplacer(`\`, `\\`, "\n", `\n`, "\r", `\r`, ":", `\c`).Replace(s), strings.ReplaceAll(s, "/", `\/`),
		url.QueryEscape(s), url.PathEscape(s), strings.ReplaceAll(url.QueryEscape(s), "+", "%20"), html.EscapeString(s),
		fmt.Sprintf("%x", s), fmt.Sprintf("%X", s), fmt.Sprintf("% x", s), fmt.Sprintf("% X", s),
	}
	for _, alphabet := range []*base64.Encoding{base64.RawStdEncoding, base64.RawURLEncoding} {
		all = append(all, alphabet.EncodeToString([]byte(s)))
		// Inside a longer text the secret has one of three alignments, and shares its outer digits with its neighbours.
		for shift := 0; shift < 3 && len(s) > 1; shift++ {
			digits := alphabet.EncodeToString(append(make([]byte, shift), s...))
			all = append(all, digits[(shift*8+5)/6:(shift+len(s))*8/6])
		}
	}
	inner := func(quoted string) string { return quoted[1 : len(quoted)-1] }
	for range 2 {
		for _, form := range all {
			asJSON, _ := json.Marshal(form) // a string always can be
			all = append(all, corpus.Quote([]byte(form)), inner(strconv.Quote(form)), inner(strconv.QuoteToASCII(form)), inner(string(asJSON)))
		}
		slices.Sort(all)
		all = slices.Compact(all)
	}
	return all
}

// Text returns text with its secrets masked. A nil Masker masks nothing.
func (m *Masker) Text(text string) string {
	if m == nil {
		return text
	}
	out := []byte(text)
	for form, needsLabel := range m.forms {
		for at := 0; ; at++ {
			i := strings.Index(text[at:], form[:min(len(form), minPrefix)])
			if i < 0 {
				break
			}
			at += i
			end := at
			for end < len(text) && end-at < len(form) && text[end] == form[end-at] {
				end++
			}
			if end-at < len(form) && !strings.HasPrefix(text[end:], Cut) {
				continue
			}
			if !needsLabel || label.MatchString(text[max(0, at-64):at]) {
				blank(out[at:end])
			}
		}
	}
	for i := 0; i+window <= len(text) && len(m.windows) > 0; i++ {
		if m.windows[text[i:i+window]] {
			blank(out[i : i+window])
		}
	}
	if strings.Contains(text, "ookie:") {
		for _, at := range setCookie.FindAllStringSubmatchIndex(text, -1) {
			blank(out[at[2]:at[3]])
		}
	}
	return string(out)
}

func blank(b []byte) {
	for i := range b {
		b[i] = '*'
	}
}
