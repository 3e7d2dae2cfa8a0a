package driver

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// The requests and replies of spec/adapter.md for substrate nodes, shared by the suite and the reference adapter. Byte fields are base64.
// An absent byte field means no value, and an empty string means zero bytes.

// StartOfTime is the virtual wall clock of a node when it is made, in ms since the epoch. Times in replies count from it.
const StartOfTime = 1_700_000_000_000

// The forms in which a node can run: a durable peer, a relay (edge), or a client with a journal.
const (
	formDurable = "durable" // the default
	FormRelay   = "relay"
	FormJournal = "journal"
)

// The kinds of store that a node can use.
const (
	StoreMemory = "memory" // the default: nothing outlives the process
	StoreFile   = "file"   // a file that the substrate opens
	StoreHost   = "host"   // a store that the host application provides, which outlives the node's process
)

type NewNodeRequest struct {
	Node      string         `json:"node"`
	Local     string         `json:"local"`
	Remote    string         `json:"remote"`
	Form      string         `json:"form,omitempty"`
	Store     string         `json:"store,omitempty"`
	With      string         `json:"with,omitempty"` // an existing node whose store the new node shares
	File      string         `json:"file,omitempty"` // an existing node whose store file the new node also opens
	Feeds     bool           `json:"feeds,omitempty"`
	Remembers *int64         `json:"remembers,omitempty"` // how long a relay's sink remembers ops, in ms
	Quota     int64          `json:"quota,omitempty"`     // a journal's size limit, in bytes
	Limits    map[string]int `json:"limits,omitempty"`
	Gate      []GateMember   `json:"gate,omitempty"`
	Observe   []string       `json:"observe,omitempty"` // extra observers: "panics", "slow" or "copy"; "none" disables all observers
}

// A GateMember is one interceptor in the chain that authorizes inbound operations. It allows any operation that does not match Verb and Obj.
type GateMember struct {
	Verb string `json:"verb,omitempty"`
	Obj  string `json:"obj,omitempty"`
	Then string `json:"then,omitempty"` // the action: "allow", "deny", "panic" or "unusable"; if empty, Scopes and Matrix decide
	Code string `json:"code,omitempty"` // the code for deny

	Scopes map[string][]string `json:"scopes,omitempty"` // the scopes of each peer
	Matrix map[string][]string `json:"matrix,omitempty"` // the verbs that each scope allows
}

type GateRequest struct {
	Node string       `json:"node"`
	Gate []GateMember `json:"gate"`
}

type NodeRequest struct {
	Node string `json:"node"`
}

type RestartRequest struct {
	Node string `json:"node"`
	MS   int64  `json:"ms,omitempty"`   // the time between the kill and the start
	Torn int    `json:"torn,omitempty"` // bytes left of an incomplete journal record
}

type AdvanceRequest struct {
	Node string `json:"node"`
	MS   int64  `json:"ms"`
}

type NodeClockRequest struct {
	Node string `json:"node"`
	Now  int64  `json:"now"`
}

type ConnRequest struct {
	Node  string `json:"node"`
	Conn  string `json:"conn"`
	Epoch []byte `json:"epoch,omitzero"` // only for connect
}

type NodeFrameRequest struct {
	Node   string `json:"node"`
	Conn   string `json:"conn"`
	Octets []byte `json:"octets"`
}

// A CallRequest holds the arguments of an open, send, req or close.
type CallRequest struct {
	Node    string `json:"node"`
	Call    string `json:"call"`
	Obj     string `json:"obj"`
	ObjKind string `json:"objKind,omitempty"`
	ID      string `json:"id,omitempty"`
	Cap     []byte `json:"cap,omitzero"`
	Body    []byte `json:"body,omitzero"`
}

