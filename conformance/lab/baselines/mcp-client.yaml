target: mcp-client
version: 1.32.3
entries:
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
- case: sse/client/id/outside-ascii
  verdict: fail
  fingerprint: 99c2685c3ba3
  checks: "SSE-WHATWG-022#2 SSE-WHATWG-022#3"
  reason: the last event id is encoded as UTF-8
  link: SSE-WHATWG-022
- case: sse/client/id/without-data
  verdict: fail
  fingerprint: 315139f01c48
  checks: "SSE-WHATWG-021#2"
  reason: an id without data moves the last event id
  link: SSE-WHATWG-021
- case: sse/client/parse/prompt-cr
  verdict: lax
  fingerprint: 72271b89803f
  checks: "SSE-WHATWG-010#1"
  reason: an event whose blank line has arrived is delivered while the stream stays silent
  link: SSE-WHATWG-010
- case: sse/client/reconnect/keeps-the-id
  verdict: fail
  fingerprint: 65b821132fb9
  checks: "SSE-WHATWG-027#3 SSE-WHATWG-027#4"
  reason: request 3 reports the id of the first stream
  link: SSE-WHATWG-027
- case: sse/client/reconnect/unanswered
  verdict: lax
  fingerprint: 1dd3d0cb710f
  checks: "SSE-WHATWG-029#1"
  reason: an attempt that got no answer is tried again
  link: SSE-WHATWG-029
- case: sse/client/retry/beyond-all-numbers
  verdict: fail
  fingerprint: 3d85dbae9bfb
  checks: "SSE-WHATWG-023#1 SSE-WHATWG-023#2 SSE-WHATWG-023#3"
  reason: "retry: 9223372036854775808 sets no short time"
  link: SSE-WHATWG-023
