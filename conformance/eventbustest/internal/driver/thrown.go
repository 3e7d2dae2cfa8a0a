package driver

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// The laws that a bus breaks by throwing at a valid call.
const (
	lawPublish    = "EVENTBUS-PUBLISH-003"
	lawSubscribe  = "EVENTBUS-LIMIT-001"
	lawResume     = "EVENTBUS-REPLAY-002"
	lawAfterAbort = "EVENTBUS-ABORT-001"
	lawAfterClose = "EVENTBUS-CLOSE-001"
)

// Invariants are the laws that any case may find broken: a bus may throw in a state that only one case reaches.
var Invariants = []string{lawPublish, lawSubscribe, lawResume, lawAfterAbort, lawAfterClose}

// Threw returns the finding for an operation that has thrown.
func Threw(law, op string, thrown *adapter.TargetError) conformance.Break {
	return conformance.Break{
		Law: law, Reason: op + " throws nothing", Expected: "no exception", Seen: thrown.Name + ": " + thrown.Message,
		Symptom: suitedef.Misbehaves(conformance.SymptomRefused, op, "Throws from a valid call of "+op),
	}
}

// Catching returns a T whose buses pass what the target throws to catch, and then return zero values instead of ending the case.
func (b *T) Catching(catch func(op string, thrown *adapter.TargetError)) *T {
	catching := *b
	catching.catch = catch
	return &catching
}

// MustAsk is [conformance.T.MustAsk], with the rule of [T.Catching].
func (b *T) MustAsk(op string, request, reply any) {
	if b.catch == nil {
		b.T.MustAsk(op, request, reply)
		return
	}
	b.notThrown("", op, b.Ask(op, request, reply))
}

// notThrown ends the case if the target threw. That breaks law; an empty law blocks.
func (b *T) notThrown(law, op string, thrown *adapter.TargetError) {
	switch {
	case thrown == nil:
	case b.catch != nil:
		b.catch(op, thrown)
	case law == "":
		b.Blocked("prerequisite", "%s threw %s: %s", op, thrown.Name, thrown.Message)
	default:
		b.Stopped(Threw(law, op, thrown))
	}
}

// subscribeLaw returns the law that promises a subscription with these options, empty if none does or if another case judges it.
func (d *Bus) subscribeLaw(options []SubOption) string {
	var request SubscribeRequest
	for _, o := range options {
		o(&request)
	}
	// A bus may check what the daemon checks for it: the range of maxQueued and the form of an epoch (EVENTBUS-RING-007).
	queue, given := wholeNumber(request.MaxQueued), request.MaxQueued != nil
	switch {
	case given && (queue < 16 || queue > 2048), request.Epoch != nil, request.Aborted, d.closed:
		return ""
	case request.LastEventID != nil:
		return lawResume
	}
	return lawSubscribe
}

// itemsLaw returns the law that says what the subscription yields now, empty if that depends on more than the driver knows.
func (s *Sub) itemsLaw() string {
	switch {
	case s.aborted:
		return lawAfterAbort
	case s.bus.closed:
		return lawAfterClose
	}
	return ""
}
