package substratemodel

import (
	"fmt"
	"iter"
	"slices"

	"github.com/assay/assay/model"
)

const (
	feedObjects  = 2
	maxFeedBox   = 4 // the connection's capacity, in frames in transit
	maxFeedInbox = 3
)

// A FeedEntry is one frame of the stream: an object and a stream-wide seq, so the seqs of one object may have gaps.
type FeedEntry struct{ Object, Seq uint8 }

// A FeedConfig sets the stream, limits and faults of a Feed model. Its zero value has an empty stream.
type FeedConfig struct {
	// Stream is sorted by seq and uses at most two objects, 0 and 1.
	Stream []FeedEntry
	// Denied is a bit set of the objects whose streams the edge's authorization check denies to everyone.
	Denied uint8
	// Inbox is the browser's inbox capacity per object, at most 3; 0 means 1.
	Inbox uint8
	// Fault budgets: lost frames, disconnects, browser crashes, and entries trimmed from the stream.
	Drop, Disconnect, Crash, Trim uint8
}

// Validate reports the first field that is out of range.
func (c FeedConfig) Validate() error {
	if len(c.Stream) > 8 {
		return fmt.Errorf("substratemodel: feed config: Stream has %d entries, want at most 8", len(c.Stream))
	}
	for i, e := range c.Stream {
		if e.Object >= feedObjects || e.Seq == 0 || i > 0 && e.Seq <= c.Stream[i-1].Seq {
			return fmt.Errorf("substratemodel: feed config: Stream[%d] is %+v, want object 0 or 1 and a seq above the one before", i, e)
		}
	}
	for _, f := range []struct {
		name string
		n    uint8
	}{{"Denied", c.Denied}, {"Inbox", c.Inbox}, {"Drop", c.Drop}, {"Disconnect", c.Disconnect}, {"Crash", c.Crash}, {"Trim", c.Trim}} {
		if f.n > 3 {
			return fmt.Errorf("substratemodel: feed config: %s is %d, want at most 3", f.name, f.n)
		}
	}
	return nil
}

// A Feed models the stream from an edge to a browser: a model.Lively over [FeedState], [FeedAction] and [FeedOutcome]. Every connection
// goes to a different edge.
type Feed struct {
	cfg     FeedConfig
	actions []FeedAction
}

// NewFeed returns the machine for cfg, or the error of cfg.Validate.
func NewFeed(cfg FeedConfig) (*Feed, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	m := &Feed{cfg: cfg}
	for op := range feedOps {
		for object := range uint8(feedObjects) {
			if object == 0 || op.ofObject() {
				m.actions = append(m.actions, FeedAction{op, object})
			}
		}
	}
	return m, nil
}

// FeedScopes returns Feed configurations that are small enough to explore exhaustively.
func FeedScopes() []model.Scope[FeedConfig] {
	sparse := []FeedEntry{{0, 5}, {1, 7}, {0, 9}, {1, 10}, {0, 12}}
	return []model.Scope[FeedConfig]{
		{Name: "sparse", Config: FeedConfig{Stream: sparse, Drop: 2, Disconnect: 1}},
		{Name: "reconnects", Config: FeedConfig{Stream: sparse[:3], Drop: 2, Disconnect: 2}},
		{Name: "crash", Config: FeedConfig{Stream: sparse[:3], Drop: 1, Crash: 1, Disconnect: 1}},
		{Name: "inbox", Config: FeedConfig{Stream: sparse, Inbox: 2, Disconnect: 1, Crash: 1, Denied: 2}},
		{Name: "trimmed", Config: FeedConfig{Stream: sparse[:3], Drop: 1, Disconnect: 1, Trim: 2}},
	}
}

// A FeedOp is the kind of a FeedAction.
type FeedOp uint8

// The actions. Those up to FeedHandover are fair: see FeedAction.Fair.
const (
	// FeedConnect connects to a new edge, which has no state. The browser at once requests each object from its last seq plus one.
	FeedConnect FeedOp = iota
	// FeedPush lets the edge send the next frame of the object, if the connection has room.
	FeedPush
	// FeedArrive delivers the first frame to the browser, if the connection has room for a resync in reply. FeedAsk delivers the first
	// resync to the edge.
	FeedArrive
	FeedAsk
	// FeedRepeat fires the resync timer, only when nothing is in transit: the browser again requests each object with missing frames.
	FeedRepeat
	// FeedHandover has the application process the first frame in the object's inbox.
	FeedHandover
	// FeedDrop loses the first frame in transit and FeedLose the first resync, but only if the loss can be detected.
	FeedDrop
	FeedLose
	FeedDisconnect
	// FeedCrash restarts the browser and loses its inbox. It resumes after the last frame that the application processed.
	FeedCrash
	// FeedTrim drops the oldest entry of the stream.
	FeedTrim
	feedOps
)

