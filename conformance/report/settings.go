package report

import (
	"fmt"
	"strconv"

	"github.com/assay/assay/conformance/result"
)

// maxSettings bounds a table whose size is the square of it.
const maxSettings = 100

func tidySettings(all []result.Setting) (tidied []result.Setting) {
	clean := func(text string) string { return short(Line(text), 200) }
	for _, s := range all[:min(len(all), maxSettings)] {
		out := result.Setting{Name: clean(s.Name), Sessions: s.Sessions, NotUsed: clean(s.NotUsed), Met: map[string]int{}}
		for partner, n := range s.Met {
			out.Met[clean(partner)] = n
		}
		tidied = append(tidied, out)
	}
	return tidied
}

// pageSettings says which pairs of settings have met in a campaign.
type pageSettings struct {
	Line    string
	Rows    []pageSetting
	NotUsed []string
}

type pageSetting struct {
	Number int
	Name   string
	Cells  []string // by row
}

// settingsTable returns nil for a campaign without settings.
func settingsTable(all []result.Setting) *pageSettings {
	if len(all) == 0 {
		return nil
	}
	page := &pageSettings{}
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
		row := pageSetting{Number: i + 1, Name: s.Name, Cells: make([]string, len(used))}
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
	page.Line = fmt.Sprintf("Settings that should change nothing: %d used, and %d of %s have met", len(used), met, count(possible, "pair"))
	return page
}
