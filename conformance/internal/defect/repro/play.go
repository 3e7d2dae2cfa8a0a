package repro

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// needWithin is how long a step waits for what it needs.
const needWithin = 5 * time.Second

// loginWithin is how long the answer to a login is read if its connection stays open. Its body may have more tokens.
const loginWithin = time.Second

// A Peer is the software that a program is played on.
type Peer struct {
	Dial func(context.Context) (transport.Stream, error)
	// Accept returns a connection of the peer, with what has been read from it.
	Accept func(context.Context) (transport.Stream, string, error)
	// Values are those of the names, by token. That of a variable is its whole line.
	Values map[string]string
	// Quick, if set, is a time in which the peer does all that it will do. It bounds every wait but a deliberate pause, and a step
	// whose match does not come is passed over.
	Quick time.Duration
	// LoggedIn, if set, gets the answer to the login of a program; see [LogsIn].
	LoggedIn func(answer string)
}

// Deliberate is the length from which a pause is part of what a program tests.
const Deliberate = 200 * time.Millisecond

// A Record is one entry of an exchange, with the direction of a transcript.
type Record struct{ Conn, Dir, Raw string }

// An Outcome is what came of playing a program. Its texts have the tokens of names, and not their values.
type Outcome struct {
	// Finished is false if the program cannot tell.
	Finished bool
	Shows    bool  // the fault
	Unmet    []int // steps that a quick peer has not answered
	Received map[string]Received
	Exchange []Record
	Refusals map[string]Refusal // by connection
	// Again plays the program once more, with new unique names. It outlasts the case. Only a [Maker] sets it.
	Again func(context.Context) Outcome
}

// A Refusal has the first and the last step that may have caused it.
type Refusal struct{ First, Last int }

type player struct {
	*Repro
	ctx    context.Context
	peer   Peer
	values map[string]string
	conns  map[string]*playedConn
	out    Outcome
	acted  int // the latest step that has written or closed
}

type playedConn struct {
	stream transport.Stream
	reader *transport.Reader
	got    Received
	shown  int // how much the exchange has: frames, or bytes of HTTP
	// suspect is the first step that may have caused a refusal that is not yet read: the connection's latest write, or, once that has
	// had its pause, the next thing that another connection did.
	suspect int
	login   bool // the exchange gets only the shape of its answer
}

type unlogged struct{}

func (unlogged) Bytes(string, []byte) {}
func (unlogged) Event(string)         {}

// Play runs the program as its script does. Without an expectation it ends by taking in what a quick peer sends.
func (r *Repro) Play(ctx context.Context, peer Peer) Outcome {
	p := &player{Repro: r, ctx: ctx, peer: peer, values: maps.Clone(peer.Values), conns: map[string]*playedConn{}}
	p.out.Refusals = map[string]Refusal{}
	defer func() {
		for _, c := range p.conns {
			c.reader.End(c.stream.Close)
		}
	}()
	p.out.Finished = p.steps() && ctx.Err() == nil
	p.out.Received = map[string]Received{}
	for _, name := range slices.Sorted(maps.Keys(p.conns)) {
		c := p.conns[name]
		p.wait(name, 0, Expectation{})
		p.show(name, true)
		c.got.Data = p.withTokens(c.got.Data)
		p.out.Received[name] = c.got
	}
	return p.out
}

func (p *player) steps() bool {
	for i, s := range p.Steps {
		if s.Do == Send || s.Do == Close || s.Do == Reset {
			p.act(i)
		}
		switch {
		case p.step(s):
		case s.Do == Reopen:
			p.out.Shows = true
			return true
		case p.peer.Quick == 0 || s.Do == Open || s.Do == Accept || s.Do == Control || s.Token != "":
			return false
		default:
			p.out.Unmet = append(p.out.Unmet, i)
		}
	}
	if p.Expect.Conn == "" {
		p.sleep(p.peer.Quick)
		return true
	}
	p.out.Shows = p.wait(p.Expect.Conn, p.bounded(millis(p.Expect.Millis)), p.Expect) != p.Expect.Wanted
	return !slices.ContainsFunc(p.Expect.Controls, p.refused)
}

