package driver

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// The requests and replies of spec/adapter.md for nodes of the substrate, as both sides of the pipe use them. Octets are in base64; a
// member of octets that is absent stands for none at all, and an empty text for none of them.

// StartOfTime is the virtual wall clock of a node when it is made, in ms since the epoch. Times in replies count from it.
const StartOfTime = 1_700_000_000_000

// The forms of a node.
const (
	formDurable = "durable" // the default
	FormRelay   = "relay"
	FormJournal = "journal"
)

// Where a node keeps what outlives a connection.
const (
	StoreMemory = "memory" // the default: nothing outlives the process
	StoreFile   = "file"   // a file that the substrate opens
	StoreHost   = "host"   // a store of the host, which outlives the process of the node
)

type NewNodeRequest struct {
	Node      string         `json:"node"`
	Local     string         `json:"local"`
	Remote    string         `json:"remote"`
	Form      string         `json:"form,omitempty"`
	Store     string         `json:"store,omitempty"`
	With      string         `json:"with,omitempty"` // the node whose store it shares
	File      string         `json:"file,omitempty"` // the node whose file it opens too
	Feeds     bool           `json:"feeds,omitempty"`
	Remembers *int64         `json:"remembers,omitempty"` // of the sink of a relay, in ms
	Quota     int64          `json:"quota,omitempty"`     // of a journal, in octets
	Limits    map[string]int `json:"limits,omitempty"`
	Gate      []GateMember   `json:"gate,omitempty"`
	Observe   []string       `json:"observe,omitempty"` // what else observes, before the recorder: panics, slow, copy; or none
}

// A GateMember is one of the chain that is asked about an inbound operation. It allows what it is not about.
type GateMember struct {
	Verb string `json:"verb,omitempty"`
	Obj  string `json:"obj,omitempty"`
	Then string `json:"then,omitempty"` // allow, deny, panic, unusable; empty: it goes by Scopes and Matrix
	Code string `json:"code,omitempty"` // of deny

	Scopes map[string][]string `json:"scopes,omitempty"` // of peers
	Matrix map[string][]string `json:"matrix,omitempty"` // verbs of scopes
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
	MS   int64  `json:"ms,omitempty"`   // of time that passes in between
	Torn int    `json:"torn,omitempty"` // octets of a record that was being written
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
	Epoch []byte `json:"epoch,omitzero"` // of connect
}

type NodeFrameRequest struct {
	Node   string `json:"node"`
	Conn   string `json:"conn"`
	Octets []byte `json:"octets"`
}

// A CallRequest is open, send, req or close.
type CallRequest struct {
	Node    string `json:"node"`
	Call    string `json:"call"`
	Obj     string `json:"obj"`
	ObjKind string `json:"objKind,omitempty"`
	ID      string `json:"id,omitempty"`
	Cap     []byte `json:"cap,omitzero"`
	Body    []byte `json:"body,omitzero"`
}

// An AnswerRequest is accept, reject, respond, end, fail or handled.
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
	Times int    `json:"times"`           // commits that are refused then; -1: all; 0: none any more
	Reads bool   `json:"reads,omitempty"` // look-ups are counted and refused too
	Late  bool   `json:"late,omitempty"`  // the write succeeds and its completion does not
}

