# The ack does not wait for the store.
- name: acks-on-call
  file: model/substratemodel/relay.go
  find: |-
    o.Called = seq
    	}
  replace: |-
    o.Called = seq
    	}
    	m.ack(s, seq, o)
- name: acks-on-call
  file: model/substratemodel/relay.go
  find: 'm.ack(s, seq, o)'
  replace: ''

# Queued store calls continue after a failure.
- name: goes-on
  file: model/substratemodel/relay.go
  find: 's.chain, s.gap = relayBox{}, relayBox{}'
  replace: |-
    return
    	s.chain, s.gap = relayBox{}, relayBox{}

# The next expected seq is not rolled back after a failure.
- name: no-rollback
  file: model/substratemodel/relay.go
  find: 's.chain, s.gap = relayBox{}, relayBox{}'
  replace: |-
    s.chain, s.gap = relayBox{}, relayBox{}
    	return
    	s.chain, s.gap = relayBox{}, relayBox{}

# An old seq is acked without calling the store.
- name: acks-by-memory
  file: model/substratemodel/relay.go
  find: 'case seq < s.next:'
  replace: |-
    case seq < s.next:
    		m.ack(s, seq, o)
    	case seq < s.next:

# A failed duplicate lowers the next expected seq.
- name: rolls-to-replay
  file: model/substratemodel/relay.go
  find: |-
    if s.stored > 0 {
    		s.next = s.stored + 1
    	}
  replace: ''

# The sink stores duplicates.
- name: stores-twice
  file: model/substratemodel/relay.go
  find: |-
    if !slices.Contains(s.sink.all(), seq) {
    		s.sink.put(seq)
    	}
  replace: 's.sink.put(seq)'

# Two calls of the store for one object at once.
- name: two-calls
  file: model/substratemodel/relay.go
  find: 'm.stored(&s, 0, &o)'
  replace: |-
    m.stored(&s, 0, &o)
    	case op == RelaySecond && s.chain.n > 1:
    		m.stored(&s, 1, &o)

# A failed store call is acked.
- name: acks-failure
  file: model/substratemodel/relay.go
  find: 's.chain, s.gap = relayBox{}, relayBox{}'
  replace: |-
    m.ack(s, seq, o)
    	s.chain, s.gap = relayBox{}, relayBox{}
