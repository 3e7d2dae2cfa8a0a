package gofuzz

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/files/oldid"
)

// tagLength gives 18 bits, so that the few dozen generators of a suite hardly ever share a tag.
const tagLength = 3

// tagOf returns the short name by which seeds name a generator. Go mutates that name like any other bytes, and the whole id would be hit
// in three inputs of four. Saved inputs hold tags, so a generator that gets another id has to keep answering to its old tag.
func tagOf(generator conformance.Instance) string {
	sum := sha256.Sum256([]byte(generator.ID()))
	return base64.RawURLEncoding.EncodeToString(sum[:])[:tagLength]
}

// cutName splits an input into the name of its generator and its steps. The name is a tag, or an id in today's form.
func cutName(input []byte) (name string, steps []byte) {
	line, steps, _ := bytes.Cut(input, []byte("\n"))
	return oldid.Current(string(line)), steps
}

// byName indexes generators by their ids and their tags.
func byName(generators []conformance.Instance) map[string]conformance.Instance {
	index := map[string]conformance.Instance{}
	for _, in := range generators {
		if other, taken := index[tagOf(in)]; taken && other.ID() != in.ID() {
			panic(in.ID() + " needs another id: it has the tag of " + other.ID())
		}
		index[in.ID()], index[tagOf(in)] = in, in
	}
	return index
}
