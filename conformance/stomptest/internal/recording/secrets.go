package recording

import (
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/mask"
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
		if len(secret) >= shortestSecret && !slices.Contains(*s, secret) && secret != "true" && secret != "false" {
			// The first ones stay: the traffic that is kept is mostly the earliest.
			if len(*s) == mostSecrets {
				*s = slices.Delete(*s, mostSecrets/2, mostSecrets/2+1)
			}
			*s = append(*s, strings.Clone(secret))
		}
	}
}

func namesCredential(header string) bool {
	return !namesSomething(header) && mask.Find(header+"=x") != nil
}

// A disguise replaces each secret by a word of its own, of the same length. Destinations and selectors then still match each other.
type disguise struct {
	secrets
	mask  func(string) string // turns each byte of the other secrets into *
	words map[string]string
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
	for _, masked := range []string{d.mask(text), mask.Found(text)} {
		for i := range min(len(text), len(masked)) {
			hidden[i] = hidden[i] || masked[i] != text[i]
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
		} else {
			b.WriteString(text[at:end])
		}
		at = end
	}
	return b.String()
}
