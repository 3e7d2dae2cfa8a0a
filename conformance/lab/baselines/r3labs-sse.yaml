target: r3labs-sse
entries:
- case: sse/client/deviant/endless-block
  verdict: fail
  fingerprint: 003475ff9529
  checks: "SSE-WHATWG-016#1"
  reason: a block without a blank line is discarded, however long
  link: SSE-WHATWG-016
- case: sse/client/deviant/event-in-an-error-page
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/field/empty-data
  verdict: fail
  fingerprint: 3e23d747119e
  checks: "SSE-WHATWG-013#1"
  reason: a data field is one also when its value is empty
  link: SSE-WHATWG-013
- case: sse/client/field/event-without-colon
  verdict: fail
  fingerprint: 706ef1cfd9fa
  checks: "SSE-WHATWG-007#1"
  reason: a line without a colon is a field with an empty value
  link: SSE-WHATWG-007
- case: sse/client/field/id-without-data
  verdict: fail
  fingerprint: ac9ade6f6220
  checks: "SSE-WHATWG-012#1"
  reason: a block without data yields no event
  link: SSE-WHATWG-012
- case: sse/client/field/retry-without-data
  verdict: fail
  fingerprint: ac9ade6f6220
  checks: "SSE-WHATWG-012#1"
  reason: a block without data yields no event
  link: SSE-WHATWG-012
- case: sse/client/field/type-without-data
  verdict: fail
  fingerprint: c3176aa43cc7
  checks: "SSE-WHATWG-012#1"
  reason: a block without data yields no event, and its type is dropped
  link: SSE-WHATWG-012
- case: sse/client/id/cut-block
  verdict: fail
  fingerprint: a822e5bf90cd
  checks: "SSE-WHATWG-020#2"
  reason: an id takes effect at the blank line
  link: SSE-WHATWG-020
- case: sse/client/id/cut-line
  verdict: fail
  fingerprint: f50b55a78ca4
  checks: "SSE-WHATWG-020#2"
  reason: a line that was cut off is not processed
  link: SSE-WHATWG-020
- case: sse/client/id/cut-without-data
  verdict: fail
  fingerprint: a822e5bf90cd
  checks: "SSE-WHATWG-020#2"
  reason: an id takes effect at the blank line
  link: SSE-WHATWG-020
- case: sse/client/id/empty
  verdict: fail
  fingerprint: 3fda8d4cb7a2
  checks: "SSE-WHATWG-019#1"
  reason: an empty id is the empty string
  link: SSE-WHATWG-019
- case: sse/client/id/empty-on-reconnect
  verdict: fail
  fingerprint: cfaae44bf3f5
  checks: "SSE-WHATWG-019#2"
  reason: an empty last event id is not reported
  link: SSE-WHATWG-019
- case: sse/client/id/empty-without-data
  verdict: fail
  fingerprint: cfaae44bf3f5
  checks: "SSE-WHATWG-019#2"
  reason: an empty last event id is not reported
  link: SSE-WHATWG-019
- case: sse/client/id/nul
  verdict: fail
  fingerprint: 852a7bddacd1
  checks: "SSE-WHATWG-018#1"
  reason: an id that contains U+0000 changes nothing
  link: SSE-WHATWG-018
- case: sse/client/id/nul-on-reconnect
  verdict: fail
  fingerprint: 852a7bddacd1
  checks: "SSE-WHATWG-018#1"
  reason: an id that contains U+0000 changes nothing
  link: SSE-WHATWG-018
- case: sse/client/id/without-colon
  verdict: fail
  fingerprint: 290ff48d67dc
  checks: "SSE-WHATWG-019#1"
  reason: a line without a colon is a field with an empty value
  link: SSE-WHATWG-019
- case: sse/client/parse/byte-order-mark
  verdict: fail
  fingerprint: 103a4438c4eb
  checks: "SSE-WHATWG-002#1"
  reason: a BOM before the first line is no part of it
  link: SSE-WHATWG-002
- case: sse/client/parse/byte-order-mark-again
  verdict: fail
  fingerprint: 7f5736c72a38
  checks: "SSE-WHATWG-002#1"
  reason: the stream of a further connection may begin with a BOM as well
  link: SSE-WHATWG-002