func (op FeedOp) String() string {
	return name(op, "connect", "push", "arrive", "ask", "repeat", "handover", "drop", "lose", "disconnect", "crash", "trim")
}

func (op FeedOp) ofObject() bool { return op == FeedPush || op == FeedHandover }

// A FeedAction is one action; Object matters to FeedPush and FeedHandover.
type FeedAction struct {
	Op     FeedOp
	Object uint8
}

func (a FeedAction) String() string {
	if a.Op.ofObject() {
		return fmt.Sprintf("%v %d", a.Op, a.Object)
	}
	return a.Op.String()
}

// Fair reports whether the action is assumed to happen eventually if it stays enabled.
func (a FeedAction) Fair() bool { return a.Op <= FeedHandover }

// A FeedOutcome is the result of an action for one object. Every number except Object is a seq, or 0 for none.
type FeedOutcome struct {
	Object uint8
	Pushed uint8
	// Base is the seq at which a trimmed stream now starts, as the edge announced it before the pushed frame.
	Base uint8
	// Asked holds, for each object, the fromSeq of the resync that the browser sent.
	Asked  [feedObjects]uint8
	Handed uint8
	// GapFrom and GapTo are the bounds of a bridge/feed-gap event that the browser reported.
	GapFrom, GapTo uint8
	// Resumed is the seq from which the edge starts to push. Denied reports that the authorization check refused the resync.
	Resumed uint8
	Denied  bool
	// Known reports that the frame was a duplicate.
	Known bool
}

// A feedFrame is a frame of the stream or, if base is set, a notice of where a trimmed stream now starts.
type feedFrame struct{ object, seq, prev, base uint8 }

// A FeedState is one state of a Feed. It is a plain value.
type FeedState struct {
	// The edge's state. cursor is the seq from which the edge pushes each object, or 0 if the object was not requested.
	up     bool
	cursor [feedObjects]uint8
	frames [maxFeedBox]feedFrame
	n      uint8
	asks   [maxFeedBox][2]uint8 // resyncs in transit, each as {object, fromSeq}
	asked  uint8
	// The browser, per object: the last seq accepted, the last seq processed, the inbox, and whether frames are missing. Only handled
	// survives a crash.
	last, handled [feedObjects]uint8
	inbox         [feedObjects][maxFeedInbox]uint8
	depth         [feedObjects]uint8
	waits         [feedObjects]bool
	// trimmed is how many entries have been dropped from the start of the stream.
	trimmed uint8
	// The remaining fault budgets, and bit sets for the invariants: entries handed over, and entries reported as trimmed.
	left           [4]uint8
	handed, silent uint8
}

func (s FeedState) String() string {
	return fmt.Sprintf("up %t; cursors %d; frames %v, asks %d; last %d, handled %d, inboxes %d, waits %t; %d trimmed",
		s.up, s.cursor, s.frames[:s.n], s.asks[:s.asked], s.last, s.handled, s.inbox, s.waits, s.trimmed)
}

func (f feedFrame) String() string {
	if f.base != 0 {
		return fmt.Sprintf("%d: base %d", f.object, f.base)
	}
	return fmt.Sprintf("%d: %d after %d", f.object, f.seq, f.prev)
}

// Init returns the initial state.
func (m *Feed) Init() FeedState {
	return FeedState{left: [4]uint8{m.cfg.Drop, m.cfg.Disconnect, m.cfg.Crash, m.cfg.Trim}}
}

// Actions yields every action.
func (m *Feed) Actions(FeedState) iter.Seq[FeedAction] { return slices.Values(m.actions) }

// Step yields the next state and the outcome of a, or nothing if a is not enabled.
func (m *Feed) Step(s FeedState, a FeedAction) iter.Seq2[FeedState, FeedOutcome] {
	return func(yield func(FeedState, FeedOutcome) bool) {
		if next, o, ok := m.take(s, a); ok {
			yield(next, o)
		}
	}
}

// AppendKey appends the canonical key of s.
func (m *Feed) AppendKey(dst []byte, s FeedState) []byte {
	dst = append(dst, flags(s.up, s.waits[0], s.waits[1]), s.trimmed, s.handed, s.silent, s.n, s.asked)
	dst = append(dst, s.left[:]...)
	for object := range feedObjects {
		dst = append(dst, s.cursor[object], s.last[object], s.handled[object], s.depth[object])
		dst = append(dst, s.inbox[object][:]...)
	}
	for _, f := range s.frames[:s.n] {
		dst = append(dst, f.object, f.seq, f.prev, f.base)
	}
	for _, a := range s.asks[:s.asked] {
		dst = append(dst, a[0], a[1])
	}
	return dst
}

