package substratemodel

// A pairBug is a bug that a test seeds into the model, to show that an invariant can fail. "Fault N" in a comment gives the bug's
// position in the list of faults that the model must find.
type pairBug uint8

const (
	noPairBug              pairBug = iota
	bugNoLedger                    // fault 1: the ledger is not consulted
	bugLedgerVolatile              // fault 2: the ledger is lost on restart
	bugLedgerOfConnection          // fault 3: the ledger is kept per connection
	bugFreshID                     // fault 4: each attempt has a new id
	bugAckFirst                    // fault 5: the ack is sent before the commit, which may never happen
	bugAckFreesHead                // fault 6: any ack frees the first row
	bugAnyReceipt                  // fault 7: an ack with an old receipt frees the row
	bugNoReack                     // fault 8: a duplicate is dropped without an ack
	bugWireFirst                   // fault 9: a row may be sent before it is durable
	bugTwoInFlight                 // fault 10: the sender has two rows in flight at once
	bugRequeuesAtTail              // fault 11: on reconnect an unacked row moves to the end of the outbox
	bugNoOrder                     // fault 12: the receiver accepts frames in any order
	bugBufferAcks                  // fault 13: a buffered frame is acked
	bugBelowIsFresh                // fault 14: an unknown operation with an already passed seq is delivered
	bugFrontierIsOne               // fault 15: after a restart the receiver expects seq 1
	bugNoEpoch                     // fault 16: the receiver keeps its expected seq when the sender's epoch changes
	bugNoPredecessor               // fault 17: prev is always seq-1
	bugBounceIsPredecessor         // fault 17: prev names a refused row
	bugInboxVolatile               // fault 18: the inbox is lost on restart
	bugLookupFirst                 // fault 19: the object is looked up before the ledger
	bugNoTombstone                 // fault 20: each copy is refused anew
	bugTombstoneOfName             // fault 21: a tombstone applies to the whole object rather than to one id
	bugTombstoneForEver            // fault 22: a tombstone suppresses the error on later connections too
	bugTombstoneYields             // fault 23: a tombstone is ignored once the object is live
	bugErrAnswersErr               // fault 24: a bounce is answered with another bounce
	bugNoPurge                     // fault 25: a terminal error leaves the row in the outbox
	bugRetryablePurges             // fault 26: a retryable error purges the row
	bugDenialMoves                 // fault 27: a denial advances the next expected seq
	bugGateLast                    // fault 28: authorization is checked after the commit
	bugNoEscalation                // fault 29: the connection stays open after the last unanswered resend
	bugAnswersTwice                // fault 30: a second answer completes the call again
	bugVolatileAnswers             // fault 30: queued answers are lost on restart
	bugForeignCloses               // fault 31: a third peer can close the object
	bugForeignMoves                // fault 31: a third peer's frame advances the next expected seq
	bugForeignKept                 // fault 31: a third peer's frame is recorded in the ledger
	bugDeadErrUnacked              // fault 32: an err for an object that is gone gets no ack
	bugDeathPurgesAll              // fault 33: the end of an object also purges the rows of its next incarnation
	bugRefreshes                   // fault 34: a duplicate extends the retention of its ledger entry
	bugExpiresEarly                // fault 34: a ledger entry expires at exactly seven days
	bugResendsAtHorizon            // fault 34: a row is still resent at the exact time when it should expire
	bugGapAtEdge                   // fault 35: the gap timer fires at exactly 30000 ms
	bugGapRestarts                 // fault 35: every buffered frame restarts the gap timer
	bugSecondGapFresh              // filling a gap resets the age of the frames still buffered
	bugGapHastens                  // an old gap sends a resync at every tick
	bugOwesNothing                 // a late bounce for a purged row hits a newer row with the same id
	bugKeyWithoutPeer              // fault 40: the ledger's key omits the peer, so ids of different peers collide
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
	bugDebtsMove   // an operation refused because of the limit on unacked answers advances the next expected seq
	bugNeverYields // a refused first row is never purged to unblock the answers behind it
	bugYieldsSoon  // a refused first row is purged below the answer limit
	bugYieldsSure  // a refused first row is purged as undelivered although a copy is in transit
	bugLedgerBeforeGate
	bugOldConnectionLives
	bugForeignToldTwice
	bugMarksEarly
	bugBaseLowers
	bugResyncStorm
	pairBugCount
)
