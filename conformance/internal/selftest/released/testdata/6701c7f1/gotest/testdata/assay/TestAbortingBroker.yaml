target: TestAbortingBroker
entries:
- case: stomp/server/transaction/abort-drops@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/transaction/commit-makes-visible: not even a committed SEND is delivered"
- case: stomp/server/transaction/commit-makes-visible@1.2
  verdict: fail
  checks: "STOMP-TX-003#missing"
  reason: Does not deliver a message when it is in a transaction
  link: STOMP-TX-003
