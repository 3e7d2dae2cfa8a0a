target: eventsource
entries:
- case: sse/client/parse/second-byte-order-mark
  verdict: fail
  fingerprint: 5b3f17836267
  reason: only one BOM is dropped, so that the first line is no data line
  link: SSE-WHATWG-002
- case: sse/client/retry/beyond-all-numbers
  verdict: fail
  fingerprint: 3d85dbae9bfb
  reason: "retry: 9223372036854775808 sets no short time"
  link: SSE-WHATWG-023
