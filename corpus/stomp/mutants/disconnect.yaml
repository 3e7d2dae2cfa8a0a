- name: disconnect-gets-no-receipt
  file: impl/stomp/broker/hub/handle.go
  find: 'if s.state != active && f.Command != frame.DISCONNECT {'
  replace: 'if s.state != active {'
  breaks: [STOMP-RECEIPT-001]
