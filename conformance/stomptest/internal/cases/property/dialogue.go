package property

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A dialogue is one run of a sequence of moves over connections and destinations of its own.
type dialogue struct {
	s *check.T
	abilities
	// mute holds the commands whose receipts the target does not give. The model then knows less of what it owes, and still refuses what
	// it must not send.
	mute   map[string]bool
	judge  *modelJudge
	peers  []*check.Conn // nil while closed
	opened []int         // connections opened so far, by index
	dests  [propertyDests]string
	played []move
	over   string // why nothing more is played; empty while it goes on
	ended  bool   // the end was reached
	serial int    // of receipts and bodies
	tardy  bool   // the target keeps the RECEIPT of a transactional frame back until COMMIT

	cause stopCause // of its being over

	names    map[slot]string         // on the wire
	messages map[string]*sentMessage // by body
	sent     []*sentMessage
	framed   map[*check.Conn]string // the latest unusual framing of each connection
	refused  bool                   // the target has ended a session
	stuck    bool                   // a write has timed out, so that the target may have half a frame
	reads    record.Reads           // of all its connections
	reusable []string               // its destinations that later dialogues may have
	observer observer

	reserved    map[reservedName]bool
	interpreted bool            // the target has changed a header as it may, which the monitor takes for a user's
	needless    func() bool     // reports that nobody waits for the outcome any more
	resumed     time.Time       // when its pause ends; zero before a pause
	mayExpire   map[string]bool // the keys of the messages that were not settled during a pause

	flooder      *check.Conn // the connection that has flooded the topic, if one has
	visitors     []*check.Conn
	visitorsBeat bool // they promise heart-beats
	withholds    bool // a delivery that a move has awaited did not come
	redeliveries redeliveries

	settings []scenario.Setting // whose conditions it keeps
}

// A slot is a subscription or a transaction of a connection, as moves name it.
type slot struct {
	op       string
	conn, at int
}

// A reservedName is the id of a subscription or a transaction that has no slot, and is not free.
type reservedName struct {
	op   string
	conn int
	id   string
}

// newDialogue opens the connections that the moves use. reuses says that it may have the destinations of earlier ones.
func newDialogue(s *check.T, a abilities, moves []move, redelivers, reuses bool) *dialogue {
	s.Recycle()
	settings, sent := settingsOf(moves)
	s.UseSettings(sent)
	a.noLoopback = a.noLoopback || anyNeeds(settings, scenario.OthersSend)
	reuses = reuses && settings == nil // a destination keeps the declaration that a setting has given it
	a.peers = a.leastPeers()
	for _, m := range moves {
		a.peers = max(a.peers, m.Conn+1)
	}
	d := &dialogue{
		s: s, abilities: a, mute: unreceipted(s), peers: make([]*check.Conn, a.peers), opened: make([]int, a.peers),
		names: map[slot]string{}, messages: map[string]*sentMessage{}, framed: map[*check.Conn]string{},
		reserved: map[reservedName]bool{}, mayExpire: map[string]bool{}, needless: func() bool { return false }, settings: settings,
	}
	d.visitorsBeat = slices.ContainsFunc(moves, fallsSilent)
	nested := s.MakesUpNames() && slices.ContainsFunc(moves, func(m move) bool { return m.Nested })
	var topics []string
	for dest := range d.dests {
		uses := func(m move) bool { return m.hasDestination() && m.Dest == dest }
		if !slices.ContainsFunc(moves, uses) {
			continue
		}
		fresh, topic := s.Queue, dest == topicDest || !s.Has(traits.Queues)
		if topic {
			fresh = s.Topic
		}
		d.dests[dest] = fresh()
		if nested && dest == 1 && d.dests[0] != "" {
			d.dests[dest] = s.Suffixed(d.dests[0], "z")
		}
		if i := slices.IndexFunc(moves, func(m move) bool { return uses(m) && m.Suffix != "" }); i >= 0 {
			d.dests[dest] = s.Suffixed(d.dests[dest], "z"+string(moves[i].Suffix))
		} else if reuses && !nested {
			d.dests[dest] = cmp.Or(emptiedOf(s).take(topic, s.Timing().Close), d.dests[dest])
			d.reusable = append(d.reusable, d.dests[dest])
		}
		if topic {
			topics = append(topics, d.dests[dest])
		}
	}
	d.judge = newJudge(a.version, a.peers, topics, redelivers)
	for c := range d.peers {
		if !d.dial(c) {
			break
		}
		if o := d.peers[c].Await(wire.Is("CONNECTED"), s.Timing().Reply); o.Frame == nil {
			d.stop(notConnected, "connecting was answered with %s", o)
			break
		}
	}
	return d
}

