package result

import (
	"strconv"

	"github.com/assay/assay/corpus"
)

// Escape formats p as printable ASCII, in the notation of the corpus: \n, \r, \t, \0 and \\ for those bytes, and \xNN for other
// non-printable bytes.
func Escape(p []byte) string { return corpus.Quote(p) }

// EscapeMax is like [Escape], but truncates p to limit bytes. If it does, it appends an ellipsis and the full length.
func EscapeMax(p []byte, limit int) string {
	if len(p) <= limit {
		return Escape(p)
	}
	return Escape(p[:limit]) + "… (" + strconv.Itoa(len(p)) + " octets)"
}
