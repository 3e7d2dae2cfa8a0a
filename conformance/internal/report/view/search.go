package view

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/conformance/result"
)

// Explored says in a few words how far a campaign has come.
func Explored(s conformance.Search) string {
	played := plain.Count(s.Rounds, "round")
	if s.Sessions > 0 {
		played = fmt.Sprintf("%s (%.0f/s)", plain.Count(s.Sessions, "session"), float64(s.Sessions)/max(s.Seconds, 1))
	}
	if latest := s.Latest(); latest.Coverage > 0 {
		return fmt.Sprintf("%s, %s reached, the last new one at %.0f s", played, plain.Count(latest.Coverage, "situation"), latest.Seconds)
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
		out.Unreached = append(out.Unreached, plain.Short(oneline.Safe(situation), 200))
	}
	out.Settings = tidySettings(s.Settings)
	return out
}

// Fuzzed reports whether all runs of the target are campaigns.
func (t *Target) Fuzzed() bool { return len(t.Runs) > 0 && len(SearchLines(t)) == len(t.Runs) }

// SearchLines returns one for each campaign.
func SearchLines(t *Target) (lines []string) {
	for _, r := range t.Runs {
		if r.Search != nil {
			lines = append(lines, SearchLine(*r.Search))
		}
	}
	return lines
}

// SearchLine says how long a campaign has searched and how far it has come.
func SearchLine(s conformance.Search) string {
	line := fmt.Sprintf("Searched for %.0f s: %s.", s.Seconds, Explored(s))
	// A round with a finding counts as confirming, and a campaign may have had no other.
	inseparable := s.Seconds < 0.5 && s.Confirming >= 1
	if inseparable {
		s.Seconds += s.Confirming
		line = fmt.Sprintf("Searched for %.0f s, with confirming: %s.", s.Seconds, Explored(s))
	}
	if len(s.Unreached) > 0 {
		line += " Never reached: " + plain.Count(len(s.Unreached), "situation") + "."
	}
	if s.Confirming >= 1 && !inseparable {
		line += fmt.Sprintf(" Finishing sessions and confirming took %.0f s more.", s.Confirming)
	}
	return line
}
