package judge

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// LosesInBurst is the symptom of a [Burst] that is Lost.
var LosesInBurst = monitor.Fault(conformance.SymptomMissing, "", conformance.LosesData, "Loses messages that are sent in a burst, without an ERROR")

// OtherClients is the subject of the symptom that a target fails new sessions after what a case has done to it.
const OtherClients = "other clients"

// OfUser is the subject of the symptom that a user's own expectation does not hold. No law of STOMP explains that.
const OfUser = "scenario"

// SizeLimit is the subject of the symptoms of a target that mishandles a frame over its size limit.
const SizeLimit = "limit"

var StopsWorking = monitor.Fault(conformance.SymptomMissing, "", conformance.LosesData, "A destination stops working after its last subscriber has left")

// HoldsBack is the symptom of a message that stays away until a later one is sent.
var HoldsBack = monitor.Fault(conformance.SymptomMissing, "", conformance.LosesData, "Holds a message back until another one follows it")

// SharesTransactionIDs is the symptom of a target that refuses a BEGIN for what another connection has begun.
var SharesTransactionIDs = monitor.Fault(conformance.SymptomRefused, "BEGIN", conformance.RefusesValid, "Refuses a transaction id that another connection is using")
