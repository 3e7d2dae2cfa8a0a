package driver

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
)

// The defaults of the protocol, in ms, and the moment at which the clock of a case begins.
const (
	Heartbeat = 3000
	TTL       = 10_000
	Cooldown  = 1000 // before a transport that failed is opened again
	StartTime = 1_000_000
)

// T is what a case works with: the T of the runner, and tabs behind the adapter.
type T struct {
	*conformance.T
	Hello adapter.Greeting
}

// onTabs makes a case of what is written against T.
var onTabs = conformance.With(NewT)

// NewT starts the adapter and greets it.
func NewT(t *conformance.T) *T {
	return &T{T: t, Hello: t.Greet("databus", Options())}
}

// An Origin is the world of one case.
type Origin struct {
	T    *T
	made OriginRequest
	All  Effects // of the whole case
	Tabs []*Tab  // in the order in which they were opened

	Throws string // the law that is broken by whatever the target throws; empty: that blocks
}

// Origin makes the world of a case, with the rules of the version that the case runs under.
func (t *T) Origin() *Origin { return t.OriginWith(OriginRequest{}) }

// OriginWith is Origin for another setup. Its Version and Now have defaults.
func (t *T) OriginWith(q OriginRequest) *Origin {
	q.Version = cmp.Or(q.Version, t.Version(), V010)
	q.Now = cmp.Or(q.Now, StartTime)
	o := &Origin{T: t, made: q}
	o.Do("origin", q)
	return o
}

// Do makes a request that nothing speaks against, and returns what happened.
func (o *Origin) Do(op string, q any) Effects {
	var r EffectsReply
	if o.Throws == "" {
		o.T.MustAsk(op, q, &r)
	} else if thrown := o.T.Ask(op, q, &r); thrown != nil {
		o.T.Stopped(conformance.Break{Law: o.Throws, Reason: op + " throws nothing", Expected: "no exception", Seen: thrown.Name + ": " + thrown.Message})
	}
	return o.Noted(r.Did)
}

// Noted writes deeds into the transcript in words.
func (o *Origin) Noted(did []*Effect) Effects {
	for _, d := range did {
		if err := d.check(); err != nil {
			o.T.Inconclusive("the adapter tells of a deed that is none: %v", err)
		}
		d.Message, d.Data = spelled(d.Message), spelled(d.Data)
		o.T.Event(d.Tab, d.String())
	}
	o.All = append(o.All, did...)
	return did
}

// A Tab is one document of an origin with a bus.
type Tab struct {
	Origin *Origin
	Name   string
	ID     string // tabId
	Worker string // workerId
	calls  int
}

// Tab opens a document whose bus runs, and lets its frames arrive. The ids of tabs sort as their names do.
func (o *Origin) Tab(name string) *Tab {
	t := o.TabWith(name, TabRequest{})
	t.Start()
	o.Drain()
	return t
}

// TabWith opens a document with a bus that has not started.
func (o *Origin) TabWith(name string, q TabRequest) *Tab {
	t := &Tab{Origin: o, Name: name, ID: cmp.Or(q.TabID, "tab"+name), Worker: cmp.Or(q.WorkerID, "worker"+name)}
	q.Tab, q.TabID, q.WorkerID = name, t.ID, t.Worker
	o.Do("tab", q)
	o.Tabs = append(o.Tabs, t)
	return t
}

// Start starts the bus. How that ended is told as a deed settled.
func (t *Tab) Start() Effects { return t.call("start") }

// Stop stops the bus. How that ended is told as a deed settled.
func (t *Tab) Stop() Effects { return t.call("stop") }

// Ready waits for the bus to be ready. How that ended is told as a deed settled.
func (t *Tab) Ready() Effects { return t.call("ready") }

func (t *Tab) call(op string) Effects {
	t.calls++
	return t.Origin.Do(op, CallRequest{t.Name, t.LastCall()})
}

// LastCall is the name of the last Start, Stop or Ready.
func (t *Tab) LastCall() string { return fmt.Sprintf("%s%d", t.Name, t.calls) }

// Subscribe registers a handler that is called as the topic, and Handle one of that name.
func (t *Tab) Subscribe(topic string) Effects { return t.Handle(topic, topic) }

// Handle registers a handler.
func (t *Tab) Handle(topic, handler string) Effects {
	return t.Origin.Do("subscribe", HandlerRequest{Tab: t.Name, Topic: topic, Handler: handler})
}

// Throw registers a handler that throws.
func (t *Tab) Throw(topic, handler string) Effects {
	return t.Origin.Do("subscribe", HandlerRequest{Tab: t.Name, Topic: topic, Handler: handler, Throws: true})
}

// Slow registers a handler that takes so many ms.
func (t *Tab) Slow(topic, handler string, ms int64) Effects {
	return t.Origin.Do("subscribe", HandlerRequest{Tab: t.Name, Topic: topic, Handler: handler, Takes: ms})
}

// Unsubscribe takes the handler of Subscribe back, and Unhandle one of that name.
func (t *Tab) Unsubscribe(topic string) Effects { return t.Unhandle(topic, topic) }

// Unhandle takes a handler back.
func (t *Tab) Unhandle(topic, handler string) Effects {
	return t.Origin.Do("unsubscribe", HandlerRequest{Tab: t.Name, Topic: topic, Handler: handler})
}

// Publish publishes JSON.
func (t *Tab) Publish(topic, data string) Effects {
	return t.Origin.Do("publish", DataRequest{t.Name, topic, json.RawMessage(data)})
}

