package report

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/result"
)

// maxUnreached is how many situations that no session came to a report lists.
const maxUnreached = 200

// Explored says in a few words how far a campaign has come.
func Explored(s conformance.Search) string {
	played := count(s.Rounds, "round")
	if s.Sessions > 0 {
		played = fmt.Sprintf("%s (%.0f/s)", count(s.Sessions, "session"), float64(s.Sessions)/max(s.Seconds, 1))
	}
	if latest := s.Latest(); latest.Coverage > 0 {
		return fmt.Sprintf("%s, %s reached, the last new one at %.0f s", played, count(latest.Coverage, "situation"), latest.Seconds)
	}
	return played
}

// tidySearch returns s with every text cleaned, every list bounded and every number finite.
func tidySearch(s *conformance.Search) *conformance.Search {
	if s == nil {
		return nil
	}
	out := &conformance.Search{Seconds: finite(s.Seconds), Confirming: finite(s.Confirming), Rounds: s.Rounds, Sessions: s.Sessions}
	for _, g := range s.Growth[max(0, len(s.Growth)-maxRecords):] {
		out.Growth = append(out.Growth, result.Growth{Seconds: finite(g.Seconds), Coverage: g.Coverage})
	}
	for _, situation := range s.Unreached {
		out.Unreached = append(out.Unreached, short(Line(situation), 200))
	}
	out.Settings = tidySettings(s.Settings)
	return out
}

// fuzzed reports whether all runs of the target are campaigns.
func (t *Target) fuzzed() bool { return len(t.Runs) > 0 && len(searchLines(t)) == len(t.Runs) }

// searchLines returns one for each campaign.
func searchLines(t *Target) (lines []string) {
	for _, r := range t.Runs {
		if r.Search != nil {
			lines = append(lines, searchLine(*r.Search))
		}
	}
	return lines
}

func searchLine(s conformance.Search) string {
	line := fmt.Sprintf("Searched for %.0f s: %s.", s.Seconds, Explored(s))
	// A round with a finding counts as confirming, and a campaign may have had no other.
	inseparable := s.Seconds < 0.5 && s.Confirming >= 1
	if inseparable {
		s.Seconds += s.Confirming
		line = fmt.Sprintf("Searched for %.0f s, with confirming: %s.", s.Seconds, Explored(s))
	}
	if len(s.Unreached) > 0 {
		line += " Never reached: " + count(len(s.Unreached), "situation") + "."
	}
	if s.Confirming >= 1 && !inseparable {
		line += fmt.Sprintf(" Finishing sessions and confirming took %.0f s more.", s.Confirming)
	}
	return line
}

// A pageSearch is a campaign: its coverage over time, in a box of 1000 by 100, and what it has not reached.
type pageSearch struct {
	Line, Points, More string
	Ticks, Unreached   []string
	Levels             []int // of the y-axis, from the top
	Settings           *pageSettings
}

func searches(t *Target) (all []pageSearch) {
	for _, r := range t.Runs {
		s := r.Search
		if s == nil {
			continue
		}
		page := pageSearch{Line: searchLine(*s), Unreached: s.Unreached[:min(len(s.Unreached), maxUnreached)], Settings: settingsTable(s.Settings)}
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
