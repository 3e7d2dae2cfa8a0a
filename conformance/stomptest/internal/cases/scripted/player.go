package scripted

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A player plays one scenario once. It alone takes the steps of scenarios to a broker.
type player struct {
	*check.T
	lib      Library
	scenario *scenario.Scenario
	title    string
	ofUser   bool
	undoes   bool      // see [Play.Undoes]
	speaks   string    // the version, if it is not the case's
	guided   *Guided   // set if the steps come a few at a time
	replay   *replay   // set if the scenario is a recording
	observer *observer // set if the scenario describes a feature

	at         int // the index of the present step
	ended      bool
	conns      []*conn
	sender     *conn     // the last to have sent a SEND or raw bytes
	sentAt     time.Time // the last SEND
	unanswered int       // raw writes
	names      map[string]string
	captures   map[string]*capture
}

type conn struct {
	*check.Conn
	unsynced  *wire.Frame   // the last frame, if the broker may not have dealt with it yet
	answer    *wire.Reply   // to the last write, if that has been asked for
	raw       string        // the last write, if it was raw and ordered
	unordered bool          // the last write, which may then be invalid on purpose
	dismissed bool          // by an ERROR or a close that the scenario expects
	left      bool          // by DISCONNECT
	closed    bool          // by a step
	relayed   bool          // a finding says that raw was delivered
	taken     []*wire.Frame // by expectations
	latest    *wire.Frame   // that a guided play has written
	held      []byte        // the start of a packet that the next frame completes

	wantsBeats time.Duration // by its CONNECT
}

type capture struct {
	*wire.Frame
	on        *conn
	unordered bool     // its step takes it in any order
	wrong     []string // the headers that a finding has named
}

func (x *player) step() *scenario.Step { return &x.scenario.Steps[x.at] }

func (x *player) play() {
	if x.scenario.Recording != nil {
		x.playRecording()
		return
	}
	if x.scenario.AsWritten || x.ofUser && x.observer == nil {
		x.AsWritten()
	}
	if x.takeSteps(); x.ofUser && !x.ended {
		x.syncAllBut(nil)
	}
}

// Perform plays steps that are no case, for a caller that reads the record of s afterwards. It returns how long each step has taken, up
// to the one that has ended the play.
func Perform(s *check.T, steps []scenario.Step) []time.Duration {
	x := &player{T: s, scenario: &scenario.Scenario{Steps: steps}, names: map[string]string{}, captures: map[string]*capture{}}
	return x.takeSteps()
}

func (x *player) takeSteps() (durations []time.Duration) {
	for i := 0; i < len(x.scenario.Steps) && !x.ended; i++ {
		x.at = i
		x.Means(x.symptom(wire.Reply{}))
		began := time.Now()
		x.do(x.step())
		durations = append(durations, time.Since(began))
	}
	return durations
}

func (x *player) do(st *scenario.Step) {
	p := x.conn(st.Of)
	if p != nil && x.opensAgain(p, st) {
		p.Close()
		p = nil
	}
	switch st.Do {
	case scenario.Send:
		x.syncAllBut(p)
		x.send(p, st)
	case scenario.Expect:
		x.expect(p, st)
	case scenario.Inspect:
		x.inspect(x.captures[st.Of], st)
	case scenario.Open:
		x.open(st.Of)
	case scenario.Sync:
		p.Sync()
		p.unsynced = nil
	case scenario.Settle:
		p.Settle(PacketGap)
	case scenario.Close, scenario.HangUp, scenario.Reset, scenario.Drop:
		x.syncAllBut(nil)
		map[scenario.Action]func(){scenario.Close: p.Close, scenario.HangUp: p.HangUp, scenario.Reset: p.Reset, scenario.Drop: p.Abandon}[st.Do]()
		p.closed = true
	case scenario.CloseAfter:
		p.CloseAfter(x.text(st.Frame.Body))
		p.closed = true
	case scenario.Hold:
		p.Socket.Hold()
	case scenario.Wait:
		x.syncAllBut(nil)
		x.Pause(x.duration(st.Time))
	case scenario.Restart:
		x.syncAllBut(nil)
		x.restart()
	case scenario.Require:
		x.lib.Checks[st.Of](x.T, st.Argument)
	case scenario.Control:
		x.Control(st.Source, func(s *check.T) { x.lib.Checks[st.Of](s, st.Argument) })
	}
}

// opensAgain reports whether a step begins a new connection under the name of one that has ended. Behind a DISCONNECT, the old one still
// gets the writes that test what a broker does with them: raw or unordered ones, and those whose refusal the next line looks for.
func (x *player) opensAgain(p *conn, st *scenario.Step) bool {
	switch {
	case st.Do == scenario.Open:
		return true
	case st.Do != scenario.Send || st.Packing.Exact || !p.left && !p.closed:
		return false
	}
	return p.closed || st.Frame.Command != "" && !st.Unordered && !x.awaitsRefusal(st.Of)
}

// awaitsRefusal reports whether the next step is about a connection's refusing or ignoring a frame.
func (x *player) awaitsRefusal(name string) bool {
	rest := x.scenario.Steps[x.at+1:]
	if len(rest) == 0 || rest[0].Do != scenario.Expect || rest[0].Of != name {
		return false
	}
	return slices.ContainsFunc(rest[0].Outcomes, func(o scenario.Outcome) bool {
		ignored := rest[0].Quantity == scenario.No && o.Frame.Command == "RECEIPT"
		return ignored || o.Event == scenario.Closes || o.Event == scenario.Refused || o.Frame.Command == "ERROR"
	})
}

// conn returns the latest connection of that name; nil if there is none yet.
func (x *player) conn(name string) *conn {
	for _, p := range slices.Backward(x.conns) {
		if p.Name == name {
			return p
		}
	}
	return nil
}

func (x *player) add(c *check.Conn) *conn {
	x.conns = append(x.conns, &conn{Conn: c})
	return x.conns[len(x.conns)-1]
}

func (x *player) open(name string) *conn {
	p := x.add(x.Open(name))
	p.Version = x.version()
	return p
}

func (x *player) version() string {
	if x.undoes && x.Known.Versions != nil {
		return slices.Max(x.Known.Versions)
	}
	return cmp.Or(x.speaks, x.Version(), x.Best())
}

func (x *player) duration(d scenario.Duration) time.Duration {
	t := x.Timing()
	deadlines := map[string]time.Duration{"quiet": t.Quiet, "reply": t.Reply, "close": t.Close, "heartbeat": t.HeartBeat}
	return d.Fixed + time.Duration(d.Times)*deadlines[d.Deadline]
}

func (x *player) text(t scenario.Text) string { return t.Expand(x.value) }

func (x *player) value(name string) string {
	if offset, isTime := scenario.Offset(name); isTime {
		return strconv.FormatInt(time.Now().Add(offset).UnixMilli(), 10)
	}
	if frame, header, ok := strings.Cut(name, "."); ok {
		if header == "body" {
			return string(x.captures[frame].Body)
		}
		value, present := x.captures[frame].Lookup(header)
		x.Check(present, "", x.place()+" uses {"+name+"}", "the header "+header, x.captures[frame].String())
		return value
	}
	if x.names[name] == "" {
		x.names[name] = map[string]func() string{
			"queue": x.Queue, "topic": x.Topic, "place": x.Place, "name": x.Name, scenario.Fresh: x.Fresh,
			"host": x.Host, "version": x.version,
			"tx":     func() string { return x.Unique("tx") },
			"unique": func() string { return x.Unique("r") },
		}[scenario.KindOf(name)]()
	}
	return x.names[name]
}