func (m *Feed) take(s FeedState, a FeedAction) (FeedState, FeedOutcome, bool) {
	o := FeedOutcome{Object: a.Object}
	switch {
	case a.Op == FeedConnect && !s.up:
		s.up = true
		// SUBSTRATE-FEED-003, SUBSTRATE-FEED-007
		for object := range uint8(feedObjects) {
			s.ask(object, &o)
		}
	case a.Op == FeedPush && s.up:
		return s, o, m.push(&s, a.Object, &o)
	case a.Op == FeedArrive && s.n > 0 && s.asked < maxFeedBox:
		m.arrive(&s, &o)
	case a.Op == FeedAsk && s.asked > 0:
		m.resume(&s, &o)
	case a.Op == FeedRepeat && s.n == 0 && s.asked == 0 && s.misses():
		for object := range uint8(feedObjects) {
			if s.waits[object] {
				s.ask(object, &o)
			}
		}
	case a.Op == FeedHandover && s.depth[a.Object] > 0:
		m.handover(&s, &o)
	case a.Op == FeedDrop && s.n > 0 && s.left[0] > 0 && m.noticed(&s):
		s.left[0]--
		s.takeFrame()
	case a.Op == FeedLose && s.asked > 0 && s.left[0] > 0 && s.waits[s.asks[0][0]]:
		s.left[0]--
		s.takeAsk()
	case a.Op == FeedDisconnect && s.up && s.left[1] > 0:
		s.left[1]--
		s.disconnect()
	case a.Op == FeedCrash && s.left[2] > 0:
		s.left[2]--
		m.crash(&s)
	case a.Op == FeedTrim && s.left[3] > 0 && int(s.trimmed) < len(m.cfg.Stream):
		s.left[3]--
		s.trimmed++
	default:
		return s, o, false
	}
	return s, o, true
}

// misses reports whether the browser is missing frames of any object.
func (s *FeedState) misses() bool { return s.waits != [feedObjects]bool{} }

func (s *FeedState) ask(object uint8, o *FeedOutcome) {
	s.asks[s.asked] = [2]uint8{object, s.last[object] + 1}
	s.asked++
	o.Asked[object] = s.last[object] + 1
}

func (s *FeedState) takeFrame() feedFrame {
	f := s.frames[0]
	copy(s.frames[:], s.frames[1:])
	s.n--
	s.frames[s.n] = feedFrame{}
	return f
}

// noticed reports whether the browser would detect the loss of the first frame in transit: another frame of the object follows, or the
// browser will ask again. Otherwise a lost last frame looks the same as the end of the stream.
func (m *Feed) noticed(s *FeedState) bool {
	f := s.frames[0]
	later := m.between(f.object, f.seq, 255)
	return f.base != 0 || s.waits[f.object] || later != 0
}

func (s *FeedState) takeAsk() [2]uint8 {
	a := s.asks[0]
	copy(s.asks[:], s.asks[1:])
	s.asked--
	s.asks[s.asked] = [2]uint8{}
	return a
}

func (s *FeedState) disconnect() {
	s.up, s.cursor, s.n, s.frames, s.asked = false, [feedObjects]uint8{}, 0, [maxFeedBox]feedFrame{}, 0
	s.asks, s.waits = [maxFeedBox][2]uint8{}, [feedObjects]bool{}
}

func (m *Feed) crash(s *FeedState) {
	s.disconnect()
	s.inbox, s.depth = [feedObjects][maxFeedInbox]uint8{}, [feedObjects]uint8{}
	s.last = s.handled
}

func (m *Feed) denied(object uint8) bool { return m.cfg.Denied&(1<<object) != 0 }

// behind reports whether the stream has entries of the object that the browser has neither accepted nor reported as trimmed.
func (m *Feed) behind(s *FeedState, object uint8) bool {
	for i, e := range m.cfg.Stream {
		if e.Object == object && i >= int(s.trimmed) && e.Seq > s.last[object] && !m.denied(object) {
			return true
		}
	}
	return false
}

// entry returns the next entry that the edge has to push for the object, and the seq of the one before it in the object's stream.
func (m *Feed) entry(s *FeedState, object uint8) (seq, prev uint8, ok bool) {
	for i, e := range m.cfg.Stream {
		if e.Object != object {
			continue
		}
		if s.cursor[object] != 0 && e.Seq >= s.cursor[object] && i >= int(s.trimmed) {
			return e.Seq, prev, true
		}
		prev = e.Seq
	}
	return 0, 0, false
}

