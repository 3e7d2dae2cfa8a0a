package tab

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// The symptoms of a bus that differs from the code of 0.1.0 where the document is silent.
var (
	otherHash        = differs("hash function", "Hashes topics with another function than the original")
	otherGeneration  = differs("first generation", "Starts the generations of a route at 0")
	otherPayload     = differs("payload names", "Names the members of an EVENT's payload differently from the original")
	otherTie         = differs("tie of loads", "Does not elect the smallest id of equally loaded workers")
	otherConfirm     = differs("confirmed route", "Changes updatedAt or handoffFromWorkerId when it confirms a route")
	otherRegistry    = differs("broadcast members", "Posts REGISTRY with other members than the original")
	keepsDead        = differs("moment of cleanup", "Leaves the subscriber records of dead tabs until the next reconcile")
	asksDeadOwner    = differs("publish to a dead owner", "Sends a publication to an owner that has expired")
	hidesFailedPost  = differs("failed post", "Does not report a publication that could not be posted")
	stopsAtThrow     = differs("throwing handler", "Does not isolate and report a handler that throws")
	waitsToReconcile = differs("visibility reconcile", "Does not reconcile when the visibility changes")
	exactPercentiles = differs("percentiles", "Reports exact percentiles instead of the midpoints of 50 ms buckets")
	keepsWindow      = differs("metrics at pagehide", "Keeps the open metrics window across pagehide")
)

func differs(subject, headline string) conformance.Symptom {
	return suitedef.Misbehaves(conformance.SymptomChanged, subject, headline)
}

// judgeDialect reports the part of the bus's dialect that belongs to a law. The driver hides it from all other checks.
func judgeDialect(t *driver.T, law string) {
	switch d := t.Dialect; {
	case law == "DATABUS-KEY-002" && d.Hashes != nil:
		t.Detail(law, "the hash function", "that of the law's vectors", fmt.Sprintf("another, with %s for x", d.Hashes[driver.Hash("x")]), otherHash)
	case law == "DATABUS-GENERATION-001" && d.FromZero:
		t.Detail(law, "the generation of a new route", 1, 0, otherGeneration)
	case law == "DATABUS-CONTROL-001" && d.Members != nil:
		t.Detail(law, "the members of an EVENT's payload", "topic and data", d.Members["topic"]+" and "+d.Members["data"], otherPayload)
	}
}

// needsIsolation ends a case about throwing handlers if the bus lets one stop the others, which gate/throw-owner reports.
func needsIsolation(t *driver.T) {
	if !t.Target().Reference() && !isolatesHandlers(t) {
		t.Unsupported("the bus does not isolate a handler that throws: see gate/throw-owner")
	}
}

func isolatesHandlers(t *driver.T) bool {
	o := t.Origin()
	a := o.Tab("A")
	a.Throw("x", "bad")
	a.Handle("x", "good")
	var r driver.EffectsReply
	if t.Ask("server", driver.DataRequest{Topic: "x", Data: []byte("1")}, &r) != nil {
		return false
	}
	did := o.Noted(r.Did)
	return len(did.Of(driver.DidDispatch)) >= 2 && len(did.Of(driver.DidError)) >= 1
}
