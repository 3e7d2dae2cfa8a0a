- name: duplicate-is-not-acked
  file: impl/substrate/engine/ledger.go
  find: |-
    Verb: f.Kind, ID: f.ID})
    	}
    	e.ack(f, "")
  replace: |-
    Verb: f.Kind, ID: f.ID})
    	}
  breaks: [SUBSTRATE-DEDUPE-001, DELIVERY-RESUME-001]

- name: duplicate-is-acked-twice
  file: impl/substrate/engine/ledger.go
  find: |-
    Verb: f.Kind, ID: f.ID})
    	}
    	e.ack(f, "")
  replace: |-
    Verb: f.Kind, ID: f.ID})
    	}
    	e.ack(f, "")
    	e.ack(f, "")
  breaks: [SUBSTRATE-DEDUPE-001]

- name: ledger-is-not-asked
  file: impl/substrate/engine/receive.go
  find: |-
    // SUBSTRATE-STORE-008
    		e.bounce(now, f, wire.StoreUnavailable, true)
    	case known:
  replace: |-
    // SUBSTRATE-STORE-008
    		e.bounce(now, f, wire.StoreUnavailable, true)
    	case known && e.now.IsZero():
  breaks: [SUBSTRATE-DEDUPE-001, SUBSTRATE-DEDUPE-004, SUBSTRATE-DEDUPE-005]

- name: ledger-knows-ids-in-any-case
  file: impl/substrate/engine/ledger.go
  find: 'func keyOf(f *wire.Frame) store.Key { return store.Key{Class: classOf(f.Kind), ID: f.ID} }'
  replace: |-
    func keyOf(f *wire.Frame) store.Key {
    	id := []byte(f.ID)
    	for i, c := range id {
    		if 'A' <= c && c <= 'Z' {
    			id[i] = c + 'a' - 'A'
    		}
    	}
    	return store.Key{Class: classOf(f.Kind), ID: string(id)}
    }
  breaks: [SUBSTRATE-DEDUPE-001]

- name: ledger-is-lost-on-a-restart
  file: impl/substrate/store/memory.go
  find: 's := &State{Epoch: p.epoch, LastN: p.lastN}'
  replace: |-
    clear(p.entries)
    	s := &State{Epoch: p.epoch, LastN: p.lastN}
  breaks: [SUBSTRATE-DEDUPE-001, SUBSTRATE-DEDUPE-002]

- name: ledger-forgets-what-was-handled
  file: impl/substrate/store/memory.go
  find: |-
    delete(p.inbound, n)
    	list
  replace: |-
    delete(p.inbound, n)
    	delete(p.entries, Key{in.Class, in.ID})
    	list
  breaks: [SUBSTRATE-DEDUPE-002]

- name: ledger-goes-with-the-connection
  file: impl/substrate/engine/resend.go
  find: 'e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true'
  replace: |-
    _, _ = e.cfg.Store.Expire(e.cfg.Remote, wall(now).Add(time.Hour), 1<<30)
    	e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true
  breaks: [SUBSTRATE-DEDUPE-002, SUBSTRATE-DEDUPE-005]

- name: ledger-forgets-with-the-close-of-the-object
  file: impl/substrate/store/memory.go
  find: 'p.objects[o.Obj] = o'
  replace: |-
    p.objects[o.Obj] = o
    		for k, x := range p.entries {
    			if x.Obj == o.Obj && !o.Ended.IsZero() {
    				delete(p.entries, k)
    			}
    		}
  breaks: [SUBSTRATE-DEDUPE-004]

- name: object-is-looked-up-before-the-ledger
  file: impl/substrate/engine/receive.go
  find: |-
    // SUBSTRATE-STORE-008
    		e.bounce(now, f, wire.StoreUnavailable, true)
    	case known:
  replace: |-
    // SUBSTRATE-STORE-008
    		e.bounce(now, f, wire.StoreUnavailable, true)
    	case known && e.refuses(e.find(f.Obj), f) == "":
  breaks: [SUBSTRATE-DEDUPE-004]

- name: tombstone-is-looked-up-before-the-ledger
  file: impl/substrate/engine/receive.go
  find: |-
    // SUBSTRATE-STORE-008
    		e.bounce(now, f, wire.StoreUnavailable, true)
    	case known:
  replace: |-
    // SUBSTRATE-STORE-008
    		e.bounce(now, f, wire.StoreUnavailable, true)
    	case known && e.tombs.find(now, keyOf(f)) == nil:
  breaks: [SUBSTRATE-DEDUPE-004]

- name: ledger-is-that-of-the-object
  file: impl/substrate/engine/receive.go
  find: |-
    // SUBSTRATE-STORE-008
    		e.bounce(now, f, wire.StoreUnavailable, true)
    	case known:
  replace: |-
    // SUBSTRATE-STORE-008
    		e.bounce(now, f, wire.StoreUnavailable, true)
    	case known && x.Obj == f.Obj:
  breaks: [SUBSTRATE-DEDUPE-005]

- name: ledger-is-that-of-all-peers
  file: impl/substrate/store/memory.go
  find: 'e, ok := p.entries[key]'
  replace: |-
    e, ok := p.entries[key]
    	for _, q := range m.peers {
    		if x, there := q.entries[key]; there {
    			e, ok = x, true
    		}
    	}
  breaks: [SUBSTRATE-DEDUPE-005]

