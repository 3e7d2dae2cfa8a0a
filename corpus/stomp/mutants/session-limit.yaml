- name: session-limit-automatic-length-is-not-counted
  file: impl/stomp/session/send.go
  find: 'if n >= b.Headers && len(f.Body) > 0 {'
  replace: 'if n > b.Headers && len(f.Body) > 0 {'
  breaks: [STOMP-LIMIT-010, STOMP-LIMIT-013]

- name: session-limit-128-headers-are-too-many
  file: impl/stomp/session/send.go
  find: 'if n > b.Headers {'
  replace: 'if n >= b.Headers {'
  breaks: [STOMP-LIMIT-010]

- name: session-limit-given-length-counts-twice
  file: impl/stomp/session/send.go
  find: 'if _, ok := f.Get("content-length"); !ok {'
  replace: '{'
  breaks: [STOMP-LIMIT-010]

- name: session-limit-largest-body-is-too-large
  file: impl/stomp/session/send.go
  find: 'if len(f.Body) > b.Body {'
  replace: 'if len(f.Body) >= b.Body {'
  breaks: [STOMP-LIMIT-011]

- name: session-limit-body-has-no-limit
  file: impl/stomp/session/send.go
  find: 'if len(f.Body) > b.Body {'
  replace: 'if false {'
  breaks: [STOMP-LIMIT-011, STOMP-LIMIT-013]

- name: session-limit-pair-is-counted-in-characters
  file: impl/stomp/session/send.go
  find: 'len(f.Headers[i].Name) + len(f.Headers[i].Value)'
  replace: 'len([]rune(f.Headers[i].Name)) + len([]rune(f.Headers[i].Value))'
  breaks: [STOMP-LIMIT-009]

- name: session-limit-pair-counts-its-colon
  file: impl/stomp/session/send.go
  find: 'n > b.Pair {'
  replace: 'n+1 > b.Pair {'
  breaks: [STOMP-LIMIT-009]

- name: session-limit-pair-is-its-value
  file: impl/stomp/session/send.go
  find: 'n := len(f.Headers[i].Name) + len(f.Headers[i].Value)'
  replace: 'n := len(f.Headers[i].Value)'
  breaks: [STOMP-LIMIT-009]

- name: session-limit-only-the-first-pair-is-measured
  file: impl/stomp/session/send.go
  find: 'for i := range f.Headers {'
  replace: 'for i := range min(1, len(f.Headers)) {'
  breaks: [STOMP-LIMIT-009]

- name: session-limit-decoder-takes-larger-bodies
  file: impl/stomp/session/config.go
  find: 'return frame.DefaultLimits(),'
  replace: 'return frame.Limits{Line: 8192, Headers: 128, Body: 4 << 20, Events: 1024},'
  breaks: [STOMP-LIMIT-008]

- name: session-limit-decoder-takes-as-many-events-as-deliveries
  file: impl/stomp/session/config.go
  find: 'return frame.DefaultLimits(),'
  replace: 'return frame.Limits{Line: 8192, Headers: 128, Body: 1 << 20, Events: 1024 - 1000*min(1, c.Limits.Deliveries)},'
  breaks: [STOMP-LIMIT-008]

- name: session-limit-subscription-too-many
  file: impl/stomp/session/subscription.go
  find: 's.open >= s.limits.Subscriptions'
  replace: 's.open > s.limits.Subscriptions'
  breaks: [STOMP-LIMIT-014]

- name: session-limit-leaving-frees-its-slot
  file: impl/stomp/session/subscription.go
  find: 's.open >= s.limits.Subscriptions'
  replace: 's.open-s.leaving >= s.limits.Subscriptions'
  breaks: [STOMP-LIMIT-014]

- name: session-limit-transaction-too-many
  file: impl/stomp/session/transaction.go
  find: 'n >= s.limits.Transactions'
  replace: 'n > s.limits.Transactions'
  breaks: [STOMP-LIMIT-015]

- name: session-limit-transactions-count-subscriptions
  file: impl/stomp/session/transaction.go
  find: 'n := len(s.transactions)'
  replace: 'n := len(s.transactions) + s.open'
  breaks: [STOMP-LIMIT-018]

- name: session-limit-receipt-too-many
  file: impl/stomp/session/receipt.go
  find: 'n >= s.limits.Receipts'
  replace: 'n > s.limits.Receipts'
  breaks: [STOMP-LIMIT-016]

- name: session-limit-disconnect-needs-no-slot
  file: impl/stomp/session/send.go
  find: 'if err := s.receiptFree(receipt); err != nil {'
  replace: 'if err := s.receiptFree(receipt); err != nil && f.Command != frame.DISCONNECT {'
  breaks: [STOMP-LIMIT-016]

- name: session-limit-delivery-too-many
  file: impl/stomp/session/delivery.go
  find: 'n >= s.limits.Deliveries'
  replace: 'n > s.limits.Deliveries'
  breaks: [STOMP-LIMIT-017]

- name: session-limit-staged-deliveries-do-not-count
  file: impl/stomp/session/delivery.go
  find: 'if n := len(s.deliveries); n >= s.limits.Deliveries {'
  replace: |-
    n := 0
    	for _, d := range s.deliveries {
    		if d.staged == nil {
    			n++
    		}
    	}
    	if n >= s.limits.Deliveries {
  breaks: [STOMP-LIMIT-017, STOMP-ACK-008]

- name: session-limit-deliveries-are-counted-by-subscription
  file: impl/stomp/session/delivery.go
  find: 'if n := len(s.deliveries); n >= s.limits.Deliveries {'
  replace: |-
    n := 0
    	for d := sub.first; d != nil; d = d.next {
    		n++
    	}
    	if n >= s.limits.Deliveries {
  breaks: [STOMP-LIMIT-017]

- name: session-limit-capacity-may-be-zero
  file: impl/stomp/session/config.go
  find: 'if f.found < 1 {'
  replace: 'if f.found < 0 {'
  breaks: [STOMP-LIMIT-018]

- name: session-limit-default-of-receipts
  file: impl/stomp/session/config.go
  find: 'Receipts: 256,'
  replace: 'Receipts: 255,'
  breaks: [STOMP-LIMIT-016]

- name: session-limit-default-of-deliveries
  file: impl/stomp/session/config.go
  find: 'Deliveries: 1024}'
  replace: 'Deliveries: 1025}'
  breaks: [STOMP-LIMIT-017]

- name: session-limit-capacity-of-transactions-is-that-of-subscriptions
  file: impl/stomp/session/transaction.go
  find: 'n >= s.limits.Transactions'
  replace: 'n >= s.limits.Subscriptions'
  breaks: [STOMP-LIMIT-018]
