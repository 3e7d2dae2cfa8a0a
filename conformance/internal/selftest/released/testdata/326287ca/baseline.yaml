target: tcp://127.0.0.1:16871
entries:
- case: stomp/server/ack/cumulative-ack-stays-on-its-subscription@1.2
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR
  link: STOMP-ERROR-014
- case: stomp/server/ack/settles-in-client-individual-mode@1.2
  verdict: fail
  checks: "STOMP-SUBSCRIBE-007#refused:ACK"
  reason: Answers a valid ACK with ERROR
  link: STOMP-SUBSCRIBE-007
- case: stomp/server/ack/settles-in-client-mode@1.2
  verdict: fail
  checks: "STOMP-SUBSCRIBE-006#refused:ACK"
  reason: Answers a valid ACK with ERROR
  link: STOMP-SUBSCRIBE-006
- case: stomp/server/nack/a-valid-nack-is-accepted@1.2
  verdict: fail
  checks: "STOMP-NACK-002#refused:NACK"
  reason: Answers a valid NACK with ERROR
  link: STOMP-NACK-002
  intermittent: true
held:
- stomp/server/connect/version-header
- stomp/server/connect/{connected,nothing-before-connect,rapid-connections,server-header-grammar,stomp-command,verbatim-headers,wrong-passcode}@1.2
defects:
- headline: Sends a body without content-length when a SEND has no content-length
  cause: Sends a body without content-length needs no content-length
  verdict: lax
  link: STOMP-BODY-007
