package grammar

import (
	"math/rand/v2"
	"strings"

	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A WordSource draws a word of a dictionary for one place of a frame.
type WordSource func(*words.Dictionary, *rand.Rand) string

// The sources of ids and values.
var (
	IDWord    WordSource = (*words.Dictionary).ID
	ValueWord WordSource = (*words.Dictionary).Value
)

var ownHeaders = []string{"destination", "content-length", "content-type", "receipt", "transaction", "message-id", "subscription", "ack", "id"}

// NameWord draws the name of a user header that a search for a substring takes for one of STOMP's, or of the target's.
func NameWord(d *words.Dictionary, r *rand.Rand) string {
	name := d.Extension(r, ownHeaders)
	if monitor.IsServerHeader(name) {
		return "my-" + name // it begins with a prefix that a server reserves
	}
	return name
}

// From returns a function like [ID] that draws words. That returns an empty text for a word that does not fit.
func (source WordSource) From(d *words.Dictionary) func(r *rand.Rand, version string) string {
	return func(r *rand.Rand, version string) string {
		if word := source(d, r); IsShort(word) && codec.Carries(version, word) {
			return word
		}
		return ""
	}
}

// IsShort reports whether a word can be an id or a name: it is below every known limit, and not blank.
func IsShort(word string) bool { return len(word) <= longestID && strings.TrimSpace(word) != "" }
