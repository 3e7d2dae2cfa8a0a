package parts

import (
	"fmt"
	"slices"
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
	firsts int     // claims that were taken for new, so that the table has at most as many keys
}

func newDedupePlayer(s *session) player {
	p := &dedupePlayer{session: s, model: dedupemodel.New(s.Dedupe)}
	s.reached = p.model.Reached
	return p
}

func (p *dedupePlayer) play(step Step) {
	switch step.Op {
	case stepClaim:
		p.do(p.judge, p.claimCall(literal(step.Scope), literal(step.ID)))
	case stepFill:
		p.repeat(p.judge, step.N, func(int) Call { return p.newKeyCall(uint8(step.At)) })
	case stepAgain:
		from := max(0, len(p.styles)-1-int(step.At))
		p.repeat(p.judge, min(step.N, len(p.styles)-from), func(i int) Call { return p.keyCall(from + i) })
	case stepAdvance:
		p.do(p.judge, Call{Method: Advance, Number: uint64(step.At)})
	case stepReopen:
		p.do(p.judge, Call{Method: Reopen})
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
	return p.keyCall(len(p.styles) - 1)
}

func (p *dedupePlayer) keyCall(index int) Call {
	scope, n := literal("p"), uint64(index+1)
	switch p.styles[index] {
	case scatteredKeys:
		n *= 42_470_972_311 // the products stay exact in JavaScript
	case scopedKeys:
		scope = numbered("p", n)
	}
	return p.claimCall(scope, numbered("k", n))
}

func (p *dedupePlayer) judge(call Call, r Result) *partlaw.Violation {
	if call.Method != Claim || r.Error != "" {
		p.model.Advance(r.took)
	}
	switch {
	case r.Error != "" && call.Method == Claim && (call.Text.prefix == 0 || p.model.Full()):
		return nil // a table may refuse an unusual key, or any when it is full
	case r.Error != "":
		return p.refused(r)
	case call.Method == Advance:
		p.model.Advance(time.Duration(call.Number) * time.Millisecond)
		return nil
	case call.Method == Reopen:
		p.model.Reopen()
		return nil
	}
	if r.First {
		p.firsts++
	}
	v := p.model.Claim(dedupemodel.Key{Scope: call.Scope.Value, ID: call.Text.Value}, r.First, r.took)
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
	style := uint8(consecutiveKeys)
	if variant == 1 {
		style = scopedKeys
	}
	claims := make([]Call, n)
	for i := range claims {
		claims[i] = p.newKeyCall(style)
	}
	expired := variant == 2 && p.Timed() && (p.Dedupe.Capacity == 0 || p.Dedupe.ForgetsAfter > 0)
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
