package node

import (
	"fmt"
	"maps"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// observeRunCases check, in random runs, that the metrics account for every op.
func observeRunCases() []conformance.Case {
	var out []conformance.Case
	for _, at := range []struct{ name, title string }{
		{"calm", "without failures"}, {"failing-store", "with a store that refuses now and then"}, {"restarts", "across restarts"},
	} {
		out = append(out, driver.Case("observe/conservation-"+at.name, "at every step of a drawn run each op is in the outbox or was counted out of it, "+at.title,
			suitedef.Laws("SUBSTRATE-OBSERVE-011", "SUBSTRATE-OBSERVE-012", "SUBSTRATE-OBSERVE-003", "SUBSTRATE-OBSERVE-004"), suitedef.Needs(driver.Signals, driver.Kept, driver.HostStore, driver.Refusing), func(t *driver.T) {
				r := &randomRun{n: t.Durable(), heads: map[string]*wire.Frame{}, depth: map[string]float64{}}
				for range 3 {
					r.objs = append(r.objs, r.n.Ours("session"))
				}
				r.settle()
				for i := range 150 {
					r.step(at.name)
					if !r.settle() {
						t.Note("step", "%d", i)
						return
					}
				}
				r.drain()
			}))
	}
	return out
}

// A randomRun is the state of one randomized test: a node, its objects, and the totals of its metrics.
type randomRun struct {
	n     *driver.Node
	objs  []*driver.Object
	heads map[string]*wire.Frame // the op or answer sent last, by object
	depth map[string]float64

	enqueued, acked, answered, purged float64
}

// did records the latest op or answer sent on each object.
func (r *randomRun) did(ds driver.Effects) {
	for _, f := range ds.Frames() {
		if f.Durable() {
			r.heads[f.Obj()] = f
		}
	}
}

// step performs a random action. mood names the scenario, which decides the faults.
func (r *randomRun) step(mood string) {
	n, rand := r.n, r.n.T.Rand()
	o := r.objs[rand.IntN(len(r.objs))]
	head := r.heads[o.Addr]
	if mood == "failing-store" && rand.IntN(4) == 0 {
		n.Refuse(rand.IntN(2), 1)
		defer n.Refuse(0, 0)
	}
	call := func(verb string) {
		c, refused := n.TryCall(verb, o.Addr, driver.CallRequest{Body: []byte("x"), ObjKind: map[bool]string{true: "session"}[verb == "open"]})
		if refused != nil {
			r.did(refused.Did)
		} else {
			r.did(c.Did)
		}
	}
	switch what := rand.IntN(12); {
	case what < 3:
		call("send")
	case what < 5:
		call("req")
	case what == 5:
		call("open")
	case what == 6 && rand.IntN(3) == 0:
		call("close")
	case what == 7 && mood == "restarts":
		r.did(n.Restart())
	case what == 7 || n.Conn == "":
		if n.Conn != "" {
			n.Disconnect()
		}
		r.did(n.Connect())
	case head == nil:
		r.did(n.Advance(int64(rand.IntN(20_000))))
	default:
		r.did(n.Gets(r.reply(o, head)))
	}
}

// reply returns a random reply of the peer to head.
func (r *randomRun) reply(o *driver.Object, head *wire.Frame) *wire.Frame {
	switch rand := r.n.T.Rand(); rand.IntN(8) {
	case 0:
		return wire.BounceOf(head, "app_error")
	case 1:
		return wire.BounceOf(head, "busy")
	case 2:
		return wire.AckOf(head.With("receipt", []byte("stale")))
	case 3:
		switch head.Kind() {
		case "req":
			return o.Answer("res", head, "!")
		case "open":
			return o.Answer("accept", head, "")
		}
	}
	return wire.AckOf(head)
}

// settle adds up the new measurements and reports whether the totals match the stored outbox.
func (r *randomRun) settle() bool {
	t, got := r.n.T, r.n.Signals()
	r.enqueued += got.Count("substrate.ops.enqueued")
	r.acked += got.Count("substrate.ops.acked")
	r.answered += got.Count("substrate.ops.answered")
	r.purged += got.Count("substrate.ops.purged")
	for _, m := range got.Measures {
		if m.Name == "substrate.outbox.depth" {
			r.depth[m.Labels["obj"]] = m.Value
		}
	}
	kept, sum := map[string]float64{}, 0.0
	for _, row := range r.n.Kept().Outbox {
		kept[row.Obj]++
	}
	shown := maps.Clone(r.depth)
	maps.DeleteFunc(shown, func(_ string, v float64) bool { return v == 0 })
	for _, v := range r.depth {
		sum += v
	}
	ok := t.Equal("SUBSTRATE-OBSERVE-004", "at every step the gauge is the row count in the store", kept, shown)
	seen := fmt.Sprintf("%v enqueued, %v acked, %v answered, %v purged, depth %v", r.enqueued, r.acked, r.answered, r.purged, sum)
	return t.Check(r.enqueued == r.acked+r.answered+r.purged+sum, "SUBSTRATE-OBSERVE-011",
		"at every step enqueued = acked + answered + purged + depth", "both sides of the equation are equal", seen) && ok
}

// drain acks everything, which empties the outbox.
func (r *randomRun) drain() {
	if r.n.Conn != "" {
		r.n.Disconnect()
	}
	r.did(r.n.Connect())
	for range 400 {
		heads := slices.Sorted(maps.Keys(r.heads))
		if len(heads) == 0 {
			break
		}
		f := r.heads[heads[0]]
		delete(r.heads, heads[0])
		r.did(r.n.Ack(f))
	}
	r.settle()
	for _, v := range r.depth {
		r.n.T.Equal("SUBSTRATE-OBSERVE-011", "depth = 0 after a fair run with a reachable peer", 0.0, v)
	}
}
