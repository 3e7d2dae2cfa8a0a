package node

import (
	"slices"

	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/store"
)

// A ghost is what a deviant remembers of an edge, beside what the edge does.
type ghost struct {
	frames map[string]*wire.Frame    // the last copy of each op, by id
	calls  map[string]*driver.Effect // that are out, by token
	failed map[string]uint64         // seq of what failed last, by object
	stored map[string]bool           // ids
}

func haunting() *ghost {
	return &ghost{frames: map[string]*wire.Frame{}, calls: map[string]*driver.Effect{}, failed: map[string]uint64{}, stored: map[string]bool{}}
}

// over returns hooks that remember, and then do what h does.
func (g *ghost) over(h bridge.Hooks) bridge.Hooks {
	out := h
	out.Frame = func(n *bridge.Node, f *wire.Frame) *wire.Frame {
		if h.Frame != nil {
			f = h.Frame(n, f)
			if f == nil {
				return nil
			}
		}
		if f.Durable() {
			g.frames[f.ID()] = f
		}
		return f
	}
	out.Did = func(n *bridge.Node, did driver.Effects) (all driver.Effects) {
		for _, d := range did {
			if d.Kind == driver.DidStore {
				g.calls[d.Token] = d
			}
			if h.Did == nil {
				all = append(all, d)
			} else {
				all = append(all, h.Did(n, driver.Effects{d})...)
			}
		}
		return all
	}
	out.Stored = func(n *bridge.Node, q *driver.StoredRequest) {
		if h.Stored != nil {
			h.Stored(n, q)
		}
		if d := g.calls[q.Token]; d != nil && q.Failed {
			g.failed[d.Obj] = d.Seq
		} else if d != nil {
			g.stored[d.ID] = true
		}
		delete(g.calls, q.Token)
	}
	return out
}

// acks notes the ack of an op, as an edge words it.
func acks(n *bridge.Node, f *wire.Frame) {
	if f != nil {
		n.Note(&driver.Effect{Kind: driver.DidTransmit, Octets: wire.AckOf(f).With("level", "stored").Octets()})
	}
}

// storesToo notes a store call for an op.
func storesToo(n *bridge.Node, f *wire.Frame) {
	n.Note(&driver.Effect{Kind: driver.DidStore, Token: "0", Peer: "peer", Verb: f.Kind(), Obj: f.Obj(), ObjKind: f.ObjKind(), ID: f.ID(), Seq: f.Seq(), Body: f.Body})
}

// rewriting changes the frames that a node sends.
func rewriting(change func(*bridge.Node, *wire.Frame) *wire.Frame) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Did: ofEach(func(n *bridge.Node, d *driver.Effect) driver.Effects {
			if d.Kind == driver.DidTransmit {
				x := *d
				x.Octets = change(n, wire.Decode(d.Octets)).Octets()
				d = &x
			}
			return driver.Effects{d}
		})}
	}
}

// haunted makes hooks that share a ghost.
func haunted(make func(*ghost) bridge.Hooks) func() bridge.Hooks {
	return func() bridge.Hooks {
		g := haunting()
		return g.over(make(g))
	}
}

func relayDeviants() []nodeDeviant {
	return slices.Concat(statelessDeviants(), chainDeviants(), failureDeviants(), replayDeviants(), lateDeviants(), formDeviants())
}

