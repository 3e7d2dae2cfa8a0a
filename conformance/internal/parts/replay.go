package parts

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/replaymodel"
)

// The steps of a replay buffer.
const (
	stepAppend  = "append"  // N events of At bytes
	stepAfter   = "after"   // resume from the event At before the newest
	stepEdge    = "edge"    // resume from the event At before the oldest that is promised
	stepFuture  = "future"  // resume from the id At after the next
	stepForeign = "foreign" // resume from an id of another form
)

// maxBytes limits the data of one sequence.
const maxBytes = 64 << 20

type replayPlayer struct {
	*session
	model   *replaymodel.Buffer
	made    uint64
	bytes   int
	numbers []uint64 // of the events that were accepted
}

func newReplayPlayer(s *session) player {
	p := &replayPlayer{session: s, model: replaymodel.New(s.Replay)}
	s.reached = p.model.Reached
	return p
}

func (p *replayPlayer) play(step Step) {
	switch step.Op {
	case stepAppend:
		size := int(step.At)
		n := min(step.N, (maxBytes-p.bytes)/max(1, size))
		p.bytes += n * size
		p.repeat(p.judge, n, func(int) Call { return p.appendCall(size) })
	case stepAfter:
		p.resume(p.model.Len() - 1 - int(step.At))
	case stepEdge:
		p.resume(p.model.Oldest() - int(step.At))
	case stepFuture:
		if id, ok := p.futureID(uint64(step.At) + 1); ok {
			p.do(p.judge, Call{Method: After, Text: literal(id)})
		}
	case stepForeign:
		p.do(p.judgeForeign, Call{Method: After, Text: literal("no-such-id")})
	case stepAdvance:
		p.do(p.judge, Call{Method: Advance, Number: uint64(step.At)})
	case stepTogether:
		p.race(step.N)
	}
}

func (p *replayPlayer) appendCall(size int) Call {
	p.made++
	return Call{Method: Append, Text: numbered("e", p.made).paddedTo(size), Number: p.made}
}

func (p *replayPlayer) afterCall(position int) Call {
	return Call{Method: After, Text: literal(p.model.At(position).ID), Number: p.numbers[position]}
}

func (p *replayPlayer) resume(position int) {
	if p.model.Len() > 0 {
		p.do(p.judge, p.afterCall(max(0, min(position, p.model.Len()-1))))
	}
}

func (p *replayPlayer) judge(call Call, r Result) *partlaw.Violation {
	if call.Method == After {
		return p.judgeResume(call, r)
	}
	// An event ages from the start of its append until the end of a replay.
	defer p.model.Advance(r.took)
	switch {
	case r.Error != "" && p.Replay.Bytes > 0 && len(call.Text.Value)+p.Replay.Overhead > p.Replay.Bytes:
		return nil // an event that can never fit may be refused
	case r.Error != "":
		return p.refused(r)
	case call.Method == Advance:
		p.model.Advance(time.Duration(call.Number) * time.Millisecond)
		return nil
	}
	p.numbers = append(p.numbers, call.Number)
	return p.model.Append(replaymodel.Event{ID: r.ID, Data: call.Text.Value})
}

func (p *replayPlayer) judgeResume(call Call, r Result) *partlaw.Violation {
	p.model.Advance(r.took)
	v := p.model.Resume(call.Text.Value, r.Events, r.Gap || r.Error != "")
	if v == nil {
		return nil
	}
	position, _ := p.model.Position(call.Text.Value)
	followed := p.model.Len() - 1 - position
	switch {
	case r.Error != "":
		v.Seen, p.wrong = fmt.Sprintf("the error %.200q", r.Error), "err != nil"
	case v.Law == partlaw.ReplayGap:
		p.wrong = "!gap && err == nil"
	case call.Number > 0 && position >= p.model.Oldest() && (r.Gap || len(r.Events) != followed):
		p.wrong = fmt.Sprintf("gap || len(events) != %d", followed)
	}
	return v
}

// judgeForeign lets a buffer take an id that it cannot read for no cursor, and so replay from the start.
func (p *replayPlayer) judgeForeign(call Call, r Result) *partlaw.Violation {
	r.Gap = r.Gap || len(r.Events) == p.model.Len()
	return p.judgeResume(call, r)
}

var digitsOrOthers = regexp.MustCompile(`\d+|\D+`)

// futureID guesses an id that is yet to come. Ids are opaque, so it does that only if the last two differ in just one growing number.
func (p *replayPlayer) futureID(ahead uint64) (id string, found bool) {
	n := p.model.Len()
	if n < 2 {
		return "", false
	}
	older, newer := digitsOrOthers.FindAllString(p.model.At(n-2).ID, -1), digitsOrOthers.FindAllString(p.model.At(n-1).ID, -1)
	if len(older) != len(newer) {
		return "", false
	}
	for i, piece := range newer {
		if piece != older[i] {
			from, fromErr := strconv.ParseUint(older[i], 10, 63)
			to, toErr := strconv.ParseUint(piece, 10, 63)
			if found || fromErr != nil || toErr != nil || to < from {
				return "", false
			}
			piece, found = fmt.Sprintf("%0*d", len(piece), to+ahead*(to-from)), true
		}
		id += piece
	}
	return id, found
}

// race appends and resumes concurrently, within what the buffer promises to keep. A last replay shows the order of the appends.
func (p *replayPlayer) race(n int) {
	appends := min(n*(threadCount-1), promisedEvents(p.Replay)-1)
	if appends < 1 {
		return
	}
	p.do(p.judge, p.appendCall(0))
	if !p.ok() {
		return
	}
	resume := p.afterCall(p.model.Len() - 1)
	threads := make([][]Call, threadCount)
	threads[0] = slices.Repeat([]Call{resume}, min(n, 16))
	for i := range appends {
		thread := 1 + i%(threadCount-1)
		threads[thread] = append(threads[thread], p.appendCall(0))
	}
	history := p.together(threads, always(mustSucceed))
	if history == nil {
		return
	}
	order := p.inspect(resume).Events
	inOrder := func(count int, op operation) (int, bool) {
		if op.Method == After {
			return count, !op.Gap && slices.Equal(op.Events, order[:count])
		}
		return count + 1, order[count] == replaymodel.Event{ID: op.ID, Data: op.Text.Value}
	}
	legal := len(order) == appends && linearizable(history, 0, inOrder)
	var seen []string
	for _, e := range order {
		legal = legal && p.model.Append(e) == nil
		seen = append(seen, e.ID+": "+e.Data)
	}
	if !legal {
		expected := fmt.Sprintf("%d events with ids of their own, of which each replay has those appended so far", appends)
		p.fail(NotLinearizable.With(expected, "in the end "+partlaw.List(seen...)))
	}
}
