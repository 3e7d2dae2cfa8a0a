package property

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/eventbustest/internal/symptom"
	"github.com/assay/assay/model/eventbusmodel"
)

// broken returns a finding. Its reason must not quote the sequence, since a campaign tells findings apart by it.
func broken(law, reason string, want, seen any) *conformance.Break {
	return &conformance.Break{Law: lawPrefix + law, Reason: reason, Expected: fmt.Sprint(want), Seen: fmt.Sprint(seen)}
}

// identical reports whether the target has written a frame exactly as the model does, which leaves nothing to parse or compare.
func identical(model eventbusmodel.Frame, seen *driver.Frame) bool {
	return reported(model) == string(seen.Raw)
}

// standsFor reports whether a frame is the one that the model has at its place, whatever its contents.
func standsFor(model eventbusmodel.Frame, seen *driver.Frame) bool {
	if !model.Synthetic() {
		return model.ID == seen.ID()
	}
	return model.Type == seen.Type() && (model.Type != eventbusmodel.TypeResync || model.Control.Reason == seen.DataText("reason"))
}

// compareItems compares what reading a subscription gave.
func compareItems(b *driver.T, sub subTrace, want Items, seen driver.Items) *conformance.Break {
	var differing []int
	inPlace := want.State == seen.State && len(want.Frames) == len(seen.Frames)
	for i := 0; inPlace && i < len(want.Frames); i++ {
		if !identical(want.Frames[i], seen.Frames[i]) && !agreedBefore(b, want.Frames[i], seen.Frames[i]) {
			differing, inPlace = append(differing, i), standsFor(want.Frames[i], seen.Frames[i])
		}
	}
	if !inPlace {
		expected := want.Encoded()
		law, reason := blame(sub, expected, seen)
		return broken(law, reason, expected, seen)
	}
	for _, i := range differing {
		w := want.Frames[i]
		if found := compareFrame(b, w, seen.Frames[i]); found != nil {
			if slices.Contains(sub.fallbacks, w.ID) {
				return broken("QUEUE-012", "an app beyond the byte cap is queued as its text fallback", found.Expected, found.Seen)
			}
			return found
		}
		noteAgreement(b, w, seen.Frames[i])
	}
	return nil
}

// compareFrame compares the contents of a frame that came in its right place.
func compareFrame(b *driver.T, model eventbusmodel.Frame, seen *driver.Frame) *conformance.Break {
	want := encoded(model)
	differs := func(member string) bool { return !sameJSON(want.Get(member), seen.Get(member)) }
	switch {
	case differs("v"):
		return broken("ID-003", "every frame has v 1", want, seen)
	case !model.Synthetic():
		if differs("type") || differs("originatorClientId") || !model.Unserialisable && differs("data") {
			return broken("PUBLISH-005", "an event is carried as it was published", want, seen)
		}
		return nil
	case seen.Has("id"):
		return broken("ID-004", "a synthetic frame has no id", want, seen)
	}
	for _, member := range append(strings.Fields(want.DataMembers()), optionalMembers[model.Type]...) {
		if member == "eventBytes" && model.Control.Reason == eventbusmodel.ReasonBytesOverflow && model.Control.EventBytes == 0 {
			continue // an unserialisable event has no size to name
		}
		if b.Compares(want, member) && !sameJSON(want.DataGet(member), seen.DataGet(member)) {
			return broken(dataLaw(want, member), "the data of "+want.Token()+" is that of the model", want, seen)
		}
	}
	if model.Type == eventbusmodel.TypeEvicted && !b.Port() && !sameJSON(want.Raw, seen.Raw) {
		return broken("EVICT-005", "client_evicted has no further members", want, seen)
	}
	return nil
}

func dataLaw(f *driver.Frame, member string) string {
	if f.Type() == eventbusmodel.TypeWarning && slices.Contains([]string{"queuedBytes", "maxQueuedBytes", "threshold"}, member) {
		return "WARN-009"
	}
	return cmp.Or(dataLaws[member], dataLaws[f.Token()])
}

// dataLaws names the law for the data of a synthetic frame, by member or else by the frame's token.
var dataLaws = map[string]string{
	"droppedAfter": "EVICT-004", "detail": "RESYNC-008",
	eventbusmodel.TypeEvicted: "EVICT-003", eventbusmodel.TypeWarning: "WARN-008", eventbusmodel.TypeReplayComplete: "REPLAY-003",
	eventbusmodel.ReasonRingEvicted: "RESYNC-002", eventbusmodel.ReasonEpochReset: "RESYNC-006",
	eventbusmodel.ReasonBudget: "RESYNC-011", eventbusmodel.ReasonNotInRing: "RESYNC-012",
}

// optionalMembers must be absent from a frame's data where the model has none.
var optionalMembers = map[string][]string{
	eventbusmodel.TypeEvicted: {"eventBytes"}, eventbusmodel.TypeResync: {"detail"}, eventbusmodel.TypeReplayComplete: {"lastReplayedEventId"},
}

// withReleasedNames lets a stored baseline excuse a finding in a stream, which it may list under a name for each subscription. Those
// names never stood for a fault of the caps.
func withReleasedNames(found *conformance.Break) *conformance.Break {
	if group := strings.Split(found.Law, "-")[1]; group == "QUEUE" || group == "WARN" || group == "EVICT" {
		return found
	}
	found.Symptom = symptom.ByLaw()[found.Law]
	for slot := range busSlots {
		found.Symptom = found.Symptom.After(conformance.Symptom{Headline: fmt.Sprintf("subscription %d yields what the list does", slot)})
	}
	return found
}

func sameJSON(a, b []byte) bool { return bytes.Equal(a, b) || driver.SameJSON(a, b) }