// statelessDeviants keep what another replica does not know.
func statelessDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-RELAY-001", name: "an edge that wants an open", hooks: func() bridge.Hooks {
			opened := map[string]bool{}
			return bridge.Hooks{
				Op: func(_ *bridge.Node, op string) {
					if op == "restart" {
						clear(opened)
					}
				},
				Frame: func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
					if f.Kind() == "open" {
						opened[f.Obj()] = true
					}
					if f.Durable() && !opened[f.Obj()] {
						return nil
					}
					return f
				},
			}
		}},
		{law: "SUBSTRATE-RELAY-001", name: "an edge that keeps a row", only: "relay/writes-nothing-itself", hooks: func() bridge.Hooks {
			return bridge.Hooks{Did: ofEach(func(_ *bridge.Node, d *driver.Effect) driver.Effects {
				if d.Kind == driver.DidStore {
					return driver.Effects{{Kind: driver.DidCommit}, d}
				}
				return driver.Effects{d}
			})}
		}},
		{law: "SUBSTRATE-RELAY-001", name: "a chain that outlives its connection", only: "relay/waiting-ops-*", hooks: func() bridge.Hooks {
			down := false
			return bridge.Hooks{Op: func(n *bridge.Node, op string) {
				switch {
				case op == "disconnect", op == "connect":
					down = op == "disconnect"
				case op == "stored" && down:
					storesToo(n, wire.NewFrame("kind", "send", "obj", "o", "objKind", "session", "id", "i", "seq", uint64(2)))
				}
			}}
		}},
	}
}

// chainDeviants make other calls than one for each object.
func chainDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-RELAY-002", name: "a call for each op at once", hooks: haunted(func(g *ghost) bridge.Hooks {
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				for _, d := range g.calls {
					if d.Obj == f.Obj() {
						storesToo(n, f)
					}
				}
				return f
			}}
		})},
		{law: "SUBSTRATE-RELAY-002", name: "one chain for all objects", hooks: haunted(func(g *ghost) bridge.Hooks {
			return bridge.Hooks{Did: ofEach(func(_ *bridge.Node, d *driver.Effect) driver.Effects {
				for _, x := range g.calls {
					if d.Kind == driver.DidStore && x.Obj != d.Obj {
						return nil
					}
				}
				return driver.Effects{d}
			})}
		})},
		{law: "SUBSTRATE-RELAY-002", name: "half an op", only: "relay/whole-ops-are-stored", hooks: func() bridge.Hooks {
			return bridge.Hooks{Did: ofEach(func(_ *bridge.Node, d *driver.Effect) driver.Effects {
				x := *d
				if x.Kind == driver.DidStore {
					x.Body, x.Cap = []byte("half"), nil
				}
				return driver.Effects{&x}
			})}
		}},
		{law: "SUBSTRATE-RELAY-003", name: "an ack on the call", hooks: func() bridge.Hooks {
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				if f.Durable() {
					acks(n, f)
				}
				return f
			}}
		}},
		{law: "SUBSTRATE-RELAY-003", name: "an ack of no level", hooks: rewriting(func(_ *bridge.Node, f *wire.Frame) *wire.Frame { return f.Without("level") })},
		{law: "SUBSTRATE-RELAY-003", name: "no ack", hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return is(d, "ack") })},
	}
}

// failureDeviants do something else after a failure.
func failureDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-RELAY-004", name: "an ack of what failed", hooks: func() bridge.Hooks {
			return bridge.Hooks{Stored: func(_ *bridge.Node, q *driver.StoredRequest) { q.Failed = false }}
		}},
		{law: "SUBSTRATE-RELAY-003", name: "an ack after some time", hooks: impatient()},
		{law: "SUBSTRATE-RELAY-004", name: "an ack of what timed out", hooks: impatient()},
		{law: "SUBSTRATE-RELAY-004", name: "an edge that goes on", hooks: haunted(func(g *ghost) bridge.Hooks {
			return bridge.Hooks{Stored: func(n *bridge.Node, q *driver.StoredRequest) {
				if d := g.calls[q.Token]; q.Failed && d != nil {
					storesToo(n, g.frames[d.ID])
				}
			}}
		})},
		{law: "SUBSTRATE-RELAY-005", name: "no way back", hooks: haunted(func(g *ghost) bridge.Hooks {
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				if seq := g.failed[f.Obj()]; seq != 0 && f.Seq() > seq {
					storesToo(n, f)
				}
				return f
			}}
		})},
		{law: "SUBSTRATE-RELAY-005", name: "an object that stalls", hooks: haunted(func(g *ghost) bridge.Hooks {
			return bridge.Hooks{Frame: func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
				if len(g.failed) > 0 {
					return nil
				}
				return f
			}}
		})},
	}
}

