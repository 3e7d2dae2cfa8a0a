package view

import (
	"fmt"
	"strconv"

	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/conformance/result"
)

// maxSettings bounds a table whose size is the square of it.
const maxSettings = 100

func tidySettings(all []result.Setting) (tidied []result.Setting) {
	clean := func(text string) string { return plain.Short(oneline.Safe(text), 200) }
	for _, s := range all[:min(len(all), maxSettings)] {
		out := result.Setting{Name: clean(s.Name), Sessions: s.Sessions, NotUsed: clean(s.NotUsed), Met: map[string]int{}}
		for partner, n := range s.Met {
			out.Met[clean(partner)] = n
		}
		tidied = append(tidied, out)
	}
	return tidied
}

// A SettingsTable says which pairs of settings have met in a campaign.
type SettingsTable struct {
	Line    string
	Rows    []SettingsRow
	NotUsed []string
}

// A SettingsRow counts the sessions in which one setting has met each of the others.
type SettingsRow struct {
	Number int
	Name   string
	Cells  []string // by row
}

// TabulateSettings returns nil for a campaign without settings.
func TabulateSettings(all []result.Setting) *SettingsTable {
	if len(all) == 0 {
		return nil
	}
	page := &SettingsTable{}
	var used []result.Setting
	for _, s := range all {
		if s.NotUsed == "" {
			used = append(used, s)
		} else {
			page.NotUsed = append(page.NotUsed, s.Name+": "+s.NotUsed)
		}
	}
	possible, met := 0, 0
	for i, s := range used {
		row := SettingsRow{Number: i + 1, Name: s.Name, Cells: make([]string, len(used))}
		row.Cells[i] = strconv.Itoa(s.Sessions)
		for j, other := range used {
			n, canMeet := s.Met[other.Name]
			if canMeet {
				row.Cells[j] = strconv.Itoa(n)
			}
			if canMeet && j < i {
				possible, met = possible+1, met+min(n, 1)
			}
		}
		page.Rows = append(page.Rows, row)
	}
	page.Line = fmt.Sprintf("Settings that should change nothing: %d used, and %d of %s have met", len(used), met, plain.Count(possible, "pair"))
	return page
}