// An AnswerRequest holds the arguments of an accept, reject, respond, end, fail or handled.
type AnswerRequest struct {
	Node     string `json:"node"`
	Delivery string `json:"delivery"`
	Queue    bool   `json:"queue,omitempty"`
	Code     string `json:"code,omitempty"`
	Msg      string `json:"msg,omitempty"`
	Body     []byte `json:"body,omitzero"`
}

type RefuseRequest struct {
	Node  string `json:"node"`
	After int    `json:"after,omitempty"` // commits that still succeed
	Times int    `json:"times"`           // commits that fail after the first After; -1 fails all, 0 stops failing
	Reads bool   `json:"reads,omitempty"` // ledger lookups are counted and failed too
	Late  bool   `json:"late,omitempty"`  // the data is written, but its sync fails
}

type RefuseReply struct {
	Commits int `json:"commits"` // commits attempted since the node was created
	Refused int `json:"refused"`
}

type StoredRequest struct {
	Node      string `json:"node"`
	Token     string `json:"token"`
	Seq       uint64 `json:"seq,omitempty"`
	Duplicate bool   `json:"duplicate,omitempty"`
	Failed    bool   `json:"failed,omitempty"`
}

type FeedRequest struct {
	Node    string `json:"node"`
	Obj     string `json:"obj"`
	ObjKind string `json:"objKind"`
	Verb    string `json:"verb,omitempty"`
	ID      string `json:"id,omitempty"`
	Seq     uint64 `json:"seq,omitempty"`
	Prev    uint64 `json:"prev"`
	Code    string `json:"code,omitempty"`
	Msg     string `json:"msg,omitempty"`
	Body    []byte `json:"body,omitzero"`
	Base    uint64 `json:"base,omitempty"` // if set, announce that the stream starts here instead of sending a frame
}

type FollowRequest struct {
	Node    string `json:"node"`
	Obj     string `json:"obj"`
	ObjKind string `json:"objKind"`
	Last    uint64 `json:"last"`
}

type ObjRequest struct {
	Node string `json:"node"`
	Obj  string `json:"obj"`
}

type SeqReply struct {
	Seq uint64 `json:"seq"`
}

type InboxRequest struct {
	Node string `json:"node"`
	Obj  string `json:"obj"`
	Take int    `json:"take,omitempty"` // how many rows are removed after they were read
}

type RowsReply struct {
	Rows []KeptRow `json:"rows"`
}

// A KeptRow is a stored outbox or inbox row.
type KeptRow struct {
	Obj  string `json:"obj"`
	Verb string `json:"verb"`
	ID   string `json:"id"`
	Seq  uint64 `json:"seq"`
	Body []byte `json:"body,omitzero"`
}

// A KeptObject is the stored record of an object.
type KeptObject struct {
	Obj          string   `json:"obj"`
	ObjKind      string   `json:"objKind"`
	State        string   `json:"state"` // opening, live, rejected, closed
	Participants []string `json:"participants"`
}

type KeptReply struct {
	Outbox  []KeptRow    `json:"outbox"`
	Inbox   []KeptRow    `json:"inbox"` // excludes queues whose inbox the host reads directly
	Objects []KeptObject `json:"objects"`
}

type SignalsReply struct {
	Measures []Measurement `json:"measures"`
	Logs     []LogLine     `json:"logs"`
	Events   []SeenEvent   `json:"events"`
	Spans    []SeenSpan    `json:"spans"`
}

// A Measurement is one recorded metric update.
type Measurement struct {
	Name   string            `json:"name"`
	As     string            `json:"as"` // the kind of update: "count", "gauge" or "sample"
	Labels map[string]string `json:"labels,omitempty"`
	Value  float64           `json:"value"`        // a counter's increment, a gauge's value, or a sample in ms
	By     int               `json:"by,omitempty"` // the "copy" observer that received the update, as its position in Observe, from 1
}

type LogLine struct {
	Level string `json:"level"`
	Msg   string `json:"msg"`
	By    int    `json:"by,omitempty"`
}

