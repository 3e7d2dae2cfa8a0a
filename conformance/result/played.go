package result

// Played is what came of playing a recording of an application on a broker.
type Played struct {
	// Origin says that the broker calls itself as the one did on which the recording was made.
	Origin bool `json:"origin,omitempty"`
	// Messages counts those that were expected, and have come as they did for the application.
	Messages    int          `json:"messages"`
	Differences []Difference `json:"differences,omitempty"`
	// Unplayed says which parts were not played or not decided, and why.
	Unplayed []string `json:"unplayed,omitempty"`
	// LeftOut is what the recording says that it lacks of the traffic.
	LeftOut []string `json:"left_out,omitempty"`
	// Noticeable are those of LeftOut that the application could notice, so that a play which holds is no whole answer.
	Noticeable []string `json:"noticeable,omitempty"`
	// OtherTransport says that the application has used WebSocket, and the play has not.
	OtherTransport bool `json:"other_transport,omitempty"`
	// NotAdded are the headers that the original broker has added to its frames, and this one does not.
	NotAdded []string `json:"not_added,omitempty"`
	// OtherDestination is set in the results of releases up to c62bafb2, which took another destination in a MESSAGE for no difference.
	OtherDestination string `json:"other_destination,omitempty"`
	// UnknownOptions are the headers of SUBSCRIBE that no feature is about, so that a broker may ignore them unnoticed.
	UnknownOptions []string `json:"unknown_options,omitempty"`
	// Uses are the entries of a [Usage] for the recording's frames.
	Uses []string `json:"uses,omitempty"`
}

// A Difference is something that an application would notice on another broker.
type Difference struct {
	Kind     DifferenceKind `json:"kind"`
	Headline string         `json:"headline"`
	Line     int            `json:"line"` // of the step that does not hold
	// Steps are the fewest lines of the recording that were seen to show it. The last one does not hold.
	Steps []string `json:"steps"`
	Seen  string   `json:"seen"`
	// Headers are those among the steps that tell a broker what to do, and Uses the entries of a [Usage] for the steps.
	Headers []string `json:"headers,omitempty"`
	Uses    []string `json:"uses,omitempty"`
	// Needs are those of Headers without which the difference was seen not to show.
	Needs []string `json:"needs,omitempty"`
	// Instead is an edit with which the recording has held on this broker; empty if none is known.
	Instead string `json:"instead,omitempty"`
	// Advice says what the application has to check or do itself, if there is no such edit.
	Advice string `json:"advice,omitempty"`
	// Doubt says why the difference may not be the broker's doing. It is then an open question.
	Doubt string `json:"doubt,omitempty"`
}

// A DifferenceKind classifies a [Difference].
type DifferenceKind string

// The kinds.
const (
	DifferenceRefused    DifferenceKind = "refused"
	DifferenceAccepted   DifferenceKind = "accepted" // what was refused for the application
	DifferenceMissing    DifferenceKind = "missing"
	DifferenceExtra      DifferenceKind = "extra"
	DifferenceChanged    DifferenceKind = "changed"
	DifferenceOrder      DifferenceKind = "order"
	DifferenceEarly      DifferenceKind = "early"
	DifferenceUnanswered DifferenceKind = "unanswered"
	DifferenceIgnored    DifferenceKind = "ignored" // a header lacks its effect, which the recording has not needed
	DifferenceSharing    DifferenceKind = "sharing" // between more subscribers than the recording has
	DifferenceOther      DifferenceKind = "other"   // at a line that somebody has added
)

// WithTexts returns a copy in which change has seen each text.
func (p *Played) WithTexts(change func(string) string) *Played {
	if p == nil {
		return nil
	}
	all := func(texts []string) (changed []string) {
		for _, text := range texts {
			changed = append(changed, change(text))
		}
		return changed
	}
	out := &Played{
		Origin: p.Origin, Messages: p.Messages, Unplayed: all(p.Unplayed), LeftOut: all(p.LeftOut), Noticeable: all(p.Noticeable),
		OtherTransport: p.OtherTransport, NotAdded: all(p.NotAdded), OtherDestination: change(p.OtherDestination), Uses: all(p.Uses),
		UnknownOptions: all(p.UnknownOptions),
	}
	for _, d := range p.Differences {
		out.Differences = append(out.Differences, Difference{
			Kind: d.Kind, Headline: change(d.Headline), Line: d.Line, Steps: all(d.Steps), Seen: change(d.Seen), Headers: all(d.Headers), Uses: all(d.Uses),
			Needs: all(d.Needs), Instead: change(d.Instead), Advice: change(d.Advice), Doubt: change(d.Doubt),
		})
	}
	return out
}
