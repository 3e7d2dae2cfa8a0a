package driver

import "encoding/json"

// This file defines the data bus's requests and replies from spec/adapter.md, shared by the driver and the Go adapter.

// Protocol versions: 0.1.0 as documented, and the same with three fixes (DATABUS-FENCE-001 to DATABUS-FENCE-003).
const (
	V010   = "v010"
	Fenced = "fenced"
)

// Flush modes: when a tab's writes reach the storage.
const (
	flushAuto   = "auto"   // at the end of the task that made the writes; the default
	FlushManual = "manual" // on a flush request, or when the tab flushes explicitly
)

// Storage modes: when a write becomes visible to other tabs.
const (
	StorageShared     = "shared"     // all tabs see a write at once; the default
	StorageReplicated = "replicated" // another tab's write becomes visible on a sync request
)

// Outcomes of an attempt to open a transport.
const (
	OpensOK     = "ok" // the attempt succeeds; the default
	OpensFail   = "fail"
	OpensManual = "manual" // the attempt stays pending until an "opened" request completes it
)

// An OriginRequest creates the origin that all tabs of a case share, replacing any previous one. It is the first request after hello.
// Zero values select the target's defaults.
type OriginRequest struct {
	Version    string `json:"version"`
	Flush      string `json:"flush,omitempty"`
	Storage    string `json:"storage,omitempty"`
	LossyClose bool   `json:"lossyClose,omitempty"` // closing a channel drops the frames in flight from it
	Now        int64  `json:"now"`                  // initial clock value, in ms
}

// A TabRequest opens a tab without starting its bus.
type TabRequest struct {
	Tab        string `json:"tab"`
	TabID      string `json:"tabId,omitempty"`
	WorkerID   string `json:"workerId,omitempty"`
	Visibility string `json:"visibility,omitempty"` // "visible" (the default) or "hidden"
	Opens      string `json:"opens,omitempty"`
	NoStorage  bool   `json:"noStorage,omitempty"`
	NoChannel  bool   `json:"noChannel,omitempty"`
	Session    string `json:"session,omitempty"` // the tab whose session storage is copied; naming this tab keeps its previous session
	Opener     bool   `json:"opener,omitempty"`  // the page has a window.opener
	ClusterKey string `json:"clusterKey,omitempty"`
	Prefix     string `json:"prefix,omitempty"`
	Heartbeat  int64  `json:"heartbeat,omitempty"` // heartbeat interval, in ms
	TTL        int64  `json:"ttl,omitempty"`       // ms without a heartbeat after which a worker counts as dead
	MaxActive  int    `json:"maxActive,omitempty"`
	AutoStart  bool   `json:"autoStart,omitempty"`
	Trace      bool   `json:"trace,omitempty"`
	Window     int64  `json:"window,omitempty"`   // length of a trace's metrics window, in ms
	BadTrace   bool   `json:"badTrace,omitempty"` // the trace sink throws on every call
}

// A TabOnlyRequest is the request of an operation that takes only a tab: pagehide, pageshow, crash, freeze, thaw or flush.
type TabOnlyRequest struct {
	Tab string `json:"tab"`
}

// A CallRequest is a start, stop or ready request. Its result is reported as a settled effect with the same Call.
type CallRequest struct {
	Tab  string `json:"tab"`
	Call string `json:"call"`
}

// A HandlerRequest registers a handler (subscribe) or removes one (unsubscribe).
type HandlerRequest struct {
	Tab     string `json:"tab"`
	Topic   string `json:"topic"`
	Handler string `json:"handler"`
	Throws  bool   `json:"throws,omitempty"` // subscribe only: the handler throws on every call
	Takes   int64  `json:"takes,omitempty"`  // subscribe only: ms by which each call advances the clock, with nothing else running
}

// A DataRequest carries a publication: from the application (publish), to one tab's transport (emit), or to all subscribed transports
// (server).
type DataRequest struct {
	Tab   string          `json:"tab,omitempty"`
	Topic string          `json:"topic"`
	Data  json.RawMessage `json:"data"`
}

type VisibilityRequest struct {
	Tab   string `json:"tab"`
	State string `json:"state"` // visible or hidden
}

// A StatusRequest makes a tab's transport report a connection status.
type StatusRequest struct {
	Tab    string `json:"tab"`
	Status string `json:"status"` // connecting, connected, disconnected or error
}

// An OpensRequest sets the outcome of later attempts to open a tab's transport.
type OpensRequest struct {
	Tab   string `json:"tab"`
	Opens string `json:"opens"`
}

// An OpenedRequest completes or fails the pending attempt to open a tab's transport.
type OpenedRequest struct {
	Tab  string `json:"tab"`
	Fail bool   `json:"fail,omitempty"`
}