// A SeenEvent is an event as an observer received it.
type SeenEvent struct {
	Name  string `json:"name"`
	Level string `json:"level"`
	Obj   string `json:"obj,omitempty"`
	ID    string `json:"id,omitempty"`
	Code  string `json:"code,omitempty"`
	By    int    `json:"by,omitempty"`
}

// A SeenSpan is the start or the end of a span, as a tracer received it.
type SeenSpan struct {
	Name string `json:"name"`
	Ends bool   `json:"ends,omitempty"`
	ID   string `json:"id,omitempty"`
	At   int64  `json:"at"` // ms since StartOfTime
	By   int    `json:"by,omitempty"`
}

// A ConfigRequest describes the configuration of one side. Omitted fields are not passed to the target.
type ConfigRequest struct {
	Entry     string         `json:"entry,omitempty"` // listener or dialer
	Local     string         `json:"local,omitempty"`
	Remote    string         `json:"remote,omitempty"`
	Auth      string         `json:"auth,omitempty"`      // "none", "keys", "null" (unset), or "nothing" (no key lookup function)
	Authorize string         `json:"authorize,omitempty"` // "all" (allow everything) or "null" (unset)
	Feeds     bool           `json:"feeds,omitempty"`
	Limits    map[string]int `json:"limits,omitempty"`
}

type StorageRequest struct {
	Options []string `json:"options"` // any of storageFor, storage, dbPathFor, dbPath
	Peers   []string `json:"peers"`   // the peers to load, in order
	Nothing []string `json:"nothing,omitempty"`
	Fails   []string `json:"fails,omitempty"`   // peers for which storageFor and dbPathFor return an error
	Same    bool     `json:"same,omitempty"`    // dbPathFor returns the same path for every peer
	Release bool     `json:"release,omitempty"` // release each peer before loading the next
	Again   string   `json:"again,omitempty"`   // "released" or "restarted": load each peer again after releasing it, or after restarting the listener
}

// A StorageReply reports how the storage options were used. An entry names the option and, where relevant, the peer.
type StorageReply struct {
	Called  []string `json:"called"`  // option functions called, in order
	Kept    []string `json:"kept"`    // where each peer's open was stored
	Closed  []string `json:"closed"`  // stores that the target closed
	Refused []string `json:"refused"` // peers that could not be loaded
	Resumed []string `json:"resumed"` // peers whose open was still queued when loaded again
}

// A GreetRequest connects a dialer to a listener, Times times.
type GreetRequest struct {
	Listener ConfigRequest `json:"listener"`
	Dialer   ConfigRequest `json:"dialer"`
	Times    int           `json:"times"`
	Nothing  bool          `json:"nothing,omitempty"` // the listener's storageFor returns no store
}

type GreetReply struct {
	Ready  int       `json:"ready"`  // connections that became ready at the dialer
	Codes  []int     `json:"codes"`  // the listener's close codes
	Listen []LogLine `json:"listen"` // the listener's log
	Dial   []LogLine `json:"dial"`
}

// A BackoffRequest describes a dialer's series of connection attempts.
type BackoffRequest struct {
	Attempts []BackoffAttempt `json:"attempts"`
}

type BackoffAttempt struct {
	Draw  *float64 `json:"draw,omitempty"`  // the jitter, from 0 (the shortest wait) to 1; absent: the target chooses
	Ready *int64   `json:"ready,omitempty"` // how many ms the connection stayed ready; absent: it failed
}

type BackoffReply struct {
	Waits []float64 `json:"waits"` // ms before each attempt
}

// A SinkRequest puts measurements into a metrics sink that ships with the target.
type SinkRequest struct {
	Sink  string       `json:"sink"` // which sink to use: "memory" or "telemetry"
	Make  []SinkSeries `json:"make"`
	Named string       `json:"named,omitempty"` // the metric whose series the reply lists
	Spoil bool         `json:"spoil,omitempty"` // take a snapshot first and overwrite its contents
}

