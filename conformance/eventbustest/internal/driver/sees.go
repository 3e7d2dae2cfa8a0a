package driver

import (
	"slices"

	"github.com/assay/assay/conformance/eventbustest/internal/symptom"
	"github.com/assay/assay/model/eventbusmodel"
)

// Sees breaks law unless the items are those that want tells in the notation of Items.String, as in
// "ring_evicted 3..5 replay_complete parked".
func (b *T) Sees(law, reason string, got Items, want string) bool {
	wanted, seen := Tokens(want), Tokens(got.String())
	same := slices.Equal(wanted, seen)
	if !same {
		b = b.showing(law, wanted, seen)
	}
	return b.Check(same, law, reason, want, got.String())
}

// SeesIDs breaks a law of the caps unless the items have the events with these ids.
func (b *T) SeesIDs(law, reason string, got Items, want []int64) bool {
	end := slices.IndexFunc(got.Frames, func(f *Frame) bool { return f.Type() == eventbusmodel.TypeReplayComplete })
	replayed := Items{Frames: got.Frames[:end+1]}.IDs()
	switch {
	case len(replayed) > len(want) || !slices.Equal(replayed, want[:len(replayed)]):
		b = b.as(lawOfReplays)
	case len(got.Of(eventbusmodel.TypeEvicted)) == 0 && got.State != StateDone && len(got.IDs()) <= len(want):
		b = b.as(lawOfDelivery)
	}
	return b.Equal(law, reason, want, got.IDs())
}

// The laws whose symptoms name the parts of a stream.
const (
	lawOfReplays   = "EVENTBUS-RING-001"
	lawOfDelivery  = "EVENTBUS-PUBLISH-006"
	lawOfWarnings  = "EVENTBUS-WARN-001"
	lawOfEvictions = "EVENTBUS-QUEUE-001"
)

func (b *T) as(law string) *T { return b.As(symptom.ByLaw()[law]) }

// showing returns a T whose findings are named after the part in which two streams differ. A case that fills a queue expects a
// replay, events, a warning and an eviction on the way, whichever of them its own law is about.
func (b *T) showing(law string, want, seen []string) *T {
	unwarned := func(tokens []string) []string {
		return slices.DeleteFunc(slices.Clone(tokens), func(token string) bool { return token == eventbusmodel.TypeWarning })
	}
	replay := func(tokens []string) []string {
		return tokens[:slices.Index(tokens, eventbusmodel.TypeReplayComplete)+1]
	}
	evicted, due := slices.Contains(seen, eventbusmodel.TypeEvicted), slices.Contains(want, eventbusmodel.TypeEvicted)
	symptoms := symptom.ByLaw()
	aboutCaps := symptoms[law] == symptoms[lawOfEvictions] || symptoms[law] == symptoms[lawOfWarnings]
	switch {
	case slices.Equal(unwarned(want), unwarned(seen)):
		return b.as(lawOfWarnings)
	case evicted != due && (evicted || !slices.Contains(seen, StateDone)):
		return b.as(lawOfEvictions)
	case aboutCaps && !slices.Equal(unwarned(replay(want)), unwarned(replay(seen))):
		return b.as(lawOfReplays)
	case aboutCaps && !evicted && !due:
		return b.as(lawOfDelivery)
	}
	return b
}
