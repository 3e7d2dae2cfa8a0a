package driver

import "encoding/json"

// The requests and replies of spec/adapter.md, as both sides of the pipe use them.

// NewRequest carries numbers as they came: a case may ask for what no bus accepts.
type NewRequest struct {
	Bus               string          `json:"bus"`
	Dialect           string          `json:"dialect,omitempty"`
	RingSize          json.RawMessage `json:"ringSize,omitempty"`
	MaxSubscribers    json.RawMessage `json:"maxSubscribers,omitempty"`
	MaxQueuedBytes    json.RawMessage `json:"maxQueuedBytes,omitempty"`
	ReplayBudgetBytes json.RawMessage `json:"replayBudgetBytes,omitempty"`

	MaxRingBytes         json.RawMessage `json:"maxRingBytes,omitempty"`
	OversizedBytes       json.RawMessage `json:"oversizedFrameThresholdBytes,omitempty"`
	MaxOversizedBytes    json.RawMessage `json:"maxOversizedRingBytes,omitempty"`
	OversizedRetentionMs json.RawMessage `json:"oversizedFrameRetentionMs,omitempty"`
}

type ClockRequest struct {
	Now int64 `json:"now"`
}

type SubscribeRequest struct {
	Bus         string          `json:"bus"`
	Sub         string          `json:"sub"`
	LastEventID json.RawMessage `json:"lastEventId,omitempty"`
	MaxQueued   json.RawMessage `json:"maxQueued,omitempty"`
	Epoch       *string         `json:"epoch,omitempty"`
	Aborted     bool            `json:"aborted,omitempty"`
	Diagnose    string          `json:"diagnose,omitempty"`
	ClientID    string          `json:"clientId,omitempty"`
}

type ReplayableRequest struct {
	Bus         string `json:"bus"`
	LastEventID int64  `json:"lastEventId"`
}

type ReplayableReply struct {
	Replayable bool `json:"replayable"`
}

type CloseClientRequest struct {
	Bus      string `json:"bus"`
	ClientID string `json:"clientId"`
}

type PublishRequest struct {
	Bus     string       `json:"bus"`
	Event   CarriedEvent `json:"event"`
	Special string       `json:"special,omitempty"`
}

type PublishReply struct {
	Event json.RawMessage `json:"event"`
}

type BurstRequest struct {
	Bus    string         `json:"bus"`
	Events []CarriedEvent `json:"events,omitempty"`
	Count  int            `json:"count,omitempty"`
	Event  *CarriedEvent  `json:"event,omitempty"`
}

type BurstReply struct {
	Published   int   `json:"published"`
	LastEventID int64 `json:"lastEventId"`
}

type SeedRequest struct {
	Bus    string         `json:"bus"`
	Events []CarriedEvent `json:"events"`
}

type EventsReply struct {
	Events []json.RawMessage `json:"events"`
	Error  *ParseError       `json:"error,omitempty"`
}

type ParseError struct {
	Name    string `json:"name"`
	Message string `json:"message"`
}

type BusRequest struct {
	Bus string `json:"bus"`
}

type SubRequest struct {
	Sub   string `json:"sub"`
	Count int    `json:"count,omitempty"` // of next alone
}

type ItemsReply struct {
	Items []json.RawMessage `json:"items"`
	State string            `json:"state"`
}

type StateReply struct {
	LastEventID     int64   `json:"lastEventId"`
	SubscriberCount int     `json:"subscriberCount"`
	Epoch           *string `json:"epoch,omitempty"`
}

type CountReply struct {
	Count int `json:"count"`
}

// Diagnostics are what a target told besides its frames since they were last asked for.
type Diagnostics struct {
	Lines     []string   `json:"lines"` // of its side channel, stderr
	Callbacks []Callback `json:"callbacks"`
}

// A Callback is one call of a subscription's own diagnostic callback.
type Callback struct {
	Sub  string          `json:"sub"`
	Type string          `json:"type"`
	Data json.RawMessage `json:"data"`
}

type ParseRequest struct {
	Chunks []ParseChunk `json:"chunks"`
}

// A ParseChunk is one read of a body: its octets, or one string of octets repeated.
type ParseChunk struct {
	Octets []byte
	Times  int
}

type repeatedChunk struct {
	Repeat []byte `json:"repeat"`
	Times  int    `json:"times"`
}

// UnmarshalJSON reads base64 text, or an object of repeat and times.
func (c *ParseChunk) UnmarshalJSON(data []byte) error {
	if len(data) > 0 && data[0] == '{' {
		var r repeatedChunk
		err := json.Unmarshal(data, &r)
		c.Octets, c.Times = r.Repeat, r.Times
		return err
	}
	c.Times = 1
	return json.Unmarshal(data, &c.Octets)
}

// MarshalJSON writes what UnmarshalJSON reads.
func (c ParseChunk) MarshalJSON() ([]byte, error) {
	if c.Times == 1 {
		return json.Marshal(c.Octets)
	}
	return json.Marshal(repeatedChunk{c.Octets, c.Times})
}

type ReduceRequest struct {
	Dialect string            `json:"dialect,omitempty"`
	Events  []json.RawMessage `json:"events"`
}

type ReduceReply struct {
	Views []json.RawMessage `json:"views"`
}

// States of a subscription after it was asked.
const (
	StateReady  = "ready"  // no ask is open, the last one gave an item
	StateParked = "parked" // the last ask waits
	StateDone   = "done"   // the last ask said that the stream is over
)

// Names of what replaces the data, or the time stamp, of a published event.
const (
	Circular          = "circular"           // a value that contains itself
	BigInt            = "bigint"             // a number that JSON cannot carry
	ThrowingToJSON    = "throwing-tojson"    // a value whose serialiser throws
	Undefined         = "undefined"          // no value at all
	CountingData      = "counting"           // {"counting":true}, by a serialiser that counts its calls
	NaNTimestamp      = "nan-timestamp"      // _meta.serverTimestamp not a number; data as given
	InfiniteTimestamp = "infinite-timestamp" // _meta.serverTimestamp infinite; data as given
)

// Options that a target or an adapter can do without; a case names in its Needs those it cannot do without.
const (
	Seeding        = "seeding"         // op seed
	EpochToken     = "epoch"           // member epoch of op state
	Listeners      = "listeners"       // op listeners
	DiagnosticText = "diagnostic-text" // lines of op diagnostics
	Callbacks      = "callbacks"       // field diagnose of op subscribe
	Counted        = "sized"           // op sized and special counting
	Clock          = "clock"           // op clock
	RawFields      = "raw-fields"      // events with members other than type, data, originatorClientId and _meta
)

func Options() []string {
	return []string{Seeding, EpochToken, Listeners, DiagnosticText, Callbacks, Counted, Clock, RawFields}
}
