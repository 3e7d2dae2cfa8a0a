package crossed

import (
	"math/rand/v2"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/search/words"
)

// Words draws the fields of one stream from a dictionary. Many of its values are related to earlier ones of the same field.
type Words struct {
	*words.Dictionary
	earlier map[string]*words.Series
}

// NewWords returns the words for a new stream.
func NewWords(d *words.Dictionary) Words {
	return Words{d, map[string]*words.Series{"data": {}, "id": {}, "event": {}}}
}

// Field draws a value of "data", "id" or "event". It is one line of text, without white space at its ends.
func (w Words) Field(r *rand.Rand, name string) string {
	draw := map[string]func(*rand.Rand) string{"data": w.Value, "id": w.ID, "event": w.EventType}[name]
	for {
		word := draw(r)
		if r.IntN(2) == 0 {
			word = w.earlier[name].Next(r, word)
		}
		if utf8.ValidString(word) && word == strings.TrimSpace(word) && !strings.ContainsFunc(word, unicode.IsControl) {
			return word
		}
	}
}
