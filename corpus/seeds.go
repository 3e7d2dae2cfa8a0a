package corpus

import (
	"bytes"
	"fmt"
	"slices"
)

// maxSeed leaves out the vectors about size limits, which would slow a fuzzer down.
const maxSeed = 4 << 10

// Seeds returns the distinct byte streams of the vectors of "stomp" or "sse", for fuzzers.
func Seeds(protocol string) (seeds [][]byte, err error) {
	switch protocol {
	case "stomp":
		var vectors []StompVector
		vectors, err = StompVectors()
		for _, v := range vectors {
			seeds = append(seeds, v.Stream())
		}
	case "sse":
		var vectors []EventbusVector
		vectors, err = EventbusVectors()
		for _, v := range vectors {
			seeds = append(seeds, v.Stream())
		}
	default:
		err = fmt.Errorf("seeds: %q is neither stomp nor sse", protocol)
	}
	seeds = slices.DeleteFunc(seeds, func(s []byte) bool { return len(s) == 0 || len(s) > maxSeed })
	slices.SortFunc(seeds, bytes.Compare)
	return slices.CompactFunc(seeds, bytes.Equal), err
}