func unreceipted(s *check.T) map[string]bool {
	mute := map[string]bool{}
	for _, o := range ops {
		if command := (move{Op: o.op}).command(); command != "" && !s.Receipts(command) {
			mute[command] = true
		}
	}
	return mute
}

// A stopCause says what became of the step that ended a dialogue, in words that are the same for every broker.
type stopCause string

const (
	refusedStep  stopCause = "is refused"
	noReceipt    stopCause = "gets no RECEIPT"
	lateReceipt  stopCause = "gets its RECEIPT late"
	notRead      stopCause = "is not read"
	notConnected stopCause = "gets no session"
	foreignFrame stopCause = "gets a frame that no server sends"
	notPlayed    stopCause = "is not played"
)

func (d *dialogue) stop(cause stopCause, format string, args ...any) {
	if d.over == "" {
		d.cause, d.over = cause, fmt.Sprintf(format, args...)
	}
}

// dial opens a connection and sends CONNECT; false if it cannot be opened.
func (d *dialogue) dial(c int) bool {
	name := fmt.Sprintf("c%d", c)
	if d.opened[c] > 0 {
		name = fmt.Sprintf("c%d-%d", c, d.opened[c]+1)
	}
	d.opened[c]++
	conn, err := d.s.TryDial(name)
	if err != nil {
		d.stop(notConnected, "connection %s cannot be opened: %v", name, err)
		return false
	}
	p := d.s.Wrap(name, conn)
	p.Version, d.peers[c] = d.version, p
	p.Sinks = append(p.Sinks, &d.reads)
	p.Send(d.s.ConnectFrame(d.version))
	return true
}

// close ends what is still open.
func (d *dialogue) close() {
	d.closeVisitors()
	for c, p := range d.peers {
		if p != nil {
			p.CloseAtEnd()
			p.TakeRefusal() // one that came behind a finding, or behind the end, belongs to no sequence
			d.peers[c] = nil
		}
	}
}

// held reports whether nothing happened so far that the machine does not allow.
func (d *dialogue) held() bool { return d.judge.found == nil }

// going reports whether there is a point in going on.
func (d *dialogue) going() bool {
	return d.over == "" && d.held() && !d.judge.lost && d.s.Context().Err() == nil && d.s.SettingsMatter() == ""
}

// open reports whether there is a point in going on with connection c.
func (d *dialogue) open(c int) bool { return d.going() && d.peers[c] != nil }

// play plays one move. Once the dialogue is over, moves do nothing.
func (d *dialogue) play(m move) {
	if !d.going() || m.Op == opSetting {
		return
	}
	if leaves := m.Op == opUnsubscribe || m.Op == opDrop || m.Op == opDisconnect; leaves && anyNeeds(d.settings, scenario.Emptied) {
		d.until(func() bool { return d.judge.unmet() == nil }, time.Now().Add(d.s.Timing().Quiet))
	}
	if m.Unconfirmed {
		m.Bare = true
	} else if d.mute[m.command()] && !m.Insists {
		if m.Op == opUnsubscribe {
			return
		}
		m.Bare = true
	}
	if d.awaitDeliveries(m); !d.going() {
		return
	}
	d.played = append(d.played, m)
	defer d.observer.step(d, m)()
	d.perform(m)
	if d.mute[m.command()] && !m.Unconfirmed {
		d.linger() // nothing else lets the frame take effect before the next
	}
}

