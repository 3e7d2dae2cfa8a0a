// Package lawtable lists laws with the evidence for each, for assay laws.
package lawtable

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec"
)

// lawEntry is a law and what covers it, as JSON.
type lawEntry struct {
	ID        string              `json:"id"`
	Protocol  string              `json:"protocol"`
	Group     string              `json:"group"`
	Role      string              `json:"role"`
	Level     string              `json:"level"`
	Basis     string              `json:"basis"`
	Versions  []string            `json:"versions,omitempty"`
	Since     string              `json:"since,omitempty"`
	Kind      string              `json:"kind,omitempty"`
	Decision  bool                `json:"decision,omitempty"`
	Title     string              `json:"title"`
	Statement string              `json:"statement"`
	Source    string              `json:"source"`
	Check     string              `json:"check"`
	Notes     string              `json:"notes,omitempty"`
	Withdrawn string              `json:"withdrawn,omitempty"`
	Coverage  map[string][]string `json:"coverage"`
	Decided   bool                `json:"decided"`
	Proven    bool                `json:"proven"`
	Monitored bool                `json:"monitored"`
}

func entryOf(l spec.Law, coverage *conformance.Coverage) lawEntry {
	e := lawEntry{
		ID: l.ID, Protocol: l.Protocol, Group: l.Group, Role: l.Role, Level: string(l.Level), Basis: string(l.Basis),
		Versions: l.Versions, Since: l.Since, Kind: l.Kind, Decision: l.Decision, Title: l.Title, Statement: l.Statement, Source: l.Source,
		Check: l.Check, Notes: l.Notes, Withdrawn: l.Withdrawn, Coverage: map[string][]string{}, Decided: coverage.Decided(l.ID), Proven: coverage.Proven(l.ID),
		Monitored: Monitored(l, coverage),
	}
	for _, kind := range conformance.Kinds() {
		e.Coverage[kind] = append([]string{}, coverage.Where(l.ID, kind)...)
	}
	return e
}

// Print lists laws in the format terminal, json or md; with matrix also the count of each kind of evidence.
func Print(w io.Writer, format string, matrix bool, laws []spec.Law, coverage *conformance.Coverage) error {
	if format == "json" {
		entries := make([]lawEntry, len(laws))
		for i, l := range laws {
			entries[i] = entryOf(l, coverage)
		}
		enc := json.NewEncoder(w)
		enc.SetIndent("", "  ")
		return enc.Encode(entries)
	}
	t := table.NewWriter()
	header := table.Row{"law", "role", "level", "basis", "versions", "title"}
	if matrix {
		for _, kind := range conformance.Kinds() {
			header = append(header, kind)
		}
	} else {
		header = append(header, "monitored")
	}
	t.AppendHeader(header)
	for _, l := range laws {
		row := table.Row{l.ID, l.Role, l.Level, l.Basis, strings.Join(l.Versions, " "), l.Title}
		if matrix {
			for _, kind := range conformance.Kinds() {
				row = append(row, count(len(coverage.Where(l.ID, kind))))
			}
		} else if Monitored(l, coverage) {
			row = append(row, "yes")
		} else {
			row = append(row, "-")
		}
		t.AppendRow(row)
	}
	if matrix {
		footer := table.Row{fmt.Sprintf("%d laws", len(laws)), "", "", "", "", "covered"}
		for _, kind := range conformance.Kinds() {
			n := 0
			for _, l := range laws {
				if len(coverage.Where(l.ID, kind)) > 0 {
					n++
				}
			}
			footer = append(footer, n)
		}
		t.AppendFooter(footer)
	}
	style := table.StyleLight
	style.Format.Header, style.Format.Footer = text.FormatDefault, text.FormatDefault
	style.Options = table.OptionsNoBordersAndSeparators
	t.SetStyle(style)
	out := t.Render()
	if format == "md" {
		out = t.RenderMarkdown()
	}
	_, err := fmt.Fprintln(w, out)
	return err
}

func count(n int) string {
	if n == 0 {
		return "-"
	}
	return fmt.Sprint(n)
}

// PrintLaw shows one law in full with everything that decides it.
func PrintLaw(w io.Writer, l spec.Law, coverage *conformance.Coverage) {
	fmt.Fprintf(w, "%s  %s\n", l.ID, l.Title)
	for _, f := range []struct{ name, value string }{
		{"protocol", l.Protocol},
		{"role", l.Role},
		{"level", string(l.Level)},
		{"basis", l.Basis.Describe()},
		{"versions", strings.Join(l.Versions, ", ")},
		{"since", l.Since},
		{"kind", l.Kind},
		{"withdrawn", l.Withdrawn},
		{"statement", l.Statement},
		{"source", l.Source},
		{"check", l.Check},
		{"notes", l.Notes},
	} {
		if f.value != "" {
			printField(w, f.name, strings.Split(text.WrapSoft(f.value, lawWidth), "\n"))
		}
	}
	if l.Decision {
		printField(w, "decision", []string{"of this project, where the source is silent"})
	}
	for _, kind := range conformance.Kinds() {
		where := coverage.Where(l.ID, kind)
		printField(w, kind, append([]string{fmt.Sprint(len(where))}, where...))
	}
}

// lawWidth is the width of the text of a law, in columns.
const lawWidth = 88

// printField shows a name and, in a column of their own beside it, the lines of its value.
func printField(w io.Writer, name string, lines []string) {
	for i, line := range lines {
		if i > 0 {
			name = ""
		}
		fmt.Fprintln(w, strings.TrimRight(fmt.Sprintf("  %-10s  %s", name, line), " "))
	}
}
