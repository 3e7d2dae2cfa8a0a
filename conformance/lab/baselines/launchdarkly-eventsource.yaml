target: launchdarkly-eventsource
entries:
- case: sse/client/field/id-without-data
  verdict: fail
  fingerprint: ac9ade6f6220
  reason: a block without data yields no event
  link: SSE-WHATWG-012
- case: sse/client/field/retry-without-data
  verdict: fail
  fingerprint: ac9ade6f6220
  reason: a block without data yields no event
  link: SSE-WHATWG-012
- case: sse/client/field/type-without-data
  verdict: fail
  fingerprint: c3176aa43cc7
  reason: a block without data yields no event, and its type is dropped
  link: SSE-WHATWG-012
- case: sse/client/field/unknown-alone
  verdict: fail
  fingerprint: ac9ade6f6220
  reason: a block without data yields no event
  link: SSE-WHATWG-012
- case: sse/client/parse/byte-order-mark
  verdict: fail
  fingerprint: 103a4438c4eb
  reason: a BOM before the first line is no part of it
  link: SSE-WHATWG-002
- case: sse/client/parse/byte-order-mark-again
  verdict: fail
  fingerprint: 7f5736c72a38
  reason: the stream of a further connection may begin with a BOM as well
  link: SSE-WHATWG-002
- case: sse/client/parse/byte-order-mark-parted
  verdict: fail
  fingerprint: 21a281df120a
  reason: a BOM in two packets is one BOM
  link: SSE-WHATWG-002
- case: sse/client/retry/beyond-all-numbers
  verdict: fail
  fingerprint: 3d85dbae9bfb
  reason: "retry: 9223372036854775808 sets no short time"
  link: SSE-WHATWG-023
- case: sse/client/retry/in-a-cut-block
  verdict: fail
  fingerprint: dbd1af87c3d3
  reason: a retry takes effect with its line
  link: SSE-WHATWG-023
- case: sse/client/status/204-on-reconnect
  verdict: fail
  fingerprint: 33e3f9e7bc4d
  reason: 204 tells a client to stop
  link: SSE-WHATWG-031
- case: sse/client/status/404-on-reconnect
  verdict: fail
  fingerprint: 73b4ad63b2c3
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/500-on-reconnect
  verdict: fail
  fingerprint: 73b4ad63b2c3
  reason: a status other than 200 fails the source for good
  link: SSE-WHATWG-030
- case: sse/client/status/html
  verdict: fail
  fingerprint: b8b362aef512
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/json
  verdict: fail
  fingerprint: b8b362aef512
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/longer-type
  verdict: fail
  fingerprint: b8b362aef512
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/no-type
  verdict: fail
  fingerprint: b8b362aef512
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/other-tree
  verdict: fail
  fingerprint: b8b362aef512
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/plain-text
  verdict: fail
  fingerprint: b8b362aef512
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/type-in-a-parameter
  verdict: fail
  fingerprint: b8b362aef512
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
- case: sse/client/status/type-on-reconnect
  verdict: fail
  fingerprint: b8b362aef512
  reason: only text/event-stream is a stream
  link: SSE-WHATWG-032
