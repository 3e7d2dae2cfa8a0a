// Package badge writes a report as endpoints for badge services.
package badge

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/view"
)

// A badge is the endpoint form that badge services read.
type badge struct {
	SchemaVersion int    `json:"schemaVersion"`
	Label         string `json:"label"`
	Message       string `json:"message"`
	Color         string `json:"color"`
}

// Write writes the overall badge: the cases of every target together.
func Write(w io.Writer, m *view.Matrix) error {
	_, err := w.Write(mustJSON(overall(m)))
	return err
}

func overall(m *view.Matrix) badge {
	all, known := conformance.Counts{}, 0
	protocols := []string{}
	for _, t := range m.Targets {
		for _, c := range t.Cases {
			if c.Excuse != nil {
				known++
				continue
			}
			all[c.Verdict]++
		}
		if p := t.Header.Suite; p != "" && !strings.Contains(strings.Join(protocols, " "), p) {
			protocols = append(protocols, p)
		}
	}
	b := newBadge(strings.Join(append(protocols, "conformance"), " "), "case", all, known)
	switch exit := m.Exit(); {
	case b.Color == "red":
	case exit == conformance.ExitBroken || exit == conformance.ExitBaseline:
		b.Message, b.Color = "differs from the baseline", "red"
	case exit == conformance.ExitInconclusive && (b.Color == "brightgreen" || b.Color == "yellow"):
		b.Message, b.Color = "incomplete", "orange"
	}
	if slices.ContainsFunc(m.Targets, func(t *view.Target) bool { return t.Unread > 0 }) {
		b.Message += ", some traffic not read"
		if b.Color == "brightgreen" {
			b.Color = "yellow"
		}
	}
	return b
}

// Groups returns the file of a badge for each law group.
func Groups(m *view.Matrix) (out []view.File) {
	for _, g := range m.Groups() {
		c, known := conformance.Counts{}, 0
		for _, r := range m.Rows {
			if r.Group != g {
				continue
			}
			for _, cell := range r.Cells {
				if cell.Known {
					known++
					continue
				}
				c[cell.Verdict]++
			}
		}
		name := strings.ToLower(g)
		out = append(out, view.File{
			Name: "badges/" + name + ".json",
			Data: mustJSON(newBadge(strings.ReplaceAll(name, "-", " "), "law", c, known)),
		})
	}
	return out
}

// newBadge words counts so that nothing that was not decided can look green, and what is known to deviate looks neither
// green nor red; known ones are not among the counts.
func newBadge(label, thing string, c conformance.Counts, known int) badge {
	b := badge{SchemaVersion: 1, Label: label}
	decided := c[conformance.Pass] + c[conformance.Lax] + c[conformance.Info] + c[conformance.Fail]
	undecided := c[conformance.Inconclusive] + c[conformance.Blocked]
	switch {
	case c[conformance.Fail] > 0:
		b.Message, b.Color = fmt.Sprintf("%d of %s fail", c[conformance.Fail], plain.Count(decided, thing)), "red"
	case known > 0 && undecided == 0:
		b.Message, b.Color = fmt.Sprintf("%s held, %d known to deviate", plain.Count(decided-c[conformance.Lax], thing), known), "yellow"
		if lax := c[conformance.Lax]; lax > 0 {
			b.Message = fmt.Sprintf("%s held, %d lax, %d known to deviate", plain.Count(decided-lax, thing), lax, known)
		}
	case decided == 0 && undecided == 0:
		b.Message, b.Color = "not run", "lightgrey"
	case decided == 0:
		b.Message, b.Color = "inconclusive", "lightgrey"
	case undecided > 0:
		b.Message, b.Color = fmt.Sprintf("%d of %s undecided", undecided, plain.Count(decided+undecided, thing)), "orange"
	case c[conformance.Lax] > 0:
		b.Message, b.Color = fmt.Sprintf("%s held, %d lax", plain.Count(decided-c[conformance.Lax], thing), c[conformance.Lax]), "yellow"
	default:
		b.Message, b.Color = fmt.Sprintf("%s held", plain.Count(decided, thing)), "brightgreen"
	}
	return b
}

func mustJSON(v any) []byte {
	data, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		panic(fmt.Sprintf("report: a value of our own cannot be JSON: %v", err))
	}
	return append(data, '\n')
}
