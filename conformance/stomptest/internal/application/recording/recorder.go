package recording

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A Recorder takes the frames of all connections of a watch. It is not safe for concurrent use.
type Recorder struct {
	bodies   bool
	software string
	frames   int
	latest   time.Time
	shapes   shapes
	secrets  secrets
	leftOut  leftOut
	seen     census
	settings map[string]bool // the values of the headers that are kept of CONNECT

	connections   []*connection
	subscriptions []*subscription
	destinations  map[string]*destination
	messages      []*message
	byBody        map[uint64]chain
	requests      map[string][]*delivery // that have had no reply, by their reply-to

	load, kept int // what is held now and what the last thinning has left, in the unit of [window]
}

// New returns a recorder. Without bodies it keeps only their sizes.
func New(bodies bool) *Recorder {
	return &Recorder{
		bodies: bodies, shapes: newShapes(), leftOut: leftOut{}, destinations: map[string]*destination{}, byBody: map[uint64]chain{},
		settings: map[string]bool{}, requests: map[string][]*delivery{},
	}
}

// Open returns what takes the frames of a new connection.
func (r *Recorder) Open() monitor.Tap { return &tap{r: r} }

// A tap follows one connection.
type tap struct {
	r *Recorder
	*connection
	overWebSocket bool
}

// OverWebSocket takes the transport of the connection.
func (t *tap) OverWebSocket() { t.overWebSocket = true }

// Malformed takes a frame that cannot be read.
func (t *tap) Malformed() { t.r.leftOut[unknownCommand]++ }

func (r *Recorder) next(at time.Time) moment {
	r.frames++
	r.latest = at
	return moment{r.frames, at}
}

// Frame takes a frame, and keeps no reference to it.
func (t *tap) Frame(side conformance.Side, f *codec.Frame) {
	t.r.seen.add(f.Command, 1)
	switch {
	case t.connection == nil && (f.Command == "CONNECT" || f.Command == "STOMP"):
		t.open(f)
	case t.connection == nil:
		t.r.leftOut[stray]++
	case t.ended.happened():
		return
	case side == conformance.ServerSide:
		t.fromBroker(f)
	case t.disconnect == nil:
		t.fromClient(f)
	default:
		t.r.leftOut[stray]++
	}
	if t.r.load >= t.r.kept+2*window {
		t.r.thin()
	}
}

// Ended takes the end of the connection. whole is false if it goes on unread.
func (t *tap) Ended(by conformance.Side, how conformance.Ending, at time.Time, whole bool) {
	if t.connection == nil || t.ended.happened() {
		return
	}
	if !whole {
		t.r.leftOut[unread]++
	}
	t.reset, t.cutOff = how == conformance.Reset, (by == conformance.ServerSide || !whole) && t.disconnect == nil
	t.end(at)
}

func (t *tap) end(at time.Time) {
	t.ended = t.r.next(at)
	if t.disconnect == nil {
		t.heard(at)
	}
	for id := range t.subscriptions {
		t.remove(id)
	}
	t.subscriptions, t.transactions, t.receipts, t.unsettled = nil, nil, nil, nil
}

func (t *tap) open(f *codec.Frame) {
	connect := codec.NewFrame(strings.Clone(f.Command))
	var withheld []string
	for _, h := range f.Headers {
		name, value := strings.Clone(h.Name), strings.Clone(h.Value)
		switch {
		case name == "receipt":
			withheld = append(withheld, name)
		case !monitor.IsSetting(name, value):
			withheld = append(withheld, name)
			t.r.secrets.add(value)
		default:
			// The watch masks whatever a CONNECT has under a name that no broker knows.
			if connect.With(name, value); name != "host" && name != "client-id" && len(t.r.settings) < mostSecrets {
				t.r.settings[value] = true
			}
		}
	}
	t.connection = &connection{
		opened: t.r.next(f.At), connect: connect, withheld: withheld, webSocket: t.overWebSocket, spoke: f.At,
		shape: t.r.shapes.of(connect), subscriptions: map[string]*subscription{},
		transactions: map[string]*transaction{}, receipts: map[string]*event{}, unsettled: map[string]*delivery{},
	}
	t.r.connections = append(t.r.connections, t.connection)
	t.r.load++
}

// fill makes e the event of a client's frame.
func (t *tap) fill(e *event, f *codec.Frame) *event {
	*e = event{moment: t.r.next(f.At), conn: t.connection, head: f.Head}
	if id, asks := f.Lookup("receipt"); asks {
		if len(t.receipts) >= window {
			clear(t.receipts) // the broker answers none
		}
		t.receipts[id] = e
	}
	t.latest = e
	return e
}

func (t *tap) fromClient(f *codec.Frame) {
	if t.heard(f.At); len(t.transactions) > 0 {
		t.pipelines = t.pipelines || t.awaitsStagedReceipt()
	}
	t.latest = nil
	switch f.Command {
	case "SEND":
		t.send(f)
	case "SUBSCRIBE":
		t.subscribe(f)
	case "UNSUBSCRIBE":
		t.unsubscribe(f)
	case "ACK", "NACK":
		t.settle(f)
	case "BEGIN":
		tx := &transaction{}
		t.fill(&tx.begin, f)
		t.transactions[f.Get("transaction")] = tx
	case "COMMIT", "ABORT":
		if tx := t.transactions[f.Get("transaction")]; tx != nil {
			tx.end, tx.commits = t.fill(new(event), f), f.Command == "COMMIT"
			delete(t.transactions, f.Get("transaction"))
		} else {
			t.r.leftOut[stray]++
		}
	case "DISCONNECT":
		t.disconnect = t.fill(new(event), f)
	default:
		t.r.leftOut[stray]++
	}
}