func (p *player) act(step int) {
	p.acted = step
	for name, c := range p.conns {
		if name == p.Steps[step].Conn || p.Steps[c.suspect].Conn == name {
			c.suspect = step
		}
	}
}

// refused takes in what has arrived for as long as a script does.
func (p *player) refused(name string) bool {
	p.wait(name, 10*time.Millisecond, Expectation{})
	return p.conns[name].got.Refused()
}

func millis(n int64) time.Duration { return time.Duration(n) * time.Millisecond }

func (p *player) bounded(d time.Duration) time.Duration {
	if p.peer.Quick > 0 {
		return p.peer.Quick
	}
	return d
}

func (p *player) sleep(d time.Duration) {
	select {
	case <-time.After(d):
	case <-p.ctx.Done():
	}
}

func (p *player) step(s Step) bool {
	c, pause := p.conns[s.Conn], millis(s.Millis)
	if p.peer.Quick > 0 && pause < Deliberate {
		pause = min(pause, p.peer.Quick/5)
	}
	switch s.Do {
	case Open, Reopen:
		return p.open(s.Conn, func(ctx context.Context) (transport.Stream, string, error) {
			stream, err := p.peer.Dial(ctx)
			return stream, "", err
		})
	case Accept:
		return p.open(s.Conn, p.peer.Accept) && p.wait(s.Conn, needWithin, Expectation{Match: Matching("", " HTTP/")})
	case Control:
		return !p.refused(s.Conn)
	case Close, Reset:
		p.wait(s.Conn, 0, Expectation{})
		end, event := func() error { return transport.HangUp(c.stream) }, transport.Ours.String()
		if s.Do == Reset {
			end, event = c.stream.Reset, transport.EventReset
		} else if s.CloseFrame {
			end = c.stream.Close
			p.record(s.Conn, "-", transport.EventCloseFrame(transport.NormalClosure))
		}
		c.reader.End(end)
		p.record(s.Conn, "-", event)
		p.sleep(pause)
		return true
	case Send:
		p.record(s.Conn, ">", p.withBoundValues(s.Text.Raw()))
		_ = c.stream.SetWriteDeadline(time.Now().Add(needWithin))
		data := p.filled(s.Text.Raw())
		if s.Chunk {
			data = fmt.Sprintf("%x\r\n%s\r\n", len(data), data)
		}
		_, _ = c.stream.Write([]byte(data)) // what the peer has done to the connection shows in reading
		if s.Match.Parts == nil {
			p.wait(s.Conn, pause, Expectation{})
			return true
		}
	}
	return p.wait(s.Conn, p.bounded(needWithin), Expectation{Match: s.Match}) && p.bind(s)
}

func (p *player) open(name string, connect func(context.Context) (transport.Stream, string, error)) bool {
	if earlier := p.conns[name]; earlier != nil {
		earlier.reader.End(earlier.stream.Close)
	}
	ctx, cancel := context.WithTimeout(p.ctx, needWithin)
	defer cancel()
	stream, read, err := connect(ctx)
	if err != nil {
		p.record(name, "-", "not connected")
		return false
	}
	login := p.Protocol == SSE && len(p.conns) == 0 && LogsIn(p.Steps)
	p.conns[name] = &playedConn{stream: stream, reader: transport.NewReader(stream, unlogged{}), got: Received{Protocol: p.Protocol, Data: read}, suspect: p.acted, login: login}
	return true
}

func (p *player) bind(s Step) bool {
	if s.Token == "" {
		return true
	}
	if c := p.conns[s.Conn]; c.login && p.peer.LoggedIn != nil {
		p.wait(s.Conn, loginWithin, Expectation{})
		p.peer.LoggedIn(c.got.Data)
	}
	item := p.conns[s.Conn].got.Find(p.filledMatch(s.Match))[max(1, s.Match.Count)-1]
	_, value, found := strings.Cut(item, "\n"+s.Header+":")
	if end := strings.IndexAny(value, "\r\n"); end >= 0 {
		value = value[:end]
	}
	p.values[s.Token] = value
	return found
}

