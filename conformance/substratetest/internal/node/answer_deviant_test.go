package node

import (
	"slices"

	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/impl/substrate/store"
)

// answerDeviants are those that break a law about answers, participants and inboxes of hosts.
func answerDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-ANSWER-001", name: "each answer settles", only: "answer/first-decides-for-good", hooks: func() bridge.Hooks {
			var last *driver.Effect
			return bridge.Hooks{Did: func(_ *bridge.Node, did driver.Effects) driver.Effects {
				if settled := did.Of(driver.DidSettle); len(settled) > 0 {
					last = settled[0]
				} else if last != nil && slices.ContainsFunc(did, func(d *driver.Effect) bool { return is(d, "ack") }) {
					did = append(did, last)
				}
				return did
			}}
		}},
		{
			law: "SUBSTRATE-ANSWER-004", name: "an answer frees nothing", only: "answer/frees-its-own-op",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return is(d, "send") }),
		},
		{
			law: "SUBSTRATE-OBJ-002", name: "the peer takes no part", only: "object/participants", hooks: crooked(func(*bridge.Node) *crookedStore {
				return &crookedStore{apply: func(s store.Store, peer string, b *store.Batch) error {
					for i := range b.Objects {
						b.Objects[i].Participants = b.Objects[i].Participants[:1]
					}
					return s.Apply(peer, b)
				}}
			}),
		},
		{
			law: "SUBSTRATE-OBJ-008", name: "rows are handed over too", only: "object/durable-inbox", hooks: changing(func(_ *bridge.Node, d *driver.Effect) *driver.Effect {
				if d.Kind == driver.DidArrive {
					c := *d
					c.Kind = driver.DidDeliver
					return &c
				}
				return d
			}),
		},
	}
}
