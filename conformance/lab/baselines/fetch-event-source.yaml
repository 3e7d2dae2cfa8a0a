target: fetch-event-source
version: 2.0.1
entries:
- case: sse/client/field/comment-alone
  verdict: fail
  fingerprint: 83cc843e16b6
  checks: "SSE-WHATWG-005#1"
  reason: a comment yields nothing
  link: SSE-WHATWG-012
- case: sse/client/field/data-without-colon
  verdict: fail
  fingerprint: 706ef1cfd9fa
  checks: "SSE-WHATWG-007#1"
  reason: a line without a colon is a field with an empty value
  link: SSE-WHATWG-011
- case: sse/client/field/empty-data-lines
  verdict: fail
  fingerprint: 98c9dc9d4cb7
  checks: "SSE-WHATWG-011#1"
  reason: exactly one LF is removed from the end
  link: SSE-WHATWG-011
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
- case: sse/client/field/unknown-alone
  verdict: fail
  fingerprint: ac9ade6f6220
  checks: "SSE-WHATWG-012#1"
  reason: a block without data yields no event
  link: SSE-WHATWG-012
- case: sse/client/id/cut-block
  verdict: fail
  fingerprint: a822e5bf90cd
  checks: "SSE-WHATWG-020#2"
  reason: an id takes effect at the blank line
  link: SSE-WHATWG-020
- case: sse/client/id/cut-without-data
  verdict: fail
  fingerprint: a822e5bf90cd
  checks: "SSE-WHATWG-020#2"
  reason: an id takes effect at the blank line
  link: SSE-WHATWG-020
- case: sse/client/id/empty-without-data
  verdict: fail
  fingerprint: cfaae44bf3f5
  checks: "SSE-WHATWG-019#2"
  reason: an empty last event id is not reported
  link: SSE-WHATWG-007
- case: sse/client/id/nul
  verdict: fail
  fingerprint: 852a7bddacd1
  checks: "SSE-WHATWG-018#1"
  reason: an id that contains U+0000 changes nothing
  link: SSE-WHATWG-017
- case: sse/client/id/nul-on-reconnect
  verdict: fail
  fingerprint: 852a7bddacd1
  checks: "SSE-WHATWG-018#1"
  reason: an id that contains U+0000 changes nothing
  link: SSE-WHATWG-018
- case: sse/client/id/outside-ascii
  verdict: fail
  fingerprint: 99c2685c3ba3
  checks: "SSE-WHATWG-022#2 SSE-WHATWG-022#3"
  reason: the last event id is encoded as UTF-8
  link: SSE-WHATWG-022
- case: sse/client/id/over-blocks-without-data
  verdict: fail
  fingerprint: 315139f01c48
  checks: "SSE-WHATWG-021#1"
  reason: an id without data moves the last event id
  link: SSE-WHATWG-017
- case: sse/client/id/stays
  verdict: fail
  fingerprint: e8a497aa3f23
  checks: "SSE-WHATWG-017#1"
  reason: an event without an id carries the last one
  link: SSE-WHATWG-017
- case: sse/client/limit/many-comments
  verdict: fail
  fingerprint: 426ae1cb48a5
  checks: "SSE-WHATWG-005#1"
  reason: comments are ignored, however many
  link: SSE-WHATWG-012
- case: sse/client/parse/blank-lines
  verdict: fail
  fingerprint: 92ead447e258
  checks: "SSE-WHATWG-009#1"
  reason: a blank line behind a blank line ends nothing
  link: SSE-WHATWG-009
- case: sse/client/parse/byte-order-mark-later
  verdict: fail
  fingerprint: 4f9d5c085aaa
  checks: "SSE-WHATWG-002#1"
  reason: a BOM behind the start is a character like any other
  link: SSE-WHATWG-002
- case: sse/client/parse/cr
  verdict: fail
  fingerprint: d3eb44d42449
  checks: "SSE-WHATWG-003#1"
  reason: each of LF, CR LF and CR ends a line
  link: SSE-WHATWG-012
- case: sse/client/parse/crlf
  verdict: fail
  fingerprint: d3eb44d42449
  checks: "SSE-WHATWG-003#1"
  reason: each of LF, CR LF and CR ends a line
  link: SSE-WHATWG-012
- case: sse/client/parse/lf
  verdict: fail
  fingerprint: d3eb44d42449
  checks: "SSE-WHATWG-003#1"
  reason: each of LF, CR LF and CR ends a line
  link: SSE-WHATWG-012
- case: sse/client/retry/beyond-all-numbers
  verdict: fail
  fingerprint: 3d85dbae9bfb
  checks: "SSE-WHATWG-023#1 SSE-WHATWG-023#2 SSE-WHATWG-023#3"
  reason: "retry: 9223372036854775808 sets no short time"
  link: SSE-WHATWG-023
- case: sse/client/retry/letters
  verdict: fail
  fingerprint: 5f6bc1989436
  checks: "SSE-WHATWG-024#1"
  reason: a retry of anything but ASCII digits leaves the reconnection time as it was
  link: SSE-WHATWG-024
- case: sse/client/retry/points
  verdict: fail
  fingerprint: 5f6bc1989436
  checks: "SSE-WHATWG-024#1"
  reason: a retry of anything but ASCII digits leaves the reconnection time as it was
  link: SSE-WHATWG-024
- case: sse/client/retry/signs
  verdict: fail
  fingerprint: 5f6bc1989436
  checks: "SSE-WHATWG-024#1"
  reason: a retry of anything but ASCII digits leaves the reconnection time as it was
  link: SSE-WHATWG-024
- case: sse/client/retry/spaces
  verdict: fail
  fingerprint: 5f6bc1989436
  checks: "SSE-WHATWG-024#1"
  reason: a retry of anything but ASCII digits leaves the reconnection time as it was
  link: SSE-WHATWG-024
