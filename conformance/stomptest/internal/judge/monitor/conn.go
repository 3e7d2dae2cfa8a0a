package monitor

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/usage"
)

// maxFrame is the size of the largest frame that is judged.
const maxFrame = 16 << 20

// Reasons why a connection is no longer judged.
var (
	errNotSTOMP   = errors.New("it does not begin as STOMP does")
	errFraming    = errors.New("its frames can no longer be told apart")
	errVersion    = errors.New("its session has a version that Assay does not know")
	errLargeFrame = fmt.Errorf("a frame is larger than %d MiB", maxFrame>>20)
	errTooMany    = fmt.Errorf("it has over %d subscriptions, transactions or receipts open", maxOpen)
	errUnseen     = errors.New("bytes have passed unseen")
)

// A Conn judges one connection. It implements [conformance.ConnMonitor].
type Conn struct {
	Name string

	m      *Monitor
	agent  string // the User-Agent of a WebSocket's client
	serial uint64
	sides  [2]sideState
	tap    Tap   // may be nil
	err    error // why it is no longer judged
	session
}

// sideState is what is known of the bytes of one side.
type sideState struct {
	reader codec.Reader
	last   frame     // its latest frame
	active time.Time // when it last wrote
	ending conformance.Ending
	// garbled says that it has broken the grammar, so that its peer may have read other frames than we have.
	garbled bool
	// doubtful says that it has sent something invalid, or open to several readings, so that no answer to it is wrong.
	doubtful bool
	beat     time.Duration // at which it has to write; 0: never
	late     bool          // its present silence has been reported
	lapsed   bool          // it has once been silent for longer than it promised
}

// overdue reports whether the side has ever missed a heart-beat, up to now.
func (s *sideState) overdue(now time.Time) bool {
	return s.lapsed || s.beat > 0 && now.Sub(s.active) > s.beat
}

// A frame is a frame with its origin.
type frame struct {
	*codec.Frame
	side conformance.Side
	conn string
	size int // of its body, which may have been dropped
	// stray says that it may be the rest of the body before it.
	stray bool
	// quotes says that it is an ERROR that may repeat what the client's bytes had in place of a frame.
	quotes bool
	// about names the user header that a finding is about, whose value may therefore be shown.
	about string
}

// kept returns a copy of f that shares no memory with the reader, and has no large body.
func (f frame) kept() frame { return f.keptIn(new(codec.Frame)) }

func (f frame) keptIn(place *codec.Frame) frame {
	const maxKeptBody = 512
	*place = *f.Frame
	place.Headers, place.Raw, place.Body = slices.Clone(f.Headers), nil, nil
	if len(f.Body) <= maxKeptBody {
		place.Body = bytes.Clone(f.Body)
	}
	f.Frame = place
	return f
}

// Wrote takes the bytes of one side. An error says why the connection is no longer judged.
func (c *Conn) Wrote(side conformance.Side, data []byte, at time.Time) error {
	s := &c.sides[side]
	if c.err != nil {
		return c.err
	}
	if len(data) > 0 && s.beat > 0 {
		c.breaks(keepsBeats[side], false)
	}
	s.lapsed = s.overdue(at)
	s.active, s.late = at, false
	eols, crs := s.reader.EOLs, s.reader.CR
	for f := range s.reader.Each(data, at) {
		c.judge(frame{
			Frame: f, side: side, conn: c.Name, size: len(f.Body), stray: s.garbled || s.last.mayEndEarly(),
			quotes: c.sides[client].garbled || c.sides[client].reader.Partial(),
		})
		if c.err != nil {
			return c.err
		}
	}
	if s.last.Frame != nil {
		s.last.Raw, s.last.Body = nil, nil // they are the caller's
	}
	if s.reader.EOLs > eols || s.reader.CR > crs {
		c.judgeEOLs(side, s.reader.CR > crs)
	}
	switch rest := s.reader.Buf; {
	case len(rest) > maxFrame:
		c.m.cfg.Usage.Reached(usage.Body, len(rest))
		c.giveUp(errLargeFrame)
	case len(rest) > 0 && s.last.Frame == nil && !isLetter(rest[0]):
		c.giveUp(errNotSTOMP)
	case len(c.subscriptions) > maxOpen || len(c.transactions) > maxOpen || len(c.requests) > maxOpen:
		c.giveUp(errTooMany)
	}
	return c.err
}

