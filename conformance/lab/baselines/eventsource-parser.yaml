target: eventsource-parser
version: 3.1.1
entries:
- case: sse/client/id/nul
  verdict: fail
  fingerprint: 852a7bddacd1
  checks: "SSE-WHATWG-018#1"
  reason: an id that contains U+0000 changes nothing
  link: SSE-WHATWG-017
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
- case: sse/client/parse/prompt-cr
  verdict: lax
  fingerprint: 72271b89803f
  checks: "SSE-WHATWG-010#1"
  reason: an event whose blank line has arrived is delivered while the stream stays silent
  link: SSE-WHATWG-010