// A FailRequest makes the given number of a tab's next storage writes or channel posts fail. -1 means all; 0 ends the failures.
type FailRequest struct {
	Tab    string `json:"tab"`
	Writes *int   `json:"writes,omitempty"`
	Posts  *int   `json:"posts,omitempty"`
}

// A FrameRequest delivers or drops a frame in flight.
type FrameRequest struct {
	Frame string `json:"frame"`
}

// An InjectRequest delivers a forged frame to a tab.
type InjectRequest struct {
	Tab     string          `json:"tab"` // the tab that receives the frame
	Message json.RawMessage `json:"message"`
}

// A PutRequest writes or removes a storage key directly, as another script on the origin could.
type PutRequest struct {
	Key   string  `json:"key"`
	Value *string `json:"value,omitempty"` // nil removes the key
}

// A SyncRequest makes the next Count writes of other tabs visible to a tab. 0 means all.
type SyncRequest struct {
	Tab   string `json:"tab"`
	Count int    `json:"count,omitempty"`
}

// An AdvanceRequest advances the clock and fires timers at their due times. With Drain, frames are delivered as soon as they are posted.
type AdvanceRequest struct {
	MS    int64 `json:"ms"`
	Drain bool  `json:"drain,omitempty"`
}

// A DrainRequest delivers frames, oldest first and including those posted in response, until none is left or Max have been delivered. A
// Max of 0 means 100000.
type DrainRequest struct {
	Max int `json:"max,omitempty"`
}

// A BatchRequest runs several subscribe, unsubscribe or publish requests of one tab in a single task.
type BatchRequest struct {
	Tab string      `json:"tab"`
	Ops []BatchItem `json:"ops"`
}

type BatchItem struct {
	Op      string          `json:"op"`
	Topic   string          `json:"topic"`
	Handler string          `json:"handler,omitempty"`
	Data    json.RawMessage `json:"data,omitempty"`
}

// Kinds of effect. The parentheses list the fields of [Effect] that each kind sets.
const (
	DidWrite    = "write"    // a write reached the storage (Key, Value)
	DidRemove   = "remove"   // a removal reached the storage (Key)
	DidRefused  = "refused"  // a write or removal failed because of a FailRequest (Key)
	DidPost     = "post"     // the tab posted a message, which became one frame in flight for each receiver (Message, Frames)
	DidLost     = "lost"     // frames were dropped by LossyClose, or because the receiver's channel closed (Frames)
	DidOpen     = "open"     // the tab opened a channel (Name)
	DidClose    = "close"    // the tab closed a channel (Name)
	DidTStart   = "tstart"   // the bus asked the transport to open
	DidTStop    = "tstop"    // the bus asked the transport to close
	DidTSub     = "tsub"     // the bus subscribed on the transport (Topic)
	DidTUnsub   = "tunsub"   // the bus unsubscribed on the transport (Topic)
	DidTPub     = "tpub"     // the bus published on the transport (Topic, Data)
	DidDispatch = "dispatch" // the bus called a handler of the application (Topic, Data, Handler)
	DidStatus   = "status"   // the bus reported a connection status to the application (Status)
	DidError    = "error"    // the bus reported an error to the application (Error)
	DidSettled  = "settled"  // a start, stop or ready call completed (Call; Error if it failed)
	DidTrace    = "trace"    // the bus emitted a trace event (Name, Metrics)
)

func didKinds() []string {
	return []string{
		DidWrite, DidRemove, DidRefused, DidPost, DidLost, DidOpen, DidClose, DidTStart, DidTStop, DidTSub, DidTUnsub, DidTPub,
		DidDispatch, DidStatus, DidError, DidSettled, DidTrace,
	}
}

// An Effect is one side effect of a request. Effects are listed in causal order.
type Effect struct {
	Kind    string          `json:"kind"`
	Tab     string          `json:"tab"`
	At      int64           `json:"at"` // simulated time, in ms
	Key     string          `json:"key,omitempty"`
	Value   string          `json:"value,omitempty"`
	Message json.RawMessage `json:"message,omitempty"`
	Frames  []InFlight      `json:"frames,omitempty"`
	Name    string          `json:"name,omitempty"`
	Topic   string          `json:"topic,omitempty"`
	Data    json.RawMessage `json:"data,omitempty"`
	Handler string          `json:"handler,omitempty"`
	Status  string          `json:"status,omitempty"`
	Error   string          `json:"error,omitempty"`
	Call    string          `json:"call,omitempty"`
	Metrics *Metrics        `json:"metrics,omitempty"`
}

