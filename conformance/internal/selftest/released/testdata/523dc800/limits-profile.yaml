limits:
  line: 8KiB
  headers: 128
  body: 1MiB
  frame: 2MiB
  send-line: 4096
  send-headers: 64
  send-body: 512KiB
  subscriptions: 100
  transactions: 10
  receipts: 200
  unacknowledged: 300
  queue: 400
  queue-bytes: 4MiB
  waiters: 20
  write-buffer: 8MiB
  moonstomp: true
