package monitor

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
)

// maxShown bounds what a finding shows of one line, in bytes.
const maxShown = 400

// maxRetry is the length beyond which the value of a retry field may be something else.
const maxRetry = 12

func clip(text string) string {
	if len(text) <= maxShown {
		return text
	}
	return text[:maxShown] + "..."
}

// show returns a line as a finding may show it. A line without a known name is usually data that has lost its prefix, so with
// Redact only the names of fields and a short value of retry are left.
func (m *Monitor) show(line []byte) string {
	name, value, isField := bytes.Cut(line, []byte(":"))
	known := strings.ToLower(strings.TrimSpace(string(name[:min(len(name), maxShown)])))
	switch {
	case !m.cfg.Redact, isField && string(name) == "retry" && len(value) <= maxRetry:
		return clip(string(line[:min(len(line), maxShown+1)]))
	case isField && len(name) < maxShown && (known == "" || slices.Contains(fieldNames, known)):
		return fmt.Sprintf("%s: (%d bytes left out)", name, len(bytes.TrimPrefix(value, []byte(" "))))
	}
	return fmt.Sprintf("(a line of %d bytes left out)", len(line))
}

// exchange returns the records of a finding: what matters of the request and of the head, and a part of the body.
func (s *Stream) exchange(shown string) []conformance.Record {
	head := strings.TrimSpace(fmt.Sprintf("%s %d %s", s.head.Protocol, s.head.Status, http.StatusText(s.head.Status))) + "\n"
	if s.head.ContentType != "" {
		head += "Content-Type: " + clip(s.head.ContentType) + "\n"
	}
	records := []conformance.Record{s.requestRecord(), s.record("<", head)}
	if shown != "" {
		records = append(records, s.record("<", shown))
	}
	if s.ending != traffic.Open {
		records = append(records, conformance.Record{Conn: s.Conn, Dir: "-", Text: "the response ends"})
	}
	return records
}

func (s *Stream) requestRecord() conformance.Record {
	text := s.Method + " " + clip(s.Path) + "\n"
	if s.LastEventID != "" {
		text += LastEventIDHeader + ": " + clip(s.LastEventID) + "\n"
	}
	return s.record(">", text)
}

func (s *Stream) record(direction, text string) conformance.Record {
	return conformance.Record{Conn: s.Conn, Dir: direction, Text: conformance.Escape([]byte(text)), Octets: len(text)}
}

// excerpt returns a little of a text around a place.
func excerpt(text string, at int) string {
	from, to := max(0, at-20), min(len(text), max(0, at-20)+80)
	part := strings.ToValidUTF8(text[from:to], "")
	if from > 0 {
		part = "…" + part
	}
	if to < len(text) {
		part += "…"
	}
	return part
}
