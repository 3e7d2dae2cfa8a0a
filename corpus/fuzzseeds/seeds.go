// Package fuzzseeds holds the byte streams with which STOMP decoders and SSE parsers are fuzzed.
//
// It serves Assay's fuzz helpers, and imports only the standard library, so that go test -fuzz has little to compile. Other programs
// call corpus.Seeds.
package fuzzseeds

import (
	"bytes"
	"cmp"
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// The streams of the corpus's vectors, as one Go string a line. They are copied here since loading the vectors takes a YAML parser and
// the catalogue of laws. go test ./corpus -run TestSeedsHaveTheVectors -update-seeds writes the files.
var (
	//go:embed vectors_stomp.txt
	stompVectors string
	//go:embed vectors_sse.txt
	sseVectors string
)

var protocols = map[string]struct {
	vectors   string
	spellings []string
	sizes     func() []string
}{
	"stomp": {stompVectors, stompSpellings, stompSizes},
	"sse":   {sseVectors, sseSpellings, sseSizes},
}

// All returns the distinct seeds of "stomp" or "sse", shortest first.
func All(protocol string) (seeds [][]byte, err error) {
	p, known := protocols[protocol]
	if !known {
		return nil, fmt.Errorf("seeds: %q is neither stomp nor sse", protocol)
	}
	for line := range strings.Lines(p.vectors) {
		stream, err := strconv.Unquote(strings.TrimSpace(line))
		if err != nil {
			return nil, fmt.Errorf("seeds: the vector %s: %w", strings.TrimSpace(line), err)
		}
		seeds = append(seeds, []byte(stream))
	}
	for _, s := range slices.Concat(p.spellings, p.sizes()) {
		seeds = append(seeds, []byte(s))
	}
	slices.SortFunc(seeds, func(a, b []byte) int { return cmp.Or(len(a)-len(b), bytes.Compare(a, b)) })
	return slices.CompactFunc(seeds, bytes.Equal), nil
}

// IsSpelling reports whether a seed is one of the few dozen that are written in unusual but legal ways. They are short and valid, and
// together they use the whole grammar, so they are the best ones to mutate.
func IsSpelling(protocol string, seed []byte) bool {
	return slices.ContainsFunc(protocols[protocol].spellings, func(s string) bool { return s == string(seed) })
}