// Emit has the transport of this tab hand in a publication, as a server does that still sends it.
func (t *Tab) Emit(topic, data string) Effects {
	return t.Origin.Do("emit", DataRequest{t.Name, topic, json.RawMessage(data)})
}

// Server has the server publish to each tab that is subscribed there.
func (o *Origin) Server(topic, data string) Effects {
	return o.Do("server", DataRequest{"", topic, json.RawMessage(data)})
}

// Batch makes several requests inside one task.
func (t *Tab) Batch(ops ...BatchItem) Effects { return t.Origin.Do("batch", BatchRequest{t.Name, ops}) }

// PageHide and PageShow are the events of the page, kept by the browser in between.
func (t *Tab) PageHide() Effects { return t.Origin.Do("pagehide", TabOnlyRequest{t.Name}) }

// PageShow is the event of a page that comes back.
func (t *Tab) PageShow() Effects { return t.Origin.Do("pageshow", TabOnlyRequest{t.Name}) }

// Visibility changes that of the page.
func (t *Tab) Visibility(state string) Effects {
	return t.Origin.Do("visibility", VisibilityRequest{t.Name, state})
}

// Crash ends the document with its memory, timers and unflushed writes, and what is under way to it.
func (t *Tab) Crash() Effects { return t.Origin.Do("crash", TabOnlyRequest{t.Name}) }

// Freeze stops timers and deliveries of the tab.
func (t *Tab) Freeze() Effects { return t.Origin.Do("freeze", TabOnlyRequest{t.Name}) }

// Thaw lets them go on; what was due in between is due now, once.
func (t *Tab) Thaw() Effects { return t.Origin.Do("thaw", TabOnlyRequest{t.Name}) }

// Flush writes what is pending (an origin with manual flush).
func (t *Tab) Flush() Effects { return t.Origin.Do("flush", TabOnlyRequest{t.Name}) }

// Sync lets the tab see the next so many writes of others, 0 all (an origin with replicated storage).
func (t *Tab) Sync(count int) Effects { return t.Origin.Do("sync", SyncRequest{t.Name, count}) }

// Status has the transport say how its connection is.
func (t *Tab) Status(status string) Effects {
	return t.Origin.Do("status", StatusRequest{t.Name, status})
}

// Opens says how the next openings of the transport end.
func (t *Tab) Opens(how string) Effects { return t.Origin.Do("opens", OpensRequest{t.Name, how}) }

// Opened ends the opening that waits.
func (t *Tab) Opened() Effects { return t.Origin.Do("opened", OpenedRequest{Tab: t.Name}) }

// OpenFailed ends the opening that waits with an error.
func (t *Tab) OpenFailed() Effects { return t.Origin.Do("opened", OpenedRequest{t.Name, true}) }

// FailWrites has the next n writes and removals of the tab fail. -1: all; 0: none any more.
func (t *Tab) FailWrites(n int) Effects {
	return t.Origin.Do("fail", FailRequest{Tab: t.Name, Writes: &n})
}

// FailPosts has the next n posts of the tab fail. -1: all; 0: none any more.
func (t *Tab) FailPosts(n int) Effects {
	return t.Origin.Do("fail", FailRequest{Tab: t.Name, Posts: &n})
}

// Inject has the tab receive a frame that no tab sent.
func (t *Tab) Inject(message string) Effects {
	return t.Origin.Do("inject", InjectRequest{t.Name, json.RawMessage(message)})
}

// Put writes a key, as somebody else on the origin could; Remove removes it.
func (o *Origin) Put(key, value string) Effects { return o.Do("put", PutRequest{key, &value}) }

// Remove removes a key, as somebody else on the origin could.
func (o *Origin) Remove(key string) Effects { return o.Do("put", PutRequest{Key: key}) }

// Advance lets time pass, and frames arrive as soon as they are posted.
func (o *Origin) Advance(ms int64) Effects { return o.Do("advance", AdvanceRequest{ms, true}) }

// Pass lets time pass, and leaves frames under way.
func (o *Origin) Pass(ms int64) Effects { return o.Do("advance", AdvanceRequest{MS: ms}) }

// Drain lets all frames arrive, and those that they set off.
func (o *Origin) Drain() Effects { return o.Do("drain", DrainRequest{}) }

// Settle lets everything happen that a fault could have left to do: frames arrive, and more time passes than the worst detection takes.
func (o *Origin) Settle() Effects {
	did := o.Drain()
	return append(did, o.Advance(2*(Heartbeat+TTL))...)
}

// Deliver lets one frame arrive, wherever it is in the queue.
func (o *Origin) Deliver(f InFlight) Effects { return o.Do("deliver", FrameRequest{f.Frame}) }

// Drop loses one frame.
func (o *Origin) Drop(f InFlight) Effects { return o.Do("drop", FrameRequest{f.Frame}) }

// Wire returns the frames under way, the oldest first.
func (o *Origin) Wire() []InFlight {
	var r WireReply
	o.T.MustAsk("wire", struct{}{}, &r)
	for i := range r.Frames {
		r.Frames[i].Message = spelled(r.Frames[i].Message)
	}
	return r.Frames
}

// OnWire returns the frames under way to a tab, nil for any, whose message holds each of the texts, such as its type.
func (o *Origin) OnWire(to *Tab, texts ...string) []InFlight {
	var out []InFlight
	for _, f := range o.Wire() {
		if (to == nil || f.To == to.Name) && ContainsAll(string(f.Message), texts) {
			out = append(out, f)
		}
	}
	return out
}

func ContainsAll(text string, parts []string) bool {
	for _, p := range parts {
		if !strings.Contains(text, p) {
			return false
		}
	}
	return true
}
