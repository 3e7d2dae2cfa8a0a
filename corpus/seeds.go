package corpus

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
)

// maxSeed leaves out the vectors about the reference's size limits. Sizes are covered by seeds that are built for it.
const maxSeed = 4 << 10

// Seeds returns distinct byte streams of "stomp" or "sse" for fuzzers, shortest first: those of the vectors, legal but unusual
// spellings, and sizes around the usual buffer sizes, up to a little over 1 MiB.
func Seeds(protocol string) (seeds [][]byte, err error) {
	var built []string
	switch protocol {
	case "stomp":
		var vectors []StompVector
		vectors, err = StompVectors()
		built = slices.Concat(stompSpellings, stompSizes())
		for _, v := range vectors {
			seeds = append(seeds, v.Stream())
		}
	case "sse":
		var vectors []EventbusVector
		vectors, err = EventbusVectors()
		built = slices.Concat(sseSpellings, sseSizes())
		for _, v := range vectors {
			seeds = append(seeds, v.Stream())
		}
	default:
		err = fmt.Errorf("seeds: %q is neither stomp nor sse", protocol)
	}
	seeds = slices.DeleteFunc(seeds, func(s []byte) bool { return len(s) == 0 || len(s) > maxSeed })
	for _, s := range built {
		seeds = append(seeds, []byte(s))
	}
	slices.SortFunc(seeds, func(a, b []byte) int { return cmp.Or(len(a)-len(b), bytes.Compare(a, b)) })
	return slices.CompactFunc(seeds, bytes.Equal), err
}
