package substratetest

import (
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// Optional features of a target or adapter, with the parts of spec/adapter-substrate.md that each covers. A case lists
// those that it requires in its Needs. An effect, which that contract calls a deed, is an action of the node that the
// adapter reports.
const (
	RelayForm   = driver.RelayForm   // a node can run as a stateless edge (form "relay"; operations "stored" and "feed")
	JournalForm = driver.JournalForm // a node can keep its outbox in a journal (form "journal")
	Feeds       = driver.Feeds       // a node can follow streams (field "feeds" of "new"; operations "follow" and "followed")
	FileStore   = driver.FileStore   // a node can store its state in a file (store "file")
	HostStore   = driver.HostStore   // a node can use or share the host application's store (store "host"; field "with")
	Refusing    = driver.Refusing    // store failures can be injected (operation "refuse"; effects "commit" and "refused")
	Lowered     = driver.Lowered     // a node's limits can be set (field "limits" of "new")
	GateRules   = driver.GateRules   // authorization rules can be set (field "gate" of "new"; operation "gate"; effect "ask")
	Signals     = driver.Signals     // metrics, logs, events and spans can be read (operation "signals"; field "observe" of "new")
	Happenings  = driver.Happenings  // the adapter reports a node's events (effect "event")
	Kept        = driver.Kept        // a node's stored state can be read (operation "kept")
	HostInbox   = driver.HostInbox   // the host can read a queue's inbox (field "queue" of "accept"; operation "inbox"; effect "arrive")
	WallClock   = driver.WallClock   // the wall clock can be set (operation "clock")
	Construct   = driver.Construct   // a configuration can be validated (operation "config")
	StoreChoice = driver.StoreChoice // a listener's storage options can be tested (operation "storage")
	Quota       = driver.Quota       // a journal's size can be limited (field "quota" of "new")
	LateRefusal = driver.LateRefusal // a sync can fail after its data was written (field "late" of "refuse")
	TornJournal = driver.TornJournal // a restart can leave an incomplete journal record (field "torn" of "restart")
	Meeting     = driver.Meeting     // the target's dialer can be connected to its listener (operation "greet")
	Waits       = driver.Waits       // the dialer's reconnect delays can be read (operation "backoff")
	Sinks       = driver.Sinks       // the built-in metrics sinks can be tested (operation "sink")
	ScopeRule   = driver.ScopeRule   // the scope-based authorization rule can be queried (operation "scope")
)

// Option names that a profile can declare unsupported, with the profile key that configures each. A feature that the
// profile does not configure counts as unsupported.
const (
	Keys     = wire.Keys     // the target authenticates peers with a shared key (profile: substrate.key)
	Stranger = wire.Stranger // there are peer ids that the target has no key for (profile: substrate.stranger)
	None     = wire.None     // the target listens without authentication (profile: substrate.none, or no key at all)
	Queues   = wire.Queues   // the application accepts some queues and never reads them (profile: substrate.queue)
	Rejects  = wire.Rejects  // the application rejects some names (profile: substrate.reject)
	Silences = wire.Silences // the application leaves some opens unanswered (profile: substrate.silent)
	Denials  = wire.Denials  // the target denies all operations on some names (profile: substrate.denied)
	Commands = wire.Commands // the application executes "assay:" commands (profile: substrate.commands)
)
