package engine

import (
	"cmp"
	"slices"
	"time"

	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/wire"
)

// feedRetry is the interval between resyncs while frames of a feed are missing (SUBSTRATE-FEED-004).
const feedRetry = 10 * time.Second

// A feed is the receiver's position in an object's stream.
type feed struct {
	on      bool
	kind    string
	last    uint64 // seq of the last frame that is in the inbox (SUBSTRATE-FEED-004)
	handled uint64 // seq of the last frame that the application is done with
	lost    bool   // frames are missing, and a resync was sent or is scheduled
	due     time.Time
}

// A Following identifies a stream to subscribe to, and the position to start from.
type Following struct {
	Obj, ObjKind string
	// Last is the seq of the last frame that the application already has, or 0 for none.
	Last uint64
}

// Follow subscribes to an object's stream. The stream is resumed now, if there is a connection, and on every later connection
// (SUBSTRATE-FEED-007). Objects that this side opens, or that were open at startup, are followed automatically from the start of their
// streams. An error is an [*Error] or comes from package wire.
func (e *Engine) Follow(now time.Time, f Following) error {
	return e.do(input{what: inFollow, at: now, feed: f})
}

func (e *Engine) following(_ time.Time, f *Following) error {
	if err := wire.ValidAddress(f.Obj); err != nil {
		return err
	}
	if !e.cfg.Feeds || f.ObjKind != wire.Session && f.ObjKind != wire.Queue || f.Last > wire.MaxSeq {
		return &Error{Verb: "follow", Obj: f.Obj, Code: wire.Unsupported}
	}
	o := e.object(f.Obj)
	e.follow(o, f.ObjKind)
	s := e.touch(o)
	if f.Last > s.feed.last {
		s.feed.last, s.feed.handled = f.Last, f.Last
	}
	if e.up() {
		e.sendResync(o, wire.FieldFromSeq, min(s.feed.last+1, wire.MaxSeq))
	}
	return nil
}

// Followed returns the seq of the last frame of a stream that the application has handled. After a restart, resume the stream from there.
func (e *Engine) Followed(obj string) uint64 {
	if o := e.find(obj); o != nil {
		return o.feed.handled
	}
	return 0
}

// follow marks an object's stream as subscribed.
func (e *Engine) follow(o *object, kind string) {
	s := e.touch(o)
	s.feed.on, s.feed.kind = true, kind
}

// resumeFeeds asks for the rest of every known stream on a new connection (SUBSTRATE-FEED-007).
func (e *Engine) resumeFeeds(time.Time) {
	if !e.cfg.Feeds {
		return
	}
	var all []*object
	for _, o := range e.objects {
		if o.feed.on {
			all = append(all, o)
		}
	}
	slices.SortFunc(all, func(a, b *object) int { return cmp.Compare(a.name, b.name) })
	for _, o := range all {
		e.sendResync(o, wire.FieldFromSeq, min(o.feed.last+1, wire.MaxSeq))
	}
}

// fed handles a frame of a stream. Duplicates and gaps are detected only by comparing its Seq and Prev with the last seq received
// (SUBSTRATE-FEED-002, SUBSTRATE-FEED-005).
func (e *Engine) fed(now time.Time, f *wire.Frame) {
	o := e.find(f.Obj)
	if o == nil || !o.feed.on {
		return
	}
	switch {
	case f.Seq <= o.feed.last:
		e.mark(mark{kind: count, name: observe.DedupeDuplicate, n: 1})
		return
	case f.Prev > o.feed.last:
		e.lose(now, o, true)
		return
	case e.depth(o) >= e.limits.Inbox, e.indebted(o) && (f.Kind == wire.Open || f.Kind == wire.Send || f.Kind == wire.Req):
		// SUBSTRATE-LIMIT-002, SUBSTRATE-LIMIT-008: it comes again when there is room.
		e.lose(now, o, false)
		return
	}
	s := e.touch(o)
	s.feed.last, s.feed.lost, s.feed.due = f.Seq, false, time.Time{}
	e.apply(now, o, f, true)
}

