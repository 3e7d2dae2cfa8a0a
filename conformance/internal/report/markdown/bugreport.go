package markdown

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/view"
)

// BugReport writes a defect as Markdown for an issue tracker.
func BugReport(t *view.Target, d view.Defect) string {
	if d.Python == "" {
		return evidenceText(t, d)
	}
	d.Command = "" // the maintainer needs no Assay
	fence := fenceFor([]string{d.Python})
	does := "shows it"
	if t.ServedProtocol() != "" {
		does = "plays the server"
	}
	return fmt.Sprintf("%s\nThis script %s, with Python's standard library alone:\n\n%spython\n%s%[3]s\n", evidenceText(t, d), does, fence, d.Python)
}

func evidenceText(t *view.Target, d view.Defect) string {
	lines := []string{"expected: " + plain.Short(d.Expected, 600), "seen:     " + plain.Short(d.Seen, 600), ""}
	if d.Effect != "" {
		lines = slices.Insert(lines, 0, "effect: "+d.Effect)
	}
	if d.Exception != "" {
		lines = slices.Insert(lines, 0, "the library says: "+d.Exception)
	}
	width := 0
	for _, s := range d.Exchange {
		width = max(width, len(s.Conn))
	}
	for _, s := range d.Exchange {
		lines = append(lines, s.Plain(width)...)
	}
	if d.Output != nil {
		lines = append(append(lines, "", "its last output:"), plain.Quoted(d.Output)...)
	}
	if d.Command != "" {
		lines = append(lines, "", d.Command)
	}
	fence := fenceFor(lines)
	return fmt.Sprintf("**%s**\n\n%s (%s)\n\nRule: %s (%s) %s\n\n%s\n%s\n%s\n", escape(d.Headline), escape(cmp.Or(t.Header.Software, t.Label)), escape(d.Scope()),
		escape(plain.Short(d.Rule, maxMarkdownField)), escape(d.LawLine()), d.Link, fence, strings.Join(lines, "\n"), fence)
}