// A SinkSeries describes Times measurements, each with its own label value: Prefix followed by a number from 0.
type SinkSeries struct {
	Name   string  `json:"name"`
	As     string  `json:"as"`
	Label  string  `json:"label,omitempty"` // the label that varies: "obj" or "code"; empty for no label
	Prefix string  `json:"prefix,omitempty"`
	Times  int     `json:"times"`
	Value  float64 `json:"value"`
}

type SinkReply struct {
	Kept    int           `json:"kept"`    // series or label sets that the sink retains
	Dropped int           `json:"dropped"` // measurements that the sink reports as dropped
	Handed  int           `json:"handed"`  // measurements forwarded to the telemetry meter
	Series  []Measurement `json:"series"`
}

type ScopeRequest struct {
	Scopes []string            `json:"scopes"`
	Matrix map[string][]string `json:"matrix"`
	Verb   string              `json:"verb"`
}

type ScopeReply struct {
	Allows bool `json:"allows"`
}

// An EffectsReply is the reply to most operations.
type EffectsReply struct {
	ID    string    `json:"id,omitempty"`    // for a call: the op's id
	Epoch []byte    `json:"epoch,omitempty"` // for new and restart: the epoch of the node's outbox
	Did   []*Effect `json:"did"`
}

// The kinds of Effect.
const (
	DidTransmit = "transmit" // the node sent a message on a connection
	DidEnd      = "end"      // the node closed a connection
	DidDeliver  = "deliver"  // an op is handed to the application
	DidArrive   = "arrive"   // an op waits in the inbox of a queue
	DidSettle   = "settle"   // a call completed or failed
	DidEvent    = "event"
	DidStore    = "store"  // an edge asks its sink to store an op
	DidResume   = "resume" // an edge asks to read a stream from a given seq
	DidCommit   = "commit" // a store transaction is committed
	DidRefused  = "refused"
	DidAsk      = "ask" // an authorization interceptor is called
)

// didKinds returns every kind of Effect.
func didKinds() []string {
	return []string{
		DidTransmit, DidEnd, DidDeliver, DidArrive, DidSettle, DidEvent, DidStore, DidResume, DidCommit, DidRefused, DidAsk,
	}
}

// An Effect is something that a node did. Effects are listed in causal order.
type Effect struct {
	Kind string `json:"kind"`
	At   int64  `json:"at"` // ms since StartOfTime

	Conn   string `json:"conn,omitempty"`   // for transmit, end and ask: the connection's id
	Octets []byte `json:"octets,omitempty"` // for transmit: the message
	Close  int    `json:"close,omitempty"`  // for end: the close code

	Delivery    string `json:"delivery,omitempty"` // for deliver: the name by which an answer refers to the delivery
	Redelivered bool   `json:"redelivered,omitempty"`
	Feed        bool   `json:"feed,omitempty"`

	Call      string `json:"call,omitempty"` // for settle: the call's name
	Retryable bool   `json:"retryable,omitempty"`
	Unknown   bool   `json:"unknown,omitempty"` // for settle and event: the op may still have been delivered

	Name  string `json:"name,omitempty"` // for event: the event's name
	Level string `json:"level,omitempty"`
	From  uint64 `json:"from,omitempty"` // for event and resume: the first seq concerned
	To    uint64 `json:"to,omitempty"`

	Token  string `json:"token,omitempty"` // for store: identifies the sink call when its result is reported
	Member *int   `json:"member,omitempty"`
	Peer   string `json:"peer,omitempty"`

	Durable bool `json:"durable,omitempty"` // for commit: the transaction must be synced to disk

	// The op, answer or object that the effect refers to.
	Verb    string `json:"verb,omitempty"` // for settle: the kind of frame that completed the call, if any
	Obj     string `json:"obj,omitempty"`
	ObjKind string `json:"objKind,omitempty"`
	ID      string `json:"id,omitempty"`
	Seq     uint64 `json:"seq,omitempty"`
	Code    string `json:"code,omitempty"`
	Msg     string `json:"msg,omitempty"`
	Cap     []byte `json:"cap,omitzero"`
	Body    []byte `json:"body,omitzero"`

	Frame *wire.Frame `json:"-"` // for transmit: the decoded Octets
	Err   error       `json:"-"` // for settle: the store error of an unwritten op; only in the reference adapter
}

