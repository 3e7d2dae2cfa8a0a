target: fastify-sse-4.2.2
entries:
- case: sse/server/data/cannot-forge-with-cr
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