func (d *dialogue) perform(m move) {
	switch m.Op {
	case opWatch:
		d.linger()
		return
	case opPause:
		d.pause(m)
		return
	case opEnd:
		d.end()
		return
	case opConnect:
		d.connect(m.Conn)
		return
	}
	if d.peers[m.Conn] == nil {
		return
	}
	switch m.Op {
	case opVisit:
		d.visit(m)
	case opLeave:
		d.dismiss(m)
	case opDrop:
		d.drop(m)
	case opDisconnect:
		if d.write(m, nil, wire.NewFrame("DISCONNECT")) {
			d.leave(m.Conn)
		}
	case opSubscribe:
		if !d.churn(m) {
			return
		}
		d.write(m, nil, d.several(m, slot{opSubscribe, m.Conn, m.Sub}, func(id string) *wire.Frame {
			f := wire.NewFrame("SUBSCRIBE", "id", id, "destination", d.dests[m.Dest])
			if !m.DefaultMode || m.Mode != "auto" {
				f.With("ack", m.Mode)
			}
			return f
		})...)
	case opUnsubscribe:
		d.unsubscribe(m)
	case opSend:
		var frames []*wire.Frame
		for range m.More + 1 {
			frames = append(frames, d.inTransaction(m, d.sendFrame(m)))
		}
		d.write(m, nil, frames...)
	case opAck, opNack:
		for n := m.More; n >= 0 && d.acknowledge(m, n > 0); n-- {
		}
	case opBegin:
		d.write(m, nil, d.several(m, slot{opBegin, m.Conn, m.Tx}, func(id string) *wire.Frame { return wire.NewFrame("BEGIN", "transaction", id) })...)
	case opCommit, opAbort:
		f := d.inTransaction(m, wire.NewFrame(m.command()))
		delete(d.names, slot{opBegin, m.Conn, m.Tx})
		d.write(m, nil, f)
	}
	d.drain()
}

// several returns the frames that open the subscription or transaction of a slot, and those that come before it.
func (d *dialogue) several(m move, own slot, opening func(id string) *wire.Frame) (frames []*wire.Frame) {
	letter := map[string]string{opSubscribe: "s", opBegin: "t"}[own.op]
	for range m.More {
		frames = append(frames, opening(d.reserve(own.op, own.conn, d.unusedName(own, letter+"more"))))
	}
	plain := fmt.Sprint(letter, own.at)
	if anyNeeds(d.settings, scenario.DistinctIDs) {
		plain += fmt.Sprint("c", own.conn, "n", d.opened[own.conn])
	}
	d.names[own] = d.unusedName(own, letter+"other", string(m.Name), plain)
	return append(frames, opening(d.names[own]))
}

// unusedName returns the first of the wanted ids that is free for a slot, or else stem with a number.
func (d *dialogue) unusedName(own slot, stem string, wanted ...string) string {
	free := func(name string) bool {
		for other, used := range d.names {
			if other.op == own.op && other.conn == own.conn && used == name {
				return false
			}
		}
		return name != "" && !d.reserved[reservedName{own.op, own.conn, name}]
	}
	for !slices.ContainsFunc(wanted, free) {
		d.serial++
		wanted = []string{fmt.Sprint(stem, d.serial)}
	}
	return wanted[slices.IndexFunc(wanted, free)]
}

func (d *dialogue) reserve(op string, conn int, id string) string {
	d.reserved[reservedName{op, conn, id}] = true
	return id
}

func (d *dialogue) inTransaction(m move, f *wire.Frame) *wire.Frame {
	if m.Tx > 0 {
		f.With("transaction", d.names[slot{opBegin, m.Conn, m.Tx}])
	}
	return f
}