- case: sse/client/parse/byte-order-mark-parted
  verdict: fail
  fingerprint: 21a281df120a
  checks: "SSE-WHATWG-002#1"
  reason: a BOM in two packets is one BOM
  link: SSE-WHATWG-002
- case: sse/client/parse/end-in-a-block
  verdict: fail
  fingerprint: 765a34b7a5a9
  checks: "SSE-WHATWG-016#1"
  reason: a block that the end of the stream cuts off is not dispatched
  link: SSE-WHATWG-016
- case: sse/client/parse/end-in-a-line
  verdict: fail
  fingerprint: f7c547528257
  checks: "SSE-WHATWG-016#1"
  reason: a line that the end of the stream cuts off is not processed
  link: SSE-WHATWG-016
- case: sse/client/parse/lf-cr
  verdict: fail
  fingerprint: 8c57ac7d0bc4
  checks: "SSE-WHATWG-003#1"
  reason: LF, CR are two endings and so a blank line
  link: SSE-WHATWG-003
- case: sse/client/parse/mixed-endings
  verdict: fail
  fingerprint: afbe42062664
  checks: "SSE-WHATWG-003#1"
  reason: endings may be mixed within a block and between blocks
  link: SSE-WHATWG-003
- case: sse/client/parse/nothing-left-over
  verdict: fail
  fingerprint: fc91b3ae7b1e
  checks: "SSE-WHATWG-016#1"
  reason: nothing of a cut block is left over for the next stream
  link: SSE-WHATWG-016
- case: sse/client/reconnect/after-the-end
  verdict: fail
  fingerprint: 8b9538859335
  checks: "SSE-WHATWG-025#1"
  reason: the end of the body is not the end of the source
  link: SSE-WHATWG-025
- case: sse/client/retry/beyond-all-numbers
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/in-a-cut-block
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/leading-zeros
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/letters
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/newest
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/no-data
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/not-sooner
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/other-digits
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/over-connections
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/points
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/shorter
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/signs
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/spaces
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/retry/waits
  verdict: fail
  fingerprint: 4e12f09dc1e9
  checks: "SSE-WHATWG-023#1"
  reason: a client waits the reconnection time before it asks again
  link: SSE-WHATWG-023
- case: sse/client/retry/without-space
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "sse/client/retry/waits: the client does not wait as long as it is told"
- case: sse/client/status/201
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/202
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/204
  verdict: fail
  fingerprint: 33e3f9e7bc4d
  checks: "SSE-WHATWG-031#1"
  reason: 204 tells a client to stop
  link: SSE-WHATWG-031
- case: sse/client/status/204-on-reconnect
  verdict: fail
  fingerprint: 33e3f9e7bc4d
  checks: "SSE-WHATWG-031#1"
  reason: 204 tells a client to stop
  link: SSE-WHATWG-031
- case: sse/client/status/205
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/206
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/299
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/400
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/401
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/403
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/404
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/404-on-reconnect
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/410
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/429
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/500
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/500-on-reconnect
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/502
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/503
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/599
  verdict: fail
  fingerprint: 73b4ad63b2c3
  checks: "SSE-WHATWG-030#1"
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/html
  verdict: fail
  fingerprint: b8b362aef512
  checks: "SSE-WHATWG-032#1"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/json
  verdict: fail
  fingerprint: b8b362aef512
  checks: "SSE-WHATWG-032#1"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/longer-type
  verdict: fail
  fingerprint: b8b362aef512
  checks: "SSE-WHATWG-032#1"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/no-type
  verdict: fail
  fingerprint: b8b362aef512
  checks: "SSE-WHATWG-032#1"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/other-tree
  verdict: fail
  fingerprint: b8b362aef512
  checks: "SSE-WHATWG-032#1"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/plain-text
  verdict: fail
  fingerprint: b8b362aef512
  checks: "SSE-WHATWG-032#1"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/type-in-a-parameter
  verdict: fail
  fingerprint: b8b362aef512
  checks: "SSE-WHATWG-032#1"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/type-on-reconnect
  verdict: fail
  fingerprint: b8b362aef512
  checks: "SSE-WHATWG-032#1"
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
