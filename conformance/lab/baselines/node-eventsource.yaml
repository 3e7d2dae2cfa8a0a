target: node-eventsource
entries:
- case: sse/client/field/empty-type
  verdict: fail
  fingerprint: 831c898df283
  reason: an empty type is none
  link: SSE-WHATWG-014
- case: sse/client/field/event-without-colon
  verdict: fail
  fingerprint: 706ef1cfd9fa
  reason: a line without a colon is a field with an empty value
  link: SSE-WHATWG-007
- case: sse/client/id/empty
  verdict: fail
  fingerprint: 3fda8d4cb7a2
  reason: an empty id is the empty string
  link: SSE-WHATWG-019
- case: sse/client/id/empty-on-reconnect
  verdict: fail
  fingerprint: cfaae44bf3f5
  reason: an empty last event id is not reported
  link: SSE-WHATWG-019
- case: sse/client/id/empty-without-data
  verdict: fail
  fingerprint: cfaae44bf3f5
  reason: an empty last event id is not reported
  link: SSE-WHATWG-019
- case: sse/client/id/outside-ascii
  verdict: fail
  fingerprint: 99c2685c3ba3
  reason: the last event id is encoded as UTF-8
  link: SSE-WHATWG-022
- case: sse/client/id/without-colon
  verdict: fail
  fingerprint: 290ff48d67dc
  reason: a line without a colon is a field with an empty value
  link: SSE-WHATWG-019
- case: sse/client/reconnect/cut-head
  verdict: lax
  fingerprint: 7343e4eb84c8
  reason: an attempt whose answer broke off in the head is tried again
  link: SSE-WHATWG-029
- case: sse/client/reconnect/unanswered
  verdict: lax
  fingerprint: 9edd2faecf60
  reason: an attempt that was reset is tried again
  link: SSE-WHATWG-029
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
