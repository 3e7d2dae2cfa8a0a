package parts

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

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
	stepStale   = "stale"   // replace the buffer, append N events, and resume from ids of the old one
	stepOwnIDs  = "own-ids" // end the sequence if ids are made of the data, which then has to differ
)

// maxBytes limits the data of one sequence.
const maxBytes = 64 << 20

type replayPlayer struct {
	*session
	model   *replaymodel.Buffer
	bytes   int
	numbers []uint64 // of the events that were accepted
}

func newReplayPlayer(s *session) player {
	p := &replayPlayer{session: s, model: replaymodel.New(s.Replay)}
	p.model.Reached = s.reached
	return p
}

func (p *replayPlayer) play(step Step) {
	p.model.SetTime(p.now)
	switch step.Op {
	case stepAppend:
		size := int(step.At)
		n := min(step.N, (maxBytes-p.bytes)/max(1, size))
		p.bytes += n * size
		p.repeat(p.dataJudge(step, p.judge), n, func(int) Call {
			call := p.appendCall(size)
			if data, named := step.data(); named {
				call.Text = data
			}
			return call
		})
	case stepOwnIDs:
		p.demandOwnIDs()
	case stepStale:
		p.resumeStale(step.N)
	case stepOutlast:
		p.outlast(step)
	case stepFlood:
		p.flood(step, p.traffic(int(step.At)))
	case stepAfter:
		p.resume(p.model.Len() - 1 - int(step.At))
	case stepEdge:
		p.resume(p.model.Oldest() - int(step.At))
	case stepFuture:
		// Topics may share a counter, so that the guess would be an id of another.
		if id, ok := p.futureID(uint64(step.At) + 1); ok && len(p.topics) < 2 {
			p.do(p.judge, Call{Method: After, Text: literal(id)})
		}
	case stepForeign:
		p.do(p.judgeForeign, Call{Method: After, Text: literal("no-such-id")})
	case stepAdvance:
		p.advance(step)
	case stepTogether:
		p.race(step.N)
	}
}

func (p *replayPlayer) appendCall(size int) Call {
	p.events++
	return Call{Method: Append, Text: numbered("e", p.events).paddedTo(size), Number: p.events}
}

func (p *replayPlayer) demandOwnIDs() {
	call := p.appendCall(0)
	call.Text = literal("probe")
	p.do(p.judge, call)
	if n := p.model.Len(); n > 0 && strings.Contains(p.model.At(n-1).ID, call.Text.Value) {
		p.unreached = "the id of an event is made of its data"
	}
}

func (p *replayPlayer) resumeStale(appends int) {
	if !p.NoticesRestarts || p.model.Len() == 0 {
		return
	}
	stale := []Call{p.afterCall(0), p.afterCall(p.model.Len() - 1)}
	p.do(p.succeeds, Call{Method: Replace})
	p.openFirstTopic()
	next := p.topic.player.(*replayPlayer)
	next.play(appendEvents(appends))
	p.do(func(_ Call, r Result) *partlaw.Violation {
		p.wrong = "!gap && err == nil"
		return next.model.ResumeStale(r.Events, r.Gap || r.Error != "")
	}, stale...)
}

// serves reports whether the buffer replays at least n events after an id.
func (p *replayPlayer) serves(id string, n int) bool {
	return len(p.inspect(Call{Method: After, Text: literal(id)}).Events) >= n
}

func (p *replayPlayer) outlast(step Step) {
	p.play(appendEvents(2))
	if p.model.Len() < 2 {
		return
	}
	known := func() bool {
		events := p.inspect(p.afterCall(0)).Events
		return slices.Contains(events, p.model.At(1))
	}
	p.session.outlast(step, known, func() {
		if promisedEvents(p.Replay) > 8 {
			p.do(unjudged, p.appendCall(0))
		}
	})
}

// traffic appends events. The buffer keeps nearly all if it still replays them after the first.
func (p *replayPlayer) traffic(size int) traffic {
	var first string
	return traffic{
		unit:  "events",
		next:  func() []Call { return []Call{p.appendCall(size)} },
		seen:  func(r Result) { first = cmp.Or(first, r.ID) },
		keeps: func(units int) bool { return p.serves(first, units*9/10) },
		again: func() { first = "" },
	}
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
	p.model.SetTime(r.from)
	switch {
	case r.Error != "" && p.Replay.Bytes > 0 && len(call.Text.Value)+p.Replay.Overhead > p.Replay.Bytes:
		return nil // an event that can never fit may be refused
	case r.Error != "":
		return p.refused(r)
	}
	for _, other := range p.topics {
		if p.SharedBudget && other != p.topic {
			other.player.(*replayPlayer).model.Share(call.Text.Value)
		}
	}
	p.numbers = append(p.numbers, call.Number)
	return p.model.Append(replaymodel.Event{ID: r.ID, Data: call.Text.Value})
}

func (p *replayPlayer) judgeResume(call Call, r Result) *partlaw.Violation {
	p.model.SetTime(r.to)
	v := p.model.Resume(call.Text.Value, r.Events, r.Gap || r.Error != "")
	if v == nil {
		p.noteAge(p.model.Aged)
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
	if p.mayHaveExpired() {
		return
	}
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