- name: duplicate-on-another-object-moves-its-frontier
  file: impl/substrate/engine/ledger.go
  find: '// SUBSTRATE-OBSERVE-007'
  replace: |-
    if o := e.find(f.Obj); o != nil && o.seq.next == f.Seq {
    		e.touch(o).seq.next++
    	}
    	// SUBSTRATE-OBSERVE-007
  breaks: [SUBSTRATE-DEDUPE-005]

- name: inbox-row-is-not-part-of-the-commit
  file: impl/substrate/engine/handover.go
  find: |-
    e.batch.Inbound = append(e.batch.Inbound, x.Inbound)
    		e.batch.Durable = true
  replace: |-
    e.batch.Durable = true
  breaks: [SUBSTRATE-DEDUPE-007, SUBSTRATE-DEDUPE-008]

- name: inbox-row-is-written-when-it-is-handed-over
  file: impl/substrate/engine/handover.go
  find: |-
    e.batch.Inbound = append(e.batch.Inbound, x.Inbound)
    		e.batch.Durable = true
  replace: |-
    if !s.in.handed {
    			e.batch.Inbound = append(e.batch.Inbound, x.Inbound)
    		}
    		e.batch.Durable = true
  breaks: [SUBSTRATE-DEDUPE-007]

- name: ledger-row-is-not-part-of-the-commit
  file: impl/substrate/engine/ledger.go
  find: |-
    e.batch.Entries = append(e.batch.Entries, x)
    	e.batch.Durable = true
  replace: |-
    e.batch.Durable = true
  breaks: [SUBSTRATE-DEDUPE-007]

- name: handover-is-marked-before-the-handler
  file: impl/substrate/engine/handover.go
  find: 'e.emit(Deliver{x.delivery()})'
  replace: |-
    e.batch.DropInbound = append(e.batch.DropInbound, x.N)
    	e.emit(Deliver{x.delivery()})
  breaks: [SUBSTRATE-DEDUPE-008]

- name: restart-hands-nothing-over-again
  file: impl/substrate/engine/restore.go
  find: |-
    if o := e.find(x.Obj); o.in.queue[0].N == x.N {
  replace: |-
    if o := e.find(x.Obj); o.in.queue[0].N == x.N+1 {
  breaks: [SUBSTRATE-DEDUPE-008]

- name: restart-hands-over-the-latest-first
  file: impl/substrate/engine/restore.go
  find: 'o.in.queue = append(o.in.queue, &item{Inbound: x, redelivered: true})'
  replace: 'o.in.queue = append([]*item{{Inbound: x, redelivered: true}}, o.in.queue...)'
  breaks: [SUBSTRATE-DEDUPE-008]

- name: ledger-forgets-at-7-days-exactly
  file: impl/substrate/engine/object.go
  find: 'now.UnixMilli()-at.UnixMilli() > store.Horizon.Milliseconds()'
  replace: 'now.UnixMilli()-at.UnixMilli() >= store.Horizon.Milliseconds()'
  breaks: [SUBSTRATE-DEDUPE-003]

- name: ledger-remembers-a-second-longer
  file: impl/substrate/engine/object.go
  find: 'now.UnixMilli()-at.UnixMilli() > store.Horizon.Milliseconds()'
  replace: 'now.Unix()-at.Unix() > int64(store.Horizon.Seconds())'
  breaks: [SUBSTRATE-DEDUPE-003]

- name: ledger-forgets-after-6-days
  file: impl/substrate/store/store.go
  find: 'const Horizon = 7 * 24 * time.Hour'
  replace: 'const Horizon = 6 * 24 * time.Hour'
  breaks: [SUBSTRATE-DEDUPE-002, SUBSTRATE-DEDUPE-003]

- name: duplicate-refreshes-its-entry
  file: impl/substrate/engine/ledger.go
  find: '// SUBSTRATE-OBSERVE-007'
  replace: |-
    _, _ = e.cfg.Store.Expire(e.cfg.Remote, x.At.Add(time.Millisecond), 1<<30)
    	e.enter(e.now, f)
    	// SUBSTRATE-OBSERVE-007
  breaks: [SUBSTRATE-DEDUPE-003]

- name: clock-that-steps-back-expires
  file: impl/substrate/engine/object.go
  find: 'return !at.IsZero() && now.UnixMilli()'
  replace: 'return now.Before(at.Add(-time.Minute)) || !at.IsZero() && now.UnixMilli()'
  breaks: [SUBSTRATE-DEDUPE-003]

- name: restart-drops-the-inbox
  file: impl/substrate/engine/restore.go
  find: 'e.epoch, e.lastN = s.Epoch, s.LastN'
  replace: 'e.epoch, e.lastN, s.Inbound = s.Epoch, s.LastN, nil'
  breaks: [DELIVERY-LOSS-002]

- name: handled-op-stays-in-the-stored-inbox
  file: impl/substrate/engine/handover.go
  find: 'e.batch.DropInbound = append(e.batch.DropInbound, x.N)'
  replace: '_ = x.N'
  breaks: [DELIVERY-DUPLICATE-002]
