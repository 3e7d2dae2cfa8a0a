package storetest

import (
	"fmt"

	"github.com/assay/assay/impl/substrate/store"
)

// queued writes interleaved, out-of-order inbox rows for a queue and a session.
func queued(p *probe) *model {
	w := newTwin(p.load("p").Epoch)
	b := &store.Batch{Objects: []store.Object{{Obj: "q", Kind: "queue", State: "live", Queued: true}, {Obj: "s", Kind: "session", State: "live"}}}
	for _, n := range []uint64{4, 1, 10, 2, 9, 3} {
		obj := "q"
		if n%2 == 1 {
			obj = "s"
		}
		b.Inbound = append(b.Inbound, store.Inbound{N: n, Obj: obj, ID: fmt.Sprint(n), Class: store.Op, Kind: "send", Body: []byte{byte(n)}})
	}
	p.apply("p", b)
	w.apply(b)
	return w
}

func (p *probe) inboxes(doing string, w *model) {
	p.same("", "load "+doing+": inbox rows of queues that the host consumes are omitted", w.state(), p.load("p"))
	for _, obj := range []string{"q", "s", "none"} {
		for _, limit := range []int{-1, 0, 1, 2, 100} {
			p.same("", fmt.Sprintf("read the inbox of %s with limit %d %s", obj, limit, doing), w.inbox(obj, limit), p.inbox("p", obj, limit))
		}
		n, err := p.s.Depth("p", obj)
		p.must("count an inbox", err)
		p.same("", fmt.Sprintf("count the inbox of %s %s", obj, doing), len(w.inbox(obj, 0)), n)
	}
}

func checkInbox(p *probe) {
	w := queued(p)
	p.inboxes("after rows were written", w)
	for _, c := range []struct {
		doing string
		b     store.Batch
	}{
		{"after a row in the middle was dropped", store.Batch{DropInbound: []uint64{4}}},
		{"after that row was dropped again, along with one that never existed", store.Batch{DropInbound: []uint64{4, 77}}},
		{"after the queue stopped being consumed by the host", store.Batch{Objects: []store.Object{{Obj: "q", Kind: "queue", State: "live"}}}},
		{"after the record of the session ended", store.Batch{Objects: []store.Object{{Obj: "s", Kind: "session", State: "closed", Ended: base}}}},
		{"after all rows were dropped", store.Batch{DropInbound: []uint64{1, 2, 3, 9, 10}}},
	} {
		p.apply("p", &c.b)
		w.apply(&c.b)
		p.inboxes(c.doing, w)
	}
}

func checkInboxAfterReopen(p *probe) {
	w := queued(p)
	p.closeAndReopen()
	p.inboxes("after reopening", w)
	b := &store.Batch{DropInbound: []uint64{4}}
	p.apply("p", b)
	w.apply(b)
	p.closeAndReopen()
	p.inboxes("after a row was dropped and the store was reopened", w)
}

func checkLastN(p *probe) {
	p.apply("p", &store.Batch{Inbound: []store.Inbound{{N: 7, Obj: "o", ID: "7"}, {N: 5, Obj: "o", ID: "5"}}})
	p.same("", "load the highest N after 7 and 5", uint64(7), p.load("p").LastN)
	p.apply("p", &store.Batch{DropInbound: []uint64{5, 7}})
	p.same("", "load the highest N after its row was dropped", uint64(7), p.load("p").LastN)
	p.apply("p", &store.Batch{Inbound: []store.Inbound{{N: 8, Obj: "o", ID: "8"}}, DropInbound: []uint64{8}})
	p.same("", "load the highest N after a row was put and dropped in one batch", uint64(8), p.load("p").LastN)
	if p.reopen != nil {
		p.closeAndReopen()
		p.same("", "load the highest N after reopening", uint64(8), p.load("p").LastN)
	}
}
