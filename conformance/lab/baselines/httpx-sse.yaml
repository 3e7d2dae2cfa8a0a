target: httpx-sse
version: 0.4.3
entries:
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
- case: sse/client/parse/byte-order-mark
  verdict: fail
  fingerprint: 103a4438c4eb
  checks: "SSE-WHATWG-002#1"
  reason: a BOM before the first line is no part of it
  link: SSE-WHATWG-002
- case: sse/client/parse/byte-order-mark-parted
  verdict: fail
  fingerprint: 21a281df120a
  checks: "SSE-WHATWG-002#1"
  reason: a BOM in two packets is one BOM
  link: SSE-WHATWG-002
- case: sse/client/parse/prompt-cr
  verdict: lax
  fingerprint: 72271b89803f
  checks: "SSE-WHATWG-010#1"
  reason: an event whose blank line has arrived is delivered while the stream stays silent
  link: SSE-WHATWG-010
