package generator

import (
	"math"
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// adorn gives a step the texts, counts and sizes that the swarm has turned on.
func (w *swarm) adorn(st Step, before []Step, r *rand.Rand) Step {
	st.Frame.Headers = slices.Clone(st.Frame.Headers)
	switch {
	case st.Doubtful:
		return st
	case session.Opens(st):
		if with(w.named, r) {
			session.Rename(&st, w.id(before, r))
		}
		if with(w.counted/8, r) {
			st.Again = max(0, vary.Count(r, 33<<r.IntN(3)-1)-1)
		}
	case st.Sends("ACK", "NACK"):
		if with(w.counted, r) {
			st.Again, st.Frame.Pick = max(0, vary.Count(r, mostOpen-1)-1), vary.Count(r, w.mostCount)
		}
	case st.Sends("SEND"):
		w.adornSend(&st, r)
	case st.Do == scenario.Leave && st.Of != scenario.Visitors:
		st.Argument = generate.OneOf(r, scenario.ByReset, scenario.ByReset, scenario.ByClosing, scenario.ByClosing, scenario.ByCutting)
	}
	if st.Sends("SEND", "SUBSCRIBE") && with(w.suffixed, r) {
		session.SetSuffix(&st, grammar.Suffix(r))
	}
	if mayAskReceipt(st) && !st.Unordered && with(w.receipts, r) {
		session.SetReceipt(&st, grammar.ID(r, w.Version))
	}
	if mayAskReceipt(st) && with(w.framed, r) && w.framing != "" && w.Frames(w.framing) {
		st.Packing.Framing, st.Packing.Position = w.framing, uint8(r.Uint32())
	}
	return st
}

// amount returns a count or a size. What goes wrong above some limit does so at the largest too, which is therefore the likeliest. A few
// steps of a session are enough for that, and they take most of its time.
func (w *swarm) amount(most int, r *rand.Rand) int {
	if w.heavy == 0 {
		return vary.Count(r, int(math.Sqrt(float64(most))))
	}
	w.heavy--
	if r.IntN(3) == 0 {
		return most
	}
	return max(vary.Count(r, most), vary.Count(r, most))
}

// id returns one that is now and then much like an earlier one, or the same.
func (w *swarm) id(before []Step, r *rand.Rand) string {
	var drawn []string
	for _, st := range before {
		if session.Opens(st) && (st.Capture != "" || !session.IsPlainID(session.ID(st))) {
			drawn = append(drawn, session.ID(st))
		}
	}
	if drawn != nil && r.IntN(3) == 0 {
		return grammar.Similar(r, generate.OneOf(r, drawn...))
	}
	return grammar.ID(r, w.Version)
}

func (w *swarm) adornSend(st *Step, r *rand.Rand) {
	if with(w.headers, r) {
		if r.IntN(2) == 0 {
			session.Tag(st)
		}
		n, headers := r.IntN(4), session.UserHeaders(*st)
		if with(w.counted/2, r) {
			n = vary.Count(r, 33)
		}
		for range n {
			headers = append(headers, w.header(r))
		}
		session.SetUserHeaders(st, headers)
	}
	if with(w.bodies, r) {
		w.adornBody(st, r)
	}
	if with(w.sized, r) && !session.IsEmpty(*st) {
		session.SetSize(st, w.amount(w.largest, r))
	}
	if with(w.counted, r) {
		st.Again = max(0, w.amount(w.mostCount, r)-1)
	}
}

func (w *swarm) adornBody(st *Step, r *rand.Rand) {
	if st.Frame.Remove("content-type"); r.IntN(3) == 0 {
		st.Frame.Set("content-type", scenario.Literal(session.MadeUpType))
	}
	session.SetUncounted(st, r.IntN(3) == 0)
	switch empty, n := r.IntN(10) == 0, r.IntN(4); {
	case empty:
		st.Frame.Body = scenario.Literal("")
	case n == 0:
		session.SetText(st, generate.OneOf(r, grammar.KindsOf(grammar.BodyKinds, w.Version, w.Binary)...).Text)
	default:
		session.SetText(st, grammar.Body(r, w.Binary))
	}
}

func (w *swarm) header(r *rand.Rand) scenario.Header {
	name := ""
	if r.IntN(2) == 0 {
		name = grammar.Name(r, w.Version)
	}
	value := grammar.Value(r, w.Version, 4<<10+1)
	if r.IntN(4) == 0 {
		value = generate.OneOf(r, grammar.KindsOf(grammar.HeaderKinds, w.Version, false)...).Text
	}
	return session.Header(name, value)
}

// withoutPrecautions has some sessions rely on the default ack mode, some repeat a header, and some ask for a receipt of the commands
// that gave the probe none.
func withoutPrecautions(steps []Step, unreceipted map[string]bool, r *rand.Rand) []Step {
	defaults, insists, repeats := r.IntN(3) == 0, r.IntN(4) == 0, r.IntN(12) == 0
	return session.Edit(steps, func(st *Step) {
		if defaults && session.Mode(*st) == "auto" {
			st.Frame.Remove("ack")
		}
		if repeats && st.Sends("SEND") && session.UserHeaders(*st) == nil {
			session.Repeat(st)
		}
		if insists && unreceipted[st.Frame.Command] {
			session.MarkReceipt(st, scenario.NameAlways, true)
		}
	})
}
