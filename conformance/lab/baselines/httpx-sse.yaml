target: httpx-sse
version: 0.4.3
entries:
- case: eventbus/client/field/id-without-data
  verdict: fail
  fingerprint: ac9ade6f6220
  checks: "EVENTBUS-WHATWG-012#1"
  reason: a block without data yields no event
  link: EVENTBUS-WHATWG-012
- case: eventbus/client/field/retry-without-data
  verdict: fail
  fingerprint: ac9ade6f6220
  checks: "EVENTBUS-WHATWG-012#1"
  reason: a block without data yields no event
  link: EVENTBUS-WHATWG-012
- case: eventbus/client/field/type-without-data
  verdict: fail
  fingerprint: c3176aa43cc7
  checks: "EVENTBUS-WHATWG-012#1"
  reason: a block without data yields no event, and its type is dropped
  link: EVENTBUS-WHATWG-012
- case: eventbus/client/parse/byte-order-mark
  verdict: fail
  fingerprint: 103a4438c4eb
  checks: "EVENTBUS-WHATWG-002#1"
  reason: a BOM before the first line is no part of it
  link: EVENTBUS-WHATWG-002
- case: eventbus/client/parse/byte-order-mark-parted
  verdict: fail
  fingerprint: 21a281df120a
  checks: "EVENTBUS-WHATWG-002#1"
  reason: a BOM in two packets is one BOM
  link: EVENTBUS-WHATWG-002
- case: eventbus/client/parse/prompt-cr
  verdict: lax
  fingerprint: 72271b89803f
  checks: "EVENTBUS-WHATWG-010#1"
  reason: an event whose blank line has arrived is delivered while the stream stays silent
  link: EVENTBUS-WHATWG-010
