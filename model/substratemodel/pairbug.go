package substratemodel

// A pairBug is a bug that a test seeds into the model, to show that an invariant can fail. A number in a comment is the bug's position in
// the list of faults that the model must find.
type pairBug uint8

const (
	noPairBug              pairBug = iota
	bugNoLedger                    // 1: the ledger is not consulted
	bugLedgerVolatile              // 2: the ledger is lost on restart
	bugLedgerOfConnection          // 3: the ledger is kept per connection
	bugFreshID                     // 4: each attempt has a new id
	bugAckFirst                    // 5: the ack is sent before the commit, which may never happen
	bugAckFreesHead                // 6: any ack frees the first row
	bugAnyReceipt                  // 7: an ack with an old receipt frees the row
	bugNoReack                     // 8: a duplicate is dropped without an ack
	bugWireFirst                   // 9: a row may be sent before it is durable
	bugTwoInFlight                 // 10
	bugRequeuesAtTail              // 11: on reconnect an unacked row moves to the end of the outbox
	bugNoOrder                     // 12: the receiver accepts frames in any order
	bugBufferAcks                  // 13: a buffered frame is acked
	bugBelowIsFresh                // 14: an unknown operation with an already passed seq is delivered
	bugFrontierIsOne               // 15: after a restart the receiver expects seq 1
	bugNoEpoch                     // 16
	bugNoPredecessor               // 17: prev is always seq-1
	bugBounceIsPredecessor         // 17: prev names a refused row
	bugInboxVolatile               // 18
	bugLookupFirst                 // 19: the object is looked up before the ledger
	bugNoTombstone                 // 20: each copy is refused anew
	bugTombstoneOfName             // 21
	bugTombstoneForEver            // 22: a tombstone suppresses the error on later connections too
	bugTombstoneYields             // 23: a tombstone is ignored once the object is live
	bugErrAnswersErr               // 24
	bugNoPurge                     // 25
	bugRetryablePurges             // 26
	bugDenialMoves                 // 27: a denial advances the next expected seq
	bugGateLast                    // 28: authorization is checked after the commit
	bugNoEscalation                // 29
	bugAnswersTwice                // 30: a second answer completes the call again
	bugVolatileAnswers             // 30
	bugForeignCloses               // 31: a third peer can close the object
	bugForeignMoves                // 31: a third peer's frame advances the next expected seq
	bugForeignKept                 // 31: a third peer's frame is recorded in the ledger
	bugDeadErrUnacked              // 32
	bugDeathPurgesAll              // 33: the end of an object also purges the rows of its next incarnation
	bugRefreshes                   // 34: a duplicate extends the retention of its ledger entry
	bugExpiresEarly                // 34: a ledger entry expires at exactly seven days
	bugResendsAtHorizon            // 34
	bugGapAtEdge                   // 35: the gap timer fires at exactly 30000 ms
	bugGapRestarts                 // 35: every buffered frame restarts the gap timer
	bugSecondGapFresh              // filling a gap resets the age of the frames still buffered
	bugGapHastens                  // an old gap sends a resync at every tick
	bugOwesNothing                 // a late bounce for a purged row hits a newer row with the same id
	bugKeyWithoutPeer              // 40
	bugDeathPurgesAnswers
	bugCloseMistaken
	bugGivesUp
	bugConnectionEatsRow
	bugReceiptPerConnection
	bugReceiptSurvives
	bugPredecessorVolatile
	bugFailureBurns
	bugNoClass
	bugCloseBounces
	bugAcceptRevives
	bugAnswerNoPredecessor
	bugGlareRejectsBoth
	bugOpensTwice
	bugOpeningTakes
	bugStoreLies
	bugFullMoves
	bugNoDebts     // unacked answers are not limited
	bugDebtsMove   // an operation refused because of that limit advances the next expected seq
	bugNeverYields // a refused first row is never purged to unblock the answers behind it
	bugYieldsSoon  // a refused first row is purged below the answer limit
	bugYieldsSure  // it is purged as undelivered although a copy is in transit
	bugLedgerBeforeGate
	bugOldConnectionLives
	bugForeignToldTwice
	bugMarksEarly
	bugBaseLowers
	bugResyncStorm
	pairBugCount
)
