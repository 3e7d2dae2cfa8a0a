package recording

import (
	"iter"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/assay/assay/conformance/internal/text/mask"
)

// secrets are the logins and tokens that the traffic has shown, the latest last.
type secrets []string

const (
	mostSecrets    = 1000
	shortestSecret = 3
	// A shorter secret is replaced only as a whole word, since it may be a part of any other.
	distinctSecret = 6
)

func (s *secrets) add(value string) {
	_, credential, _ := strings.Cut(value, " ") // as in "Bearer TOKEN"
	for _, secret := range []string{value, credential} {
		if len(secret) >= shortestSecret && !slices.Contains(*s, secret) && !isOrdinary(secret) {
			// The first ones stay: the traffic that is kept is mostly the earliest.
			if len(*s) == mostSecrets {
				*s = slices.Delete(*s, mostSecrets/2, mostSecrets/2+1)
			}
			*s = append(*s, strings.Clone(secret))
		}
	}
}

// A disguise replaces each secret by a word of its own, of the same length. Destinations and selectors then still match each other.
type disguise struct {
	secrets
	mask     func(string) string // turns each byte of the other secrets into *
	settings map[string]bool     // texts that mask takes for secrets, and that are none
	words    map[string]string
	recurred map[string]bool // the secrets that were met outside their own place
}

// isOrdinary reports whether a secret is one ordinary word or number, as the login billing is. Elsewhere that word has its own meaning,
// and tells nothing of the secret.
func isOrdinary(secret string) bool {
	const longest = 15
	oneWord := !strings.ContainsFunc(secret, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	return oneWord && len(secret) <= longest && mask.Ordinary(secret)
}

func (d *disguise) word(secret string) string {
	if d.words[secret] == "" {
		number := strconv.Itoa(len(d.words) + 1)
		d.words[secret] = strings.Repeat("x", max(1, len(secret)-len(number))) + number
	}
	return d.words[secret]
}

func (d *disguise) text(text string) string {
	hidden := make([]bool, len(text))
	for from, to := range stretches(text, d.mask(text)) {
		for i := from; i < to && !isOrdinary(text[from:to]) && !d.settings[text[from:to]]; i++ {
			hidden[i] = true
		}
	}
	for from, to := range stretches(text, mask.Found(text)) {
		for i := from; i < to; i++ {
			hidden[i] = true
		}
	}
	for _, secret := range d.secrets {
		for from := 0; strings.Contains(text[from:], secret); {
			at := from + strings.Index(text[from:], secret)
			from = at + len(secret)
			if inWord := at > 0 && isAlphanumeric(text[at-1]) || from < len(text) && isAlphanumeric(text[from]); inWord && len(secret) < distinctSecret {
				continue
			}
			for i := at; i < from; i++ {
				hidden[i] = true
			}
		}
	}
	var b strings.Builder
	for at := 0; at < len(text); {
		end := at + 1
		for end < len(text) && hidden[end] == hidden[at] {
			end++
		}
		if hidden[at] {
			b.WriteString(d.word(text[at:end]))
			d.recurred[text[at:end]] = true
		} else {
			b.WriteString(text[at:end])
		}
		at = end
	}
	return b.String()
}

// stretches yields the bounds of each run of bytes in which a masked text differs from the text.
func stretches(text, masked string) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		for from, n := 0, min(len(text), len(masked)); from < n; from++ {
			to := from
			for to < n && masked[to] != text[to] {
				to++
			}
			if to > from && !yield(from, to) {
				return
			}
			from = to
		}
	}
}
