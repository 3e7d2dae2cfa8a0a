package dial

import (
	"errors"
	"net/textproto"
	"regexp"
	"strings"

	"github.com/assay/assay/conformance/internal/text/mask"
)

// A handshakeError masks the URL of a redirect and the header lines that net/http quotes. No transcript has them, so the masker of the
// run does not know their tokens.
type handshakeError struct{ cause error }

var quotation = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

func (e handshakeError) Error() string {
	text := e.cause.Error()
	if malformed, ok := errors.AsType[textproto.ProtocolError](e.cause); ok {
		text = strings.Replace(text, malformed.Error(), "the answer has a malformed header line", 1)
	}
	return quotation.ReplaceAllStringFunc(text, func(quoted string) string {
		if !strings.ContainsAny(quoted, "/?#") {
			return quoted
		}
		return `"` + mask.Location(quoted[1:len(quoted)-1]) + `"`
	})
}

func (e handshakeError) Unwrap() error { return e.cause }
