// Package property has the cases that play generated STOMP sessions: it decides which to play and for how long, and takes a failure to a
// finding. Package session and those below it make, play, judge and reduce one session.
//
// Half of the sessions of a campaign are mutations of earlier ones that reached a new situation in the model.
//
// A session with settings is judged by the same checks as one without. If its failure turns out to need no setting, a generator reports it
// as any other would, and a case of a plain run only notes it. A plain run reports no race either.
package property
