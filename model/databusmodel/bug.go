package databusmodel

// A bug is a defect that a test injects into the model, to show that the check of a law can fail.
type bug uint8

const (
	_                  bug = iota
	bugEarlyDeath          // a worker counts as dead after one heartbeat interval
	bugNoDeath             // a worker never counts as dead
	bugOrphansStay         // subscriber records of dead tabs are not removed
	bugRoutesStay          // routes without subscribers are not removed
	bugLoadWrong           // the worker record holds a wrong load
	bugLoadStale           // the load is not updated when the assignments change
	bugGenerationZero      // an election does not raise the generation
	bugNoConfirm           // an owner does not confirm its route
	bugTransportStays      // releasing a topic leaves the transport subscribed
	bugIntentStays         // unsubscribe does not clear the tab's subscription
	bugRecordStays         // a reconcile does not rewrite subscriber records
	bugNoTakeover          // a reconcile does not elect a new owner for a topic that needs one
	bugNoRetry             // a reconcile does not resend SUBSCRIBE
	bugKeepsForeign        // a reconcile keeps an assignment whose route names another worker
	bugNoGate              // a tab accepts publications on topics that it does not own
	bugEcho                // an owner dispatches its own broadcast a second time
	bugDispatchesAll       // an event is dispatched in tabs that do not subscribe
	bugLateUnsubscribe     // pagehide leaves the transport subscribed
	bugIgnoresRegistry     // REGISTRY is ignored
	bugNoHeartbeat         // the heartbeat does not refresh the record
	bugCount
)
