package substratetest

import (
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// Options that a target or an adapter can do without; a case names in its Needs those it cannot do without.
const (
	RelayForm   = driver.RelayForm   // form relay: ops stored, feed
	JournalForm = driver.JournalForm // form journal
	Feeds       = driver.Feeds       // member feeds of new; ops follow, followed
	FileStore   = driver.FileStore   // store file
	HostStore   = driver.HostStore   // store host, and member with
	Refusing    = driver.Refusing    // op refuse, deeds commit and refused
	Lowered     = driver.Lowered     // member limits of new
	GateRules   = driver.GateRules   // member gate of new, op gate, deed ask
	Signals     = driver.Signals     // op signals, member observe of new
	Happenings  = driver.Happenings  // deed event
	Kept        = driver.Kept        // op kept
	HostInbox   = driver.HostInbox   // member queue of accept, op inbox, deed arrive
	WallClock   = driver.WallClock   // op clock
	Construct   = driver.Construct   // op config
	StoreChoice = driver.StoreChoice // op storage
	Quota       = driver.Quota       // member quota of new
	LateRefusal = driver.LateRefusal // member late of refuse
	TornJournal = driver.TornJournal // member torn of restart
	Meeting     = driver.Meeting     // op greet
	Waits       = driver.Waits       // op backoff
	Sinks       = driver.Sinks       // op sink
	ScopeRule   = driver.ScopeRule   // op scope
)

// Option names that a profile can declare unsupported. What it does not spell out is absent.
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
