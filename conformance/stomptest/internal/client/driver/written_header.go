package driver

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// EncodingLaws are what the encoding of headers is judged by: by the version, EncodingLaw.
var EncodingLaws = []string{"STOMP-ESC-005", "STOMP-ESC-006", "STOMP-ESC-010"}

// EncodingLaw returns the law of how a version writes headers.
func EncodingLaw(version string) string {
	return map[string]string{"1.0": "STOMP-ESC-010", "1.1": "STOMP-ESC-006", "1.2": "STOMP-ESC-005"}[version]
}

func HeaderNamed(f *wire.Frame, name string) bool {
	_, ok := f.Lookup(name)
	return ok
}

// Writes checks how a received frame has a header on the wire: by the one spelling that the case's version has for it.
func (c *T) Writes(f *wire.Frame, law, name, value string) {
	got, ok := HeaderAsWritten(f, name, c.Version())
	if !ok {
		c.Holds(false, c.SentHeader(f, name, value), law, "the header is in the frame, as the version writes it",
			conformance.EscapeMax([]byte(Spelled(name, c.Version())+":"+Spelled(value, c.Version())), 200), conformance.EscapeMax(f.Raw, 300))
		return
	}
	c.Matches(c.SentHeader(f, name, value), law, "header "+conformance.EscapeMax([]byte(name), 60)+" is written as the version writes it", Spelled(value, c.Version()), got)
}

// Spelled writes a header name or value as a version does.
func Spelled(text, version string) string {
	if version == "1.0" {
		return text
	}
	return wire.Escape(text, version)
}

// HeaderAsWritten returns what stands behind the colon of the first header line whose name is spelled that way.
func HeaderAsWritten(f *wire.Frame, name, version string) (value string, ok bool) {
	head, _, _ := strings.Cut(strings.ReplaceAll(string(f.Raw), "\n\r\n", "\n\n"), "\n\n")
	for _, line := range strings.Split(head, "\n")[1:] {
		if version == "1.2" {
			line = strings.TrimSuffix(line, "\r")
		}
		if value, ok = strings.CutPrefix(line, Spelled(name, version)+":"); ok {
			return value, true
		}
	}
	return "", false
}