// write sends the frames of a move. Unless that is bare, the last asks for a receipt, which is waited for. hand is the delivery that an
// ACK or NACK names. It reports false if the dialogue is over.
func (d *dialogue) write(m move, hand *handed, frames ...*wire.Frame) bool {
	c, last, id := m.Conn, frames[len(frames)-1], ""
	if !m.Bare {
		d.serial++
		id = string(m.Receipt)
		for n := d.serial; id == "" || d.judge.book.session(c).receipts[id] != neverAsked; n++ {
			id = fmt.Sprintf("r%d", n)
		}
		if s := d.judge.book.session(c); m.SameReceipt && s.receipts[s.lastReceipt] == receiptAnswered {
			id = s.lastReceipt
		}
		last.With("receipt", id)
	}
	for _, f := range frames {
		d.judge.sent(c, d.modelled(f), hand)
		d.observer.wrote(c, f, hand)
	}
	d.emit(d.peers[c], m, frames)
	if d.peers[c].WriteTimedOut {
		d.stuck = true
		d.stop(notRead, "the target did not read a frame within %v", d.s.Timing().Reply)
	}
	// A target may answer for a transactional frame at COMMIT only.
	if id == "" || m.inTransaction() && d.tardy {
		return d.going()
	}
	if m.inTransaction() {
		d.tardy = !d.await(c, id, d.s.Timing().Quiet) && d.open(c)
	} else {
		d.demandReceipt(c, last)
	}
	return d.going()
}

func (d *dialogue) connect(c int) {
	if d.peers[c] != nil || !d.dial(c) {
		return
	}
	maps.DeleteFunc(d.names, func(s slot, _ string) bool { return s.conn == c })
	d.judge.sent(c, wire.NewFrame("CONNECT"), nil)
	session := d.judge.book.session(c)
	for deadline := time.Now().Add(d.s.Timing().Reply); ; {
		d.take(c)
		if session.greeted || !d.open(c) {
			return
		}
		if !d.read(c, deadline) || time.Now().After(deadline) {
			d.stop(notConnected, "CONNECT is not answered")
		}
	}
}

func (d *dialogue) drop(m move) {
	d.drain()
	if !d.open(m.Conn) {
		return
	}
	p := d.peers[m.Conn]
	if dest := cmp.Or(d.dests[:]...); m.Leaves == byCutting && dest != "" {
		whole := p.Encode(wire.NewFrame("SEND", "destination", dest).Carrying(unfinished))
		p.Raw(whole[:len(whole)-1-int(m.Cut)%4])
	}
	if m.Leaves == byRefusal {
		// Other generators judge the answer. To the model this is a connection that is lost, with whatever was under way to it.
		p.CloseAfter(invalidFrame(m))
	}
	if m.Leaves == "" {
		p.Reset()
	}
	d.leave(m.Conn)
}

// leave closes connection c.
func (d *dialogue) leave(c int) {
	if d.open(c) {
		d.peers[c].Close()
		d.peers[c] = nil
		d.judge.dropped(c)
	}
}

func (d *dialogue) unsubscribe(m move) {
	own := slot{opSubscribe, m.Conn, m.Sub}
	sub := d.judge.book.session(m.Conn).sub(d.names[own])
	if sub == nil || sub.closing {
		return
	}
	f := wire.NewFrame("UNSUBSCRIBE", "id", sub.id)
	if m.ByDestination && d.version == "1.0" {
		f = wire.NewFrame("UNSUBSCRIBE", "destination", sub.dest)
	}
	if m.Unconfirmed {
		d.retire(m.Conn, sub.id, sub.dest)
	}
	delete(d.names, own)
	d.write(m, nil, f)
}

// acknowledge sends ACK or NACK of one of the deliveries that wait for it on the connection, and reports whether there was one.
func (d *dialogue) acknowledge(m move, bare bool) bool {
	var waiting []*handed
	found := func() bool {
		waiting = d.judge.book.waiting(m.Conn)
		return len(waiting) > 0
	}
	// A message that the model does not count on, as after a consumer has left, gets a moment.
	if !d.until(func() bool { return found() || d.judge.unmet() == nil }, time.Now().Add(d.s.Timing().Quiet)) || len(waiting) == 0 {
		d.until(found, time.Now().Add(d.moment()))
	}
	if len(waiting) == 0 || !d.open(m.Conn) {
		return false
	}
	h := waiting[m.Pick%len(waiting)]
	if m.Op == opNack && d.judge.book.nackIsAmbiguous(h) {
		return false
	}
	f := d.peers[m.Conn].AckFrame(m.command(), h.frame)
	if f.Headers[0].Value == "" {
		return false // the MESSAGE lacks what an ACK has to repeat, which the monitor judges
	}
	m.Bare = m.Bare || bare
	return d.write(m, h, d.inTransaction(m, f))
}
