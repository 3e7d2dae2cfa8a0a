- name: seq-is-shared-by-all-objects
  file: impl/substrate/engine/outbox.go
  find: 's.cnt.LastAssigned++'
  replace: 's.cnt.LastAssigned = max(s.cnt.LastAssigned, e.order) + 1'
  breaks: [SUBSTRATE-SEQ-001]

- name: seq-counts-by-twos
  file: impl/substrate/engine/outbox.go
  find: 's.cnt.LastAssigned++'
  replace: 's.cnt.LastAssigned += 2'
  breaks: [SUBSTRATE-SEQ-001]

- name: seq-what-is-ahead-is-dropped
  file: impl/substrate/engine/receive.go
  find: 'e.buffer(now, o, f)'
  replace: ''
  breaks: [SUBSTRATE-SEQ-002]

- name: seq-edge-of-the-window-is-beyond
  file: impl/substrate/engine/sequencer.go
  find: 'f.Seq > s.next+uint64(window)'
  replace: 'f.Seq >= s.next+uint64(window)'
  breaks: [SUBSTRATE-SEQ-002, SUBSTRATE-SEQ-004]

- name: seq-receiver-ignores-order
  file: impl/substrate/engine/sequencer.go
  find: 'case prev < s.next:'
  replace: 'case prev < max(s.next, f.Seq):'
  breaks: [SUBSTRATE-SEQ-002, SUBSTRATE-SEQ-003, SUBSTRATE-SEQ-013]