// lose requests the missing frames every 10 s, and also immediately if atOnce is set (SUBSTRATE-FEED-004).
func (e *Engine) lose(now time.Time, o *object, atOnce bool) {
	if o.feed.lost {
		return
	}
	s := e.touch(o)
	s.feed.lost, s.feed.due = true, now.Add(feedRetry)
	if atOnce {
		e.sendResync(o, wire.FieldFromSeq, s.feed.last+1)
	}
}

// feedBase skips the frames that were trimmed from the stream, and reports the gap as an event (SUBSTRATE-FEED-006).
func (e *Engine) feedBase(o *object, base uint64) {
	if base-1 <= o.feed.last {
		return
	}
	s := e.touch(o)
	e.happen(observe.EventFeedGap, observe.Warn, observe.Fields{Obj: o.name, ObjKind: s.feed.kind, From: s.feed.last + 1, To: base - 1})
	s.feed.last, s.feed.lost, s.feed.due = base-1, false, time.Time{}
}

// feedDue returns when the next resync for missing frames is due, or the zero time.
func (e *Engine) feedDue(o *object) time.Time {
	if !o.feed.lost || !e.up() {
		return time.Time{}
	}
	return o.feed.due
}

func (e *Engine) tickFeed(now time.Time, o *object) {
	if due := e.feedDue(o); due.IsZero() || now.Before(due) {
		return
	}
	s := e.touch(o)
	s.feed.due = now.Add(feedRetry)
	e.sendResync(o, wire.FieldFromSeq, s.feed.last+1)
}

// A FeedFrame is one frame of an object's stream, which an edge sends to a subscriber.
type FeedFrame struct {
	Obj, ObjKind string
	Kind         string // open, close, send, req, accept, reject, res, end or err
	ID           string
	Seq          uint64 // position in the stream
	Prev         uint64 // seq of this object's previous frame in the stream; 0 if there is none (SUBSTRATE-FEED-001)
	Code, Msg    string
	Body         []byte
}

// Feed pushes a frame of a stream, if there is a connection. An edge keeps nothing of it (SUBSTRATE-FEED-005). The error says what is
// wrong with the frame.
func (e *Engine) Feed(now time.Time, x FeedFrame) error {
	f := &wire.Frame{
		V: wire.Version, Kind: x.Kind, Obj: x.Obj, ObjKind: x.ObjKind, ID: x.ID, Seq: x.Seq, Prev: x.Prev, Code: x.Code, Msg: x.Msg,
		Body: x.Body,
		Has:  wire.FieldV | wire.FieldKind | wire.FieldObj | wire.FieldObjKind | wire.FieldID | wire.FieldSeq | wire.FieldPrev,
	}
	if x.Code != "" {
		f.Has |= wire.FieldCode
	}
	if x.Msg != "" {
		f.Has |= wire.FieldMsg
	}
	return e.push(now, f)
}

// FeedBase tells the peer that an object's stream now starts at seq base, because earlier frames were trimmed (SUBSTRATE-FEED-006).
func (e *Engine) FeedBase(now time.Time, obj, objKind string, base uint64) error {
	return e.push(now, &wire.Frame{
		V: wire.Version, Kind: wire.Resync, Obj: obj, ObjKind: objKind, Base: base,
		Has: wire.FieldV | wire.FieldKind | wire.FieldObj | wire.FieldObjKind | wire.FieldBase,
	})
}

func (e *Engine) push(now time.Time, f *wire.Frame) error {
	if fault := f.CheckFeed(); fault != nil || e.cfg.Relay == nil {
		code := wire.Unsupported
		if fault != nil {
			code = fault.Code
		}
		return &Error{Verb: "feed", Code: code}
	}
	if e.up() {
		return e.do(input{what: inPush, at: now, conn: e.conn, frame: f})
	}
	return nil
}

// resumed turns an authorized resync into a Resume effect. A denied resync gets no reply (SUBSTRATE-FEED-003, SUBSTRATE-FEED-007).
func (e *Engine) resumed(f *wire.Frame) {
	if e.denied(f) == "" {
		e.emit(Resume{Obj: f.Obj, ObjKind: f.ObjKind, From: f.FromSeq})
	}
}
