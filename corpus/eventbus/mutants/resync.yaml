- name: resync-gap-of-one-is-missed
  file: impl/eventbus/subscribe.go
  find: 'case earliest > cursor+1:'
  replace: 'case earliest > cursor+2:'
  breaks: [EVENTBUS-RESYNC-001]

- name: resync-gap-where-there-is-none
  file: impl/eventbus/subscribe.go
  find: 'case earliest > cursor+1:'
  replace: 'case earliest >= cursor+1:'
  breaks: [EVENTBUS-RESYNC-001]

- name: resync-ring-evicted-counts-what-is-lost
  file: impl/eventbus/subscribe.go
  find: 's.mark(mark{at: start, frame: resync(ringEvicted, "", cursor, earliest)})'
  replace: |-
    data := object{}
    		data.text("reason", ringEvicted)
    		data.number("lastDeliveredId", cursor)
    		data.number("earliestAvailableId", earliest)
    		data.number("lost", earliest-cursor-1)
    		s.mark(mark{at: start, frame: data.frame(typeResync)})
  breaks: [EVENTBUS-RESYNC-002]

- name: resync-ring-evicted-names-the-first-lost
  file: impl/eventbus/subscribe.go
  find: 'resync(ringEvicted, "", cursor, earliest)'
  replace: 'resync(ringEvicted, "", cursor+1, earliest)'
  breaks: [EVENTBUS-RESYNC-002]

- name: resync-comes-behind-the-replay
  file: impl/eventbus/subscribe.go
  find: 's.mark(mark{at: start, frame: resync(ringEvicted'
  replace: 's.mark(mark{at: s.liveFrom, frame: resync(ringEvicted'
  breaks: [EVENTBUS-RESYNC-003]

- name: resync-comes-twice
  file: impl/eventbus/subscribe.go
  find: 's.mark(mark{at: start, frame: resync(ringEvicted, "", cursor, earliest)})'
  replace: |-
    s.mark(mark{at: start, frame: resync(ringEvicted, "", cursor, earliest)})
    		s.mark(mark{at: start, frame: resync(epochReset, "", cursor, earliest)})
  breaks: [EVENTBUS-RESYNC-003]

- name: resync-is-the-end
  file: impl/eventbus/subscribe.go
  find: 's.mark(mark{at: start, frame: resync(ringEvicted, "", cursor, earliest)})'
  replace: |-
    s.end = start
    		s.mark(mark{at: start, frame: resync(ringEvicted, "", cursor, earliest)})
  breaks: [EVENTBUS-RESYNC-004]

- name: resync-cursor-one-beyond-is-not-noticed
  file: impl/eventbus/subscribe.go
  find: 'case cursor >= next:'
  replace: 'case cursor > next:'
  breaks: [EVENTBUS-RESYNC-005]

- name: resync-cursor-at-the-end-is-taken-for-beyond
  file: impl/eventbus/subscribe.go
  find: 'case cursor >= next:'
  replace: 'case cursor >= max(next-1, 1):'
  breaks: [EVENTBUS-RESYNC-005, EVENTBUS-REPLAY-009]

- name: resync-epoch-reset-names-0-for-an-empty-ring
  file: impl/eventbus/subscribe.go
  find: 'empty, earliest := b.first > b.last, next'
  replace: 'empty, earliest := b.first > b.last, int64(0)'
  breaks: [EVENTBUS-RESYNC-006]

- name: resync-epoch-reset-replays-nothing
  file: impl/eventbus/subscribe.go
  find: 's.mark(mark{at: start, frame: resync(epochReset, "", cursor, earliest)})'
  replace: |-
    start = s.liveFrom
    		s.mark(mark{at: start, frame: resync(epochReset, "", cursor, earliest)})
  breaks: [EVENTBUS-RESYNC-007]

- name: resync-epochs-are-compared-by-length
  file: impl/eventbus/subscribe.go
  find: 'o.Epoch != b.epoch'
  replace: 'len(o.Epoch) != len(b.epoch)'
  breaks: [EVENTBUS-RESYNC-008]

- name: resync-epoch-mismatch-is-not-told
  file: impl/eventbus/subscribe.go
  find: |-
    resync(epochReset, epochMismatch, 
  replace: |-
    resync(epochReset, "", 
  breaks: [EVENTBUS-RESYNC-008]

- name: resync-epoch-mismatch-replays-from-the-cursor
  file: impl/eventbus/subscribe.go
  find: 's.mark(mark{at: start, frame: resync(epochReset, epochMismatch, cursor, earliest)})'
  replace: |-
    start = max(start, min(cursor+1-b.seeded, s.liveFrom))
    		s.mark(mark{at: start, frame: resync(epochReset, epochMismatch, cursor, earliest)})
  breaks: [EVENTBUS-RESYNC-008]

- name: resync-right-epoch-stands-for-the-cursor
  file: impl/eventbus/subscribe.go
  find: 'case cursor >= next:'
  replace: |-
    case cursor >= next && o.Epoch != "" && b.config.Dialect >= Later:
    		start = s.liveFrom
    	case cursor >= next:
  breaks: [EVENTBUS-RESYNC-009]

- name: resync-epoch-alone-is-a-cursor
  file: impl/eventbus/subscribe.go
  find: 'if o.After.set {'
  replace: 'if o.After.set || o.Epoch != "" {'
  breaks: [EVENTBUS-RESYNC-010]

- name: resync-budget-frame-names-the-cursor
  file: impl/eventbus/subscribe.go
  find: |-
    resync(budgetExceeded, "", end-1+b.seeded, 
  replace: |-
    resync(budgetExceeded, "", cursor, 
  breaks: [EVENTBUS-RESYNC-011]

- name: resync-budget-frame-names-the-next-but-one
  file: impl/eventbus/subscribe.go
  find: 'resync(budgetExceeded, "", end-1+b.seeded, end+b.seeded)'
  replace: 'resync(budgetExceeded, "", end-1+b.seeded, end+1+b.seeded)'
  breaks: [EVENTBUS-RESYNC-011]

- name: resync-seeded-history-is-called-evicted
  file: impl/eventbus/subscribe.go
  find: |-
    resync(seededNotInRing, 
  replace: |-
    resync(ringEvicted, 
  breaks: [EVENTBUS-RESYNC-012]

- name: resync-seeded-history-is-told-to-who-has-it
  file: impl/eventbus/subscribe.go
  find: 'case empty && cursor < next-1:'
  replace: 'case empty && cursor < next:'
  breaks: [EVENTBUS-RESYNC-012]
