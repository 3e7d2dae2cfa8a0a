target: go-sse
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
- case: sse/client/reconnect/no-caches
  verdict: lax
  fingerprint: 46fb6938dc3c
  reason: no cache answers a request for a stream
  link: SSE-WHATWG-035
- case: sse/client/retry/not-sooner
  verdict: fail
  fingerprint: 61761dde7765
  reason: a client may wait longer than the reconnection time, not shorter
  link: SSE-WHATWG-023
- case: sse/client/retry/over-connections
  verdict: fail
  fingerprint: 7bd969070277
  reason: a reconnection time holds until it is set again
  link: SSE-WHATWG-023
- case: sse/client/retry/signs
  verdict: fail
  fingerprint: 5f6bc1989436
  reason: a retry of anything but ASCII digits leaves the reconnection time as it was
  link: SSE-WHATWG-024
