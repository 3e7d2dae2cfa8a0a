package databusmodel

// A bug is a defect that a test injects into the model, to show that the check of a law can fail.
type bug uint8

const (
	_                  bug = iota
	bugEarlyDeath          // a worker is dead after one heartbeat
	bugNoDeath             // no worker is ever dead
	bugOrphansStay         // subscriber records of dead tabs are not removed
	bugRoutesStay          // routes without subscribers stay
	bugLoadWrong           // the worker record holds a wrong load
	bugLoadStale           // the load does not follow the assignments
	bugGenerationZero      // an election does not raise the generation
	bugNoConfirm           // an owner does not confirm
	bugTransportStays      // a release leaves the transport subscribed
	bugIntentStays         // unsubscribe does not clear the tab's subscription
	bugRecordStays         // a reconcile does not rewrite subscriber records
	bugNoTakeover          // a reconcile takes no route over
	bugNoRetry             // a reconcile does not resend SUBSCRIBE
	bugKeepsForeign        // a reconcile keeps an assignment whose route names another worker
	bugNoGate              // a publication passes without an assignment
	bugEcho                // an owner dispatches its own broadcast a second time
	bugDispatchesAll       // an event is dispatched in tabs that do not subscribe
	bugLateUnsubscribe     // a page that hides leaves the transport subscribed
	bugIgnoresRegistry     // REGISTRY is ignored
	bugNoHeartbeat         // the heartbeat does not refresh the record
	bugCount
)
