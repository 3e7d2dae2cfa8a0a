package wire

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
)

// A Verbatim is raw bytes that Encode copies into a message unchanged.
type Verbatim []byte

// The CBOR major types that messages use.
const (
	majorUint  = 0
	majorBytes = 2
	majorText  = 3
	majorArray = 4
	MajorMap   = 5
)

// Encode returns the deterministic encoding of v (SUBSTRATE-CODEC-002). It supports uint64, int, string, []byte, bool, []any,
// map[string]any and Verbatim.
func Encode(v any) []byte { return appendValue(nil, v) }

func appendValue(dst []byte, v any) []byte {
	switch v := v.(type) {
	case uint64:
		return AppendHead(dst, majorUint, v)
	case int:
		return AppendHead(dst, majorUint, uint64(v))
	case string:
		return append(AppendHead(dst, majorText, uint64(len(v))), v...)
	case []byte:
		return append(AppendHead(dst, majorBytes, uint64(len(v))), v...)
	case bool:
		if v {
			return append(dst, 0xf5)
		}
		return append(dst, 0xf4)
	case []any:
		dst = AppendHead(dst, majorArray, uint64(len(v)))
		for _, x := range v {
			dst = appendValue(dst, x)
		}
		return dst
	case map[string]any:
		pairs := make([][2][]byte, 0, len(v))
		for key, x := range v {
			pairs = append(pairs, [2][]byte{Encode(key), Encode(x)})
		}
		slices.SortFunc(pairs, func(a, b [2][]byte) int { return bytes.Compare(a[0], b[0]) })
		return AppendPairs(dst, pairs)
	case Verbatim:
		return append(dst, v...)
	default:
		panic(fmt.Sprintf("no message has a %T", v))
	}
}

// AppendPairs writes a map in the order given.
func AppendPairs(dst []byte, pairs [][2][]byte) []byte {
	dst = AppendHead(dst, MajorMap, uint64(len(pairs)))
	for _, p := range pairs {
		dst = append(append(dst, p[0]...), p[1]...)
	}
	return dst
}

// AppendHead appends the head of a CBOR item in its shortest form.
func AppendHead(dst []byte, major byte, n uint64) []byte {
	switch {
	case n < 24:
		return append(dst, major<<5|byte(n))
	case n < 1<<8:
		return append(dst, major<<5|24, byte(n))
	case n < 1<<16:
		return binary.BigEndian.AppendUint16(append(dst, major<<5|25), uint16(n))
	case n < 1<<32:
		return binary.BigEndian.AppendUint32(append(dst, major<<5|26), uint32(n))
	default:
		return binary.BigEndian.AppendUint64(append(dst, major<<5|27), n)
	}
}
