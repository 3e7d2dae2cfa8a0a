package fuzzseeds

import (
	"strconv"
	"strings"
)

// seedSizes has the sizes of one seed in each row. A fuzzer spends equal time on each seed and large ones are slow, so neighbours
// share a seed. They ascend, so that a reader which stops at its limit has read all that is below it.
var seedSizes = [][]int{
	{255, 256, 257, 511, 512, 513, 1023, 1024, 1025, 2047, 2048, 2049},
	{4<<10 - 1, 4 << 10, 4<<10 + 1},
	{8<<10 - 1, 8 << 10, 8<<10 + 1},
	{16<<10 - 1, 16 << 10, 16<<10 + 1},
	{32<<10 - 1, 32 << 10, 32<<10 + 1},
	{64<<10 - 1, 64 << 10, 64<<10 + 1},
	{256<<10 + 100},
}

// largestSeed is past 1 MiB, the largest limit that is a common default.
const largestSeed = 1<<20 + 100

// bufferEdges are the stream offsets at which a reader is likely to refill its buffer.
var bufferEdges = []int{512, 1 << 10, 2 << 10, 4 << 10, 8 << 10, 16 << 10, 32 << 10, 64 << 10}

// offsetText returns n bytes that spell their own offsets, so that a piece that is lost, repeated or overwritten shows.
func offsetText(n int) string {
	b := make([]byte, 0, max(n, 0)+20)
	for len(b) < n {
		b = append(strconv.AppendInt(b, int64(len(b)), 10), "_abcdefghijklmnopqrstuvwxyz_"...)
	}
	return string(b[:max(n, 0)])
}

// fillWith returns n bytes of a repeated piece. With a piece of odd length, buffers of any power of two end at every place inside it.
func fillWith(piece string, n int) string {
	return offsetText(n%len(piece)) + strings.Repeat(piece, n/len(piece))
}

// sized joins the frames or events that unit makes of each size.
func sized(sizes []int, unit func(size int) string) string {
	var b strings.Builder
	for _, n := range sizes {
		b.WriteString(unit(n))
	}
	return b.String()
}

// acrossEdges returns a stream in which before ends, and after begins, at each of the bufferEdges. The space between is taken by
// small units that begin with open and finish with end, which keeps the stream within any reader's limits.
func acrossEdges(open, end, before, after string) string {
	var b strings.Builder
	for _, edge := range bufferEdges {
		for edge-b.Len() > 400 {
			b.WriteString(open + offsetText(200) + end)
		}
		b.WriteString(open)
		b.WriteString(offsetText(edge-b.Len()-len(before)) + before + after)
	}
	return b.String()
}
