package parts

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/assay/assay/model/dedupemodel"
	"github.com/assay/assay/model/partlaw"
)

// The steps of a dedupe table.
const (
	stepClaim  = "claim" // Scope and ID
	stepFill   = "fill"  // claim N new keys, in the style At
	stepAgain  = "again" // claim N of those again, of which the first is At before the newest
	stepReopen = "reopen"
	stepKill   = "kill"
	// stepRelease releases the key with Scope and ID or, if N is 1, the key At before the newest.
	stepRelease = "release"
)

// The styles of new keys.
const (
	consecutiveKeys = iota
	scatteredKeys   // unlike consecutive ones, they collide in a short hash as often as random keys do
	scopedKeys      // each in a scope of its own
)

type dedupePlayer struct {
	*session
	model  *dedupemodel.Table
	styles []uint8 // of the keys of all fills
	window numberWindow
	firsts int // claims that were taken for new, so that the table has at most as many keys
}

func newDedupePlayer(s *session) player {
	contract := s.Dedupe
	contract.ForgetsAfter = s.forgetsAfter()
	p := &dedupePlayer{session: s, model: dedupemodel.New(contract)}
	p.model.Reached = s.reached
	return p
}

func (p *dedupePlayer) play(step Step) {
	p.model.SetTime(p.now)
	switch step.Op {
	case stepClaim:
		if call, allowed := p.literalCall(step); allowed {
			p.do(p.judge, call)
		}
	case stepRelease:
		p.release(step)
	case stepLate, stepJump, stepNearWrap:
		p.moveInWindow(step)
	case stepFill:
		p.repeat(p.judge, step.N, func(int) Call { return p.newKeyCall(uint8(step.At)) })
	case stepAgain:
		from := max(0, len(p.styles)-1-int(step.At))
		from = p.oldestDistinct(from)
		p.repeat(p.judge, min(step.N, len(p.styles)-from), func(i int) Call { return p.keyCall(from + i) })
	case stepAdvance:
		p.advance(step)
	case stepReopen:
		p.do(p.succeeds, Call{Method: Reopen})
		p.model.Reopen()
	case stepKill:
		p.do(p.succeeds, Call{Method: Kill})
		p.model.Reopen()
	case stepOutlast:
		p.outlast(step)
	case stepFlood:
		p.flood(step, p.traffic(uint8(step.At)))
	case stepTogether:
		p.race(step.N, step.At)
	}
}

func (p *dedupePlayer) claimCall(scope, id Text) Call {
	if p.Unscoped {
		scope = Text{}
	}
	return Call{Method: Claim, Scope: scope, Text: id}
}

func (p *dedupePlayer) newKeyCall(style uint8) Call {
	p.styles = append(p.styles, style)
	if p.Dedupe.Window > 0 {
		p.window.add(style)
	}
	return p.keyCall(len(p.styles) - 1)
}

func (p *dedupePlayer) keyCall(index int) Call {
	if p.Dedupe.Window > 0 {
		return p.numberCall(p.scope(0), p.window.positions[index])
	}
	return p.styledCall(p.styles[index], uint64(index+1))
}

func (p *dedupePlayer) styledCall(style uint8, n uint64) Call {
	switch style {
	case scatteredKeys:
		return p.claimCall(p.scope(0), p.Keys.scattered(n))
	case scopedKeys:
		return p.claimCall(p.scope(n), p.Keys.key(n))
	}
	return p.claimCall(p.scope(0), p.Keys.key(n))
}

// scope returns the n-th scope, where 0 is the usual one.
func (p *dedupePlayer) scope(n uint64) Text {
	switch {
	case p.formedScopes:
		return p.Keys.key(n + 1)
	case n == 0:
		return literal("p")
	}
	return numbered("p", n)
}

// literalCall returns the claim that a step spells out, unless its id does not have the form of the table's keys.
func (p *dedupePlayer) literalCall(step Step) (call Call, allowed bool) {
	scope := literal(step.Scope)
	if p.Keys != AnyKeys && step.Scope == otherScope {
		scope = p.scope(1)
	} else if p.Keys != AnyKeys {
		scope = p.scope(0)
	}
	if p.Dedupe.Window > 0 {
		n, err := strconv.ParseUint(step.ID, 10, 8)
		return p.numberCall(scope, n), err == nil && len(p.styles) == 0
	}
	return p.claimCall(scope, literal(step.ID)), p.Keys.allows(step.ID)
}

func keyOf(call Call) dedupemodel.Key {
	return dedupemodel.Key{Scope: call.Scope.Value, ID: call.Text.Value}
}

