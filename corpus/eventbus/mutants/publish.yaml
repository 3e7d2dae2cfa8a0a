- name: publish-returns-it-without-originator
  file: impl/eventbus/publish.go
  find: 'return e, true'
  replace: |-
    returned := *e
    	returned.Originator = ""
    	return &returned, true
  breaks: [EVENTBUS-PUBLISH-001]

- name: publish-returns-it-without-id
  file: impl/eventbus/publish.go
  find: 'return e, true'
  replace: |-
    returned := *e
    	returned.ID = 0
    	return &returned, true
  breaks: [EVENTBUS-PUBLISH-001]

- name: publish-on-a-closed-bus-returns-an-event
  file: impl/eventbus/publish.go
  find: |-
    if b.closed {
    		b.mu.Unlock()
    		return nil, false
  replace: |-
    if b.closed {
    		b.mu.Unlock()
    		return e, true
  breaks: [EVENTBUS-PUBLISH-002]

- name: publish-on-a-closed-bus-takes-an-id
  file: impl/eventbus/publish.go
  find: |-
    if b.closed {
    		b.mu.Unlock()
    		return nil, false
  replace: |-
    if b.closed {
    		b.seeded++
    		b.mu.Unlock()
    		return nil, false
  breaks: [EVENTBUS-PUBLISH-002]

- name: publish-panics-with-a-diagnostic
  file: impl/eventbus/diagnostic.go
  find: |-
    if recover() != nil {
    			taken = false
  replace: |-
    if r := recover(); r != nil {
    			panic(r)
  breaks: [EVENTBUS-PUBLISH-003]

- name: publish-panics-at-what-has-no-text
  file: impl/eventbus/publish.go
  find: |-
    if known {
    			size = e.sizeButID()
  replace: |-
    if !known {
    			panic(err)
    		} else {
    			size = e.sizeButID()
  breaks: [EVENTBUS-PUBLISH-003]

- name: publish-replaces-timestamp-0
  file: impl/eventbus/input.go
  find: 'return f, !math.IsNaN(f) && !math.IsInf(f, 0)'
  replace: 'return f, f != 0 && !math.IsNaN(f) && !math.IsInf(f, 0)'
  breaks: [EVENTBUS-PUBLISH-004]

- name: publish-replaces-negative-timestamps
  file: impl/eventbus/input.go
  find: 'return f, !math.IsNaN(f) && !math.IsInf(f, 0)'
  replace: 'return f, f >= 0 && !math.IsInf(f, 0)'
  breaks: [EVENTBUS-PUBLISH-004]

- name: publish-rounds-timestamps
  file: impl/eventbus/input.go
  find: 'return f, !math.IsNaN(f)'
  replace: 'return math.Round(f), !math.IsNaN(f)'
  breaks: [EVENTBUS-PUBLISH-004]

- name: publish-drops-a-lone-meta-member
  file: impl/eventbus/input.go
  find: 'if len(meta) > 0 {'
  replace: 'if len(meta) > 1 {'
  breaks: [EVENTBUS-PUBLISH-004]

- name: publish-stamps-in-seconds
  file: impl/eventbus/clock.go
  find: 'return float64(c.called().UnixMilli())'
  replace: 'return float64(c.called().Unix())'
  breaks: [EVENTBUS-PUBLISH-004]

- name: publish-stamps-again-when-taken
  file: impl/eventbus/take.go
  find: 'return c.slots[pos-c.base]'
  replace: |-
    e := *c.slots[pos-c.base]
    	e.Timestamp = s.bus.clock.millis()
    	return &e
  breaks: [EVENTBUS-PUBLISH-004]

- name: publish-loses-the-originator
  file: impl/eventbus/input.go
  find: |-
    Originator: in.Originator, 
  replace: ''
  breaks: [EVENTBUS-PUBLISH-005]

- name: publish-always-writes-an-originator
  file: impl/eventbus/event.go
  find: |-
    if e.Originator != "" {
    		dst =
  replace: |-
    if !e.Synthetic() {
    		dst =
  breaks: [EVENTBUS-PUBLISH-005]

- name: publish-writes-null-for-no-data
  file: impl/eventbus/event.go
  find: |-
    dst = append(append(dst, openData...), data.json...)
    	}
  replace: |-
    dst = append(append(dst, openData...), data.json...)
    	} else {
    		dst = append(append(dst, openData...), "null"...)
    	}
  breaks: [EVENTBUS-PUBLISH-005]

- name: publish-forgets-one-that-waits
  file: impl/eventbus/publish.go
  find: 'for i := len(b.waiting) - 1; i >= 0; i-- {'
  replace: 'for i := len(b.waiting) - 1; i > 0; i-- {'
  breaks: [EVENTBUS-PUBLISH-006]

- name: publish-skips-one-behind-an-evicted
  file: impl/eventbus/admit.go
  find: 'for i := len(b.subs) - 1; i >= 0; i-- {'
  replace: 'for i := 0; i < len(b.subs); i++ {'
  breaks: [EVENTBUS-PUBLISH-006]

- name: publish-gives-twice-to-one-that-waits
  file: impl/eventbus/admit.go
  find: 's.pos.Store(place + 1)'
  replace: 's.pos.Store(place)'
  breaks: [EVENTBUS-PUBLISH-006, EVENTBUS-QUEUE-003]

- name: publish-refuses-what-has-no-text-early
  file: impl/eventbus/publish.go
  find: 'if e.rest != nil && b.config.Dialect >= Later {'
  replace: 'if e.rest != nil {'
  breaks: [EVENTBUS-PUBLISH-007]

- name: publish-counts-octets-of-what-has-no-text
  file: impl/eventbus/publish.go
  find: |-
    size, known := 0, 
  replace: |-
    size, known := 64, 
  breaks: [EVENTBUS-PUBLISH-007]

- name: publish-says-nothing-of-what-has-no-text
  file: impl/eventbus/publish.go
  find: |-
    // EVENTBUS-PUBLISH-007
    			b.report(sizingFailed(e))
  replace: '_ = sizingFailed(e)'
  breaks: [EVENTBUS-PUBLISH-007]

- name: publish-refused-burns-an-id
  file: impl/eventbus/publish.go
  find: |
    b.refuse(e)
  replace: |
    b.refuse(e)
    			b.mu.Lock()
    			b.seeded++
    			b.mu.Unlock()
  breaks: [EVENTBUS-PUBLISH-008]

- name: publish-takes-what-has-no-text
  file: impl/eventbus/publish.go
  find: |-
    b.refuse(e)
    			return nil, false
  replace: 'e.rest = nil'
  breaks: [EVENTBUS-PUBLISH-008]

- name: publish-diagnostic-names-the-originator
  file: impl/eventbus/diagnostic.go
  find: 'data.text("type", e.Type)'
  replace: |-
    data.text("type", e.Type)
    	data.text("originatorClientId", e.Originator)
  breaks: [EVENTBUS-PUBLISH-008]
