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
