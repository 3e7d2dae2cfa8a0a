package fuzzer

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// The kinds of edit that take a word of the dictionary.
var (
	wordValue = kind{
		name: "word-value", what: "a frame with a common header value", law: "STOMP-HDR-001", basics: []string{"header", "value", "reinterpretable-value"},
		word: drawValue, apply: func(d *draft, e edit) { d.header(edit{}).Value = e.Word },
	}
	wordHeader = kind{
		name: "word-header", what: "a frame with a common header", law: "STOMP-HDR-001", basics: []string{"header", "value", "reinterpretable-value", "word-value"},
		word: drawHeader,
		apply: func(d *draft, e edit) {
			h := wire.Header{Name: cmp.Or(e.Name, fmt.Sprint("x-word-", len(d.fixed))), Value: cmp.Or(e.Word, "1")}
			if !slices.ContainsFunc(d.fixed, func(other wire.Header) bool { return other.Name == h.Name }) {
				d.fixed = append(d.fixed, h)
			}
		},
	}
	wordBody = kind{
		name: "word-body", what: "a frame with a common body", law: "STOMP-BODY-014", basics: []string{"text", "reinterpretable-body"},
		word: drawValue, apply: func(d *draft, e edit) { d.body = cmp.Or(e.Word, "word") },
	}
	typedBody = kind{
		name: "typed-body", what: "a frame whose body fits its content-type", law: "STOMP-BODY-014", basics: []string{"content-type", "text", "reinterpretable-body", "word-body"},
		word: func(_ *words.Dictionary, r *rand.Rand) (name, word string) {
			c := words.DrawContent(r)
			return c.Type, c.Body
		},
		apply: func(d *draft, e edit) {
			d.typed = words.Content{Type: e.Name, Body: e.Word}
			if e.Word == "" {
				d.typed = words.Content{Type: "text/plain", Body: "word"}
			}
		},
	}
)

func drawValue(d *words.Dictionary, r *rand.Rand) (name, word string) { return "", d.Value(r) }

// drawHeader draws names in lower case, since capitals are a kind of their own.
func drawHeader(d *words.Dictionary, r *rand.Rand) (name, word string) {
	if name, ok := d.UserWord(r); ok && !monitor.IsServerHeader(name) {
		return strings.ToLower(name), "1"
	}
	if r.IntN(3) == 0 {
		return grammar.NameWord(d, r), "1"
	}
	h := words.DrawHeader(r)
	return strings.ToLower(h.Name), h.Value
}

func (k kind) inHeader() bool { return slices.Contains(k.basics, "header") }

// wordsAtOnce is how many edits of the kind are drawn together. A frame has room for several headers, and there are many words to try.
func (k kind) wordsAtOnce() int {
	if k.inHeader() {
		return 3
	}
	return 1
}

// takes leaves out the characters that other kinds are about, so that their defects get no second name.
func (k kind) takes(name, word string) bool {
	if !k.inHeader() {
		word = strings.ReplaceAll(word, ":", "")
	}
	return codec.Carries("1.0", name) && codec.Carries("1.0", word)
}

func (k kind) drawWord(d *words.Dictionary, r *rand.Rand) (name, word string) {
	for {
		if name, word = k.word(d, r); k.takes(name, word) {
			return name, word
		}
	}
}