- name: seq-unacked-row-goes-to-the-end-on-reconnect
  file: impl/substrate/engine/resend.go
  find: 'for _, o := range e.heads() {'
  replace: |-
    for _, o := range e.heads() {
    		if s := e.touch(o); len(s.rows) > 1 {
    			s.rows = append(append([]*row{}, s.rows[1:]...), s.rows[0])
    			e.seat(o)
    		}
  breaks: [SUBSTRATE-SEQ-003]

- name: seq-handed-over-latest-first
  file: impl/substrate/engine/handover.go
  find: 's.in.queue = append(s.in.queue, x)'
  replace: 's.in.queue = slices.Insert(slices.Clone(s.in.queue), min(1, len(s.in.queue)), x)'
  breaks: [SUBSTRATE-SEQ-003, DELIVERY-ORDER-001]

- name: seq-window-of-65
  file: impl/substrate/engine/limits.go
  find: 'Window: 64,'
  replace: 'Window: 65,'
  breaks: [SUBSTRATE-SEQ-004]

- name: seq-window-of-63
  file: impl/substrate/engine/limits.go
  find: 'Window: 64,'
  replace: 'Window: 63,'
  breaks: [SUBSTRATE-SEQ-004]

- name: seq-buffer-holds-any-number-of-octets
  file: impl/substrate/engine/gap.go
  find: 'o.seq.gapBytes+size > e.limits.GapBytes || '
  replace: ''
  breaks: [SUBSTRATE-SEQ-004]

- name: seq-beyond-the-window-is-dropped
  file: impl/substrate/engine/receive.go
  find: 'e.bounce(now, f, wire.OutOfSeq, true)'
  replace: ''
  breaks: [SUBSTRATE-SEQ-004]

- name: seq-out-of-seq-has-no-tombstone
  file: impl/substrate/engine/bounce.go
  find: 'wire.ClassOf(code); terminal {'
  replace: 'wire.ClassOf(code); terminal && code != wire.OutOfSeq {'
  breaks: [SUBSTRATE-SEQ-004]

- name: seq-below-is-not-acked
  file: impl/substrate/engine/receive.go
  find: |-
    e.ack(f, "")
    			return false
  replace: 'return false'
  breaks: [SUBSTRATE-SEQ-005]

- name: seq-below-is-delivered
  file: impl/substrate/engine/sequencer.go
  find: 'return below'
  replace: 'return inSequence'
  breaks: [SUBSTRATE-SEQ-005]

- name: seq-below-is-refused
  file: impl/substrate/engine/receive.go
  find: |-
    e.ack(f, "")
    			return false
  replace: |-
    e.bounce(now, f, wire.OutOfSeq, true)
    			return false
  breaks: [SUBSTRATE-SEQ-005]

- name: seq-resync-has-another-receipt
  file: impl/substrate/engine/gap.go
  find: 'e.transmitFrame(s.rows[0].frame(&s.head))'
  replace: |-
    e.random(s.head.receipt[:])
    		e.transmitFrame(s.rows[0].frame(&s.head))
  breaks: [SUBSTRATE-SEQ-008]

- name: seq-resync-is-answered-each-time
  file: impl/substrate/engine/gap.go
  find: 'answerEvery = 10 * time.Second'
  replace: 'answerEvery = 0 * time.Second'
  breaks: [SUBSTRATE-SEQ-008]

- name: seq-resync-sends-all-that-waits
  file: impl/substrate/engine/gap.go
  find: 'e.transmitFrame(s.rows[0].frame(&s.head))'
  replace: |-
    for _, r := range s.rows {
    			e.transmitFrame(r.frame(&s.head))
    		}
  breaks: [SUBSTRATE-SEQ-008]

- name: seq-resync-for-what-was-never-assigned-is-answered
  file: impl/substrate/engine/gap.go
  find: 'from > o.cnt.LastAssigned+1 || '
  replace: ''
  breaks: [SUBSTRATE-SEQ-008]

- name: seq-base-moves-the-frontier-down
  file: impl/substrate/engine/gap.go
  find: 'if o.seq.next == 0 || base <= o.seq.next {'
  replace: 'if o.seq.next == 0 {'
  breaks: [SUBSTRATE-SEQ-008]

- name: seq-base-is-ignored
  file: impl/substrate/engine/gap.go
  find: 'e.touch(o).seq.next = base'
  replace: ''
  breaks: [SUBSTRATE-SEQ-008]

- name: seq-base-is-the-last-seq
  file: impl/substrate/engine/gap.go
  find: 'first := s.cnt.LastAssigned + 1'
  replace: 'first := s.cnt.LastAssigned'
  breaks: [SUBSTRATE-SEQ-008]

- name: seq-prev-is-ignored
  file: impl/substrate/engine/sequencer.go
  find: 'prev = f.Prev'
  replace: 'prev = f.Seq - 1'
  breaks: [SUBSTRATE-SEQ-009]

- name: seq-bounced-op-of-this-side-is-a-predecessor
  file: impl/substrate/engine/bounce.go
  find: 'e.purge(o, 0, Settle{Kind: wire.Err, Code: f.Code, Msg: f.Msg})'
  replace: |-
    e.touch(o).cnt.LastPred = o.rows[0].Seq
    	e.purge(o, 0, Settle{Kind: wire.Err, Code: f.Code, Msg: f.Msg})
  breaks: [SUBSTRATE-SEQ-009]

- name: seq-refused-op-of-the-peer-is-a-predecessor
  file: impl/substrate/engine/receive.go
  find: 'if code := e.refuses(o, f); code != "" {'
  replace: |-
    if code := e.refuses(o, f); code != "" {
    		if o != nil && o.seq.judge(f, e.limits.Window) == inSequence {
    			e.touch(o).seq.next = f.Seq + 1
    		}
  breaks: [SUBSTRATE-SEQ-009]

- name: seq-prev-is-never-said
  file: impl/substrate/engine/head.go
  find: 'if h.prev != r.Seq-1 {'
  replace: 'if h.prev > r.Seq-1 {'
  breaks: [SUBSTRATE-SEQ-009]

- name: seq-prev-is-always-said
  file: impl/substrate/engine/head.go
  find: 'if h.prev != r.Seq-1 {'
  replace: 'if h.prev < r.Seq {'
  breaks: [SUBSTRATE-SEQ-009]

- name: seq-restart-expects-1
  file: impl/substrate/engine/sequencer.go
  find: 'case s.next == 0:'
  replace: 'case s.next == 0 && f.Seq == 1:'
  breaks: [SUBSTRATE-SEQ-010]

- name: seq-first-op-must-be-1
  file: impl/substrate/engine/receive.go
  find: 'e.take(now, f)'
  replace: |-
    if o == nil && f.Seq != 1 {
    		e.bounce(now, f, wire.OutOfSeq, true)
    		return false
    	}
    	e.take(now, f)
  breaks: [SUBSTRATE-SEQ-010]

- name: seq-duplicate-sets-the-frontier
  file: impl/substrate/engine/ledger.go
  find: 'e.ack(f, "")'
  replace: |-
    if o := e.find(f.Obj); o != nil {
    		e.touch(o).seq.next = f.Seq + 1
    	}
    	e.ack(f, "")
  breaks: [SUBSTRATE-SEQ-010]

- name: seq-another-epoch-is-ignored
  file: impl/substrate/engine/resend.go
  find: 'if e.met && c.Epoch != e.remoteEpoch {'
  replace: 'if !e.met {'
  breaks: [SUBSTRATE-SEQ-011]

- name: seq-each-connection-is-another-epoch
  file: impl/substrate/engine/resend.go
  find: 'if e.met && c.Epoch != e.remoteEpoch {'
  replace: 'if e.met {'
  breaks: [SUBSTRATE-SEQ-011]

- name: seq-another-epoch-empties-the-ledger
  file: impl/substrate/engine/resend.go
  find: 'if e.met && c.Epoch != e.remoteEpoch {'
  replace: |-
    if e.met && c.Epoch != e.remoteEpoch {
    		_, _ = e.cfg.Store.Expire(e.cfg.Remote, now.Add(time.Hour), 0)
  breaks: [SUBSTRATE-SEQ-011]

- name: seq-what-waits-is-acked-on-arrival
  file: impl/substrate/engine/receive.go
  find: 'e.buffer(now, o, f)'
  replace: |-
    e.buffer(now, o, f)
    			e.ack(f, "")
  breaks: [SUBSTRATE-SEQ-013]

- name: seq-copies-wait-beside-what-waits
  file: impl/substrate/engine/gap.go
  find: 'if found || len'
  replace: 'if found && len(f.Body) == 0 || len'
  breaks: [SUBSTRATE-SEQ-013]

- name: seq-buffer-outlives-its-connection
  file: impl/substrate/engine/resend.go
  find: 'if len(o.seq.gap) > 0 {'
  replace: 'if len(o.seq.gap) > 0 && e.cfg.Relay != nil {'
  breaks: [SUBSTRATE-SEQ-013]

- name: seq-gap-stops-all-objects
  file: impl/substrate/engine/receive.go
  find: 'if e.uncommitted(now, f, false) {'
  replace: |-
    for _, x := range e.objects {
    			if x.name != f.Obj && len(x.seq.gap) > 0 {
    				return
    			}
    		}
    		if e.uncommitted(now, f, false) {
  breaks: [SUBSTRATE-SEQ-014]

- name: seq-unacked-head-stops-all-objects
  file: impl/substrate/engine/outbox.go
  find: 'first := len(s.rows) == 0'
  replace: 'first := len(e.busy) == 0'
  breaks: [SUBSTRATE-SEQ-014]

- name: seq-one-handler-at-a-time
  file: impl/substrate/dispatch.go
  find: 'p.lane(d.Obj, func() {'
  replace: 'p.lane("", func() {'
  breaks: [SUBSTRATE-SEQ-014]

- name: seq-gap-is-never-asked-about
  file: impl/substrate/engine/gap.go
  find: 'e.sendResync(o, wire.FieldFromSeq, s.next)'
  replace: ''
  breaks: [SUBSTRATE-SEQ-006, SUBSTRATE-SEQ-007]

- name: seq-resync-names-what-was-taken-last
  file: impl/substrate/engine/gap.go
  find: 'e.sendResync(o, wire.FieldFromSeq, s.next)'
  replace: 'e.sendResync(o, wire.FieldFromSeq, s.next-1)'
  breaks: [SUBSTRATE-SEQ-006]

- name: seq-resync-names-what-waits
  file: impl/substrate/engine/gap.go
  find: 'e.sendResync(o, wire.FieldFromSeq, s.next)'
  replace: 'e.sendResync(o, wire.FieldFromSeq, s.gap[0].f.Seq)'
  breaks: [SUBSTRATE-SEQ-006]

- name: seq-gap-asks-at-30000-ms
  file: impl/substrate/engine/gap.go
  find: '*gapAge + tick)'
  replace: '*gapAge)'
  breaks: [SUBSTRATE-SEQ-007]

- name: seq-gap-age-begins-with-its-latest-frame
  file: impl/substrate/engine/gap.go
  find: |-
    if len(s.gap) == 0 {
    		s.since,
  replace: |-
    if len(s.gap) < e.limits.Window {
    		s.since,
  breaks: [SUBSTRATE-SEQ-007]

- name: seq-gap-waits-twice-as-long-each-time
  file: impl/substrate/engine/gap.go
  find: 'time.Duration(s.resyncs+1)*gapAge'
  replace: 'time.Duration(1<<s.resyncs)*gapAge'
  breaks: [SUBSTRATE-SEQ-007]

- name: seq-gap-asks-four-times
  file: impl/substrate/engine/gap.go
  find: 'gapResyncs = 3'
  replace: 'gapResyncs = 4'
  breaks: [SUBSTRATE-SEQ-007]

- name: seq-gap-ends-the-connection-as-superseded
  file: impl/substrate/engine/gap.go
  find: 'e.endConn(now, CloseTimeout)'
  replace: 'e.endConn(now, CloseSuperseded)'
  breaks: [SUBSTRATE-SEQ-007]

- name: seq-second-hole-has-the-age-of-the-first
  file: impl/substrate/engine/gap.go
  find: 'e.ageGap(o)'
  replace: ''
  breaks: [SUBSTRATE-SEQ-007]

- name: seq-is-shared-by-both-directions
  file: impl/substrate/engine/outbox.go
  find: 's.cnt.LastAssigned++'
  replace: 's.cnt.LastAssigned = max(s.cnt.LastAssigned+1, s.seq.next)'
  breaks: [SUBSTRATE-SEQ-001]
