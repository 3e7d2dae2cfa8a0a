// Package casestate holds what a run knows of a case beyond its result.
package casestate

import (
	"encoding/json"
	"time"
)

// A State is part of a result in memory, and is never stored.
type State struct {
	Unfinished     bool     // an interrupt kept it from being judged
	ClosedByTarget bool     // one of its connections
	Unreached      bool     // its first connection could not be opened
	DialError      error    // the latest
	UntestedLaws   []string // that it cites and could not check
	InWatch        bool     // it is a law in a watch
	CutShort       bool     // it has failed, and ran out of time before its last check
	Unanswered     bool     // it is undecided because an answer did not come by its deadline
	Listening      bool     // its connections stay open for that answer
	BarsBaseline   bool     // it is undecided for a silence that no pause explains or by its suite's word, and no baseline lists that
	Intermittent   bool     // its finding did not come again, and no deadline explains that
	NeedsTime      bool     // it showed only with longer deadlines, and so has to be confirmed with them
	WornOut        bool     // it is a generator whose sessions worked only at first
	Denied         bool     // a connection, since the target would have worn out
	OfRun          bool     // it is no case of the suite, so that only the whole run repeats it

	LeftToOthers string // the headline of a defect that it has seen, and that other cases are to report

	Provisional bool          // it may yet be dropped
	Clocked     time.Time     // when it began, if a stall since then voids it
	DiesAfter   time.Duration // how long the target took to die of it
	Drew        bool          // it has used randomness
	Reused      bool          // it ran in a process that had run another case
	Played      any           // by a generator, for the replay of a crash
	Suspect     bool          // of a crash, and so worth a replay
	ReplaySteps json.RawMessage

	// Origin is the runner's: the case, and how to explain its findings.
	Origin any
}