type RefuseReply struct {
	Commits int `json:"commits"` // that were tried since the node was made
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
	Base    uint64 `json:"base,omitempty"` // instead of a frame: the stream begins here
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

// A KeptRow is one of an outbox or of an inbox.
type KeptRow struct {
	Obj  string `json:"obj"`
	Verb string `json:"verb"`
	ID   string `json:"id"`
	Seq  uint64 `json:"seq"`
	Body []byte `json:"body,omitzero"`
}

// A KeptObject is the record of an object.
type KeptObject struct {
	Obj          string   `json:"obj"`
	ObjKind      string   `json:"objKind"`
	State        string   `json:"state"` // opening, live, rejected, closed
	Participants []string `json:"participants"`
}

type KeptReply struct {
	Outbox  []KeptRow    `json:"outbox"`
	Inbox   []KeptRow    `json:"inbox"` // without those of queues whose inbox the host takes from
	Objects []KeptObject `json:"objects"`
}

type SignalsReply struct {
	Measures []Measurement `json:"measures"`
	Logs     []LogLine     `json:"logs"`
	Events   []SeenEvent   `json:"events"`
	Spans    []SeenSpan    `json:"spans"`
}

// A Measurement is one measurement as it was made.
type Measurement struct {
	Name   string            `json:"name"`
	As     string            `json:"as"` // count, gauge, sample
	Labels map[string]string `json:"labels,omitempty"`
	Value  float64           `json:"value"`        // what is added to a counter, what a gauge is set to, ms of a sample
	By     int               `json:"by,omitempty"` // of a copy: its place among what else observes, from 1
}

type LogLine struct {
	Level string `json:"level"`
	Msg   string `json:"msg"`
	By    int    `json:"by,omitempty"`
}

// A SeenEvent is an event as an observer is told of it.
type SeenEvent struct {
	Name  string `json:"name"`
	Level string `json:"level"`
	Obj   string `json:"obj,omitempty"`
	ID    string `json:"id,omitempty"`
	Code  string `json:"code,omitempty"`
	By    int    `json:"by,omitempty"`
}

// A SeenSpan is the beginning or the end of a span, as a tracer is told of it.
type SeenSpan struct {
	Name string `json:"name"`
	Ends bool   `json:"ends,omitempty"`
	ID   string `json:"id,omitempty"`
	At   int64  `json:"at"` // ms since StartOfTime
	By   int    `json:"by,omitempty"`
}

// A ConfigRequest describes one side; what is left out is not given to the target.
type ConfigRequest struct {
	Entry     string         `json:"entry,omitempty"` // listener or dialer
	Local     string         `json:"local,omitempty"`
	Remote    string         `json:"remote,omitempty"`
	Auth      string         `json:"auth,omitempty"`      // none or keys; null, or nothing: a factory that is none
	Authorize string         `json:"authorize,omitempty"` // all, or null
	Feeds     bool           `json:"feeds,omitempty"`
	Limits    map[string]int `json:"limits,omitempty"`
}

type StorageRequest struct {
	Options []string `json:"options"` // of storageFor, storage, dbPathFor, dbPath
	Peers   []string `json:"peers"`   // that come, one after the other
	Nothing []string `json:"nothing,omitempty"`
	Fails   []string `json:"fails,omitempty"`   // peers for which the functions fail
	Same    bool     `json:"same,omitempty"`    // dbPathFor has one path for all
	Release bool     `json:"release,omitempty"` // each before the next comes
	Again   string   `json:"again,omitempty"`   // released or restarted: each comes once more after that
}

// A StorageReply says what became of the options. Entries are the option, and the peer where one is meant.
type StorageReply struct {
	Called  []string `json:"called"`  // functions, in order
	Kept    []string `json:"kept"`    // where an open for that peer is found afterwards
	Closed  []string `json:"closed"`  // by the target, in the end
	Refused []string `json:"refused"` // peers
	Resumed []string `json:"resumed"` // peers that found their open when they came again
}

// A GreetRequest has two sides meet: a listener and one that dials, so many times.
type GreetRequest struct {
	Listener ConfigRequest `json:"listener"`
	Dialer   ConfigRequest `json:"dialer"`
	Times    int           `json:"times"`
	Nothing  bool          `json:"nothing,omitempty"` // the listener's storageFor yields nothing
}

type GreetReply struct {
	Ready  int       `json:"ready"`  // connections that became ready on the side that dials
	Codes  []int     `json:"codes"`  // with which the listener ended attempts and connections
	Listen []LogLine `json:"listen"` // what the listener logs
	Dial   []LogLine `json:"dial"`
}

// A BackoffRequest is the life of a side that dials.
type BackoffRequest struct {
	Attempts []BackoffAttempt `json:"attempts"`
}

type BackoffAttempt struct {
	Draw  *float64 `json:"draw,omitempty"`  // what chance says, from 0, the shortest wait, to 1; absent: the target's own
	Ready *int64   `json:"ready,omitempty"` // ms for which a connection was ready; absent: it failed
}

type BackoffReply struct {
	Waits []float64 `json:"waits"` // ms before each attempt
}

// A SinkRequest puts measurements into a metrics sink that ships with the target.
type SinkRequest struct {
	Sink  string       `json:"sink"` // memory or telemetry
	Make  []SinkSeries `json:"make"`
	Named string       `json:"named,omitempty"` // whose series are replied
	Spoil bool         `json:"spoil,omitempty"` // a first snapshot is taken and overwritten
}

// A SinkSeries is so many measurements, each of which has a label of its own: Prefix and a number from 0.
type SinkSeries struct {
	Name   string  `json:"name"`
	As     string  `json:"as"`
	Label  string  `json:"label,omitempty"` // obj or code; empty: none
	Prefix string  `json:"prefix,omitempty"`
	Times  int     `json:"times"`
	Value  float64 `json:"value"`
}

type SinkReply struct {
	Kept    int           `json:"kept"`    // series or sets of labels
	Dropped int           `json:"dropped"` // measurements, as the sink counts them
	Handed  int           `json:"handed"`  // measurements that were handed on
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

// An EffectsReply is what most operations reply.
type EffectsReply struct {
	ID    string    `json:"id,omitempty"`    // of a call
	Epoch []byte    `json:"epoch,omitempty"` // of new and restart: that of the node's outbox
	Did   []*Effect `json:"did"`
}

// The kinds of a deed.
const (
	DidTransmit = "transmit" // a message on a connection
	DidEnd      = "end"      // a connection is ended
	DidDeliver  = "deliver"  // an op is handed to the application
	DidArrive   = "arrive"   // an op waits in the inbox of a queue
	DidSettle   = "settle"   // how a call ended
	DidEvent    = "event"
	DidStore    = "store"  // an edge asks its sink to store an op
	DidResume   = "resume" // an edge asks for a stream
	DidCommit   = "commit" // a transaction of the store is written
	DidRefused  = "refused"
	DidAsk      = "ask" // a member of the gate is asked
)

// didKinds are all of them.
func didKinds() []string {
	return []string{
		DidTransmit, DidEnd, DidDeliver, DidArrive, DidSettle, DidEvent, DidStore, DidResume, DidCommit, DidRefused, DidAsk,
	}
}

// An Effect is something that a node did, in the order of causes.
type Effect struct {
	Kind string `json:"kind"`
	At   int64  `json:"at"` // ms since StartOfTime

	Conn   string `json:"conn,omitempty"`   // transmit, end, ask
	Octets []byte `json:"octets,omitempty"` // transmit
	Close  int    `json:"close,omitempty"`  // end

	Delivery    string `json:"delivery,omitempty"` // deliver
	Redelivered bool   `json:"redelivered,omitempty"`
	Feed        bool   `json:"feed,omitempty"`

	Call      string `json:"call,omitempty"` // settle
	Retryable bool   `json:"retryable,omitempty"`
	Unknown   bool   `json:"unknown,omitempty"` // settle, event: the op may have been taken nevertheless

	Name  string `json:"name,omitempty"` // event
	Level string `json:"level,omitempty"`
	From  uint64 `json:"from,omitempty"` // event, resume
	To    uint64 `json:"to,omitempty"`

	Token  string `json:"token,omitempty"` // store
	Member *int   `json:"member,omitempty"`
	Peer   string `json:"peer,omitempty"`

	Durable bool `json:"durable,omitempty"` // commit: it has to be on the disk

	// Of an op, an answer or an object, whatever the deed is about.
	Verb    string `json:"verb,omitempty"` // of settle: what settled it, absent if nothing came
	Obj     string `json:"obj,omitempty"`
	ObjKind string `json:"objKind,omitempty"`
	ID      string `json:"id,omitempty"`
	Seq     uint64 `json:"seq,omitempty"`
	Code    string `json:"code,omitempty"`
	Msg     string `json:"msg,omitempty"`
	Cap     []byte `json:"cap,omitzero"`
	Body    []byte `json:"body,omitzero"`

	Frame *wire.Frame `json:"-"` // of transmit, as the suite reads it
	Err   error       `json:"-"` // of a settle that never came to be, within the reference
}

// Names of the errors of a node.
const (
	ErrRefusedCall  = "Refused"      // with code: the local rule that speaks against the call or the answer
	ErrStoreRefused = "StoreRefused" // the store did not write it
	ErrConfig       = "ConfigError"  // with field
	ErrLocked       = "StoreLocked"  // the file is in use
)

// Options that a target or an adapter can do without; a case names in its Needs those it cannot do without.
const (
	RelayForm   = "relay-form"     // form relay: ops stored, feed
	JournalForm = "journal-form"   // form journal
	Feeds       = "feeds"          // member feeds of new; ops follow, followed
	FileStore   = "file-store"     // store file
	HostStore   = "host-store"     // store host, and member with
	Refusing    = "refusing-store" // op refuse, deeds commit and refused
	Lowered     = "limits"         // member limits of new
	GateRules   = "gate"           // member gate of new, op gate, deed ask
	Signals     = "signals"        // op signals, member observe of new
	Happenings  = "events"         // deed event
	Kept        = "kept"           // op kept
	HostInbox   = "host-inbox"     // member queue of accept, op inbox, deed arrive
	WallClock   = "wall-clock"     // op clock
	Construct   = "construct"      // op config
	StoreChoice = "storage"        // op storage
	Quota       = "quota"          // member quota of new
	LateRefusal = "late-refusal"   // member late of refuse
	TornJournal = "torn-journal"   // member torn of restart
	Meeting     = "meeting"        // op greet
	Waits       = "backoff"        // op backoff
	Sinks       = "sinks"          // op sink
	ScopeRule   = "scope-rule"     // op scope
)

func Options() []string {
	return []string{
		RelayForm, JournalForm, Feeds, FileStore, HostStore, Refusing, Lowered, GateRules, Signals, Happenings, Kept, HostInbox, WallClock,
		Construct, StoreChoice, Quota, LateRefusal, TornJournal, Meeting, Waits, Sinks, ScopeRule,
	}
}

// String shows a measurement on one line, without the prefix that all names have.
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
