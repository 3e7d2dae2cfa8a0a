package cases

import (
	"bytes"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

var (
	untyped   = wrong(conformance.SymptomMissing, "content-type", "Sends a body without content-type").For(inFrame).After(dropsType)
	notDigits = monitor.At("content-length:", wrong(conformance.SymptomMalformed, "content-length", "Sends a content-length with more than digits in it")).After(monitor.WrongLength)
	notUTF8   = harms(conformance.SymptomRecoded, "text", "Sends a text body that is not UTF-8 without naming a charset").After(monitor.CompareBody("é", "?"))
	dropsType = monitor.CompareHeader(wire.Header{Name: "content-type"}, wire.NewFrame("MESSAGE"), "1.2")
)

func bodyServerCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/body/server-content-length",
			Title:    "the content-length that a server sends is the number of octets of the body",
			Laws:     []string{"STOMP-BODY-008"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
				c := captureSession(s).needs(s, "content-length", hasHeader("content-length"))
				c.each(s, "STOMP-BODY-008", "content-length counts the octets of the body and nothing else", "digits", notDigits, func(f *wire.Frame) string {
					if v, ok := f.Lookup("content-length"); ok && strings.Trim(v, "0123456789") != "" {
						return fmt.Sprintf("content-length %q", v)
					}
					return ""
				})
				for _, p := range c.peers {
					// A count that is too large leaves a frame waiting whose NUL has come.
					rest := bytes.TrimRight(p.Reader.Buf, "\r\n")
					s.Means(p.Unreadable()).Check(!bytes.HasSuffix(rest, []byte{0}), "STOMP-BODY-008", "content-length counts the octets of the body and nothing else",
						"a frame that is whole at its NUL", conformance.EscapeMax(rest, 300))
				}
			}),
		},
		{
			ID:       "stomp/server/body/receipt-of-1.0",
			Title:    "a 1.0 RECEIPT has no body",
			Laws:     []string{"STOMP-BODY-015"},
			Versions: traits.Only10,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Receipts}},
			Run: check.Run(func(s *check.T) {
				captureSession(s).needs(s, "RECEIPT", wire.Is("RECEIPT"))
			}),
		},
		{
			ID:       "stomp/server/body/server-content-type",
			Title:    "a content-type that a 1.2 server sends is a MIME type",
			Laws:     []string{"STOMP-HDR-014"},
			Versions: traits.Only12,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
				captureSession(s).needs(s, "content-type", hasHeader("content-type")).each(s, "STOMP-HDR-014", "a content-type holds a MIME type", "type/subtype", monitor.BadContentType, func(f *wire.Frame) string {
					if v, ok := f.Lookup("content-type"); ok && !monitor.IsMediaType(v) {
						return fmt.Sprintf("content-type %q", v)
					}
					return ""
				})
			}),
		},
		{
			ID:       "stomp/server/body/server-text-is-utf-8",
			Title:    "a body of a text type without charset is UTF-8",
			Laws:     []string{"STOMP-HDR-016"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
				captureSession(s).needs(s, "content-type", hasHeader("content-type")).each(s, "STOMP-HDR-016", "a text type implies UTF-8 unless a charset is named", "UTF-8", notUTF8, func(f *wire.Frame) string {
					v := f.Get("content-type")
					if strings.HasPrefix(v, "text/") && !strings.Contains(v, "charset") && !utf8.Valid(f.Body) {
						return f.String()
					}
					return ""
				})
			}),
		},
		{
			ID:       "stomp/server/body/server-types-its-bodies",
			Title:    "an ERROR with a body, and a MESSAGE whose SEND had a content-type, should carry content-type",
			Laws:     []string{"STOMP-BODY-007"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
				captureSession(s).each(s, "STOMP-BODY-007", "a frame with a body should carry its content-type", "content-type", untyped, func(f *wire.Frame) string {
					// A blank body belongs to the SEND that had neither a body nor a type. The cases about bodies report it.
					if _, ok := f.Lookup("content-type"); len(bytes.TrimSpace(f.Body)) > 0 && !ok {
						return f.String()
					}
					return ""
				})
			}),
		},
	}
}
