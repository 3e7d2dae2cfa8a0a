package view

import (
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/result"
)

func TestTheTableOfSettingsTellsPairsThatHaveNotMetFromThoseThatCannot(t *testing.T) {
	page := TabulateSettings(tidySettings([]result.Setting{
		{Name: "a", Sessions: 5, Met: map[string]int{"b": 2, "c": 0}},
		{Name: "b", Sessions: 3, Met: map[string]int{"a": 2}},
		{Name: "refused", NotUsed: "the broker refuses it"},
		{Name: "c", Sessions: 1, Met: map[string]int{"a": 0}},
	}))
	var rows []string
	for _, row := range page.Rows {
		rows = append(rows, strings.Join(row.Cells, ","))
	}
	if !slices.Equal(rows, []string{"5,2,0", "2,3,", "0,,1"}) || !strings.HasSuffix(page.Line, "3 used, and 1 of 2 pairs have met") || len(page.NotUsed) != 1 {
		t.Errorf("%+v", page)
	}
}
