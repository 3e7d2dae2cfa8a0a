package corpus

import "github.com/assay/assay/corpus/fuzzseeds"

// Seeds returns distinct byte streams of "stomp" or "sse" for fuzzers, shortest first: those of the vectors, legal but unusual
// spellings, and sizes around the usual buffer sizes, up to a little over 1 MiB.
func Seeds(protocol string) (seeds [][]byte, err error) { return fuzzseeds.All(protocol) }
