# A put that succeeded counts as durable before its transaction commits.
- name: put-is-durable
  file: model/substratemodel/journal.go
  find: 's.stage = writePut'
  replace: |-
    s.stage = writePut
    		s.rows.put(journalRow{s.writing, s.last + 1})
- name: put-is-durable
  file: model/substratemodel/journal.go
  find: 's.rows.put(r)'
  replace: ''

# A failed write uses up a seq.
- name: write-burns
  file: model/substratemodel/journal.go
  find: 's.rejected |= 1 << s.writing'
  replace: |-
    if o.Rejected {
    		s.rejected |= 1 << s.writing
    	}
    	s.last++

# A failed write is not reported to the caller.
- name: fails-silently
  file: model/substratemodel/journal.go
  find: |-
    o.Op, o.Rejected = s.writing, true
    	s.rejected |= 1 << s.writing
  replace: |-
    o.Op, o.Rejected = s.writing, false
    	if o.Rejected {
    		s.rejected |= 1 << s.writing
    	}

# A row is deleted when it is sent.
- name: deletes-early
  file: model/substratemodel/journal.go
  find: |-
    if s.sent[r.op] == 0 {
    		s.sent[r.op] = s.halves + 1
    	}
  replace: |-
    if s.sent[r.op] == 0 {
    		s.sent[r.op] = s.halves + 1
    	}
    	s.disk.remove(r.seq)

# Restored rows are queued behind new ones.
- name: restores-last
  file: model/substratemodel/journal.go
  find: |-
    switch {
    	case op == JournalSend && s.stage == writeNone && s.asked < m.cfg.Ops && s.restored:
    		// SUBSTRATE-JOURNAL-004: writes are serial.
    		s.asked++
    		s.writing, s.stage = s.asked, writeBegun
    		o.Op = s.writing
    	case op == JournalPut && s.stage == writeBegun:
    		s.stage = writePut
    		o.Op = s.writing
    	case op == JournalComplete && s.stage == writePut:
    		m.complete(&s, &o)
    	case op == JournalRestore && !s.restored:
    		m.restore(&s)
    		m.expire(&s, &o)
    	case op == JournalTransmit && s.rows.n > 0 && !s.flight && s.restored:
  replace: |-
    ready := true
    	switch {
    	case op == JournalSend && s.stage == writeNone && s.asked < m.cfg.Ops && ready:
    		// SUBSTRATE-JOURNAL-004: writes are serial.
    		s.asked++
    		s.writing, s.stage = s.asked, writeBegun
    		o.Op = s.writing
    	case op == JournalPut && s.stage == writeBegun:
    		s.stage = writePut
    		o.Op = s.writing
    	case op == JournalComplete && s.stage == writePut:
    		m.complete(&s, &o)
    	case op == JournalRestore && !s.restored:
    		m.restore(&s)
    		m.expire(&s, &o)
    	case op == JournalTransmit && s.rows.n > 0 && !s.flight && ready:
- name: restores-last
  file: model/substratemodel/journal.go
  find: 's.rows = s.disk'
  replace: |-
    fresh := s.rows
    	s.rows = s.disk
    	s.rows = fresh
    	for _, r := range s.disk.all() {
    		if !slices.Contains(fresh.all(), r) {
    			s.rows.put(r)
    		}
    	}

# A reload forgets the rows.
- name: restores-nothing
  file: model/substratemodel/journal.go
  find: 's.flight, s.restored = false, false'
  replace: |-
    s.flight, s.restored = false, false
    	s.restored = true

# A row's age is reset whenever it is resent.
- name: expires-fresh
  file: model/substratemodel/journal.go
  find: |-
    if s.sent[r.op] == 0 {
    		s.sent[r.op] = s.halves + 1
    	}
  replace: 's.sent[r.op] = s.halves + 1'

# A row is sent again however old it is.
- name: sends-expired
  file: model/substratemodel/journal.go
  find: 'for s.restored && s.rows.n > 0 && s.old(s.rows.rows[0].op) {'
  replace: 'for false {'