// wait reads until the event has happened, the connection has ended or the time is over, and reports the first.
func (p *player) wait(name string, within time.Duration, event Expectation) bool {
	c, deadline := p.conns[name], time.Now().Add(within)
	event.Match = p.filledMatch(event.Match)
	for !event.Happened(c.got) && !c.got.Closed {
		chunk, ok := c.reader.Next(p.ctx, deadline)
		c.got.Data += string(chunk.Data)
		p.show(name, false)
		if ok && !chunk.At.After(deadline) {
			continue
		}
		if how, _ := c.reader.Ending(); !ok && how != transport.Open && how != transport.Ours {
			c.got.Closed = true
			p.show(name, true)
			p.record(name, "-", transport.EOF.String())
		}
		break
	}
	if _, known := p.out.Refusals[name]; !known && c.got.Refused() {
		p.out.Refusals[name] = Refusal{c.suspect, p.acted}
	}
	return event.Happened(c.got)
}

// show adds what has arrived to the exchange. An unfinished frame waits for its rest, unless this is the last of it.
func (p *player) show(name string, last bool) {
	c := p.conns[name]
	if p.Protocol == SSE {
		if text := httpShown(c.got.Data); len(text) > c.shown && (last || strings.Contains(text, "\r\n\r\n")) {
			if c.login {
				text = mask.HTTPShape(text)
			}
			p.record(name, "<", p.withTokens(text[c.shown:]))
			c.shown = len(text)
		}
		return
	}
	items := c.got.Items()
	if n := len(items); !last && n > 0 && !strings.HasSuffix(strings.TrimRight(items[n-1], "\r\n"), "\x00") {
		items = items[:n-1]
	}
	for ; c.shown < len(items); c.shown++ {
		p.record(name, "<", p.withTokens(items[c.shown]))
	}
}

func (p *player) record(conn, dir, raw string) {
	p.out.Exchange = append(p.out.Exchange, Record{conn, dir, raw})
}

var token = regexp.MustCompile(`\{\w+\}`)

func (p *player) filled(text string) string {
	return token.ReplaceAllStringFunc(text, func(name string) string {
		if value, known := p.values[name[1:len(name)-1]]; known {
			return value
		}
		return name
	})
}

// withBoundValues fills in what the peer has said itself, and leaves the tokens of names.
func (p *player) withBoundValues(text string) string {
	return token.ReplaceAllStringFunc(text, func(found string) string {
		if slices.ContainsFunc(p.Names, func(n Name) bool { return "{"+n.Token+"}" == found }) {
			return found
		}
		return p.filled(found)
	})
}

func (p *player) filledMatch(m Match) Match {
	m.Parts = slices.Clone(m.Parts)
	for i, part := range m.Parts {
		m.Parts[i] = TextOf(p.filled(part.Raw()))
	}
	return m
}

func (p *player) withTokens(text string) string {
	for _, n := range p.Names {
		if n.Unique {
			text = strings.ReplaceAll(text, p.values[n.Token], "{"+n.Token+"}")
		}
	}
	return text
}

// Shown returns the text of a record for a reader: a name without its braces, and no line that comes from the environment.
func (r *Repro) Shown(raw string) string {
	for _, n := range r.Names {
		shown := n.Token
		switch {
		case n.Variable != "":
			shown = ""
		case !n.Unique:
			shown = n.Text.Raw()
		}
		raw = strings.ReplaceAll(raw, "{"+n.Token+"}", shown)
	}
	return raw
}

// A Maker makes a program and plays it on the target. An error says why there is none. If the outcome does not show the fault, the program
// needs a target that has just started, and counts only once it has shown it there.
type Maker func() (*Repro, Outcome, error)