// The names of the errors that a node reports.
const (
	ErrRefusedCall  = "Refused"      // the node refused a call or an answer; the error's "code" member says why
	ErrStoreRefused = "StoreRefused" // the store write failed
	ErrConfig       = "ConfigError"  // the configuration is invalid; the error's "field" member names the field
	ErrLocked       = "StoreLocked"  // the file is in use
)

// Optional features of a target or an adapter. A case lists those that it requires in its Needs.
const (
	RelayForm   = "relay-form"     // a node can run as a stateless edge (form "relay"; operations "stored" and "feed")
	JournalForm = "journal-form"   // a node can keep its outbox in a journal (form "journal")
	Feeds       = "feeds"          // a node can follow streams (field "feeds" of "new"; operations "follow" and "followed")
	FileStore   = "file-store"     // a node can store its state in a file (store "file")
	HostStore   = "host-store"     // a node can use or share the host application's store (store "host"; field "with")
	Refusing    = "refusing-store" // store failures can be injected (operation "refuse"; effects "commit" and "refused")
	Lowered     = "limits"         // a node's limits can be set (field "limits" of "new")
	GateRules   = "gate"           // authorization rules can be set (field "gate" of "new"; operation "gate"; effect "ask")
	Signals     = "signals"        // metrics, logs, events and spans can be read (operation "signals"; field "observe" of "new")
	Happenings  = "events"         // the adapter reports a node's events (effect "event")
	Kept        = "kept"           // a node's stored state can be read (operation "kept")
	HostInbox   = "host-inbox"     // the host can read a queue's inbox (field "queue" of "accept"; operation "inbox"; effect "arrive")
	WallClock   = "wall-clock"     // the wall clock can be set (operation "clock")
	Construct   = "construct"      // a configuration can be validated (operation "config")
	StoreChoice = "storage"        // a listener's storage options can be tested (operation "storage")
	Quota       = "quota"          // a journal's size can be limited (field "quota" of "new")
	LateRefusal = "late-refusal"   // a sync can fail after its data was written (field "late" of "refuse")
	TornJournal = "torn-journal"   // a restart can leave an incomplete journal record (field "torn" of "restart")
	Meeting     = "meeting"        // the target's dialer can be connected to its listener (operation "greet")
	Waits       = "backoff"        // the dialer's reconnect delays can be read (operation "backoff")
	Sinks       = "sinks"          // the built-in metrics sinks can be tested (operation "sink")
	ScopeRule   = "scope-rule"     // the scope-based authorization rule can be queried (operation "scope")
)

func Options() []string {
	return []string{
		RelayForm, JournalForm, Feeds, FileStore, HostStore, Refusing, Lowered, GateRules, Signals, Happenings, Kept, HostInbox, WallClock,
		Construct, StoreChoice, Quota, LateRefusal, TornJournal, Meeting, Waits, Sinks, ScopeRule,
	}
}

// String formats a measurement on one line, without the "substrate." prefix.
func (m Measurement) String() string {
	var b strings.Builder
	b.WriteString(strings.TrimPrefix(m.Name, "substrate."))
	for _, name := range slices.Sorted(maps.Keys(m.Labels)) {
		fmt.Fprintf(&b, " %s=%s", name, m.Labels[name])
	}
	sign := map[string]string{"count": "+", "gauge": "=", "sample": "<"}[m.As]
	fmt.Fprintf(&b, " %s%v", sign, m.Value)
	return b.String()
}
