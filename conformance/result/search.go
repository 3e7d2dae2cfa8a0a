package result

// A Search says what a campaign has explored.
type Search struct {
	Seconds    float64 `json:"s"`            // spent searching
	Confirming float64 `json:"confirming_s"` // spent on shrinking, confirming and explaining findings, beyond that
	Rounds     int     `json:"rounds"`
	Sessions   int     `json:"sessions,omitempty"` // of the generators that count them
	// Growth has the coverage at each time when it grew, or at a sample of those times. It is empty if no generator measures any.
	Growth []Growth `json:"growth,omitempty"`
	// Unreached are the situations that the generators aim at, and that no session has come to.
	Unreached []string `json:"unreached,omitempty"`
	// Settings are those that should change nothing, and that the generators add to sessions.
	Settings []Setting `json:"settings,omitempty"`
}

// A Setting says how far a campaign has tried one that should change nothing.
type Setting struct {
	Name     string `json:"name"`
	Sessions int    `json:"sessions"`
	// Met has an entry for each setting that a session can have beside it, with the number of sessions that did.
	Met map[string]int `json:"met,omitempty"`
	// NotUsed says why no session gets it.
	NotUsed string `json:"not_used,omitempty"`
}

// A Growth is the coverage of a campaign at one time.
type Growth struct {
	Seconds  float64 `json:"s"` // of searching
	Coverage int     `json:"coverage"`
}

// Latest returns the coverage that the campaign has reached, and when.
func (s Search) Latest() Growth {
	if len(s.Growth) == 0 {
		return Growth{}
	}
	return s.Growth[len(s.Growth)-1]
}
