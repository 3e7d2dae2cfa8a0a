// Package liveness notices that a target has stopped answering, restarts it, and knows which cases may have caused that.
//
// A target is dead if it fails five health checks in a row, each on a new connection. The suspects are the cases that ran after it last
// answered, or in the 1.5 s before that. It may die a while after the case that killed it, so every run ends with a health check.
//
// The checks for a hang also start after a case in which a connection got no answer at all. Each check of a broker opens 32 sessions in a
// row, since a deadlock may stop only one of the broker's threads.
package liveness
