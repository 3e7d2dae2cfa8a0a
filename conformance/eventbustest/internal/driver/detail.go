package driver

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/model/eventbusmodel"
)

// A Detail is behaviour that the original's code has and the description of the seed dialect leaves out.
type Detail struct {
	judgedBy string // the one case that gives a port a lax for it
	subject  string
	headline string
}

// The details.
var (
	DroppedAfter  = Detail{"evict/dropped-after-is-the-refused-event", "droppedAfter", "Does not name the refused event in droppedAfter"}
	EvictionShape = Detail{"evict/exact-frames", "client_evicted members", "Adds members to client_evicted"}
	EvictionLog   = Detail{"evict/one-diagnostic", "eviction log format", "Logs an eviction in another format than the original"}
	WarningData   = Detail{"warn/base-fields", "warning members", "Gives slow_client_warning other data than the original"}
	RearmMoment   = Detail{"warn/re-arms-at-the-reset-line", "re-arming moment", "Re-arms the warning at another moment than the original"}
	BothCaps      = Detail{"queue/frame-cap-goes-first", "cap precedence", "Names the byte cap when an event exceeds both caps"}
	KeptTimestamp = Detail{"publish/keeps-finite-stamps", "given serverTimestamp", "Replaces a serverTimestamp that the publisher gave"}
	ResetData     = Detail{"resync/reset-frame", "epoch_reset members", "Gives epoch_reset other data than the original"}
	EmptyReplay   = Detail{"replay/complete-of-nothing", "empty replay members", "Names a last event in the replay_complete of an empty replay"}
	LimitWording  = Detail{"limit/typed-error", "limit error wording", "Words the subscriber limit's error differently from the original"}
	DefaultLimit  = Detail{"limit/default-is-64", "default subscriber limit", "Has a default subscriber limit other than 64"}
	DefaultRing   = Detail{"ring/default-drops-at-8001", "default ring size", "Has a default ring size other than 8000"}
	SafeInteger   = Detail{"subscribe/octets-out-of-range", "largest byte cap", "Accepts a byte cap beyond JavaScript's safe integers"}
	Escapes       = Detail{"queue/size-of-escapes", "size of escapes", "Counts the bytes of escapes that JavaScript would not write"}
)

// Port reports whether the target is held only to the description. The later dialect has none: the original's code defines it.
func (b *T) Port() bool { return b.Version() == "seed" && !b.Target().Reference() }

// Readings returns those of the model that the target may follow.
func (b *T) Readings() []eventbusmodel.BusReading {
	if b.Port() {
		return eventbusmodel.BusReadings()
	}
	return []eventbusmodel.BusReading{{}}
}

// About returns a T for checks of a detail. On a port they give lax in the detail's own case, and info in any other.
func (b *T) About(d Detail) *T {
	about := *b
	about.detail = &d
	return &about
}

func (b *T) isAbout(d Detail) bool { return b.detail != nil && *b.detail == d }

// AboutIf is [T.About] if the condition holds, for one check that runs on several inputs.
func (b *T) AboutIf(condition bool, d Detail) *T {
	if condition {
		return b.About(d)
	}
	return b
}

// Check is [conformance.T.Check], with the rule of [T.About].
func (b *T) Check(ok bool, law, reason, expected, seen string) bool {
	if ok || law == "" || b.detail == nil || !b.Port() {
		return b.Expect(ok, conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: seen, Symptom: b.symptom})
	}
	if casecontext.CaseOf(b.Context()).ID != "eventbus/bus/"+b.detail.judgedBy+"@seed" {
		b.Step()
		b.Chose(law, "differs in a detail of the original's code, which "+b.detail.judgedBy+" judges", seen)
		return false
	}
	return suitedef.Detail(b.T, false, conformance.Break{
		Law: law, Reason: reason, Expected: expected, Seen: seen,
		Symptom: suitedef.Misbehaves(conformance.SymptomChanged, b.detail.subject, b.detail.headline),
	})
}

// Equal is [conformance.T.Equal], with the rule of [T.About].
func (b *T) Equal(law, reason string, expected, seen any) bool {
	want, got := fmt.Sprint(expected), fmt.Sprint(seen)
	return b.Check(want == got, law, reason, want, got)
}

// Compares reports whether a member of a frame's data is to be compared. A port need only have those that the description names.
func (b *T) Compares(f *Frame, member string) bool {
	if !b.Port() || f == nil || f.Has("id") {
		return true
	}
	switch f.Token() {
	case eventbusmodel.TypeWarning:
		return b.isAbout(WarningData)
	case eventbusmodel.ReasonEpochReset:
		return member == "reason" || b.isAbout(ResetData)
	case eventbusmodel.TypeReplayComplete:
		return member == "replayedCount" || f.DataInt("replayedCount") != 0 || b.isAbout(EmptyReplay)
	case eventbusmodel.TypeEvicted:
		if member == "droppedAfter" {
			return b.isAbout(DroppedAfter)
		}
		return b.isAbout(EvictionShape) || slices.Contains([]string{"reason", "queueSize", "maxQueued", "queuedBytes", "maxQueuedBytes", "eventBytes"}, member)
	}
	return true
}

// compared returns a frame without the members of its data that are not compared.
func (b *T) compared(f *Frame) *Frame {
	data := maps.Clone(f.members())
	maps.DeleteFunc(data, func(member string, _ json.RawMessage) bool { return !b.Compares(f, member) })
	if len(data) == len(f.members()) {
		return f
	}
	out := &Frame{parsed: maps.Clone(f.fields())}
	out.parsed["data"], _ = json.Marshal(data) // its members were parsed as JSON
	out.Raw = out.Without()
	return out
}