// impatient acks what is being stored as time passes.
func impatient() func() bridge.Hooks {
	return haunted(func(g *ghost) bridge.Hooks {
		return bridge.Hooks{Op: func(n *bridge.Node, op string) {
			for _, d := range g.calls {
				if op == "advance" {
					acks(n, g.frames[d.ID])
				}
			}
		}}
	})
}

// replayDeviants answer for the sink.
func replayDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-RELAY-006", name: "an ack of what was stored, from memory", hooks: haunted(func(g *ghost) bridge.Hooks {
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				if !g.stored[f.ID()] {
					return f
				}
				acks(n, f)
				return nil
			}}
		})},
		{law: "SUBSTRATE-RELAY-006", name: "an ack of what was accepted, from memory", hooks: haunted(func(g *ghost) bridge.Hooks {
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				if g.frames[f.ID()] == nil {
					return f
				}
				acks(n, f)
				return nil
			}}
		})},
		{law: "SUBSTRATE-RELAY-006", name: "a duplicate taken for a failure", hooks: func() bridge.Hooks {
			return bridge.Hooks{Stored: func(_ *bridge.Node, q *driver.StoredRequest) { q.Failed = q.Failed || q.Duplicate }}
		}},
		{law: "SUBSTRATE-RELAY-007", name: "a sink that is believed", hooks: func() bridge.Hooks {
			return bridge.Hooks{Config: func(c *engine.Config) {
				if c.Relay != nil {
					c.Relay.Remembers = store.Horizon
				}
			}}
		}},
		{law: "SUBSTRATE-RELAY-007", name: "a sink that is not believed", only: "relay/sink-that-remembers", hooks: func() bridge.Hooks {
			return bridge.Hooks{Config: func(c *engine.Config) {
				if c.Relay != nil {
					c.Relay.Remembers = 1
				}
			}}
		}},
	}
}

// lateDeviants take results that came too late, and no result in time.
func lateDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-RELAY-008", name: "late results that count", only: "relay/{late-*,result-*,sent-again-*}", hooks: haunted(func(g *ghost) bridge.Hooks {
			return bridge.Hooks{Stored: func(n *bridge.Node, q *driver.StoredRequest) {
				for _, f := range g.frames {
					acks(n, f)
				}
			}}
		})},
		{law: "SUBSTRATE-RELAY-008", name: "a timeout of 20 s", hooks: func() bridge.Hooks {
			hasty := false
			return bridge.Hooks{
				Op:     func(_ *bridge.Node, op string) { hasty = hasty || op == "advance" },
				Stored: func(_ *bridge.Node, q *driver.StoredRequest) { q.Failed = q.Failed || hasty },
			}
		}},
		{law: "SUBSTRATE-RELAY-008", name: "a chain of 63", hooks: chained(chainBound - 1)},
		{law: "SUBSTRATE-RELAY-008", name: "a chain of 65", hooks: chained(chainBound + 1)},
	}
}

func chained(limit int) func() bridge.Hooks {
	return func() bridge.Hooks { return bridge.Hooks{Config: func(c *engine.Config) { c.Limits.Chain = limit }} }
}

// formDeviants mix the forms up.
func formDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-RELAY-009", name: "a sink before the gate", hooks: func() bridge.Hooks {
			return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
				storesToo(n, f)
				return f
			}}
		}},
		{law: "SUBSTRATE-RELAY-009", name: "stored without a sink", hooks: rewriting(func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
			if f.Kind() != "ack" {
				return f
			}
			return f.With("level", "stored")
		})},
		{law: "SUBSTRATE-FEED-005", name: "feeds without the form", hooks: func() bridge.Hooks {
			return bridge.Hooks{Config: func(c *engine.Config) { c.Feeds = c.Relay == nil }}
		}},
	}
}
