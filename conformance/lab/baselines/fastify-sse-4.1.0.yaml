target: fastify-sse-4.1.0
entries:
- case: sse/server/data/blank-line
  verdict: fail
  fingerprint: c00164e48ffa
  checks: "SSE-DELIVERY-001#0"
  reason: text with a blank line arrives as published
  link: SSE-DELIVERY-001
- case: sse/server/data/cannot-forge-with-cr
  verdict: fail
  fingerprint: dcf998432ce4
  checks: "SSE-DELIVERY-002#0"
  reason: published text stays inside the data field
  link: SSE-DELIVERY-002
- case: sse/server/data/cannot-forge-with-lf
  verdict: fail
  fingerprint: dcf998432ce4
  checks: "SSE-DELIVERY-002#0"
  reason: published text stays inside the data field
  link: SSE-DELIVERY-002
- case: sse/server/data/carriage-return
  verdict: fail
  fingerprint: 6895968de01f
  checks: "SSE-DELIVERY-001#0"
  reason: text with a carriage return arrives as published
  link: SSE-DELIVERY-001
- case: sse/server/data/crlf
  verdict: fail
  fingerprint: 963b4fd847b2
  checks: "SSE-DELIVERY-001#0"
  reason: text with CR LF arrives as published
  link: SSE-DELIVERY-001
- case: sse/server/data/final-line-feed
  verdict: lax
  fingerprint: 219dd4bf2eab
  checks: "SSE-DELIVERY-001#0"
  reason: text with a final line feed arrives as published
  link: SSE-DELIVERY-001
- case: sse/server/data/line-feed
  verdict: fail
  fingerprint: 9ca1e1eef8fe
  checks: "SSE-DELIVERY-001#0"
  reason: text with a line feed arrives as published
  link: SSE-DELIVERY-001