func (c *Conn) judge(f frame) {
	s := &c.sides[f.side]
	c.trimPadding(f)
	wellFormed := c.judgeGrammar(f)
	if wellFormed {
		c.m.frames++
		if f.side == client {
			c.fromClient(f)
		} else {
			c.fromServer(f)
		}
		c.noteUsage(f)
		c.noteError(f)
	}
	switch {
	case c.tap == nil:
	case wellFormed && f.parsed():
		c.tap.Frame(f.side, f.Frame)
	default:
		c.tap.Malformed()
	}
	s.last = f
}

// trimPadding removes the spaces that STOMP 1.0 writes behind the colon of its own headers (STOMP-HDR-008). A server may also keep them,
// so that nothing is known of its answer to a client that writes them.
func (c *Conn) trimPadding(f frame) {
	if c.version != "1.0" {
		return
	}
	for i, h := range f.Headers {
		trimmed := strings.TrimLeft(h.Value, " ")
		if trimmed == h.Value || h.Name != "receipt-id" && !slices.Contains(protocolHeaders, h.Name) {
			continue
		}
		f.Headers[i].Value = trimmed
		switch {
		case f.side == server:
		case h.Name == "content-length":
			c.garbledBy(f)
		default:
			c.doubt(client)
			c.m.garbled = c.m.garbled || f.Command == "SEND"
		}
	}
}

func (c *Conn) giveUp(err error) {
	c.err = err
	if c.tap != nil {
		c.tap.Ended(server, conformance.Broken, time.Now(), false)
	}
	c.garble(client)
	c.sides[client].reader, c.sides[server].reader = codec.Reader{}, codec.Reader{}
}

// garble notes that a side's peer may have read other frames than we have.
func (c *Conn) garble(side conformance.Side) {
	c.sides[side].garbled, c.sides[side].doubtful = true, true
	c.m.garbled = c.m.garbled || side == client
}

// doubt notes that a side has sent something to which no answer is wrong.
func (c *Conn) doubt(side conformance.Side) { c.sides[side].doubtful = true }

// trusts reports whether all that a side has sent is valid, so that its peer can be held to it.
func (c *Conn) trusts(side conformance.Side) bool { return !c.sides[side].doubtful }

// Unseen says that the client writes bytes that the monitor does not get.
func (c *Conn) Unseen() { c.garble(client) }

// Ended says that a side has closed its sending direction, or that its connection was reset.
func (c *Conn) Ended(side conformance.Side, how conformance.Ending, at time.Time) {
	s := &c.sides[side]
	if c.err != nil || s.ending != conformance.Open {
		return
	}
	s.ending = how
	if c.tap != nil {
		c.tap.Ended(side, how, at, true)
	}
	c.abandonTransactions()
	if side == server && c.sides[client].ending == conformance.Open {
		c.serverClosed(how, at)
	}
}

// over reports whether either side has begun to end the session.
func (c *Conn) over() bool {
	return c.disconnect.Frame != nil || c.failure.Frame != nil || c.sides[client].ending != conformance.Open || c.sides[server].ending != conformance.Open
}

// Tick judges what has not happened by now.
func (c *Conn) Tick(now time.Time) {
	if c.err != nil {
		return
	}
	c.JudgeSilence(client, now)
	c.JudgeSilence(server, now)
	c.judgeStayingOpen(now)
}

// Close is the last call. whole is false if bytes may pass that the monitor does not see.
func (c *Conn) Close(whole bool) {
	delete(c.m.conns, c)
	if c.sides[client].reader.Partial() {
		c.m.garbled = true
	}
	if whole && c.err == nil {
		c.judgeRest(client)
		c.judgeRest(server)
	}
	if !whole {
		c.giveUp(errUnseen)
	}
	// Messages that it has sent still refer to it.
	c.session = session{version: c.version, failure: c.failure}
	for i := range c.sides {
		c.sides[i].reader, c.sides[i].last = codec.Reader{}, frame{}
	}
	c.err = errUnseen
}

// judgeRest judges an unfinished frame. A sender may die anywhere in a frame, but hardly right behind a NUL.
func (c *Conn) judgeRest(side conformance.Side) {
	reader := &c.sides[side].reader
	rest := bytes.TrimRight(reader.Buf, "\r\n")
	if c.sides[side].last.Frame == nil || bytes.IndexByte(rest, 0) != len(rest)-1 || len(rest) == 0 || c.sides[side.Other()].garbled {
		return
	}
	symptom, law := Unfinished(rest)
	r := finishesFrames[side]
	if law == finishesCountedBodies[side].law {
		r = finishesCountedBodies[side]
	}
	if c.breaks(r, true) {
		c.report(r, symptom, fmt.Sprintf("%d bytes that end with a NUL and are no whole frame", len(rest)))
	}
}