// push sends the next frame of the object, if the connection has room. The frame names its predecessor and has no receipt
// (SUBSTRATE-FEED-001, SUBSTRATE-FEED-005). If requested entries were trimmed, the new base is sent first (SUBSTRATE-FEED-006).
func (m *Feed) push(s *FeedState, object uint8, o *FeedOutcome) bool {
	seq, prev, ok := m.entry(s, object)
	gone := m.gone(s, object) != 0
	if !ok || s.n == maxFeedBox || gone && s.n == maxFeedBox-1 {
		return false
	}
	if gone {
		s.frames[s.n] = feedFrame{object: object, base: seq}
		s.n++
		o.Base = seq
	}
	s.frames[s.n] = feedFrame{object: object, seq: seq, prev: prev}
	s.n++
	s.cursor[object] = seq + 1
	o.Pushed = seq
	return true
}

// gone returns the last seq of the object that is trimmed and lies at or above the cursor, or 0.
func (m *Feed) gone(s *FeedState, object uint8) (seq uint8) {
	for _, e := range m.cfg.Stream[:s.trimmed] {
		if e.Object == object && e.Seq >= s.cursor[object] {
			seq = e.Seq
		}
	}
	return seq
}

// resume moves the edge's cursor to the seq that the browser requested, if authorization allows it. SUBSTRATE-FEED-003, SUBSTRATE-FEED-007
func (m *Feed) resume(s *FeedState, o *FeedOutcome) {
	a := s.takeAsk()
	o.Object, o.Denied = a[0], m.denied(a[0])
	if !o.Denied {
		s.cursor[a[0]], o.Resumed = a[1], a[1]
	}
}

// arrive processes the first frame at the browser, using prev to tell a lost frame from a normal jump in seqs. last advances only once the
// frame is in the inbox; if the inbox is full, the frame counts as lost and is requested later. SUBSTRATE-FEED-002, SUBSTRATE-FEED-004
func (m *Feed) arrive(s *FeedState, o *FeedOutcome) {
	f := s.takeFrame()
	last, depth := s.last[f.object], s.depth[f.object]
	o.Object = f.object
	switch {
	case f.base != 0:
		if f.base > last+1 {
			// SUBSTRATE-FEED-006
			s.last[f.object] = f.base - 1
			o.GapFrom, o.GapTo = last+1, f.base-1
			s.silent |= m.between(f.object, last, f.base)
			s.waits[f.object] = false
		}
	case f.seq <= last:
		o.Known = true
	case f.prev > last:
		if !s.waits[f.object] {
			s.ask(f.object, o)
		}
		s.waits[f.object] = true
	case depth == max(m.cfg.Inbox, 1):
		s.waits[f.object] = true
	default:
		s.inbox[f.object][depth] = f.seq
		s.depth[f.object]++
		s.last[f.object], s.waits[f.object] = f.seq, false
	}
}

// between returns, as a bit set, the entries of the object whose seqs lie strictly between above and below.
func (m *Feed) between(object, above, below uint8) (set uint8) {
	for i, e := range m.cfg.Stream {
		if e.Object == object && e.Seq > above && e.Seq < below {
			set |= 1 << i
		}
	}
	return set
}

// handover gives the first inbox frame to the application. After a crash the browser resumes from the frame after it. SUBSTRATE-FEED-004
func (m *Feed) handover(s *FeedState, o *FeedOutcome) {
	box := &s.inbox[o.Object]
	o.Handed = box[0]
	copy(box[:], box[1:])
	s.depth[o.Object]--
	box[s.depth[o.Object]] = 0
	s.handled[o.Object] = o.Handed
	s.handed |= m.between(o.Object, o.Handed-1, o.Handed+1)
}

// Liveness requires that the browser eventually gets every entry of the stream, or learns that it was trimmed. SUBSTRATE-FEED-003
func (m *Feed) Liveness() model.Liveness[FeedState, FeedAction] {
	return model.Liveness[FeedState, FeedAction]{
		Law: "SUBSTRATE-FEED-003", Title: "every entry is delivered or reported as trimmed",
		Fair: FeedAction.Fair,
		Goal: func(s FeedState) bool {
			return s.depth == [feedObjects]uint8{} && !m.behind(&s, 0) && !m.behind(&s, 1)
		},
	}
}

// A FeedView is the browser's state for one object.
type FeedView struct {
	Last, Handled uint8
	Waits         bool // frames are missing
}

// View returns the browser's state for an object, 0 or 1.
func (s FeedState) View(object uint8) FeedView {
	return FeedView{s.last[object], s.handled[object], s.waits[object]}
}

// Coming returns the number of frames and of resyncs in transit.
func (s FeedState) Coming() (frames, asks int) { return int(s.n), int(s.asked) }
