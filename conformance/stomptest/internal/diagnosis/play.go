package diagnosis

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// gap keeps two writes in two packets.
const gap = 5 * time.Millisecond

// A play is one of a case's own frames, on fresh connections and destinations. It adds no header, keeps the packets as they were, and
// judges nothing: the ledger then tells what has come of them.
type play struct {
	*wire.Client
	scenario *scenario.Scenario
	wait     time.Duration // for something that is owed
	// noSession says that a CONNECT before the last step got no answer in time.
	noSession bool

	conns map[string]*wire.Conn
	names map[string]string
}

func newPlay(t *conformance.T, sc *scenario.Scenario, wait time.Duration) *play {
	x := &play{Client: wire.NewClient(t), wait: wait, conns: map[string]*wire.Conn{}, names: map[string]string{}}
	x.scenario = withOwnNames(x.Client, sc)
	x.StartRecord(nil, false)
	t.Cleanup(x.LeaveUndrawn)
	return x
}

// conn returns the connection of a step, and opens it for the first.
func (x *play) conn(st *scenario.Step) *wire.Conn {
	if x.conns[st.Of] == nil {
		p := x.Open(string(rune('a' + len(x.conns)%26)))
		p.Version, x.conns[st.Of] = st.Packing.Version, p
	}
	return x.conns[st.Of]
}

// text fills in the names of [withOwnNames].
func (x *play) text(t scenario.Text) string {
	return t.Expand(func(name string) string {
		if x.names[name] == "" {
			x.names[name] = map[string]func() string{
				"queue": x.Queue, "topic": x.Topic, "tx": func() string { return x.Unique("tx") },
			}[scenario.KindOf(name)]()
		}
		return x.names[name]
	})
}

// takeSteps reports whether every step has been taken.
func (x *play) takeSteps() bool {
	var last *wire.Conn
	var held []byte
	for i := range x.scenario.Steps {
		st, rest := &x.scenario.Steps[i], x.scenario.Steps[i+1:]
		p := x.conn(st)
		if last != nil && (last != p || st.Ends()) {
			last.Settle(gap)
		}
		last = p
		if st.Ends() {
			map[scenario.Action]func(){scenario.Close: p.Close, scenario.HangUp: p.HangUp, scenario.Reset: p.Reset}[st.Do]()
			continue
		}
		f := record.FrameOf(st.Frame, x.text)
		if st.Frame.Settles != "" && !x.nameMessage(p, f, st.Frame.Settles) {
			return false
		}
		packets := record.Packets(f, st.Packing)
		for _, packet := range packets[:len(packets)-1] {
			p.Apart(append(held, packet...))
			held = nil
			x.Pause(max(gap, x.wait/time.Duration(5*len(packets)))) // a server may join what it has read before it parses
		}
		held = append(held, packets[len(packets)-1]...)
		if len(rest) > 0 && rest[0].Packing.Packed {
			continue
		}
		p.Raw(held)
		held = nil
		if len(rest) > 0 {
			x.awaitAnswer(p, f)
		}
	}
	return true
}

// nameMessage gives an ACK or a NACK the ids that its message has in this play, and reports whether that has come.
func (x *play) nameMessage(p *wire.Conn, f *wire.Frame, capture string) bool {
	i := slices.IndexFunc(x.scenario.Steps, func(st scenario.Step) bool { return st.Capture == capture })
	if i < 0 {
		return false
	}
	m := p.Await(wire.HasBody(x.text(x.scenario.Steps[i].Frame.Body)), x.wait).Frame
	if m == nil {
		return false
	}
	ack := p.AckFrame(f.Command, m)
	for i, h := range f.Headers {
		if id := ack.Get(h.Name); id != "" && h.Name != "destination" && h.Name != "transaction" {
			f.Headers[i].Value = id
		}
	}
	return true
}

// awaitAnswer waits for the answer that a frame asks for, as a client would.
func (x *play) awaitAnswer(p *wire.Conn, f *wire.Frame) {
	_, asks := f.Lookup("receipt")
	switch {
	case f.Command == "CONNECT":
		// A target that comes out of a pause may end the connection for its own timeout, which is no refusal of the scenario.
		deadline := time.Now().Add(x.Timing().Reply)
		if p.Await(wire.Is("CONNECTED"), x.Timing().Reply).Timed || time.Now().After(deadline) {
			x.noSession = true
		}
	case asks && x.Receipts(f.Command):
		p.Await(wire.Is("RECEIPT"), x.wait)
	default:
		x.Pause(gap)
	}
}

// ledger reads the record, after taking in what has arrived.
func (x *play) ledger() *judge.Ledger {
	x.TakeIn()
	return judge.Read(x.Record(), x.Broker, false)
}

// exchange returns the steps of the scenario and their answers in a ledger of the play, and how one connection has ended.
func (x *play) exchange(l *judge.Ledger, shownOn *judge.Peer) []conformance.Record {
	own := map[record.ConnID]bool{}
	for _, p := range x.conns {
		own[p.ID] = true
	}
	return l.Record.Excerpt(func(e *record.Entry) bool { return own[e.Conn] }, shownOn.Conn.ID)
}
