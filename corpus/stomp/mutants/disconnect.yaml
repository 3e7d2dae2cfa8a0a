- name: disconnect-gets-no-receipt
  file: impl/stomp/broker/hub/handle.go
  find: 'if s.state != active && f.Command != frame.DISCONNECT {'
  replace: 'if s.state != active {'
  breaks: [STOMP-RECEIPT-001]
- name: a-lost-connection-forgets-its-deliveries
  file: impl/stomp/broker/hub/hub.go
  find: '// STOMP-DISCONNECT-004'
  replace: 'for _, d := range s.unacked { d.msg.count = 0 }'
  breaks: [STOMP-DISCONNECT-009]
