target: chromium-eventsource
version: 156.0.8078.159
entries:
- case: sse/client/parse/byte-order-mark-alone
  verdict: fail
  fingerprint: 18d2edcbe392
  reason: a BOM and an end of line are a blank line
  link: SSE-WHATWG-002
- case: sse/client/parse/charset-does-not-matter
  verdict: lax
  fingerprint: ce2175a8dcb6
  reason: a stream is UTF-8 under charset=iso-8859-1
  link: SSE-WHATWG-001
- case: sse/client/reconnect/cut-head
  verdict: lax
  fingerprint: 7343e4eb84c8
  reason: an attempt whose answer broke off in the head is tried again
  link: SSE-WHATWG-029
