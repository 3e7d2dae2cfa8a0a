// Package property generates STOMP sessions and checks them against the broker model.
//
// Each session turns on a random part of the protocol, with its own weights (Groce and others, "Swarm Testing", ISSTA 2012). Counts and
// sizes cluster at 0, 1, and powers of two and of ten. Half of the sessions are mutations of earlier ones that reached a new situation in
// the model (Gulcan and others, "Model-Guided Fuzzing of Distributed Systems", OOPSLA 2025).
//
// The model judges up to six connections and three destinations. A session may open more connections, such as subscribers that join only to
// leave, but what those receive is not judged. A session that flow control holds up ends there, without a finding.
//
// During a pause a broker may end the connection, expire or redeliver an unacknowledged message, and delete a destination that has no
// subscriber. It is a finding only if the broker keeps the connection open and then loses a new message.
//
// A session with settings is judged by the same checks as one without. If its failure turns out to need no setting, a generator reports it
// as any other would, and a case of a plain run only notes it. A plain run reports no race either.
package property
