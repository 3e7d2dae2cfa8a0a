package substratetest

import (
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// Optional features of a target or adapter, with the parts of spec/adapter-substrate.md that each covers. A case lists
// those that it requires in its Needs. An effect, which that contract calls a deed, is an action of the node that the
// adapter reports.
const (
	RelayForm   = driver.RelayForm   // the relay form; the stored and feed operations
	JournalForm = driver.JournalForm // the journal form
	Feeds       = driver.Feeds       // the feeds field of new; the follow and followed operations
	FileStore   = driver.FileStore   // the file store
	HostStore   = driver.HostStore   // the host store and the with field
	Refusing    = driver.Refusing    // the refuse operation; the commit and refused effects
	Lowered     = driver.Lowered     // the limits field of new
	GateRules   = driver.GateRules   // the gate field of new; the gate operation; the ask effect
	Signals     = driver.Signals     // the signals operation; the observe field of new
	Happenings  = driver.Happenings  // the event effect
	Kept        = driver.Kept        // the kept operation
	HostInbox   = driver.HostInbox   // the queue field of accept; the inbox operation; the arrive effect
	WallClock   = driver.WallClock   // the clock operation
	Construct   = driver.Construct   // the config operation
	StoreChoice = driver.StoreChoice // the storage operation
	Quota       = driver.Quota       // the quota field of new
	LateRefusal = driver.LateRefusal // the late field of refuse
	TornJournal = driver.TornJournal // the torn field of restart
	Meeting     = driver.Meeting     // the greet operation
	Waits       = driver.Waits       // the backoff operation
	Sinks       = driver.Sinks       // the sink operation
	ScopeRule   = driver.ScopeRule   // the scope operation
)

// Option names that a profile can declare unsupported, with the profile key that configures each. A feature that the
// profile does not configure counts as unsupported.
const (
	Keys     = wire.Keys     // substrate.key
	Stranger = wire.Stranger // substrate.stranger
	None     = wire.None     // substrate.none, or no key at all
	Queues   = wire.Queues   // substrate.queue
	Rejects  = wire.Rejects  // substrate.reject
	Silences = wire.Silences // substrate.silent
	Denials  = wire.Denials  // substrate.denied
	Commands = wire.Commands // substrate.commands
)