// release gives up a claim that the table has to know, as a handler that has failed does.
func (p *dedupePlayer) release(step Step) {
	call, allowed := p.literalCall(step)
	if step.N > 0 && len(p.styles) > 0 {
		call, allowed = p.keyCall(max(0, len(p.styles)-1-int(step.At))), true
	}
	if !allowed || !p.Releases || !p.model.Promises(keyOf(call)) {
		return
	}
	call.Method = Release
	p.do(func(call Call, r Result) *partlaw.Violation {
		p.model.SetTime(r.to)
		if r.Error != "" && !p.model.Promises(keyOf(call)) {
			return nil // it has expired meanwhile
		}
		p.model.Release(keyOf(call))
		return p.succeeds(call, r)
	}, call)
}

func (p *dedupePlayer) outlast(step Step) {
	key := p.newKeyCall(consecutiveKeys)
	p.do(p.judge, key)
	p.session.outlast(step, func() bool { return !p.inspect(key).First }, func() {
		if fitting(p.Contract, 9) == 9 && p.Dedupe.Window == 0 {
			p.do(unjudged, p.newKeyCall(consecutiveKeys))
		}
	})
}

// traffic claims new keys. A table with a capacity keeps nearly all if it still knows a sample of them.
func (p *dedupePlayer) traffic(style uint8) traffic {
	var n, before uint64
	t := traffic{unit: "keys", next: func() []Call {
		if n++; p.Dedupe.Window > 0 {
			return []Call{p.numberCall(p.scope(0), n)}
		}
		return []Call{p.styledCall(style, n)}
	}}
	if p.Dedupe.Capacity == 0 {
		return t
	}
	t.again = func() { before = n }
	t.keeps = func(units int) bool {
		const samples = 20
		known := 0
		for i := range samples {
			if r := p.inspect(p.styledCall(style, before+uint64(1+i*units/samples))); !r.First && r.Error == "" {
				known++
			}
		}
		return known >= samples*9/10
	}
	return t
}

func (p *dedupePlayer) judge(call Call, r Result) *partlaw.Violation {
	switch {
	case r.Error != "" && (!call.Text.counted || p.model.Full() || p.model.BeforeWindow(call.Scope.Value, call.Number)):
		return nil // a table may refuse an unusual key, any when it is full, and a number that is too old
	case r.Error != "":
		return p.refused(r)
	case r.First:
		p.firsts++
	}
	p.model.SetTime(r.from)
	var v *partlaw.Violation
	if p.Dedupe.Window > 0 {
		v = p.model.ClaimNumber(call.Scope.Value, call.Number, r.First, r.to-r.from)
	} else {
		v = p.model.Claim(keyOf(call), r.First, r.to-r.from)
	}
	p.noteAge(p.model.Aged)
	if v != nil && r.First {
		p.wrong = "first"
	} else if v != nil {
		p.wrong = "!first"
	}
	return v
}

// race has every thread claim the same keys. Variant 1 gives them new scopes, and variant 2 takes keys that have just expired.
func (p *dedupePlayer) race(n int, variant int64) {
	if capacity := p.Dedupe.Capacity; capacity > 0 && p.Dedupe.EvictsAny {
		n = 1
	} else if capacity > 0 {
		n = min(n, capacity)
	}
	n = min(n, cmp.Or(p.Dedupe.Window, n))
	style := uint8(consecutiveKeys)
	if variant == 1 {
		style = scopedKeys
	}
	claims := make([]Call, n)
	for i := range claims {
		claims[i] = p.newKeyCall(style)
	}
	expired := variant == 2 && p.advances() && (p.Dedupe.Capacity == 0 || p.Dedupe.ForgetsAfter > 0)
	if expired {
		p.do(p.judge, claims...)
		p.play(advance(max(p.Dedupe.Retention, p.Dedupe.ForgetsAfter) + time.Millisecond))
	}
	permitted := mustSucceed
	if capacity := p.Dedupe.Capacity; capacity > 0 && p.firsts+n >= capacity {
		permitted = mayRefuseAsAlone
	}
	byKey := map[string][]operation{}
	for _, op := range p.together([][]Call{claims, claims, claims, claims}, always(permitted)) {
		// Any error that is left is the refusal of a full table.
		if op.Error == "" {
			byKey[op.Text.Value] = append(byKey[op.Text.Value], op)
		}
	}
	for _, claim := range claims {
		history, winners := byKey[claim.Text.Value], 0
		for _, op := range history {
			if op.First {
				winners++
			}
		}
		// A key may have expired before the repeat of its claim.
		if p.Timed() && p.slept >= p.Dedupe.Retention && slices.ContainsFunc(history, func(op operation) bool { return op.repeated }) {
			continue
		}
		// A table may notice the expiry at any moment, or never.
		if expired && winners <= 1 {
			continue
		}
		if !linearizable(history, false, func(known bool, op operation) (bool, bool) { return true, op.First != known }) {
			expected := fmt.Sprintf("one claim of %q comes first, and no repeat ends before it", claim.Text.Value)
			p.fail(NotLinearizable.With(expected, fmt.Sprintf("%d came first", winners)))
		}
	}
}
