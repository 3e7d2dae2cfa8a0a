package html

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/result"
)

// maxUnreached is how many situations that no session came to a report lists.
const maxUnreached = 200

// A pageSearch is a campaign: its coverage over time, in a box of 1000 by 100, and what it has not reached.
type pageSearch struct {
	Line, Points, More string
	Ticks, Unreached   []string
	Levels             []int // of the y-axis, from the top
	Settings           *view.SettingsTable
}

func searches(t *view.Target) (all []pageSearch) {
	for _, r := range t.Runs {
		s := r.Search
		if s == nil {
			continue
		}
		page := pageSearch{Line: view.SearchLine(*s), Unreached: s.Unreached[:min(len(s.Unreached), maxUnreached)], Settings: view.TabulateSettings(s.Settings)}
		if more := len(s.Unreached) - maxUnreached; more > 0 {
			page.More = fmt.Sprintf("The result file lists %d more.", more)
		}
		if latest := s.Latest(); latest.Coverage > 0 {
			end := max(s.Seconds, latest.Seconds, 0.001)
			points := []string{"0,98"}
			for _, g := range append(s.Growth, result.Growth{Seconds: end, Coverage: latest.Coverage}) {
				points = append(points, fmt.Sprintf("%.0f,%.1f", 1000*g.Seconds/end, 98-96*float64(g.Coverage)/float64(latest.Coverage)))
			}
			page.Points, page.Ticks = strings.Join(points, " "), ticks(end)
			page.Levels = []int{latest.Coverage, latest.Coverage / 2, 0}
		}
		all = append(all, page)
	}
	return all
}
