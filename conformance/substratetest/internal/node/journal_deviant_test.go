package node

import (
	"os"
	"slices"
	"time"

	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/store"
)

// A lyingStore is a journal that does not do what it says.
type lyingStore struct {
	store.Store
	apply func(s store.Store, peer string, b *store.Batch) error
	load  func(*store.State)
}

// Apply implements [store.Store].
func (s *lyingStore) Apply(peer string, b *store.Batch) error {
	if s.apply == nil {
		return s.Store.Apply(peer, b)
	}
	return s.apply(s.Store, peer, b)
}

// Load implements [store.Store].
func (s *lyingStore) Load(peer string) (*store.State, error) {
	state, err := s.Store.Load(peer)
	if err == nil && s.load != nil {
		s.load(state)
	}
	return state, err
}

// lying makes hooks of a store that lies.
func lying(s lyingStore) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Store: func(_ *bridge.Node, real store.Store) store.Store {
			one := s
			one.Store = real
			return &one
		}}
	}
}

// before makes hooks that do something before certain operations.
func before(do func(*bridge.Node), ops ...string) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Op: func(n *bridge.Node, op string) {
			if n.Request.Form == driver.FormJournal && slices.Contains(ops, op) {
				do(n)
			}
		}}
	}
}

func journalDeviants() []nodeDeviant {
	return slices.Concat(writeDeviants(), freeDeviants(), reloadDeviants(), ownerDeviants())
}

// writeDeviants write late, or not, or say so.
func writeDeviants() []nodeDeviant {
	willing := before(func(n *bridge.Node) { n.Seen.Refusal.Times = 0 }, "open", "send", "respond")
	return []nodeDeviant{
		{law: "SUBSTRATE-JOURNAL-001", name: "nothing is written", hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Kind == driver.DidCommit })},
		{law: "SUBSTRATE-JOURNAL-001", name: "what is written need not last", hooks: func() bridge.Hooks {
			return bridge.Hooks{Did: ofEach(func(_ *bridge.Node, d *driver.Effect) driver.Effects {
				x := *d
				x.Durable = false
				return driver.Effects{&x}
			})}
		}},
		{law: "SUBSTRATE-JOURNAL-001", name: "rows stay in memory", hooks: lying(lyingStore{apply: func(s store.Store, peer string, b *store.Batch) error {
			b.Rows = nil
			return s.Apply(peer, b)
		}})},
		{law: "SUBSTRATE-JOURNAL-002", name: "a put taken for all of it", hooks: lying(lyingStore{apply: func(s store.Store, peer string, b *store.Batch) error {
			_ = s.Apply(peer, b)
			return nil
		}})},
		{law: "SUBSTRATE-JOURNAL-003", name: "a refusal that nobody hears of", hooks: willing},
		{law: "SUBSTRATE-JOURNAL-003", name: "a quota that is not kept", only: "journal/quota", hooks: lying(lyingStore{apply: func(s store.Store, peer string, b *store.Batch) error {
			_ = s.Apply(peer, b)
			return nil
		}})},
		{law: "SUBSTRATE-JOURNAL-004", name: "a row that is left", hooks: lying(lyingStore{apply: func(s store.Store, peer string, b *store.Batch) error {
			err := s.Apply(peer, b)
			if err != nil {
				_ = s.Apply(peer, b)
			}
			return err
		}})},
		{law: "SUBSTRATE-JOURNAL-004", name: "a seq that is burnt", hooks: rewriting(func(n *bridge.Node, f *wire.Frame) *wire.Frame {
			if !f.Durable() || f.Has("prev") {
				return f
			}
			return f.With("seq", f.Seq()+uint64(n.Seen.Refusal.Refused))
		})},
		{law: "SUBSTRATE-JOURNAL-004", name: "counted and not queued", only: "journal/refused-without-a-trace", hooks: before(func(n *bridge.Node) {
			n.Seen.Got.Measures = append(n.Seen.Got.Measures, driver.Measurement{Name: "substrate.ops.enqueued", As: "count", Value: 1})
		}, "refuse", "send")},
	}
}

