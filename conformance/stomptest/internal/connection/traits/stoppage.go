package traits

// StoppageCase runs [JudgeStoppages].
const StoppageCase = "stomp/server/subscribe/after-the-last-subscriber-left"

// A Departure is a way in which a subscriber leaves.
type Departure struct {
	Words                             string
	Unsubscribes, Disconnects, Closes bool
}

var (
	ByUnsubscribe = Departure{Words: "UNSUBSCRIBE", Unsubscribes: true}
	ByDisconnect  = Departure{Words: "DISCONNECT", Disconnects: true, Closes: true}
	ByClose       = Departure{Words: "closing its connection", Closes: true}
	AfterDrain    = Departure{Words: "UNSUBSCRIBE and DISCONNECT", Unsubscribes: true, Disconnects: true, Closes: true}
)

// A Stoppage is a destination that has delivered, and does not for the next subscriber.
type Stoppage struct {
	Name    string
	Kind    PlaceKind
	After   Departure
	Refusal string // empty: nothing arrives, and nobody is told
}