// An InFlight is a frame that has been posted to one tab but not yet delivered.
type InFlight struct {
	Frame   string          `json:"frame"`
	From    string          `json:"from,omitempty"`
	To      string          `json:"to"`
	Message json.RawMessage `json:"message,omitempty"` // set only in the reply to a "wire" request
}

// Metrics holds the metrics of one trace window (DATABUS-TRACE-002). Times are in ms.
type Metrics struct {
	Received   int   `json:"received"`
	Dispatched int   `json:"dispatched"`
	Samples    int   `json:"samples"`
	Average    int64 `json:"average"`
	P50        int64 `json:"p50"`
	P95        int64 `json:"p95"`
	Max        int64 `json:"max"`
}

type EffectsReply struct {
	Did []*Effect `json:"did"`
}

type WireReply struct {
	Frames []InFlight `json:"frames"` // the frames in flight, oldest first
}

// A SnapshotReply is the state of the whole origin at one moment. Taking a snapshot has no side effects.
type SnapshotReply struct {
	Now     int64               `json:"now"`
	Storage map[string]string   `json:"storage"` // the storage's contents, with all flushed writes applied
	Tabs    map[string]*TabView `json:"tabs"`    // by tab name; excludes crashed tabs
}

// A TabView is one tab's state. Members that the adapter cannot observe are absent.
type TabView struct {
	TabID      string   `json:"tabId"`
	WorkerID   string   `json:"workerId"`
	Channel    string   `json:"channel,omitempty"` // name of the open channel
	Status     string   `json:"status"`
	Active     bool     `json:"active"`            // the bus has started and is not suspended by pagehide
	Local      bool     `json:"local"`             // the bus is in local mode: it does not coordinate with other tabs
	Subscribed []string `json:"subscribed"`        // topics that the application subscribes to
	Assigned   []string `json:"assigned"`          // topics that this tab owns
	Transport  []string `json:"transport"`         // topics that the bus has subscribed on the transport
	Server     []string `json:"server"`            // topics that the server sends to this tab
	Known      []string `json:"known,omitempty"`   // topic keys whose topic names the tab knows
	Pending    []string `json:"pending,omitempty"` // storage keys with writes that have not been flushed
	Role       string   `json:"role,omitempty"`    // the role in the tab's in-memory worker record
	Frozen     bool     `json:"frozen,omitempty"`
}

// A BackendPickRequest asks which kind of worker runs the transport, given the kinds available (DATABUS-DEGRADE-004). It needs no origin.
type BackendPickRequest struct {
	Mode      string `json:"mode,omitempty"` // auto, shared or dedicated. Empty: the target's default
	Shared    bool   `json:"shared"`         // the browser supports SharedWorker
	Dedicated bool   `json:"dedicated"`      // the browser supports dedicated workers
}

// The places where a transport runs.
const (
	BackendShared    = "shared"
	BackendDedicated = "dedicated"
	BackendMain      = "main"
)

type BackendPickReply struct {
	Backend string   `json:"backend"`
	Tried   []string `json:"tried"` // the kinds of worker tried, in order, excluding the main thread
}

// A BackendPingRequest asks at which times a tab sends PING to its SharedWorker, up to Until, in ms since the tab opened
// (DATABUS-HEARTBEAT-004). It needs no origin.
type BackendPingRequest struct {
	Interval string `json:"interval,omitempty"` // ms as a JavaScript number, including Infinity and NaN. Empty: the target's default
	Until    int64  `json:"until"`
}

type BackendPingReply struct {
	Refused bool    `json:"refused,omitempty"` // the interval was rejected
	Pings   []int64 `json:"pings,omitempty"`
}

// A BackendPortsRequest asks when a SharedWorker closes its ports, up to Until, in ms since the worker started (DATABUS-HEARTBEAT-004).
// It needs no origin.
type BackendPortsRequest struct {
	Interval string        `json:"interval,omitempty"` // as in BackendPingRequest
	Until    int64         `json:"until"`
	Messages []PortMessage `json:"messages"` // in time order; a port's first message connects it
}

// A PortMessage is a message, a PING or any other, that arrives on a port. It is handled before timers due at the same time.
type PortMessage struct {
	At   int64  `json:"at"`
	Port string `json:"port"`
}

type BackendPortsReply struct {
	Refused bool        `json:"refused,omitempty"`
	Ended   []PortEnded `json:"ended,omitempty"` // in time order
}

// A PortEnded records one of the two steps of ending a port: closing the port, or stopping its session.
type PortEnded struct {
	At   int64  `json:"at"`
	Port string `json:"port"`
	What string `json:"what"` // "port": the port closed; "session": its session stopped and dropped its subscriptions
}
