target: fetch-event-source
version: 2.0.1
entries:
- case: eventbus/client/field/comment-alone
  verdict: fail
  fingerprint: 83cc843e16b6
  checks: "EVENTBUS-WHATWG-005#1"
  reason: a comment yields nothing
  link: EVENTBUS-WHATWG-012
- case: eventbus/client/field/data-without-colon
  verdict: fail
  fingerprint: 706ef1cfd9fa
  checks: "EVENTBUS-WHATWG-007#1"
  reason: a line without a colon is a field with an empty value
  link: EVENTBUS-WHATWG-011
- case: eventbus/client/field/empty-data-lines
  verdict: fail
  fingerprint: 98c9dc9d4cb7
  checks: "EVENTBUS-WHATWG-011#1"
  reason: exactly one LF is removed from the end
  link: EVENTBUS-WHATWG-011
- case: eventbus/client/field/event-without-colon
  verdict: fail
  fingerprint: 706ef1cfd9fa
  checks: "EVENTBUS-WHATWG-007#1"
  reason: a line without a colon is a field with an empty value
  link: EVENTBUS-WHATWG-007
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
- case: eventbus/client/field/unknown-alone
  verdict: fail
  fingerprint: ac9ade6f6220
  checks: "EVENTBUS-WHATWG-012#1"
  reason: a block without data yields no event
  link: EVENTBUS-WHATWG-012
- case: eventbus/client/id/cut-block
  verdict: fail
  fingerprint: a822e5bf90cd
  checks: "EVENTBUS-WHATWG-020#2"
  reason: an id takes effect at the blank line
  link: EVENTBUS-WHATWG-020
- case: eventbus/client/id/cut-without-data
  verdict: fail
  fingerprint: a822e5bf90cd
  checks: "EVENTBUS-WHATWG-020#2"
  reason: an id takes effect at the blank line
  link: EVENTBUS-WHATWG-020
- case: eventbus/client/id/empty-without-data
  verdict: fail
  fingerprint: cfaae44bf3f5
  checks: "EVENTBUS-WHATWG-019#2"
  reason: an empty last event id is not reported
  link: EVENTBUS-WHATWG-007
- case: eventbus/client/id/nul
  verdict: fail
  fingerprint: 852a7bddacd1
  checks: "EVENTBUS-WHATWG-018#1"
  reason: an id that contains U+0000 changes nothing
  link: EVENTBUS-WHATWG-017
- case: eventbus/client/id/nul-on-reconnect
  verdict: fail
  fingerprint: 852a7bddacd1
  checks: "EVENTBUS-WHATWG-018#1"
  reason: an id that contains U+0000 changes nothing
  link: EVENTBUS-WHATWG-018
- case: eventbus/client/id/outside-ascii
  verdict: fail
  fingerprint: 99c2685c3ba3
  checks: "EVENTBUS-WHATWG-022#2 EVENTBUS-WHATWG-022#3"
  reason: the last event id is encoded as UTF-8
  link: EVENTBUS-WHATWG-022
- case: eventbus/client/id/over-blocks-without-data
  verdict: fail
  fingerprint: 315139f01c48
  checks: "EVENTBUS-WHATWG-021#1"
  reason: an id without data moves the last event id
  link: EVENTBUS-WHATWG-017
- case: eventbus/client/id/stays
  verdict: fail
  fingerprint: e8a497aa3f23
  checks: "EVENTBUS-WHATWG-017#1"
  reason: an event without an id carries the last one
  link: EVENTBUS-WHATWG-017
- case: eventbus/client/limit/many-comments
  verdict: fail
  fingerprint: 426ae1cb48a5
  checks: "EVENTBUS-WHATWG-005#1"
  reason: comments are ignored, however many
  link: EVENTBUS-WHATWG-012
- case: eventbus/client/parse/blank-lines
  verdict: fail
  fingerprint: 92ead447e258
  checks: "EVENTBUS-WHATWG-009#1"
  reason: a blank line behind a blank line ends nothing
  link: EVENTBUS-WHATWG-009
- case: eventbus/client/parse/byte-order-mark-later
  verdict: fail
  fingerprint: 4f9d5c085aaa
  checks: "EVENTBUS-WHATWG-002#1"
  reason: a BOM behind the start is a character like any other
  link: EVENTBUS-WHATWG-002
- case: eventbus/client/parse/cr
  verdict: fail
  fingerprint: d3eb44d42449
  checks: "EVENTBUS-WHATWG-003#1"
  reason: each of LF, CR LF and CR ends a line
  link: EVENTBUS-WHATWG-012
- case: eventbus/client/parse/crlf
  verdict: fail
  fingerprint: d3eb44d42449
  checks: "EVENTBUS-WHATWG-003#1"
  reason: each of LF, CR LF and CR ends a line
  link: EVENTBUS-WHATWG-012
- case: eventbus/client/parse/lf
  verdict: fail
  fingerprint: d3eb44d42449
  checks: "EVENTBUS-WHATWG-003#1"
  reason: each of LF, CR LF and CR ends a line
  link: EVENTBUS-WHATWG-012
- case: eventbus/client/retry/beyond-all-numbers
  verdict: fail
  fingerprint: 3d85dbae9bfb
  checks: "EVENTBUS-WHATWG-023#1 EVENTBUS-WHATWG-023#2 EVENTBUS-WHATWG-023#3"
  reason: "retry: 9223372036854775808 sets no short time"
  link: EVENTBUS-WHATWG-023
- case: eventbus/client/retry/letters
  verdict: fail
  fingerprint: 5f6bc1989436
  checks: "EVENTBUS-WHATWG-024#1"
  reason: a retry of anything but ASCII digits leaves the reconnection time as it was
  link: EVENTBUS-WHATWG-024
- case: eventbus/client/retry/points
  verdict: fail
  fingerprint: 5f6bc1989436
  checks: "EVENTBUS-WHATWG-024#1"
  reason: a retry of anything but ASCII digits leaves the reconnection time as it was
  link: EVENTBUS-WHATWG-024
- case: eventbus/client/retry/signs
  verdict: fail
  fingerprint: 5f6bc1989436
  checks: "EVENTBUS-WHATWG-024#1"
  reason: a retry of anything but ASCII digits leaves the reconnection time as it was
  link: EVENTBUS-WHATWG-024
- case: eventbus/client/retry/spaces
  verdict: fail
  fingerprint: 5f6bc1989436
  checks: "EVENTBUS-WHATWG-024#1"
  reason: a retry of anything but ASCII digits leaves the reconnection time as it was
  link: EVENTBUS-WHATWG-024