// awaitsStagedReceipt reports whether the latest frame is in a transaction, and has asked for a RECEIPT that has not come yet.
func (t *tap) awaitsStagedReceipt() bool {
	e := t.latest
	return e != nil && !e.receipted.happened() && len(t.receipts) > 0 && isStaged(e.frame()) && t.receipts[e.frame().Get("receipt")] == e
}

// isStaged reports whether a frame takes effect only with its transaction.
func isStaged(f *codec.Frame) bool {
	return f.Get("transaction") != "" && (f.Command == "SEND" || f.Command == "ACK" || f.Command == "NACK")
}

func (t *tap) fromBroker(f *codec.Frame) {
	switch f.Command {
	case "CONNECTED":
		t.version = strings.Clone(cmp.Or(f.Get("version"), "1.0"))
		t.beats = sendsBeats(t.connect, f)
		for _, h := range f.Headers {
			t.connected = append(t.connected, strings.Clone(h.Name))
		}
		t.r.software = cmp.Or(t.r.software, strings.Clone(f.Get("server")))
	case "MESSAGE":
		t.deliver(f)
	case "RECEIPT":
		if e := t.receipts[f.Get("receipt-id")]; e != nil {
			e.receipted = t.r.next(f.At)
			delete(t.receipts, f.Get("receipt-id"))
		}
	case "ERROR":
		t.refused, t.cutOff = t.receipts[f.Get("receipt-id")], true
		// An ERROR that comes by itself, as after missed heart-beats, is about no frame.
		if e := t.latest; t.refused == nil && e != nil && !e.receipted.happened() && f.At.Sub(e.at) < time.Second {
			t.refused = e
		}
		if t.version == "" {
			t.r.leftOut[refusedLogin]++
		}
		t.end(f.At)
	}
}

func (r *Recorder) destination(name string) *destination {
	d := r.destinations[name]
	if d == nil {
		d = &destination{name: strings.Clone(name), shape: r.shapes.ofDestination(name)}
		r.destinations[d.name] = d
	}
	return d
}

// alikeSubscribers is how many subscriptions of one shape are followed on a destination at one time.
const alikeSubscribers = 4

func (t *tap) subscribe(f *codec.Frame) {
	s := &subscription{id: f.Get("id"), destination: t.r.destination(f.Get("destination"))}
	t.fill(&s.event, f)
	if s.shape = combine(t.shape, s.destination.shape, t.r.shapes.of(f)); strings.HasPrefix(f.Get("ack"), "client") {
		s.mode = f.Get("ack")
	}
	s.plain = !mayWithhold(f) && !isDurable(f)
	alike := 0
	for _, other := range s.destination.live {
		if other.shape == s.shape {
			alike++
		}
	}
	s.surplus = alike >= alikeSubscribers
	t.remove(cmp.Or(s.id, s.destination.name))
	t.subscriptions[cmp.Or(s.id, s.destination.name)] = s
	if s.surplus {
		t.forgets = true
		t.r.leftOut[repeatedSubscription]++
		return
	}
	s.destination.live, t.r.subscriptions = append(s.destination.live, s), append(t.r.subscriptions, s)
	t.r.load++
}

func (t *tap) unsubscribe(f *codec.Frame) {
	key := cmp.Or(f.Get("id"), f.Get("destination"))
	s := t.subscriptions[key]
	if s == nil || s.unsubscribe != nil {
		// It removes a durable subscription that is not active. That is a subscription without a SUBSCRIBE.
		s = &subscription{event: event{moment: t.r.next(f.At), conn: t.connection}, destination: t.r.destination(f.Get("destination"))}
		t.r.subscriptions = append(t.r.subscriptions, s)
		t.r.load++
	}
	s.unsubscribe = t.fill(new(event), f)
	s.shape = combine(s.shape, t.r.shapes.of(f))
	t.remove(key)
}

// remove ends a subscription. What still arrives for it has raced with its end, and is not kept.
func (t *tap) remove(key string) {
	if s := t.subscriptions[key]; s != nil {
		s.destination.live = slices.DeleteFunc(s.destination.live, func(other *subscription) bool { return other == s })
		s.uncovered, s.latest = nil, nil
		delete(t.subscriptions, key)
	}
}

func (t *tap) settle(f *codec.Frame) {
	key := f.Get("id")
	if t.unsettled[key] == nil {
		key = f.Get("message-id")
	}
	named := t.unsettled[key]
	s := &settlement{rejects: f.Command == "NACK", transaction: t.transactionOf(f), shape: t.r.shapes.of(f)}
	t.fill(&s.event, f)
	if named == nil {
		if !t.forgets {
			t.r.leftOut[stray]++
		}
		return
	}
	sub, covered := named.subscription, []*delivery{named}
	if i := slices.Index(sub.uncovered, named); i >= 0 {
		covered, sub.uncovered = sub.uncovered[:i+1], sub.uncovered[i+1:]
	}
	delete(t.unsettled, key)
	for _, d := range covered {
		if d.settlement == nil {
			d.settlement, sub.settles = s, true
			sub.outstanding--
		}
	}
}

func (t *tap) transactionOf(f *codec.Frame) *transaction {
	if len(t.transactions) == 0 {
		return nil
	}
	return t.transactions[f.Get("transaction")]
}