// freeDeviants free rows otherwise.
func freeDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-JOURNAL-005", name: "any ack will do", hooks: func() bridge.Hooks {
			last := map[string]*wire.Frame{}
			return bridge.Hooks{
				Did: ofEach(func(_ *bridge.Node, d *driver.Effect) driver.Effects {
					if f := wire.Decode(d.Octets); d.Kind == driver.DidTransmit && f.Durable() {
						last[f.Obj()] = f
					}
					return driver.Effects{d}
				}),
				Frame: func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
					if sent := last[f.Obj()]; sent != nil && f.Kind() == "ack" {
						return wire.AckOf(sent)
					}
					return f
				},
			}
		}},
		{law: "SUBSTRATE-JOURNAL-005", name: "no ack will do", only: "journal/{freed,deletion,crash}-*", hooks: func() bridge.Hooks {
			sent := map[string]int{}
			return bridge.Hooks{Frame: func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
				if f.Kind() == "ack" {
					sent[f.Obj()]++
					if sent[f.Obj()] > 1 {
						return nil
					}
				}
				return f
			}}
		}},
		{law: "SUBSTRATE-JOURNAL-005", name: "deletions that are never written", hooks: lying(lyingStore{apply: func(s store.Store, peer string, b *store.Batch) error {
			b.DropRows = nil
			return s.Apply(peer, b)
		}})},
	}
}

// reloadDeviants come back otherwise.
func reloadDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-JOURNAL-006", name: "no row comes back", hooks: lying(lyingStore{load: func(s *store.State) { s.Rows = nil }})},
		{law: "SUBSTRATE-JOURNAL-006", name: "rows come back under other ids", hooks: lying(lyingStore{load: func(s *store.State) {
			for i := range s.Rows {
				s.Rows[i].ID = "another-" + s.Rows[i].ID[:1]
			}
		}})},
		{law: "SUBSTRATE-JOURNAL-006", name: "the last write is cut off with the torn one", hooks: before(func(n *bridge.Node) { n.Disk.Log.Made = n.Disk.Log.Before }, "restart")},
		{law: "SUBSTRATE-JOURNAL-006", name: "seqs begin anew", only: "journal/reload-with-0-*", hooks: lying(lyingStore{load: func(s *store.State) { s.Counters = nil }})},
		{law: "SUBSTRATE-OUTBOX-008", name: "no row expires", only: "journal/reload-after-the-horizon", hooks: lying(lyingStore{load: func(s *store.State) {
			for i := range s.Rows {
				s.Rows[i].FirstSent = time.Time{}
			}
		}})},
	}
}

// ownerDeviants accept queues, and share journals.
func ownerDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-JOURNAL-007", name: "queues for the host", hooks: func() bridge.Hooks {
			return bridge.Hooks{Config: func(c *engine.Config) { c.Journal = false }}
		}},
		{law: "SUBSTRATE-JOURNAL-007", name: "queues that are accepted all the same", hooks: before(func(n *bridge.Node) {
			for _, d := range n.Given {
				_ = n.Engine.Accept(n.Now, d)
			}
			n.Commit()
		}, "accept")},
		{law: "SUBSTRATE-JOURNAL-008", name: "a lock that holds nobody", hooks: before(func(n *bridge.Node) { _ = os.Remove(n.Disk.Path + ".lock") }, "disconnect", "connect", "send")},
		{law: "SUBSTRATE-JOURNAL-008", name: "one journal for all", hooks: func() bridge.Hooks {
			all := store.NewMemory()
			return bridge.Hooks{Store: func(n *bridge.Node, _ store.Store) store.Store {
				n.Disk.Store = all
				return all
			}}
		}},
	}
}
